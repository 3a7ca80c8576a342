"""Checks that a fault test passes only with evidence: it finds the bugs that a service's own probes do not show, their
scenarios reproduce them, and the corrected twins pass."""

import json
import re
import shlex
import subprocess
import sys
import time

from fault_testing import HAS_ONE_LEADER, FaultTestCase, python
from harness import main, require
from user_project import HERE, PYTEST, ci_examples

QUICK = ["--observe=2s", "--timeout=10s"]
ELECTION = ["--instances=2", HAS_ONE_LEADER, *QUICK]
LAZY = ['--ready=test -e "$QUORUMSCOPE_RUN_DIR/listening"', *QUICK,
        "--workload=bash -c 'read answer < /dev/tcp/$QUORUMSCOPE_RUN_ADDRESS/8080'"]
MIRROR = ['--ready=test -e "$QUORUMSCOPE_RUN_DIR/copy"', *QUICK, "--faults=slow-response", "--only=getData",
          '--check=test "$(quorumscope znode get $ZOOKEEPER_HOSTS /config)" = "$(cat "$QUORUMSCOPE_RUN_DIR/copy")"']
WRITE = "--workload=quorumscope znode set $ZOOKEEPER_HOSTS /config "
DAEMON = [sys.executable, str(HERE / "fault_programs/daemon.py")]


def service(name, bug):
    return ["--", sys.executable, str(HERE / "fault_programs/services.py"), name, bug]


class Evidence(FaultTestCase):
    def finds(self, options, broken, twin, title, symptom):
        """Returns the first run of the only finding."""
        [finding] = self.report(1, *options, *broken)["findings"]
        self.assertEqual(finding["title"], title)
        run = finding["runs"][0]
        self.reproduce(run, symptom)

        counts = self.report(0, *options, *twin)["counts"]
        self.assertEqual((counts["passed"] > 0, counts["not-reached"], counts["not-tested"]), (True, 0, 0))
        command = shlex.split(run["reproduce"])
        if command[0] == "sh":  # The arguments of a program with protected data are in a private script.
            _, script, scenario = command
            command = [word.replace("$@", scenario) for word in shlex.split((self.folder / script).read_text())[1:]]
        self.expect(0, *command[:command.index("--")], *twin)
        return run

    def finds_bug(self, name, bug, options, *texts):
        return self.finds(options, service(name, bug), service(name, "correct"), *texts)

    def test_instance_that_joins_once(self):
        run = self.finds_bug("election", "joins-once", [*ELECTION, "--faults=session-expired", "--only=standby"],
                             "An instance never joined the election again", "no other instance has taken over")
        self.assertRegex(run["description"], r"Instance \d had no ephemeral znode and no watch")

    def test_second_registration(self):
        run = self.finds_bug("registry", "blind-retry", ["--znode=/services/*", *QUICK, "--faults=response-lost", "--only=create"],
                             "The service has a duplicate ephemeral znode in /services", "that match /services/* is 2")
        self.assertIn("2 ephemeral znodes there, and 1 without faults", run["description"])

    def test_leaked_session(self):
        self.finds_bug("registry", "leaks-session", ["--znode=/services/*", *QUICK, "--faults=session-expired", "--only=ready"],
                       "The service leaked a session", "the program has 2 sessions")

    def test_registration_of_the_previous_process(self):
        run = self.finds_bug("member", "trusts-name", ["--znode=/members/*", *QUICK, "--faults=crash,restart", "--only=ready"],
                             "The service did not recover: /members/* is missing", "/members/* does not exist")
        self.assertEqual(run["fault"], "restart")

    def test_workload_does_not_excuse_a_lost_registration(self):
        self.report(1, "--instances=2", "--znode=/members/*", "--workload=true", *QUICK, "--faults=restart", "--only=ready",
                    *service("member", "trusts-name"))

    def test_footprint_may_change_with_time_and_roles(self):
        self.report(0, "--znode=/members/*", *QUICK, "--faults=isolate", "--only=ready", *service("reporter", "correct"))
        self.report(0, *ELECTION, "--faults=session-expired", "--only=leader", *service("worker", "correct"))

    def test_two_leaders_without_an_injected_fault_are_no_pass(self):
        report = self.report(2, "--instances=3", HAS_ONE_LEADER, *QUICK, "--faults=disconnect", "--only=standby",
                             *service("usurper", "bug"))
        self.assertIn("led at the same time", report["error"])

    def test_leadership_of_the_previous_process(self):
        run = self.finds_bug("election", "trusts-name", [*ELECTION, "--faults=restart", "--only=leader"],
                             "Two instances led at the same time", "led at the same time")
        self.assertRegex(run["description"], r"both led for [\d.]+ s, and still did")

    def test_watch_of_a_service_that_connects_when_used(self):
        self.finds_bug("cache", "keeps-cache", [*LAZY, "--faults=session-expired", "--only=ready"],
                       "The service lost its watch on /config", "the number of sessions that watch /config is 0")

    def test_each_type_of_watch(self):
        options = ["--znode=/started", *QUICK, "--faults=session-expired", "--only=ready"]
        self.finds_bug("watcher", "children", options, "The service lost its watch on the children of /jobs",
                       "watch /jobs is 0, counting only child watches")
        for bug, path in ("data", "/jobs"), ("present", "/present"), ("missing", "/missing"):
            report = self.report(1, *options, *service("watcher", bug))
            self.assertEqual([each["title"] for each in report["findings"]], ["The service lost its watch on " + path])
            self.assertIn("its watches of exists on /closed; /opened.", " ".join(report["notes"]))

    def test_change_between_read_and_watch(self):
        run = self.finds_bug("mirror", "separate-watch", [*MIRROR, WRITE + "$$"],
                             "The check failed: " + MIRROR[-1].partition("=")[2], "the --check command")
        self.assertIn("another program sent setData /config", run["description"])

    def test_slow_response_without_a_change_says_so(self):
        report = self.report(0, *MIRROR, WRITE + "same", *service("mirror", "separate-watch"))
        self.assertRegex(" ".join(report["notes"]), r"nothing changed between .*getData /config \(occurrence 2\)")

    def test_session_that_closes_after_the_runs_without_faults(self):
        options = ["--znode=/started", *QUICK, "--faults=isolate", "--only=ready"]
        self.assertEqual(self.report(0, *options, *service("migrator", "correct"))["counts"]["passed"], 2)

        # This run fails at an age at which a correct service still has both sessions.
        self.environment["MIGRATION_SECONDS"] = "10"
        options = ["--znode=/started", *QUICK, "--faults=session-expired", "--only=ready"]
        [finding] = self.report(1, *options, *service("migrator", "gives-up"))["findings"]
        self.assertEqual((finding["runs"][0]["symptom"], finding["flaky"]), ("not-recovered", False))

    def test_lost_acl(self):
        program = """
from kazoo.security import make_digest_acl
zk = connect()
zk.retry(zk.ensure_path, "/secret")
try: %s"/secret", [make_digest_acl("ada", "password", all=True)])
except Exception: pass
"""
        run = self.finds(["--faults=request-lost", "--only=setACL"], python(program % "zk.set_acls("),
                         python(program % "zk.retry(zk.set_acls, "), "The program left a different ACL on /secret",
                         "have the ACL digest:ada:x:cdrwa is 0")
        self.assertEqual(run["data"], [{"path": "ACL of /secret", "expected": "digest:ada:x:cdrwa", "actual": "world:anyone:cdrwa"}])

    def test_run_waits_until_two_leaders_are_decided(self):
        for name, text in ci_examples("instances").items():
            self.write(name, text.replace(", timeout=4", ""))
        self.write("test.scenario", "ensemble zab replicas=3 tick=500ms\nexpect sessions count=2 within 60s\nwait 1s\n"
                                    "expect leadership\nexpire client program@leader\nwait 5s\n")
        command = ["quorumscope", "run", "test.scenario", "--terminate", "--instances=2", "--is-leader=sh leads.sh"]
        self.assertIn("led at the same time", self.expect(1, *command, "--", sys.executable, "worker.py"))
        self.expect(0, *command, *service("election", "correct"))

    def test_pass_without_a_comparison_says_so(self):
        program = "zk = connect(); zk.retry(zk.exists, '/a')"
        last_line = self.expect(0, "quorumscope", "fault-test", "--faults=request-lost", *python(program)).splitlines()[-1]
        self.assertIn("Only the exit code was checked", last_line)
        self.assertNotIn("Only the exit code", self.expect(0, "quorumscope", "fault-test", "--faults=request-lost",
                                                           *python(program + "; print('done')")))

        self.write("test_read.py", """
            import pytest
            from kazoo.client import KazooClient

            @pytest.mark.fault_test(faults=["request-lost"], jobs=1)
            def test_read(zookeeper):
                zk = KazooClient(zookeeper.hosts, command_retry={"max_tries": -1})
                zk.start(100)
                zk.retry(zk.exists, "/a")
                zk.stop()
        """)
        self.assertRegex(self.expect(0, *PYTEST), "test_read: No findings .* Only the test's own assertions were checked")

    def test_workload_that_cannot_run_twice_is_reported(self):
        options = ["--znode=/members/*", *QUICK, "--faults=request-lost", '--workload=mkdir "$QUORUMSCOPE_RUN_DIR/once"']
        self.assertIn("whether the service can be used again", " ".join(self.report(0, *options, *service("member", "correct"))["notes"]))

    def test_size_limit_is_no_finding(self):
        options = ["--znode=/archive", "--faults=outage", "--only=ready"]
        self.assertEqual(self.report(0, *options, *service("archive", "400"))["counts"]["passed"], 1)

        floods_after_fault = python("""
zk, changes = connect(), []
zk.add_listener(changes.append)
zk.ensure_path("/archive")
while True:
    time.sleep(0.01)
    if changes: zk.retry(zk.set, "/archive", os.urandom(500000))""")
        report = self.report(2, "--znode=/archive", "--faults=disconnect", *floods_after_fault)
        self.assertEqual((report["findings"], report["counts"]["not-tested"]), ([], 1))
        self.assertIn("limit of 32 MiB", " ".join(report["notes"]))

    def test_instances_that_a_daemon_starts(self):
        path = str(self.folder / "daemon")
        daemon = subprocess.Popen([*DAEMON, "serve", path])
        self.addCleanup(daemon.wait)
        self.addCleanup(daemon.kill)
        require((self.folder / "daemon").exists, "the daemon is listening")

        for variables in "ZOOKEEPER_HOSTS|QUORUMSCOPE_INSTANCE|QUORUMSCOPE_RUN_DIR", ".*":
            with self.subTest(variables):
                broken, twin = (["--", *DAEMON, "run", path, variables, *service("election", bug)[1:]] for bug in ("joins-once", "correct"))
                self.finds([*ELECTION, "--only=leader", "--faults=isolate"], broken, twin,
                           "An instance never joined the election again", "no other instance has taken over")


class Time(FaultTestCase):
    def test_running_service_comes_before_its_setup(self):
        command = ["quorumscope", "fault-test", "--json", "--max-runs=80", *ELECTION, *service("storage", "joins-once")]
        with subprocess.Popen(command, cwd=self.folder, env=self.environment, stdout=subprocess.PIPE, text=True) as process:
            lines = [(time.monotonic(), json.loads(line)) for line in process.stdout]

        titles = [each.get("title") for _, each in lines if each["type"] == "run"]
        self.assertIn("An instance never joined the election again", titles[:40])

        (start, _), (end, _) = lines[0], lines[-1]
        when, progress = next((when, each) for when, each in lines if "secondsLeft" in each and when > start + (end - start) / 5)
        self.assertTrue(0.5 < progress["secondsLeft"] / (end - when) < 2, (progress, end - when))
        self.assertTrue(re.search(r"about .* left", progress["text"]))


if __name__ == "__main__":
    main()
