"""Tests the Python package in app/bindings/python: the fixture's faults, its verdicts, its recordings and its cleanup."""

import os
import signal
import subprocess
import sys

from harness import DEADLINE, main, require
from user_project import HERE, PYTEST, ROOT, ProjectCase

VERDICTS = r"""
    import pytest
    from fixture_cases import zk

    @pytest.fixture
    def bad_setup(zk):
        raise OSError("in setup")

    @pytest.fixture
    def bad_teardown(zk):
        yield
        raise OSError("in teardown")

    @pytest.fixture
    def late_fault(zookeeper, zk):
        yield
        zookeeper.drop_next_write_response()

    def test_passes(zk): pass
    def test_no_client(zookeeper): pass
    def test_no_session(zookeeper): zookeeper.expire_sessions()
    def test_no_write(zookeeper, zk): zookeeper.drop_next_write_response()
    def test_setup(bad_setup): pass
    def test_teardown(bad_teardown): pass
    def test_late_fault(late_fault): pass
    def test_skips(zookeeper): pytest.skip()

    @pytest.mark.parametrize("path", ["a/b", "a b"])
    def test_asserts(zk, path): assert False, '"$x"\nquit\n' * 1000

    @pytest.mark.xfail
    def test_xfails(zookeeper): assert False

    @pytest.mark.xfail
    def test_xpasses(zookeeper): pass

    @pytest.mark.zookeeper(servers=99)
    def test_cannot_start(zookeeper): pass
"""


class Plugin(ProjectCase):
    def tearDown(self):
        self.assertEqual(self.leftovers(), [])

    def test_package_without_programs_installs_no_command(self):
        """Such a command could not run, and would hide the working one in $PATH."""
        self.expect(0, sys.executable, "-m", "pip", "install", "--no-index", "--no-build-isolation", "--no-cache-dir",
                    "--target", "site", ROOT / "app/bindings/python")
        self.assertTrue((self.folder / "site/quorumscope/py.typed").exists())
        self.assertFalse((self.folder / "site/bin").exists())

        self.environment.update(PYTHONPATH=str(self.folder / "site"), PYTEST_DISABLE_PLUGIN_AUTOLOAD="")
        self.write("test_fixture.py", "def test_starts(zookeeper): import pytest; pytest.skip(zookeeper.hosts)")
        self.assertIn("127.0.0.1:", self.expect(0, sys.executable, "-m", "pytest", "-rs", "-p", "no:cacheprovider"))

    def test_faults_take_effect(self):
        self.write("test_faults.py", (HERE / "fixture_cases.py").read_text(encoding="utf-8"))
        self.expect(0, *PYTEST)
        self.assertFalse((self.folder / "quorumscope-failures").exists())

    def test_reports_verdicts_and_recordings_under_xdist(self):
        self.write("test_verdicts.py", VERDICTS)
        output = self.expect(1, *PYTEST, "-n", "2")
        recorded = {"test_no_client": "failure: .*connected", "test_no_session": "failure: .*would reach nobody",
                    "test_no_write": "failure: .*drop response", "test_setup": "error: .*in setup",
                    "test_teardown": "error: .*in teardown", "test_late_fault": "error: .*drop response",
                    "test_asserts[a/b]": "failure: .*AssertionError.*qsrec", "test_asserts[a b]": "failure"}
        self.check_report({**recorded, "test_passes": "passed", "test_skips": "skipped", "test_xfails": "skipped",
                           "test_xpasses": "passed", "test_cannot_start": "error: .*exit code 2.*--servers"})
        self.assertEqual(len(self.recordings()), len(recorded))
        self.assertIn("".join("quorumscope %s\n" % path for path in self.recordings()), output)

    def test_applies_options_and_removes_stale_recording(self):
        self.write("test_one.py", """
            import os
            from fixture_cases import word, zk
            def test_one(zookeeper, zk):
                assert "FIXED" in os.environ
                assert "," not in zookeeper.hosts and "maxSessionTimeout=12345" in word(zookeeper, 1, "conf")
        """)
        command = [*PYTEST, "--zookeeper-recordings=out/a b", "--zookeeper-servers=1", "--zookeeper-set=maxSessionTimeout=12345"]
        output = self.expect(1, *command)
        recording, = self.recordings("out/a b")
        self.assertIn("quorumscope '%s'" % recording, output)
        self.assertIn(b"test_one (test_one.py:5)\nAssertionError", (self.folder / recording).read_bytes())
        self.expect(0, "env", "FIXED=1", *command)
        self.assertEqual(self.recordings("out/a b"), [])

    def test_faults_reach_services_of_shells_and_daemons(self):
        """The daemon is older than pytest, as Docker's is. Neither service registers again."""
        self.write("service.py", """
            import signal, kazoo_clients
            zk = kazoo_clients.client(input())
            zk.create("/service", ephemeral=True)
            signal.pause()
        """)
        self.write("test_services.py", """
            import os, signal, subprocess, sys, pytest
            from fixture_cases import zk

            @pytest.mark.parametrize("starter", ["shell", "daemon"])
            def test_service(zookeeper, zk, starter, request):
                if starter == "shell":
                    script = 'echo "$1" | "$0" -B service.py >/dev/null & echo $!'
                    pid = subprocess.check_output(["sh", "-c", script, sys.executable, zookeeper.hosts],
                                                  env={"PYTHONPATH": os.environ["PYTHONPATH"]})
                    request.addfinalizer(lambda: os.kill(int(pid), signal.SIGKILL))
                else:
                    with open("hosts", "w") as fifo:
                        print(zookeeper.hosts, file=fifo)
                zookeeper.wait_for_znode("/service")
                zookeeper.expire_sessions()
                zookeeper.wait_for_znode("/service", timeout=0.1)
        """)
        os.mkfifo(self.folder / "hosts")
        with subprocess.Popen(["sh", "-c", 'exec "$0" service.py <hosts', sys.executable], cwd=self.folder,
                              env=self.environment) as daemon:
            try:
                self.expect(1, *PYTEST)
            finally:
                daemon.kill()
        self.check_report(dict.fromkeys(["test_service[shell]", "test_service[daemon]"], "failure: .*timeout=0.1.*does not exist"))

    def test_forked_child_leaves_cluster_alone(self):
        self.run_block(0, "import os, sys; os.fork() or sys.exit(); os.wait(); kazoo_clients.client(zookeeper.hosts).stop()")
        self.write("test_fork.py", """
            import multiprocessing, os, sys, pytest
            from fixture_cases import zk

            @pytest.mark.parametrize("end, status", [(sys.exit, 0), (lambda: sys.exit(7), 7), (lambda: 1 / 0, 1)], ids="abc")
            def test_fork(zookeeper, zk, end, status):
                child = os.fork() or end()
                assert os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]) == status
                zk.create("/alive")
                zookeeper.wait_for_znode("/alive")

            def test_multiprocessing(zookeeper, zk):
                child = multiprocessing.get_context("fork").Process(target=zookeeper.close)
                child.start()
                child.join()
                assert len(zookeeper.sessions) == 1
        """)
        self.assertEqual(self.expect(0, *PYTEST).count("passed"), 1)
        self.assertEqual(self.recordings(), [])

    def test_listen_address_and_test_without_client(self):
        self.write("test_options.py", """
            import pytest
            from fixture_cases import zk

            def test_option(zookeeper, zk): assert zookeeper.hosts.count("127.0.0.2:") == 3

            @pytest.mark.zookeeper(listen="127.0.0.3")
            def test_marker(zookeeper, zk): assert zookeeper.hosts.count("127.0.0.3:") == 3

            @pytest.mark.zookeeper(expects_client=False)
            def test_no_client(zookeeper): zookeeper.kill(1, 2, 3)

            @pytest.mark.zookeeper(expects_client=False)
            def test_client_is_audited(zookeeper, zk): zookeeper.drop_next_write_response()
        """)
        self.expect(1, *PYTEST, "--zookeeper-listen=127.0.0.2")
        self.check_report({"test_option": "passed", "test_marker": "passed", "test_no_client": "passed",
                           "test_client_is_audited": "failure: .*drop response"})
        self.assertEqual(len(self.recordings()), 1)

    def test_cleans_up_after_signals(self):
        self.write("test_waits.py", """
            def test_waits(zookeeper):
                zookeeper.freeze(1)
                open("waiting", "w").close()
                zookeeper.wait_for_znode("/never", timeout=1000)
        """)
        for kill, number in (os.kill, signal.SIGKILL), (os.killpg, signal.SIGKILL), (os.killpg, signal.SIGINT):
            with subprocess.Popen(["env", "--default-signal", *PYTEST], cwd=self.folder, env=self.environment,
                                  stdout=subprocess.DEVNULL, start_new_session=True) as pytest:
                require((self.folder / "waiting").exists, "the test has started")
                self.assertGreaterEqual(len(self.leftovers()), 6)  # pytest, quorumscope, the servers and their directory
                kill(pytest.pid, number)
                pytest.wait(DEADLINE)
            require(lambda: not self.leftovers(), "no process or directory is left")
            self.assertEqual(self.recordings(), [])
            (self.folder / "waiting").unlink()

    def run_block(self, status, body):
        return self.expect(status, sys.executable, "-c", "import kazoo_clients, quorumscope\n"
                           "with quorumscope.ZooKeeperCluster() as zookeeper: " + body)

    def test_context_manager_audits_and_records(self):
        self.run_block(0, "kazoo_clients.client(zookeeper.hosts).stop()")
        self.assertEqual(self.recordings(), [])
        output = self.run_block(1, "1 / 0")
        self.assertIn(self.recordings()[0], output)
        self.assertNotIn("QuorumscopeError", output)
        self.assertRegex(self.run_block(1, "pass"), "QuorumscopeError: .*connected")

    def test_statement_timeout_stops_the_cluster(self):
        self.assertIn("did not respond", self.run_block(1, "zookeeper.execute('wait 1000s', timeout=0.1)"))

    def test_reports_missing_and_crashing_program(self):
        self.environment["QUORUMSCOPE_PROGRAM"] = "./program"
        self.assertIn("cannot run ./program", self.run_block(1, "pass"))
        self.write("program", "#!/bin/sh\nseq 100000 >&2\nexit 7\n")
        (self.folder / "program").chmod(0o755)
        self.assertRegex(self.run_block(1, "pass"), "(?s)exit code 7.*\n100000\n$")


if __name__ == "__main__":
    main()
