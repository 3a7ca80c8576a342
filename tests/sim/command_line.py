"""Tests the subcommands that need only the engine, through the test driver: output and exit codes for --help, --version,
invalid arguments, invalid files and failed expectations.

usage: command_line.py SIM ROOT"""

import json
import os
import resource
import subprocess
import sys
import tempfile
import unittest

SIM, ROOT = sys.argv[1:3]
ZAB_OVERVIEW = os.path.join(ROOT, "resources/scenarios/zab_overview.scenario")


def sim(*arguments, cwd=ROOT):
    return subprocess.run([SIM, *arguments], capture_output=True, text=True, cwd=cwd, timeout=60)


class CommandLine(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = folder.name

    def scenario(self, text):
        path = os.path.join(self.folder, "my.scenario")
        with open(path, "wb") as out:
            out.write(text)
        return path

    def error_of(self, *arguments):
        """Expects exit code 2 and exactly one line on standard error. Returns that line without the program name."""
        done = sim(*arguments)
        self.assertEqual(done.returncode, 2, done)
        self.assertEqual(done.stdout, "")
        self.assertEqual(done.stderr.count("\n"), 1, done.stderr)
        self.assertTrue(done.stderr.startswith("quorumscope-sim: "), done.stderr)
        return done.stderr[len("quorumscope-sim: "):-1]

    def test_prints_help_and_version(self):
        for arguments in (["--help"], ["run", "--help"], ["history", "trace", "--help"], ["fuzz", "--help"],
                          ["model-check", "--help"], ["list", "--help"]):
            done = sim(*arguments)
            self.assertEqual(done.returncode, 0)
            self.assertIn("--help", done.stdout)
        version = sim("--version")
        self.assertEqual(version.returncode, 0)
        self.assertRegex(version.stdout, r"^quorumscope-sim \d+\.\d+\.\d+\n$")

    def test_rejects_invalid_arguments(self):
        for arguments in ([], ["dance"], ["run"], ["run", ZAB_OVERVIEW, "--sed", "1"], ["run", ZAB_OVERVIEW, "--seed", "x"],
                          ["run", ZAB_OVERVIEW, "--seed", "-1"], ["run", ZAB_OVERVIEW, "--seed", "18446744073709551616"],
                          ["fuzz", "--servers", "0"], ["fuzz", "--servers", "ten"], ["fuzz", "--seeds", "5"],
                          ["fuzz", "--seeds", "5..4"], ["fuzz", "--seeds", "1..2..3"], ["fuzz", "--seeds", "-1..2"],
                          ["list"], ["list", "mutants"],
                          ["model-check"], ["model-check", ZAB_OVERVIEW, "--depth", "-1"],
                          ["model-check", ZAB_OVERVIEW, "--states", "0"],
                          ["fuzz", "--mutant", "EpochNotIncremented"], ["fuzz", "--protocol", "paxos", "--server-settings"]):
            with self.subTest(arguments=arguments):
                self.error_of(*arguments)

    def test_model_check_reports_search_results(self):
        initial = self.scenario(b"ensemble zab replicas=3\nexpect leader\n")
        done = sim("model-check", initial, "--depth", "3", "--param", "crashes=1")
        self.assertEqual(self.error_of("model-check", initial, "--param", "crashes=1"),
                         initial + ': cannot set unknown parameter "crashes"')
        self.assertEqual(done.returncode, 2)
        initial = self.scenario(b"param crashes=0\nensemble zab replicas=3\nexpect leader\n")
        done = sim("model-check", initial, "--depth", "3", "--param", "crashes=1")
        self.assertEqual(done.returncode, 0, done)
        self.assertRegex(done.stdout, r"^depth 3, incomplete, \d+ transitions\n"
                                      r"\d+\.\d\d s CPU time, \d+ states per second\nno violation\n\d+ distinct states\n$")
        found = json.loads(sim("model-check", initial, "--depth", "3", "--json").stdout)
        self.assertEqual(set(found), {"states", "transitions", "depth", "complete", "cpuSeconds", "statesPerSecond", "violation"})
        self.assertIsNone(found["violation"])
        self.assertIn("this event is not possible in the current state",
                      self.error_of("model-check", self.scenario(b"restart 1\n")))

    def test_model_check_finds_paxos_violation(self):
        initial = os.path.join(ROOT, "resources/model_check/paxos.scenario")
        def model_check(*settings):
            return sim("model-check", initial, "--depth", "200", *[word for s in settings for word in ("--param", s)])
        done = model_check("acceptors=3", "values=1", "ballots=2")
        self.assertEqual(done.returncode, 0, done)
        self.assertTrue(done.stdout.endswith("no violation\n1681 distinct states\n"), done.stdout)
        done = model_check("without=report-vote")
        self.assertEqual(done.returncode, 3, done)
        self.assertIn("VIOLATION P-01 after 12 events: coffee and tea were both chosen\n    propose P1 tea\n",
                      done.stdout)
        self.assertIn("reproduced in the simulator: P-01", done.stdout)
        self.assertIn("from 1 to 4", self.error_of("model-check", initial, "--param", "values=5"))
        self.assertIn("too many acceptors", self.error_of("model-check", initial, "--param", "ballots=9"))

    def test_compare_reports_metrics_and_history(self):
        plan = os.path.join(ROOT, "resources/comparisons/one_partition_two_outcomes.comparison")
        out = os.path.join(self.folder, "history")
        done = sim("compare", plan, "--json", "--jepsen", out)
        self.assertEqual(done.returncode, 0, done)
        zab, store = json.loads(done.stdout)["systems"]
        self.assertEqual((zab["atRisk"], zab["lost"]["toOtherSide"], zab["violations"]), (0, 0, 0))
        self.assertEqual(store["available"]["answered"], store["available"]["due"])
        self.assertEqual(store["atRisk"], store["lost"]["toOtherSide"])
        self.assertIn("consistency: per session", sim("compare", plan).stdout)
        with open(out + "-2", encoding="utf-8") as file:
            events = [json.loads(line) for line in file]
        self.assertEqual(sum(e["type"] == "invoke" for e in events), sum(e["type"] == "ok" for e in events))
        self.assertEqual([e["time"] for e in events], sorted(e["time"] for e in events))
        busy = set()
        for event in events:  # Jepsen checkers require numeric process IDs and one pending operation per process.
            self.assertEqual(event["process"] in busy, event["type"] != "invoke")
            busy ^= {int(event["process"])}
        path = self.scenario(b"system zab\nat 1s\n")
        self.assertEqual(self.error_of("compare", path), path + ": a comparison needs two to four `system` lines")

    def compare(self, load, faults, store=""):
        """Compares ZAB with the eventually consistent store on three nodes. Returns the path of the plan, and the
        metrics and history of each system."""
        plan = self.scenario(("system zab\nsystem eventual %s\nload %s\n%s\nat 9s\n" % (store, load, faults)).encode())
        out = os.path.join(self.folder, "history")
        systems = json.loads(sim("compare", plan, "--json", "--jepsen", out).stdout)["systems"]
        for number, system in enumerate(systems, 1):
            began, system["history"] = {}, []
            with open("%s-%d" % (out, number), encoding="utf-8") as file:
                for event in map(json.loads, file):
                    if event["type"] == "invoke":
                        began[event["process"]] = event["time"]
                    elif event["type"] == "ok":
                        system["history"].append(dict(event, began=began[event["process"]], node=event["client"][-1]))
        return plan, systems

    @staticmethod
    def lost_write_bounds(history):
        """Returns lower and upper bounds on the number of writes that were overwritten by an earlier write.

        A read is stale with respect to a write if every value it returned was acknowledged before the write began. A
        stale read proves the loss if its node had already acknowledged or returned the write. If there is no stale
        read, the history shows no loss."""
        writes = {(op["key"], op["value"]): op for op in history if op["f"] == "write"}
        reads = [op for op in history if op["f"] == "read"]
        for read in reads:
            values = [read["value"], *read.get("siblings", [])]
            read["written"] = max(writes.get((read["key"], value), {"time": float("inf")})["time"] for value in values)
        proven = possible = 0
        for write in writes.values():
            seen = {}
            for op in history:
                if (op["key"], op["value"]) == (write["key"], write["value"]):
                    seen.setdefault(op["node"], op["time"])
            stale = [op for op in reads if op["key"] == write["key"] and op["written"] < write["began"] < op["time"]]
            possible += bool(stale)
            proven += any(op["node"] in seen and seen[op["node"]] < op["began"] for op in stale)
        return proven, possible

    def test_lost_writes_agree_with_the_history(self):
        skew = "at 4s skew 1 5s\n"
        for faults, store, loses in (
                (skew + "delay all<->all 500ms", "", True),
                (skew + "delay all->2 500ms", "r=1 w=2", True),
                (skew + "cut 1->2,3\nat 6s heal all", "", True),
                (skew + "hold 1->2,3\nat 5s freeze 1\nat 6s release all\nthaw 1", "", True),
                (skew + "clog 1->all 2s\nat 4100ms drop 1->all\nat 5s kill 3\nat 7s restart 3", "", True),
                (skew + "delay all<->all 500ms\nat 5s kill 2\ndisk 2 wipe\nrestart 2", "", True),
                (skew + "delay all<->all 500ms", "conflicts=siblings", False),
                ("at 4s delay all<->all 500ms\nat 5s kill 1\nfreeze 2\nat 6s restart 1\nthaw 2", "", False)):
            with self.subTest(faults=faults, store=store):
                zab, metrics = self.compare("rate=200/s reads=98% keys=2", faults, store)[1]
                proven, possible = self.lost_write_bounds(metrics["history"])
                lost = sum(metrics["lost"].values()) - metrics["lost"]["toOwnSide"]
                self.assertEqual((sum(zab["lost"].values()), self.lost_write_bounds(zab["history"])[0]), (0, 0))
                self.assertEqual((proven > 0, lost > 0), (loses, loses))
                self.assertTrue(proven <= lost <= possible, (proven, lost, possible))

    def test_availability_reports_excluded_requests(self):
        plan, systems = self.compare("rate=10/s until=8s", "at 2s kill 1")
        self.assertEqual([system["excludedRequests"] for system in systems], [50, 50])
        self.assertIn("100% (100 of 100 requests); excludes 50 requests to crashed or frozen nodes",
                      sim("compare", plan).stdout)

    def test_rejects_invalid_scenario_files(self):
        self.assertEqual(self.error_of("run", "/nowhere.scenario"), "/nowhere.scenario: cannot be read: No such file or directory")
        self.assertEqual(self.error_of("run", self.folder), self.folder + ": is a directory")
        path = self.scenario(b"expect leader\n\nkill nobody\n")
        self.assertEqual(self.error_of("run", path),
                         path + ':3:6: expected a node (1 to 63, leader, followers, follower, observers, minority, majority, '
                                'all or a bound name), found "nobody"')
        for garbage in (b"", b"\x00\x01\x02", b"\xff" * 100, b"(" * 100000, b"x" * (1 << 21)):
            self.error_of("run", self.scenario(garbage))

    def test_selects_branches_and_sets_parameters(self):
        path = self.scenario(b'param who=1\nexpect leader\nbranch "a"\n  kill $who\nbranch "b"\n  kill 9\n')
        self.assertEqual(sim("run", path).returncode, 1)
        self.assertEqual(sim("run", path, "--branch", "a").returncode, 0)
        self.assertEqual(sim("run", path, "--branch", "a", "--param", "who=9").returncode, 1)
        self.assertEqual(self.error_of("run", path, "--branch", "c"), path + ": no such branch: c")
        self.assertEqual(self.error_of("run", path, "--param", "x=1"), path + ': cannot set unknown parameter "x"')
        self.assertEqual(self.error_of("run", path, "--param", "x"), "--param expects NAME=VALUE, but got 'x'")
        out = os.path.join(self.folder, "trace")
        self.assertEqual(self.error_of("run", path, "--recording", out),
                         path + ": a trace can record only one branch; select one with --branch")
        self.assertFalse(os.path.exists(out))

    def test_burst_of_large_responses_is_bounded(self):
        with tempfile.NamedTemporaryFile("w", suffix=".scenario") as file:
            file.write("expect leader\nclient a at 1\nclient a: create /x %s\nwait 1s\n"
                       "repeat 5000 client a: get /x\nwait 20s\n" % ("x" * 1_000_000))
            file.flush()
            self.assertIn("256 MiB in responses", sim("run", file.name).stdout)
        self.assertLess(resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss, 3 << 20)  # in KiB

    def test_reports_unwritable_output(self):
        for option in ("--recording", "--trace-json", "--transcript"):
            done = sim("run", ZAB_OVERVIEW, option, "/nowhere/out")
            self.assertEqual(done.returncode, 2)
            self.assertEqual(done.stderr, "quorumscope-sim: /nowhere/out: No such file or directory\n")

    def test_rejects_invalid_trace_files(self):
        out = os.path.join(self.folder, "trace")
        self.assertEqual(sim("run", ZAB_OVERVIEW, "--recording", out).returncode, 0)
        with open(out, "rb") as file:
            complete = file.read()
        self.assertEqual(os.stat(out).st_mode & 0o777, 0o600)
        for command in ("trace", "check"):
            self.assertEqual(self.error_of("history", command, self.folder), self.folder + ": is a directory")
            self.assertEqual(self.error_of("history", command, "/nowhere"), "/nowhere: cannot be read: No such file or directory")
            self.assertEqual(self.error_of("history", command, ZAB_OVERVIEW),
                             ZAB_OVERVIEW + ": byte 0: not a recording: missing QSRECORD signature")
        with open(out, "wb") as file:
            file.write(complete[:-2])
        done = sim("history", "trace", out)
        self.assertEqual(done.returncode, 2)
        self.assertEqual(done.stderr, "quorumscope-sim: %s: byte %d: the file is truncated\n" % (out, len(complete) - 4))
        self.assertEqual(sim("history", "check", out).returncode, 2)

    def test_external_text_is_escaped(self):
        name = rb'scenario "\xff\x1b\x7f\xc2\x9b\n"' + b"\n"
        escaped = r"\xff\x1b\x7f\xc2\x9b\x0a"
        path = self.scenario(name + rb'say "\x1b"' + b"\n")
        transcript = os.path.join(self.folder, "transcript")
        self.assertIn("ok: " + escaped, sim("run", path, "--transcript", transcript).stdout)
        with open(transcript, encoding="utf-8") as file:
            self.assertIn(r"narration: \x1b", file.read())
        os.mkdir(os.path.join(self.folder, "resources"))
        os.symlink(self.folder, os.path.join(self.folder, "resources/scenarios"))
        self.assertIn(escaped, sim("list", "scenarios", cwd=self.folder).stdout)
        self.assertEqual(self.error_of("run", b"/\xff\x1b\n"), r"/\xff\x1b\x0a: cannot be read: No such file or directory")
        self.assertIn(r"--\x1b", self.error_of("run", path, "--\x1b"))
        done = sim("compare", self.scenario(name + b"system zab\nsystem eventual\nat 4s\n"), "--json")
        self.assertRegex(done.stdout, r"^[ -~]+\n$")
        self.assertEqual(json.loads(done.stdout)["name"], "\ufffd\x1b\x7f\x9b\n")

    def test_error_truncates_long_token(self):
        self.assertLess(len(self.error_of("run", self.scenario(b"x" * 100000))), 2000)

    def test_held_messages_are_limited(self):
        path = self.scenario(b"ensemble paxos retry=1ms\nhold all<->all\npropose 1 x\nwait 400s\n")
        done = sim("run", path)
        self.assertEqual(done.returncode, 1, done)
        self.assertIn(path + ":4: the run exceeds the limit of 1000000 messages in flight", done.stdout)

    def test_rejects_device_file(self):
        for command in ["run"], ["compare"], ["history", "trace"], ["history", "check"]:
            self.assertEqual(self.error_of(*command, "/dev/zero"), "/dev/zero: not a regular file")

    def test_accepts_large_scenario(self):
        """A saved run can be as large as 16 MiB."""
        self.assertEqual(sim("run", self.scenario(b"expect leader\n" + b"# nothing\n" * 1600000)).returncode, 0)

    def test_exit_code_reflects_expectations(self):
        self.assertEqual(sim("run", ZAB_OVERVIEW).returncode, 0)
        path = self.scenario(b"expect leader\nexpect no leader within 1s\n")
        done = sim("run", path)
        self.assertEqual(done.returncode, 1)
        self.assertIn(path + ":2: there is still a leader after 1s", done.stdout)

    def test_seed_determines_trace(self):
        traces = []
        for arguments in (["--seed", "1"], ["--seed", "1"], ["--seed", "2"]):
            out = os.path.join(self.folder, "trace")
            self.assertEqual(sim("run", ZAB_OVERVIEW, "--recording", out, *arguments).returncode, 0)
            with open(out, "rb") as trace:
                traces.append(trace.read())
        self.assertEqual(traces[0], traces[1])
        self.assertNotEqual(traces[0], traces[2])

    def test_lists_scenarios_and_checks(self):
        self.assertIn("zab_overview.scenario  ZAB overview", sim("list", "scenarios").stdout)
        elsewhere = subprocess.run([SIM, "list", "scenarios"], capture_output=True, text=True, cwd="/", timeout=60)
        self.assertIn("zab_overview.scenario  ZAB overview", elsewhere.stdout)
        checks = sim("list", "checks").stdout
        for check in ("Z-01", "Z-03", "Z-11"):
            self.assertIn(check, checks)

    def test_fuzz_prints_json_report(self):
        done = sim("fuzz", "--seeds", "1..12", "--json")
        self.assertEqual(done.returncode, 0, done)
        report = json.loads(done.stdout)
        self.assertEqual((report["seeds"], report["violations"], report["invalid"]), (12, 0, 0))
        for key in ("committed", "operations", "records", "simulatedHours", "cpuSeconds"):
            self.assertGreater(report[key], 0, key)
        self.assertEqual(sorted(report["checks"]), ["M-01", "M-05", "S-01", "S-02", "S-03", "S-04", "S-05", "S-06", "S-07", "S-08",
                                                    "S-09", "S-10", "S-11", "S-12", "S-13", "S-14", "S-16", "S-18", "S-20",
                                                    "Z-01", "Z-02", "Z-03", "Z-05", "Z-06", "Z-07", "Z-08", "Z-09",
                                                    "Z-10", "Z-11", "Z-12", "Z-13", "Z-14", "Z-15", "Z-16", "Z-17",
                                                    "Z-18", "Z-19", "Z-20", "Z-21", "Z-22", "Z-23"])
        self.assertEqual(len(report["goals"]), 45)
        self.assertGreater(report["goals"]["W-01"], 0)
        for name, check in report["checks"].items():
            self.assertGreater(check["premiseTrue"], 0, name)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
