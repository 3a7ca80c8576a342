"""Runs the programs that the tab Recipes offers for kazoo, Curator and the C client, with the connect string of server
processes in them, and looks whether a lock of Curator is seen as a lock."""

import os
import re
import shutil
import subprocess
import tempfile
import unittest

from curator import java, javac
from harness import PROGRAM, Headless, main, require, skip
from kazoo_clients import client, stop

CODE = os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../resources/code")
LOCK_WORDS = os.path.join(os.path.dirname(PROGRAM), "..", "tests", "lock_words")
# What the program of each recipe says, by any client library.
SAYS = {"lock": "the lock is mine, token 0x", "election": "I lead", "registry": "billing", "config": "blue",
        "names": "my name is "}
CONNECT = "127.0.0.1:2181,127.0.0.1:2182,127.0.0.1:2183"

if not os.path.exists("/usr/include/zookeeper/zookeeper.h") or shutil.which("gcc") is None:
    skip("the C client is missing: apt-get install gcc libzookeeper-mt-dev")


class Code(unittest.TestCase):
    def setUp(self):
        """Each test has servers of its own, since programs that have ended keep their names."""
        self.folder = tempfile.mkdtemp(prefix="code-")
        self.addCleanup(shutil.rmtree, self.folder, True)
        self.trace = os.path.join(self.folder, "trace")
        self.servers = Headless(arguments=["--trace", self.trace, "--data-dir", self.folder + "/data"], world="local")
        self.servers.serving()

    def program(self, name):
        """Writes the program with the connect string of these servers, and returns its path."""
        with open(os.path.join(CODE, name), encoding="utf-8") as file:
            text = file.read()
        self.assertEqual(text.count(CONNECT), 1, name)
        path = os.path.join(self.folder, name)
        with open(path, "w", encoding="utf-8") as file:
            file.write(text.replace(CONNECT, self.servers.servers))
        return path

    def java(self, recipe):
        name = recipe.capitalize()
        subprocess.run(javac(self.folder, self.program(name + ".java")), check=True)
        return java(self.folder, name)

    def c(self, recipe):
        out = os.path.join(self.folder, recipe)
        subprocess.run(["gcc", self.program(recipe + ".c"), "-o", out, "-lzookeeper_mt"], check=True)
        return [out]

    def test_every_program_runs(self):
        for recipe, says in SAYS.items():
            for command in (["/usr/bin/python3", self.program(recipe + ".py")], self.java(recipe), self.c(recipe)):
                done = subprocess.run(command, capture_output=True, text=True, timeout=60, check=False)
                self.assertEqual(done.returncode, 0, (command, done.stderr[-2000:]))
                self.assertIn(says, done.stdout, (command, done.stderr[-2000:]))
        self.assertEqual(self.servers.quit(), 0)

    def test_the_lock_of_curator_is_seen_as_a_lock(self):
        """The programs for Curator and for the C client wait behind a znode such as Curator makes, each one for the one
        before. kazoo gives other names, and would wait for none of them."""
        zk = client(self.servers.servers)
        zk.create("/lock/_c_1-lock-", b"ada", ephemeral=True, sequence=True, makepath=True)
        waiting = []
        for command in (self.java("lock"), self.c("lock"), self.java("lock")):
            waiting.append(subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True))
            require(lambda: len(zk.get_children("/lock")) == 1 + len(waiting), "the next one stands in the queue")
        require(lambda: self.servers.watched("/lock") == len(waiting), "each watches the one before")
        require(lambda: self.servers.answer("delay client java-2 1ms") == "ok delayed", "the last one has its name")
        zk.delete("/lock/" + next(name for name in zk.get_children("/lock") if name.startswith("_c_1-")))
        tokens = [int(re.search("token (0x[0-9a-f]+)", each.communicate(timeout=60)[0]).group(1), 16) for each in waiting]
        self.assertEqual(tokens, sorted(tokens))
        stop(zk)
        self.assertEqual(self.servers.quit(), 0)
        done = subprocess.run([LOCK_WORDS, self.trace, "/lock"], capture_output=True, text=True, timeout=60, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        queue = done.stdout.splitlines()
        self.assertEqual(queue[0], 'python3 holds; data "ada"')
        self.assertRegex(queue[1], "^java waits, watches python3; data ")
        self.assertEqual(queue[2], 'lock waits, watches java; data "me"')
        self.assertRegex(queue[3], "^java-2 waits, watches lock; data ")


if __name__ == "__main__":
    main()
