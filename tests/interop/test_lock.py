"""Tests that the lock of an unmodified kazoo program is seen as a lock: who holds it, who waits, who watches whom.
Its sessions are named after its process, and the identifiers of its locks are data."""

import os
import shutil
import subprocess
import tempfile
import threading
import unittest

from harness import PROGRAM, Headless, main, require
from kazoo_clients import client, stop

LOCK_WORDS = os.path.join(os.path.dirname(PROGRAM), "..", "tests", "lock_words")


class Lock(unittest.TestCase):
    def setUp(self):
        self.folder = tempfile.mkdtemp(prefix="lock-")
        self.addCleanup(shutil.rmtree, self.folder, True)
        self.trace = os.path.join(self.folder, "trace")

    def queue(self, lab, kinds, holders=1):
        """Lets one client after the other ask for the lock, ends the ensemble, and returns the picture in words.
        `holders` is the number of clients that get the lock."""
        clients = []
        for number, (name, kind) in enumerate(kinds):
            zk = client(lab.servers)
            clients.append(zk)
            lock = getattr(zk, kind)("/jobs/lock", name)
            asks = threading.Thread(target=self.ask, args=(lock,), daemon=True)
            asks.start()
            require(lambda: len(zk.get_children("/jobs/lock")) == number + 1 if zk.exists("/jobs/lock") else False,
                    "%s stands in the queue" % name)
        require(lambda: lab.watched("/jobs/lock") == len(kinds) - holders, "all that wait watch somebody")
        for number in range(1, len(kinds) + 1):  # with server processes, a program gets its name a moment later
            name = "python3" + ("-%d" % number if number > 1 else "")
            require(lambda: lab.answer("delay client %s 1ms" % name).startswith("ok"), "a client is called " + name)
        status = lab.quit()
        stop(*clients)
        self.assertEqual(status, 0)
        done = subprocess.run([LOCK_WORDS, self.trace, "/jobs/lock"], capture_output=True, timeout=60)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout.decode().splitlines()

    @staticmethod
    def ask(lock):
        try:
            lock.acquire()
        except Exception:  # the ensemble ends while the client waits
            pass

    def test_a_kazoo_lock_in_the_lab(self):
        lab = Headless(arguments=["--trace", self.trace])
        lab.serving()
        self.assertEqual(self.queue(lab, [("ada", "Lock"), ("bob", "Lock"), ("cem", "Lock")]),
                         ['python3 holds; data "ada"', 'python3-2 waits, watches python3; data "bob"',
                          'python3-3 waits, watches python3-2; data "cem"'])

    def test_a_kazoo_lock_over_server_processes(self):
        local = Headless(arguments=["--trace", self.trace, "--data-dir", self.folder + "/data"], world="local")
        local.serving()
        self.assertEqual(self.queue(local, [("ada", "Lock"), ("bob", "Lock")]),
                         ['python3 holds; data "ada"', 'python3-2 waits, watches python3; data "bob"'])

    def test_readers_hold_together(self):
        lab = Headless(arguments=["--trace", self.trace])
        lab.serving()
        self.assertEqual(self.queue(lab, [("ada", "ReadLock"), ("bob", "ReadLock"), ("cem", "WriteLock")], holders=2),
                         ['python3 holds; data "ada"', 'python3-2 holds; data "bob"',
                          'python3-3 waits, watches python3-2; data "cem"'])


if __name__ == "__main__":
    main()
