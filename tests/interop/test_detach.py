"""Tests clusters started with --detach. A separate headless process, the daemon, runs the servers, so they outlive the
GUI that started them. A later GUI or headless run reattaches and receives the complete trace. The `end` command stops
the cluster and leaves no process behind."""

import os
import shutil
import signal
import subprocess
import tempfile
import unittest

from harness import PROGRAM, Headless, four_letter_word, free_block, main, require, run, servers_of
from kazoo_clients import client, stop

SERVERS = 1, 2, 3


class Detach(unittest.TestCase):
    def setUp(self):
        self.folder = tempfile.mkdtemp(prefix="detach-")
        self.port = free_block(len(SERVERS))
        self.addCleanup(shutil.rmtree, self.folder, True)
        self.home = tempfile.mkdtemp(prefix="home-")
        self.addCleanup(shutil.rmtree, self.home, True)
        self.addCleanup(self.clear)

    def clear(self):
        """Kills any processes that a failed test left behind."""
        for pid in self.daemons():
            os.kill(pid, signal.SIGKILL)

    def daemons(self):
        listed = subprocess.run(["pgrep", "-f", "--", "--headless.*" + self.folder], stdout=subprocess.PIPE,
                                check=False)
        return [int(pid) for pid in listed.stdout.split()]

    def serves(self):
        try:
            return "Mode: " in four_letter_word(self.port, "srvr", 5)
        except OSError:
            return False

    def start_detached(self, *more):
        """Starts the cluster from the GUI and then kills the GUI. Waits for a new daemon, because the daemon of an
        earlier cluster may still be shutting down."""
        before = set(self.daemons())
        gui = subprocess.Popen([PROGRAM, "--backend", "local", "--data-dir", self.folder, "--client-port",
                                str(self.port),
                                   "--detach", *more],
                                  env={**os.environ, "HOME": self.home}, stdout=subprocess.DEVNULL,
                                  stderr=subprocess.DEVNULL)
        try:
            require(lambda: set(self.daemons()) - before, "the GUI starts a daemon")
            require(lambda: not set(self.daemons()) & before and self.serves(),
                    "the cluster started by the GUI is serving")
        finally:
            gui.kill()
            gui.wait(10)

    def reattach(self, *more):
        return Headless(len(SERVERS), 0, ["--data-dir", self.folder, *more], backend="local", configured=self.port)

    def end(self):
        local = self.reattach()
        local.serving()
        local.ok("end")
        self.assertEqual(local.process.wait(10), 0)
        require(lambda: not servers_of(self.folder) and not self.daemons(), "no process is left running")

    def test_cluster_outlives_gui_and_can_be_reattached(self):
        self.start_detached("--set", "maxSessionTimeout=44000")
        before = servers_of(self.folder)
        self.assertEqual(len(before), len(SERVERS))
        zk = client("127.0.0.1:%d" % self.port)
        zk.create("/kept", b"written while detached")
        trace = os.path.join(self.folder, "seen.trace")
        simulator = os.path.join(os.path.dirname(PROGRAM), "quorumscope-sim")

        def written():
            return subprocess.run([simulator, "trace", trace], stdout=subprocess.PIPE, text=True, check=False).stdout

        with self.reattach("--trace", trace) as local:
            local.serving()
            self.assertEqual(local.ok("status").count("serving"), len(SERVERS))
            local.ok("kill 3")
            require(lambda: "3 down" in local.ok("status"), "the server is down")
            local.ok("restart 3")
            require(lambda: local.ok("status").count("serving") == len(SERVERS), "all servers are serving again")
            # The daemon buffers records for about 20 ms to order them, and the steps above may finish sooner.
            require(lambda: "/kept" in written(), "the trace has caught up")
        self.assertEqual(len(set(before) & set(servers_of(self.folder))), len(SERVERS) - 1,
                         "the other servers keep running")
        self.assertEqual(zk.get("/kept")[0], b"written while detached")
        stop(zk)
        checked = subprocess.run([simulator, "check", trace], stdout=subprocess.PIPE, text=True, check=False)
        self.assertEqual(checked.returncode, 0, checked.stdout)
        self.assertIn("/kept", written(), "the trace includes events from before reattaching")
        with open(os.path.join(self.folder, "1", "zoo.cfg"), encoding="utf-8") as config:
            self.assertIn("maxSessionTimeout=44000", config.read())
        self.end()

    def test_recipe_keeps_running_and_accepts_commands(self):
        self.start_detached()
        with self.reattach() as local:
            local.serving()
            local.ok("recipe lock /lock clients=3")
        zk = client("127.0.0.1:%d" % self.port)
        require(lambda: zk.exists("/lock") and len(zk.get_children("/lock")) == 3, "the recipe clients are queued")
        with self.reattach() as local:
            local.serving()
            local.ok("recipe lock /lock clients=2")
            require(lambda: len(zk.get_children("/lock")) == 2, "one client leaves the queue")
            local.ok("freeze client ada")
            local.ok("thaw client ada")
        stop(zk)
        self.end()

    def test_rejected_command_sets_exit_status(self):
        self.start_detached()
        commands = ["--headless", "--backend", "local", "--data-dir", self.folder]
        for typed, status in ((b"status\n", 0), (b"kil leader\n", 1), (b"thaw 1\nstatus\n", 1)):
            self.assertEqual(run(commands, typed)[0], status, typed)
        self.end()

    def test_cluster_without_leader_accepts_commands(self):
        self.start_detached()
        with self.reattach() as local:
            local.serving()
            local.ok("kill 1")
            local.ok("kill 2")
            require(lambda: "serving" not in local.ok("status"), "the remaining server stops serving")
        commands = ["--headless", "--backend", "local", "--data-dir", self.folder]
        status, answers, _ = run(commands, b"status\nrestart all\nquit\n", 20)
        self.assertEqual(status, 0)
        self.assertIn("1 down; 2 down", answers[0])
        self.assertEqual(answers[1:], ["ok restarted 1,2", "ok quit"])
        self.end()

    def test_two_instances_can_attach(self):
        self.start_detached()
        with self.reattach() as one, self.reattach() as two:
            one.serving()
            two.serving()
            one.ok("freeze 2")
            require(lambda: "frozen" in two.ok("status"), "the second instance sees the frozen server")
            two.ok("thaw 2")
        self.assertEqual(len(servers_of(self.folder)), len(SERVERS))
        self.end()

    def test_servers_exit_when_daemon_is_killed(self):
        """The servers exit with their daemon, and the directory can be reused."""
        self.start_detached()
        for pid in self.daemons():
            os.kill(pid, signal.SIGKILL)
        require(lambda: not servers_of(self.folder), "the servers exit with the daemon")
        self.start_detached()
        self.end()

    def test_rejects_second_daemon(self):
        self.start_detached()
        status, _, err = run(["--headless", "--backend", "local", "--data-dir", self.folder, "--detach"])
        self.assertEqual(status, 2)
        self.assertIn("is already running in the background", err[-1])
        self.end()

    def test_rejects_directory_in_use(self):
        with Headless(len(SERVERS), 0, ["--data-dir", self.folder], backend="local") as local:
            local.serving()
            status, _, err = run(["--headless", "--backend", "local", "--data-dir", self.folder, "--client-port",
                                  str(free_block(9)), "--detach"])
            self.assertEqual(status, 2)
            self.assertIn("in use by another Quorumscope instance", err[-1])

    def test_concurrent_starts_leave_one_daemon(self):
        """Exactly one daemon runs the cluster, regardless of which GUI started it."""
        guis = [subprocess.Popen([PROGRAM, "--backend", "local", "--data-dir", self.folder, "--client-port",
                                     str(self.port), "--detach"], env={**os.environ, "HOME": self.home},
                                    stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) for _ in range(2)]
        try:
            require(self.serves, "the cluster is serving")
            require(lambda: len(self.daemons()) == 1, "exactly one daemon is running")
        finally:
            for gui in guis:
                gui.kill()
                gui.wait(10)
        self.end()

    def test_can_start_while_previous_cluster_stops(self):
        self.start_detached()
        local = self.reattach()
        local.serving()
        local.send("end")
        self.start_detached()
        local.process.wait(10)
        self.end()


if __name__ == "__main__":
    main()
