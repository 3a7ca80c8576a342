"""Tests the checkers when an operator changes a server's files outside Quorumscope, and the repairs that the guide recommends."""

import os
import pathlib
import re
import shutil

from harness import PROTOCOL, Cluster, free_block, main, require
from kazoo_clients import client, fresh, stop, write
from named_cluster import ClusterCase

CHANGED = "were changed outside Quorumscope"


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


if __name__ == "__main__":
    main()
