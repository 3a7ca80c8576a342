"""Tests that `cluster status` works as a health check, and that a damaged cluster can be repaired."""

import json
import os
import pathlib
import shutil
import signal
import socket
import ssl
import urllib.request

import wire
from harness import DEADLINE, Cluster, free_block, main, require, servers_of
from named_cluster import ClusterCase


class Status(ClusterCase):
    def test_stop_signals_from_outside(self):
        self.create("--production-times")
        followers = [server["pid"] for server in self.cluster.servers() if server["role"] == "following"]
        os.kill(followers[0], signal.SIGSTOP)
        require(lambda: self.cluster.states().count("frozen") == 1, "the server is shown as frozen")
        self.cluster.ok("status")
        os.kill(followers[1], signal.SIGSTOP)
        require(lambda: self.cluster.states().count("frozen") == 2, "both followers are shown as frozen")
        done = self.cluster("status", "--json")
        self.assertEqual((done.returncode, json.loads(done.stdout)["hasQuorum"]), (1, False))
        os.kill(followers[0], signal.SIGCONT)
        self.cluster.ok("exec", "thaw all")
        require(lambda: self.cluster.states() == ["serving"] * 3, "all servers are serving")

    def test_lists_faults_until_the_cluster_stops(self):
        self.create()
        self.cluster.ok("exec", "client a at all")
        faults = ["cut 1->2", "delay 2->1 5ms", "disk 1 slow 2ms", "cut client a at 1", "delay client a 7ms"]
        for fault in faults:
            self.cluster.ok("exec", fault)
        self.assertEqual(json.loads(self.cluster("status", "--json").stdout)["faults"], faults)
        self.assertRegex(self.cluster("status").stdout, r"Faults: +cut 1->2\n +delay 2->1 5ms\n")
        self.cluster.ok("stop")
        done = self.cluster("status", "--json")
        self.assertEqual((done.returncode, json.loads(done.stdout)["faults"]), (1, []))

    def test_commands_accept_leader(self):
        self.create()
        before = self.cluster.leader()
        self.assertEqual(self.cluster.ok("stop", "leader"), "Stopped server %d." % before["id"])
        self.cluster.ok("start")
        before = self.cluster.leader()
        self.cluster.ok("restart", "leader")
        self.assertNotIn(before["pid"], [server["pid"] for server in self.cluster.servers()])
        before = self.cluster.leader()
        self.assertIn("Removed server %d." % before["id"], self.cluster.ok("remove-server", "leader"))
        self.cluster.ok("stop", "leader")
        self.refused(1, "has no leader", "stop", "leader")

    def test_remove_if_exists(self):
        self.cluster.ok("remove", "--if-exists")
        self.create()
        self.cluster.ok("remove", "--if-exists")
        self.assertFalse(os.path.exists(self.cluster.directory))


class Settings(ClusterCase):
    def test_admin_port_enables_the_admin_server(self):
        self.create()
        port = free_block(3, self.port + 20)
        self.cluster.ok("config", "admin.serverPort=%d" % port)
        self.cluster.ok("restart", "--rolling")
        self.assertEqual(json.load(urllib.request.urlopen("http://127.0.0.1:%d/commands/ruok" % (port + 2)))["command"], "ruok")

    def test_ports_are_validated_together(self):
        self.cluster.ok("create", "--port", self.port)
        self.refused(2, "is used by both server", "config", "admin.serverPort=%d" % (self.port + 1))
        port = free_block(4, self.port + 20)
        self.refused(2, "is used by both server", "config", "admin.serverPort=%d" % port, "metricsProvider.httpPort=%d" % (port + 1))
        self.refused(2, "twice", "create", "--set", "admin.serverPort=%d" % port, "--set", "metricsProvider.httpPort=%d" % port,
                     cluster=Cluster(self.home, "other"))
        self.cluster.start()

    def test_busy_port_names_the_setting(self):
        self.cluster.ok("create", "--port", self.port)
        with socket.create_server(("127.0.0.1", free_block(3, self.port + 20))) as busy:
            self.refused(2, "set admin.serverPort to another port", "config", "admin.serverPort=%d" % busy.getsockname()[1])

    def test_rolling_restart_is_recommended_only_if_it_works(self):
        self.create("--observers", 1)
        self.assertIn("--rolling", self.cluster.ok("config", "snapCount=500"))
        self.cluster.ok("stop", self.cluster.leader()["id"] % 3 + 1)
        self.assertIn("restart demo'", self.cluster.ok("config", "snapCount=600"))
        self.assertIn("restart demo'", self.cluster("status").stdout)


class RefusedClients(ClusterCase):
    def test_reasons_are_logged_once(self):
        self.create("--servers", 1)
        for _ in range(5):
            with socket.create_connection(("127.0.0.1", self.port), DEADLINE) as plain:
                self.assertRaises(OSError, ssl.create_default_context().wrap_socket, plain, server_hostname="localhost")
            session = wire.Session(self.port)
            session.ask("sasl", 102, wire.buffer(b""))
            session.close()
        log = self.cluster.ok("logs")
        self.assertEqual((log.count("does not support TLS"), log.count("does not support SASL")), (1, 1))


class Repair(ClusterCase):
    def damage(self, change):
        """Changes the files of server 2 while the cluster is stopped, and starts the others."""
        self.create()
        self.znode("create", "/kept", "value")
        self.cluster.ok("stop")
        change(pathlib.Path(self.cluster.directory, "2"))
        self.refused(1, "serving without this server", "start", "--owner", os.getpid())
        self.assertEqual((self.cluster.states(), self.znode("get", "/kept")), (["serving", "stopped", "serving"], b"value"))
        self.assertIn("Server 2 cannot start: ", self.cluster.ok("status"))

    @staticmethod
    def appending(line):
        return lambda server: (server / "zoo.cfg").write_text((server / "zoo.cfg").read_text() + line + "\n")

    def test_config_repairs_an_invalid_value(self):
        self.damage(self.appending("snapCount=5\nsyncLimit=soon"))
        self.cluster.ok("config", self.cluster.ok("config", "syncLimit").splitlines()[0].split()[0])
        self.cluster.ok("start")
        self.assertEqual(self.cluster.states(), ["serving"] * 3)

    def test_config_repairs_a_differing_value(self):
        self.damage(self.appending("tickTime=777"))
        self.cluster.ok("config", "tickTime=400")
        self.cluster.ok("restart")
        self.assertEqual(self.cluster.states(), ["serving"] * 3)

    def test_create_never_deletes_a_complete_cluster(self):
        self.cluster.ok("create", "--port", self.port)
        shutil.copy(self.cluster.directory + "/cluster.json", self.cluster.directory + "/cluster.new")
        self.refused(2, "already exists", "create")

    def test_replaces_a_server_without_files(self):
        self.damage(shutil.rmtree)
        self.cluster.ok("remove-server", 2)
        self.cluster.ok("add-server")
        self.cluster.ok("restart")
        self.assertEqual([(server["id"], server["state"]) for server in self.cluster.servers()],
                         [(n, "serving") for n in (1, 3, 4)])

    def test_deleting_the_home_directory_stops_the_servers(self):
        self.create()
        old = set(servers_of(self.home))
        daemon = self.cluster.daemon()
        os.kill(daemon, signal.SIGSTOP)  # The daemon must not see the moment without a directory.
        shutil.rmtree(os.path.join(self.home, "clusters"))
        self.cluster.ok("create", "--port", free_block(3, self.port + 20))
        os.kill(daemon, signal.SIGCONT)
        require(lambda: not old & set(servers_of(self.home)), "the old servers exit")
        self.assertEqual(self.cluster.ok("logs"), "")


if __name__ == "__main__":
    main()
