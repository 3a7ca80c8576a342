"""Builds the JUnit extension in app/bindings/java, and runs the tests of ExtensionCases.java in parallel."""

from curator import MAKE_JAR, javac, junit
from harness import main
from user_project import HERE, ProjectCase

PARALLEL = ["--config=junit.jupiter.execution.parallel." + setting for setting in (
    "enabled=true", "mode.default=concurrent", "config.strategy=fixed", "config.fixed.parallelism=3")]


class Extension(ProjectCase):
    def test_reports_verdicts_and_recordings(self):
        self.expect(0, MAKE_JAR, "extension.jar")
        self.expect(0, *javac(self.folder, HERE / "ExtensionCases.java"))
        output = self.expect(1, *junit(self.folder, "--select-class=ExtensionCases", "--reports-dir=.", *PARALLEL))
        passed = "expiresOneSession", "injectsClientFaults", "injectsServerFaults", "appliesAnnotation", "quotesArguments"
        recorded = {"noClient": "failure: .*connected", "noSession": "error: .*would reach nobody",
                    "noWrite": "failure: .*drop response", "asserts": "failure: .*quit.*qsrec",
                    "interrupted": "error: .*interrupted while", "teardown": "failure: .*in teardown"}
        self.check_report({**dict.fromkeys(passed, "passed"), **recorded, "skips": "skipped",
                           "cannotStart": "error: .*--servers"}, "TEST-junit-jupiter.xml")
        self.assertCountEqual([path.split("-")[-2] for path in self.recordings()], recorded)
        for path in self.recordings():
            self.assertIn("run: quorumscope %s\n" % path, output)
        self.assertEqual(self.leftovers(), [])


if __name__ == "__main__":
    main()
