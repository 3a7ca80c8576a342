"""Tests the exit status of test scripts. CTest must be able to distinguish passed, failed and skipped scripts."""

import os
import subprocess
import sys
import unittest

from harness import PROGRAM, main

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

    def test_missing_package_fails(self):
        self.assertEqual(self.status("pass", "sys.modules['kazoo'] = None; import kazoo_clients"), 1)


if __name__ == "__main__":
    main()
