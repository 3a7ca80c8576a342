"""Runs 200 tests with the `zookeeper` fixture on eight pytest-xdist workers, while a named cluster runs."""

import os

from harness import Cluster, free_block, main
from user_project import PYTEST, ProjectCase

TESTS = """
    import pytest
    from kazoo.exceptions import ConnectionLoss
    from fixture_cases import zk

    @pytest.mark.parametrize("number", range(50))
    @pytest.mark.parametrize("fault", ["expire_sessions", "drop_connections", "drop_next_write_response", "kill_leader"])
    def test_recovers(zookeeper, zk, fault, number):
        assert zk.get_children("/") == ["zookeeper"]
        zk.create("/owner", ephemeral=True)
        getattr(zookeeper, fault)()
        if fault == "drop_next_write_response":
            with pytest.raises(ConnectionLoss):
                zk.create("/lost")
        if fault == "expire_sessions":
            zookeeper.wait_for_no_znode("/owner")
            zookeeper.wait_for_client()
        else:
            zk.retry(zk.set, "/owner", b"alive")
"""


class Parallel(ProjectCase):
    def test_clusters_do_not_interfere(self):
        cluster = Cluster(str(self.folder / "home"))
        cluster.ok("create", "--port", free_block(3), "--start", "--owner", os.getpid())
        self.addCleanup(cluster, "stop")
        self.write("test_many.py", TESTS)
        self.assertIn("200 passed", self.expect(0, *PYTEST, "-n", "8", "test_many.py", timeout=1800))
        self.assertEqual(self.leftovers() + self.recordings(), [])
        self.assertEqual([server["state"] for server in cluster.servers()], ["serving"] * 3)
        self.assertNotIn(b"owner", cluster.znode("ls", "/").stdout)


if __name__ == "__main__":
    main()
