"""Tests `quorumscope fault-test`: its reports, its limits, unsuitable programs, the pytest marker and the window."""

import json
import os
import re
import secrets
import shlex
import signal
import subprocess
from xml.etree import ElementTree

from fault_testing import FaultTestCase, python, recipe
from harness import DEADLINE, free_block, main, require
from user_project import PYTEST
from window import Window

LOST = "--faults=response-lost"
ONE_FINDING = [LOST, "--only=setData", *recipe("counter")]
TWICE = "A retry applied the write twice"
CORRECT = "zk = connect(); zk.retry(zk.ensure_path, '/a'); zk.retry(zk.set, '/a', %s); zk.stop()"


class Findings(FaultTestCase):
    def test_scenario_fails_until_program_is_fixed(self):
        report = self.report(1, "--junit=report.xml", LOST, *recipe("counter"))
        self.assertEqual((len(report["findings"]), report["counts"]["different"]), (1, 1))
        run = self.failed_run(report, TWICE, "response-lost", "setData /counter")
        self.reproduce(run, 'has the data "2" instead of "1"')
        self.expect(0, "quorumscope", "run", run["scenario"], *python((CORRECT % "b'1'").replace("/a", "/counter")))
        suite = ElementTree.parse(self.folder / "report.xml").getroot()
        self.assertEqual((suite.get("failures"), suite.get("errors")), ("1", "0"))

    def test_accepted_finding(self):
        self.write("accepted.txt", "# Keep this comment.")
        self.report(0, "--accepted=accepted.txt", "--accept", *ONE_FINDING)
        self.assertEqual((self.folder / "accepted.txt").read_text(),
                         '# Keep this comment.\napplied-twice response-lost setData /counter "/counter = 2"\n')
        report = self.report(1, "--accepted=accepted.txt", LOST + ",session-expired", *ONE_FINDING[1:])
        self.assertEqual([run["fault"] for run in report["findings"][0]["runs"]], ["session-expired"])
        self.write("accepted.txt", 'applied-twice response-lost setData /counter "/counter = 3"')
        self.report(1, "--accepted=accepted.txt", *ONE_FINDING)
        self.write("accepted.txt", "\nnonsense")
        self.assertIn("accepted.txt:2: expected", self.report(2, "--accepted=accepted.txt", *ONE_FINDING)["error"])

    def test_secret_setting_is_hidden(self):
        # Other tests may run at the same time. The marker identifies the processes that have this test's --check option.
        secret, marker = secrets.token_hex(), secrets.token_hex()
        look = ("--check=for file in /proc/[0-9]*/cmdline; do cat $file; echo; done >$(mktemp processes.XXXXXX) 2>/dev/null; "
                'grep -rh --include=zoo.cfg sessionSecret "$QUORUMSCOPE_RUN_DIR/.." >>configured # ' + marker)
        spy = ["--", "sh", "-c", '{ cat; env; } >>inherited; exec "$@"', "sh", *recipe("counter")[1:]]
        report = self.report(1, "--set=sessionSecret=" + secret, look, LOST, "--only=setData", *spy)

        self.assertIn("--set=sessionSecret=REPLACE_WITH_SECRET", report["findings"][0]["runs"][0]["reproduce"])
        self.assertNotIn(secret, json.dumps(report), "the report has the secret")
        self.assertIn("sessionSecret=" + secret, (self.folder / "configured").read_text(), "the servers lack the secret")
        self.assertFalse(secret in (self.folder / "inherited").read_text(), "the program has inherited the secret")

        lines = {line for path in self.folder.glob("processes.*") for line in path.read_text(errors="replace").split("\n")}
        self.assertEqual([line for line in lines if secret in line], [], "a command line has the secret")
        own = [line for line in lines if marker in line]
        masked = [line for line in own if "\0fault-test\0" in line and "--set=sessionSecret=xxx" in line]
        self.assertTrue(masked, "the fault test has not masked its own argument: %s" % own)

        # A masked argument was readable for a moment, so a run must not have one.
        runs = [line for line in own if "\0run\0" in line]
        self.assertTrue(runs, "no run was seen: %s" % own)
        self.assertEqual([line for line in runs if "sessionSecret=" in line], [], "a run got the secret as an argument")

    def test_errors_can_be_allowed(self):
        self.assertEqual(self.report(0, LOST, "--allow-errors", *python("connect().exists('/')"))["counts"]["error"], 1)

    def test_check_decides_after_allowed_error(self):
        transfer = python("""
zk = connect()
zk.create("/debited")
open(os.environ["QUORUMSCOPE_RUN_DIR"] + "/debited", "w")
zk.create("/credited")
os.remove(os.environ["QUORUMSCOPE_RUN_DIR"] + "/debited")
""")
        check = '--check=test ! -e "$QUORUMSCOPE_RUN_DIR/debited" || { echo money is missing; false; }'
        report = self.report(1, "--allow-errors", "--faults=request-lost,outage", check, *transfer)
        [finding] = report["findings"]
        self.assertEqual((finding["title"], len(finding["runs"])), ("The check failed: money is missing", 2))
        self.reproduce(finding["runs"][0], "money is missing")
        self.expect(0, *shlex.split(finding["runs"][0]["reproduce"])[:-1], transfer[-1].split("open(")[0] + 'zk.create("/credited")')

    def test_check_cleans_up_after_hang(self):
        program = python("os.mkdir('busy'); zk = connect()\ntry: zk.exists('/a')\nexcept Exception: signal.pause()")
        [finding] = self.report(1, LOST, "--jobs=1", "--timeout=4s", "--check=rmdir busy", *program)["findings"]
        self.assertEqual((finding["outcome"], finding["flaky"]), ("hang", False))

    def test_output_is_compared(self):
        consumer = "zk = connect()\ntry: zk.exists('/a'); print('got', 'a')\nexcept Exception: %s"
        run = self.failed_run(self.report(1, LOST, *python(consumer % "pass")), "The program printed", "response-lost", "exists")
        self.reproduce(run, 'lines that match "got a" is 0 instead of 1')
        self.assertIn("oops\ngot a", self.expect(0, "quorumscope", "run", run["scenario"], *python(consumer % "print('oops\\ngot a')")))

    def test_check_is_not_under_test(self):
        check = '--check=test "$(quorumscope znode get $ZOOKEEPER_HOSTS /counter)" = 1'
        report = self.report(1, check, "--ignore=/", "--only=*Data", LOST, *recipe("counter"))
        self.assertEqual(report["counts"]["passed"], 1)
        self.reproduce(self.failed_run(report, "The check failed", "response-lost", "setData"), "--check command failed")

    def test_variable_data_is_no_finding(self):
        self.report(0, LOST, *python(CORRECT % "repr([time.ctime(), os.getpid(), uuid.uuid4(), zk.last_zxid]).encode()"))

    def test_background_process(self):
        self.report(1, *ONE_FINDING[:3], "sh", "-c", '"$@" &', "sh", *ONE_FINDING[3:])

    def test_colliding_runs(self):
        program = "port = socket.socket(socket.AF_UNIX); port.bind('\\0' + os.getcwd()); time.sleep(2); " + CORRECT % "b''"
        self.assertIn("one at a time", self.report(0, LOST, "--max-runs=1", *python(program))["notes"][0])

    def test_failure_that_does_not_recur(self):
        report = self.report(1, LOST, *python("""
zk = connect()
try: zk.create('/item')
except Exception:
    if not os.path.exists('once'): os.mkdir('once'), zk.retry(zk.delete, '/item')
"""))
        run = self.failed_run(report, "The program left different data in /item", "response-lost", "create")
        self.assertEqual((run["failures"], run["attempts"], run["flaky"]), (1, 3, True))
        self.assertTrue((self.folder / run["recording"]).exists())

    def test_skipped_sequence_number(self):
        report = self.report(0, LOST, *python("zk = connect(); print(int(zk.retry(zk.create, '/id-', sequence=True)[4:]))"))
        self.assertIn("skipped a sequence number", " ".join(report["notes"]))

    def test_abandoned_session(self):
        self.report(0, LOST, "--only=create", *python("""
zk = connect()
try: zk.create('/lock-', ephemeral=True, sequence=True)
except Exception:
    zk.stop()
    zk = connect()
    while len(zk.get_children('/')) > 1: time.sleep(0.1)
    zk.create('/lock-', ephemeral=True, sequence=True)
zk.stop()
"""))

    def test_starting_over_in_a_new_session(self):
        self.report(0, "--faults=request-lost", *python("""
for done in False, False:
    zk = connect()
    try: done = zk.create('/lock-', ephemeral=True, sequence=True) and zk.exists('/')
    except Exception: zk.retry(zk.exists, '/')
    zk.stop()
    if done: break
"""))


class Limits(FaultTestCase):
    def test_dry_run(self):
        output = self.expect(0, "quorumscope", "fault-test", "--dry-run", "--max-runs=2", *recipe("counter"))
        self.assertRegex(output, r"\nresponse-lost at create /counter, about \d+ s\nsession-expired at create /counter, ")
        self.assertRegex(output, r"2 runs would take about \d+ s")

    def report_of_overdue_run(self, status, handler):
        """The program's reaction to the fault starts when --max-time has passed."""
        program = python("""
zk = connect()
if not os.path.exists('start'): os.mkdir('start')
try: zk.exists('/a')
except Exception:
    time.sleep(max(0, os.path.getmtime('start') + 15 - time.time()))
    """ + handler)
        return self.report(status, LOST, "--max-time=15s", "--timeout=20s", "--jobs=1", *program)

    def test_time_limit_lets_slow_run_finish(self):
        self.assertEqual(self.report_of_overdue_run(0, "pass")["counts"]["passed"], 1)

    def test_time_limit_does_not_turn_a_hang_into_a_pass(self):
        [finding] = self.report_of_overdue_run(1, "signal.pause()")["findings"]
        self.assertEqual((finding["outcome"], finding["runs"][0]["attempts"]), ("hang", 1))

    def test_too_few_faults_reached(self):
        program = """
zk = connect()
zk.retry(zk.exists, '/always')
open('runs', 'a').write('.')
if os.path.getsize('runs') <= 2: zk.exists('/early')
"""
        self.assertIn("too little was tested: 1 of 2", self.report(2, LOST, "--jobs=1", *python(program))["error"])

    def test_listen_address(self):
        program = "assert os.environ['ZOOKEEPER_HOSTS'].startswith('127.0.0.7:'); " + CORRECT % "b''"
        self.report(0, "--listen=127.0.0.7", "--max-runs=1", "--jobs=1", *python(program))


class UnsuitablePrograms(FaultTestCase):
    def refuses(self, text, *arguments):
        self.assertIn(text, self.expect(2, "quorumscope", "fault-test", *arguments))

    def test_messages(self):
        self.refuses("expected a program")
        self.refuses("add --ready or --znode", "--workload=true", "--", "true")
        self.refuses("left no time", "--max-time=1s", "--", "sleep", "1000")
        self.refuses("cannot start ./missing: No such file", "--", "./missing")
        self.refuses("never connected", "--", "true")
        self.refuses("never connected", "--timeout=1s", "--", "yes")
        self.refuses("fails without faults", *python("connect().get('/none')"))
        self.refuses("passed at first, but then failed", *python("connect(); os.mkdir('state')"))
        self.refuses("sends no requests", "--jobs=1", *python("connect()"))
        self.refuses("leave out every run", "--jobs=1", "--only=delete", *recipe("counter"))

    def test_too_much_data(self):
        self.refuses("too busy", *python("zk = connect()\nwhile True: zk.create('/', os.urandom(100000), sequence=True)"))

    def interrupt(self, number):
        """Sends the signal after the first failure, and returns the exit code and the remaining output."""
        command = ["quorumscope", "fault-test", "--json", "--timeout=1000s", LOST,
                   *python("zk = connect(); zk.exists('/a')\ntry: zk.exists('/b')\nexcept Exception: signal.pause()")]
        with subprocess.Popen(command, cwd=self.folder, env=self.environment, stdout=subprocess.PIPE, text=True) as process:
            next(line for line in process.stdout if json.loads(line).get("outcome") == "error")
            process.send_signal(number)
            return process.wait(DEADLINE), process.stdout.readlines()

    def test_interrupt_prints_findings_so_far(self):
        status, lines = self.interrupt(signal.SIGINT)
        self.assertEqual((status, len(json.loads(lines[-1])["findings"])), (130, 1))

    def test_ctrl_c_cleans_up_without_warnings(self):
        """Ctrl+C also reaches the current run, whose own cleanup races with that of the test."""
        marker = self.folder / "connected"
        command = ["quorumscope", "fault-test", "--jobs=1", *python("connect(); os.mkdir('connected'); signal.pause()")]
        for _ in range(15):
            with subprocess.Popen(command, cwd=self.folder, env=self.environment, start_new_session=True,
                                  stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as process:
                require(marker.exists, "the program has connected")
                os.killpg(process.pid, signal.SIGINT)
                output = process.communicate(timeout=DEADLINE)[0]
            self.assertEqual(process.returncode, 130, output)
            self.assertNotIn("Unable to remove", output)
            marker.rmdir()

    def test_kill_leaves_nothing(self):
        self.interrupt(signal.SIGKILL)
        require(lambda: not self.leftovers(), "nothing is left")


class Frontends(FaultTestCase):
    def test_pytest_marker(self):
        self.write("test_counter.py", """
            import pytest
            from kazoo.client import KazooClient

            @pytest.mark.fault_test(faults=["response-lost"], only=["setData"], jobs=1)
            @pytest.mark.parametrize("amount", [0, 1, None])
            def test_add(zookeeper, amount):
                if amount is None:
                    pytest.skip()
                zk = KazooClient(zookeeper.hosts, command_retry={"max_tries": -1})
                zk.start(100)
                zk.Counter("/counter").__add__(amount)
                zookeeper.wait_for_znode("/counter")
                zk.stop()
        """)
        output = self.expect(1, *PYTEST, "--rootdir", ".", "--", ".")
        self.check_report({"test_add[0]": "passed", "test_add[None]": "skipped", "test_add[1]": "failure: .*" + TWICE})
        self.assertIn("use accepted=, ignore= or timeout=.", output)
        self.assertRegex(output, r"recordings of failed tests =+\nquorumscope \S+response-lost\.qsrec")
        self.assertIn('has the data "2"', self.expect(1, *shlex.split(re.search("Reproduce: (.*)", output)[1])))

    def test_marker_does_not_blame_test_for_unreached_fault(self):
        self.write("test_early.py", """
            import os, pytest
            from kazoo.client import KazooClient

            @pytest.mark.fault_test(faults=["response-lost"], jobs=1)
            def test_reads(zookeeper):
                zk = KazooClient(zookeeper.hosts)
                zk.start(100)
                with open("runs", "a") as runs:
                    runs.write(".")
                if os.path.getsize("runs") <= 2:
                    zk.exists("/early")
                zk.stop()
        """)
        self.assertIn("too little was tested: 1 of 1", self.expect(1, *PYTEST))

    def test_window(self):
        window = Window(self, self.environment, "--servers", "3", "--port", str(free_block(3)))
        window.send("@tab debug", "@click showFaultTest", "@click faultTestOptions", "@type faultTest-only setData",
                    "@type faultTest-directory %s" % self.folder, "@click outage", "@click leader-crash",
                    "@click crash", "@click isolate",
                    "@type faultTest-command sleep 1000", "@click faultTestRun")
        window.shows("faultTestTitle", "Running without faults")
        window.send("@click faultTestRun")
        window.shows("faultTestMessage", "interrupted")
        window.send("@type faultTest-command " + shlex.join(recipe("counter")[1:]), "@click faultTestRun")
        window.shows("faultTestTitle", "1 finding in 3 runs")
        window.shows("faultTestDetails", "Open the lesson: ")
        window.shows("faultTestGrid", "setData /counter|Passed|Different||Different|Not run|Not run")
        window.send("@click faultTestAccept", "@click faultTestOpen")
        window.shows("verdictMessage", TWICE)
        window.shows("requestTable", "set /counter")
        window.shows("timeLive", "Go to end")
        window.send("@click showFaultTest")
        window.shows("faultTestGrid", "setData /counter|Passed|Accepted|")
        window.shows("faultTestTitle", "1 finding in 3 runs (1 accepted)")
        self.assertIn("applied-twice response-lost setData", (self.folder / "accepted-findings.txt").read_text())
        window.send("")
        window.process.wait(DEADLINE)

    def test_example_in_window(self):
        window = Window(self, self.environment, "--servers", "3", "--port", str(free_block(3)))
        window.send("@tab debug", "@click showFaultTest", "@type faultTest-command ./mine", "@click faultTestExample")
        window.shows("faultTestDetails", "Two instances led at the same time")
        window.shows("faultTestTitle", "1 finding in 2 runs")
        window.send("@click faultTestOtherExample")
        window.shows("faultTestTitle", "No findings in 2 runs")
        window.shows("faultTest-command", "./mine")
        window.send("")
        window.process.wait(DEADLINE)


if __name__ == "__main__":
    main()
