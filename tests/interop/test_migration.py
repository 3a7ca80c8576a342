"""Tests migration from unusual Apache ZooKeeper data directories and settings. Each case runs against both
implementations, which must behave the same."""

import os
import struct
import unittest
import zlib

from harness import main, require
from kazoo_clients import client, stop
from kazoo.exceptions import NoAuthError
from kazoo.security import ACL, Id, make_digest_acl
from servers import Servers, ask, tree_of
from wire import OPEN, acls, text

SESSION = 0x1000016BC2D0000
CREATE, CREATE_SESSION = 1, -10
ANN = make_digest_acl("ann", "pw", all=True)
CLOSED = [(31, ANN.id.scheme, ANN.id.id)]
READ_ONLY = [(1, "world", "anyone")]


def created(path, parent_cversion, acl=None):
    """Returns a create record. If `parent_cversion` is None, the last field is omitted, as in ZooKeeper 3.3."""
    body = text(path) + text(b"x") + acls(acl or OPEN) + b"\0"
    return CREATE, body if parent_cversion is None else body + struct.pack(">i", parent_cversion)


def log(first, *records):
    """Returns a transaction log with consecutive zxids starting at `first`."""
    out = struct.pack(">4siq", b"ZKLG", 2, 0)
    for zxid, (kind, body) in enumerate(((CREATE_SESSION, struct.pack(">i", 4000)), *records), first):
        entry = struct.pack(">qiqqi", SESSION, 0, zxid, 1318888888000 + zxid, kind) + body
        out += struct.pack(">qi", zlib.adler32(entry), len(entry)) + entry + b"B"
    return out


def snapshot(znodes, sessions=()):
    """Returns a snapshot of `znodes`, given as (path, ACL index, zxid). Its ACL table contains only index 1."""
    out = struct.pack(">4siqi", b"ZKSN", 2, -1, len(sessions))
    out += b"".join(struct.pack(">qi", each, 4000) for each in sessions)
    out += struct.pack(">iq", 1, 1) + acls(READ_ONLY)
    system = [("", -1, 0), ("/zookeeper", -1, 0), ("/zookeeper/config", 1, 0), ("/zookeeper/quota", -1, 0)]
    for path, acl, zxid in system + list(znodes):
        data = b"x" if zxid else b""
        times = 1318888888000 + zxid if zxid else 0
        out += text(path) + text(data) + struct.pack(">qqqqqiiiqq", acl, zxid, zxid, times, times, 0, 0, 0, 0, zxid)
    out += text("/")
    return out + struct.pack(">q", zlib.adler32(out)) + text("/")


class Migration(unittest.TestCase):
    maxDiff = None

    def both(self, files, settings=""):
        """Starts both implementations on these files, checks that their znodes match, and returns the znodes."""
        trees = []
        for kind in "ao":
            with self.subTest(kind), Servers(kind, settings) as servers:
                self.write(servers, files)
                servers.start()
                servers.serving()
                zk = client(servers.hosts())
                zk.add_auth("digest", "ann:pw")
                trees.append(tree_of(zk))
                stop(zk)
        self.assertEqual(len(trees), 2)
        del trees[0]["/"], trees[1]["/"]  # the root's stat depends on the clients' own activity
        self.assertEqual(trees[0], trees[1])
        return trees[1]

    @staticmethod
    def write(servers, files):
        folder = os.path.join(servers.data(1), "version-2")
        os.makedirs(folder)
        for name, content in files.items():
            with open(os.path.join(folder, name), "wb") as file:
                file.write(content)

    def refused(self, files, settings=""):
        """Checks that quorumscope-replica refuses to start on these files, and returns its log."""
        with Servers("o", settings) as servers:
            self.write(servers, files)
            servers.start()
            self.assertEqual(servers.processes[1].wait(30), 2)
            return servers.log(1)

    def test_acl_missing_from_snapshot_is_restored_from_log(self):
        tree = self.both({"snapshot.2": snapshot([("/a", -1, 2), ("/closed", 2, 3)], [SESSION]),
                          "log.1": log(1, created("/a", 1), created("/closed", 2, CLOSED))})
        self.assertIn(ANN.id.id, tree["/closed"][1][0])

    def test_truncated_snapshot_falls_back_to_older_snapshot_and_logs(self):
        files = {"snapshot.0": snapshot([]), "log.1": log(1, created("/a", 1), created("/b", 2)),
                 "snapshot.3": snapshot([("/a", -1, 2), ("/b", -1, 3)], [SESSION])[:-30]}
        self.assertEqual(sorted(self.both(files)), ["/a", "/b"])
        files["snapshot.4"] = files.pop("snapshot.3")
        self.assertIn("snapshot.4, byte ", self.refused(files))

    def test_custom_digest_algorithm_is_compatible(self):
        """Each implementation stores a znode that only ann can access. The implementations then swap data
        directories."""
        with Servers("ao", "DigestAuthenticationProvider.digestAlg=SHA-256") as servers:
            servers.standalone = {1, 2}
            servers.start()
            servers.serving()
            for server in servers.ids:
                zk = client(servers.hosts(server))
                zk.add_auth("digest", "ann:pw")
                zk.create("/closed", b"x", acl=[ACL(31, Id("auth", ""))])
                stop(zk)
                servers.terminate(server)
            servers.kinds = {1: "o", 2: "a"}
            servers.start()
            servers.serving()
            for server in servers.ids:
                zk = client(servers.hosts(server))
                self.assertRaises(NoAuthError, zk.get, "/closed")
                zk.add_auth("digest", "ann:pw")
                self.assertEqual(zk.get("/closed")[0], b"x")
                stop(zk)

    def test_reads_compressed_snapshots(self):
        with Servers("a", "snapshot.compression.method=gz") as servers:
            for path in "/a", "/b":
                servers.start()
                servers.serving()
                zk = client(servers.hosts())
                zk.create(path, b"x" * 1000)
                tree = tree_of(zk)
                stop(zk)
                servers.terminate(1)
            servers.start()  # writes a snapshot with both znodes
            servers.serving()
            servers.terminate(1)
            folder = os.path.join(servers.data(1), "version-2")
            compressed = sorted(name for name in os.listdir(folder) if name.endswith(".gz"))
            for name in os.listdir(folder):
                if name.startswith(("snapshot.", "log.")) and name != compressed[-1]:
                    os.remove(os.path.join(folder, name))
            servers.kinds = {1: "o"}
            servers.start()
            servers.serving()
            zk = client(servers.hosts())
            self.assertEqual(tree_of(zk), tree)
            stop(zk)

    def test_logs_without_snapshot_require_trust_empty(self):
        files = {"log.1": log(1, created("/a", 1))}
        self.assertIn("found a transaction log but no snapshot", self.refused(files))
        self.assertEqual(sorted(self.both(files, "snapshot.trust.empty=true")), ["/a"])
        later = {"log.200000001": log(0x200000001, created("/a", 1))}
        self.assertIn("a transaction log is missing: 2:1 follows 0:0",
                      self.refused(later, "snapshot.trust.empty=true"))

    def test_reads_log_from_release_3_3(self):
        tree = self.both({"snapshot.0": snapshot([]),
                          "log.1": log(1, created("/a", None), created("/a/b", None), created("/a/c", None))})
        self.assertEqual(sorted(tree), ["/a", "/a/b", "/a/c"])

    def test_client_port_address_may_be_a_name_or_empty(self):
        for kind in "ao":
            for host in "localhost", "":
                with self.subTest(kind + host), Servers(kind, "clientPortAddress=" + host, anywhere=True) as servers:
                    servers.start()
                    servers.serving()  # connects to 127.0.0.1

    def test_standalone_server_takes_client_port_from_server_entry(self):
        for kind in "ao":
            with self.subTest(kind), Servers(kind, members={1: [1]}) as servers:
                servers.start()
                servers.serving()
                self.assertEqual(servers.srvr_field(1, "Mode"), "standalone")

    def test_leader_rejects_clients_if_leader_serves_is_off(self):
        refusal = "This ZooKeeper instance is not currently serving requests\n"
        for kinds in "aaa", "ooo":
            with self.subTest(kinds), Servers(kinds, "leaderServes=no") as servers:
                servers.start()

                def others():
                    found = [each for each in servers.ids if servers.mode(each) == "follower"]
                    return found if len(found) == 2 else None
                followers = require(others, "two servers are following")
                [leader] = set(servers.ids) - set(followers)
                at = servers.port(leader)
                self.assertEqual([ask(at, each) for each in ("srvr", "mntr", "stat", "conf", "ruok", "isro")],
                                 [refusal] * 4 + ["imok", "null"])
                zk = client(servers.hosts(leader, *followers))
                zk.create("/a", b"x")
                self.assertEqual(zk.get("/a")[0], b"x")
                stop(zk)


if __name__ == "__main__":
    main()
