"""Tests the recipes over server processes: the same commands as in the Lab, on clients with real connections. A kazoo
client stands in the same queue."""

import os
import re
import shutil
import subprocess
import tempfile
import threading
import unittest

from harness import PROGRAM, Headless, main, require
from kazoo_clients import client, stop

from kazoo.exceptions import ConnectionClosedError, NoNodeError

SIMULATOR = os.path.join(os.path.dirname(PROGRAM), "quorumscope-sim")


class Recipes(unittest.TestCase):
    def setUp(self):
        self.folder = tempfile.mkdtemp(prefix="recipes-")
        self.addCleanup(shutil.rmtree, self.folder, True)
        self.trace = os.path.join(self.folder, "trace")

    def ensemble(self):
        """Servers at which a session of these clients lasts four seconds."""
        local = Headless(arguments=["--trace", self.trace, "--data-dir", self.folder + "/data", "--set", "tickTime=500"],
                         world="local")
        local.serving()
        return local

    def end(self, local, *clients):
        """Ends the ensemble, and returns its trace, a line a record."""
        stop(*clients)
        self.assertEqual(local.quit(), 0)
        done = subprocess.run([SIMULATOR, "trace", self.trace], capture_output=True, text=True, timeout=60, check=True)
        return done.stdout

    @staticmethod
    def queue(zk, path):
        """The clients in the queue, the holder first, by what they wrote into their znodes."""
        if zk.exists(path) is None:
            return []
        out = []
        for name in sorted(zk.get_children(path), key=lambda name: name[-10:]):
            try:
                out.append(re.sub("-.*", "", zk.get(path + "/" + name)[0].decode()))
            except NoNodeError:  # its client has left meanwhile
                pass
        return out

    @staticmethod
    def ask(lock):
        try:
            lock.acquire()
        except ConnectionClosedError:  # the test ends while kazoo waits
            pass

    def test_a_frozen_holder_is_refused_by_the_fence(self):
        local = self.ensemble()
        zk = client(local.servers)
        self.assertEqual(local.answer("release lock"), "error no client of this program holds a lock now")
        self.assertEqual(local.answer("recipe lock /lock clients=3"), "ok lock at /lock: clients 3")
        self.assertEqual(local.answer("recipe lock /lock clients=3"), "error that is so already")
        require(lambda: len(self.queue(zk, "/lock")) == 3, "three clients stand in the queue")
        first = self.queue(zk, "/lock")[0]
        threading.Thread(target=self.ask, args=(zk.Lock("/lock", "me"),), daemon=True).start()
        require(lambda: self.queue(zk, "/lock")[3:] == ["me"], "kazoo waits behind them")
        self.assertEqual(local.answer("freeze holder"), "ok froze client " + first)
        self.assertEqual(local.answer("client %s: get /lock" % first),
                         "error client %s runs a recipe, and takes no requests" % first)
        require(lambda: self.queue(zk, "/lock")[0] != first, "the session of the frozen client is over")
        second = self.queue(zk, "/lock")[0]
        require(lambda: local.answer("release lock") == "ok client %s gives the lock back" % second,
                "the next client knows that it holds the lock")
        self.assertEqual(local.answer("thaw client " + first), "ok thawed client " + first)
        require(lambda: self.queue(zk, "/lock")[-1:] == [first], "it has heard of its end, and waits anew")
        said = self.end(local, zk)
        self.assertRegex(said, "the fence refuses client %s with token " % first)
        self.assertRegex(said, "client %s holds the lock, with token " % second)

    def test_the_end_of_the_program_ends_its_sessions(self):
        local = self.ensemble()
        zk = client(local.servers)
        local.ok("recipe lock /lock clients=3")
        require(lambda: len(self.queue(zk, "/lock")) == 3, "three clients stand in the queue")
        self.end(local, zk)
        again = self.ensemble()  # over the same data
        zk = client(again.servers)
        self.assertEqual(self.queue(zk, "/lock"), [])
        self.end(again, zk)

    def test_the_other_recipes(self):
        local = self.ensemble()
        zk = client(local.servers)
        local.ok("recipe registry /services")
        require(lambda: len(self.queue(zk, "/services")) == 3, "three services are listed")
        local.ok("kill client eve")
        self.assertIn("eve", zk.get_children("/services"))
        require(lambda: "eve" not in zk.get_children("/services"), "the ensemble forgets it after a while")
        local.ok("recipe config /config value=blue")
        require(lambda: zk.exists("/config") and zk.get("/config")[0] == b"blue", "the value is published")
        local.ok("recipe names /names clients=2 each=3")
        require(lambda: zk.exists("/names") and len(zk.get_children("/names")) == 6, "each client has three names")
        local.ok("recipe election /election clients=2")
        require(lambda: len(self.queue(zk, "/election")) == 2, "both candidates stand in the queue")
        local.ok("recipe election /election clients=1")
        require(lambda: len(self.queue(zk, "/election")) == 1, "one candidate has left")
        said = self.end(local, zk)
        self.assertRegex(said, r"knows of the services \S+ \S+\n")
        self.assertRegex(said, "has the value blue")
        self.assertRegex(said, " leads, with token ")


if __name__ == "__main__":
    main()
