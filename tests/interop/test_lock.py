"""Tests that a lock used by an unmodified kazoo program is recognized, including its holder, its waiters and their
watches. Sessions are named after their process, and lock identifiers are shown as znode data."""

import os
import shutil
import subprocess
import sys
import tempfile
import threading
import unittest

from harness import OWN_NAME, PROGRAM, Headless, main, require
from kazoo_clients import client, stop

LOCK_WORDS = os.path.join(os.path.dirname(PROGRAM), "..", "tests", "lock_words")

WORKER = """import sys
from kazoo.client import KazooClient
zk = KazooClient(sys.argv[1], timeout=4)
zk.start(30)
zk.Lock("/jobs/lock", sys.argv[2]).acquire()
sys.stdin.read()
"""
PASSWORD = "open-sesame"
OWN = "A · " + OWN_NAME  # This process is the first one to connect.


class Lock(unittest.TestCase):
    def setUp(self):
        self.folder = tempfile.mkdtemp(prefix="lock-")
        self.addCleanup(shutil.rmtree, self.folder, True)
        self.trace = os.path.join(self.folder, "trace")

    def queue(self, sim, kinds, holders=1):
        """Has each client request the lock in turn, stops the ensemble, and returns the lock state as text. `holders`
        is the number of clients that acquire the lock."""
        clients = []
        for number, (name, kind) in enumerate(kinds):
            zk = client(sim.servers)
            clients.append(zk)
            lock = getattr(zk, kind)("/jobs/lock", name)
            thread = threading.Thread(target=self.acquire, args=(lock,), daemon=True)
            thread.start()
            require(lambda: len(zk.get_children("/jobs/lock")) == number + 1 if zk.exists("/jobs/lock") else False,
                    "%s is queued" % name)
        require(lambda: sim.watched("/jobs/lock") == len(kinds) - holders, "every waiter has set a watch")
        for number in range(1, len(kinds) + 1):
            sim.wait_for_client(OWN_NAME + ("-%d" % number if number > 1 else ""))
        sim.quit_cleanly()
        stop(*clients)
        return self.lock_state()

    def lock_state(self):
        done = subprocess.run([LOCK_WORDS, self.trace, "/jobs/lock"], capture_output=True, timeout=60)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout.decode().splitlines()

    @staticmethod
    def acquire(lock):
        try:
            lock.acquire()
        except Exception:  # the ensemble stops while the client is waiting
            pass

    def test_recognizes_kazoo_lock_in_simulator(self):
        sim = Headless(arguments=["--recording", self.trace])
        sim.serving()
        self.assertEqual(self.queue(sim, [("ada", "Lock"), ("bob", "Lock"), ("cem", "Lock")]),
                         [f'{OWN} holds; data "ada"', f'{OWN}-2 waits, watches {OWN}; data "bob"',
                          f'{OWN}-3 waits, watches {OWN}-2; data "cem"'])

    def test_recognizes_kazoo_lock_in_local_cluster(self):
        local = Headless(arguments=["--recording", self.trace], backend="local")
        local.serving()
        self.assertEqual(self.queue(local, [("ada", "Lock"), ("bob", "Lock")]),
                         [f'{OWN} holds; data "ada"', f'{OWN}-2 waits, watches {OWN}; data "bob"'])

    def restart_in_another_order(self, ensemble):
        script = os.path.join(self.folder, "worker.py")
        with open(script, "w", encoding="ascii") as file:
            file.write(WORKER)
        ensemble.serving()
        zk = client(ensemble.servers)
        self.addCleanup(stop, zk)
        zk.ensure_path("/jobs/lock")
        queue = zk.Lock("/jobs/lock").contenders

        def start(identifier, name):
            worker = subprocess.Popen([sys.executable, script, ensemble.servers, identifier, PASSWORD],
                                      stdin=subprocess.PIPE)
            self.addCleanup(worker.communicate)
            self.addCleanup(worker.kill)
            require(lambda: identifier in queue(), identifier + " is queued")
            ensemble.wait_for_client(name)
            return worker

        def rename_newest_connection(name):
            """Returns the response. Tries every connection number, because no command lists them."""
            answers = (ensemble.execute("name conn %d %s" % (number, name)) for number in range(400, 0, -1))
            return next(answer for answer in answers if "connection" not in answer)

        ensemble.wait_for_client(OWN_NAME)  # this test's own client
        first = start("a", "worker.py")
        self.assertRegex(rename_newest_connection("ann"), "^ok")
        for worker in first, start("b", "worker.py-2"):
            worker.kill()
        require(lambda: not queue(), "both sessions expire")
        start("c", "worker.py-3")
        self.assertEqual(rename_newest_connection("ann"), "error a different client named ann already exists")
        start("b", "worker.py-2")
        start("a", "ann")
        require(lambda: ensemble.watched("/jobs/lock") == 2, "every waiter has set a watch")
        stop(zk)
        ensemble.quit_cleanly()
        self.assertEqual(self.lock_state(), ['D · worker.py-3 holds; data "c"',
                                             'E · worker.py-2 waits, watches D · worker.py-3; data "b"',
                                             'F · ann waits, watches E · worker.py-2; data "a"'])
        self.assertNotIn(PASSWORD, "".join(ensemble.log))
        self.assertEqual(subprocess.run(["grep", "-r", PASSWORD, self.folder], check=False).returncode, 1)

    def test_restarted_workers_keep_their_names_in_simulator(self):
        self.restart_in_another_order(Headless(arguments=["--recording", self.trace]))

    def test_restarted_workers_keep_their_names_in_local_cluster(self):
        self.restart_in_another_order(Headless(arguments=["--recording", self.trace], backend="local"))

    def test_readers_share_the_lock(self):
        sim = Headless(arguments=["--recording", self.trace])
        sim.serving()
        self.assertEqual(self.queue(sim, [("ada", "ReadLock"), ("bob", "ReadLock"), ("cem", "WriteLock")], holders=2),
                         [f'{OWN} holds; data "ada"', f'{OWN}-2 holds; data "bob"',
                          f'{OWN}-3 waits, watches {OWN}-2; data "cem"'])


if __name__ == "__main__":
    main()
