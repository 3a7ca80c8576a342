"""Tests an ensemble under faults with python3-kazoo: no acknowledged write is lost, sessions move to other servers,
and clients reconnect."""

import socket
import threading
import time
import unittest

from harness import Headless, main, require
from kazoo_clients import client, stop, write


class Faults(unittest.TestCase):
    def assert_on_all_nodes(self, ensemble, expected):
        """Checks that every node has these znodes, given as {path: data}."""
        for node in range(1, ensemble.nodes + 1):
            zk = client(ensemble.server(node))
            try:
                zk.sync("/")
                for path, data in expected.items():
                    self.assertEqual(zk.get(path)[0], data, "%s on node %d" % (path, node))
            finally:
                stop(zk)

    def test_writes_survive_leader_crash(self):
        with Headless() as ensemble:
            zk = client(ensemble.servers)
            written = {}
            for i in range(20):
                written["/before-%d" % i] = b"%d" % i
                write(zk, "/before-%d" % i, b"%d" % i)
            first = ensemble.leader()
            ensemble.ok("kill leader")
            for i in range(20):
                written["/after-%d" % i] = b"%d" % i
                write(zk, "/after-%d" % i, b"%d" % i)
            self.assertNotEqual(ensemble.leader(), first)
            stop(zk)
            ensemble.ok("restart all")
            ensemble.serving()
            self.assert_on_all_nodes(ensemble, written)

    def test_acknowledged_writes_survive_leader_crashes_under_load(self):
        with Headless(replicas=5) as ensemble:
            acknowledged = {}
            done = threading.Event()

            def load(name):
                zk = client(ensemble.servers)
                i = 0
                while not done.is_set():
                    path = "/%s-%d" % (name, i)
                    write(zk, path, name.encode())
                    acknowledged[path] = name.encode()
                    i += 1
                stop(zk)

            workers = [threading.Thread(target=load, args=(name,)) for name in ("x", "y")]
            for each in workers:
                each.start()
            for _ in range(2):
                before = len(acknowledged)
                require(lambda: len(acknowledged) >= before + 20, "more writes are acknowledged")
                ensemble.leader()
                ensemble.ok("kill leader")
            before = len(acknowledged)
            require(lambda: len(acknowledged) >= before + 20, "three of five nodes commit writes")
            done.set()
            for each in workers:
                each.join(60)
            ensemble.ok("restart all")
            ensemble.serving()
            self.assert_on_all_nodes(ensemble, acknowledged)

    def test_session_moves_to_another_server(self):
        with Headless() as ensemble:
            zk = client(ensemble.servers)
            zk.create("/mine", b"", ephemeral=True)
            session = zk.client_id[0]
            fired = threading.Event()
            zk.get("/mine", watch=lambda event: fired.set() if event.type == "CHANGED" else None)
            port = zk._connection._socket.getpeername()[1]
            reconnected = threading.Event()
            zk.add_listener(lambda state: reconnected.set() if state == "CONNECTED" else None)
            ensemble.ok("kill %d" % (port - ensemble.port + 1))
            self.assertTrue(reconnected.wait(30), "the client did not reconnect")
            self.assertEqual(zk.client_id[0], session)
            self.assertNotEqual(zk._connection._socket.getpeername()[1], port)
            self.assertEqual(zk.retry(zk.get, "/mine")[1].ephemeralOwner, session)
            stop(zk)

    def test_expire_command_expires_session(self):
        """An external client is notified that its session has expired, even though it kept sending heartbeats."""
        for backend in "sim", "local":
            with self.subTest(backend), Headless(backend=backend) as ensemble:
                ensemble.serving()
                zk = client(ensemble.servers)
                zk.create("/mine", b"", ephemeral=True)
                states = []
                zk.add_listener(states.append)
                session = zk.client_id[0]
                self.assertEqual(ensemble.execute("expire session 0x%x" % session),
                                 "ok the leader is expiring the session")
                require(lambda: states[-1:] == ["CONNECTED"], "the client reconnects")
                self.assertIn("LOST", states)
                self.assertNotEqual(zk.client_id[0], session)
                self.assertIsNone(zk.exists("/mine"))
                stop(zk)

    def test_crashed_node_refuses_connections(self):
        with Headless() as ensemble:
            ensemble.ok("kill 2")
            with self.assertRaises(ConnectionRefusedError):
                socket.create_connection(("127.0.0.1", ensemble.port + 1), timeout=5)
            ensemble.ok("restart 2")
            ensemble.serving(2)

    def test_node_without_quorum_rejects_clients(self):
        with Headless() as ensemble:
            ensemble.leader()
            ensemble.ok("kill 1,2")
            require(lambda: ensemble.word(3, "isro") == "null", "node 3 stops serving")
            self.assertEqual(ensemble.word(3, "ruok"), "imok")
            self.assertIn("not currently serving", ensemble.word(3, "srvr"))
            zk = client(ensemble.server(3), start=False)
            event = zk.start_async()
            self.assertFalse(event.wait(3))
            ensemble.ok("restart all")
            self.assertTrue(event.wait(30), "the client did not connect after the quorum was restored")
            stop(zk)

    def test_session_survives_frozen_follower(self):
        with Headless() as ensemble:
            leader = ensemble.leader()
            frozen = ensemble.follower()
            zk = client("%s,%s" % (ensemble.server(frozen), ensemble.server(leader)), timeout=9.0, start=False)
            zk.hosts.sort(key=lambda host: host[1] != ensemble.port + frozen - 1)
            zk.randomize_hosts = False
            zk.start(30)
            session = zk.client_id[0]
            zk.create("/held", b"", ephemeral=True)
            if zk._connection._socket.getpeername()[1] == ensemble.port + frozen - 1:
                moved = threading.Event()
                zk.add_listener(lambda state: moved.set() if state == "CONNECTED" else None)
                ensemble.ok("freeze %d" % frozen)
                self.assertTrue(moved.wait(30), "the client did not fail over from the frozen node")
            else:
                ensemble.ok("freeze %d" % frozen)
            self.assertTrue(ensemble.execute("freeze %d" % frozen).startswith("error "))
            write(zk, "/while-frozen", b"1")
            self.assertEqual(zk.client_id[0], session)
            ensemble.ok("thaw %d" % frozen)
            ensemble.serving()
            self.assert_on_all_nodes(ensemble, {"/while-frozen": b"1", "/held": b""})
            stop(zk)

    def test_frozen_leader_is_replaced(self):
        with Headless() as ensemble:
            old = ensemble.leader()
            zk = client(",".join(ensemble.server(node) for node in (1, 2, 3) if node != old))
            write(zk, "/before", b"1")
            ensemble.ok("freeze leader")
            write(zk, "/during", b"2")
            ensemble.ok("thaw all")
            ensemble.serving()
            require(lambda: ensemble.mode(old) == "follower", "the old leader is a follower")
            write(zk, "/after", b"3")
            self.assert_on_all_nodes(ensemble, {"/before": b"1", "/during": b"2", "/after": b"3"})
            stop(zk)

    def test_isolated_leader_steps_down_and_catches_up(self):
        with Headless() as ensemble:
            old = ensemble.leader()
            others = [node for node in (1, 2, 3) if node != old]
            majority = client(",".join(ensemble.server(node) for node in others))
            minority = client(ensemble.server(old))
            write(majority, "/before", b"1")
            ensemble.ok("cut %d<->*" % old)
            write(majority, "/during", b"2")
            require(lambda: ensemble.word(old, "isro") == "null", "the old leader steps down")
            ensemble.ok("heal all")
            ensemble.serving()
            write(minority, "/after", b"3")
            self.assert_on_all_nodes(ensemble, {"/before": b"1", "/during": b"2", "/after": b"3"})
            stop(majority, minority)

    def test_data_watch_survives_server_crash(self):
        with Headless() as ensemble:
            watcher = client(ensemble.servers)
            writer = client(ensemble.servers)
            write(writer, "/watched", b"1")
            watcher.sync("/watched")
            seen = []
            watcher.DataWatch("/watched", lambda data, stat: seen.append(data))
            require(lambda: seen == [b"1"], "DataWatch reports the initial value")
            ensemble.ok("kill %d" % (watcher._connection._socket.getpeername()[1] - ensemble.port + 1))
            writer.retry(writer.set, "/watched", b"2")
            require(lambda: seen[-1] == b"2", "the change is seen on another server")
            stop(watcher, writer)

    def test_data_survives_full_restart(self):
        with Headless() as ensemble:
            zk = client(ensemble.servers, timeout=10.0)
            write(zk, "/kept", b"1")
            ensemble.ok("kill all")
            time.sleep(0.5)
            ensemble.ok("restart all")
            ensemble.serving()
            self.assert_on_all_nodes(ensemble, {"/kept": b"1"})
            stop(zk)

    def test_repeated_connections_do_not_leak(self):
        with Headless() as ensemble:
            ensemble.serving()
            for i in range(100):
                zk = client(ensemble.server(1 + i % 3))
                zk.exists("/")
                stop(zk)
            self.assertIn("Connections: 1", ensemble.word(1, "srvr"))  # the `srvr` connection itself


if __name__ == "__main__":
    main()
