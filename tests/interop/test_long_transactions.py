"""Tests requests that fit within jute.maxbuffer but expand into much larger transactions. A learner disconnects from a
leader that sends such a transaction. The leader therefore rejects these requests, and omits the list of ephemerals when
it closes such a session."""

import unittest

from harness import main, require
from kazoo_clients import client, stop, write
from kazoo.exceptions import MarshallingError
from kazoo.security import ACL, Id
from servers import Servers


class LongTransactions(unittest.TestCase):
    def start_two(self, kinds):
        """Starts two of three servers, so that both are needed for a quorum."""
        servers = Servers(kinds)
        self.addCleanup(servers.__exit__, None)
        servers.start(1, 2)
        servers.serving()
        return servers

    def check_still_serving(self, servers):
        zk = client(servers.hosts())
        write(zk, "/after", b"")
        stop(zk)
        for each in (1, 2):
            servers.kill(each)
        servers.start()  # server 3 receives everything it missed
        servers.serving()

    def test_rejects_multi_that_expands_beyond_limit(self):
        """The `auth` ACL expands to all 40 identities of the client in each of 2,000 znodes."""
        servers = self.start_two("ooo")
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
        self.check_still_serving(servers)

    def check_ephemerals_deleted(self, kinds):
        """Closes a session that owns 9,000 ephemerals with 250-character names."""
        servers = self.start_two(kinds)
        zk = client(servers.hosts())
        write(zk, "/all", b"")
        for first in range(0, 9000, 1000):
            many = zk.transaction()
            for each in range(first, first + 1000):
                many.create("/all/%0250d" % each, b"", ephemeral=True)
            self.assertEqual(len(many.commit_async().get(20)), 1000)
        stop(zk)
        zk = client(servers.hosts())
        require(lambda: zk.get("/all")[1].numChildren == 0, "the ephemerals are deleted")
        stop(zk)
        self.check_still_serving(servers)

    def test_closes_session_with_many_ephemerals(self):
        self.check_ephemerals_deleted("ooo")

    def test_closes_session_with_many_ephemerals_with_apache_follower(self):
        self.check_ephemerals_deleted("aoa")  # server 2 has the highest ID of the running servers, so it leads


if __name__ == "__main__":
    main()
