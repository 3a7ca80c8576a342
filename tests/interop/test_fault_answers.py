"""Checks that `quorumscope fault-test` finds known bugs in the recipes of kazoo and Curator, that each finding's
scenario reproduces it on our servers and on Apache's, and that correct recipes have no findings."""

import re
import sys

from curator import java, javac
from fault_testing import FaultTestCase, recipe
from harness import main
from user_project import HERE, PYTEST, ci_examples, ci_page

CONNECTION_FAULTS = "--faults=request-lost,response-lost,disconnect"


class KnownAnswers(FaultTestCase):
    def curator(self, name):
        self.expect(0, *javac(str(self.folder), HERE / "fault_programs/Recipes.java"))
        return ["--", *java(str(self.folder), "Recipes", name)]

    def finds(self, arguments, title, fault, request, symptom):
        report = self.report(1, *arguments)
        run = self.failed_run(report, title, fault, request)
        [confirmed] = [finding["runs"][0] for finding in report["findings"] if run in finding["runs"]]
        self.assertEqual((confirmed["failures"], confirmed["attempts"]), (3, 3), confirmed)
        self.reproduce(run, symptom)
        self.reproduce(run, symptom, "--apache")
        return run

    def finds_nothing(self, program):
        counts = self.report(0, CONNECTION_FAULTS, *program)["counts"]
        self.assertGreater(counts["passed"], counts["not-reached"])

    def test_counter(self):
        run = self.finds(recipe("counter"), "A retry applied the write twice", "response-lost", "setData /counter",
                         '/counter has the data "2" instead of "1"')
        self.assertEqual(run["data"], [{"path": "/counter", "expected": '"1"', "actual": '"2"'}])
        self.assertEqual(run["lesson"], "counter_adds_two")

    def test_lock_that_repeats_its_create(self):
        run = self.finds(["--faults=response-lost", "--only=create", *recipe("naive_lock")], "The program hangs",
                         "response-lost", "create /lock/n-", "the program is still running")
        self.assertEqual(run["lesson"], "orphaned_lock")

    def test_lock_that_does_not_block(self):
        self.finds([CONNECTION_FAULTS, *recipe("try_lock")], "An ephemeral znode was orphaned", "request-lost",
                   "delete /lock/*__lock__# (program#2)", "is 1 instead of 0")

    def test_double_barrier(self):
        run = self.finds(["--faults=disconnect", *recipe("double_barrier")], "The program hangs", "disconnect",
                         "exists /barrier/ready", "the program is still running")
        self.assertIn("had set a watch with exists /barrier/ready", run["description"])

    def test_curator_create(self):
        self.finds([CONNECTION_FAULTS, *self.curator("create")], "A retry got NodeExists for the program's own znode",
                   "response-lost", "create /job", "NodeExistsException")

    def test_curator_counter(self):
        [finding] = self.report(1, "--faults=response-lost", *self.curator("counter"))["findings"]
        [difference] = finding["runs"][0]["data"]
        self.assertRegex(difference["expected"] + difference["actual"], r'x01".*x02"$')

    def test_service_that_registers_once(self):
        self.finds(["--znode=/service", "--faults=session-expired", *recipe("register_once")],
                   "The service did not recover: /service is missing", "session-expired", "ready", "/service does not exist")

    def test_blocking_lock(self):
        self.finds_nothing(recipe("lock"))

    def test_curator_mutex(self):
        self.finds_nothing(self.curator("mutex"))

    def test_idempotent_create(self):
        self.finds_nothing(self.curator("idempotent"))


class Guide(FaultTestCase):
    def test_examples_print_what_is_shown(self):
        for name, text in ci_examples("fault-test").items():
            self.write(name, text)
        shown = re.search(r"-- python3 counter.py\n(.*?)```", ci_page(name="fault-test"), re.S)[1]
        self.assertIn(shown, (HERE / "../../README.md").read_text(encoding="utf-8"))
        output = self.expect(1, "quorumscope", "fault-test", "--", sys.executable, "counter.py")
        for part in shown.split("   ...\n"):
            self.assertIn(part, output)
        self.assertIn("A retry applied the write twice", self.expect(1, *PYTEST))


if __name__ == "__main__":
    main()
