"""Runs the programs of a build without local clusters, which use the portable file functions.

usage: programs.py BIN_DIRECTORY"""

import os
import re
import resource
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

BIN = Path(sys.argv[1])
SCENARIO = Path(__file__).resolve().parents[2] / "resources/scenarios/zab_overview.scenario"


def run(program, *arguments, **options):
    return subprocess.run([BIN / program, *arguments], stdin=subprocess.DEVNULL, capture_output=True, text=True, **options)


class Portable(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def test_gui_uses_no_processes_or_sockets(self):
        symbols = subprocess.check_output(["nm", "-DC", BIN / "quorumscope-gui"], text=True)
        self.assertIn("QWidget::show", symbols)
        self.assertEqual(re.findall(r"Q(?:Process|Tcp|LocalS|Host|Ssl)\w*| (?:fork|socket)@", symbols), [])

    def test_save_keeps_permissions_and_can_be_read_back(self):
        trace = self.folder / "trace"
        trace.touch(mode=0o600)
        self.assertEqual(run("quorumscope-sim", "run", SCENARIO, "--recording", trace).returncode, 0)
        self.assertEqual(trace.stat().st_mode & 0o777, 0o600)
        self.assertRegex(run("quorumscope-sim", "history", "check", trace).stdout, r"\nok: \d{3,} records")

    def test_failed_save_keeps_the_old_file(self):
        trace = self.folder / "trace"
        trace.write_text("old")
        done = run("quorumscope-sim", "run", SCENARIO, "--recording", trace,
                   preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (100, 100)))
        self.assertEqual(done.returncode, 2, done.stderr)
        self.assertEqual(trace.read_text(), "old")
        self.assertEqual(os.listdir(self.folder), ["trace"])


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
