"""Tests the client-related control commands that a server process accepts from its supervisor. An unmodified kazoo
client experiences a dropped connection, delayed responses and a partition."""

import os
import shutil
import socket
import struct
import subprocess
import tempfile
import time
import unittest

from harness import PROGRAM, free_block, main, require
from kazoo_clients import client, found, round_trip_time, stop

from kazoo.client import KazooState

# The positions of the commands in control::ControlCommand.
DROP_CLIENT = 4
SET_CLIENT_FAULT = 5


class ControlCommands(unittest.TestCase):
    def setUp(self):
        folder = tempfile.mkdtemp(prefix="control-")
        self.addCleanup(shutil.rmtree, folder, True)
        port = free_block(1)
        config = os.path.join(folder, "zoo.cfg")
        with open(config, "w", encoding="ascii") as file:
            file.write("dataDir=%s/data\nclientPort=%d\ntickTime=500\nadmin.enableServer=false\n" % (folder, port))
        self.channel, theirs = socket.socketpair()
        self.addCleanup(self.channel.close)
        server = subprocess.Popen([PROGRAM, config], pass_fds=[theirs.fileno()], stderr=subprocess.DEVNULL,
                                  env=dict(os.environ, QUORUMSCOPE_CONTROL_FD=str(theirs.fileno())))
        theirs.close()
        self.addCleanup(server.wait)
        self.addCleanup(server.kill)
        self.states = []
        self.zk = client("127.0.0.1:%d" % port, timeout=4.0, start=False)
        self.zk.add_listener(self.states.append)
        self.zk.start(timeout=30)
        self.addCleanup(stop, self.zk)
        self.zk.create("/mine", b"", ephemeral=True)
        self.session = self.zk.client_id[0]

    def send_command(self, kind, fields=b""):
        message = struct.pack("<Bq", kind, self.session) + fields
        self.channel.sendall(struct.pack(">I", len(message)) + message)

    def set_client_fault(self, is_cut=False, delay_us=0):
        self.send_command(SET_CLIENT_FAULT, struct.pack("<?q", is_cut, delay_us))

    def test_session_survives_dropped_connection(self):
        self.send_command(DROP_CLIENT)
        require(lambda: KazooState.SUSPENDED in self.states, "kazoo detects the connection loss", 10)
        require(lambda: found(self.zk, "/mine"), "the client reconnects and its ephemeral still exists", 10)
        self.assertEqual(self.zk.client_id[0], self.session)

    def test_delay_applies_in_both_directions(self):
        self.set_client_fault(delay_us=300000)
        require(lambda: round_trip_time(self.zk) > 0.55, "each direction takes 300 ms longer", 10)
        delayed = min(round_trip_time(self.zk) for _ in range(3))
        self.set_client_fault()
        require(lambda: round_trip_time(self.zk) < delayed / 3, "responses are no longer delayed")
        self.assertEqual(self.states, [KazooState.CONNECTED])

    def test_cut_client_learns_of_expiry_after_heal(self):
        """The cut also applies to new connections, so the client learns of the expiry only after the cut is healed."""
        self.set_client_fault(is_cut=True)
        require(lambda: KazooState.SUSPENDED in self.states, "kazoo's connection times out", 20)
        time.sleep(6)  # longer than the session timeout
        self.assertNotIn(KazooState.LOST, self.states)
        self.set_client_fault()
        require(lambda: KazooState.LOST in self.states, "kazoo learns that its session expired", 20)
        require(lambda: self.states[-1] == KazooState.CONNECTED, "the client has a new session", 20)
        self.assertIs(found(self.zk, "/mine"), False)


if __name__ == "__main__":
    main()
