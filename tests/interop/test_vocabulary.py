"""Walks the whole command tree of `quorumscope`, and checks that all commands share one vocabulary. The tree comes from
the program's completions and help, so a new command or option must follow the rules or be listed as an exception."""

import collections
import datetime
import functools
import json
import os
import pathlib
import re
import shlex
import subprocess
import time
import unittest

from harness import DEADLINE, PROGRAM, free_block, main, require
from named_cluster import ClusterCase

# The arguments with which each command runs, in an order that works. The cluster "demo" is running. PORT is free.
ARGUMENTS = {
    "cluster create": "other --port PORT", "cluster start": "other --owner PID", "cluster restart": "other 1",
    "cluster add-server": "other", "cluster remove-server": "other 4", "cluster resize": "other --servers 4",
    "cluster stop": "other", "cluster remove": "other",
    "cluster list": "", "cluster status": "demo", "cluster address": "demo", "cluster config": "demo", "cluster logs": "demo",
    "cluster exec": "demo heal all", "cluster record-reads": "demo on",
    "znode create": "demo /new", "znode set": "demo /new x", "znode get": "demo /new", "znode stat": "demo /new",
    "znode ls": "demo /", "znode export": "demo /new", "znode delete": "demo /new", "znode import": "demo app.json",
    "znode watch": "demo /app --count 1",
    "history incidents": "demo", "history requests": "demo", "history sessions": "demo", "history explain": "demo 1:2",
    "history trace": "demo", "history check": "demo", "history record": "demo --output demo.qsrec",
    "run": "test.scenario", "fault-test": "--dry-run -- sh -c 'quorumscope znode create $ZOOKEEPER_HOSTS /a >/dev/null'",
    "compare": "--sites 3", "fuzz": "--protocol paxos --seeds 1..3", "model-check": "one_write --depth 2", "list": "checks",
}
# Further forms of a command that print by other means.
VARIANTS = ["run test.scenario --fast", "run -", "list scenarios"]
ENDLESS = ["cluster logs demo --follow", "history incidents demo --follow", "znode watch demo /quiet"]

# --- The exceptions, with their reasons

NOT_RUN = {"connect": "opens a window", "cluster open": "opens a window", "export": "draws a file"}
WITHOUT_JSON = {
    **NOT_RUN,
    **dict.fromkeys(["cluster " + name for name in ("create", "start", "stop", "restart", "add-server", "remove-server",
                                                    "resize", "remove", "record-reads")], "makes a change, which `status` reports"),
    "cluster exec": "makes a change; `run - --cluster NAME --json` responds in JSON",
    "history record": "writes a file",
    "znode export": "always prints JSON",
}
CUT_SHORT = {"run -": "an unfinished test has not passed"}
# An option has one name. It may also have the letter that zkCli, mkdir and tail give it.
LETTERS = {"-h,--help", "-f,--follow", "-p,--parents", "-R,--recursive", "-s,--sequential"}
SEVERAL_VALUE_NAMES = {"--output": "a command writes one file, or several of one kind into a directory"}
NOT_DURATIONS = {"--speed": "a ratio of two durations"}
INPUT_OPTIONS = {"--from-configs", "--restore", "--auth", "--file", "--accepted"}
# A command that writes several kinds of file names each option after its kind.
KINDS = {"--junit", "--recording", "--failure-recording", "--failure-files", "--transcript", "--jepsen"}
OUTPUT_BESIDE_KINDS = {"compare": "with --sites, it writes only a slide"}

ISO_8601 = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}(Z|[+-]\d\d:\d\d)")
Parameter = collections.namedtuple("Parameter", "name value help")


def ask(*words):
    return subprocess.check_output([PROGRAM, *words], text=True, timeout=DEADLINE)


def parameters_in(text):
    """Returns the options and positional arguments that a help text lists."""
    sections = re.split(r"\n(?=\S)", re.sub(r"\n {20,}", "  ", text))
    lines = [line for each in sections if not each.startswith(("Example", "A DEPLOYMENT")) for line in each.splitlines()]
    matches = (re.fullmatch(r" +(-[-\w]+(?:, *-[-\w]+)*|[A-Z]+)(?: (\S+))?(?: +(.*))?", line) for line in lines)
    return [Parameter(match[1], match[2] or "", match[3] or "") for match in matches if match]


@functools.cache
def tree():
    """Returns the parameters of every command, by its words. The program itself is the empty string."""
    out = {}
    pending = [[]]
    while pending:
        words = pending.pop()
        out[" ".join(words)] = parameters_in(ask(*words, "--help"))
        pending += [[*words, name] for name in ask("--complete", "help", *words, "").split()]
    return out


def leaves():
    return {command for command in tree() if command and not any(other.startswith(command + " ") for other in tree())}


def options():
    return [(command, each) for command, parameters in tree().items() for each in parameters if each.name.startswith("-")]


def has(command, name):
    return any(each.name == name for each in tree()[command])


def members(value, name=""):
    """Yields the name and the value of every scalar in a JSON value."""
    if isinstance(value, dict):
        for key, each in value.items():
            yield from members(each, key)
    elif isinstance(value, list):
        for each in value:
            yield from members(each, name)
    else:
        yield name, value


class Names(unittest.TestCase):
    def error_of(self, command, *arguments):
        done = subprocess.run([PROGRAM, *command.split(), *arguments], stdin=subprocess.DEVNULL, capture_output=True,
                              text=True, timeout=DEADLINE, check=False)
        self.assertEqual(done.returncode, 2, done.stderr)
        return done.stderr

    def test_tables_match_the_tree(self):
        self.assertEqual(leaves(), {*ARGUMENTS, *NOT_RUN})
        for command in tree():
            with self.subTest(command):
                listed = {each.name.split(",")[-1].strip() for each in tree()[command] if each.name.startswith("-")}
                self.assertEqual(listed, set(ask("--complete", *command.split(), "--").split()))

        names = {option.name for _, option in options()}
        self.assertLessEqual({*SEVERAL_VALUE_NAMES, *NOT_DURATIONS, *INPUT_OPTIONS, *KINDS}, names)

    def test_options_have_one_spelling(self):
        for command, option in options():
            with self.subTest(command=command, option=option.name):
                self.assertTrue(re.fullmatch(r"--[-a-z]+", option.name) or option.name.replace(" ", "") in LETTERS)
                self.assertNotRegex(option.help, r"(?i)\b(same as|alias|synonym)\b")

    def test_option_takes_the_same_kind_of_value_everywhere(self):
        values = collections.defaultdict(set)
        for _, option in options():
            values[option.name].add(option.value)
        self.assertEqual({name for name in values if len(values[name]) > 1}, set(SEVERAL_VALUE_NAMES))

    def test_durations_need_and_accept_units(self):
        def is_duration(option):
            mentions_time = re.search(r"(?i)\b(ms|(milli)?seconds|minutes|how long|timeout)\b", option.help)
            return option.value in ("DURATION", "TIME", "T") or (option.value and mentions_time)

        durations = [(command, each.name) for command, each in options() if is_duration(each) and each.name not in NOT_DURATIONS]
        self.assertIn(("fault-test", "--timeout"), durations)
        for command, name in durations:
            with self.subTest(command=command, option=name):
                # The required arguments are missing, so the command never runs.
                self.assertIn(name + " expects", self.error_of(command, name, "5000"))
                for value in "5000ms", "5s", "1m":
                    self.assertNotIn(name + " expects", self.error_of(command, name, value))

    def test_output_options_are_named_by_rule(self):
        for command, parameters in tree().items():
            with self.subTest(command):
                files = {each.name for each in parameters if re.match(r"FILE|DIR|PATH|PREFIX|OUT", each.value)}
                outputs = files - INPUT_OPTIONS
                allowed = KINDS if len(outputs) > 1 else {"--output"}
                self.assertLessEqual(outputs, allowed | {"--output"} if command in OUTPUT_BESIDE_KINDS else allowed)

                positionals = [each for each in parameters if not each.name.startswith("-")]
                self.assertEqual([each.name for each in positionals if "to write" in each.help], [])

    def test_reports_offer_json(self):
        self.assertEqual({command for command in leaves() if not has(command, "--json")}, set(WITHOUT_JSON))


class Behavior(ClusterCase):
    def setUp(self):
        super().setUp()
        # A zone other than UTC shows a time whose offset is wrong.
        self.cluster.environment.update(TZ="XYZ-5", PATH=os.path.dirname(os.path.abspath(PROGRAM)) + os.pathsep + os.environ["PATH"])
        self.addCleanup(self.execute, "cluster remove other --if-exists")
        pathlib.Path(self.home, "test.scenario").write_text("expect leader\n")

        self.create()
        self.znode("create", "/app")
        self.znode("export", "/app", "--output", os.path.join(self.home, "app.json"))

    def start(self, line, stdout=subprocess.PIPE):
        words = [str(free_block(9)) if word == "PORT" else word.replace("PID", str(os.getpid())) for word in shlex.split(line)]
        return subprocess.Popen([PROGRAM, *words], cwd=self.home, env=self.cluster.environment, text=True,
                                stdin=subprocess.DEVNULL, stdout=stdout, stderr=subprocess.PIPE)

    def execute(self, line, **options):
        """Returns the exit code, the standard output and the standard error."""
        with self.start(line, **options) as process:
            try:
                if line.startswith("znode watch") and "/app" in line:
                    require(lambda: self.znode("set", "/app", "x") or process.poll() is not None, "the watch reports a change")
                output, errors = process.communicate(timeout=DEADLINE)
            finally:
                process.kill()
        return process.returncode, output, errors

    def assert_times_are_iso_8601(self, value):
        for name, each in members(value):
            if isinstance(each, (int, float)):
                is_unix_time = any(abs(each / scale - time.time()) < 3600 for scale in (1, 1e3, 1e6))
                self.assertFalse(is_unix_time, name)
            elif isinstance(each, str) and (name in ("time", "start", "end", "ctime", "mtime") or re.match(r"\d{4}-\d\d-", each)):
                self.assertTrue(ISO_8601.fullmatch(each), (name, each))
                self.assertAlmostEqual(datetime.datetime.fromisoformat(each).timestamp(), time.time(), delta=3600, msg=name)

    def test_json_is_valid_and_has_iso_8601_times(self):
        self.cluster.ok("restart", "leader")
        require(lambda: self.cluster.history("incidents", "--json"), "the history has an incident")

        lines = ["%s --json %s" % each for each in ARGUMENTS.items() if has(each[0], "--json")]
        for line in lines + [each + " --json" for each in VARIANTS]:
            with self.subTest(line):
                status, output, errors = self.execute(line)
                self.assertEqual(status, 0, errors)
                is_one_document = output.startswith(("{\n", "[\n"))
                values = [json.loads(each) for each in ([output] if is_one_document else output.splitlines())]
                self.assertTrue(values)
                self.assert_times_are_iso_8601(values)

    def test_closed_pipe_ends_every_command_quietly(self):
        reader, writer = os.pipe()
        os.close(reader)
        self.addCleanup(os.close, writer)

        lines = [" ".join(each) for each in ARGUMENTS.items()] + [command + " --help" for command in tree()]
        for line in lines + VARIANTS + ENDLESS + ["run test.scenario --transcript /dev/stdout"]:
            with self.subTest(line):
                status, _, errors = self.execute(line, stdout=writer)
                self.assertEqual(status, 141 if line in CUT_SHORT else 0, errors)
                self.assertNotIn("quorumscope: ", errors)

        status, _, errors = self.execute("fault-test --json " + ARGUMENTS["fault-test"].replace("--dry-run", ""), stdout=writer)
        self.assertEqual((status, errors), (141, ""))

    def test_unknown_cluster_or_server_is_invalid_input(self):
        lines = [" ".join(each) for each in ARGUMENTS.items() if each[0] != "cluster create"] + ["run - --cluster demo"]
        unknown = [re.sub(r" (demo|other)\b(?!\.)", " nowhere", line) for line in lines if re.search(r" (demo|other)\b", line)]
        unknown += [command + " demo 9" for command in leaves() if has(command, "SERVER")]
        unknown += ["cluster exec demo " + each for each in ("kill 9", "cut 1->9", "expire client nobody")]
        for line in unknown:
            with self.subTest(line):
                status, _, errors = self.execute(line)
                self.assertEqual(status, 2, errors)
                self.assertRegex(errors, "no cluster is named 'nowhere'|no server 9|does not exist")

    def test_state_that_already_holds_is_a_success(self):
        for request in ("stop demo 1", "start demo 1", "exec demo stop 1", "exec demo kill 1", "exec demo restart 1",
                        "exec demo kill 1,2", "exec demo restart 1,2", "exec demo restart all",
                        "exec demo freeze 1", "exec demo thaw 1", "exec demo cut 1->2",
                        "exec demo heal 1->2", "exec demo disk 1 ok", "record-reads demo on", "stop demo", "stop demo 1",
                        "start demo --owner PID"):
            for attempt in 1, 2:
                with self.subTest(request=request, attempt=attempt):
                    status, _, errors = self.execute("cluster " + request)
                    self.assertEqual(status, 0, errors)

        # These leave a server in another state than the requested one.
        self.cluster.ok("stop", 1)
        self.refused(1, "is down", "exec", "freeze 1")
        self.refused(1, "already down", "exec", "kill 1,2")


if __name__ == "__main__":
    main()
