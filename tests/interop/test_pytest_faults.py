"""Tests crash, isolate, pause, slow-response and stale-read in the `zookeeper` fixture and the `fault_test` marker."""

import os
import re
import shlex
import signal
import subprocess
from pathlib import Path

from harness import DEADLINE, main, require
from user_project import HERE, PYTEST, ProjectCase

BUGS = {"pause": "a stale token was accepted", "isolate": "two leaders", "crash": "an order has no invoice",
        "slow_response": "a change was missed", "stale_read": "the job is missing"}

SHARED = """
    import pytest
    from silent_fault_cases import Worker, is_frozen, start_worker

    @pytest.fixture(scope="module")
    def service(module_zookeeper):
        with Worker(module_zookeeper.hosts, 30) as worker:
            yield worker

    @pytest.fixture(autouse=True)
    def check_health(zookeeper, service):
        assert not is_frozen(service.pid)
        assert service.evaluate("zk.retry(zk.sync, '/')") == "/"
        assert [each.id for each in zookeeper.sessions] == [service.session]

    def test_freezes(zookeeper, service, start_worker):
        zookeeper.freeze_client(service.session)
        zookeeper.freeze_client(start_worker().session)
        assert False, "frozen"

    def test_freezes_by_statement(zookeeper): zookeeper.execute("freeze client " + zookeeper.sessions[0].client)

    def test_pauses(zookeeper, start_worker):
        zookeeper.inject("pause", on="exists /")
        start_worker().send("zk.exists('/')")
        zookeeper.wait_for_fault()

    def test_kills(zookeeper, start_worker): zookeeper.kill_client(start_worker().session)

    def test_arms(zookeeper): zookeeper.inject("crash", on="sync /")

    def test_lags(zookeeper, service):
        zookeeper.inject("stale-read", service.session)
        service.evaluate("zk.retry(zk.exists, '/')")

    def test_injects_again(zookeeper, service): zookeeper.inject("disconnect", service.session)
"""

MARKED = """
    import contextlib, threading, time, pytest
    from kazoo.exceptions import ConnectionLoss
    from kazoo.retry import KazooRetry
    from fixture_cases import other, zk

    twins = pytest.mark.parametrize("is_fixed", [False, True], ids=["bug", "fixed"])

    @twins
    @pytest.mark.fault_test(faults=["stale-read", "crash", "pause"], jobs=1)
    def test_stale(zk, other, is_fixed):
        other.retry(other.ensure_path, "/job")
        if is_fixed:
            zk.retry(zk.sync, "/job")
        assert zk.retry(zk.exists, "/job"), "the job is missing"

    @twins
    @pytest.mark.fault_test(faults=["slow-response"], only=["getData"], jobs=1)
    def test_slow(zk, other, is_fixed):
        zk.create("/config")
        changed = threading.Event()
        writer = threading.Timer(0.5, other.set, ["/config", b"new"])
        writer.start()
        data, _ = zk.get("/config", watch=(lambda event: changed.set()) if is_fixed else None)
        zk.exists("/config", watch=lambda event: changed.set())
        writer.join()
        assert data or changed.wait(60 if is_fixed else 2), "a change was missed"

    @twins
    @pytest.mark.fault_test(faults=["isolate"], only=["create"], jobs=1)
    def test_isolated(zk, other, is_fixed):
        if is_fixed:
            KazooRetry(max_tries=-1)(lambda: zk.exists("/member") or zk.create("/member", ephemeral=True))
        else:
            zk.create("/member", ephemeral=True)

    @pytest.mark.fault_test(faults=["slow-response"], jobs=1)
    def test_unreached(zk, other):
        other.create("/job")
        with open("runs", "a") as runs:
            runs.write(".")
            if runs.tell() <= 2:
                zk.exists("/job")

    @pytest.mark.parametrize("give_up", [pytest.skip, pytest.xfail], ids=["skip", "xfail"])
    @pytest.mark.fault_test(faults=["response-lost"], jobs=1)
    def test_gives_up(zk, give_up):
        try:
            zk.exists("/a")
        except ConnectionLoss:
            give_up("no connection")

    @pytest.mark.parametrize("method, has_id", [("expire_sessions", False), ("expire_sessions", True),
                                                ("drop_connections", False), ("drop_connections", True)])
    @pytest.mark.fault_test(faults=["session-expired"], jobs=1)
    def test_own_fault(zookeeper, zk, method, has_id):
        session = zk.client_id[0]
        zk.add_listener(lambda state: time.sleep(0.5) if state == "SUSPENDED" else None)  # Delays the reconnection.
        with contextlib.suppress(ConnectionLoss):
            zk.exists("/a")
        getattr(zookeeper, method)(session if has_id else None)
        zookeeper.wait_for_client()

    @pytest.mark.fault_test(jobs=1)
    def test_injects(zookeeper, zk): zookeeper.inject("disconnect", zk.client_id[0])
"""


class Faults(ProjectCase):
    def tearDown(self):
        self.assertEqual(self.leftovers(), [])

    def check_cases(self, others, *options):
        self.write("test_cases.py", (HERE / "silent_fault_cases.py").read_text(encoding="utf-8"))
        self.expect(1, *PYTEST, *options)
        failures = {f"test_{name}[bug]": "failure: .*AssertionError: " + text for name, text in BUGS.items()}
        self.check_report({**failures, **others})

    def test_each_fault_finds_its_bug(self):
        passed = [f"test_{name}[fixed]" for name in BUGS]
        passed += "test_freezes_thaws_and_kills", "test_heal_ends_pause", "test_refuses_impossible_faults"
        self.check_cases({**dict.fromkeys(passed, "passed"), "test_never_triggered": "failure: .*never fired"})

    def test_each_fault_finds_its_bug_on_apache(self):
        self.environment["SERVER_JVMFLAGS"] = "-XX:+UseSerialGC -XX:TieredStopAtLevel=1"
        self.check_cases({}, "--zookeeper-apache", "-k", "[bug]")

    def test_faults_end_with_their_test_on_shared_cluster(self):
        self.write("test_shared.py", SHARED)
        self.expect(1, *PYTEST)
        passed = "test_freezes_by_statement", "test_pauses", "test_kills", "test_lags", "test_injects_again"
        self.check_report({**dict.fromkeys(passed, "passed"), "test_freezes": "failure: .*frozen",
                           "test_arms": "failure: .*never fired"})

    def test_no_process_stays_frozen_after_signals(self):
        """The worker has its own process group, so the kernel does not resume it. It exits at the end of its input."""
        self.write("test_waits.py", """
            import os, subprocess, sys, time
            from silent_fault_cases import WORKER

            def test_waits(zookeeper):
                worker = subprocess.Popen([sys.executable, "-c", WORKER, zookeeper.hosts, "30"], stdin=subprocess.PIPE,
                                          stdout=subprocess.PIPE, start_new_session=True)
                zookeeper.freeze_client(int(worker.stdout.readline()))
                with open("pids.new", "w") as file:
                    print(worker.pid, zookeeper._process._process.pid, file=file)
                os.rename("pids.new", "pids")
                time.sleep(1000)
        """)
        pids = self.folder / "pids"
        for target, number in ("pytest", signal.SIGKILL), ("group", signal.SIGKILL), ("group", signal.SIGINT), \
                              ("run", signal.SIGKILL):
            with subprocess.Popen(["env", "--default-signal", *PYTEST], cwd=self.folder, env=self.environment,
                                  stdout=subprocess.DEVNULL, start_new_session=True) as pytest:
                require(pids.exists, "the test has started")
                worker, run = map(int, pids.read_text().split())
                status = Path(f"/proc/{worker}/status")
                require(lambda: "(stopped)" in status.read_text(), "the worker has stopped")

                os.kill({"pytest": pytest.pid, "group": -pytest.pid, "run": run}[target], number)
                if target == "run":
                    require(lambda: "(stopped)" not in status.read_text(), "the worker has resumed")
                    pytest.kill()
                pytest.wait(DEADLINE)
            require(lambda: not self.leftovers(), "no process or directory is left")
            pids.unlink()


class Marker(ProjectCase):
    def setUp(self):
        super().setUp()
        self.write("test_marked.py", MARKED)

    def check_twins(self, name, fault, error):
        output = self.expect(1, *PYTEST, "-rP", "-k", name)
        self.check_report({name + "[bug]": "failure: .*" + fault, name + "[fixed]": "passed"})
        self.assertIn(error, self.expect(1, *shlex.split(re.search("Reproduce: (.*)", output)[1])))
        return output

    def test_stale_read(self):
        output = self.check_twins("test_stale", "stale-read", "AssertionError: the job is missing")
        self.assertIn("Not tested: crash, pause", output)

    def test_slow_response(self):
        self.check_twins("test_slow", "slow-response", "AssertionError: a change was missed")

    def test_isolate(self):
        self.check_twins("test_isolated", "isolate", "ConnectionLoss")

    def test_unreached_fault_is_no_finding(self):
        self.assertIn("too little was tested: 1 of 1", self.expect(1, *PYTEST, "-k", "test_unreached"))

    def test_skip_under_fault_is_no_pass(self):
        self.expect(1, *PYTEST, "-k", "test_gives_up")
        self.check_report(dict.fromkeys(["test_gives_up[skip]", "test_gives_up[xfail]"], "failure: .*the test was skipped"))

    def test_own_fault_waits_for_the_client(self):
        self.expect(1, *PYTEST, "-k", "test_own_fault")
        passed = "expire_sessions-False", "expire_sessions-True", "drop_connections-False"
        self.check_report({**{f"test_own_fault[{each}]": "passed" for each in passed},
                           "test_own_fault[drop_connections-True]": "failure: .*too little was tested"})

    def test_marked_test_cannot_inject(self):
        self.assertIn("cannot call inject()", self.expect(1, *PYTEST, "-k", "test_injects"))


if __name__ == "__main__":
    main()
