"""Opens the files in tests/frozen, which earlier builds have written."""

import json
import pathlib
import subprocess
import sys
import tempfile
import unittest

from kazoo.exceptions import NoAuthError

from harness import DEADLINE, PROGRAM, Cluster, claim_range, main, require
from history_queries import HistoryQueries
from kazoo_clients import client, stop

FROZEN = pathlib.Path(__file__).resolve().parent.parent / "frozen"
RELEASE = FROZEN / "eb675e7ad"
ORIGINAL_HOME = b"/tmp/quorumscope-frozen"
PORTS = range(32100, 32300)
DATA = {"/app": b"second", "/app/binary": bytes(range(256)), "/app/名字": "值".encode(), "/app/job-0000000002": b"0",
        "/app/job-0000000003": b"1", "/app/job-0000000004": b"2"}
COUNTER = """
import os
from kazoo.client import KazooClient
zk = KazooClient(os.environ["ZOOKEEPER_HOSTS"], command_retry={"max_tries": -1})
zk.start(100)
counter = zk.Counter("/counter")
counter += 1
zk.stop()
"""


def record_counts(release):
    return json.loads((release / "record_counts.json").read_text())


def essence(incident):
    """Returns what every release must agree on. Their IDs, wording and further effects may differ."""
    return incident["kind"], incident["start"], [(cause["kind"], cause["node"]) for cause in incident["causes"]]


class FrozenCase(HistoryQueries, unittest.TestCase):
    def setUp(self):
        self.home = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="frozen-")))
        self.cluster = Cluster(str(self.home), "unused")

    def assert_has_all_records(self, path, count):
        records = self.listed("trace", source=str(path))
        self.assertEqual([record["seq"] for record in records], list(range(1, count + 1)), path)

    def unpack(self, release, name):
        require(lambda: all(map(claim_range, PORTS)), "no other test uses the ports of the frozen clusters", 600)
        clusters = self.home / "clusters"
        clusters.mkdir(mode=0o700)
        subprocess.run(["tar", "--extract", "--no-same-owner", "--file", release / f"{name}.tar.xz"], cwd=clusters, check=True)
        for file in [clusters / name / "cluster.json", *clusters.glob(f"{name}/*/zoo.cfg*")]:
            file.write_bytes(file.read_bytes().replace(ORIGINAL_HOME, bytes(self.home)))

        self.cluster = Cluster(str(self.home), name)
        self.addCleanup(self.cluster, "stop")

    def check_cluster(self, release, name):
        self.unpack(release, name)
        files = {path: count for path, count in record_counts(release).items() if path.startswith(name + "/")}
        self.assertEqual(len(files), 2)
        for path, count in files.items():
            self.assert_has_all_records(self.home / "clusters" / path, count)

        lines = (release / f"{name}.incidents.jsonl").read_text().splitlines()
        expected = [essence(json.loads(line)) for line in lines]
        self.assertEqual([essence(incident) for incident in self.listed("incidents")], expected)

        zk = client(self.cluster.start())
        self.addCleanup(stop, zk)
        self.assertEqual({path: zk.get(path)[0] for path in DATA}, DATA)
        self.assertRaises(NoAuthError, zk.get, "/secret")
        zk.add_auth("digest", "ada:secret")
        self.assertEqual(zk.get("/secret")[0], b"hidden")
        self.assertEqual(zk.create("/app/job-", sequence=True), "/app/job-0000000005")

        self.cluster.ok("status")
        self.assertEqual([essence(incident) for incident in self.listed("incidents")][:len(expected)], expected)


class Files(FrozenCase):
    def run_program(self, *arguments):
        done = subprocess.run([PROGRAM, *map(str, arguments)], cwd=self.home, env=self.cluster.environment,
                              capture_output=True, text=True, timeout=3 * DEADLINE, check=False)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return done.stdout

    def test_recordings(self):
        recordings = sorted(FROZEN.glob("*/*.qsrec"))
        self.assertGreaterEqual(len(recordings), 6)
        for path in recordings:
            self.assert_has_all_records(path, record_counts(path.parent)[path.name])

    def test_violations_of_recording(self):
        self.assertIn("Z-12", self.history("check", source=str(RELEASE / "simulated_zab.qsrec"), status=3).stdout)

    def test_saved_run(self):
        self.run_program("run", RELEASE / "saved_run.scenario", "--fast")

    def test_subtree(self):
        self.unpack(RELEASE, "zab")
        zk = client(self.cluster.start())
        self.addCleanup(stop, zk)
        self.run_program("znode", "import", "zab", RELEASE / "subtree.json", "/copy")

        zk.sync("/copy")
        self.assertEqual({path: zk.get(path.replace("/app", "/copy"))[0] for path in DATA}, DATA)
        self.assertEqual(len(zk.get_children("/copy")), 8)
        zk.add_auth("digest", "ada:secret")
        acl = [(entry.id.scheme, entry.perms) for entry in zk.get_acls("/copy/secret")[0]]
        self.assertEqual(acl, [("digest", 31), ("ip", 1)])

    def test_accepted_findings(self):
        report = self.run_program("fault-test", "--faults", "response-lost", "--only", "setData /counter", "--accepted",
                                  RELEASE / "accepted_findings.txt", "--", sys.executable, "-c", COUNTER)
        self.assertIn("--accepted covers 1 failed run", report)


class OurServers(FrozenCase):
    def test_zab(self):
        self.check_cluster(RELEASE, "zab")

    def test_multipaxos(self):
        self.check_cluster(RELEASE, "multipaxos")

    def test_raft(self):
        self.check_cluster(RELEASE, "raft")

    def test_history_in_format_4(self):
        self.check_cluster(FROZEN / "7e8240f99", "older")


class DeletedData(FrozenCase):
    """These clusters have no progress.json, so only their histories show the last write."""

    def check_loss(self, name):
        self.unpack(RELEASE, name)
        for file in list(pathlib.Path(self.cluster.directory).glob("*/data/version-2/*")):
            file.unlink()

        self.cluster.start()
        self.assertEqual(self.cluster("status").returncode, 3)
        self.assertEqual(len(self.effects("data-loss")), 1)

    def test_zab(self):
        self.check_loss("zab")

    def test_multipaxos(self):
        self.check_loss("multipaxos")

    def test_raft(self):
        self.check_loss("raft")


class ApacheServers(FrozenCase):
    def test_apache(self):
        self.check_cluster(RELEASE, "apache")


if __name__ == "__main__":
    main()
