"""Tests `quorumscope history` when the history is interrupted: by a full disk, a stalled daemon or a restart."""

import contextlib
import json
import os
import pathlib
import shutil
import signal
import subprocess
import sys

from harness import DEADLINE, PROGRAM, Cluster, main, require
from history_queries import HistoryQueries, has_cause
from kazoo.exceptions import KazooException
from named_cluster import ClusterCase


def write(zk, count):
    """Each write adds about 30 records, so 1,200 of them fill a segment of the history."""
    for result in [zk.set_async("/", b"x") for _ in range(count)]:
        result.get(timeout=DEADLINE)


class Gaps(HistoryQueries, ClusterCase):
    def on_small_disk(self):
        """Runs the test again with a cluster on a file system of 64 MiB. Returns that directory only in the second run."""
        if "QS_SMALL_DISK" in os.environ:
            self.cluster = Cluster(os.environ["QS_SMALL_DISK"], "demo")
            self.addCleanup(self.cluster, "stop")
            return os.environ["QS_SMALL_DISK"]

        mount = ["unshare", "--map-root-user", "--mount", "sh", "-c",
                 'mount -t tmpfs -o size=64m,mode=700 none "$0" && exec "$@"', self.home]
        if subprocess.run([*mount, "true"], capture_output=True, check=False).returncode != 0:
            self.skipTest("cannot mount a file system")
        done = subprocess.run([*mount, sys.executable, "-B", __file__, PROGRAM, self.id().partition(".")[2]], text=True,
                              env=dict(os.environ, QS_SMALL_DISK=self.home), capture_output=True, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        return None

    def await_no_files(self, zk):
        require(lambda: write(zk, 1) or not list(pathlib.Path(self.cluster.directory).glob("history/*")), "the history is deleted")

    def test_full_file_system(self):
        if not (disk := self.on_small_disk()):
            return
        zk = self.connect(self.create())
        filler = pathlib.Path(disk, "filler")
        filler.write_bytes(bytes(shutil.disk_usage(disk).free - (4 << 20)))
        self.await_no_files(zk)

        def has_no_quorum_after_write():
            with contextlib.suppress(KazooException, zk.handler.timeout_exception):
                zk.set_async("/", bytes(500_000)).get(timeout=2)
            return self.cluster.states().count("crashed") >= 2

        require(has_no_quorum_after_write, "two servers have run out of space")
        effect = self.await_effect("no-quorum", lambda each: has_cause(each, "disk-full"))
        self.assertIn("The history is not being stored", self.history("incidents").stderr)
        self.assertIn("Incidents:", self.cluster("status").stdout)

        filler.unlink()
        self.cluster.ok("stop")
        self.assertIn(effect["id"], [each["id"] for each in self.effects("no-quorum")])

    def test_start_names_the_full_file_system(self):
        if not (disk := self.on_small_disk()):
            return
        self.cluster.ok("create", "--port", self.port)
        pathlib.Path(disk, "filler").write_bytes(bytes(shutil.disk_usage(disk).free))
        self.refused(1, "the file system of %s is full" % self.cluster.directory, "start")

    def test_keeps_earlier_segment_until_there_is_room(self):
        if not (disk := self.on_small_disk()):
            return
        zk = self.connect(self.create())
        filler = pathlib.Path(disk, "filler")
        filler.write_bytes(bytes(shutil.disk_usage(disk).free - (12 << 20)))
        self.await_no_files(zk)

        zk.create("/early")
        write(zk, 1_500)
        self.assertEqual(len(self.listed("requests", "--path", "/early")), 1)

        filler.unlink()
        self.cluster.ok("stop")
        self.assertEqual(len(self.listed("requests", "--path", "/early")), 1)

    def test_reads_files_if_daemon_is_silent(self):
        self.connect(self.create()).create("/stored")
        require(lambda: any(b"/stored" in subprocess.run([PROGRAM, "history", "requests", file], capture_output=True, check=False).stdout
                            for file in pathlib.Path(self.cluster.directory).glob("history/*")), "the write is stored")
        self.suspend(self.cluster.daemon())

        done = self.history("requests", status=1)
        self.assertIn("/stored", done.stdout)
        self.assertIn("reading only the stored history", done.stderr)

    def follow(self, action, *arguments):
        follower = self.enterContext(subprocess.Popen([PROGRAM, "history", action, "demo", "--follow", "--json", *arguments],
                                                      env=self.cluster.environment, stdout=subprocess.PIPE,
                                                      stderr=subprocess.PIPE, text=True))
        self.addCleanup(follower.kill)
        return follower

    def test_follows_across_restart(self):
        self.create()
        self.znode("create", "/first")
        requests, sessions, incidents = self.follow("requests", "--path", "/*"), self.follow("sessions"), self.follow("incidents")
        self.assertEqual(json.loads(requests.stdout.readline())["path"], "/first")
        self.assertEqual(json.loads(sessions.stdout.readline())["state"], "closed")

        self.cluster.ok("restart")
        self.znode("create", "/second")
        self.assertEqual(json.loads(requests.stdout.readline())["path"], "/second")

        follower = next(each for each in self.cluster.servers() if each["role"] != "leading")
        os.kill(follower["pid"], signal.SIGKILL)
        changes = map(json.loads, incidents.stdout)
        ongoing = next(each for each in changes if each["end"] is None and has_cause(each, "crashed", follower["id"]))
        self.cluster.start()
        next(each for each in changes if each["id"] == ongoing["id"] and each["end"])

        requests.send_signal(signal.SIGINT)
        self.assertEqual(requests.wait(DEADLINE), 0)
        self.assertIn("The history has nothing from", requests.stderr.read())
        incidents.stdout.close()
        self.assertEqual(incidents.wait(DEADLINE), 0)
        self.cluster.ok("remove")
        self.assertEqual(sessions.wait(DEADLINE), 2)
        self.assertIn("has been removed", sessions.stderr.read())


if __name__ == "__main__":
    main()
