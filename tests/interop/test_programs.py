"""Tests faults between a program and its servers, in the Lab and with server processes: kazoo, unmodified, loses its
connection or its session, waits for late answers, or is cut off."""

import shutil
import subprocess
import sys
import tempfile
import time
import unittest

from harness import Headless, main, require
from kazoo_clients import client, found, stop

from kazoo.client import KazooState

NAME = "python3"  # a program is named after its process

OTHER = """import sys
from kazoo.client import KazooClient
KazooClient(sys.argv[1]).start(30)
print(flush=True)
sys.stdin.read()
"""


class Programs:
    """The tests of both worlds. A subclass has ensemble()."""

    def setUp(self):
        self.ensemble = self.start()
        self.addCleanup(self.ensemble.quit)
        self.ensemble.serving()
        self.states = []
        self.zk = client(self.ensemble.servers, start=False)
        self.zk.add_listener(self.states.append)
        self.zk.start(timeout=30)
        self.addCleanup(stop, self.zk)
        self.zk.create("/mine", b"", ephemeral=True)
        require(lambda: self.ensemble.answer("delay client %s 1ms" % NAME) == "ok delayed", "the program has a name")
        self.ensemble.ok("delay client %s ok" % NAME)

    def another_process(self):
        """Starts a second program of the same name, and waits for its session."""
        other = subprocess.Popen([sys.executable, "-c", OTHER, self.ensemble.servers], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self.addCleanup(other.communicate)
        other.stdout.readline()

    def require_client(self, name):
        require(lambda: self.ensemble.answer("delay client %s 1ms" % name) == "ok delayed", "there is a client " + name)

    def test_its_connection_breaks_and_its_session_lives(self):
        session = self.zk.client_id
        self.ensemble.ok("drop client " + NAME)
        require(lambda: KazooState.SUSPENDED in self.states, "kazoo notices")
        require(lambda: found(self.zk, "/mine"), "it is back, and its ephemeral is there")
        self.assertEqual(self.zk.client_id, session)
        self.assertNotIn(KazooState.LOST, self.states)

    def test_its_session_expires(self):
        session = self.zk.client_id
        self.ensemble.ok("expire client " + NAME)
        require(lambda: KazooState.LOST in self.states, "kazoo notices")
        require(lambda: self.states[-1] == KazooState.CONNECTED, "it has a new session")
        self.assertIs(found(self.zk, "/mine"), False)
        self.assertNotEqual(self.zk.client_id, session)

    def test_its_answers_are_late(self):
        self.ensemble.ok("delay client %s 400ms" % NAME)
        begin = time.monotonic()
        self.zk.exists("/mine")
        self.assertGreater(time.monotonic() - begin, 0.7)
        self.ensemble.ok("delay client %s ok" % NAME)
        begin = time.monotonic()
        self.zk.exists("/mine")
        self.assertLess(time.monotonic() - begin, 0.4)
        self.assertEqual(self.states, [KazooState.CONNECTED])

    def test_a_delay_beyond_its_timeout_ends_its_session(self):
        other = client(self.ensemble.servers)
        self.addCleanup(stop, other)
        self.ensemble.ok("delay client %s 200s" % NAME)
        require(lambda: found(other, "/mine") is False, "its session expires")
        self.ensemble.ok("delay client %s ok" % NAME)
        require(lambda: KazooState.LOST in self.states, "kazoo learns of its loss")

    def test_it_is_cut_off_until_its_session_is_gone(self):
        other = client(self.ensemble.servers)
        self.addCleanup(stop, other)
        self.ensemble.ok("cut client " + NAME)
        self.assertEqual(self.ensemble.answer("cut client " + NAME), "error already cut")
        require(lambda: KazooState.SUSPENDED in self.states, "kazoo hears nothing")
        require(lambda: found(other, "/mine") is False, "its session expires")
        self.assertNotIn(KazooState.LOST, self.states)  # nobody can tell it
        self.ensemble.ok("heal client " + NAME)
        require(lambda: KazooState.LOST in self.states, "kazoo learns of its loss")
        require(lambda: self.states[-1] == KazooState.CONNECTED, "it has a new session")
        self.assertIs(found(self.zk, "/mine"), False)

    def test_the_end_of_a_delay_frees_what_waits(self):
        self.ensemble.ok("delay client %s 600s" % NAME)
        asked = self.zk.exists_async("/mine")
        self.assertFalse(asked.wait(0.3))
        self.ensemble.ok("delay client %s ok" % NAME)
        self.assertTrue(asked.get(timeout=30))

    def test_a_newcomer_does_not_inherit_its_cut(self):
        other = client(self.ensemble.servers)
        self.addCleanup(stop, other)
        self.require_client(NAME + "-2")
        self.ensemble.ok("cut client " + NAME)
        self.ensemble.ok("expire client " + NAME)
        require(lambda: found(other, "/mine") is False, "its session ends")
        self.another_process()
        self.require_client(NAME + "-3")
        self.assertEqual(self.ensemble.answer("heal all"), "ok healed")
        require(lambda: KazooState.LOST in self.states, "kazoo learns of its loss")

    def test_a_new_session_is_cut_off_too(self):
        self.ensemble.ok("cut client " + NAME)
        again = client(self.ensemble.servers, start=False)
        self.addCleanup(stop, again)
        again.start_async()
        # Server processes learn whose session it is only once it is open.
        require(lambda: again.exists_async("/").wait(1) is False, "the new session hears nothing")
        self.ensemble.ok("heal client " + NAME)
        require(lambda: found(again, "/"), "the new session is served")

    def test_it_keeps_its_number(self):
        other = client(self.ensemble.servers)
        self.addCleanup(stop, other)
        self.require_client(NAME + "-2")
        self.zk.stop()
        session = other.client_id
        self.ensemble.ok("expire client %s-2" % NAME)
        require(lambda: other.connected and other.client_id != session, "it has a new session")
        self.require_client(NAME + "-2")

    def test_commands_that_cannot_act_are_refused(self):
        for command, why in (("expire session 0x1234", "there is no session 0x1234"),
                             ("expire client nobody", "there is no client nobody"),
                             ("client %s at 1" % NAME, "there is another client %s already" % NAME)):
            self.assertEqual(self.ensemble.answer(command), "error " + why)
        self.ensemble.ok("expire session 0x%x" % self.zk.client_id[0])

    def test_it_goes_elsewhere_when_one_server_is_cut_off(self):
        port = int(self.zk._connection._socket.getpeername()[1])
        node = port - self.ensemble.port + 1
        self.ensemble.ok("cut client %s at %d" % (NAME, node))
        require(lambda: KazooState.SUSPENDED in self.states, "kazoo hears nothing")
        require(lambda: found(self.zk, "/mine"), "another server takes the session")
        self.assertNotIn(KazooState.LOST, self.states)


class InTheLab(Programs, unittest.TestCase):
    def start(self):
        return Headless()

    def test_it_keeps_the_name_that_the_user_gave(self):
        self.assertTrue(any(self.ensemble.answer("name conn %d billing" % n).startswith("ok") for n in range(1, 999, 2)))
        self.ensemble.ok("expire client billing")
        require(lambda: KazooState.LOST in self.states and self.zk.connected, "it has a new session")
        self.require_client("billing")


class WithServerProcesses(Programs, unittest.TestCase):
    def start(self):
        folder = tempfile.mkdtemp(prefix="programs-")
        self.addCleanup(shutil.rmtree, folder, True)
        return Headless(arguments=["--data-dir", folder], world="local")


if __name__ == "__main__":
    main()
