"""Runs a program built on the C client (libzookeeper_mt) against the simulator and against a local cluster."""

import os
import shutil
import subprocess
import sys
import tempfile
import unittest

from harness import Headless, run_with_leader_crash, main
from kazoo_clients import client, stop

SOURCE = os.path.join(os.path.dirname(os.path.abspath(__file__)), "program.c")
HEADER = "/usr/include/zookeeper/zookeeper.h"
if shutil.which("cc") is None or not os.path.exists(HEADER):
    sys.exit("a C compiler or %s is missing: apt-get install gcc libzookeeper-mt-dev" % HEADER)


class CClient(unittest.TestCase):
    def setUp(self):
        self.folder = tempfile.mkdtemp(prefix="c-client-")
        self.addCleanup(shutil.rmtree, self.folder, True)
        self.program = os.path.join(self.folder, "program")
        subprocess.run(["cc", "-std=gnu11", "-Wall", "-Wextra", "-Werror", "-DTHREADED", "-o", self.program, SOURCE,
                        "-lzookeeper_mt", "-lpthread"], check=True)

    def assert_writes_persist(self, ensemble):
        run_with_leader_crash(self, [self.program], ensemble)
        zk = client(ensemble.servers)
        self.assertEqual(zk.get("/c")[0], b"after")
        self.assertEqual(zk.get_children("/c"), ["s-0000000000"])  # the ephemeral was deleted with its session
        stop(zk)

    def test_writes_survive_leader_crash_in_simulator(self):
        with Headless() as ensemble:
            self.assert_writes_persist(ensemble)

    def test_writes_survive_leader_crash_in_local_cluster(self):
        with Headless(backend="local") as local:
            local.serving()
            self.assert_writes_persist(local)


if __name__ == "__main__":
    main()
