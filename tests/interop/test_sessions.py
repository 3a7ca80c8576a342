"""Tests that a healthy client keeps its session when a disk stalls, or when a server reads a connect request late."""

import contextlib
import ctypes
import os
import socket
import struct
import unittest

import wire
from harness import main, require
from kazoo_clients import client, fresh, stop
from servers import Servers

from kazoo.client import KazooState

LIBC = ctypes.CDLL(None)
PTRACE_DETACH, PTRACE_SEIZE, PTRACE_INTERRUPT = 17, 0x4206, 0x4207
WAIT_FOR_THREADS = 0x40000000  # __WALL
CREATE = 1
TIMEOUT_MS = 4000
# No server times out during a test, however busy the machine is.
SETTINGS = "syncLimit=240\ninitLimit=240"


@contextlib.contextmanager
def stalled_disk(process):
    """Suspends all threads of a server except its event loop. `disk slow` would need a supervisor."""
    threads = [int(each) for each in os.listdir("/proc/%d/task" % process.pid) if int(each) != process.pid]
    for thread in threads:
        assert LIBC.ptrace(PTRACE_SEIZE, thread, None, None) == 0
        assert LIBC.ptrace(PTRACE_INTERRUPT, thread, None, None) == 0
        os.waitpid(thread, WAIT_FOR_THREADS)
    try:
        yield
    finally:
        for thread in threads:
            LIBC.ptrace(PTRACE_DETACH, thread, None, None)


class Sessions(unittest.TestCase):
    def setUp(self):
        self.servers = self.enterContext(Servers("ooo", SETTINGS))
        self.servers.start()
        self.servers.serving()
        self.leader = self.servers.leader()
        self.follower, self.other = (each for each in self.servers.ids if each != self.leader)

    def connect(self, server, timeout=10.0):
        zk = client(self.servers.hosts(server), timeout)
        self.addCleanup(stop, zk)
        return zk

    def test_expiry_is_logged_without_supervisor(self):
        silent = wire.Session(self.servers.port(self.follower), 1000)
        self.addCleanup(silent.link.close)
        line = "session %#x has expired: client 127.0.0.1:%d, last contact" % (silent.id, silent.link.getsockname()[1])
        require(lambda: line in self.servers.log(self.follower), "the client's server logs the expiry")
        self.assertIn("expiring session %#x" % silent.id, self.servers.log(self.leader))

    def test_lock_survives_stalled_disk_of_follower(self):
        witness = self.connect(self.leader)
        holder = self.connect(self.follower, TIMEOUT_MS / 1000)
        states = []
        holder.add_listener(states.append)
        holder.create("/lock", ephemeral=True)
        require(lambda: self.servers.logged(self.follower, b"/lock"), "the follower has written the lock")
        self.assertIsNotNone(fresh(holder).exists("/lock"))

        with stalled_disk(self.servers.processes[self.follower]):
            # This session is silent and has a longer timeout, so its expiry shows that the stall has been long enough.
            silent = wire.Session(self.servers.port(self.leader), 2 * TIMEOUT_MS)
            self.addCleanup(silent.link.close)
            silent.ask("create", CREATE, wire.create("/silent", flags=wire.EPHEMERAL))
            self.assertIsNotNone(witness.exists("/silent"))
            require(lambda: not witness.exists("/silent"), "the silent session expires")

            self.assertIsNotNone(witness.exists("/lock"))
            holder.retry(holder.set, "/lock", b"written during the stall")
            self.assertFalse(self.servers.logged(self.follower, b"written during the stall"))
        self.assertNotIn(KazooState.LOST, states)

    def test_abandoned_connect_request_does_not_take_session(self):
        zk = self.connect(self.other)
        session, password = zk.client_id
        request = struct.pack(">iqiq", 0, 0, 10000, session) + wire.text(password) + b"\0"

        self.servers.freeze(self.follower)
        with socket.create_connection(("127.0.0.1", self.servers.port(self.follower))) as abandoned:
            abandoned.sendall(wire.text(request))
        self.servers.thaw(self.follower)
        self.connect(self.follower).create("/after")  # The server has read the earlier connection by now.

        self.assertEqual(zk.create("/mine"), "/mine")


if __name__ == "__main__":
    main()
