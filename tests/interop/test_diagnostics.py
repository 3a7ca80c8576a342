"""Tests what the servers of a named cluster log and trace about clients and disks."""

import collections
import os
import pathlib
import re
import socket
import subprocess
import sys

import wire
from harness import DEADLINE, PROGRAM, PROTOCOL, main, require
from kazoo_clients import client, stop
from named_cluster import ClusterCase

WORKER = """
import sys, wire
sessions = [wire.Session(int(sys.argv[1]), 30000) for _ in range(int(sys.argv[2]))]
print("open", flush=True)
sys.stdin.read()
"""


class Diagnostics(ClusterCase):
    def start(self, *settings):
        """Starts the cluster, and returns the client port of a follower."""
        self.cluster.ok("create", "--port", self.port, "--protocol", PROTOCOL)
        if settings:
            self.cluster.ok("config", *settings)
        self.cluster.start()
        self.leader = self.cluster.leader()
        self.follower = next(each for each in self.cluster.servers() if each["id"] != self.leader["id"])
        require(lambda: self.cluster.states() == ["serving"] * 3, "all servers are serving")
        return self.follower["clientPort"]

    def trace(self):
        return self.cluster.history("trace")

    def require_logged(self, server, pattern):
        require(lambda: re.search(pattern, self.cluster.ok("logs", server["id"])), "the log has " + pattern)

    def worker(self, script, port, count):
        path = pathlib.Path(self.home, script)
        path.write_text(WORKER, encoding="utf-8")
        worker = self.enterContext(subprocess.Popen([sys.executable, "-B", path, str(port), str(count)], stdin=subprocess.PIPE,
                                                    stdout=subprocess.PIPE, env={"PYTHONPATH": os.path.dirname(wire.__file__)}))
        self.assertEqual(worker.stdout.readline(), b"open\n")
        return worker

    def test_every_session_has_its_process_and_its_own_name(self):
        port = self.start("maxClientCnxns=0")
        first, second = self.worker("orders.py", port, 20), self.worker("billing.py", port, 20)
        first.communicate()
        subprocess.run([PROGRAM, "run", "-", "--cluster", "demo"], input=b"status\n", env=self.cluster.environment,
                       capture_output=True, check=True)
        third = self.worker("audit.py", port, 2)
        named = re.findall(r"name conn \d+ (\S+) process (\d+) (\S+)", self.trace())
        self.assertEqual(collections.Counter((int(pid), program) for _, pid, program in named),
                         {(first.pid, "orders.py"): 20, (second.pid, "billing.py"): 20, (third.pid, "audit.py"): 2})
        self.assertEqual(len({name for name, _, _ in named}), len(named))

    def test_expiry_is_logged_with_address_and_last_contact(self):
        port = self.start("minSessionTimeout=1000")
        closed = client("127.0.0.1:%d" % port)
        stop(closed)
        sessions = [wire.Session(each, 1000) for each in (port, self.leader["clientPort"])]
        details = [r"client 127\.0\.0\.1:%d, last contact with this server [\d.]+ m?s ago, " % each.link.getsockname()[1]
                   for each in sessions]
        sessions[0].link.close()
        self.addCleanup(sessions[1].link.close)
        self.require_logged(self.follower, "has expired: " + details[0] + r"disconnected [\d.]+ m?s ago, timeout 1000 ms")
        self.require_logged(self.leader, "expiring session %#x: no server has reported contact" % sessions[0].id)
        self.require_logged(self.leader, "expiring session %#x: %s" % (sessions[1].id, details[1]))
        self.assertEqual(self.cluster.ok("logs", self.follower["id"]).count("has expired"), 1)

    def test_slow_fsync_is_logged_and_ends_with_repair(self):
        self.start("fsync.warningthresholdms=20")
        self.cluster.ok("exec", "disk %d slow 50ms" % self.follower["id"])
        self.znode("create", "/a")
        self.require_logged(self.follower, r"WARN  fsync-ing the write ahead log log\.\w+ took \d+ ms")
        self.cluster.ok("exec", "disk %d slow 100s" % self.follower["id"])
        zk = client("127.0.0.1:%d" % self.leader["clientPort"])
        self.addCleanup(stop, zk)
        zk.create("/b")
        self.cluster.ok("exec", "disk %d ok" % self.follower["id"])
        reader = client("127.0.0.1:%d" % self.follower["clientPort"])
        self.addCleanup(stop, reader)
        self.assertTrue(reader.exists("/b"))

    def test_full_disk_is_traced(self):
        self.start()
        self.cluster.ok("exec", "disk %d full" % self.follower["id"])
        self.cluster.znode("create", "/a")
        require(lambda: "disk error: no space left on device (injected fault)" in self.trace(), "the failure is traced")

    def test_refused_connections_are_traced(self):
        port = self.start("maxClientCnxns=2")
        for _ in range(300):
            self.enterContext(socket.create_connection(("127.0.0.1", port)))
        notice = "refusing client 127.0.0.1: its host has too many connections (maxClientCnxns is 2)"
        self.assertLess(require(lambda: self.trace().count(notice), "a refusal is traced"), 298)


if __name__ == "__main__":
    main()
