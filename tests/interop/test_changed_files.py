"""Tests the checkers when an operator changes a server's files outside Quorumscope, and the repairs that the guide recommends."""

import json
import os
import pathlib
import random
import re
import shutil
import signal

from harness import PROTOCOL, Cluster, free_block, main, require
from history_queries import HistoryQueries
from kazoo_clients import client, fresh, stop, write
from named_cluster import ClusterCase

CHANGED = "were changed outside Quorumscope"
LOST = "Acknowledged writes were lost"
SERVERS = (1, 2, 3)


class ChangedFiles(ClusterCase):
    ARGUMENTS = ()

    def setUp(self):
        super().setUp()
        self.address = self.create(*self.ARGUMENTS)
        self.paths = []
        self.write()

    def data(self, server):
        return pathlib.Path(self.cluster.directory, str(server), "data", "version-2")

    def follower(self):
        return self.cluster.leader()["id"] % 3 + 1

    def write(self):
        self.paths.append("/n%d" % len(self.paths))
        zk = client(self.address)
        write(zk, self.paths[-1], b"")
        stop(zk)

    def elect_again(self):
        self.cluster.ok("restart", self.cluster.leader()["id"])
        self.write()

    def back_up(self, server):
        self.cluster.ok("stop", server)
        backup = shutil.copytree(self.data(server), os.path.join(self.home, "backup-%d" % server))
        self.cluster.ok("start", server)
        return backup

    def restore(self, server, backup):
        shutil.rmtree(self.data(server))
        shutil.copytree(backup, self.data(server))

    def assert_nothing_lost(self, server):
        """Also makes the server take part in an election, in which the checkers examine its promises."""
        self.cluster.ok("start")
        zk = client("127.0.0.1:%d" % (self.port + server - 1))
        self.assertEqual([path for path in self.paths if not fresh(zk).exists(path)], [])
        stop(zk)
        self.assert_no_violation()
        self.elect_again()
        self.cluster.ok("stop")
        self.assert_no_violation()

    def assert_no_violation(self):
        self.assertEqual([line for line in self.cluster.ok("logs").splitlines() if "violated" in line], [])

    def test_deleted_directory(self):
        self.elect_again()
        server = self.follower()
        self.cluster.ok("stop", server)
        shutil.rmtree(self.data(server))
        self.assert_nothing_lost(server)
        self.assertEqual(self.cluster.ok("logs").count("server %d %s" % (server, CHANGED)), 1)

    def test_status_shows_the_zxid_of_a_repaired_server(self):
        self.cluster.ok("stop")
        self.cluster.start()
        server = self.follower()
        self.cluster.ok("stop", server)
        shutil.rmtree(self.data(server))
        self.cluster.ok("start", server)
        require(lambda: self.cluster.servers()[server - 1]["lastZxid"] != "0x0", "the status has the server's zxid")

    def test_directory_deleted_while_running(self):
        server = self.follower()
        self.cluster.ok("exec", "freeze %d" % server)
        shutil.rmtree(self.data(server))
        self.cluster.ok("exec", "kill %d" % server)
        self.assert_nothing_lost(server)

    def test_directory_deleted_while_the_cluster_is_stopped(self):
        self.cluster.ok("stop")
        shutil.rmtree(self.data(1))
        self.cluster.start()
        self.assert_nothing_lost(1)

    def test_older_files(self):
        server = self.follower()
        backup = self.back_up(server)
        self.write()
        self.elect_again()
        self.cluster.ok("stop", server)
        self.restore(server, backup)
        self.assert_nothing_lost(server)

    def test_deleted_log_file(self):
        """Only ZAB has several log files. The other protocols refuse to start without theirs."""
        server = self.follower()
        self.cluster.ok("restart", server)
        self.write()
        self.cluster.ok("stop", server)
        max(self.data(server).glob("log.*"), key=os.path.getmtime).unlink()
        if self.cluster("start", server).returncode != 0:
            shutil.rmtree(self.data(server))
        self.assert_nothing_lost(server)

    def test_log_file_deleted_while_running(self):
        server = self.follower()
        require(lambda: list(self.data(server).glob("log.*")), "the server has a log")
        for log in self.data(server).glob("log.*"):
            log.unlink()
        self.write()
        self.cluster.ok("stop", server)
        if self.cluster("start", server).returncode != 0:
            shutil.rmtree(self.data(server))
        self.assert_nothing_lost(server)

    def test_directory_of_the_leader(self):
        """Only ZAB accepts the data of another member."""
        leader, server = self.cluster.leader()["id"], self.follower()
        self.cluster.ok("stop", server)
        self.write()
        self.restore(server, self.data(leader))
        if PROTOCOL != "zab":
            self.refused(1, "the data belongs to server", "start", server)
            shutil.rmtree(self.data(server))
        self.assert_nothing_lost(server)

    def test_directory_of_another_ensemble(self):
        other = Cluster(self.home, "other")
        self.addCleanup(other, "stop")
        other.ok("create", "--port", free_block(3, self.port + 20), "--protocol", PROTOCOL, "--start", "--owner", os.getpid())
        for number in range(3):  # The foreign log is the longer one.
            self.znode("create", "/foreign%d" % number, cluster=other)
        other.ok("stop")
        server = self.follower()
        self.cluster.ok("stop", server)
        self.restore(server, os.path.join(other.directory, str(server), "data", "version-2"))
        self.cluster.ok("exec", "restart %d" % server)
        require(lambda: "different ensemble" in self.cluster.ok("logs") or "another ensemble" in self.cluster.ok("logs"),
                "the data is refused")
        self.write()
        self.cluster.ok("stop", server)
        shutil.rmtree(self.data(server))
        self.assert_nothing_lost(server)

    def test_lost_acknowledged_write_is_a_violation(self):
        backups = {server: self.back_up(server) for server in (1, 2, 3)}
        self.write()
        for server, backup in backups.items():
            self.cluster.ok("stop", server)
            self.restore(server, backup)
        self.cluster.ok("start")
        self.write()
        require(lambda: self.cluster("status").returncode == 3, "status reports a violation")

    def test_crash_is_not_blamed_on_the_operator(self):
        for command in "kill leader", "stop follower":
            self.cluster.ok("exec", command)
            self.cluster.ok("start")
        server = self.follower()
        self.cluster.ok("stop", server)
        self.cluster.ok("exec", "disk %d wipe" % server)
        self.assert_nothing_lost(server)
        self.assertNotIn(CHANGED, self.cluster.ok("logs"))

    def test_missing_configuration_and_id(self):
        self.cluster.ok("stop")
        server = self.data(2).parents[1]
        shutil.rmtree(server)
        self.refused(1, "serving without this server", "start", "--owner", os.getpid())
        (server / "data").mkdir(parents=True, exist_ok=True)
        (server / "data" / "myid").write_text("2\n")
        text = (server.parent / "1" / "zoo.cfg").read_text().replace("/1/data", "/2/data")
        (server / "zoo.cfg").write_text(re.sub(r"clientPort=\d+", "clientPort=%d" % (self.port + 1), text))
        self.assert_nothing_lost(2)


class DataLoss(HistoryQueries, ClusterCase):
    """Changes the data of a stopped cluster. A loss must be reported exactly if an acknowledged write is gone."""

    ARGUMENTS = ()
    ROUNDS = 12

    def begin(self, *arguments):
        self.address = self.create(*self.ARGUMENTS, *arguments)
        self.write("/first")

    def write(self, path):
        zk = client(self.address)
        self.zxid = hex(zk.create(path, path.encode(), include_data=True)[1].czxid)
        stop(zk)

    def znodes(self):
        zk = client(self.address)
        names = set(fresh(zk).get_children("/"))
        stop(zk)
        return names

    def data(self, server):
        return pathlib.Path(self.cluster.directory, str(server), "data", "version-2")

    def wipe(self, *servers):
        for server in servers:
            shutil.rmtree(self.data(server))

    def back_up(self):
        """Returns a function that copies the current files of all servers back."""
        files = {file: file.read_bytes() for server in SERVERS for file in self.data(server).iterdir()}

        def restore():
            self.wipe(*SERVERS)
            for file, content in files.items():
                file.parent.mkdir(mode=0o700, exist_ok=True)
                file.write_bytes(content)

        return restore

    def kill_everything(self):
        progress = pathlib.Path(self.cluster.directory, "progress.json")
        require(lambda: '"%s"' % self.zxid in progress.read_text(), "the daemon has seen the last write")
        servers = [server["pid"] for server in json.loads(self.cluster("status", "--json").stdout)["servers"]]
        os.kill(self.cluster.daemon(), signal.SIGKILL)  # The kernel then kills the servers.
        require(lambda: all(map(has_exited, servers)) and "crashed" in self.cluster.ok("list"), "all have exited")

    def start_reports_loss(self, exit_code=0):
        """Starts the cluster, and returns whether it reports a loss. All reports must agree."""
        started = self.cluster("start", "--owner", os.getpid())
        self.assertEqual(started.returncode, exit_code, started.stderr)
        is_lost = LOST in started.stderr

        status = self.cluster("status", "--json")
        self.assertEqual(status.returncode, 3 if is_lost else 0, status.stderr + self.cluster.ok("logs")[-3000:])
        self.assertEqual("dataLossIncident" in json.loads(status.stdout), is_lost)
        self.assertEqual(LOST in status.stderr, is_lost)
        return is_lost

    def test_deleted_data_is_reported_once_and_stays_in_the_history(self):
        self.begin()
        self.cluster.ok("stop")
        self.wipe(*SERVERS)
        self.assertTrue(self.start_reports_loss())

        self.assertRegex(self.cluster("status").stdout, r"Invariants: +violated[\s\S]*Incidents: .*" + LOST)
        self.assertIn("S-05", self.history("check", status=3).stdout)
        [loss] = self.effects("data-loss")
        self.assertEqual(loss["zxid"], self.zxid)
        self.assertIn("older backup", self.history("explain", loss["id"]).stdout)

        self.cluster.ok("stop")
        self.assertFalse(self.start_reports_loss())
        self.assertEqual(self.effects("data-loss"), [loss])

    def test_data_is_deleted_while_the_daemon_runs(self):
        self.begin()
        for _ in range(3):  # The epoch must be higher than that of the first leader after the loss.
            self.cluster.ok("restart")
        self.cluster.ok("exec", "stop all")
        self.wipe(*SERVERS)
        self.cluster("start")

        self.assertEqual(self.await_effect("data-loss")["zxid"], self.zxid)
        self.assertEqual(self.cluster("status").returncode, 3)
        require(lambda: all(incident["end"] for incident in self.listed("incidents")), "the outage has ended")

    def test_write_that_reuses_a_lost_zxid_is_no_second_loss(self):
        self.begin()
        self.cluster.ok("stop")
        restore = self.back_up()
        self.cluster.start()
        self.write("/lost")
        self.cluster.ok("restart")
        self.cluster.ok("exec", "stop all")
        restore()
        self.cluster("start")
        self.await_effect("data-loss")

        self.write("/after")
        self.cluster.ok("stop")
        self.assertFalse(self.start_reports_loss())

    def test_majority_starts_without_the_only_server_that_has_the_data(self):
        self.begin()
        self.cluster.ok("stop")
        self.wipe(1, 2)
        self.data(3).with_name("myid").unlink()
        self.assertTrue(self.start_reports_loss(exit_code=1))

    def test_truncated_logs(self):
        self.begin()
        self.write("/torn-write")
        self.cluster.ok("stop")
        for file in [file for server in SERVERS for file in self.data(server).iterdir()]:
            content = file.read_bytes()
            if b"/torn-write" in content:
                file.write_bytes(content[: content.index(b"/torn-write")])
        self.assertTrue(self.start_reports_loss())
        self.assertEqual(self.znodes(), {"first", "zookeeper"})

    def test_history_that_has_reached_the_same_zxid_by_other_writes(self):
        self.begin()
        self.write("/second")
        self.cluster.ok("stop")
        restore = self.back_up()
        self.wipe(*SERVERS)
        self.assertTrue(self.start_reports_loss())

        self.write("/other")
        self.cluster.ok("stop")
        restore()
        self.assertTrue(self.start_reports_loss())

    def test_without_a_history(self):
        self.begin("--history-size", 0)
        self.kill_everything()
        self.wipe(*SERVERS)
        self.assertTrue(self.start_reports_loss())

    def test_earlier_release_has_left_only_a_history(self):
        self.begin("--set", "snapCount=4")
        for _ in range(6):  # The sessions push the write into a snapshot.
            self.znodes()
        for is_wiped in False, True:
            self.cluster.ok("stop")
            pathlib.Path(self.cluster.directory, "progress.json").unlink(missing_ok=True)
            self.wipe(*SERVERS if is_wiped else ())
            self.assertEqual(self.start_reports_loss(), is_wiped)

    def test_sessions_and_failed_writes_are_no_data(self):
        self.begin()
        self.cluster.ok("stop")
        restore = self.back_up()
        self.cluster.start()
        self.assertNotEqual(self.cluster.znode("create", "/first").returncode, 0)
        self.cluster.ok("stop")
        restore()
        self.assertFalse(self.start_reports_loss())

    def test_random_changes(self):
        """The truth is whether a znode has disappeared."""
        chance = random.Random(5)
        self.begin()
        backups = []
        for number in range(self.ROUNDS):
            writes = chance.random() < 0.7
            if writes:
                self.write("/n%d" % number)
            before = self.znodes()
            if writes and chance.random() < 0.5:
                self.kill_everything()
            else:
                self.cluster.ok("stop")

            change = chance.choice(["none", "wipe one", "wipe all", "restore", "restore"])
            backups.append(self.back_up())
            if change == "restore":
                chance.choice(backups)()
            elif change != "none":
                self.wipe(*SERVERS if change == "wipe all" else [chance.choice(SERVERS)])

            is_reported = self.start_reports_loss()
            self.assertEqual(is_reported, bool(before - self.znodes()), (number, change))
            if is_reported or change == "wipe all":
                backups.clear()


def has_exited(pid):
    """A process that has exited has no executable, even before it has been reaped."""
    return not os.path.exists("/proc/%d/exe" % pid)


if __name__ == "__main__":
    main()
