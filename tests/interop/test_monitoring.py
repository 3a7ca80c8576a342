"""Tests the admin server and the Prometheus endpoint."""

import json
import socket
import tempfile
import unittest
import urllib.error
import urllib.request

from harness import DEADLINE, Cluster, four_letter_word, free_block, main, require
from kazoo_clients import client, stop


def get(port, path):
    with urllib.request.urlopen("http://127.0.0.1:%d%s" % (port, path), timeout=DEADLINE) as response:
        return response.read().decode()


class Monitored(unittest.TestCase):
    def setUp(self):
        self.home = self.enterContext(tempfile.TemporaryDirectory(prefix="monitoring-"))
        self.cluster = Cluster(self.home)
        self.port = free_block(10)
        self.admin, self.metrics = self.port + 3, self.port + 6
        self.cluster.ok("create", "--port", self.port, "--set", "admin.enableServer=true", "--set",
                        "admin.serverPort=%d" % self.admin, "--set", "metricsProvider.httpPort=%d" % self.metrics)
        self.cluster.start()
        self.addCleanup(self.cluster, "stop")


class Monitoring(Monitored):
    def command(self, name):
        return json.loads(get(self.admin, "/commands/" + name))

    def test_admin_commands_report_the_server_state(self):
        self.assertIn("http://127.0.0.1:%d/commands" % self.admin, self.cluster.ok("status"))
        zk = client("127.0.0.1:%d" % self.port)
        self.addCleanup(stop, zk)
        zk.create("/e", ephemeral=True)
        zk.get("/e", watch=lambda event: None)
        session = zk.client_id[0]
        names = [line.split(">")[1].split("<")[0] for line in get(self.admin, "/commands").splitlines()[::2]]
        self.assertEqual([(self.command(name)["command"], self.command(name)["error"]) for name in names],
                         [(name, None) for name in names])
        self.assertEqual(self.command("mntr")["ephemerals_count"], 1)
        self.assertEqual(self.command("conf")["client_port"], self.port)
        self.assertEqual([each["session_id"] for each in self.command("cons")["connections"]], [session])
        self.assertEqual(self.command("dump")["session_id_to_ephemeral_paths"], {str(session): ["/e"]})
        self.assertEqual(self.command("wchp")["path_to_session_ids"], {"/e": [session]})
        self.assertEqual(self.command("srvr")["server_stats"]["last_processed_zxid"], zk.last_zxid)
        self.assertEqual(sorted(self.command("voting_view")["current_config"]), ["1", "2", "3"])
        leader = self.cluster.leader()["id"]
        self.assertEqual(self.command("leader")["leader_id"], leader)
        self.assertEqual(self.command("srst")["error"], "Unknown command: srst")
        self.cluster.ok("exec", "kill 2,3")
        require(lambda: "not currently serving" in (self.command("srvr")["error"] or ""), "the server stops serving")
        self.assertIn("znode_count", get(self.metrics, "/metrics"))

    def test_malformed_requests_do_no_harm(self):
        for request in b"\r\n\r\n", b"GET \r\n\r\n", b"POST /commands/ruok HTTP/1.1\r\n\r\n", b"x" * 100_000, \
                b"GET /commands/\xff\xfe HTTP/1.1\r\n\r\n", b"GET /commands/ HTTP/1.0\r\n\r\n":
            with socket.create_connection(("127.0.0.1", self.admin), DEADLINE) as connection:
                try:
                    connection.sendall(request)
                    connection.recv(1)
                except ConnectionError:
                    pass
        self.assertRaises(urllib.error.HTTPError, get, self.admin, "/metrics")
        self.assertIsNone(self.command("ruok")["error"])

    def test_classic_keys_are_in_the_first_2048_bytes_of_mntr(self):
        leader = self.cluster.leader()
        start = four_letter_word(leader["clientPort"], "mntr", DEADLINE)[:2048]
        for key in ("version avg_latency max_latency min_latency packets_received packets_sent num_alive_connections "
                    "outstanding_requests server_state znode_count watch_count ephemerals_count approximate_data_size "
                    "open_file_descriptor_count max_file_descriptor_count learners synced_followers pending_syncs").split():
            self.assertRegex(start, r"zk_%s\t.+\n" % key)


if __name__ == "__main__":
    main()
