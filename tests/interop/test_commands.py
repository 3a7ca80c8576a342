"""Tests that `quorumscope` offers the simulator's subcommands, and that installed programs find each other."""

import json
import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

from harness import DEADLINE, PROGRAM, main

BUILT = pathlib.Path(PROGRAM).resolve().parent
BRANCHES = 'param who=1\nexpect leader\nbranch "a"\n  kill $who\nbranch "b"\n  kill 9\n'


class Case(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        (self.folder / "two.scenario").write_text(BRANCHES)

    def execute(self, *arguments, program=BUILT / "quorumscope", status=0, **environment):
        """Checks the exit code, and returns the standard output followed by the standard error."""
        done = subprocess.run([program, *arguments], cwd=self.folder, env=dict(os.environ, **environment), text=True,
                              stdin=subprocess.DEVNULL, capture_output=True, timeout=DEADLINE, check=False)
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        return done.stdout + done.stderr


class Subcommands(Case):
    def test_fast_run_matches_the_test_driver(self):
        results = []
        for name in "quorumscope", "quorumscope-sim":
            output = self.execute("run", "two.scenario", "--branch", "a", "--param", "who=2", "--seed", "7", "--recording", "1",
                                  "--transcript", "2", program=BUILT / name)
            results.append([output, *((self.folder / file).read_bytes() for file in "12")])
        self.assertEqual(*results)
        self.assertIn("\nok: ", self.execute("history", "check", "1"))
        self.execute("run", "two.scenario", "--branch", "a", "--recording", "1", "--trace-json", "2", program=BUILT / "quorumscope-sim")
        self.assertEqual(self.execute("history", "trace", "1", "--json"), (self.folder / "2").read_text())

    def test_reads_recording_larger_than_2_gib(self):
        path = self.folder / "large.qsrec"
        self.execute("run", "zab_overview", "--fast", "--recording", path)
        complete = self.execute("history", "trace", path)
        size = path.stat().st_size
        os.truncate(path, (2 << 30) + 100)
        error = "quorumscope: %s: byte %d: expected the start of a block" % (path, size - 4)
        self.assertTrue(self.execute("history", "trace", path, status=2).startswith(complete + error))

    def test_fast_run_accepts_built_in_scenario(self):
        self.assertIn("\nok: ZAB overview, ", self.execute("run", "zab_overview", "--fast"))
        self.assertIn("did you mean 'zab_overview'?", self.execute("run", "zab_overveiw", "--fast", status=2))

    def test_every_run_selects_branches_and_parameters(self):
        for mode in ["--fast"], ["--speed", "100"]:
            with self.subTest(mode):
                self.execute("run", "two.scenario", *mode, status=1)
                self.execute("run", "two.scenario", *mode, "--branch", "a")
                self.execute("run", "two.scenario", *mode, "--branch", "a", "--param", "who=9", status=1)
                self.assertEqual(self.execute("run", "two.scenario", *mode, "--branch", "c", status=2),
                                 "quorumscope: two.scenario: no such branch: c\n")
                self.assertIn("select one with --branch", self.execute("run", "two.scenario", *mode, "--recording", "t", status=2))

    def test_every_run_fails_if_a_fault_never_fires(self):
        for fault in "inject response-lost client c on create /b", "drop response client c":
            (self.folder / "missed").write_text(f"ensemble zab replicas=3\nclient c at 1\nclient c: create /a 1\nwait 5s\n{fault}\nwait 1s\n")
            for mode in ["--fast"], ["--fast", "--recording", "t"], ["--speed", "100"]:
                with self.subTest(fault=fault, mode=mode):
                    self.assertIn("reached nobody: it never fired", self.execute("run", "missed", *mode, status=1))
            self.assertEqual(json.loads(self.execute("run", "missed", "--fast", "--json", status=1))["kind"], "fault-missed")

    def test_simulator_refuses_to_probe_a_program_before_it_starts(self):
        (self.folder / "exits").write_text("expect exit within 1s\n")
        self.assertIn("exits:1: this step requires a local cluster", self.execute("run", "exits", "--backend", "sim", "--", "true", status=2))

    def test_fuzzes_and_model_checks(self):
        self.assertEqual(json.loads(self.execute("fuzz", "--protocol", "paxos", "--seeds", "1..3", "--json"))["seeds"], 3)
        (self.folder / "initial").write_text("ensemble zab replicas=3\nexpect leader\n")
        self.assertIn("no violation", self.execute("model-check", "initial", "--depth", "2"))
        self.assertIn("no violation", self.execute("model-check", "one_write", "--depth", "2"))

    def test_list_points_to_clusters(self):
        self.assertIn("'quorumscope cluster list'", self.execute("list", status=2))

    def test_every_subcommand_has_help_with_an_example(self):
        overview = self.execute("help")
        for name in set(self.execute("--complete", "").split()) - {"help"}:
            with self.subTest(name):
                self.assertIn("\n  %s " % name, overview)
                self.assertIn("\n  quorumscope %s " % name, self.execute("help", name))


class Installation(Case):
    def install(self, name, *programs):
        """Copies built programs to the given paths in a new installation. Returns the path of its quorumscope."""
        for path in (self.folder / name / program for program in programs):
            path.parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(BUILT / path.name, path)
        return self.folder / name / "bin/quorumscope"

    def add_fake_gui(self, name):
        gui = self.folder / name / "libexec/quorumscope/quorumscope-gui"
        gui.parent.mkdir(parents=True)
        gui.write_text('#!/bin/sh\necho %s "$@"\n' % name)
        gui.chmod(0o755)

    def test_prefers_its_own_gui_to_one_on_the_path(self):
        wheel, bundle = (self.install(name, "bin/quorumscope") for name in ("wheel", "bundle"))
        self.add_fake_gui("bundle")
        self.assertIn("needs the desktop application", self.execute(program=wheel, status=2, PATH=str(wheel.parent)))

        (self.folder / "links").mkdir()
        (self.folder / "links/quorumscope").symlink_to(bundle)
        path = "%s:%s" % (wheel.parent, self.folder / "links")
        self.assertEqual(self.execute("--paused", program=wheel, PATH=path), "bundle --paused\n")
        self.add_fake_gui("wheel")
        self.assertEqual(self.execute("--paused", program=wheel, PATH=path), "wheel --paused\n")

    def test_internal_program_finds_the_public_server(self):
        """Like the GUI, the copy of quorumscope in libexec starts servers that are in bin."""
        self.install("bundle", "libexec/quorumscope/quorumscope", "bin/quorumscope-replica")
        self.execute("run", "two.scenario", "--branch", "a", "--backend", "local",
                     program=self.folder / "bundle/libexec/quorumscope/quorumscope")


if __name__ == "__main__":
    main()
