"""The base class of the tests that run a named cluster."""

import os
import tempfile
import unittest

from harness import PROTOCOL, Cluster, free_block


class ClusterCase(unittest.TestCase):
    def setUp(self):
        self.home = self.enterContext(tempfile.TemporaryDirectory(prefix="clusters-"))
        self.cluster = Cluster(self.home, "demo")
        self.addCleanup(self.cluster, "stop")
        self.port = free_block(7)

    def create(self, *arguments, cluster=None, **options):
        return (cluster or self.cluster).ok("create", "--port", self.port, "--protocol", PROTOCOL, "--start", "--owner",
                                            os.getpid(), *arguments, **options)

    def refused(self, status, reason, *arguments, cluster=None, **options):
        done = (cluster or self.cluster)(*arguments, **options)
        self.assertEqual((done.returncode, done.stdout), (status, ""), (arguments, done.stderr))
        self.assertIn(reason, done.stderr)

    def znode(self, *arguments, cluster=None, **options):
        """Runs a `quorumscope znode` command, which must succeed, and returns its output as bytes."""
        done = (cluster or self.cluster).znode(*arguments, **options)
        self.assertEqual(done.returncode, 0, (arguments, done.stderr))
        return done.stdout
