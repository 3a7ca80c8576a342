"""Tests that `quorumscope history` explains faults that Quorumscope has not injected, on real processes."""

import json
import os
import signal
import threading

from harness import DEADLINE, main, require
from history_queries import HistoryQueries, causes_of, has_cause
from named_cluster import ClusterCase


class Incidents(HistoryQueries, ClusterCase):
    def test_suspended_leader(self):
        self.create()
        leader = self.cluster.leader()
        self.suspend(leader["pid"])

        effect = self.await_effect("leader-changed", lambda each: each["node"] == leader["id"])
        self.assertEqual(causes_of(effect), [("stalled", leader["id"])])
        self.assertEqual(self.explained(effect["id"])["incidents"][0]["injectedFaults"], [])

    def test_suspended_server_does_nothing_before_it_resumes(self):
        self.create()
        # The leader must be idle. Records that it has not sent when it is suspended arrive only after it has resumed.
        self.znode("create", "/started")
        require(lambda: [each["state"] for each in self.listed("sessions")] == ["closed"], "the write has ended")

        leader = self.cluster.leader()
        self.assert_signal_comes_first(leader, signal.SIGSTOP, "was frozen", "lost contact with its leader, node %d")
        self.await_effect("leader-changed")
        self.assert_signal_comes_first(leader, signal.SIGCONT, "was thawed", "node %d  ")

    def test_killed_leader_is_in_status_and_in_every_copy(self):
        self.create()
        leader = self.cluster.leader()
        self.assert_signal_comes_first(leader, signal.SIGKILL, "crashed", "connection to %d closed")

        effect = self.await_effect("leader-changed", lambda each: each["node"] == leader["id"])
        self.assertEqual(causes_of(effect), [("crashed", leader["id"])])

        incident = self.explained(effect["id"])["incidents"][0]["id"]
        require(lambda: incident in self.cluster("status").stdout, "the status mentions the incident")
        self.assertNotIn(incident, self.cluster("status", "--json").stdout)

        recording = os.path.join(self.home, "saved.qsrec")
        self.cluster.history("record", "--output", recording)
        self.assertIn(effect, self.effects("leader-changed", source=recording))
        self.cluster.ok("restart")
        self.assertIn(effect["id"], [each["id"] for each in self.effects("leader-changed")])
        self.cluster.ok("stop")
        self.assertIn(effect["id"], [each["id"] for each in self.effects("leader-changed")])

    def test_terminated_leader_was_stopped(self):
        self.create()
        leader = self.cluster.leader()
        os.kill(leader["pid"], signal.SIGTERM)

        effect = self.await_effect("leader-changed", lambda each: each["node"] == leader["id"])
        self.assertEqual(causes_of(effect), [("stopped", leader["id"])])
        self.assertEqual(self.cluster.states()[leader["id"] - 1], "stopped")

    def test_slow_shutdown_is_no_incident(self):
        self.create("--production-times")
        daemon = self.cluster.daemon()
        self.suspend(self.cluster.servers()[-1]["pid"])
        os.kill(daemon, signal.SIGTERM)
        self.cluster.ok("stop")
        effects = self.effects("no-quorum") + self.effects("server-behind")
        self.assertEqual([each for each in effects if has_cause(each, "stopped")], [])

    def test_suspended_client(self):
        pid, effect = self.expire_suspended_client(self.create())
        self.assertEqual([each["kind"] for each in effect["causes"]], ["client-silent"])

        answer = self.explained(effect["session"])
        self.assertEqual(answer["session"]["state"], "expired")
        self.assertIn(effect["id"], [each["id"] for each in answer["incidents"][0]["effects"]])
        self.assertEqual((effect["pid"], effect["program"]), (pid, "ephemeral_owner.py"))

    def test_recovered_transactions_do_not_happen_again(self):
        _, expiry = self.expire_suspended_client(self.create())
        self.znode("create", "/old")
        write = self.listed("requests", "--path", "/old")[0]

        self.cluster.ok("restart")
        self.znode("create", "/new")
        self.assertEqual([each["id"] for each in self.effects("session-expired") if each["session"] == expiry["session"]],
                         [expiry["id"]])
        self.assertEqual(len(self.listed("sessions", "--session", write["session"])), 1)
        self.assertEqual(self.explained(write["zxid"])["request"]["time"], write["time"])

    def test_slow_fsync(self):
        flag = self.preload("slow_fsync", "SLOW_FSYNC_FLAG")
        zk = self.connect(self.create())
        zk.create("/orders")

        flag.touch()
        zxid = zk.set("/orders", b"slow").mzxid
        flag.unlink()

        self.await_effect("slow-requests", lambda each: has_cause(each, "slow-disk"))
        self.assertIn(hex(zxid), [each["zxid"] for each in self.listed("requests", "--slower-than", "500ms", "--path", "/ord*")])
        answer = self.explained(hex(zxid))
        self.assert_steps_add_up(answer["request"])
        self.assertEqual(max(answer["request"]["steps"], key=lambda step: step["durationUs"])["kind"], "fsync")
        self.assertTrue(answer["incidents"])
        self.assertIn(answer["incidents"][0]["id"], self.history("explain", answer["request"]["time"]).stdout)

    def test_herd(self):
        address = self.create()
        writer = self.connect(address)
        writer.create("/config")
        notified = threading.Semaphore(0)
        for _ in range(40):
            watcher = self.connect(address)
            watcher.sync("/")
            watcher.get("/config", watch=lambda event: notified.release())

        writer.set("/config", b"new")
        for _ in range(40):
            self.assertTrue(notified.acquire(timeout=DEADLINE))
        self.assertEqual(self.await_effect("herd", lambda each: each["count"] == 40)["path"], "/config")

    def test_session_leak(self):
        address = self.create()
        leaked = [self.connect(address) for _ in range(55)]

        effect = self.await_effect("growth", lambda each: each["resource"] == "sessions")
        self.assertEqual(effect["pid"], os.getpid())
        self.assertEqual({each["session"] for each in self.listed("sessions", "--pid", os.getpid())},
                         {hex(zk.client_id[0]) for zk in leaked})
        self.assertIn("(A, PID %d): 55 open" % os.getpid(), self.history("sessions").stdout)

    def test_reads_are_recorded_on_request(self):
        zk = self.connect(self.create())
        zk.exists("/before")
        self.assertIn("record-reads demo on", self.history("requests").stderr)

        self.cluster.ok("record-reads", "on")
        self.assertIs(json.loads(self.cluster.ok("status", "--json"))["recordsReads"], True)
        zk.exists("/during")
        self.cluster.ok("record-reads", "off")
        self.assertIs(json.loads(self.cluster.ok("status", "--json"))["recordsReads"], False)
        zk.exists("/after")
        zk.create("/end")

        self.assertEqual([each["path"] for each in self.listed("requests", "--path", "/*")], ["/during", "/end"])

    def test_cluster_is_read_alone(self):
        self.cluster.ok("create", "--port", self.port)
        for action in "incidents", "requests":
            self.assertIn("'demo' is a cluster", self.history(action, "other", status=2).stderr)

    def test_logs_of_our_servers_are_not_read_as_those_of_apache(self):
        self.create()
        piped = "another program\n" * 20_000 + self.cluster.ok("logs")
        for source in self.cluster.directory, os.path.join(self.cluster.directory, "1", "log"), "-":
            refused = self.history("incidents", source=source, status=2, piped=piped)
            self.assertIn("use the name of its cluster", refused.stderr)


if __name__ == "__main__":
    main()
