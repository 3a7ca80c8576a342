"""Replays the logged inputs of server processes in the simulator, which must produce the same effects, byte for
byte. The runs are recorded anew each time and contain load, elections, kills, a wiped disk and
synchronisations by DIFF and SNAP. Replaying one in a deliberately broken engine must show a difference."""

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
    def plays_again(self, servers):
        """Replays all logs, one for each start of a server. Returns the number of inputs; fails at the first different
        effect."""
        logs = sorted(glob.glob(os.path.join(servers.folder, "*.inputs")))
        self.assertEqual(len(logs), servers.starts)
        total = 0
        for log in logs:
            code, said = replay(log)
            self.assertEqual(code, 0, said)
            total += int(re.search(r"ok: server \d+, (\d+) inputs with the same effects", said).group(1))
        return total

    def load(self, zk, path):
        zk.create(path, b"1")
        asked = [zk.create_async(path + "/n-", bytes(50), ephemeral=i % 3 == 0, sequence=True) for i in range(300)]
        for each in asked:
            each.get(30)
        zk.exists(path, watch=lambda event: None)
        zk.set(path, b"2")
        transaction = zk.transaction()
        transaction.create(path + "/t")
        transaction.check(path, 7)
        transaction.commit()
        zk.get_children(path)
        zk.sync(path)

    def test_an_ensemble_with_all_that_happens_to_it(self):
        with Servers("ooo", settings="snapCount=200", inputs=True) as servers:
            servers.start()
            servers.serving()
            zk = client(servers.hosts(), timeout=4.0)
            self.load(zk, "/a")
            leader = servers.leader()
            servers.kill(leader)
            require(lambda: servers.leader() != leader, "another leads")
            self.load(zk, "/b")
            servers.start(leader)
            servers.serving(leader)  # synchronised with a DIFF
            follower = next(each for each in servers.processes if servers.fact(each, "Mode") == "follower")
            servers.kill(follower)
            servers.wipe(follower)
            self.load(zk, "/c")
            self.load(zk, "/d")
            servers.start(follower)
            servers.serving(follower)  # synchronised with a SNAP
            self.load(zk, "/e")
            stop(zk)
            for server in list(servers.processes):
                self.assertEqual(servers.end(server), 0)
            # Each write causes at least a proposal, an ack and a commit at some server.
            self.assertGreater(self.plays_again(servers), 4500)

    def test_writes_that_take_turns(self):
        with Servers("oooo", observers=[4], inputs=True) as servers:
            servers.start()
            servers.serving()
            heard, due = long_writes([servers.port(each) for each in servers.ids])
            self.assertEqual(heard, {due})
            for server in servers.ids:
                self.assertEqual(servers.end(server), 0)
            self.plays_again(servers)

    def test_a_server_alone_and_a_broken_engine(self):
        with Servers("o", inputs=True) as servers:
            servers.start()
            servers.serving()
            zk = client(servers.hosts())
            self.load(zk, "/a")
            stop(zk)
            servers.kill(1)  # the log holds all inputs up to the kill
            self.assertGreater(self.plays_again(servers), 20)
            log = glob.glob(os.path.join(servers.folder, "*.inputs"))[0]
            code, said = replay(log, "--mutant", "AnswersEarlierZxid", program=MUTANTS)
            self.assertEqual(code, 3, said)
            self.assertRegex(said, r"step \d+, at .*: upon persist \d+ being durable it now .*answers \d+ bytes")


if __name__ == "__main__":
    main()
