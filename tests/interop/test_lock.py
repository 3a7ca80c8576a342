"""Tests that the lock of an unmodified kazoo program is seen as a lock: who holds it, who waits, who watches whom.
Its sessions are named after its process, and the identifiers of its locks are data."""

import os
import shutil
import subprocess
import sys
import tempfile
import threading
import unittest

from harness import PROGRAM, Headless, main, require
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
        return self.picture()

    def picture(self):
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

    def restart_in_another_order(self, ensemble):
        script = os.path.join(self.folder, "worker.py")
        with open(script, "w", encoding="ascii") as file:
            file.write(WORKER)
        ensemble.serving()
        zk = client(ensemble.servers)
        self.addCleanup(stop, zk)
        zk.ensure_path("/jobs/lock")
        queue = zk.Lock("/jobs/lock").contenders

        def await_name(name):
            require(lambda: ensemble.answer("delay client %s 1ms" % name).startswith("ok"), "a client is called " + name)
            ensemble.ok("delay client %s ok" % name)

        def start(identifier, name):
            worker = subprocess.Popen([sys.executable, script, ensemble.servers, identifier, PASSWORD], stdin=subprocess.PIPE)
            self.addCleanup(worker.communicate)
            self.addCleanup(worker.kill)
            require(lambda: identifier in queue(), identifier + " stands in the queue")
            await_name(name)
            return worker

        def rename_the_newest(name):
            """Returns the answer. No command lists the numbers of the connections."""
            answers = (ensemble.answer("name conn %d %s" % (number, name)) for number in range(400, 0, -1))
            return next(answer for answer in answers if "connection" not in answer)

        await_name("python3")  # of this test
        first = start("a", "python3-2")
        self.assertRegex(rename_the_newest("ann"), "^ok")
        for worker in first, start("b", "python3-3"):
            worker.kill()
        require(lambda: not queue(), "both sessions expire")
        start("c", "python3-4")
        self.assertEqual(rename_the_newest("ann"), "error there is another client ann already")
        start("b", "python3-3")
        start("a", "ann")
        require(lambda: ensemble.watched("/jobs/lock") == 2, "all that wait watch somebody")
        stop(zk)
        self.assertEqual(ensemble.quit(), 0)
        self.assertEqual(self.picture(), ['python3-4 holds; data "c"', 'python3-3 waits, watches python3-4; data "b"',
                                          'ann waits, watches python3-3; data "a"'])
        self.assertNotIn(PASSWORD, "".join(ensemble.log))
        self.assertEqual(subprocess.run(["grep", "-r", PASSWORD, self.folder], check=False).returncode, 1)

    def test_workers_keep_their_names_over_a_restart_in_the_lab(self):
        self.restart_in_another_order(Headless(arguments=["--trace", self.trace]))

    def test_workers_keep_their_names_over_a_restart_with_server_processes(self):
        self.restart_in_another_order(Headless(arguments=["--trace", self.trace, "--data-dir", self.folder + "/data"], world="local"))

    def test_readers_hold_together(self):
        lab = Headless(arguments=["--trace", self.trace])
        lab.serving()
        self.assertEqual(self.queue(lab, [("ada", "ReadLock"), ("bob", "ReadLock"), ("cem", "WriteLock")], holders=2),
                         ['python3 holds; data "ada"', 'python3-2 holds; data "bob"',
                          'python3-3 waits, watches python3-2; data "cem"'])


if __name__ == "__main__":
    main()
