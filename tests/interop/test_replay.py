"""Replays the recorded inputs of server processes in the simulator, which must produce byte-identical effects. Each
test records a new run. The runs cover load, elections, kills, a wiped disk, and DIFF and SNAP synchronization. A replay
against a mutant must diverge."""

import glob
import os
import re
import subprocess
import unittest

from harness import PROGRAM, main, require
from kazoo_clients import client, stop
from long_writes import long_writes
from servers import Servers

BIN = os.path.dirname(PROGRAM)
MUTANTS = os.path.join(BIN, "../../mutants/bin/quorumscope-sim-mutants")


def replay(log, *arguments, program="quorumscope-sim"):
    """Replays a log. Returns (exit status, output)."""
    done = subprocess.run([os.path.join(BIN, program), "replay", log, *arguments], capture_output=True, text=True,
                          timeout=120, check=False)
    return done.returncode, done.stdout + done.stderr


class Replay(unittest.TestCase):
    def replay_all(self, servers):
        """Replays all logs, one per server start, and returns the number of inputs. Fails if any effect differs."""
        logs = sorted(glob.glob(os.path.join(servers.folder, "*.inputs")))
        self.assertEqual(len(logs), servers.starts)
        total = 0
        for log in logs:
            code, output = replay(log)
            self.assertEqual(code, 0, output)
            total += int(re.search(r"ok: server \d+, (\d+) inputs replayed with identical effects", output).group(1))
        return total

    def load(self, zk, path):
        zk.create(path, b"1")
        pending = [zk.create_async(path + "/n-", bytes(50), ephemeral=i % 3 == 0, sequence=True) for i in range(300)]
        for each in pending:
            each.get(30)
        zk.exists(path, watch=lambda event: None)
        zk.set(path, b"2")
        transaction = zk.transaction()
        transaction.create(path + "/t")
        transaction.check(path, 7)
        transaction.commit()
        zk.get_children(path)
        zk.sync(path)

    def test_ensemble_with_faults_replays_identically(self):
        with Servers("ooo", settings="snapCount=200", inputs=True) as servers:
            servers.start()
            servers.serving()
            zk = client(servers.hosts(), timeout=4.0)
            self.load(zk, "/a")
            leader = servers.leader()
            servers.kill(leader)
            require(lambda: servers.leader() != leader, "another server becomes the leader")
            self.load(zk, "/b")
            servers.start(leader)
            servers.serving(leader)  # synchronized with a DIFF
            follower = next(each for each in servers.processes if servers.srvr_field(each, "Mode") == "follower")
            servers.kill(follower)
            servers.wipe(follower)
            self.load(zk, "/c")
            self.load(zk, "/d")
            servers.start(follower)
            servers.serving(follower)  # synchronized with a SNAP
            self.load(zk, "/e")
            stop(zk)
            for server in list(servers.processes):
                self.assertEqual(servers.terminate(server), 0)
            # Each write causes at least a proposal, an ack and a commit at some server.
            self.assertGreater(self.replay_all(servers), 4500)

    def test_time_sliced_writes_replay_identically(self):
        with Servers("oooo", observers=[4], inputs=True) as servers:
            servers.start()
            servers.serving()
            received, expected = long_writes([servers.port(each) for each in servers.ids])
            self.assertEqual(received, {expected})
            for server in servers.ids:
                self.assertEqual(servers.terminate(server), 0)
            self.replay_all(servers)

    def test_standalone_server_replays_and_mutant_diverges(self):
        with Servers("o", inputs=True) as servers:
            servers.start()
            servers.serving()
            zk = client(servers.hosts())
            self.load(zk, "/a")
            stop(zk)
            servers.kill(1)  # the log holds all inputs up to the kill
            self.assertGreater(self.replay_all(servers), 20)
            log = glob.glob(os.path.join(servers.folder, "*.inputs"))[0]
            code, output = replay(log, "--mutant", "AnswersEarlierZxid", program=MUTANTS)
            self.assertEqual(code, 3, output)
            self.assertRegex(output, r"step \d+ at .*: after persist \d+ becoming durable, "
                                   r"the replica now .*sends \d+ bytes to a client")


if __name__ == "__main__":
    main()
