"""Runs the examples of the guide's page on CI: kazoo with pytest, and Curator with JUnit. Their tests pass for a service that
registers again after its session has expired, and fail for one that forgets to. The test of a lock passes with a fence,
and fails without one."""

import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

from curator import java, javac
from harness import PROGRAM, free_block, main, run

HERE = os.path.dirname(os.path.abspath(__file__))
FORGETS = ("client.create().creatingParentsIfNeeded().withMode(CreateMode.EPHEMERAL).forPath(PATH, ADDRESS)")
PYTEST = ["/usr/bin/python3", "-m", "pytest", "-q", "-p", "no:cacheprovider"]

if subprocess.run(["/usr/bin/python3", "-c", "import pytest, kazoo"], capture_output=True, check=False).returncode != 0:
    sys.exit("pytest or kazoo is missing: apt-get install python3-pytest python3-kazoo")


def examples():
    """The files of the page, by name."""
    with open(os.path.join(HERE, "../../resources/guide/en/ci.md"), encoding="utf-8") as page:
        return dict(re.findall("^`([^`]+)`:\n\n```\n(.*?)```$", page.read(), re.M | re.S))


class Examples(unittest.TestCase):
    def setUp(self):
        self.folder = tempfile.mkdtemp(prefix="ci-")
        self.addCleanup(shutil.rmtree, self.folder, True)
        self.files = examples()
        port = str(free_block(3))
        for name in ("test_service.py", "ServiceTest.java", "test_worker.py"):
            self.files[name] = self.files[name].replace('"--headless", ', '"--headless", "--client-port", "%s", ' % port)

    def run_in_folder(self, command):
        for name, text in self.files.items():
            with open(os.path.join(self.folder, name), "w", encoding="utf-8") as file:
                file.write(text)
        path = os.path.dirname(PROGRAM) + ":" + os.environ["PATH"]
        done = subprocess.run(command, cwd=self.folder, env=dict(os.environ, PATH=path), capture_output=True, text=True,
                              timeout=200, check=False)
        return done.returncode, done.stdout + done.stderr

    def change(self, name, old, new):
        self.assertEqual(self.files[name].count(old), 1)
        self.files[name] = self.files[name].replace(old, new)

    def test_kazoo_and_pytest(self):
        pytest = PYTEST + ["test_service.py"]
        status, said = self.run_in_folder(pytest)
        self.assertEqual(status, 0, said)
        with open(os.path.join(self.folder, "again.xml"), encoding="utf-8") as report:
            self.assertIn('tests="4" failures="0" skipped="0"', report.read())
        self.change("service.py", "zk.add_listener", "# zk.add_listener")
        status, said = self.run_in_folder(pytest)
        self.assertEqual(status, 1, said)
        self.assertIn("/services/billing is not there on node leader within 20s", said)
        with open(os.path.join(self.folder, "again.xml"), encoding="utf-8") as report:
            self.assertIn('failures="1" skipped="1"', report.read())

    def test_a_lock_that_is_lost(self):
        pytest = PYTEST + ["test_worker.py"]
        status, said = self.run_in_folder(pytest)
        self.assertEqual(status, 0, said)
        self.change("worker.py", " where not exists (select 1 from work where token > :token)", "")
        status, said = self.run_in_folder(pytest)
        self.assertEqual(status, 1, said)
        self.assertIn("AssertionError: two have worked at once", said)

    def test_curator_and_junit(self):
        self.files["again.scenario"] = self.files["again.scenario"].replace("python3", "java")
        junit = java(self.folder, "org.junit.runner.JUnitCore", "ServiceTest")
        build = javac(self.folder, "Service.java", "ServiceTest.java")
        for forgets in (False, True):
            if forgets:
                self.change("Service.java", "new PersistentNode(client, CreateMode.EPHEMERAL, false, PATH, ADDRESS).start()", FORGETS)
            status, said = self.run_in_folder(build)
            self.assertEqual(status, 0, said)
            status, said = self.run_in_folder(junit)
            self.assertEqual(status, 1 if forgets else 0, said)
            self.assertIn("is not there on node leader within 20s" if forgets else "OK (1 test)", said)


class Files(unittest.TestCase):
    def play(self, text, *arguments):
        with tempfile.NamedTemporaryFile("w", suffix=".scenario") as file:
            file.write(text)
            file.flush()
            return run(["--headless", file.name, "--client-port", str(free_block(3)), *arguments])

    def test_in_the_lab_and_with_servers(self):
        """The same file, with a client of its own, in both worlds."""
        text = """client ada at all
client ada: create /a one
expect answer ada ok
expect present path=/a data=one on all
%s
kill leader
expect leader within 30s
client ada: set /a two
expect answers ada ok within 30s
expect present path=/a data=two on leader
verify
"""
        def servers():
            folder = tempfile.mkdtemp(prefix="ci-")
            self.addCleanup(shutil.rmtree, folder, True)
            return ["--world", "local", "--data-dir", folder]

        for world in list, servers:
            status, said, log = self.play(text % "wait client ada", *world())
            self.assertEqual(status, 0, (said, log))
            self.assertTrue(said[0].startswith("serving 127.0.0.1:"), said)
            self.assertTrue(said[-1].startswith("ok: "), said)
            self.assertEqual(said[-1].endswith("of virtual time"), world is list, said)
            status, said, log = self.play(text % "wait client bob within 1s", *world())
            self.assertEqual(status, 1, (said, log))
            self.assertIn("no client bob has connected within 1s", said[-2])

    def test_what_needs_a_lab_is_refused(self):
        status, _, log = self.play("settle\n", "--world", "local", "--data-dir", "/nowhere")
        self.assertEqual((status, len(log)), (2, 1))
        self.assertIn(":1: this step needs a Lab", log[0])
        status, _, log = self.play("expect leader as A\nhold COMMIT A->2\n", "--world", "local", "--data-dir", "/nowhere")
        self.assertEqual((status, len(log)), (2, 1))
        self.assertIn(":2: the Local world cannot do this", log[0])

    def test_a_failure_counts_when_nobody_reads_of_it(self):
        with tempfile.NamedTemporaryFile("w", suffix=".scenario") as file, open("/dev/full", "wb") as full:
            file.write("expect leader\nexpect present path=/never on leader within 1s\n")
            file.flush()
            command = [PROGRAM, "--headless", file.name, "--client-port", str(free_block(3))]
            done = subprocess.run(command, stdout=full, stderr=subprocess.PIPE, timeout=60, check=False)
        self.assertEqual(done.returncode, 1, done.stderr)


if __name__ == "__main__":
    main()
