"""Tests that `quorumscope history` names only what explains an effect, on real processes. Most cases add something that
could be mistaken for the cause."""

import os
import pathlib
import re
import subprocess
import sys
import threading
import time

from curator import java
from deployed_cluster import place, write_times
from harness import DEADLINE, OWN_NAME, main, require
from history_queries import HistoryQueries, causes_of, has_cause
from kazoo.exceptions import BadVersionError, KazooException, NoAuthError, NodeExistsError
from kazoo.security import make_digest_acl
from named_cluster import ClusterCase

SASL_CLIENT = """
import sys
from kazoo.client import KazooClient
from kazoo.protocol.serialization import SASL

for _ in range(3):
    zk = KazooClient(sys.argv[1])
    zk.start()
    result = zk.handler.async_result()
    zk._call(SASL(b""), result)
    result.wait()
    zk.stop()
"""
ONE_SHOT_READER = """
import os, sys
from kazoo.client import KazooClient

zk = KazooClient(sys.argv[1])
zk.start()
zk.get_children("/big")
os._exit(0)
"""


class Case(HistoryQueries, ClusterCase):
    def address_of(self, server):
        return "127.0.0.1:%d" % (self.port + server - 1)

    def follower(self):
        return self.cluster.leader()["id"] % 3 + 1

    def keep_writing(self, server):
        zk = self.connect(self.address_of(server))
        done = threading.Event()

        def write():
            while not done.wait(0.05):
                try:
                    zk.set("/", b"x")
                except KazooException:  # the test ends
                    pass
        threading.Thread(target=write, daemon=True).start()
        self.addCleanup(done.set)

    def text_of(self, effect):
        return " ".join(self.history("explain", effect["id"]).stdout.split())


class Expiries(Case):
    def test_killed_client_is_not_blamed_on_a_slow_disk(self):
        self.create()
        follower = self.follower()
        owner = self.start_owner(self.address_of(follower), timeout=4)
        self.keep_writing(self.cluster.leader()["id"])
        self.cluster.ok("exec", "disk %d slow 1s" % follower)
        self.await_effect("server-behind", lambda each: has_cause(each, "slow-disk", follower))

        owner.kill()
        effect = self.await_expiry(owner)
        self.assertEqual(causes_of(effect), [("client-left", None)])
        also_present = self.explained(effect["id"])["incidents"][0]["alsoPresent"]
        self.assertTrue(has_cause({"causes": also_present}, "slow-disk", follower))

    def test_silent_client_is_not_blamed_on_a_slow_link(self):
        self.create()
        follower = self.follower()
        owner = self.start_owner(self.address_of(follower), timeout=10)
        self.cluster.ok("exec", "delay %d<->leader 800ms" % follower)

        self.suspend(owner.pid)
        # The cause is unknown until the delayed follower has reported the silence.
        effect = self.await_effect("session-expired", lambda each: each["pid"] == owner.pid and each["causes"])
        self.assertEqual(causes_of(effect), [("client-silent", None)])

    def test_silent_client_is_not_blamed_on_a_later_crash(self):
        self.create()
        follower = self.follower()
        owner = self.start_owner(self.address_of(follower), timeout=10)
        self.suspend(owner.pid)
        time.sleep(6)
        self.cluster.ok("exec", "kill %d" % follower)
        self.assertEqual(causes_of(self.await_expiry(owner)), [("client-silent", None)])

    def test_suspended_client_never_closes_its_connection(self):
        """The server's own timeout for the connection can precede the expiry, depending on the phase of the ticks."""
        address = self.create()
        owners = [self.start_owner(address, timeout=4, path="/owned%d" % number) for number in range(12)]
        for owner in owners:
            self.suspend(owner.pid)
            time.sleep(0.13)

        for owner in owners:
            effect = self.await_expiry(owner)
            self.assertEqual(causes_of(effect), [("client-silent", None)])
            self.assertNotIn("client closed", self.history("explain", effect["session"]).stdout)

    def test_shortened_timeout_names_its_setting(self):
        owner = self.start_owner(self.create(), timeout=60)
        self.suspend(owner.pid)

        effect = self.await_expiry(owner)
        self.assertEqual((effect["timeoutMs"], effect["requestedTimeoutMs"]), (10_000, 60_000))
        self.assertIn("maxSessionTimeout", self.text_of(effect))

    def test_expiry_is_found_by_the_path_and_by_the_client(self):
        _, effect = self.expire_suspended_client(self.create())
        self.assertEqual([each.get("sessionEnd") for each in self.listed("requests", "--path", "/owned")], [None, "expired"])
        for subject in ("/owned", "ephemeral_owner.py"):
            self.assertIn(effect["id"], self.history("explain", subject, "--json").stdout)


class Clients(Case):
    def test_commands_accept_what_the_history_prints(self):
        owner = self.start_owner(self.create(), timeout=10)
        session = require(lambda: self.listed("sessions", "--pid", owner.pid), "the session is listed")[0]
        self.assertIn("ephemeral_owner.py", self.history("sessions").stdout)

        self.cluster.ok("exec", "delay client ephemeral_owner.py 1ms")
        self.cluster.ok("exec", "expire client " + session["session"])
        self.assertEqual(causes_of(self.await_expiry(owner)), [("forced-expiry", None)])

    def test_refusal_belongs_to_the_refused_process(self):
        address = self.create()
        healthy = self.start_owner(address, timeout=10)
        script = pathlib.Path(self.home, "secure.py")
        script.write_text(SASL_CLIENT, encoding="utf-8")
        subprocess.run([sys.executable, script, address], capture_output=True, timeout=DEADLINE, check=False)

        self.await_effect("refusals")
        self.assertNotIn(healthy.pid, [each["pid"] for each in self.effects("refusals")])
        self.assertNotIn("ephemeral_owner.py", self.history("incidents").stdout)

    def test_java_client_that_drops_an_oversized_response(self):
        address = self.create()
        zk = self.connect(address)
        zk.create("/big")
        for result in [zk.create_async("/big/%s%d" % ("x" * 1000, number)) for number in range(1200)]:
            result.get(timeout=DEADLINE)

        shell = self.enterContext(subprocess.Popen(java(self.home, "org.apache.zookeeper.ZooKeeperMain", "-server", address),
                                                   stdin=subprocess.PIPE, stdout=subprocess.DEVNULL,
                                                   stderr=subprocess.DEVNULL, text=True))
        self.addCleanup(shell.kill)
        effect = require(lambda: print("ls /big", file=shell.stdin, flush=True) or self.effects("failed-requests"),
                         "the failures are an incident", every=1)[0]
        self.assertEqual((effect["pid"], effect["path"]), (shell.pid, "/big"))
        self.assertGreater(effect["bytes"], effect["limit"])
        self.assertIn("jute.maxbuffer", self.text_of(effect))
        self.assertNotIn("ok", [each["result"] for each in self.listed("requests", "--pid", shell.pid, "--path", "/big")])

    def test_failed_reads_count_although_reads_are_not_recorded(self):
        zk = self.connect(self.create())
        zk.create("/secret", acl=[make_digest_acl("ann", "password", all=True)])
        for _ in range(5):
            self.assertRaises(NoAuthError, zk.get, "/secret")

        effect = self.await_effect("failed-requests", lambda each: each["count"] == 5)
        self.assertEqual((effect["program"], effect["path"]), (OWN_NAME, "/secret"))

    def test_failed_multi_is_listed_with_its_error(self):
        zk = self.connect(self.create())
        zk.create("/keep")
        transaction = zk.transaction()
        transaction.delete("/keep", version=9)
        transaction.commit()
        require(lambda: [each["result"] for each in self.listed("requests", "--failed")] == ["BadVersion"], "the history lists the failure")
        self.assertIn("failed multi, none applied", self.history("explain", hex(zk.last_zxid)).stdout)

    def test_multi_that_keeps_failing_is_an_incident(self):
        zk = self.connect(self.create())

        self.assertRaises(BadVersionError, zk.set, "/", b"", version=9)
        attempts = []

        def fail_again():
            attempts.append(None)
            transaction = zk.transaction()
            transaction.delete("/missing")
            transaction.commit()
            return self.effects("failed-requests")
        self.assertIn("NoNode", self.text_of(require(fail_again, "the failures are an incident", every=0.2)[0]))
        self.cluster.ok("stop")
        self.assertEqual([each["count"] for each in self.effects("failed-requests")], [len(attempts)])

    def test_healthy_idioms_are_no_failures(self):
        address = self.create()
        zk = self.connect(address)
        zk.create("/big")
        for result in [zk.create_async("/big/%s%d" % ("x" * 1000, number)) for number in range(1200)]:
            result.get(timeout=DEADLINE)

        for _ in range(12):
            self.assertRaises(NodeExistsError, zk.create, "/big")
            subprocess.run([sys.executable, "-c", ONE_SHOT_READER, address], timeout=DEADLINE, check=True)
            time.sleep(0.2)
        self.cluster.ok("stop")
        self.assertEqual(self.effects("failed-requests"), [])

    def test_label_is_accepted_and_never_used_again(self):
        address = self.create()
        for label in "AB":
            owner = self.start_owner(address, timeout=10, path="/locks-" + label)
            listed = require(lambda pid=owner.pid: self.listed("sessions", "--pid", pid), "the session is listed")
            self.assertEqual(listed[0]["label"], label)

            self.cluster.ok("exec", "expire client " + label)
            effect = self.await_expiry(owner)
            self.assertIn(effect["id"], self.history("explain", label, "--json").stdout)
            owner.kill()
            self.cluster.ok("restart")

    def test_names_survive_a_restart(self):
        address = self.create()
        first, second = (self.start_owner(address, timeout=10, path=path) for path in ("/first", "/second"))
        require(lambda: self.listed("sessions", "--pid", second.pid), "the sessions are listed")
        self.suspend(first.pid)
        self.cluster.ok("restart")
        require(lambda: self.listed("sessions", "--pid", second.pid)[0]["server"], "the second client has returned")

        self.cluster.ok("exec", "expire client ephemeral_owner.py")
        self.assertEqual(causes_of(self.await_expiry(first)), [("forced-expiry", None)])
        self.cluster.ok("exec", "expire client ephemeral_owner.py-2")
        self.assertEqual(causes_of(self.await_expiry(second)), [("forced-expiry", None)])

    def test_one_recursive_watcher_is_no_herd(self):
        self.create()
        zk = self.connect(self.address_of(1))
        for number in range(30):
            zk.create("/tree/%d" % number, makepath=True)
        for command in ("client watcher at 1", "client watcher: addwatch -r /tree"):
            self.cluster.ok("exec", command)

        transaction = zk.transaction()
        for number in range(30):
            transaction.delete("/tree/%d" % number)
        transaction.commit()
        self.cluster.ok("stop")
        self.assertEqual(self.history("trace").stdout.count("watch fired"), 30)
        self.assertEqual(self.effects("herd"), [])


class Servers(Case):
    def test_restart_ends_faults_and_keeps_owners(self):
        owner = self.start_owner(self.create(), timeout=10)
        require(lambda: self.listed("sessions", "--pid", owner.pid), "the session is listed")
        self.cluster.ok("exec", "kill 1,2")
        self.await_effect("no-quorum")
        owner.kill()
        self.cluster.ok("restart")

        self.assertEqual(self.await_expiry(owner)["program"], "ephemeral_owner.py")
        self.assertNotRegex(self.history("incidents").stdout, "ongoing|since")
        self.assertIn("stayed down until the whole cluster was stopped", self.text_of(self.effects("no-quorum")[0]))

    def test_dead_server_outlasts_the_oldest_file(self):
        self.create("--history-size", 8)
        follower = self.follower()
        self.cluster.ok("exec", "kill %d" % follower)
        before = self.await_effect("server-behind", lambda each: each["node"] == follower)
        self.assertIn("has been out of service since", self.cluster("status").stdout)

        zk = self.connect(self.address_of(self.cluster.leader()["id"]))
        oldest = min(pathlib.Path(self.cluster.directory).glob("history/**/*.qsrec*"), key=os.path.getmtime)
        require(lambda: not zk.set("/", os.urandom(50_000)) or not oldest.exists(), "the oldest file is dropped", every=0)

        after = self.await_effect("server-behind", lambda each: each["node"] == follower)
        self.assertEqual((after["id"], after["end"], causes_of(after)), (before["id"], None, [("crashed", follower)]))

    def test_unreachable_leader_explains_why_the_outage_lasts(self):
        refused = self.preload("refuse_ports", "REFUSED_PORTS")
        self.create()
        configuration = self.znode("get", "/zookeeper/config").decode()
        refused.write_text(" ".join(re.findall(r"^server\.\d+=[\d.]+:(\d+)", configuration, re.M)), encoding="ascii")
        leader = self.cluster.leader()["id"]
        self.cluster.ok("exec", "stop %d" % leader)
        self.cluster.ok("exec", "restart %d" % leader)

        effect = self.await_effect("no-leader", lambda each: has_cause(each, "unreachable"))
        self.assertTrue(has_cause(effect, "stopped", leader))
        self.assertIn("quorum port", self.text_of(effect))

    def test_distance_is_no_slow_link(self):
        self.create()
        servers = place(self.cluster, ["280ms"] * 3)
        zk = self.connect(self.address_of(servers["West"]))

        # An effect has the cause of its slowest request, which a real stall of this machine's disk may have delayed
        # further. After a pause of more than two seconds, the next writes are an effect of their own.
        require(lambda: write_times(zk, 5) and any(has_cause(each, "distance") for each in self.effects("slow-requests")),
                "slow requests are explained by the distance", every=3)
        self.assertFalse(any(has_cause(each, "slow-link") for each in self.effects("slow-requests")))

    def test_crash_by_command_is_not_unexpected(self):
        self.create()
        self.cluster.ok("exec", "kill leader")

        effect = self.await_effect("leader-changed")
        self.assertIs(effect["causes"][0]["byCommand"], True)
        self.assertNotIn("unexpectedly", self.text_of(effect))

    def test_wipe_says_that_the_server_must_be_stopped(self):
        self.create()
        self.assertRegex(self.cluster("exec", "disk 1 wipe").stderr, "stop.* first")


if __name__ == "__main__":
    main()
