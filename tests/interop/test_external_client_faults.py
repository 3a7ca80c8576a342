"""Tests faults between an external client and its servers, in the simulator and in a local cluster. An unmodified kazoo
client loses its connection or session, receives delayed responses, or is cut off."""

import pathlib
import subprocess
import sys
import tempfile
import unittest

from harness import OWN_NAME, Headless, main, require
from kazoo_clients import client, found, round_trip_time, stop

from kazoo.client import KazooState

OTHER = """import sys
from kazoo.client import KazooClient
KazooClient(sys.argv[1]).start(30)
print(flush=True)
sys.stdin.read()
"""


class Programs:
    """Tests shared by both backends. A subclass provides start()."""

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
        self.ensemble.wait_for_client(OWN_NAME)

    def another_process(self):
        """Starts a second process with the same name and waits for its session."""
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        script = pathlib.Path(folder.name, OWN_NAME)
        script.write_text(OTHER)
        other = subprocess.Popen([sys.executable, script, self.ensemble.servers], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self.addCleanup(other.communicate)
        other.stdout.readline()

    def test_session_survives_dropped_connection(self):
        session = self.zk.client_id
        self.ensemble.ok("drop client " + OWN_NAME)
        require(lambda: KazooState.SUSPENDED in self.states, "kazoo detects the connection loss")
        require(lambda: found(self.zk, "/mine"), "the client reconnects and its ephemeral still exists")
        self.assertEqual(self.zk.client_id, session)
        self.assertNotIn(KazooState.LOST, self.states)

    def test_client_gets_new_session_after_expiry(self):
        session = self.zk.client_id
        self.ensemble.ok("expire client " + OWN_NAME)
        require(lambda: KazooState.LOST in self.states, "kazoo learns that its session expired")
        require(lambda: self.states[-1] == KazooState.CONNECTED, "the client has a new session")
        self.assertIs(found(self.zk, "/mine"), False)
        self.assertNotEqual(self.zk.client_id, session)

    def test_delay_slows_responses(self):
        self.ensemble.ok("delay client %s 400ms" % OWN_NAME)
        delayed = min(round_trip_time(self.zk) for _ in range(3))
        self.assertGreater(delayed, 0.7)
        self.ensemble.ok("delay client %s ok" % OWN_NAME)
        require(lambda: round_trip_time(self.zk) < delayed / 2, "responses are no longer delayed")
        self.assertEqual(self.states, [KazooState.CONNECTED])

    def test_delay_longer_than_timeout_expires_session(self):
        other = client(self.ensemble.servers)
        self.addCleanup(stop, other)
        self.ensemble.ok("delay client %s 200s" % OWN_NAME)
        require(lambda: found(other, "/mine") is False, "the session expires")
        self.ensemble.ok("delay client %s ok" % OWN_NAME)
        require(lambda: KazooState.LOST in self.states, "kazoo learns that its session expired")

    def test_cut_client_learns_of_expiry_after_heal(self):
        other = client(self.ensemble.servers)
        self.addCleanup(stop, other)
        self.ensemble.ok("cut client " + OWN_NAME)
        self.assertEqual(self.ensemble.execute("cut client " + OWN_NAME), "error already cut")
        require(lambda: KazooState.SUSPENDED in self.states, "kazoo's connection times out")
        require(lambda: found(other, "/mine") is False, "the session expires")
        self.assertNotIn(KazooState.LOST, self.states)  # no server can notify the client
        self.ensemble.ok("heal client " + OWN_NAME)
        require(lambda: KazooState.LOST in self.states, "kazoo learns that its session expired")
        require(lambda: self.states[-1] == KazooState.CONNECTED, "the client has a new session")
        self.assertIs(found(self.zk, "/mine"), False)

    def test_removing_delay_releases_pending_requests(self):
        self.ensemble.ok("delay client %s 600s" % OWN_NAME)
        pending = self.zk.exists_async("/mine")
        self.assertFalse(pending.wait(0.3))
        self.ensemble.ok("delay client %s ok" % OWN_NAME)
        self.assertTrue(pending.get(timeout=30))

    def test_new_process_does_not_inherit_cut(self):
        other = client(self.ensemble.servers)
        self.addCleanup(stop, other)
        self.ensemble.wait_for_client(OWN_NAME + "-2")
        self.ensemble.ok("cut client " + OWN_NAME)
        self.ensemble.ok("expire client " + OWN_NAME)
        require(lambda: found(other, "/mine") is False, "the session expires")
        self.another_process()
        self.ensemble.wait_for_client(OWN_NAME + "-3")
        self.assertEqual(self.ensemble.execute("heal all"), "ok healed")
        require(lambda: KazooState.LOST in self.states, "kazoo learns that its session expired")

    def test_cut_applies_to_new_sessions(self):
        self.ensemble.ok("cut client " + OWN_NAME)
        again = client(self.ensemble.servers, start=False)
        self.addCleanup(stop, again)
        again.start_async()
        # A local cluster can identify the owner of a session only after the session is open.
        require(lambda: again.exists_async("/").wait(1) is False, "the new session gets no response")
        self.ensemble.ok("heal client " + OWN_NAME)
        require(lambda: found(again, "/"), "the new session is served")

    def test_client_keeps_numbered_name_after_expiry(self):
        other = client(self.ensemble.servers)
        self.addCleanup(stop, other)
        self.ensemble.wait_for_client(OWN_NAME + "-2")
        self.zk.stop()
        session = other.client_id
        self.ensemble.ok("expire client %s-2" % OWN_NAME)
        require(lambda: other.connected and other.client_id != session, "the client has a new session")
        self.ensemble.wait_for_client(OWN_NAME + "-2")

    def test_rejects_inapplicable_commands(self):
        for command, why in (("expire session 0x1234", "session 0x1234 does not exist"),
                             ("expire client nobody", "client nobody does not exist; the clients are: " + OWN_NAME),
                             ("client %s at 1" % OWN_NAME, "a different client named %s already exists" % OWN_NAME)):
            self.assertEqual(self.ensemble.execute(command), "error " + why)
        self.ensemble.ok("expire session 0x%x" % self.zk.client_id[0])

    def test_client_fails_over_when_cut_from_its_server(self):
        port = int(self.zk._connection._socket.getpeername()[1])
        node = port - self.ensemble.port + 1
        self.ensemble.ok("cut client %s at %d" % (OWN_NAME, node))
        require(lambda: KazooState.SUSPENDED in self.states, "kazoo's connection times out")
        require(lambda: found(self.zk, "/mine"), "the session moves to another server")
        self.assertNotIn(KazooState.LOST, self.states)


class InSimulator(Programs, unittest.TestCase):
    def start(self):
        return Headless()

    def test_client_keeps_assigned_name_after_expiry(self):
        self.assertTrue(any(self.ensemble.execute("name conn %d billing" % n).startswith("ok") for n in range(1, 999,
                                                                                                              2)))
        self.ensemble.ok("expire client billing")
        require(lambda: KazooState.LOST in self.states and self.zk.connected, "the client has a new session")
        self.ensemble.wait_for_client("billing")


class InLocalCluster(Programs, unittest.TestCase):
    def start(self):
        return Headless(backend="local")


if __name__ == "__main__":
    main()
