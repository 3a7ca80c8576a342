"""Tests data directories that are used alternately by quorumscope-replica and Apache ZooKeeper. Neither server may lose
writes that the other has acknowledged."""

import os
import re
import subprocess
import unittest

from harness import DEADLINE, PROGRAM, free_block, main, require
from kazoo_clients import client, stop
from servers import Servers
from test_lost_writes import add, held, numbered, run_alone

DIVERGED = re.compile("this server's data (?:differs|has diverged) from the leader's")


def set_kind(servers, kind, *ids):
    for each in ids or servers.ids:
        servers.kinds[each] = kind


class Disks(unittest.TestCase):
    def startup_error(self, path):
        """Starts quorumscope-replica, expects startup to fail, and returns the error message."""
        done = subprocess.run([PROGRAM, path], capture_output=True, timeout=DEADLINE, check=False)
        self.assertEqual(done.returncode, 2)
        return done.stderr.decode().splitlines()[-1]

    def test_refuses_data_directory_in_use_by_apache(self):
        with Servers("a") as servers:
            servers.start()
            servers.serving()
            zk = client(servers.hosts())
            zk.create("/first", b"x")
            config = servers.config(1)
            other = os.path.join(servers.folder, "other.cfg")
            with open(config, encoding="ascii") as file:
                text = file.read().replace("clientPort=%d" % servers.port(1), "clientPort=%d" % free_block(1))
            with open(other, "w", encoding="ascii") as file:
                file.write(text)
            for path in (config, other):
                writes = [zk.create_async("/%s%d" % (os.path.basename(path), number), b"x" * 500)
                          for number in range(500)]
                self.assertRegex(self.startup_error(path),
                                 r"version-2/log\.[0-9a-f]+: file is open for writing "
                                 r"in another process \(PID %d\)$" % servers.processes[1].pid)
                for each in writes:
                    each.get(30)
            names = set(zk.get_children("/")) - {"zookeeper"}
            stop(zk)
            servers.kill(1)
            servers.start()
            servers.serving()
            self.assertEqual(len(names), 1001)
            self.assertEqual(held(servers, 1), names)

    def test_standalone_run_without_writes_preserves_member_data(self):
        """Runs quorumscope-replica standalone on an Apache member's data directory without writing. When the ensemble
        later migrates to quorumscope-replica, the directory must not be treated as standalone data."""
        with Servers("aaa") as servers:
            servers.start()
            servers.serving()
            add(servers, numbered("before", 5))
            follower = servers.follower()
            servers.terminate(follower)
            set_kind(servers, "o", follower)
            run_alone(servers, follower, [])
            add(servers, numbered("meanwhile", 20))
            set_kind(servers, "a", follower)
            servers.start(follower)
            servers.serving()
            leader = servers.leader()
            servers.terminate(leader)
            add(servers, numbered("later", 20))
            for each in list(servers.processes):
                servers.terminate(each)
            set_kind(servers, "o")
            servers.start(follower, leader)
            servers.serving()
            self.assertEqual(held(servers, follower),
                             set(numbered("before", 5) + numbered("meanwhile", 20) + numbered("later", 20)))

    def test_recovers_from_standalone_apache_writes(self):
        """The standalone server reuses zxids that the ensemble also assigns, so the histories diverge, as they would in
        an all-Apache ensemble. quorumscope-replica detects this, fetches the leader's data and backs up its own."""
        with Servers("ooo") as servers:
            servers.start()
            servers.serving()
            add(servers, numbered("before", 5))
            follower = servers.follower()
            servers.terminate(follower)
            set_kind(servers, "a", follower)
            run_alone(servers, follower, numbered("alone", 5))
            set_kind(servers, "o", follower)
            add(servers, numbered("meanwhile", 40))
            servers.start(follower)
            servers.serving()
            require(lambda: DIVERGED.search(servers.log(follower)), "server %d logs the divergence" % follower)
            for each in set(servers.ids) - {follower}:
                self.assertNotRegex(servers.log(each), DIVERGED)
            require(lambda: held(servers, follower) == set(numbered("before", 5) + numbered("meanwhile", 40)),
                    "server %d has converged" % follower)
            self.assertEqual(len(DIVERGED.findall(servers.log(follower))), 1)
            self.assertIn("ensembleId", os.listdir(os.path.join(servers.data(follower), "version-2.other")))

    def test_standalone_apache_data_is_backed_up_on_joining(self):
        for settings in ("", "snapCount=20"):
            with self.subTest(settings), Servers("aoo", settings) as servers:
                run_alone(servers, 1, numbered("old", 50))
                set_kind(servers, "o")
                servers.start(2, 3)
                servers.serving(2, 3)
                add(servers, numbered("new", 5))
                servers.start(1)
                servers.serving()
                require(lambda: held(servers, 1) == set(numbered("new", 5)), "server 1 has converged")
                backup = os.listdir(os.path.join(servers.data(1), "version-2.other"))
                self.assertTrue([name for name in backup if name.startswith("log.")])
                self.assertIn("version-2.other", servers.log(1))

    def test_refuses_to_start_without_previous_data_log_dir(self):
        with Servers("o") as servers:
            logs = os.path.join(servers.folder, "logs")
            servers.settings = "dataLogDir=" + logs
            servers.start()
            servers.serving()
            add(servers, numbered("n", 5))
            servers.terminate(1)
            servers.settings = ""
            self.assertIn("the transaction logs are missing. They were last in " + logs,
                          self.startup_error(servers.config(1)))
            servers.settings = "dataLogDir=" + logs
            servers.start()
            servers.serving()
            self.assertEqual(held(servers, 1), set(numbered("n", 5)))


if __name__ == "__main__":
    main()
