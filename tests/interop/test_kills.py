"""Sends SIGKILL at random times under load, for many rounds on one data directory. The targets are the daemon
that supervises the servers, the servers (sometimes while one is frozen) and the cluster's owner. Afterward, no process may be left
running, every file must be readable, every acknowledged write must exist, and all servers must have the same data.

Environment variables: QS_KILL_ROUNDS is the number of rounds (default: 12), and QS_KILL_SEED is the random seed
(default: 1)."""

import collections
import os
import random
import shutil
import signal
import subprocess
import tempfile
import time
import unittest

from harness import Cluster, Headless, free_block, main, require, servers_of
from kazoo_clients import client, found, stop, wait_for_quorum

ROUNDS = int(os.environ.get("QS_KILL_ROUNDS", "12"))
SEED = int(os.environ.get("QS_KILL_SEED", "1"))
FROZEN_EVERY = 5
FULL_CHECK_EVERY = 50
SERVERS = 1, 2, 3


class Kills(unittest.TestCase):
    def setUp(self):
        self.folder = tempfile.mkdtemp(prefix="kills-")
        self.addCleanup(shutil.rmtree, self.folder, True)
        self.cluster = Cluster(self.folder)
        self.acknowledged = {}  # maps each round's path to the names of its acknowledged znodes
        self.counts = collections.Counter()

    def require_no_servers(self):
        require(lambda: not servers_of(self.folder), "no server is left running")

    def verify(self, local, rounds):
        """Checks that all servers have the same znodes for these rounds, including every acknowledged one."""
        held = []
        for server in SERVERS:
            zk = client(local.server(server))
            zk.sync("/")
            held.append({path: (sorted(zk.get_children(path)), zk.get(path)[0]) for path in rounds})
            stop(zk)
        self.assertEqual(held[0], held[1])
        self.assertEqual(held[0], held[2])
        for path in rounds:
            lost = self.acknowledged[path] - set(held[0][path][0])
            self.assertFalse(lost, "acknowledged writes lost under %s: %s" % (path, sorted(lost)[:5]))

    def run_round(self, number, rng):
        path = "/round-%d" % number
        local = Headless(len(SERVERS), cluster=self.cluster)
        try:
            local.serving()
            self.verify(local, list(self.acknowledged)[0 if number % FULL_CHECK_EVERY == 0 else -1:])
            zk = client(local.servers)
            zk.create(path)
            self.acknowledged[path] = set()
            daemon = self.cluster.daemon()
            if number % FROZEN_EVERY == 0:
                local.ok("freeze %d" % rng.choice(SERVERS))
                self.counts["with a frozen server"] += 1
            pending = [zk.create_async(path + "/n-", bytes(rng.randrange(400)), sequence=True) for _ in range(200)]
            time.sleep(rng.random() * 0.15)
            if rng.random() < 0.5:
                self.counts["supervisors"] += 1
                os.kill(daemon, signal.SIGKILL)
                local.process.wait(10)
            else:
                self.kill_servers(local, rng)
                if "frozen" in local.ok("status"):
                    local.ok("thaw all")
                local.ok("restart all")
                local.serving()
                require(lambda: found(zk, path), "the client reconnects")
            self.collect_acknowledged(path, zk, pending, local.process.poll() is None)
        except AssertionError as error:
            raise AssertionError("%s\n%s\n%s" % (error, local.ok("status"), self.logs())) from error
        finally:
            local.quit()
        self.require_no_servers()

    def logs(self):
        """Returns the last lines of each server's log."""
        out = []
        for server in SERVERS:
            with open(os.path.join(self.cluster.directory, str(server), "log"), encoding="utf-8") as log:
                out += ["end of the log of server %d:" % server, *log.read().splitlines()[-25:]]
        return "\n".join(out)

    def kill_servers(self, local, rng):
        """Kills one, two or all servers directly, bypassing the supervisor."""
        running = servers_of(self.folder)
        killed = rng.sample(running, rng.choice((1, 1, 2, 3)))
        for pid in killed:
            os.kill(pid, signal.SIGKILL)
        self.counts["servers"] += len(killed)
        require(lambda: local.ok("status").count("down") == len(killed), "the supervisor detects the killed servers")

    def collect_acknowledged(self, path, zk, pending, served):
        if served:  # after the sync, every earlier request has either completed or failed
            wait_for_quorum(zk)
        for each in pending:
            if each.ready() and each.successful():
                self.acknowledged[path].add(os.path.basename(each.get()))
        self.counts["acknowledged writes"] += len(self.acknowledged[path])
        stop(zk)

    def test_kills_leave_no_process_and_lose_no_write(self):
        for number in range(1, ROUNDS + 1):
            with self.subTest(seed=SEED, round=number):
                self.run_round(number, random.Random(SEED * 1_000_003 + number))
        with Headless(len(SERVERS), cluster=self.cluster) as local:
            local.serving()
            self.verify(local, list(self.acknowledged))
        self.require_no_servers()
        print("%d rounds: %s" % (ROUNDS, ", ".join("%d %s" % (n, what) for what, n in sorted(self.counts.items()))))
        self.assertGreater(self.counts["acknowledged writes"], 0)

    def test_killed_owner_leaves_no_servers(self):
        self.cluster.ok("create", "--port", free_block(len(SERVERS)))
        with subprocess.Popen(["sleep", "1000"]) as owner:
            self.cluster.ok("start", "--owner", owner.pid)
            owner.kill()
            self.require_no_servers()  # The owner is still a zombie at this point.


if __name__ == "__main__":
    main()
