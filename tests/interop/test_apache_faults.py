"""Injects the faults that the proxies implement into a cluster of Apache ZooKeeper servers, and runs the cluster commands
that test_apache.py leaves out. `cluster status` fails after an invariant violation, so every test checks for those."""

import pathlib
import socket
import subprocess
import threading
import time

from kazoo.exceptions import ConnectionLoss

import wire
from apache_cluster import ApacheCase
from harness import DEADLINE, OWN_NAME, PROGRAM, main, require
from kazoo_clients import found, write


class Faults(ApacheCase):
    def tearDown(self):
        self.cluster.ok("status")

    def start(self, text):
        """Starts a scenario, and returns its process once its first trigger is armed."""
        scenario = pathlib.Path(self.home, "test.scenario")
        scenario.write_text(text)
        run = self.enterContext(subprocess.Popen([PROGRAM, "run", scenario, "--cluster", "real", "--verbose"], text=True,
                                                 env=self.cluster.environment, stdout=subprocess.PIPE))
        self.addCleanup(run.kill)
        self.assertIn("serving", run.stdout.readline())
        return run

    def succeeds(self, run):
        output = run.communicate(timeout=DEADLINE)[0]
        self.assertEqual(run.returncode, 0, output)
        return output

    def test_trace_removes_watch_only_if_server_has_replaced_it(self):
        add_watch, get_data, set_data, create = 106, 4, 5, 1
        self.create("--servers", 2)
        session = wire.Session(self.port)
        self.addCleanup(session.close)
        session.ask("create", create, wire.create("/both"))
        session.ask("addWatch", add_watch, wire.number("/both", 0))
        session.ask("getData", get_data, wire.watch("/both", True))
        for value in b"one", b"two":
            session.ask("setData", set_data, wire.set_data("/both", value))
        session.ask("create", create, wire.create("/last"))

        require(lambda: "/last" in self.cluster.history("trace"), "the trace has all requests")
        is_replaced = sum("event 3 /both" in line for line in session.log) == 1  # True before ZooKeeper 3.9.
        self.assertEqual("watches on /both removed" in self.cluster.history("trace"), is_replaced)

    def test_client_faults_and_watches(self):
        self.create()
        zk = self.client()
        states = []
        zk.add_listener(states.append)
        zk.create("/mine", ephemeral=True)
        fired = threading.Event()
        zk.exists("/watched", lambda event: fired.set())
        self.play("client other at all", "client other: create /watched x", "expect fired path=/watched 1")
        self.assertTrue(fired.wait(DEADLINE))

        self.execute(f"delay client {OWN_NAME} 300ms")
        start = time.monotonic()
        zk.exists("/")
        self.assertGreaterEqual(time.monotonic() - start, 0.6)
        self.execute(f"delay client {OWN_NAME} ok")
        self.execute(f"drop response client {OWN_NAME}")
        self.assertRaises(ConnectionLoss, zk.create, "/unanswered")
        require(lambda: found(zk, "/unanswered"), "the write is visible")
        self.execute(f"drop client {OWN_NAME}")
        require(lambda: states == ["SUSPENDED", "CONNECTED"] * 2, "the client has reconnected twice")
        self.execute(f"expire client {OWN_NAME}")
        require(lambda: states[-2:] == ["LOST", "CONNECTED"], "the client has a new session")
        self.play("expect absent path=/mine on all")

        zk.create("/mine", ephemeral=True)
        self.play("expect present path=/mine on all")
        self.execute(f"cut client {OWN_NAME}")
        self.play("expect absent path=/mine on all within 60s")
        self.assertEqual(states[-1], "SUSPENDED")
        self.execute(f"heal client {OWN_NAME}")
        require(lambda: states.count("LOST") == 2, "the client has learned of the expiry")

    def test_converges_after_restart_before_first_write(self):
        self.create()
        self.play("expect converged", "kill 1", "restart 1", "expect converged within 60s")

    def test_triggers_are_exact(self):
        self.create()
        for event, survives in ("proposed", False), ("acked", True), ("committed", True):
            leader = self.cluster.leader()["id"]
            zk = self.client(leader)
            run = self.start("on leader %s path=/%s within 60s\n  kill leader\n"
                             "expect leader not %d within 60s\n" % (event, event, leader))
            self.assertRaises(ConnectionLoss, zk.create, "/" + event)
            self.assertIn("Z-11 Quorum durability: not observable", self.succeeds(run))
            self.cluster.ok("start")
            self.assertEqual(bool(self.client(leader).exists("/" + event)), survives)
            self.play("expect %s path=/%s on all" % ("present" if survives else "absent", event))

    def test_scenario_needs_observable_invariants_and_its_own_quorums(self):
        def play(text):
            scenario = pathlib.Path(self.home, "test.scenario")
            scenario.write_text(text)
            return subprocess.run([PROGRAM, "run", scenario, "--cluster", "real"], text=True, capture_output=True,
                                  env=self.cluster.environment, timeout=DEADLINE, check=False)

        self.create("--set", "snapCount=4")
        self.assertIn("lacks the scenario's weights", play("ensemble zab weights=1:2\nverify\n").stderr)
        self.assertEqual(play("ensemble zab weights=1:2,2:2,3:2\nverify\n").returncode, 0)

        zk = self.client()
        for _ in range(60):
            zk.create("/n", sequence=True)
        self.cluster.ok("stop")
        for first_log in pathlib.Path(self.cluster.directory).rglob("log.100000001"):
            first_log.unlink()
        self.cluster.ok("start")
        self.assertEqual(play("expect leader\nverify Z-03\n").returncode, 0)  # The checks start from the snapshots.
        done = play("expect leader\nverify Z-11\n")
        self.assertEqual(done.returncode, 1)
        self.assertIn("Z-11 is not observable", done.stdout + done.stderr)

    def test_link_faults_freeze_and_wipe(self):
        self.create("--observers", 1)
        leader = self.cluster.leader()["id"]
        follower = next(id for id in (1, 2, 3) if id != leader)
        zk = self.client(follower)
        self.execute("delay %d->%d 300ms" % (leader, follower))
        start = time.monotonic()
        zk.create("/slow")
        self.assertGreaterEqual(time.monotonic() - start, 0.3)
        self.play("heal all", "cut %d->%d" % (leader, follower), "expect role %d looking" % follower,
                  "expect role %d leading" % leader, "heal all", "expect converged within 60s",
                  "freeze leader", "expect leader not %d within 60s" % leader, "thaw %d" % leader,
                  "expect role %d following within 60s" % leader, "expect converged within 60s",
                  "kill 4", "disk 4 wipe", "restart 4", "expect sync 4 snap within 60s",
                  "expect present path=/slow on all within 60s", "expect converged")
        self.assertIn("only the disk fault wipe", self.cluster("exec", "disk 1 full").stderr)

    def test_undecodable_bytes_are_forwarded(self):
        self.create()
        session = wire.Session(self.port)
        session.frame(b"abc")
        self.assertRaises(ConnectionError, session.read)
        require(lambda: "proxy: cannot decode the data on the connection" in self.log(1), "the proxy reports the bytes")
        self.assertIn("EOFException", self.log(1))
        with socket.create_connection(("127.0.0.1", self.port), DEADLINE) as link:
            link.sendall(b"ruok")
            link.shutdown(socket.SHUT_WR)
            self.assertEqual(link.recv(4), b"imok")

    def test_sync_on_the_leader_is_no_violation(self):
        self.create()
        leader = self.cluster.leader()["id"]
        reader, writer = self.client(leader), self.client(leader % 3 + 1)
        writer.create("/n")
        for _ in range(50):
            writes = [writer.set_async("/n", b"x") for _ in range(20)]
            while not writes[-1].ready():
                reader.sync("/n")

    def test_server_starts_with_repeated_transactions(self):
        """Apache ZooKeeper writes such logs after an interrupted synchronization."""
        self.create()
        zk = self.client(3)
        zk.create("/a", b"1")
        self.play("expect converged")
        self.execute("stop 1")
        logs = pathlib.Path(self.cluster.directory, "1/data/version-2")
        (logs / "log.100000002").write_bytes((logs / "log.100000001").read_bytes())
        zk.create("/b", b"2")
        self.cluster.ok("start")
        self.assertIn("proxy: tracing only the readable part", self.log(1))
        self.play("expect present path=/a on all", "expect present path=/b on all", "expect converged", "verify Z-03")

    def test_delayed_data_is_bounded(self):
        self.create()
        session = wire.Session(self.port)
        self.execute(f"delay client {OWN_NAME} 60s")
        session.link.settimeout(2)
        with self.assertRaises(TimeoutError):
            for _ in range(200):
                session.frame(bytes(1_000_000))

    def test_resize_and_restart(self):
        self.create()
        zk = self.client()
        write(zk, "/kept", b"1")
        self.cluster.ok("add-server")
        self.assertEqual(self.reported(4)[0], "follower")
        self.cluster.ok("remove-server", self.cluster.leader()["id"])
        self.assertEqual(self.cluster.states(), ["serving"] * 3)
        self.assertIn("--rolling", self.cluster.ok("config", "maxBatchSize=10"))
        self.cluster.ok("restart", "--rolling")
        write(zk, "/later", b"2")
        self.play("expect voters 3", "expect present path=/later on all")
        self.cluster.ok("restart")
        self.play("expect present path=/kept data=1 on all", "client a at all", "client a: create /again 3",
                  "expect present path=/again on all", "expect converged")


if __name__ == "__main__":
    main()
