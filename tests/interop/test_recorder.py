"""Tests that recording and checking never disturb a named cluster, however large its data or slow its daemon."""

import contextlib
import json
import os
import pathlib
import re
import signal
import subprocess

from harness import DEADLINE, PROGRAM, main, require
from kazoo_clients import fresh, wait_for_quorum
from test_cluster_history import MIB, HistoryCase, run

VALUE_BYTES = 500_000


class Recorder(HistoryCase):
    ARGUMENTS = ()

    def start(self, *arguments):
        self.address = self.create("--production-times", *self.ARGUMENTS, *arguments)
        require(lambda: self.cluster.states() == ["serving"] * 3, "all servers are serving")
        self.zk = self.client(self.address)
        self.zk.create("/mine", ephemeral=True)
        self.state_changes = []
        self.zk.add_listener(self.state_changes.append)
        self.written = 0
        self.terms = self.current_terms()

    def write(self, count, znodes=8):
        for _ in range(count):
            path = "/data-%d" % (self.written % znodes)
            (self.zk.create if self.written < znodes else self.zk.set)(path, os.urandom(VALUE_BYTES))
            self.written += 1

    def status(self):
        return json.loads(self.cluster.ok("status", "--json"))

    def current_terms(self):
        return set(re.findall(r"(?:epoch|term|ballot) ([\d.]+)", self.cluster.ok("exec", "status")))

    def count_in_server_logs(self, text):
        return sum(text in log.read_text() for log in pathlib.Path(self.cluster.directory).glob("*/log"))

    @contextlib.contextmanager
    def stopped_daemon(self):
        daemon = self.cluster.daemon()
        os.kill(daemon, signal.SIGSTOP)
        try:
            yield
        finally:
            os.kill(daemon, signal.SIGCONT)

    def assert_undisturbed(self):
        self.assertEqual(self.state_changes, [])
        self.assertTrue(self.zk.exists("/mine"))
        self.assertEqual((len(self.terms), self.current_terms()), (1, self.terms))

    def assert_checked(self, is_checked):
        self.cluster.ok("exec", "status")  # The daemon responds when it has caught up.
        status = self.status()
        self.assertEqual((status["violations"], status["invariantsChecked"]), (0, is_checked), self.cluster.ok("logs")[-3000:])

    def test_history_stays_close_to_the_written_data(self):
        self.start()
        self.write(300, znodes=200)
        self.assert_undisturbed()
        self.assert_checked(True)
        self.cluster.ok("stop")
        ratios = [file.stat().st_size / (300 * VALUE_BYTES) for file in self.files()]
        self.assertTrue(1 < sum(ratios) < 2, ratios)

    def test_tree_that_exceeds_the_limit_is_reported(self):
        self.start("--history-size", 8)
        self.write(60, znodes=60)
        require(lambda: "too large for the history's limit of 8 MiB" in self.cluster.ok("status"), "status reports it")
        self.assertIn("historyProblem", self.status())
        self.assertLessEqual(sum(file.stat().st_size for file in self.files()), 8 * MIB)
        self.assert_undisturbed()
        self.assert_checked(True)

    def test_short_stall_loses_no_record(self):
        """The leader is killed while the daemon has not read its latest records."""
        self.start()
        leader = self.cluster.leader()["pid"]
        with self.stopped_daemon():
            self.write(20)
            self.client(self.address).create("/from-new-session")
            self.assertEqual(self.state_changes, [])
            os.kill(leader, signal.SIGKILL)
            wait_for_quorum(self.zk)
            self.write(2)
        self.assert_checked(True)
        self.assertIn("/from-new-session", self.history("trace", self.record()))

    def test_long_stall_leaves_a_gap(self):
        self.start()
        witness = self.enterContext(subprocess.Popen([PROGRAM, "run", "-", "--cluster", "demo", "--json"], text=True,
                                                     stdin=subprocess.PIPE, stdout=subprocess.PIPE, env=self.cluster.environment))
        self.assertEqual(json.loads(witness.stdout.readline())["type"], "serving")
        with self.stopped_daemon():
            require(lambda: self.write(5) or self.count_in_server_logs("a gap in the trace begins") == 3, "the gaps begin")
            self.client(self.address).create("/in-gap")
            self.write(5)
        require(lambda: self.write(1) or self.count_in_server_logs("the gap in the trace has ended") == 3, "the gaps end")
        self.assert_undisturbed()
        self.assert_checked(False)
        self.assertIn("left a gap in the trace", self.cluster.ok("status"))
        verdict = json.loads(witness.communicate(timeout=DEADLINE)[0].splitlines()[-1])
        self.assertEqual((witness.returncode, verdict["kind"]), (2, "trace-incomplete"))

        # The trace has the whole tree again, and follows later changes.
        self.play("expect present path=/in-gap on all", "client a at 1", "client a: create /after",
                  "expect committed path=/after", "expect present path=/after on all", "expect converged")
        done = run(PROGRAM, "run", "-", "--cluster", "demo", "--json", input="wait 100ms\n", env=self.cluster.environment)
        self.assertIn("the invariants were not checked", done.stderr)
        self.assertFalse(json.loads(done.stdout.splitlines()[-1])["invariantsChecked"])
        self.assertEqual(done.returncode, 0, done.stderr)
        saved = self.record()
        self.assertRegex(self.history("trace", saved), r"stopped tracing[\s\S]*resumed tracing[\s\S]*/after")
        self.assertNotIn("\nok: ", run(PROGRAM, "history", "check", saved).stdout)

        self.cluster.ok("restart")
        wait_for_quorum(self.zk)
        self.assertTrue(fresh(self.zk).exists("/in-gap"))
        self.assert_checked(True)

    def test_gap_fails_only_the_tests_that_it_overlaps(self):
        command = [PROGRAM, "run", "-", "--backend", "local", "--owner", str(os.getpid()), "--json", "--production-times"]
        shared = self.enterContext(subprocess.Popen([*command, *self.ARGUMENTS], text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE))
        self.zk = self.client(json.loads(shared.stdout.readline())["hosts"])
        self.written = 0

        def ask(statement):
            print(statement, file=shared.stdin, flush=True)
            return next(line for line in map(json.loads, shared.stdout) if line["type"] == "response")

        def verdict_of_next_test():
            ask("begin")
            self.write(1)
            return ask("end")["kind"]

        ask("begin")
        shared.send_signal(signal.SIGSTOP)
        try:
            self.write(120)  # This is more than the trace queue of a server holds.
        finally:
            shared.send_signal(signal.SIGCONT)
        require(lambda: ask("end")["kind"] == "trace-incomplete", "the gap fails the test")
        require(lambda: verdict_of_next_test() == "passed", "a later test passes")


if __name__ == "__main__":
    main()
