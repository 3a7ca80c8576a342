"""The base class of the tests that run a named cluster of Apache ZooKeeper servers."""

import os
import pathlib
import re
import subprocess
import tempfile
import unittest

from harness import DEADLINE, PROGRAM, Cluster, four_letter_word, free_block
from kazoo_clients import client, stop

# Shortens the startup of a JVM.
os.environ.setdefault("SERVER_JVMFLAGS", "-XX:+UseSerialGC -XX:TieredStopAtLevel=1")


class ApacheCase(unittest.TestCase):
    def setUp(self):
        self.home = self.enterContext(tempfile.TemporaryDirectory(prefix="apache-"))
        self.cluster = Cluster(self.home, "real")
        self.addCleanup(self.cluster, "stop")
        self.port = free_block(7)

    def create(self, *arguments):
        self.address = self.cluster.ok("create", "--port", self.port, "--start", "--owner", os.getpid(), *arguments,
                                       "--apache")

    def client(self, server=None, timeout=10.0):
        zk = client("127.0.0.1:%d" % (self.port + server - 1) if server else self.address, timeout)
        self.addCleanup(stop, zk)
        return zk

    def execute(self, command):
        return self.cluster.ok("exec", command)

    def play(self, *statements):
        """Runs scenario statements, which must succeed. Their conditions read the same state as the views."""
        done = subprocess.run([PROGRAM, "run", "-", "--cluster", "real"], input="\n".join(statements) + "\n", text=True,
                              env=self.cluster.environment, capture_output=True, timeout=DEADLINE, check=False)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def inferred(self):
        """Returns the role and last zxid of each serving server, according to the trace."""
        return {each["id"]: (each["role"], each["lastZxid"]) for each in self.cluster.servers()
                if each["state"] == "serving"}

    def reported(self, server):
        """Returns the mode and zxid in the server's own response to srvr, or None if it is not serving."""
        response = four_letter_word(self.port + server - 1, "srvr", DEADLINE)
        found = re.search(r"Zxid: (\w+)\nMode: (\w+)", response)
        return found and (found[2], found[1])

    def log(self, server):
        return self.cluster.ok("logs", server)

    def processes(self):
        """Returns the program name of each server and proxy, by PID."""
        out = {}
        for entry in pathlib.Path("/proc").glob("[0-9]*"):
            try:
                arguments = (entry / "cmdline").read_bytes().decode(errors="replace").split("\0")
            except OSError:
                continue
            if any(each.startswith(self.home) and each.endswith("zoo.cfg") for each in arguments):
                out[int(entry.name)] = os.path.basename(arguments[0])
        return out
