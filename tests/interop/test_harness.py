"""Tests the exit status of test scripts. CTest must be able to distinguish passed, failed and skipped scripts.
Also tests that a script is independent of other scripts and of the user's settings."""

import os
import subprocess
import sys
import unittest

from harness import PROGRAM, free_block, main

SCRIPT = """
import sys, unittest
sys.path.insert(0, %r)
%s
from harness import main

class Tests(unittest.TestCase):
    def test_it(self):
        %s
    def test_another(self):
        pass

main()
"""


class ExitStatus(unittest.TestCase):
    def status(self, test, before=""):
        script = SCRIPT % (os.path.dirname(os.path.abspath(__file__)), before, test)
        return subprocess.run([sys.executable, "-B", "-c", script, PROGRAM], capture_output=True).returncode

    def test_exit_status_reflects_result(self):
        self.assertEqual(self.status("pass"), 0)
        self.assertEqual(self.status("self.fail()"), 1)
        self.assertEqual(self.status("self.skipTest('')"), 77)

    def test_scripts_get_different_ports(self):
        self.assertEqual(self.status("self.assertNotEqual(free_block(3), %d)" % free_block(3), "from harness import free_block"), 0)

    def test_user_settings_are_reset(self):
        self.assertEqual(self.status("self.assertEqual((os.umask(0), os.getenv('http_proxy')), (0o022, None))",
                                     "import os; os.umask(0); os.environ['http_proxy'] = 'proxy'"), 0)

    def test_missing_package_fails(self):
        self.assertEqual(self.status("pass", "sys.modules['kazoo'] = None; import kazoo_clients"), 1)


if __name__ == "__main__":
    main()
