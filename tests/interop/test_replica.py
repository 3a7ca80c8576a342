"""Tests quorumscope-replica, standalone and in a three-server ensemble, with kazoo workloads, kill -9 and invalid
input."""

import os
import re
import socket
import subprocess
import unittest

from harness import PROGRAM, main, require
from kazoo_clients import client, found, fresh, stop, write
from kazoo.exceptions import NoAuthError
from kazoo.security import ACL, Id, Permissions
from servers import Servers, ask, tree_of, word


def has_ipv6():
    try:
        with socket.create_server(("::1", 0), family=socket.AF_INET6):
            return True
    except OSError:
        return False


HAS_IPV6 = has_ipv6()


class Standalone(unittest.TestCase):
    def test_survives_more_connections_than_file_limit(self):
        """The server raises its soft limit, as Java does, and reserves file descriptors for its logs and snapshots."""
        limited = ["prlimit", "--nofile=100:200"]
        with Servers("o", "maxClientCnxns=0\nsnapCount=10", wrapper=limited) as servers:
            servers.start()
            servers.serving()
            self.assertIn("zk_max_file_descriptor_count\t200\n", ask(servers.port(1), "mntr"))
            zk = client(servers.hosts())
            others = [socket.create_connection(("127.0.0.1", servers.port(1))) for _ in range(250)]
            for number in range(60):
                zk.create("/%d" % number)
            for each in others:
                each.close()
            stop(zk)
            self.assertGreater(len(os.listdir(os.path.join(servers.data(1), "version-2"))), 6)

    def test_acknowledged_writes_survive_kill(self):
        with Servers("o") as servers:
            servers.start()
            servers.serving(1)
            self.assertEqual(servers.srvr_field(1, "Mode"), "standalone")
            zk = client(servers.hosts())
            seen = []
            zk.create("/a", b"1")
            zk.get("/a", watch=seen.append)
            zk.set("/a", b"2")
            zk.create("/a/mine", b"", ephemeral=True)
            require(lambda: seen, "the watch fires")
            self.assertEqual([event.type for event in seen], ["CHANGED"])
            for number in range(50):
                zk.create("/a/n-", b"x" * number, sequence=True)
            session = zk.client_id[0]
            servers.kill(1)
            servers.start(1)
            require(lambda: found(zk, "/a/mine"), "the client resumes its session")
            self.assertEqual(zk.client_id[0], session)
            self.assertEqual(zk.get("/a")[0], b"2")
            self.assertEqual(len(zk.get_children("/a")), 51)
            stop(zk)
            require(lambda: servers.srvr_field(1, "Node count") == "56",
                    "the ephemeral is deleted when its session closes")
            self.assertEqual(servers.terminate(1), 0)

    def test_rejects_second_server_on_same_directory(self):
        with Servers("o") as servers:
            servers.start()
            servers.serving(1)
            second = subprocess.run([PROGRAM, servers.config(1)], capture_output=True, timeout=20, check=False)
            self.assertEqual(second.returncode, 2)
            self.assertRegex(second.stderr.decode(), r"version-2: directory is in use by another server\n\Z")

    def test_rejects_four_letter_words_not_in_whitelist(self):
        with Servers("o", "4lw.commands.whitelist=ruok, srvr") as servers:
            servers.start()
            servers.serving(1)
            self.assertEqual(ask(servers.port(1), "ruok"), "imok")
            self.assertEqual(ask(servers.port(1), "stat"),
                             "stat is not executed because it is not in the whitelist.\n")

    @unittest.skipUnless(HAS_IPV6, "::1 is not available")
    def test_wildcard_address_accepts_ipv4_and_ipv6(self):
        for kind in "oa":
            with self.subTest(kind), Servers(kind, anywhere=True) as servers:
                servers.start()
                servers.serving(1)
                old, new = client(servers.hosts()), client("[::1]:%d" % servers.port(1))
                for name, rule in (("/one", "127.0.0.1"), ("/all", "127.0.0.0/8")):
                    old.create(name, b"", acl=[ACL(Permissions.READ, Id("ip", rule))])
                    self.assertEqual(old.get(name)[0], b"")
                    self.assertRaises(NoAuthError, new.get, name)
                for address in r"127\.0\.0\.1", r"\[0:0:0:0:0:0:0:1\]":
                    # Apache ZooKeeper lists a connection as [0] until it finishes the last request.
                    require(lambda: re.search(r"(?m)^ /%s:\d+\[1\]" % address, ask(servers.port(1), "cons")),
                            "a connection from " + address)
                stop(old, new)

    def test_enforces_max_client_cnxns(self):
        with Servers("o", "maxClientCnxns=2") as servers:
            servers.start()
            servers.serving(1)
            both = [client(servers.hosts()) for _ in range(2)]
            self.assertEqual(word(servers.port(1), "ruok"), "")
            stop(*both)


class BadInput(unittest.TestCase):
    def refused(self, text, expected, myid="1\n"):
        with Servers("o") as servers:
            os.makedirs(servers.data(1))
            path = os.path.join(servers.folder, "zoo.cfg")
            with open(path, "w", encoding="utf-8") as file:
                file.write(text.replace("DATA", servers.data(1)))
            if myid is not None:
                with open(os.path.join(servers.data(1), "myid"), "w", encoding="ascii") as file:
                    file.write(myid)
            done = subprocess.run([PROGRAM, path], capture_output=True, timeout=20, check=False)
            self.assertEqual(done.returncode, 2, done.stderr)
            lines = done.stderr.decode().splitlines()
            self.assertRegex(lines[-1], expected)
            self.assertEqual(len([line for line in lines if line.startswith("quorumscope-replica: ")]), 1)

    def test_rejects_invalid_configuration(self):
        three = "dataDir=DATA\nclientPort=1\n" + "".join("server.%d=h:%d:%d\n" % (i, i, i + 9) for i in (1, 2, 3))
        for text, expected in [
                ("", "zoo.cfg: dataDir is not set"),
                ("dataDir=DATA\n", "clientPort is not set"),
                ("dataDir=DATA\nclientPort=70000\n", "zoo.cfg:2: expected a port from 1 to 65535, found \"70000\""),
                ("dataDir=DATA\n# x\ntickTime=soon\n", "zoo.cfg:3: tickTime: expected a number .*, found \"soon\""),
                (three, "zoo.cfg: initLimit is not set"),
                (three + "server.01=a:1:2\n", "zoo.cfg:6: server 1 is listed twice"),
                (three + "server.4=a:1\n", "zoo.cfg:6: expected server.N=HOST:PORT:PORT"),
                ("dataDir=DATA\ndynamicConfigFile=/nowhere/x\n",
                 "zoo.cfg:2: dynamicConfigFile: /nowhere/x: cannot be read"),
                ("dataDir=DATA\ndynamicConfigFile=/nowhere/\x1b\x7f\n", r"/nowhere/\\x1b\\x7f: cannot be read"),
                ("dataDir=DATA\ndynamicConfigFile=/dev/zero\n", "/dev/zero: not a regular file"),
                ("dataDir=/proc/nowhere\nclientPort=1\n", "/proc/nowhere/version-2: cannot create directory: ")]:
            with self.subTest(text):
                self.refused(text, expected)

    def test_rejects_invalid_myid(self):
        three = "tickTime=500\ninitLimit=5\nsyncLimit=5\ndataDir=DATA\nclientPort=1\n" + "".join(
            "server.%d=127.0.0.1:%d:%d\n" % (i, i, i + 9) for i in (1, 2, 3))
        self.refused(three, "myid: cannot be read", None)
        self.refused(three, "myid: expected a server ID from 0 to [0-9]+, found \"me\"", "me")
        self.refused(three, "myid: no entry for server.7 in zoo.cfg", "7\n")

    def test_rejects_corrupt_log(self):
        with Servers("o") as servers:
            servers.start()
            servers.serving(1)
            zk = client(servers.hosts())
            for number in range(5):
                zk.create("/n%d" % number, b"data")
            stop(zk)
            servers.terminate(1)
            folder = os.path.join(servers.data(1), "version-2")
            log = [name for name in os.listdir(folder) if name.startswith("log.")][0]
            with open(os.path.join(folder, log), "r+b") as file:
                file.seek(100)
                file.write(b"\xff")
            done = subprocess.run([PROGRAM, servers.config(1)], capture_output=True, timeout=20, check=False)
            self.assertEqual(done.returncode, 2)
            self.assertRegex(done.stderr.decode().splitlines()[-1], re.escape(log) + ", byte [0-9]+: ")


class Ensemble(unittest.TestCase):
    def test_acknowledged_writes_survive_killing_each_server(self):
        with Servers("ooo", "snapCount=60") as servers:
            servers.start()
            servers.serving()
            zk = client(servers.hosts())
            zk.create("/n")
            written = []
            for victim in (servers.leader(), 1, 2, 3):
                for number in range(40):
                    written.append("/n/%d-%d" % (len(written), number))
                    write(zk, written[-1], b"x" * 100)
                    if number == 10:
                        servers.kill(victim)
                servers.start(victim)
                servers.serving()
            stop(zk)
            trees = []
            for each in servers.ids:
                own = client(servers.hosts(each))
                trees.append(tree_of(fresh(own)))
                stop(own)
            self.assertEqual(trees[0], trees[1])
            self.assertEqual(trees[0], trees[2])
            for path in written:
                self.assertIn(path, trees[0])

    def test_truncates_beyond_in_memory_history(self):
        """The old leader has logged 3,000 proposals, most of which did not fit in the socket buffers of its frozen
        followers. After a restart it keeps only the most recent ones in memory, so it must read its whole log to
        truncate them all."""
        with Servers("ooo", "syncLimit=120\nglobalOutstandingLimit=5000") as servers:
            servers.start()
            servers.serving()
            old = servers.leader()
            others = [each for each in servers.ids if each != old]
            zk = client(servers.hosts(old))
            zk.create("/kept", b"1")
            servers.freeze(*others)
            for number in range(3000):
                zk.create_async("/lost-%d" % number, b"x" * 5000)  # a server accepts 16 MB of outstanding requests
            require(lambda: servers.logged(old, b"/lost-2999"), "the leader logs the unacknowledged proposals")
            servers.kill(old)
            servers.thaw(*others)
            stop(zk)
            servers.serving(*others)
            servers.start(old)
            servers.serving(old)
            self.assertIn("restarting with the full transaction log", servers.log(old))
            zk = client(servers.hosts(old))
            zk.create("/more", b"2")
            self.assertLess({"zookeeper", "kept", "more"}, set(zk.get_children("/")))
            self.assertFalse(found(zk, "/lost-2000"))
            mine = tree_of(zk)
            stop(zk)
            zk = client(servers.hosts(others[0]))
            self.assertEqual(tree_of(fresh(zk)), mine)
            stop(zk)

    def test_throttles_client_with_too_many_outstanding_requests(self):
        with Servers("ooo", "syncLimit=20") as servers:
            servers.start()
            servers.serving()
            leader = servers.leader()
            zk = client(servers.hosts(leader))
            zk.create("/flood")
            frozen = [each for each in servers.ids if each != leader]
            servers.freeze(*frozen)
            pending = [zk.create_async("/flood/%d" % number, b"x" * 500) for number in range(3000)]

            def outstanding():
                return int(re.search(r"zk_outstanding_requests\t(\d+)", ask(servers.port(leader), "mntr")).group(1))
            require(lambda: outstanding() > 1000, "requests queue up while the followers are frozen")
            self.assertLess(outstanding(), 1000 + 2 * 65536 // 500)
            servers.thaw(*frozen)
            for each in pending:
                each.get(30)
            self.assertEqual(outstanding(), 0)
            stop(zk)

    def test_keeps_serving_while_writing_snapshot(self):
        with Servers("o", "snapCount=500") as servers:
            servers.start()
            servers.serving(1)
            zk = client(servers.hosts())
            for number in range(2200):
                last = zk.create_async("/n-%d" % number, b"x" * 1000)
            last.get(30)
            folder = os.path.join(servers.data(1), "version-2")
            require(lambda: len([name for name in os.listdir(folder) if re.fullmatch("snapshot[.][0-9a-f]+",
                                                                                     name)]) > 1,
                    "a snapshot is renamed to its final name")
            stop(zk)
            before = servers.srvr_field(1, "Node count")
            servers.kill(1)
            servers.start(1)
            servers.serving(1)
            self.assertEqual(servers.srvr_field(1, "Node count"), before)
            # The kill may leave a partial snapshot, which the restarted server removes. Any new snapshot is
            # eventually renamed to its final name.
            require(lambda: not [name for name in os.listdir(folder) if name.endswith(".tmp")],
                    "no partial snapshot remains")

    def test_session_survives_loss_of_its_server(self):
        with Servers("ooo") as servers:
            servers.start()
            servers.serving()
            follower = servers.follower()
            zk = client(servers.hosts(follower) + "," + servers.hosts())
            zk.create("/mine", b"", ephemeral=True)
            session = zk.client_id[0]
            servers.kill(follower)
            require(lambda: found(zk, "/mine"), "the client fails over to another server")
            self.assertEqual(zk.client_id[0], session)
            stop(zk)

    def test_ignores_garbage_on_quorum_and_election_ports(self):
        import socket
        with Servers("ooo") as servers:
            servers.start()
            servers.serving()
            leader = servers.leader()
            for port in (servers.port(leader) + 1, servers.port(leader) + 2):
                for bytes_ in (b"GET / HTTP/1.1\r\n\r\n", b"\xff" * 64, b"\x00" * 64, bytes.fromhex(
                        "0000000b00000000000000007fffffff"), bytes.fromhex("ffffffffffff0000000000000000000100000900")):
                    with socket.create_connection(("127.0.0.1", port), timeout=5) as link:
                        link.sendall(bytes_)
            zk = client(servers.hosts())
            zk.create("/still-here")
            stop(zk)
            self.assertEqual(servers.leader(), leader)


if __name__ == "__main__":
    main()
