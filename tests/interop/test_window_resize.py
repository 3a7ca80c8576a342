"""Tests that the node count in the window's header resizes a ZAB cluster of real processes."""

import socket

from harness import Cluster, main, require
from kazoo_clients import client, stop
from named_cluster import ClusterCase
from window import Window


def choose(count):
    return "@choose nodeCount nodes-%d" % count


class Resize(ClusterCase):
    def open_window(self):
        window = Window(self, self.cluster.environment, "cluster", "open", self.cluster.name)
        window.shows("exploreAddress", ":%d" % self.port)
        return window

    def ports(self):
        return {server["id"]: server["clientPort"] for server in self.cluster.servers()}

    def await_voters(self, window, count):
        window.shows("notice", "now has %d voters" % count)
        window.shows("nodeCount", "%d " % count)
        self.assertEqual(sum(server["role"] != "observing" for server in self.cluster.servers()), count)

    def test_keeps_data_ports_and_sessions(self):
        address = self.create()
        ports = self.ports()
        zk = client(address)
        self.addCleanup(stop, zk)
        zk.create("/mine", b"kept", ephemeral=True)
        states = []
        zk.add_listener(states.append)
        window = self.open_window()

        window.send(choose(5))
        self.await_voters(window, 5)
        window.shows("exploreAddress", self.cluster.ok("address"))
        newcomer = client("127.0.0.1:%d" % self.ports()[5])
        self.assertEqual(newcomer.get("/mine")[0], b"kept")
        stop(newcomer)
        self.open_window().shows("nodeCount", "5 nodes")

        window.send(choose(3))
        self.await_voters(window, 3)
        self.assertEqual(self.ports(), ports)
        self.assertEqual((zk.get("/mine")[0], states), (b"kept", []))

    def test_skips_busy_port_and_keeps_observers(self):
        self.create("--servers", 2, "--observers", 1)
        window = self.open_window()
        with socket.create_server(("127.0.0.1", self.port + 3)):
            window.send(choose(3))
            self.await_voters(window, 3)
        window.shows("nodeCount", "3 + 1 nodes")
        self.assertGreater(self.ports()[4], self.port + 3)

        window.send(choose(2))
        self.await_voters(window, 2)
        window.shows("nodeCount", "2 + 1 nodes")

    def test_needs_quorum_and_removes_crashed_server_first(self):
        self.create()
        window = self.open_window()
        self.cluster.ok("exec", "kill 1,2")
        window.send(choose(4))
        window.shows("notice", "could not be resized: the cluster has no quorum")
        self.assertEqual((window.read()["nodeCount"], list(self.ports())), ("3 nodes", [1, 2, 3]))

        self.cluster.ok("start", 2)
        window.send(choose(2))
        self.await_voters(window, 2)
        self.assertEqual(list(self.ports()), [2, 3])

    def test_latest_choice_wins(self):
        self.create()
        window = self.open_window()

        # The first change waits for a quorum until it times out, so it is still running when the second is made.
        self.cluster.ok("exec", "freeze 1,2")
        window.send(choose(4))
        window.shows("notice", "to 4 voters")
        window.send(choose(5))
        window.shows("notice", "to 5 voters")
        self.assertEqual(window.read()["nodeCount"], "3 → 5")
        self.cluster.ok("exec", "thaw 1,2")
        self.await_voters(window, 5)

    def test_later_window_returns_to_resized_default_cluster(self):
        self.cluster = Cluster(self.home, "default")
        self.addCleanup(self.cluster, "stop")
        self.create()
        self.znode("create", "/kept", "mine")
        window = self.open_window()
        window.send(choose(4))
        window.shows("notice", " 4 voters")
        window.send("@click simulated")
        require(lambda: "exploreAddress" not in window.read(), "the window shows the simulator")
        require(lambda: self.cluster.states() == ["serving"] * 4, "the resize ends without the window")
        require(lambda: self.cluster("stop").returncode == 0, "the cluster stops")

        later = Window(self, self.cluster.environment, "--port", str(self.port))
        later.send("@tab explore", "@click realProcesses")
        later.shows("notice", "has kept its size of 4 voters")
        later.shows("nodeCount", "4 nodes")
        require(lambda: self.cluster("status").returncode == 0, "the cluster serves")
        self.assertIn(b"mine", self.znode("get", "/kept"))

    def test_stopped_cluster_starts_and_grows(self):
        self.create()
        window = self.open_window()
        self.cluster.ok("stop")
        require(lambda: str(self.port) not in window.read().get("exploreAddress", ""), "the window notices the stop")
        window.send(choose(4))
        self.await_voters(window, 4)


if __name__ == "__main__":
    main()
