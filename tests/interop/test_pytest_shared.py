"""Tests the clusters that a class or a module shares in pytest."""

from harness import main
from user_project import PYTEST, ProjectCase

SERVICE = """
    import subprocess, sys, pytest
    from harness import require
    from kazoo_clients import client, stop

    @pytest.fixture(scope="module")
    def service(module_zookeeper):
        with open("starts", "a") as file:
            file.write("x")
        zk = client(module_zookeeper.hosts)
        yield zk
        stop(zk)

    @pytest.fixture(autouse=True)
    def check_health(zookeeper, service):
        zookeeper.execute("expect present path=/ on all within 1ms")
        assert len(zookeeper.sessions) == 1
        require(lambda: service.connected, "the client has processed the server's response")
        assert not service.exists("/crashed")
        service.set("/", b"")

    def test_kills(zookeeper, module_zookeeper):
        assert zookeeper is module_zookeeper
        zookeeper.kill(1, 2, 3)

    def test_fails(zookeeper):
        zookeeper.isolate_clients()
        zookeeper.freeze(1)
        zookeeper.partition(2)
        zookeeper.execute("disk 3 full")
        assert False, "first"

    def test_misses_fault(zookeeper): zookeeper.drop_next_write_response()

    def test_skips(zookeeper):
        zookeeper.drop_next_write_response()
        pytest.skip()

    def test_outlasts_session(zookeeper, service):
        service.create("/ephemeral", ephemeral=True)
        zookeeper.isolate_clients()
        zookeeper.expire_sessions()

    def test_leaves_session(zookeeper):
        code = "import os, kazoo_clients; kazoo_clients.client(%r, 40).create('/crashed', ephemeral=True); os._exit(0)"
        subprocess.run([sys.executable, "-c", code % zookeeper.hosts], check=True)
        require(lambda: any(each.server is None for each in zookeeper.sessions), "the connection has ended")

    @pytest.mark.zookeeper(servers=5)
    def test_reconfigures(): pass

    def test_two_clusters(class_zookeeper): pass

    def test_fails_last(): assert False, "second"
"""

CLASSES = """
    import unittest, pytest
    from kazoo_clients import client, stop

    pytestmark = pytest.mark.zookeeper(servers=1)

    @pytest.fixture(scope="class")
    def cluster(request, class_zookeeper):
        request.cls.zookeeper = class_zookeeper

    @pytest.mark.usefixtures("cluster")
    class TestFirst(unittest.TestCase):
        def test_a_writes(self):
            zk = client(self.zookeeper.hosts)
            zk.create("/kept")
            stop(zk)

        def test_b_never_connects(self): pass

        @pytest.mark.zookeeper(expects_client=False)
        def test_c_sees_data(self): self.zookeeper.wait_for_znode("/kept")

    @pytest.mark.zookeeper(servers=2, expects_client=False)
    class TestSecond:
        def test_has_new_cluster(self, class_zookeeper):
            assert class_zookeeper.hosts.count(",") == 1
            class_zookeeper.wait_for_no_znode("/kept")

    class TestThird:
        @pytest.fixture(scope="class")
        def broken(self, class_zookeeper): raise OSError("in setup")

        def test_setup(self, broken): pass
"""


class Shared(ProjectCase):
    def tearDown(self):
        self.assertEqual(self.leftovers(), [])

    def test_each_test_has_own_faults_verdict_and_recording(self):
        self.write("test_service.py", SERVICE)
        self.expect(1, *PYTEST)
        self.check_report({
            "test_kills": "passed", "test_fails": "failure: .*first.*qsrec", "test_misses_fault": "failure: .*drop response",
            "test_skips": "skipped", "test_outlasts_session": "passed", "test_leaves_session": "passed",
            "test_reconfigures": "error: .*cannot configure module_zookeeper", "test_two_clusters": "error: .*only one cluster",
            "test_fails_last": "failure: .*second"})
        self.assertEqual((self.folder / "starts").read_text(), "x")

        first, last, missed = self.recordings()
        for path, verdict in (first, "first"), (last, "second"), (missed, "reached nobody"):
            self.assertRegex(self.expect(0, "quorumscope", "history", "trace", path), "(?s)failed at .*" + verdict)

    def test_each_class_has_own_cluster(self):
        self.write("test_classes.py", CLASSES)
        self.expect(1, *PYTEST)
        self.check_report({"test_a_writes": "passed", "test_b_never_connects": "failure: .*never connected",
                           "test_c_sees_data": "passed", "test_has_new_cluster": "passed", "test_setup": "error: .*in setup"})
        self.assertEqual(len(self.recordings()), 2)

        self.assertIn("1 failed, 1 passed", self.expect(1, *PYTEST, "-x"))


if __name__ == "__main__":
    main()
