"""Installs the wheel as an ordinary user in a minimal Debian system that has only Python, pip, pytest and kazoo, and runs
the guide's example there.
usage: installer/bare-system with python3 test_wheel.py ROOT VERSION"""

import os
import shutil
import sys
import unittest
import zipfile
from pathlib import Path

from bare_system import BARE, ROOT, VERSION, inside, running
from harness import require
from user_project import ci_examples

WHEEL = Path(ROOT, "build", "quorumscope-%s-py3-none-manylinux_2_28_%s.whl" % (VERSION, os.uname().machine))
HOME = Path(BARE, "var/lib/tester")


def shell(command, status=0):
    return inside("--user", "sh", "-c", "PATH=$HOME/.local/bin:$PATH; { %s; } 2>&1; [ $? = %d ]" % (command, status))


class Wheel(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        inside("apt-get", "-q", "update")
        inside("env", "DEBIAN_FRONTEND=noninteractive", "apt-get", "-q", "-y", "--no-install-recommends", "install",
               "python3-pip", "python3-pytest", "python3-kazoo")
        shutil.copyfile(WHEEL, HOME / WHEEL.name)
        shell("PIP_BREAK_SYSTEM_PACKAGES=1 pip install --user --no-index " + WHEEL.name)
        print("wheel: %.1f MB" % (WHEEL.stat().st_size / 1e6))

    def setUp(self):
        for name, text in ci_examples().items():
            (HOME / name).write_text(text)

    def tearDown(self):
        require(lambda: not running(), "no process is left running; found: %s" % running(), 10)
        self.assertEqual(shell("find /tmp /dev/shm -user tester"), "")

    def test_is_small_and_has_licenses(self):
        self.assertLess(WHEEL.stat().st_size, 30e6)
        with zipfile.ZipFile(WHEEL) as wheel:
            names = "\n".join(wheel.namelist())
        self.assertNotRegex(names, "Qt6Gui|libX11|libGL")
        for name in "quorumscope/py.typed", "libexec/quorumscope/quorumscope-proxy", "licenses/LICENSE", "licenses/qt6-main/":
            self.assertIn(name, names)

    def test_example_detects_missing_registration(self):
        self.assertIn("1 passed", shell("python3 -m pytest test_service.py"))
        output = shell("sed -i /add_listener/d service.py; python3 -m pytest test_service.py", 1)
        recording, = (path.relative_to(HOME) for path in HOME.glob("quorumscope-failures/test_*"))
        self.assertIn("\nquorumscope %s\n" % recording, output)
        shell("quorumscope history check %s" % recording)
        self.assertIn("needs the desktop application", shell("quorumscope %s" % recording, 2))

    def test_runs_scenarios(self):
        shell("quorumscope run again.scenario --terminate -- python3 service.py")
        self.assertIn("zab_overview", shell("quorumscope list scenarios"))

    def test_named_cluster_needs_no_icu_data(self):
        shell("quorumscope cluster create demo --start")
        try:
            shell("quorumscope znode create demo /锁 é")
            self.assertEqual(shell("quorumscope znode get demo /锁").strip(), "é")
            self.assertRegex(shell("TZ=Asia/Shanghai quorumscope cluster logs demo"), r"\d\d:\d\d:\d\d")
        finally:
            shell("quorumscope cluster remove demo")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[3:], verbosity=2)
