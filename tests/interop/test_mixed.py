"""Tests mixed ensembles of Apache ZooKeeper and quorumscope-replica. Each implementation leads the other, and each
starts on the other's data directory."""

import os
import struct
import unittest

import wire
from harness import main, require
from kazoo_clients import client, found, fresh, stop
from kazoo.exceptions import NoAuthError
from kazoo.security import OPEN_ACL_UNSAFE, make_digest_acl
from servers import Servers, ask, tree_of


def trees_of(servers):
    out = []
    for each in servers.ids:
        own = client(servers.hosts(each))
        out.append(tree_of(fresh(own)))
        stop(own)
    return out


def config_of(zk):
    data, stat = zk.get("/zookeeper/config")
    return data, zk.get_acls("/zookeeper/config")[0], stat._replace(mtime=0), stat.mtime > 0


class Mixed(unittest.TestCase):
    def reported_configs(self, kinds, observers=()):
        with Servers(kinds, observers=observers) as servers:
            servers.start()
            servers.serving()
            configs = []
            for each in servers.ids:
                zk = client(servers.hosts(each))
                configs.append(config_of(zk))
                self.assertRaises(NoAuthError, zk.set, "/zookeeper/config", b"")
                stop(zk)
            return configs

    def test_servers_report_the_same_config(self):
        alone, ours = (self.reported_configs(kind) for kind in "ao")
        self.assertEqual(alone, ours)
        first, second, third = self.reported_configs("aoo", (3,))
        self.assertIn(b"server.1=", first[0])
        self.assertEqual(first, second)
        self.assertEqual(first, third)

    def test_superuser_bypasses_acls_on_every_server(self):
        digest = "DigestAuthenticationProvider.superDigest=super:D/InIHSb7yEEbrWz8b9l71RjZJU="  # password: test
        for kinds in "o", "a", "aoo":
            with self.subTest(kinds), Servers(kinds, digest) as servers:
                servers.start()
                servers.serving()
                owner = client(servers.hosts())
                owner.add_auth("digest", "alice:secret")
                for each in servers.ids:
                    path = "/of-%d" % each
                    owner.create(path, b"hers", acl=[make_digest_acl("alice", "secret", all=True)])
                    zk = client(servers.hosts(each))
                    zk.sync("/")
                    self.assertRaises(NoAuthError, zk.get, path)
                    self.assertRaises(NoAuthError, zk.set, path, b"")
                    zk.add_auth("digest", "super:wrong")
                    self.assertRaises(NoAuthError, zk.get, path)
                    zk.add_auth("digest", "super:test")
                    self.assertEqual(zk.get(path)[0], b"hers")
                    self.assertEqual(zk.get_acls(path)[0], [make_digest_acl("alice", "secret", all=True)])
                    zk.set(path, b"his")
                    zk.set_acls(path, OPEN_ACL_UNSAFE)
                    stop(zk)
                    self.assertEqual(fresh(owner).get(path)[0], b"his")
                stop(owner)

    def test_skip_acl_disables_access_control(self):
        for kind in "oa":
            with self.subTest(kind), Servers(kind, "skipACL=yes") as servers:
                servers.start()
                servers.serving()
                zk = client(servers.hosts())
                zk.create("/closed", b"", acl=[make_digest_acl("alice", "secret", all=True)])
                zk.set("/closed", b"open")
                self.assertEqual(zk.get("/closed")[0], b"open")
                zk.create("/closed/below", b"")
                zk.delete("/closed/below")
                self.assertEqual(zk.get_acls("/closed")[0], [make_digest_acl("alice", "secret", all=True)])
                stop(zk)

    def restart_each_server(self, kinds):
        with Servers(kinds) as servers:
            servers.start()
            servers.serving()
            led = {servers.kinds[servers.leader()]}
            for each in servers.ids:  # a follower forwards writes to the leader
                zk = client(servers.hosts(each))
                zk.ensure_path("/m")
                zk.create("/m/of-%d" % each, b"x", makepath=True)
                zk.create("/m/gone-%d" % each, b"", ephemeral=True)
                transaction = zk.transaction()
                transaction.create("/m/t-%d" % each, b"t")
                transaction.check("/m", 99)
                self.assertIn("BadVersion", repr(transaction.commit()))
                stop(zk)
            for victim in reversed(servers.ids):
                servers.kill(victim)
                rest = [each for each in servers.ids if each != victim]
                led.add(servers.kinds[servers.leader()])
                servers.serving(*rest)
                zk = client(servers.hosts(*rest))
                answers = [zk.create_async("/m/k%d-" % victim, b"d" * 100, sequence=True)
                           for _ in range(600 if victim == 3 else 30)]
                for answer in answers:
                    answer.get(timeout=30)
                stop(zk)
                # The restarted server gets a DIFF, or a SNAP if the leader no longer has the proposals in memory.
                servers.start(victim)
                servers.serving()
            for victim in servers.ids:
                servers.kill(victim)
                servers.leader()
                servers.wipe(victim)
                servers.start(victim)  # synchronized with a SNAP
                servers.serving()
                led.add(servers.kinds[servers.leader()])
            trees = trees_of(servers)
            self.assertEqual(trees[0], trees[1])
            self.assertEqual(trees[0], trees[2])
            self.assertEqual(len(trees[0]), 5 + 660)
            for each in servers.ids:
                if servers.kinds[each] == "a":
                    self.assertIn("zk_digest_mismatches_count\t0\n", ask(servers.port(each), "mntr"))
            return led

    def test_server_id_may_be_zero(self):
        for kinds in "oaa", "aoo":
            with self.subTest(kinds), Servers(kinds, first=0) as servers:
                servers.start(0, 1)
                servers.serving(0, 1)
                zk = client(servers.hosts(0))
                # The first byte of a session ID is the ID of the server that created the session.
                self.assertEqual(zk.client_id[0] >> 56, 0)
                zk.create("/first", b"")
                servers.kill(1)
                # Server 2 lacks a committed transaction, so it must follow server 0 despite its higher ID.
                servers.start(2)
                require(lambda: servers.mode(0) == "leader", "server 0 leads")
                servers.serving(2)
                zk.create("/second", b"")
                stop(zk)
                servers.start(1)
                servers.serving(1)
                trees = trees_of(servers)
                self.assertEqual(trees[0], trees[1])
                self.assertEqual(trees[0], trees[2])
                self.assertEqual(sorted(trees[0]), ["/", "/first", "/second"])

    def check_mixed_observer(self, kinds):
        with Servers(kinds, observers={4}) as servers:
            servers.start()
            servers.serving()
            self.assertEqual(servers.srvr_field(4, "Mode"), "observer")
            self.assertNotEqual(servers.kinds[servers.leader()], servers.kinds[4])
            zk = client(servers.hosts(4))
            seen = []
            zk.create("/by-observer", b"1")
            zk.get("/by-observer", watch=seen.append)
            other = client(servers.hosts(1))
            other.set("/by-observer", b"2")
            require(lambda: seen, "the watch at the observer fires")
            stop(zk)
            for count in (5, 600):  # 5 missing transactions need a DIFF, 600 a SNAP
                servers.kill(4)
                answers = [other.create_async("/n-", b"", sequence=True) for _ in range(count)]
                for answer in answers:
                    answer.get(timeout=30)
                servers.start(4)
                servers.serving()
            stop(other)
            trees = trees_of(servers)
            for each in trees[1:]:
                self.assertEqual(each, trees[0])

    def test_our_observer_follows_apache_leader(self):
        self.check_mixed_observer("oaao")

    def test_apache_observer_follows_our_leader(self):
        self.check_mixed_observer("aooa")

    def check_uncommitted_write_truncated(self, kinds, check_truncated):
        # Use long ticks, so that the leader logs the write before its frozen followers time out after four ticks.
        with Servers(kinds, "tickTime=2000") as servers:
            servers.start(2, 3)
            servers.serving()
            self.assertEqual(servers.leader(), 3)
            servers.start(1)
            servers.serving()
            zk = client(servers.hosts(3))
            zk.create("/base")
            servers.freeze(1, 2)
            zk.create_async("/ghost")
            require(lambda: servers.logged(3, b"/ghost"), "the leader logs the write")
            for each in (3, 1, 2):  # no follower has read the proposal
                servers.kill(each)
            servers.start(1, 2)
            stop(zk)
            servers.leader()
            servers.start(3)
            servers.serving()
            check_truncated(servers)
            trees = trees_of(servers)
            self.assertNotIn("/ghost", trees[0])
            self.assertEqual(trees[0], trees[1])
            self.assertEqual(trees[0], trees[2])

    def test_apache_leader_truncates_our_log(self):
        def check_truncated(servers):  # the log was truncated, not replaced by a snapshot
            self.assertEqual([name for name in os.listdir(os.path.join(servers.data(3), "version-2"))
                              if name.startswith("snapshot.")], ["snapshot.0"])
        self.check_uncommitted_write_truncated("aao", check_truncated)

    def test_our_leader_truncates_apache_log(self):
        def check_truncated(servers):
            self.assertIn("Truncating log to get in sync with the leader 0x100000", servers.log(3))
        self.check_uncommitted_write_truncated("ooa", check_truncated)

    def test_our_follower_restarts_after_apache_leader_skips_zxid(self):
        with Servers("oaa") as servers:
            servers.start()
            servers.serving()
            leader = servers.leader()
            self.assertEqual(servers.kinds[leader], "a")
            link = wire.Session(servers.port(leader))
            null_path = struct.pack(">i", -1)
            part = null_path + wire.create("", b"x")[len(wire.text("")):]
            link.frame(struct.pack(">ii", 1, 14) + wire.multi((1, part)))  # the leader does not respond to this
            link.frame(struct.pack(">ii", 2, 1) + wire.create("/behind", b""))
            zk = client(servers.hosts(1))
            require(lambda: found(zk, "/behind"), "the next write reaches our server")
            servers.kill(1)
            servers.start(1)
            servers.serving(1)
            require(lambda: found(zk, "/behind"), "our server has the write")
            stop(zk)
            link.link.close()

    def test_both_implementations_lead_with_apache_majority(self):
        self.assertEqual(self.restart_each_server("aao"), {"a", "o"})

    def test_both_implementations_lead_with_apache_minority(self):
        self.assertEqual(self.restart_each_server("ooa"), {"a", "o"})

    def test_apache_ignores_ensemble_id(self):
        """An Apache ZooKeeper server takes over the files of a quorumscope-replica whose ensemble has agreed on an ID.
        It ignores both the ID file and the IDs in the other servers' votes and packets."""
        with Servers("ooo") as servers:
            servers.start()
            servers.serving()
            servers.terminate(3)
            file = os.path.join(servers.data(3), "version-2", "ensembleId")
            with open(file, encoding="ascii") as text:
                before = text.read()
            self.assertTrue(before.endswith(" 1"), before)
            servers.kinds[3] = "a"
            servers.start(3)
            servers.serving()
            servers.terminate(1)
            servers.serving(2, 3)
            zk = client(servers.hosts(3))
            zk.create("/through-apache")
            servers.start(1)
            servers.serving()
            self.assertTrue(found(zk, "/through-apache"))
            stop(zk)
            with open(file, encoding="ascii") as text:
                self.assertEqual(text.read(), before)
            for wrong in "partial / malformed response", "Something went wrong while processing config":
                self.assertNotIn(wrong, servers.log(3))


class Disk(unittest.TestCase):
    """One server writes data and is killed. The other implementation then starts on its files."""

    def populate(self, zk):
        zk.create("/a", b"1")
        zk.create("/a/b", b"2" * 1000)
        zk.set("/a", b"3")
        zk.create("/secret", b"s", acl=[make_digest_acl("ann", "pw", all=True)])
        zk.create("/n")
        for _ in range(20):
            zk.create("/n/seq-", b"", sequence=True)
        zk.delete("/n/seq-0000000003")
        zk.create("/mine", b"", ephemeral=True)

    def check_files_interchangeable(self, first, second):
        with Servers(first, "snapCount=20") as servers:
            servers.start()
            servers.serving()
            zk = client(servers.hosts(), timeout=10)
            zk.add_auth("digest", "ann:pw")
            self.populate(zk)
            before = tree_of(zk)
            session = zk.client_id[0]
            servers.kill(1)
            servers.kinds = {1: second}
            servers.start(1)
            require(lambda: found(zk, "/mine"), "the other implementation resumes the session")
            self.assertEqual(zk.client_id[0], session)
            self.assertEqual(tree_of(zk), before)
            zk.create("/after", b"")
            stop(zk)
            servers.kill(1)
            servers.kinds = {1: first}  # the first implementation starts on the files again
            servers.start(1)
            zk = client(servers.hosts())
            self.assertTrue(zk.exists("/after"))
            self.assertIsNone(zk.exists("/mine"))
            stop(zk)

    def test_our_server_recovers_torn_apache_log(self):
        with Servers("a") as servers:
            for path in "/torn", "/whole":
                servers.start()
                servers.serving()
                zk = client(servers.hosts())
                zk.create(path, b"x" * 100)
                servers.kill(1)
                stop(zk)
                if path == "/torn":
                    self.tear_last_record(servers)
            servers.kinds = {1: "o"}
            servers.start()
            servers.serving()
            zk = client(servers.hosts())
            self.assertIsNone(zk.exists("/torn"))
            self.assertTrue(zk.exists("/whole"))
            stop(zk)

    def tear_last_record(self, servers):
        """Overwrites the second half of the last record with zeros to simulate a torn write."""
        folder = os.path.join(servers.data(1), "version-2")
        [log] = [name for name in os.listdir(folder) if name.startswith("log.")]
        with open(os.path.join(folder, log), "r+b") as file:
            end = len(file.read().rstrip(b"\0"))
            file.seek(end - 60)
            file.write(b"\0" * 60)

    def test_apache_reads_our_group_commits(self):
        with Servers("o") as servers:
            servers.start()
            servers.serving()
            zk = client(servers.hosts())
            answers = [zk.create_async("/n%d" % (i // 2)) for i in range(400)]  # every second create fails
            for answer in answers:
                answer.wait(30)
            before = tree_of(zk)
            self.assertEqual(len(before), 201)
            servers.kill(1)
            servers.kinds = {1: "a"}
            servers.start()
            servers.serving()
            self.assertEqual(tree_of(zk), before)
            self.assertIn("zk_digest_mismatches_count\t0", ask(servers.port(1), "mntr"))
            stop(zk)

    def test_apache_starts_on_our_files(self):
        self.check_files_interchangeable("o", "a")

    def test_our_server_starts_on_apache_files(self):
        self.check_files_interchangeable("a", "o")


if __name__ == "__main__":
    main()
