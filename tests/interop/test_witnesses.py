"""Breaks what is between a program and its servers: its connection, the speed of its answers, its session, and the way
to its server. The programs are on kazoo and on Curator; the faults come from a scenario and from the buttons of the tab
Debug; the servers are those of a Lab, and processes."""

import contextlib
import os
import shutil
import subprocess
import sys
import tempfile
import threading
import unittest

from curator import java, javac
from harness import DEADLINE, PROGRAM, free_block, main, require
from servers import word

HERE = os.path.dirname(os.path.abspath(__file__))
WINDOW = os.path.join(os.path.dirname(PROGRAM), "press_in_debug")

# The program may be at any server, so each of them is cut off once.
SCENARIO = """wait client {0} within 100s
expect present path=/session-1 on leader within 60s
drop client {0}
expect present path=/back-1 on leader within 60s
delay client {0} 500ms
expect present path=/late on leader within 60s
delay client {0} ok
expire client {0}
expect present path=/session-2 on leader within 60s
expect discarded path=/back-2 on leader
""" + "".join("cut %d<->all\nexpect role %d looking within 60s\nheal all\nexpect converged within 60s\n" % (node, node)
              for node in (1, 2, 3)) + """expect present path=/back-2 on leader within 60s
verify
"""


class Witnesses:
    """The tests for both libraries. A subclass has NAME, under which its program is known, and command()."""

    def setUp(self):
        self.folder = tempfile.mkdtemp(prefix="witness-")
        self.addCleanup(shutil.rmtree, self.folder, True)
        self.port = free_block(9)

    @contextlib.contextmanager
    def running(self, command):
        with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:
            try:
                yield process
            finally:
                process.kill()

    def witness(self):
        return self.running(self.command() + [",".join("127.0.0.1:%d" % (self.port + each) for each in range(3))])

    def node(self):
        """The one server that has a session; None if there are more, or none."""
        found = [each + 1 for each in range(3) if "sid=0x" in word(self.port + each, "cons")]
        return found[0] if len(found) == 1 else None

    def play(self, *world):
        file = os.path.join(self.folder, "faults.scenario")
        with open(file, "w", encoding="ascii") as out:
            out.write(SCENARIO.format(self.NAME))
        with self.running([PROGRAM, "--headless", file, "--client-port", str(self.port), *world]) as servers:
            self.assertRegex(servers.stdout.readline(), "^serving ")
            with self.witness():
                said = servers.stdout.read()
            self.assertEqual(servers.wait(DEADLINE), 0, said)

    def press(self, *world):
        with self.running([WINDOW, "--language", "en", "--replicas", "3", "--client-port", str(self.port), *world]) as window:
            require(lambda: all("Mode: " in word(self.port + each, "srvr") for each in range(3)), "all serve")
            with self.witness() as program:
                told = []
                threading.Thread(target=lambda: told.extend(map(str.strip, program.stdout)), daemon=True).start()
                expected = []
                for buttons, news in (("", "session-1"), ("Break its connection\n", "back-1"),
                                      ("Cut it off from node {0}\n", "back-2"),
                                      ("Heal all\nDelay its messages\n", "late"),
                                      ("Let its session expire\n", "session-2")):
                    if "{0}" in buttons:
                        buttons = buttons.format(require(self.node, "the program is at one server"))
                    window.stdin.write(buttons)
                    window.stdin.flush()
                    expected.append(news)
                    require(lambda: len(told) >= len(expected), "the program tells " + news)
                    self.assertEqual(told[:len(expected)], expected)
            window.stdin.close()
            self.assertEqual(window.wait(DEADLINE), 0)

    def test_a_scenario_in_the_lab(self):
        self.play()

    def test_a_scenario_with_server_processes(self):
        self.play("--world", "local", "--data-dir", self.folder + "/data")

    def test_the_window_of_a_lab(self):
        self.press("--speed", "1")

    def test_the_window_of_server_processes(self):
        self.press("--world", "local", "--data-dir", self.folder + "/data")


class Kazoo(Witnesses, unittest.TestCase):
    NAME = "python3"

    def command(self):
        return [sys.executable, "-B", os.path.join(HERE, "witness.py")]


class Curator(Witnesses, unittest.TestCase):
    NAME = "java"

    def command(self):
        subprocess.run(javac(self.folder, os.path.join(HERE, "Witness.java")), check=True)
        return java(self.folder, "Witness")


if __name__ == "__main__":
    main()
