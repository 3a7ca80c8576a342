"""Tests `cluster create --restore`."""

import gzip
import json
import pathlib
import shutil

from harness import Cluster, main
from kazoo_clients import client, stop
from named_cluster import ClusterCase

NAMES = ["n%02d" % n for n in range(40)]


def zxid_of(file):
    return int(file.suffix[1:], 16)


class Restore(ClusterCase):
    def setUp(self):
        """Writes NAMES, and keeps a copy of the leader's files."""
        super().setUp()
        zk = client(self.create("--set", "snapCount=10", "--set", "autopurge.purgeInterval=0"))
        self.zxids = [zk.create("/" + name, name.encode(), include_data=True)[1].czxid for name in NAMES]
        stop(zk)
        leader = self.cluster.leader()["id"]
        self.cluster.ok("stop")
        self.files = pathlib.Path(self.home, "backup", "version-2")
        shutil.copytree(pathlib.Path(self.cluster.directory, str(leader), "data", "version-2"), self.files)
        self.cluster.ok("remove")

    def restored(self, *arguments):
        """Returns the names that a restored cluster serves, also after a membership change and a restart."""
        before = {file: file.read_bytes() for file in self.files.iterdir()}
        self.create("--restore", *arguments)
        self.znode("create", "/zzz")
        self.cluster.ok("remove-server", 1)
        self.cluster.ok("restart")
        names = json.loads(self.znode("ls", "/", "--json"))
        self.assertEqual(names[-2:], ["zookeeper", "zzz"])
        self.assertEqual(self.znode("get", "/" + names[-3]).decode(), names[-3])
        self.cluster.ok("remove")
        self.assertEqual({file: file.read_bytes() for file in self.files.iterdir()}, before)
        return names[:-2]

    def test_data_directory(self):
        self.assertEqual(self.restored(self.files.parent), NAMES)
        self.assertEqual(self.restored(self.files, "--zxid", hex(self.zxids[16])), NAMES[:17])
        self.refused(2, "do not contain this zxid", "create", "--restore", self.files, "--zxid", "7:1")
        self.refused(2, "requires --protocol zab", "create", "--restore", self.files, "--protocol", "multipaxos")

    def test_into_apache(self):
        self.assertEqual(self.restored(self.files, "--apache"), NAMES)

    def test_snapshot_with_any_name(self):
        snapshot = max(self.files.glob("snapshot.*"), key=zxid_of)
        expected = [name for name, zxid in zip(NAMES, self.zxids) if zxid <= zxid_of(snapshot)]
        packed = pathlib.Path(self.home, "monday.gz")
        packed.write_bytes(gzip.compress(snapshot.read_bytes()))
        for file in (snapshot, shutil.copy(snapshot, self.home + "/monday.bak"), packed):
            self.assertEqual(self.restored(file), expected)
        packed.write_bytes(snapshot.read_bytes()[:-60])
        self.refused(2, "monday.gz: ", "create", "--restore", packed)
        self.assertEqual(json.loads(self.cluster.ok("list", "--json")), [])

    def test_separate_log_directory(self):
        logs = pathlib.Path(self.home, "logs")
        logs.mkdir()
        for log in list(self.files.glob("log.*")):
            shutil.move(log, logs)
        self.assertIn("no transaction logs", Cluster(self.home, "other")("create", "--restore", self.files).stderr)
        self.assertEqual(self.restored(self.files, "--restore", logs), NAMES)

    def test_log_with_a_wrong_name(self):
        logs = sorted(self.files.glob("log.*"), key=zxid_of)
        logs[-2].rename(self.files / "log.1")
        self.assertEqual(self.restored(self.files, "--zxid", hex(self.zxids[3])), NAMES[:4])

    def test_damaged_log(self):
        log = min(self.files.glob("log.*"), key=zxid_of)
        log.write_bytes(b"junk" + log.read_bytes()[4:])
        self.refused(2, "add --zxid", "create", "--restore", self.files)


if __name__ == "__main__":
    main()
