"""Runs the examples from the CI page of the guide: kazoo with pytest, and Curator with JUnit. Their tests must pass for
a service that registers again after its session expires, and fail for one that does not. The lock test must pass with a
fencing token and fail without one."""

import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

from curator import java, javac
from harness import PROGRAM, Cluster, free_block, main, run

HERE = os.path.dirname(os.path.abspath(__file__))
REGISTER_ONCE = ("client.create().creatingParentsIfNeeded().withMode(CreateMode.EPHEMERAL).forPath(PATH, ADDRESS)")
PYTEST = ["/usr/bin/python3", "-m", "pytest", "-q", "-p", "no:cacheprovider"]

if subprocess.run(["/usr/bin/python3", "-c", "import pytest, kazoo"], capture_output=True, check=False).returncode != 0:
    sys.exit("pytest or kazoo is missing: apt-get install python3-pytest python3-kazoo")


def examples():
    """Returns the example files on the page, keyed by file name."""
    with open(os.path.join(HERE, "../../resources/guide/en/ci.md"), encoding="utf-8") as page:
        return dict(re.findall("^`([^`]+)`:\n\n```\n(.*?)```$", page.read(), re.M | re.S))


class Examples(unittest.TestCase):
    def setUp(self):
        self.folder = tempfile.mkdtemp(prefix="ci-")
        self.addCleanup(shutil.rmtree, self.folder, True)
        self.files = examples()
        port = str(free_block(3))
        for name in ("test_service.py", "ServiceTest.java", "test_worker.py"):
            self.files[name] = self.files[name].replace('"run", ', '"run", "--port", "%s", ' % port)

    def run_in_folder(self, command, environment=os.environ):
        for name, text in self.files.items():
            with open(os.path.join(self.folder, name), "w", encoding="utf-8") as file:
                file.write(text)
        path = os.path.dirname(PROGRAM) + ":" + os.environ["PATH"]
        done = subprocess.run(command, cwd=self.folder, env=dict(environment, PATH=path), capture_output=True, text=True,
                              timeout=200, check=False)
        return done.returncode, done.stdout + done.stderr

    def change(self, name, old, new):
        self.assertEqual(self.files[name].count(old), 1)
        self.files[name] = self.files[name].replace(old, new)

    def test_kazoo_example_detects_missing_registration(self):
        pytest = PYTEST + ["test_service.py"]
        status, output = self.run_in_folder(pytest)
        self.assertEqual(status, 0, output)
        with open(os.path.join(self.folder, "again.xml"), encoding="utf-8") as report:
            self.assertIn('tests="4" failures="0" skipped="0"', report.read())
        self.change("service.py", "zk.add_listener", "# zk.add_listener")
        status, output = self.run_in_folder(pytest)
        self.assertEqual(status, 1, output)
        self.assertIn("/services/billing does not exist on node leader after 20s", output)
        with open(os.path.join(self.folder, "again.xml"), encoding="utf-8") as report:
            self.assertIn('failures="1" skipped="1"', report.read())

    def test_kazoo_example_runs_on_named_clusters(self):
        example = examples()["test_service.py"]
        for name, options in ("demo", []), ("real", ["--apache"]):
            cluster = Cluster(self.folder, name)
            cluster.ok("create", "--port", free_block(3), "--start", "--owner", os.getpid(), *options)
            self.addCleanup(cluster, "stop")
            self.files["test_service.py"] = example
            self.change("test_service.py", '"--backend", "local"', '"--cluster", "%s"' % name)
            status, output = self.run_in_folder(PYTEST + ["test_service.py"], cluster.environment)
            self.assertEqual(status, 0, output)

    def test_lock_example_detects_missing_fencing(self):
        pytest = PYTEST + ["test_worker.py"]
        status, output = self.run_in_folder(pytest)
        self.assertEqual(status, 0, output)
        self.change("worker.py", " where not exists (select 1 from work where token > :token)", "")
        status, output = self.run_in_folder(pytest)
        self.assertEqual(status, 1, output)
        message = re.search(r'assert tokens == sorted\(tokens\), "(.+)"', self.files["test_worker.py"]).group(1)
        self.assertIn("AssertionError: " + message, output)

    def test_curator_example_detects_missing_registration(self):
        self.files["again.scenario"] = self.files["again.scenario"].replace("python3", "java")
        junit = java(self.folder, "org.junit.runner.JUnitCore", "ServiceTest")
        build = javac(self.folder, "Service.java", "ServiceTest.java")
        for registers_once in (False, True):
            if registers_once:
                self.change("Service.java", "new PersistentNode(client, CreateMode.EPHEMERAL, false, PATH, ADDRESS).start()", REGISTER_ONCE)
            status, output = self.run_in_folder(build)
            self.assertEqual(status, 0, output)
            status, output = self.run_in_folder(junit)
            self.assertEqual(status, 1 if registers_once else 0, output)
            self.assertIn("does not exist on node leader after 20s" if registers_once else "OK (1 test)", output)


class Files(unittest.TestCase):
    def run_scenario(self, text, *arguments):
        with tempfile.NamedTemporaryFile("w", suffix=".scenario") as file:
            file.write(text)
            file.flush()
            return run(["run", file.name, "--port", str(free_block(3)), *arguments])

    def test_scenario_runs_on_both_backends(self):
        """Runs the same scenario, which defines its own client, on both backends."""
        text = """client ada at all
client ada: create /a one
expect response ada ok
expect present path=/a data=one on all
%s
kill leader
expect leader within 30s
client ada: set /a two
expect responses ada ok within 30s
expect present path=/a data=two on leader
verify
"""
        def local():
            return ["--backend", "local"]

        for backend in list, local:
            status, output, log = self.run_scenario(text % "wait client ada", *backend())
            self.assertEqual(status, 0, (output, log))
            self.assertTrue(output[0].startswith("serving 127.0.0.1:"), output)
            self.assertTrue(output[-1].startswith("ok: "), output)
            self.assertEqual(output[-1].endswith("of virtual time"), backend is list, output)
            status, output, log = self.run_scenario(text % "wait client bob within 1s", *backend())
            self.assertEqual(status, 1, (output, log))
            self.assertIn("client bob is not connected after 1s", output[-2])

    def test_local_cluster_rejects_simulator_only_steps(self):
        status, _, log = self.run_scenario("settle\n", "--backend", "local")
        self.assertEqual((status, len(log)), (2, 1))
        self.assertIn(":1: this step requires the simulator", log[0])
        status, _, log = self.run_scenario("expect leader as A\nhold COMMIT A->2\n",
                                   "--backend", "local")
        self.assertEqual((status, len(log)), (2, 1))
        self.assertIn(":2: a local cluster does not support this command", log[0])
        for setting in "variant=early-ack", "startCounter=5", "firstSequence=5":
            status, _, log = self.run_scenario("ensemble zab %s\nexpect leader\n" % setting, "--backend", "local")
            self.assertEqual((status, len(log)), (2, 1))
            self.assertIn("this cluster does not support %s= in the ensemble line" % setting.split("=")[0], log[0])

    def test_local_cluster_applies_ensemble_settings(self):
        """With its weight, node 1 is a quorum together with any other node, and the others are not."""
        status, output, log = self.run_scenario("ensemble zab weights=1:2\nexpect leader\nkill 1\nwait 1s\nexpect no leader within 20s\n"
                                                "restart 1\nkill 3\nexpect leader within 30s\nverify\n", "--backend", "local")
        self.assertEqual(status, 0, (output, log))

    def test_reused_xids_violate_no_invariant(self):
        program = """import os, struct, wire
session = wire.Session(int(os.environ["ZOOKEEPER_HOSTS"].split(",")[0].split(":")[1]))
calls = [(1, wire.create("/a")), (1, wire.create("/b")), (5, wire.set_data("/a", b"x"))]
calls += [(4, wire.watch(path)) for path in ("/a", "/b", "/none")]
for _ in range(3):
    for op, body in calls:
        session.frame(struct.pack(">ii", 7, op) + body)
    for _ in calls:
        session.read()
"""
        path = "import sys; sys.path.insert(0, %r)\n" % HERE
        for ensemble in "zab", "eventual", "eventual r=2 w=2":
            status, output, log = self.run_scenario("ensemble %s\nwait 1s\n" % ensemble,
                                                    "--", sys.executable, "-B", "-c", path + program)
            self.assertEqual(status, 0, (ensemble, output, log))

    def test_failed_expectation_exits_with_1_when_stdout_is_full(self):
        with tempfile.NamedTemporaryFile("w", suffix=".scenario") as file, open("/dev/full", "wb") as full:
            file.write("expect leader\nexpect present path=/never on leader within 1s\n")
            file.flush()
            command = [PROGRAM, "run", file.name, "--port", str(free_block(3))]
            done = subprocess.run(command, stdout=full, stderr=subprocess.PIPE, timeout=60, check=False)
        self.assertEqual(done.returncode, 1, done.stderr)


if __name__ == "__main__":
    main()
