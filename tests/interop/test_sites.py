"""Tests that server processes in sites are as available as the simulator says, and that a client feels the distance."""

import subprocess

from deployed_cluster import SITES, place, simulated_outages, write_times
from harness import DEADLINE, PROGRAM, PROTOCOL, four_letter_word, main, require
from kazoo_clients import client, stop, wait_for_quorum
from named_cluster import ClusterCase


class Sites(ClusterCase):
    backend = []

    def setUp(self):
        super().setUp()
        self.create(*self.backend)

    def client(self, server):
        zk = client("127.0.0.1:%d" % (self.port + server - 1))
        self.addCleanup(stop, zk)
        return zk

    def is_serving(self, server):
        try:
            return "Mode:" in four_letter_word(self.port + server - 1, "srvr", DEADLINE)
        except OSError:
            return False

    def test_availability_equals_the_simulation(self):
        servers = place(self.cluster)
        for outage in simulated_outages(PROGRAM, PROTOCOL)[1:]:
            site = "site:" + outage["site"]
            begin, end = (("kill " + site, "restart " + site) if outage["kind"] == "failure" else
                          ("cut %s<->all" % site, "heal all"))
            self.cluster.ok("exec", begin)

            writable = [name for name in SITES if outage["sites"][name]["canWrite"]]
            for name in set(SITES) - set(writable):
                require(lambda name=name: not self.is_serving(servers[name]), "%s stops after %s" % (name, begin))
            for name in writable:
                zk = self.client(servers[name])
                wait_for_quorum(zk)
                zk.retry(zk.create, "/written-", sequence=True)
                zk.stop()

            self.cluster.ok("exec", end)
            require(lambda: all(map(self.is_serving, servers.values())), "all servers serve after " + end)
        self.cluster.ok("status")

    def test_distance_outlasts_healing_and_restarts(self):
        leader = self.cluster.leader()["id"]
        zk = self.client(leader)
        nearby = min(write_times(zk, 20))

        place(self.cluster, ["300ms"] * 3)
        for command in ("kill site:West", "restart site:West", "delay all<->all 1ms", "heal all"):
            self.cluster.ok("exec", command)
        require(lambda: self.cluster.states() == ["serving"] * 3, "all servers serve")
        distant = min(write_times(zk, 3))
        self.assertGreater(distant, 3 * nearby)

        self.cluster.ok("exec", "sites none")
        self.assertGreater(distant, 3 * min(write_times(zk, 20)))

    def play(self, text):
        return subprocess.run([PROGRAM, "run", "-", "--cluster", self.cluster.name], input=text, text=True,
                              capture_output=True, env=self.cluster.environment, timeout=DEADLINE, check=False)

    def test_status_shows_the_sites(self):
        self.assertNotIn("Sites:", self.cluster.ok("status"))
        self.cluster.ok("exec", "sites A=1,2 B=3 A<->B=10ms")
        self.assertRegex(self.cluster.ok("status"), r"\nSites: +A=1,2 B=3 A<->B=10ms\n")
        self.assertIn('"sites": "A=1,2 B=3', self.cluster.ok("status", "--json"))

    def test_run_restores_the_sites(self):
        self.cluster.ok("exec", "sites Main=1,2,3")
        done = self.play("sites A=1 B=2 C=3\nexpect tolerates site failure\n")
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        self.assertEqual(self.play("expect role site:Main leading count=1\n").returncode, 0)

        done = self.play("expect role site:A following\n")
        self.assertIn("site:A selects no node", done.stdout + done.stderr)


if __name__ == "__main__":
    main()
