"""Operates the real GUI, through drive_gui.cpp."""
import json
import os
import subprocess

from harness import PROGRAM, require

GUI = os.path.join(os.path.dirname(PROGRAM), "drive_gui")


class Window:
    def __init__(self, test, environment, *arguments):
        self.process = subprocess.Popen([GUI, "--language", "en", *arguments], env=environment, text=True,
                                        stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        test.addCleanup(self.process.communicate)
        test.addCleanup(self.process.kill)
        self.shown = {}

    def send(self, *lines):
        print(*lines, sep="\n", file=self.process.stdin, flush=True)

    def read(self):
        """Returns the visible text, keyed by object name."""
        self.send("@show")
        self.shown = json.loads(self.process.stdout.readline())
        return self.shown

    def shows(self, name, text):
        """Waits until the named widget's text, or one of its rows, contains `text`."""
        def is_shown():
            value = self.read().get(name, [])
            return any(text in row for row in ([value] if isinstance(value, str) else value))
        try:
            require(is_shown, "%s shows %s" % (name, text), 60, 0.1)
        except AssertionError as error:
            raise AssertionError("%s; the window shows %s" % (error, self.shown)) from None

    def has(self, name, rows):
        """Waits until the named widget has exactly these rows."""
        try:
            require(lambda: self.read().get(name) == rows, "%s has the rows %s" % (name, rows), 60, 0.1)
        except AssertionError as error:
            raise AssertionError("%s; it has %s" % (error, self.shown.get(name))) from None
