"""Tests the recipes in a local cluster, using the same commands as in the simulator but with real client connections. A
kazoo client joins the same lock queue."""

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


NO_HOLDER = "error no built-in client currently holds a lock"


class Recipes(unittest.TestCase):
    def setUp(self):
        self.folder = tempfile.mkdtemp(prefix="recipes-")
        self.addCleanup(shutil.rmtree, self.folder, True)
        self.trace = os.path.join(self.folder, "trace")

    def ensemble(self):
        """Starts a cluster in which the recipe clients have a 4 s session timeout."""
        local = Headless(arguments=["--recording", self.trace, "--set", "tickTime=500"], backend="local")
        local.serving()
        return local

    def end(self, local, *clients):
        """Stops the cluster and returns its trace as text, one record per line."""
        stop(*clients)
        local.quit_cleanly()
        done = subprocess.run([PROGRAM, "history", "trace", self.trace], capture_output=True, text=True, timeout=60, check=True)
        return done.stdout

    @staticmethod
    def queue(zk, path):
        """Returns the queued clients, holder first, as identified by their znode data."""
        if zk.exists(path) is None:
            return []
        out = []
        for name in sorted(zk.get_children(path), key=lambda name: name[-10:]):
            try:
                out.append(re.sub("-.*", "", zk.get(path + "/" + name)[0].decode()))
            except NoNodeError:  # the client has left in the meantime
                pass
        return out

    @staticmethod
    def acquire(lock):
        try:
            lock.acquire()
        except ConnectionClosedError:  # the test ends while kazoo is waiting
            pass

    def test_frozen_lock_holder_is_fenced_off(self):
        local = self.ensemble()
        zk = client(local.servers)
        self.assertEqual(local.execute("release lock"), NO_HOLDER)
        self.assertEqual(local.execute("recipe lock /lock clients=3"), "ok lock recipe at /lock (clients: 3)")
        self.assertEqual(local.execute("recipe lock /lock clients=3"), "error these settings are already in effect")
        require(lambda: len(self.queue(zk, "/lock")) == 3, "three clients are queued")
        first = self.queue(zk, "/lock")[0]
        threading.Thread(target=self.acquire, args=(zk.Lock("/lock", "me"),), daemon=True).start()
        require(lambda: self.queue(zk, "/lock")[3:] == ["me"], "kazoo is queued behind the recipe clients")
        # Kazoo can see the first client's znode before that client has learned that it holds the lock.
        response = require(lambda: local.execute("freeze holder").removeprefix(NO_HOLDER), "a client holds the lock")
        self.assertEqual(response, "ok froze client " + first)
        self.assertEqual(local.execute("client %s: get /lock" % first),
                         "error client %s is running a recipe and does not accept requests" % first)
        require(lambda: self.queue(zk, "/lock")[0] != first, "the frozen client's session expires")
        second = self.queue(zk, "/lock")[0]
        require(lambda: local.execute("release lock") == "ok client %s released the lock" % second,
                "the next client knows that it holds the lock")
        self.assertEqual(local.execute("thaw client " + first), "ok thawed client " + first)
        require(lambda: self.queue(zk, "/lock")[-1:] == [first], "the thawed client rejoins the queue")
        trace = self.end(local, zk)
        self.assertRegex(trace, "client %s was fenced off: token " % first)
        self.assertRegex(trace, "client %s acquired the lock with token " % second)

    def test_quitting_closes_recipe_sessions(self):
        local = self.ensemble()
        zk = client(local.servers)
        local.ok("recipe lock /lock clients=3")
        require(lambda: len(self.queue(zk, "/lock")) == 3, "three clients are queued")
        self.end(local, zk)
        again = self.ensemble()  # reuses the data directory
        zk = client(again.servers)
        self.assertEqual(self.queue(zk, "/lock"), [])
        self.end(again, zk)

    def test_registry_config_names_and_election_work(self):
        local = self.ensemble()
        zk = client(local.servers)
        local.ok("recipe registry /services")
        require(lambda: len(self.queue(zk, "/services")) == 3, "three providers are registered")
        local.ok("kill client orders-3")
        self.assertIn("orders-3", zk.get_children("/services"))
        require(lambda: "orders-3" not in zk.get_children("/services"), "the killed provider is deregistered")
        local.ok("recipe config /config value=blue")
        require(lambda: zk.exists("/config") and zk.get("/config")[0] == b"blue", "the value is published")
        local.ok("recipe names /names clients=2 each=3")
        require(lambda: zk.exists("/names") and len(zk.get_children("/names")) == 6, "each client has three names")
        local.ok("recipe election /election clients=2")
        require(lambda: len(self.queue(zk, "/election")) == 2, "both candidates are queued")
        local.ok("recipe election /election clients=1")
        require(lambda: len(self.queue(zk, "/election")) == 1, "one candidate has left")
        trace = self.end(local, zk)
        self.assertRegex(trace, r"discovered these services: \S+ \S+\n")
        self.assertRegex(trace, "has the configuration value blue")
        self.assertRegex(trace, " became the leader with token ")


if __name__ == "__main__":
    main()
