"""Tests quorumscope-replica with a request log: failover under unmodified recipes, catching up, and the refusal
of foreign data and foreign peers. Run it with QS_PROTOCOL=multipaxos or raft."""

import os
import queue
import re
import select
import shutil
import subprocess
import threading
import unittest

from curator import java, javac
from harness import DEADLINE, PROTOCOL, main, require
from kazoo_clients import client, fresh, stop, wait_for_quorum, write
from servers import Servers, tree_of

HERE = os.path.dirname(os.path.abspath(__file__))
SUFFIX, OTHER = (".raft", "multipaxos") if PROTOCOL == "raft" else (".paxos", "raft")


class RequestLog(unittest.TestCase):
    def connect(self, hosts):
        zk = client(hosts)
        self.addCleanup(stop, zk)
        return zk

    def assert_same_trees(self, servers):
        servers.serving()
        trees = []
        for each in servers.processes:
            zk = self.connect(servers.hosts(each))
            trees.append(tree_of(fresh(zk)))
        self.assertTrue(all(tree == trees[0] for tree in trees))

    def assert_refuses_to_start(self, servers, server, reason):
        folder = os.path.join(servers.data(server), "version-2")
        sizes = {entry.name: entry.stat().st_size for entry in os.scandir(folder)}
        servers.start(server)
        self.assertEqual(servers.processes.pop(server).wait(DEADLINE), 2)
        self.assertIn(reason, servers.log(server).splitlines()[-1])
        self.assertEqual({entry.name: entry.stat().st_size for entry in os.scandir(folder)}, sizes)

    def test_kazoo_election_survives_leader_crashes(self):
        with Servers("ooo") as servers:
            servers.start()
            servers.serving()
            elected, resign = queue.Queue(), threading.Semaphore(0)
            zk = self.connect(servers.hosts())
            for name in "ann", "bob":
                election = self.connect(servers.hosts()).Election("/election", name)
                threading.Thread(target=election.run, args=(lambda name=name: (elected.put(name), resign.acquire()),),
                                 daemon=True).start()
                require(lambda: name in zk.Election("/election").contenders(), name + " is a candidate")
            self.assertEqual(elected.get(timeout=DEADLINE), "ann")
            for _ in range(3):
                leader = servers.leader()
                servers.kill(leader)
                wait_for_quorum(zk)
                servers.start(leader)
                servers.serving()
            self.assertEqual(zk.Election("/election").contenders(), ["ann", "bob"])
            self.assertTrue(elected.empty())
            resign.release()
            self.assertEqual(elected.get(timeout=DEADLINE), "bob")
            resign.release()
            require(lambda: not zk.get_children("/election"), "both candidates have resigned")
            self.doCleanups()

    def test_curator_lock_survives_leader_crash(self):
        with Servers("ooo") as servers:
            servers.start()
            subprocess.run(javac(servers.folder, os.path.join(HERE, "LockHolder.java")), check=True)
            leader = servers.leader()
            zk = self.connect(servers.hosts())

            def contend(count):
                program = subprocess.Popen(java(servers.folder, "LockHolder", servers.hosts()), stdin=subprocess.PIPE,
                                           stdout=subprocess.PIPE, text=True, bufsize=1)
                self.addCleanup(program.kill)
                require(lambda: zk.exists("/lock") and len(zk.get_children("/lock")) == count, "the client is queued")
                return program

            holder, waiter = contend(1), contend(2)
            self.assertEqual(holder.stdout.readline(), "acquired\n")
            servers.kill(leader)
            wait_for_quorum(zk)
            holder.stdin.write("\n")
            self.assertEqual(holder.stdout.readline(), "held\n")
            self.assertEqual(select.select([waiter.stdout], [], [], 0)[0], [])
            holder.communicate(timeout=DEADLINE)
            self.assertEqual(waiter.communicate("\n", DEADLINE)[0], "acquired\nheld\n")
            self.doCleanups()

    def test_follower_keeps_its_clients_during_failover(self):
        with Servers("ooo") as servers:
            servers.start()
            leader = servers.leader()
            zk = self.connect(servers.hosts(leader % 3 + 1))
            states = []
            zk.add_listener(states.append)
            pending = [zk.create_async("/n-", sequence=True) for _ in range(500)]
            servers.kill(leader)
            self.assertEqual([each.get(DEADLINE) for each in pending], ["/n-%010d" % n for n in range(500)])
            self.assertEqual(states, [])
            self.doCleanups()

    def test_replicas_catch_up_from_snapshot_and_restart_from_disk(self):
        with Servers("oooo", "snapCount=100\ncommitLogCount=10", observers=[4]) as servers:
            servers.start(1, 2)
            zk = self.connect(servers.hosts())
            for each in [zk.create_async("/n-", bytes(5000), sequence=True) for _ in range(350)]:
                each.get(DEADLINE)
            servers.start(3, 4)
            self.assert_same_trees(servers)
            self.assertEqual(servers.mode(4), "observer")
            self.doCleanups()
            for each in servers.ids:
                servers.kill(each)
            servers.start(2, 3, 4)
            self.assert_same_trees(servers)
            self.assertEqual(len(self.connect(servers.hosts(3)).get_children("/")), 351)
            self.doCleanups()

    def test_restart_does_not_propose_the_log_again(self):
        """Server 1 has to fetch entries, which interrupts the sequence of its own votes."""
        unapplied = 1000 if PROTOCOL == "raft" else 0  # Raft keeps that many entries for other servers.
        # With a sanitizer on a busy machine, the burst can delay heartbeats by more than the default of 2 s.
        with Servers("ooo", "syncLimit=20") as servers:
            servers.start(2, 3)
            zk = self.connect(servers.hosts())
            for count in 100, 2000, 1:
                for each in [zk.create_async("/n-", sequence=True) for _ in range(count)]:
                    each.get(DEADLINE)
                if 1 not in servers.processes:
                    servers.start(1)
                    servers.serving()
                # Two servers can commit while the third lags. A server stores its progress with its next vote.
                for each in servers.ids:
                    fresh(self.connect(servers.hosts(each)))
            self.doCleanups()
            for each in servers.ids:
                servers.terminate(each)
            for each in servers.ids:
                offset = len(servers.log(each))
                servers.start(each)
                found = require(lambda: re.search(r"last executed (?:slot|index) (\d+)", servers.log(each)[offset:]), "it starts")
                self.assertGreater(int(found[1]), 1500 - unapplied)
                servers.kill(each)

    def test_leader_resends_proposals_to_restarted_follower(self):
        """The write needs the vote of a server that was killed while the ACCEPT was in its socket buffer."""
        with Servers("ooo", "syncLimit=200") as servers:
            servers.start(1, 2)
            leader = servers.leader()
            zk = self.connect(servers.hosts(leader))
            servers.freeze(3 - leader)
            pending = zk.create_async("/a", b"in flight")
            require(lambda: servers.logged(leader, b"in flight"), "the leader has proposed the write")
            servers.kill(3 - leader)
            servers.start(3 - leader)
            self.assertEqual(pending.get(DEADLINE), "/a")
            self.doCleanups()

    def test_refuses_corrupt_and_foreign_data(self):
        with Servers("ooo") as servers:
            servers.start()
            write(self.connect(servers.hosts()), "/a", b"acknowledged")
            self.assert_same_trees(servers)
            self.doCleanups()
            for each in servers.ids:
                servers.terminate(each)
            servers.extra_settings[1] = ["consensus=zab"]
            self.assert_refuses_to_start(servers, 1, "consensus=" + PROTOCOL)
            servers.extra_settings[1] = ["consensus=" + OTHER]
            self.assert_refuses_to_start(servers, 1, "this is %s data" % ("Raft" if PROTOCOL == "raft" else "Multi-Paxos"))
            servers.wipe(3)
            shutil.copytree(os.path.join(servers.data(2), "version-2"), os.path.join(servers.data(3), "version-2"))
            self.assert_refuses_to_start(servers, 3, "the data belongs to server 2")
            with open(os.path.join(servers.data(2), "version-2", "log" + SUFFIX), "r+b") as log:
                log.seek(30)
                log.write(b"?")
            self.assert_refuses_to_start(servers, 2, "log" + SUFFIX)

    def test_refuses_zab_members_and_zab_data(self):
        for kinds in "ooo", "aoo":
            with self.subTest(kinds), Servers(kinds) as servers:
                servers.extra_settings[1] = ["consensus=zab"]
                servers.start()
                write(self.connect(servers.hosts(2, 3)), "/a", b"")
                require(lambda: "runs ZAB" in servers.log(2), "server 2 logs the reason")
                self.assertIsNone(servers.mode(1))
                self.doCleanups()
                servers.kill(1)
                servers.kinds[1], servers.extra_settings[1] = "o", []
                self.assert_refuses_to_start(servers, 1, "this is ZAB data")

    def test_refuses_member_of_another_ensemble(self):
        with Servers("ooo") as others, Servers("ooo") as servers:
            for ensemble in others, servers:  # Both use the same ports.
                ensemble.start()
                snapshot = os.path.join(ensemble.data(1), "version-2", "snapshot" + SUFFIX)
                require(lambda: os.path.exists(snapshot), "server 1 has saved the ensemble ID")
                ensemble.serving()
                for each in others.ids if ensemble is others else [1]:
                    ensemble.terminate(each)
            servers.wipe(1)
            shutil.copytree(os.path.join(others.data(1), "version-2"), os.path.join(servers.data(1), "version-2"))
            servers.start(1)
            require(lambda: "different ensemble" in servers.log(1), "server 1 logs the reason")
            self.assertIsNone(servers.mode(1))


if __name__ == "__main__":
    main()
