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

    def files(self):
        return sorted(pathlib.Path(self.cluster.directory).glob("history/*"))

    def await_not_stored(self, zk):
        require(lambda: write(zk, 1) or "not stored" in self.cluster("status").stdout, "the history is not being stored")

    def fill(self, disk, free_bytes):
        filler = pathlib.Path(disk, "filler")
        filler.write_bytes(bytes(shutil.disk_usage(disk).free - free_bytes))
        return filler

    def test_small_history_survives_low_disk(self):
        if not (disk := self.on_small_disk()):
            return
        self.create()
        self.znode("create", "/earlier-run")
        zk = self.connect(self.cluster.ok("restart"))
        zk.create("/before")
        filler = self.fill(disk, 10 << 20)
        self.await_not_stored(zk)
        zk.create("/during")

        filler.unlink()
        require(lambda: write(zk, 1) or "not stored" not in self.cluster.ok("status"), "the history is stored again")
        zk.create("/after")
        for action in "status", "stop":
            self.cluster.ok(action)
            created = [each["path"] for each in self.listed("requests") if each["operation"].startswith("create")]
            self.assertEqual(created, ["/earlier-run", "/before", "/during", "/after"])
            self.assertNotIn("not stored", self.history("incidents").stderr)

    def test_large_history_gives_way_only_as_far_as_needed(self):
        if not (disk := self.on_small_disk()):
            return
        self.create()
        for _ in range(5):
            self.znode("create", "/run", "--sequential")
            self.cluster.ok("restart")
        self.cluster.ok("stop")
        earlier = self.files()
        for file in earlier:  # Readers take the padding for damage.
            file.write_bytes(file.read_bytes() + bytes(3 << 20))

        self.fill(disk, 14 << 20)
        self.cluster.start()
        self.assertEqual(self.files()[:-1], earlier[1:])
        self.assertIn("What precedes it was dropped", self.history("incidents", status=1).stderr)

    def test_small_file_does_not_give_way(self):
        if not (disk := self.on_small_disk()):
            return
        self.create()
        for _ in range(2):
            self.cluster.ok("restart")
        self.cluster.ok("stop")
        small, *large = self.files()
        for file in large:
            file.write_bytes(file.read_bytes() + bytes(7 << 20))

        self.fill(disk, 10 << 20)
        self.cluster.start()
        self.assertEqual(self.files()[:2], [small, large[1]])

    def test_turning_the_history_off_deletes_nothing(self):
        self.create()
        self.cluster.ok("stop")
        files = self.files()
        marker = pathlib.Path(self.cluster.directory, "cluster.json")
        marker.write_text(json.dumps(dict(json.loads(marker.read_text()), historyMiB=0)))

        self.cluster.start()
        self.cluster.ok("stop")
        self.assertEqual(self.files(), files)

    def test_stop_while_the_file_system_is_full(self):
        if not (disk := self.on_small_disk()):
            return
        zk = self.connect(self.create())
        zk.create("/stored")
        self.fill(disk, 4 << 20)
        self.await_not_stored(zk)
        zk.create("/late")
        self.cluster.ok("stop")
        self.assertEqual(len(self.listed("requests", "--path", "/late")), 1)

        zk = self.connect(self.cluster.start())
        self.await_not_stored(zk)
        self.cluster.ok("exec", "kill all")  # A server that stops gracefully frees some space.
        rest = pathlib.Path(disk, "rest")
        with contextlib.suppress(OSError):
            rest.write_bytes(bytes(8 << 20))
        self.cluster.ok("stop")
        self.assertRegex(self.history("incidents", status=1).stderr, "the history after .* was not stored")
        self.assertIn("was not stored", self.history("trace", status=1).stderr)

        rest.unlink()
        pathlib.Path(disk, "filler").unlink()
        self.cluster.start()
        self.assertRegex(self.history("incidents", status=1).stderr, "the history from .* to .* was not stored")

    def test_deleted_files(self):
        self.create()
        for _ in range(4):
            self.cluster.ok("restart")
        self.cluster.ok("stop")
        files = self.files()
        self.assertNotRegex(self.history("incidents").stderr, "deleted|dropped")

        for number, status, remark in (0, 0, "What precedes it was dropped"), (2, 1, "history from"), (4, 1, "history after"):
            files[number].unlink()
            for action in ["incidents"], ["incidents", "--json"], ["requests"], ["sessions"]:
                self.assertIn(remark, self.history(*action, status=status).stderr)
        self.assertIn("history after", self.history("check", status=1).stderr)

        shutil.rmtree(files[0].parent)
        self.assertIn("it was deleted", self.history("incidents", status=2).stderr)
        self.cluster.start()
        self.assertRegex(self.history("incidents").stderr, r"What precedes it was dropped[\s\S]*No incidents in the recorded parts")

    def test_full_file_system(self):
        if not (disk := self.on_small_disk()):
            return
        zk = self.connect(self.create())
        filler = self.fill(disk, 4 << 20)
        self.await_not_stored(zk)

        def has_no_quorum_after_write():
            with contextlib.suppress(KazooException, zk.handler.timeout_exception):
                zk.set_async("/", bytes(500_000)).get(timeout=2)
            return self.cluster.states().count("crashed") >= 2

        require(has_no_quorum_after_write, "two servers have run out of space")
        effect = self.await_effect("no-quorum", lambda each: has_cause(each, "disk-full"))
        self.assertRegex(self.cluster("status").stdout, r"History: +not stored[\s\S]*Incidents:")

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
        filler = self.fill(disk, 12 << 20)
        self.await_not_stored(zk)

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
