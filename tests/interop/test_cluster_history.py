"""Tests the history of a named cluster, and the invariant checks of a cluster that starts from its disks."""

import html
import json
import os
import pathlib
import re
import shutil
import signal
import struct
import subprocess
import sys
import time
import unittest

from harness import DEADLINE, PROGRAM, PROTOCOL, Cluster, Headless, free_block, main, require
from kazoo.security import make_digest_acl
from kazoo_clients import client, stop
from named_cluster import ClusterCase

MIB = 1 << 20


def write(zk, count, data=bytes, size=100, window=200):
    zk.ensure_path("/load")
    for done in range(0, count, window):
        for result in [zk.set_async("/load", data(size)) for _ in range(min(window, count - done))]:
            result.get(timeout=DEADLINE)


def run(*command, **options):
    return subprocess.run(list(map(str, command)), capture_output=True, text=True, timeout=DEADLINE, check=False, **options)


class HistoryCase(ClusterCase):
    def client(self, address):
        zk = client(address, timeout=30)
        self.addCleanup(stop, zk)
        return zk

    def files(self):
        return sorted(pathlib.Path(self.cluster.directory, "history").glob("*.qsrec"))

    def play(self, *statements):
        done = run(PROGRAM, "run", "-", "--cluster", "demo", input="\n".join(statements) + "\n", env=self.cluster.environment)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def record(self):
        path = os.path.join(self.home, "saved.qsrec")
        self.cluster.history("record", "--output", path)
        return path

    def history(self, *arguments):
        done = run(PROGRAM, "history", *arguments)
        self.assertEqual(done.returncode, 0, done.stdout[-2000:] + done.stderr)
        return done.stdout


class History(HistoryCase):
    def assert_private_with_wall_clock(self, path, since):
        self.assertEqual(os.stat(path).st_mode & 0o777, 0o600)
        magic, _, start = struct.unpack("<8sIq", pathlib.Path(path).read_bytes()[:20])
        self.assertEqual(magic, b"QSRECORD")
        self.assertTrue(since - 1 <= start / 1000 <= time.time())

    def test_survives_a_stop_and_a_crash(self):
        since = time.time()
        self.create()
        self.znode("create", "/before-stop")
        self.assertIn("/before-stop", self.history("trace", self.record()))
        self.cluster.ok("stop")
        self.assertIn("/before-stop", self.history("trace", self.record()))
        self.cluster.start()
        self.znode("create", "/before-crash")
        require(lambda: "/before-crash" in run(PROGRAM, "history", "trace", self.files()[-1]).stdout, "the write is in the history")
        os.kill(self.cluster.daemon(), signal.SIGKILL)
        require(lambda: "crashed" in self.cluster("status").stdout, "the daemon has exited")
        saved = self.record()
        self.assertIn("/before-crash", self.history("trace", saved))
        self.assertRegex(self.history("trace", saved), time.strftime(r"(?m)^\d+  %Y-[\d-]+ [\d:,]+ .*/before-crash"))
        self.assertRegex(self.history("check", self.files()[0]), r"\nok: \d+ records")
        self.assertRegex(self.history("check", self.files()[1]), r"was killed\nok: \d+ records")
        for path in saved, *self.files():
            self.assert_private_with_wall_clock(path, since)
        self.cluster.start()
        self.assertRegex(self.cluster.ok("logs"), "did not shut down; the history ends at .*" + self.files()[1].name)
        self.cluster.ok("remove")
        self.assertFalse(os.path.exists(self.cluster.directory))

    def test_leaves_the_files_of_a_newer_release_alone(self):
        self.create()
        self.cluster.ok("stop")
        [file] = self.files()
        newer = file.read_bytes()[:8] + struct.pack("<I", 999) + bytes(2 * MIB)
        file.write_bytes(newer)
        for action in "incidents", "trace":
            self.assertRegex(run(PROGRAM, "history", action, "demo", env=self.cluster.environment).stderr, r"version 999\b.* \d")

        marker = pathlib.Path(self.cluster.directory, "cluster.json")
        settings = dict(json.loads(marker.read_text()), historyMiB=1)
        marker.write_text(json.dumps(settings))
        self.cluster.start()
        self.cluster.ok("stop")
        self.assertEqual(file.read_bytes(), newer)

        marker.write_text(json.dumps({"format": 7}))
        for action in "status", "start", "remove":
            self.refused(2, "newer release; it has format version 7, and this release reads version 1", action)
        self.assertIn("newer release", self.cluster.ok("list"))
        self.assertEqual((marker.read_text(), len(self.files())), ('{"format": 7}', 2))

    def test_trace_option_writes_a_recording_that_can_be_exported(self):
        since = time.time()
        trace, diagram = os.path.join(self.home, "run.qsrec"), pathlib.Path(self.home, "run.mmd")
        with Headless(backend="local", arguments=["--recording", trace]) as local:
            local.ok("client a at 1")
            local.ok("client a: create /exported")
            local.ok("expect committed path=/exported")
        self.assert_private_with_wall_clock(trace, since)
        for out in diagram, diagram.with_suffix(".png"):
            done = run(PROGRAM, "export", trace, "--output", out)
            self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("->>", diagram.read_text())
        self.assertIn("nothing was recorded", run(PROGRAM, "export", trace, "--output", diagram, "--from", "3600s").stderr)

    def test_export_finds_what_history_prints_in_an_earlier_run(self):
        def quorumscope(*arguments, status=0):
            done = run(PROGRAM, *arguments, env=self.cluster.environment)
            self.assertEqual(done.returncode, status, done.stderr)
            return done.stdout

        def export(name, *options):
            path = pathlib.Path(self.home, name)
            quorumscope("export", "demo", "--language", "en", "--output", path, *options)
            return path.read_text()

        self.cluster.ok("create", "--port", self.port, "--protocol", PROTOCOL)
        self.cluster.start()
        self.play("client a at 1", "client a: create /earlier", "expect responses a ok", "expect leader as OLD", "kill OLD",
                  "expect leader not OLD within 30s")
        self.cluster.ok("stop")
        incident = json.loads(quorumscope("history", "incidents", "demo", "--json").splitlines()[-1])
        request = json.loads(quorumscope("history", "requests", "demo", "--path", "/earlier", "--json"))
        self.cluster.start()

        self.assertIn(html.escape(incident["title"], quote=False), export("a.html", "--incident", incident["id"]))
        self.assertNotIn("n1: create /earlier", export("a.mmd"))
        for moment in request["time"], request["time"][11:23]:
            self.assertIn("n1: create /earlier", export("a.mmd", "--from", moment))
            self.assertIn("/earlier", export("a.svg", "--at", moment))
        for options in ["--at", "2001-01-01 00:00"], ["--at", "1d"]:
            quorumscope("export", "demo", "--output", os.path.join(self.home, "a.png"), *options, status=2)
        quorumscope("export", "demo", "--output", os.path.join(self.home, "a.html"), status=2)

    def test_oldest_files_give_way(self):
        """Also covers a run that follows the cluster through many checkpoints, and one that attaches afterwards."""
        self.cluster.ok("create", "--port", self.port, "--protocol", PROTOCOL, "--history-size", 2)
        with Headless(cluster=self.cluster) as attached:
            attached.ok("client a at 1")
            attached.ok("client a: create /early")
            attached.ok("expect committed path=/early")
            first = self.files()[0]
            write(self.client(attached.servers), 15_000, os.urandom)
            self.assertFalse(first.exists())
            self.assertTrue(MIB < sum(file.stat().st_size for file in self.files()) <= 2 * MIB)
            for statement in "expect committed path=/early", "wait client a", "expect present path=/load on all", "verify S-01":
                attached.ok(statement)
            self.play("wait client a", "expect present path=/early on all", "client b at 2", "client b: create /late",
                      "expect committed path=/late", "verify S-01")
            self.assertRegex(self.history("check", self.record()), r"lacks the beginning.*\nok: ")

    def test_memory_is_bounded_in_bytes(self):
        if "libasan" in run("ldd", PROGRAM).stdout or "libtsan" in run("ldd", PROGRAM).stdout:
            self.skipTest("a sanitizer holds on to freed memory")
        address = self.create("--production-times")
        self.cluster.ok("exec", "kill follower")
        zk = self.client(address)
        write(zk, 400, size=1_000_000, window=4)
        self.assertEqual(len(zk.get("/load", watch=lambda event: None)[0]), 1_000_000)
        for command in "status", "restart":  # The servers then start with a log of 400 MB.
            self.cluster.ok(command)
            self.play("expect present path=/load on leader", "verify S-03")
            status = pathlib.Path("/proc/%d/status" % self.cluster.daemon()).read_text()
            self.assertLess(int(re.search(r"VmRSS:\s+(\d+)", status).group(1)), 200_000)

    def test_large_tree_is_checked(self):
        """The tree exceeds the size after which a server starts a new trace stream."""
        zk = client(self.create("--production-times", "--set", "snapCount=8"), timeout=30)
        zk.create("/big")
        for number in range(48):
            zk.create("/big/%d" % number, bytes(1_000_000))
        stop(zk)
        self.cluster.ok("restart")
        self.play("expect present path=/big/1 on all", "client a at 1", "client a: create /big/new",
                  "expect committed path=/big/new", "verify S-06")

    def test_gives_way_to_data_on_a_small_disk(self):
        if "QS_SMALL_DISK" not in os.environ:
            mount = ["unshare", "--map-root-user", "--mount", "sh", "-c", 'mount -t tmpfs -o size=32m,mode=700 none "$0" && exec "$@"',
                     self.home]
            if run(*mount, "true").returncode != 0:
                self.skipTest("cannot mount a file system")
            done = run(*mount, sys.executable, "-B", __file__, PROGRAM, self.id().partition(".")[2],
                       env=dict(os.environ, QS_SMALL_DISK=self.home))
            return self.assertEqual(done.returncode, 0, done.stderr)
        disk = os.environ["QS_SMALL_DISK"]
        self.cluster = Cluster(disk, "demo")
        self.addCleanup(self.cluster, "stop")
        zk = self.client(self.create())
        write(zk, 3_000)
        files = self.files()
        self.assertTrue(files)
        filler = pathlib.Path(disk, "filler")
        filler.write_bytes(b"x" * (shutil.disk_usage(disk).free - 12 * MIB))
        write(zk, 3_000)
        self.assertEqual((self.files()[:len(files)], self.cluster.states()), (files, ["serving"] * 3))
        self.assertIn("the history is not being stored", self.cluster.ok("logs"))
        self.play("expect present path=/load on all", "verify S-01")
        filler.unlink()
        require(lambda: write(zk, 1) or "not stored" not in self.cluster.ok("status"), "the history is stored again")


class Recovery(HistoryCase):
    ARGUMENTS = ()
    CHECKS = "S-01 S-03 S-06 S-09 S-12 " + ("Z-03 Z-11 Z-18" if PROTOCOL == "zab" else "P-11 P-15")

    def use(self, zk, tag):
        """Reads and changes what earlier calls have left, including what only a snapshot has."""
        zk.add_auth("digest", "a:b")
        for path in "/secret", "/large", "/large/child", "/small":
            if not zk.exists(path, watch=lambda event: None):
                zk.create(path, b"x" * 5000 if path == "/large" else b"x", acl=[make_digest_acl("a", "b", all=True)] if path == "/secret" else None)
        zk.get_children("/large", watch=lambda event: None)
        zk.get("/large", watch=lambda event: None)
        # Deleting it could leave Apache ZooKeeper 3.8.0 with a snapshot that it cannot load ("Failed to fetch acls").
        zk.set("/secret", tag.encode())
        zk.create("/large/" + tag, ephemeral=True)
        for _ in range(30):
            zk.create("/small/n", sequence=True)
        failing = zk.transaction()
        failing.set_data("/small", b"y")
        failing.delete("/missing")
        failing.commit()
        zk.set("/large", tag.encode() * 2000)

    def test_checks_start_from_the_recovered_state(self):
        address = self.create("--set", "snapCount=10", *self.ARGUMENTS)
        earlier = self.client(address)
        self.use(earlier, "first")
        for tag, lagging in ("second", None), ("third", 1), ("fourth", 3):
            if lagging:
                self.cluster.ok("stop", lagging)
                self.use(client(address), tag + "-missed")
                if tag == "fourth":
                    self.cluster.ok("start", lagging)  # The leader sends what it has already applied.
            self.cluster.ok("restart")
            zk = client(address)
            self.use(zk, tag)
            self.cluster.ok("restart", 2)
            require(lambda: earlier.connected and zk.connected, "the clients have reconnected")
            stop(zk)
            if tag == "third":
                earlier.restart()  # This deletes an ephemeral znode that only the snapshots have.
            self.play("expect converged", "verify", "verify " + self.CHECKS)
            self.assertRegex(self.history("check", self.record()), r"S-01.*holds[\s\S]*\nok: ")
            self.assertIn('"invariantsChecked": true', self.cluster.ok("status", "--json"))


class OtherEnsembles(HistoryCase):
    """What works without a history: a data directory, and a connect string."""

    def status_of(self, *addresses):
        return run(PROGRAM, "cluster", "status", ",".join(addresses))

    def test_servers_of_one_ensemble(self):
        address = self.create()
        done = self.status_of(address, "127.0.0.1:%d" % free_block(1))
        self.assertEqual((done.returncode, done.stderr), (0, ""))
        self.assertEqual(done.stdout.count(" leader "), 1, done.stdout)
        self.assertIn("refused", done.stdout)

        other = Cluster(self.home, "other")
        self.addCleanup(other, "stop")
        self.port = free_block(7)
        done = self.status_of(address, self.create(cluster=other))
        self.assertEqual(done.returncode, 1)
        self.assertIn("different ensembles", done.stderr)

    def test_several_servers_need_a_leader(self):
        addresses = self.create().split(",")
        leader = addresses.pop(self.cluster.leader()["id"] - 1)
        unknown = "127.0.0.1:%d" % free_block(1)
        for listed, status in (addresses, 1), ([addresses[0], unknown], 1), (addresses[:1], 0), ([leader, unknown], 0):
            done = run(PROGRAM, "cluster", "status", ",".join(listed), "--json")
            self.assertEqual((done.returncode, "the leader" in done.stderr), (status, status == 1), done.stderr)
            self.assertEqual(json.loads(done.stdout)["hasLeader"], leader in listed)

    @unittest.skipUnless(PROTOCOL == "zab", "only ZAB has ZooKeeper's files")
    def test_data_directory_shows_who_wrote(self):
        zk = self.client(self.create())
        zk.create("/other")
        zxid = zk.create("/app", include_data=True)[1].czxid
        directory = next(pathlib.Path(self.home).glob("**/*%d/**/version-2" % self.cluster.leader()["id"]))

        def writes():
            done = run(PROGRAM, "history", "requests", directory, "--path", "/app", "--json")
            return [(each["zxid"], each["session"]) for each in map(json.loads, done.stdout.splitlines())]
        self.assertEqual(require(writes, "the leader has logged the write"), [(hex(zxid), hex(zk.client_id[0]))])


if __name__ == "__main__":
    main()
