"""Runs the programs of a build without local clusters, which use the portable file functions.

usage: programs.py BIN_DIRECTORY"""

import os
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

    def test_explains_that_local_clusters_are_unavailable(self):
        self.assertFalse((BIN / "quorumscope-replica").exists())
        done = run("quorumscope", "cluster", "create", "demo")
        self.assertEqual(done.returncode, 2)
        self.assertIn("no local clusters", done.stderr)

    def test_gui_renders_a_built_in_scenario(self):
        image = self.folder / "window.png"
        done = run("quorumscope", "--scenario", ":/scenarios/zab_overview.scenario", "--at", "3s", "--screenshot", image)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertGreater(image.stat().st_size, 50_000)

    def test_save_keeps_permissions_and_can_be_read_back(self):
        trace = self.folder / "trace"
        trace.touch(mode=0o600)
        self.assertEqual(run("quorumscope-sim", "run", SCENARIO, "--trace", trace).returncode, 0)
        self.assertEqual(trace.stat().st_mode & 0o777, 0o600)
        self.assertRegex(run("quorumscope-sim", "check", trace).stdout, r"\nok: \d{3,} records")

    def test_failed_save_keeps_the_old_file(self):
        trace = self.folder / "trace"
        trace.write_text("old")
        done = run("quorumscope-sim", "run", SCENARIO, "--trace", trace,
                   preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (100, 100)))
        self.assertEqual(done.returncode, 2, done.stderr)
        self.assertEqual(trace.read_text(), "old")
        self.assertEqual(os.listdir(self.folder), ["trace"])


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
