"""Builds the Debian package, installs it in a minimal Debian system and runs its programs there.
usage: test_package.py ROOT
ROOT is the source directory. Requires root and debootstrap."""

import glob
import os
import re
import shutil
import signal
import subprocess
import sys
import unittest

import harness
from harness import Headless, four_letter_word, free_block, require
from kazoo_clients import client, stop

ROOT = sys.argv[1]
INSTALLER = os.path.join(ROOT, "installer")
BARE = os.environ.get("QS_BARE")  # root of the minimal system; set by bare-system, which reruns this script
INSIDE = [os.path.join(INSTALLER, "bare-system"), "inside"]
SCENARIO = "/usr/share/quorumscope/scenarios/zab_overview.scenario"


def inside(*command, **options):
    """Runs a command in the minimal system and returns its standard output. Fails if the exit status is not 0."""
    done = subprocess.run([*INSIDE, *command], capture_output=True, text=True, check=False, **options)
    assert done.returncode == 0, "%s: exit %d\n%s%s" % (command, done.returncode, done.stdout[-3000:],
                                                        done.stderr[-3000:])
    return done.stdout


def running():
    """Returns the command lines of all processes in the minimal system."""
    found = []
    for entry in glob.glob("/proc/[0-9]*"):
        try:
            if os.readlink(entry + "/root") == BARE:
                with open(entry + "/cmdline", encoding="utf-8") as file:
                    found.append(file.read().replace("\0", " "))
        except OSError:
            continue
    return found


class Installed(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        package, = glob.glob(os.path.join(ROOT, "build", "quorumscope_*.deb"))
        name = shutil.copy(package, os.path.join(BARE, "tmp"))[len(BARE):]
        inside("apt-get", "-q", "update")
        output = inside("env", "DEBIAN_FRONTEND=noninteractive", "apt-get", "-q", "-y", "--no-install-recommends",
                      "install", name)
        print("package: %.1f MB; %s" % (os.path.getsize(package) / 1e6, re.search("Fetched .*", output).group(0)))

    def tearDown(self):
        require(lambda: not running(), "no process is left running; found: %s" % running(), 5)

    def test_installs_programs_manuals_and_scenarios(self):
        for program in "quorumscope", "quorumscope-sim", "quorumscope-replica":
            self.assertRegex(inside(program, "--version"), r"\b\d+\.\d+\.\d+\n$")
            self.assertTrue(glob.glob("%s/usr/share/man/man[18]/%s.[18].gz" % (BARE, program)), program)
        self.assertIn(SCENARIO + "  First light\n", inside("quorumscope-sim", "list", "scenarios"))
        self.assertIn("\nok: First light, ", inside("quorumscope-sim", "run", SCENARIO))

    def test_gui_renders(self):
        self.assertTrue(inside("fc-list", ":lang=zh-cn"), "a Chinese font is installed")
        for language in "en", "zh_CN":
            screenshot = "/tmp/%s.png" % language
            inside("quorumscope", "--scenario", SCENARIO, "--at", "3s", "--language", language, "--screenshot",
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
        harness.PROGRAM = os.path.join(BARE, "tmp", "quorumscope")
        with open(harness.PROGRAM, "w", encoding="utf-8") as file:
            file.write("#!/bin/sh\nexec %s quorumscope \"$@\"\n" % " ".join(INSIDE))
        os.chmod(harness.PROGRAM, 0o755)
        with Headless(3, arguments=["--data-dir", "/tmp/ensemble"], backend="local") as ensemble:
            ensemble.serving()
            self.assertEqual(len(running()), 4)
            zk = client(ensemble.servers)
            zk.create("/written", b"1")
            stop(zk)
            self.assertEqual(ensemble.execute("quit"), "ok quit")


def main():
    if BARE:
        unittest.main(argv=sys.argv[:1], verbosity=2)
    if os.geteuid() != 0 or shutil.which("debootstrap") is None:
        sys.exit("This test needs root and debootstrap.")
    for old in glob.glob(os.path.join(ROOT, "build", "quorumscope_*.deb")):
        os.remove(old)
    subprocess.run([os.path.join(INSTALLER, "bootstrap"), "package"], check=True)
    again = [sys.executable, "-B", "-W", "ignore", os.path.abspath(__file__), ROOT]
    sys.exit(subprocess.run([INSIDE[0], "with", *again], check=False).returncode)


if __name__ == "__main__":
    main()
