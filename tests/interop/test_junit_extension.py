"""Builds the JUnit extension in app/bindings/java, and runs the tests of ExtensionCases.java in parallel."""

import zipfile
from xml.etree import ElementTree

from curator import MAKE_JAR, javac, junit
from harness import PROGRAM, main
from user_project import HERE, ProjectCase

PARALLEL = ["--config=junit.jupiter.execution.parallel." + setting for setting in (
    "enabled=true", "mode.default=concurrent", "config.strategy=fixed", "config.fixed.parallelism=3")]


class Extension(ProjectCase):
    def test_jar_has_coordinates_of_pom(self):
        name = self.expect(0, MAKE_JAR, ".").strip()
        version = self.expect(0, PROGRAM, "--version").split()[-1]
        self.assertEqual(name, "quorumscope-junit-%s.jar" % version)
        with zipfile.ZipFile(self.folder / name) as jar:
            pom = ElementTree.fromstring(jar.read("META-INF/maven/org.quorumscope/quorumscope-junit/pom.xml"))
        self.assertEqual(pom.findtext("{*}version"), version)

    def test_reports_verdicts_and_recordings(self):
        self.expect(0, MAKE_JAR, ".")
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
