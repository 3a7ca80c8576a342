"""Data directories that quorumscope-replica and Apache ZooKeeper use in turn: neither costs the other one what it has
acknowledged."""

import os
import subprocess
import unittest

from harness import DEADLINE, PROGRAM, free_block, main, require
from kazoo_clients import client, stop
from servers import Servers
from test_lost_writes import add, held, numbered, run_alone


def change(servers, kind, *ids):
    for each in ids or servers.ids:
        servers.kinds[each] = kind


class Disks(unittest.TestCase):
    def refusal(self, path):
        """The error with which a start of ours ends."""
        done = subprocess.run([PROGRAM, path], capture_output=True, timeout=DEADLINE, check=False)
        self.assertEqual(done.returncode, 2)
        return done.stderr.decode().splitlines()[-1]

    def test_ours_is_tried_beside_a_server_of_apache(self):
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
                self.assertRegex(self.refusal(path), r"version-2/log\.[0-9a-f]+: is open in another process, "
                                                     "number %d$" % servers.processes[1].pid)
                for each in writes:
                    each.get(30)
            names = set(zk.get_children("/")) - {"zookeeper"}
            stop(zk)
            servers.kill(1)
            servers.start()
            servers.serving()
            self.assertEqual(len(names), 1001)
            self.assertEqual(held(servers, 1), names)

    def test_a_look_at_the_disk_of_apaches_member(self):
        """Later the ensemble moves to ours, which must not believe that the disk was last used alone."""
        with Servers("aaa") as servers:
            servers.start()
            servers.serving()
            add(servers, numbered("before", 5))
            follower = next(each for each in servers.ids if each != servers.leader())
            servers.end(follower)
            change(servers, "o", follower)
            run_alone(servers, follower, [])
            add(servers, numbered("meanwhile", 20))
            change(servers, "a", follower)
            servers.start(follower)
            servers.serving()
            leader = servers.leader()
            servers.end(leader)
            add(servers, numbered("later", 20))
            for each in list(servers.processes):
                servers.end(each)
            change(servers, "o")
            servers.start(follower, leader)
            servers.serving()
            self.assertEqual(held(servers, follower),
                             set(numbered("before", 5) + numbered("meanwhile", 20) + numbered("later", 20)))

    def test_apache_writes_alone_on_the_disk_of_our_member(self):
        """It uses zxids that the ensemble uses, too, so the histories mix, as they do in Apache's own ensembles. Our
        server notices, takes the leader's data, and keeps a copy of its own."""
        with Servers("ooo") as servers:
            servers.start()
            servers.serving()
            add(servers, numbered("before", 5))
            follower = next(each for each in servers.ids if each != servers.leader())
            servers.end(follower)
            change(servers, "a", follower)
            run_alone(servers, follower, numbered("alone", 5))
            change(servers, "o", follower)
            add(servers, numbered("meanwhile", 40))
            servers.start(follower)
            servers.serving()
            require(lambda: "holds other data than the leader" in servers.log(follower), "server %d says so" % follower)
            for each in set(servers.ids) - {follower}:
                self.assertNotIn("holds other data", servers.log(each))
            require(lambda: held(servers, follower) == set(numbered("before", 5) + numbered("meanwhile", 40)),
                    "server %d has what the others have" % follower)
            self.assertEqual(servers.log(follower).count("holds other data than the leader"), 1)
            self.assertIn("ensembleId", os.listdir(os.path.join(servers.data(follower), "version-2.other")))

    def test_a_standalone_server_of_apache_joins_an_ensemble(self):
        for settings in ("", "snapCount=20"):
            with self.subTest(settings), Servers("aoo", settings) as servers:
                run_alone(servers, 1, numbered("old", 50))
                change(servers, "o")
                servers.start(2, 3)
                servers.serving(2, 3)
                add(servers, numbered("new", 5))
                servers.start(1)
                servers.serving()
                require(lambda: held(servers, 1) == set(numbered("new", 5)), "server 1 has what the others have")
                kept = os.listdir(os.path.join(servers.data(1), "version-2.alone"))
                self.assertTrue([name for name in kept if name.startswith("log.")])
                self.assertIn("version-2.alone", servers.log(1))

    def test_zoo_cfg_lacks_the_directory_of_the_logs(self):
        with Servers("o") as servers:
            logs = os.path.join(servers.folder, "logs")
            servers.settings = "dataLogDir=" + logs
            servers.start()
            servers.serving()
            add(servers, numbered("n", 5))
            servers.end(1)
            servers.settings = ""
            self.assertIn("the logs are missing. They were in " + logs, self.refusal(servers.config(1)))
            servers.settings = "dataLogDir=" + logs
            servers.start()
            servers.serving()
            self.assertEqual(held(servers, 1), set(numbered("n", 5)))


if __name__ == "__main__":
    main()
