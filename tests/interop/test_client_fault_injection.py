"""Injects faults between an external client and its servers: a dropped connection, delayed responses, an expired
session and a cut link. The clients use kazoo and Curator. The faults come from a scenario or from the buttons on the
Debug tab, and run in both the simulator and a local cluster."""

import contextlib
import os
import shutil
import subprocess
import sys
import tempfile
import threading
import unittest
import unittest.mock

from curator import java, javac
from harness import DEADLINE, PROGRAM, Cluster, free_block, main, require
from servers import word

HERE = os.path.dirname(os.path.abspath(__file__))
GUI = os.path.join(os.path.dirname(PROGRAM), "drive_gui")

# The client may be connected to any server, so each server is isolated once.
SCENARIO = """wait client {0} within 100s
expect present path=/session-1 on leader within 60s
drop client {0}
expect present path=/back-1 on leader within 60s
delay client {0} 500ms
expect present path=/late on leader within 60s
delay client {0} ok
expire client {0}
expect present path=/session-2 on leader within 60s
expect absent path=/back-2 on leader
""" + "".join("cut %d<->all\nexpect role %d looking within 60s\nheal all\nexpect converged within 60s\n" % (node, node)
              for node in (1, 2, 3)) + """expect present path=/back-2 on leader within 60s
verify
"""


class Witnesses:
    """Tests shared by both client libraries. A subclass provides command() and NAME, the name assigned to its
    client."""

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
        """Returns the only server that has the witness's session, or None if there is not exactly one. The simulator's
        example clients have a shorter session timeout."""
        found = [each + 1 for each in range(3) if ",to=10000," in word(self.port + each, "cons")]
        return found[0] if len(found) == 1 else None

    def play(self, *arguments):
        file = os.path.join(self.folder, "faults.scenario")
        with open(file, "w", encoding="ascii") as out:
            out.write(SCENARIO.format(self.NAME))
        with self.running([PROGRAM, "run", file, "--port", str(self.port), *arguments]) as servers:
            self.assertRegex(servers.stdout.readline(), "^serving ")
            with self.witness():
                output = servers.stdout.read()
            self.assertEqual(servers.wait(DEADLINE), 0, output)

    def press(self, *arguments):
        with self.running([GUI, "--language", "en", *arguments]) as gui:
            require(lambda: all("Mode: " in word(self.port + each, "srvr") for each in range(3)),
                    "all servers are serving")
            with self.witness() as program:
                reported = []
                threading.Thread(target=lambda: reported.extend(map(str.strip, program.stdout)), daemon=True).start()
                expected = []
                for buttons, event in (("", "session-1"), ("Break connection\n", "back-1"),
                                      ("Cut off from server {0}\n", "back-2"),
                                      ("@click faultHeal\nDelay messages\n", "late"),
                                      ("Expire session\n", "session-2")):
                    if "{0}" in buttons:
                        buttons = buttons.format(require(self.node, "the client is connected to exactly one server"))
                    gui.stdin.write(buttons)
                    gui.stdin.flush()
                    expected.append(event)
                    require(lambda: len(reported) >= len(expected), "the client reports " + event)
                    self.assertEqual(reported[:len(expected)], expected)
            gui.stdin.close()
            self.assertEqual(gui.wait(DEADLINE), 0)

    def test_scenario_injects_faults_in_simulator(self):
        self.play()

    def test_scenario_injects_faults_in_local_cluster(self):
        self.play("--backend", "local")

    def test_debug_tab_injects_faults_in_simulator(self):
        self.press("--servers", "3", "--port", str(self.port), "--speed", "1")

    def test_debug_tab_injects_faults_in_local_cluster(self):
        cluster = Cluster(self.folder)
        cluster.ok("create", "--port", self.port)
        cluster.start()
        self.addCleanup(cluster, "stop")
        with unittest.mock.patch.dict(os.environ, cluster.environment):
            self.press("cluster", "open", cluster.name)


class Kazoo(Witnesses, unittest.TestCase):
    NAME = "witness.py"

    def command(self):
        return [sys.executable, "-B", os.path.join(HERE, "witness.py")]


class Curator(Witnesses, unittest.TestCase):
    NAME = "Witness"

    def command(self):
        subprocess.run(javac(self.folder, os.path.join(HERE, "Witness.java")), check=True)
        return java(self.folder, "Witness")


if __name__ == "__main__":
    main()
