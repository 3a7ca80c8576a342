"""Tests the exit codes and output files of the programs when a standard stream fails or a signal arrives."""

import os
import pathlib
import resource
import signal
import subprocess
import tempfile
import unittest

from harness import DEADLINE, PROGRAM, free_block, main
from servers import Servers

REPLICA = PROGRAM + "-replica"
RESOURCES = pathlib.Path(__file__).resolve().parents[2] / "resources"
COMPARISON = RESOURCES / "comparisons/one_partition_two_outcomes.comparison"
LESSON = RESOURCES / "scenarios/stale_read.scenario"
PREVIOUS_REPORT = '<testsuite tests="1" failures="0"/>\n'


def execute(command, **options):
    options = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, "stderr": subprocess.PIPE, **options}
    return subprocess.run(command, timeout=DEADLINE, check=False, text=True, **options)


def headless(*arguments):
    return [PROGRAM, "run", "--port", str(free_block(3)), *(arguments or ["-"])]


def limit_file_size(size):
    return lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (size, size))


class Case(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        self.passing = self.write("passing.scenario", "expect leader\n")
        self.out = self.folder / "out-1"

    def write(self, name, text):
        (self.folder / name).write_text(text)
        return self.folder / name


class Streams(Case):
    def commands(self):
        return [*([program, option] for program in (PROGRAM, REPLICA) for option in ("--help", "--version")),
                [PROGRAM, "run", "--fast", self.passing], [PROGRAM, "list", "checks"], headless(self.passing), headless()]

    def assert_write_error(self, **options):
        for command in self.commands():
            with self.subTest(command):
                done = execute(command, **options)
                self.assertEqual(done.returncode, 2, done.stderr)
                self.assertEqual(done.stderr.count("cannot write to standard output"), 1, done.stderr)

    def test_reports_full_disk(self):
        with open("/dev/full", "wb") as full:
            self.assert_write_error(stdout=full)

    def test_reports_closed_stdout(self):
        self.assert_write_error(preexec_fn=lambda: os.close(1))

    def test_reports_closed_stdin(self):
        done = execute(headless(), preexec_fn=lambda: os.close(0))
        self.assertEqual(done.returncode, 2, done.stderr)
        self.assertIn("cannot read standard input", done.stderr)

    def test_server_does_not_reuse_closed_descriptors(self):
        with Servers("o") as servers:
            servers.processes[1] = subprocess.Popen([REPLICA, servers.config(1)], preexec_fn=lambda: os.closerange(0, 3))
            servers.serving()
            for descriptor in range(3):
                self.assertEqual(os.readlink("/proc/%d/fd/%d" % (servers.processes[1].pid, descriptor)), "/dev/null")
            self.assertEqual(servers.terminate(1), 0)

    def test_fails_when_trace_exceeds_file_size_limit(self):
        done = execute(headless(self.passing, "--recording", self.out), preexec_fn=limit_file_size(100))
        self.assertEqual(done.returncode, 2, done.stderr)


class Results(Case):
    def commands(self, scenario, lesson, comparison):
        """Returns one command for each kind of result file. Each writes to self.out."""
        return [headless(scenario, "--junit", self.out), headless(scenario, "--recording", self.out),
                [PROGRAM, "export", scenario, "--window", "--at", "1s", "--output", self.out],
                [PROGRAM, "export", lesson, "--worksheet", "--output", self.out],
                *([PROGRAM, "run", "--fast", scenario, option, self.out] for option in ("--recording", "--transcript")),
                [PROGRAM, "compare", comparison, "--jepsen", self.folder / "out"]]

    def assert_previous_report_renamed(self):
        self.assertFalse(self.out.exists())
        self.assertEqual((self.folder / "out-1.quorumscope-old").read_text(), PREVIOUS_REPORT)

    def test_early_error_preserves_previous_result(self):
        bad = self.write("bad", "nonsense\n")
        for command in self.commands(bad, bad, bad):
            for extra in [], ["--bogus"]:
                with self.subTest(command + extra):
                    self.out.write_text(PREVIOUS_REPORT)
                    done = execute(command + extra)
                    self.assertEqual(done.returncode, 2, done.stderr)
                    if "--junit" in command:
                        self.assert_previous_report_renamed()
                    else:
                        self.assertEqual(self.out.read_text(), PREVIOUS_REPORT)

    def test_other_file_is_not_renamed(self):
        self.assertEqual(execute(headless("--junit", self.passing)).returncode, 2)
        self.assertTrue(self.passing.exists())

    def test_failed_write_keeps_previous_report(self):
        self.out.write_text(PREVIOUS_REPORT)
        done = execute(headless(self.passing, "--junit", self.out), preexec_fn=limit_file_size(0))
        self.assertEqual(done.returncode, 2, done.stderr)
        self.assertEqual(self.out.read_text(), PREVIOUS_REPORT)

    def test_finished_run_replaces_the_result(self):
        for command in self.commands(self.passing, LESSON, COMPARISON):
            with self.subTest(command):
                self.out.write_text(PREVIOUS_REPORT)
                self.out.chmod(0o600)
                done = execute(command)
                self.assertEqual(done.returncode, 0, done.stderr)
                self.assertNotEqual(self.out.read_bytes(), PREVIOUS_REPORT.encode())
                self.assertEqual(self.out.stat().st_mode & 0o777, 0o600)
                self.assertEqual(list(self.folder.glob("*-old")), [])

    def test_signal_leaves_no_stale_report(self):
        endless = self.write("endless.scenario", "wait 3600s\n")
        for number, status in ((signal.SIGINT, 130), (signal.SIGTERM, 143), (signal.SIGHUP, -signal.SIGHUP),
                               (signal.SIGKILL, -signal.SIGKILL)):
            with self.subTest(number):
                self.out.write_text(PREVIOUS_REPORT)
                with subprocess.Popen(headless(endless, "--junit", self.out), stdout=subprocess.PIPE,
                                      stderr=subprocess.DEVNULL,
                                      preexec_fn=lambda: signal.signal(signal.SIGHUP, signal.SIG_DFL)) as process:
                    self.assertIn(b"serving", process.stdout.readline())
                    process.send_signal(number)
                    self.assertEqual(process.wait(DEADLINE), status)
                self.assert_previous_report_renamed()

    def test_writes_result_to_stdout(self):
        self.out.write_text(PREVIOUS_REPORT)
        with open(self.out, "ab") as log:
            self.assertEqual(execute([PROGRAM, "run", "--fast", self.passing, "--transcript", "/dev/stdout"], stdout=log).returncode, 0)
        self.assertIn("ok: ", self.out.read_text())

    def test_needs_no_system_font(self):
        config = self.write("fonts.conf", "<fontconfig><dir>%s</dir><cachedir>%s</cachedir></fontconfig>"
                            % (self.folder / "none", self.folder / "cache"))
        for language in "en", "zh_CN":
            pictures = []
            for fonts in {}, {"FONTCONFIG_FILE": str(config)}:
                done = execute([PROGRAM, "export", self.passing, "--output", self.folder / "view.svg", "--language", language],
                               env=dict(os.environ, **fonts))
                self.assertEqual(done.returncode, 0, done.stderr)
                pictures.append((self.folder / "view.svg").read_text())
            self.assertIn("<text", pictures[0])
            self.assertEqual(*pictures)


if __name__ == "__main__":
    main()
