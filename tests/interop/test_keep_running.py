"""Ensembles started with --keep-running. A headless process of its own, the keeper, runs the servers, so they survive
the window that started them. A later window or headless run takes them over with their whole trace, and the command
`end` stops them without leaving a process."""

import os
import shutil
import signal
import subprocess
import tempfile
import unittest

from harness import PROGRAM, Headless, four_letter_word, free_block, main, require, run, servers_of
from kazoo_clients import client, stop

SERVERS = 1, 2, 3


class KeepRunning(unittest.TestCase):
    def setUp(self):
        self.folder = tempfile.mkdtemp(prefix="kept-")
        self.port = free_block(len(SERVERS))
        self.addCleanup(shutil.rmtree, self.folder, True)
        self.home = tempfile.mkdtemp(prefix="home-")
        self.addCleanup(shutil.rmtree, self.home, True)
        self.addCleanup(self.clear)

    def clear(self):
        """Kills the processes that a failed test has left."""
        for pid in self.keepers():
            os.kill(pid, signal.SIGKILL)

    def keepers(self):
        listed = subprocess.run(["pgrep", "-f", "--", "--headless.*" + self.folder], stdout=subprocess.PIPE, check=False)
        return [int(pid) for pid in listed.stdout.split()]

    def serves(self):
        try:
            return "Mode: " in four_letter_word(self.port, "srvr", 5)
        except OSError:
            return False

    def begin(self, *more):
        """Starts the ensemble from a window and then kills the window. Waits for a new keeper process, because one
        of an earlier ensemble may still be ending."""
        before = set(self.keepers())
        window = subprocess.Popen([PROGRAM, "--world", "local", "--data-dir", self.folder, "--client-port", str(self.port),
                                   "--keep-running", *more],
                                  env={**os.environ, "HOME": self.home}, stdout=subprocess.DEVNULL,
                                  stderr=subprocess.DEVNULL)
        try:
            require(lambda: set(self.keepers()) - before, "the window has begun one")
            require(lambda: not set(self.keepers()) & before and self.serves(), "the ensemble of the window serves")
        finally:
            window.kill()
            window.wait(10)

    def taken_up(self, *more):
        return Headless(len(SERVERS), 0, ["--data-dir", self.folder, *more], world="local", configured=self.port)

    def end(self):
        local = self.taken_up()
        local.serving()
        local.ok("end")
        self.assertEqual(local.process.wait(10), 0)
        require(lambda: not servers_of(self.folder) and not self.keepers(), "nothing is left")

    def test_it_outlives_the_window_and_is_taken_up(self):
        self.begin("--set", "maxSessionTimeout=44000")
        before = servers_of(self.folder)
        self.assertEqual(len(before), len(SERVERS))
        zk = client("127.0.0.1:%d" % self.port)
        zk.create("/kept", b"while nobody looks")
        trace = os.path.join(self.folder, "seen.trace")
        simulator = os.path.join(os.path.dirname(PROGRAM), "quorumscope-sim")

        def written():
            return subprocess.run([simulator, "trace", trace], stdout=subprocess.PIPE, text=True, check=False).stdout

        with self.taken_up("--trace", trace) as local:
            local.serving()
            self.assertEqual(local.ok("status").count("serving"), len(SERVERS))
            local.ok("kill 3")
            require(lambda: "3 down" in local.ok("status"), "the server is down")
            local.ok("restart 3")
            require(lambda: local.ok("status").count("serving") == len(SERVERS), "all serve again")
            # The keeper holds records back for some 20 ms to order them, and all of the above can be over sooner.
            require(lambda: "/kept" in written(), "the trace has caught up")
        self.assertEqual(len(set(before) & set(servers_of(self.folder))), len(SERVERS) - 1, "the others went on")
        self.assertEqual(zk.get("/kept")[0], b"while nobody looks")
        stop(zk)
        checked = subprocess.run([simulator, "check", trace], stdout=subprocess.PIPE, text=True, check=False)
        self.assertEqual(checked.returncode, 0, checked.stdout)
        self.assertIn("/kept", written(), "what happened before it was taken up is in the trace")
        with open(os.path.join(self.folder, "1", "zoo.cfg"), encoding="utf-8") as config:
            self.assertIn("maxSessionTimeout=44000", config.read())
        self.end()

    def test_a_recipe_goes_on_and_takes_commands(self):
        self.begin()
        with self.taken_up() as local:
            local.serving()
            local.ok("recipe lock /lock clients=3")
        zk = client("127.0.0.1:%d" % self.port)
        require(lambda: zk.exists("/lock") and len(zk.get_children("/lock")) == 3, "its clients stand in the queue")
        with self.taken_up() as local:
            local.serving()
            local.ok("recipe lock /lock clients=2")
            require(lambda: len(zk.get_children("/lock")) == 2, "one has left")
            local.ok("freeze client ada")
            local.ok("thaw client ada")
        stop(zk)
        self.end()

    def test_a_refused_command_is_seen_in_the_exit_status(self):
        self.begin()
        commands = ["--headless", "--world", "local", "--data-dir", self.folder]
        for typed, status in ((b"status\n", 0), (b"kil leader\n", 1), (b"thaw 1\nstatus\n", 1)):
            self.assertEqual(run(commands, typed)[0], status, typed)
        self.end()

    def test_servers_without_a_leader_can_be_commanded(self):
        self.begin()
        with self.taken_up() as local:
            local.serving()
            local.ok("kill 1")
            local.ok("kill 2")
            require(lambda: "serving" not in local.ok("status"), "the last one has given up")
        commands = ["--headless", "--world", "local", "--data-dir", self.folder]
        status, answers, _ = run(commands, b"status\nrestart all\nquit\n", 20)
        self.assertEqual(status, 0)
        self.assertIn("1 down; 2 down", answers[0])
        self.assertEqual(answers[1:], ["ok restarted 1,2", "ok quit"])
        self.end()

    def test_two_look_on(self):
        self.begin()
        with self.taken_up() as one, self.taken_up() as two:
            one.serving()
            two.serving()
            one.ok("freeze 2")
            require(lambda: "frozen" in two.ok("status"), "the other sees it")
            two.ok("thaw 2")
        self.assertEqual(len(servers_of(self.folder)), len(SERVERS))
        self.end()

    def test_the_keeper_is_killed(self):
        """The servers end with their keeper, and the folder can be used again."""
        self.begin()
        for pid in self.keepers():
            os.kill(pid, signal.SIGKILL)
        require(lambda: not servers_of(self.folder), "the servers end with it")
        self.begin()
        self.end()

    def test_it_is_kept_once(self):
        self.begin()
        status, _, err = run(["--headless", "--world", "local", "--data-dir", self.folder, "--keep-running"])
        self.assertEqual(status, 2)
        self.assertIn("kept running already", err[-1])
        self.end()

    def test_it_cannot_begin(self):
        with Headless(len(SERVERS), 0, ["--data-dir", self.folder], world="local") as local:
            local.serving()
            status, _, err = run(["--headless", "--world", "local", "--data-dir", self.folder, "--client-port",
                                  str(free_block(9)), "--keep-running"])
            self.assertEqual(status, 2)
            self.assertIn("uses this folder", err[-1])

    def test_two_windows_begin_it_at_once(self):
        """Exactly one process keeps the ensemble, whichever window started it."""
        windows = [subprocess.Popen([PROGRAM, "--world", "local", "--data-dir", self.folder, "--client-port",
                                     str(self.port), "--keep-running"], env={**os.environ, "HOME": self.home},
                                    stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) for _ in range(2)]
        try:
            require(self.serves, "the ensemble serves")
            require(lambda: len(self.keepers()) == 1, "one process keeps it")
        finally:
            for window in windows:
                window.kill()
                window.wait(10)
        self.end()

    def test_begun_again_while_it_ends(self):
        self.begin()
        local = self.taken_up()
        local.serving()
        local.send("end")
        self.begin()
        local.process.wait(10)
        self.end()


if __name__ == "__main__":
    main()
