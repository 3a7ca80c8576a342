"""Requests within jute.maxbuffer that become transactions far above it. A learner drops a leader that sends one, so
the leader refuses such a request, and closes a session without the list of its ephemerals."""

import unittest

from harness import main, require
from kazoo_clients import client, stop, write
from kazoo.exceptions import MarshallingError
from kazoo.security import ACL, Id
from servers import Servers


class LongTransactions(unittest.TestCase):
    def two_of(self, kinds):
        """One of three servers is down, so that both others are needed."""
        servers = Servers(kinds)
        self.addCleanup(servers.__exit__, None)
        servers.start(1, 2)
        servers.serving()
        return servers

    def still_serves(self, servers):
        zk = client(servers.hosts())
        write(zk, "/after", b"")
        stop(zk)
        for each in (1, 2):
            servers.kill(each)
        servers.start()  # server 3 gets everything that it has missed
        servers.serving()

    def test_identities_of_a_client(self):
        """The ACL `auth` stands for all identities of the client, 40 in this case, in each of 2,000 znodes."""
        servers = self.two_of("ooo")
        zk = client(servers.hosts())
        for each in range(40):
            zk.add_auth("digest", "somebody%d:secret" % each)
        write(zk, "/all", b"")
        many = zk.transaction()
        for each in range(2000):
            many.create("/all/%d" % each, b"", acl=[ACL(31, Id("auth", ""))])
        with self.assertRaises(MarshallingError):
            many.commit_async().get(20)
        self.assertEqual(zk.get_children("/all"), [])
        stop(zk)
        self.still_serves(servers)

    def ephemerals_go(self, kinds):
        """A session ends that owns 9,000 ephemerals with names of 250 characters."""
        servers = self.two_of(kinds)
        zk = client(servers.hosts())
        write(zk, "/all", b"")
        for first in range(0, 9000, 1000):
            many = zk.transaction()
            for each in range(first, first + 1000):
                many.create("/all/%0250d" % each, b"", ephemeral=True)
            self.assertEqual(len(many.commit_async().get(20)), 1000)
        stop(zk)
        zk = client(servers.hosts())
        require(lambda: zk.get("/all")[1].numChildren == 0, "the ephemerals are gone")
        stop(zk)
        self.still_serves(servers)

    def test_ephemerals_of_a_session(self):
        self.ephemerals_go("ooo")

    def test_ephemerals_of_a_session_with_apache(self):
        self.ephemerals_go("aoa")  # server 2 has the highest id of those that run, and leads


if __name__ == "__main__":
    main()
