"""Installs the Debian package in a minimal Debian system and runs its programs there.
usage: installer/bare-system with python3 test_package.py ROOT VERSION"""

import glob
import os
import re
import shutil
import signal
import subprocess
import sys
import unittest

import harness
from bare_system import BARE, INSIDE, ROOT, VERSION, inside, running, wrapper
from harness import Headless, four_letter_word, free_block, require
from kazoo_clients import client, stop

SCENARIO = "/usr/share/quorumscope/scenarios/zab_overview.scenario"


class Installed(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        package, = glob.glob(os.path.join(ROOT, "build", "quorumscope_%s_*.deb" % VERSION))
        name = shutil.copy(package, os.path.join(BARE, "tmp"))[len(BARE):]
        inside("apt-get", "-q", "update")
        output = inside("env", "DEBIAN_FRONTEND=noninteractive", "apt-get", "-q", "-y", "--no-install-recommends",
                      "install", name)
        print("package: %.1f MB; %s" % (os.path.getsize(package) / 1e6, re.search("Fetched .*", output).group(0)))

    def tearDown(self):
        require(lambda: not running(), "no process is left running; found: %s" % running(), 5)

    def test_installs_programs_manuals_and_scenarios(self):
        for program in "quorumscope", "quorumscope-replica":
            self.assertRegex(inside(program, "--version"), r"\b\d+\.\d+\.\d+\n$")
            self.assertTrue(glob.glob("%s/usr/share/man/man[18]/%s.[18].gz" % (BARE, program)), program)
        self.assertEqual(sorted(glob.glob("quorumscope*", root_dir=BARE + "/usr/bin")), ["quorumscope", "quorumscope-replica"])
        self.assertRegex(inside("/usr/libexec/quorumscope/quorumscope-proxy", "--version"), r"\b\d+\.\d+\.\d+\n$")
        self.assertIn(SCENARIO + "  ZAB overview\n", inside("quorumscope", "list", "scenarios"))
        self.assertIn("\nok: ZAB overview, ", inside("quorumscope", "run", "--fast", SCENARIO))

    def test_gui_renders(self):
        self.assertTrue(inside("fc-list", ":lang=zh-cn"), "a Chinese font is installed")
        for language in "en", "zh_CN":
            screenshot = "/tmp/%s.png" % language
            inside("quorumscope", "export", SCENARIO, "--window", "--at", "3s", "--language", language, "--output",
                   screenshot)
            self.assertGreater(os.path.getsize(BARE + screenshot), 50_000)

    def test_standalone_server_responds(self):
        port = free_block(1)
        with open(BARE + "/tmp/zoo.cfg", "w", encoding="ascii") as file:
            file.write("dataDir=/tmp/zk\nclientPort=%d\nclientPortAddress=127.0.0.1\n" % port)

        def mode():
            try:
                return "Mode: standalone\n" in four_letter_word(port, "srvr", 2)
            except OSError:
                return False
        with subprocess.Popen([*INSIDE, "quorumscope-replica", "/tmp/zoo.cfg"], stderr=subprocess.DEVNULL) as server:
            try:
                require(mode, "the server responds to srvr")
            finally:
                server.send_signal(signal.SIGTERM)
            self.assertEqual(server.wait(harness.DEADLINE), 0)

    def test_local_cluster_accepts_write(self):
        harness.PROGRAM = wrapper("gui", "quorumscope")
        with Headless(3, backend="local") as ensemble:
            ensemble.serving()
            self.assertEqual(len(running()), 5, "the command, its cleanup process and three servers")
            zk = client(ensemble.servers)
            zk.create("/written", b"1")
            stop(zk)
            self.assertEqual(ensemble.execute("quit"), "ok quit")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1], verbosity=2)
