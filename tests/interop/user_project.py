"""Runs pytest and JUnit in a temporary project, with the plugin from the source tree and the programs from the build tree."""

import contextlib
import os
import re
import subprocess
import sys
import tempfile
import textwrap
import unittest
from pathlib import Path
from xml.etree import ElementTree

from harness import PROGRAM

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
PYTEST = [sys.executable, "-m", "pytest", "-q", "-p", "no:cacheprovider", "-p", "xdist.plugin", "-p", "quorumscope.pytest_plugin",
          "--strict-markers", "--basetemp=pytest-temp", "--junitxml=report.xml"]


def ci_page(language="en", name="ci"):
    return (ROOT / f"resources/docs/guide/{language}/{name}.md").read_text(encoding="utf-8")


def ci_examples(name="ci"):
    """Returns the example files on one of the guide's pages about testing, keyed by file name."""
    return dict(re.findall("^`([^`/]+)`:\n\n```\n(.*?)```$", ci_page(name=name), re.M | re.S))


class ProjectCase(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="my project-")))
        self.temporary = self.enterContext(tempfile.TemporaryDirectory())
        self.environment = dict(
            os.environ, TMPDIR=self.temporary, XDG_RUNTIME_DIR=self.temporary, QUORUMSCOPE_HOME=self.temporary,
            QUORUMSCOPE_PROGRAM="", PATH="%s:%s" % (Path(PROGRAM).resolve().parent, os.environ["PATH"]),
            PYTHONPATH="%s:%s" % (ROOT / "app/bindings/python/src", HERE), PYTHONDONTWRITEBYTECODE="1",
            PYTEST_DISABLE_PLUGIN_AUTOLOAD="1")

    def write(self, name, text):
        (self.folder / name).write_text(textwrap.dedent(text), encoding="utf-8")

    def expect(self, status, *command, timeout=400):
        """Runs a command in the project, checks its exit status, and returns its output."""
        done = subprocess.run(command, cwd=self.folder, env=self.environment, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True, timeout=timeout, check=False)
        self.assertEqual(done.returncode, status, done.stdout)
        return done.stdout

    def check_report(self, expected, file="report.xml"):
        """Matches each test's "failure: TEXT", "error: TEXT", "skipped: TEXT" or "passed" with a regular expression."""
        found = {}
        for case in ElementTree.parse(self.folder / file).iter("testcase"):
            found.setdefault(case.get("name").split("(")[0], []).extend(
                "%s: %s" % (child.tag, child.text) for child in case if child.tag in ("failure", "error", "skipped"))
        self.assertCountEqual(found, expected)
        for name, pattern in expected.items():
            with self.subTest(name):
                self.assertLessEqual(len(found[name]), 1, found[name])
                self.assertRegex("".join(found[name]) or "passed", "(?s)^" + pattern)

    def recordings(self, directory="quorumscope-failures"):
        return sorted(str(path.relative_to(self.folder)) for path in self.folder.glob(directory + "/*"))

    def leftovers(self):
        """Returns the temporary files and the processes of the commands that ran in this project."""
        found = os.listdir(self.temporary)
        for process in Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                command = (process / "cmdline").read_bytes()
                if self.temporary.encode() in command + (process / "environ").read_bytes():
                    found.append(command)
        return found
