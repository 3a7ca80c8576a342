"""Tests server processes with clients that are slow, go silent, or reuse xids after reconnecting."""

import socket
import struct
import time
import unittest

from harness import four_letter_word, main, require
from servers import Servers
from wire import EPHEMERAL, Frames, create, text, watch

PING, EXISTS, GET, CREATE, CLOSE = 11, 3, 4, 1, -11
NODE_EXISTS = -110


class Client(Frames):
    """A raw client connection. `session` is the (id, password) of a session to resume. `receive_buffer` is the size of
    the socket receive buffer in bytes."""

    def __init__(self, port, timeout_ms=10000, session=None, receive_buffer=None):
        self.link = socket.socket()
        if receive_buffer:
            self.link.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, receive_buffer)
        self.link.settimeout(20)
        self.link.connect(("127.0.0.1", port))
        session_id, password = session or (0, b"\0" * 16)
        self.frame(struct.pack(">iqiq", 0, 0, timeout_ms, session_id) + text(password) + b"\0")
        response = self.read()
        self.timeout, session_id = struct.unpack_from(">iq", response, 4)
        self.session = (session_id, response[20:36])

    def send(self, xid, op, body=b""):
        self.frame(struct.pack(">ii", xid, op) + body)

    def ping(self):
        self.send(-2, PING)

    def read_response(self):
        """Returns the next reply other than a ping reply, as (xid, error, record)."""
        while True:
            reply = self.read()
            xid, _, error = struct.unpack_from(">iqi", reply)
            if xid != -2:
                return xid, error, reply[16:]

    def ask(self, xid, op, body=b""):
        self.send(xid, op, body)
        return self.read_response()


def ping_for(client, seconds, every=0.3):
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        client.ping()
        time.sleep(every)


class Clients(unittest.TestCase):
    def test_reused_xid_gets_the_correct_response(self):
        """kazoo restarts its xids at 1 on every connection."""
        with Servers("ooooo", "syncLimit=20") as servers:  # the leader waits for the frozen followers
            servers.start()
            servers.serving()
            leader = servers.leader()
            origin, other_follower, *others = [each for each in servers.ids if each != leader]
            for target in (origin, other_follower):
                first = Client(servers.port(origin))
                self.assertEqual(first.ask(1, CREATE, create("/old%d" % target))[1], 0)
                stopped = others + [other_follower if target == origin else origin]
                if target == other_follower:  # the original server forwards the write and then stops acknowledging
                    first.send(2, CREATE, create("/new%d" % target))
                servers.freeze(*stopped)
                if target == origin:
                    first.send(1, CREATE, create("/new%d" % target))
                    time.sleep(0.1)
                first.link.close()
                second = Client(servers.port(target), session=first.session)
                second.send(1, CREATE, create("/old%d" % target))
                time.sleep(0.1)
                servers.thaw(*stopped)
                self.assertEqual(second.read_response()[:2], (1, NODE_EXISTS))

    def test_session_resumes_on_follower_of_apache_leader(self):
        with Servers("ooa") as servers:
            servers.start(1, 3)  # both are needed for a quorum, and the higher ID wins the election
            servers.serving()
            self.assertEqual(servers.leader(), 3)
            servers.start(2)
            servers.serving()
            client = Client(servers.port(1))
            for number, server in enumerate((1, 2, 2, 1)):
                client.send(1, CREATE, create("/a%d" % number))
                client.link.close()
                # The Apache leader may reject the first request because the session has moved. That error has the same
                # xid as the next request, and it must not close the new connection.
                client = Client(servers.port(server), session=client.session)
                self.assertEqual(client.ask(1, CREATE, create("/b%d" % number))[:2], (1, 0))

    def test_pings_keep_session_alive_while_responses_are_queued(self):
        with Servers("o") as servers:
            servers.start()
            servers.serving()
            client = Client(servers.port(1), 3000, receive_buffer=65536)
            client.ask(1, CREATE, create("/big", b"x" * 1000000))
            for xid in range(2, 62):
                client.send(xid, GET, watch("/big"))
            for xid in range(2, 62):  # 60 MB in 12 s
                client.ping()
                self.assertEqual(client.read_response()[0], xid)
                time.sleep(0.2)
            self.assertEqual(client.ask(62, EXISTS, watch("/big"))[:2], (62, 0))

    def test_pings_keep_session_alive_while_requests_are_throttled(self):
        with Servers("ooo", "globalOutstandingLimit=10\nsyncLimit=40\nmaxSessionTimeout=60000") as servers:
            servers.start()
            servers.serving()
            leader = servers.leader()
            quiet = Client(servers.port(leader), 3000)
            busy = Client(servers.port(leader), 60000)
            others = [each for each in servers.ids if each != leader]
            servers.freeze(*others)
            for xid in range(1, 100):
                busy.send(xid, CREATE, create("/b%d" % xid, b"x" * 5000))
            ping_for(quiet, 9)
            servers.thaw(*others)
            for xid in range(1, 100):
                quiet.ping()
                self.assertEqual(busy.read_response()[:2], (xid, 0))
            self.assertEqual(quiet.ask(1, CREATE, create("/alive"))[:2], (1, 0))

    def test_abandoned_connection_is_closed(self):
        """The client abandons a connection without closing it and resumes the session on another server."""
        with Servers("ooo") as servers:
            servers.start()
            servers.serving()
            first = Client(servers.port(1), 3000)
            second = Client(servers.port(2), 3000, session=first.session)
            session = "sid=0x%x," % first.session[0]

            def is_gone():
                second.ping()
                return session not in four_letter_word(servers.port(1), "cons", 5)
            self.assertIn(session, four_letter_word(servers.port(1), "cons", 5))
            require(is_gone, "the idle connection is closed", 20, 0.2)
            self.assertEqual(second.ask(1, EXISTS, watch("/"))[:2], (1, 0))

    def test_slow_reader_receives_complete_response(self):
        with Servers("o") as servers:
            servers.start()
            servers.serving()
            watcher = Client(servers.port(1))
            for number in range(400):
                watcher.ask(number + 1, EXISTS, watch("/%d-" % number + "p" * 20000, True))
            link = socket.socket()
            link.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 65536)
            link.connect(("127.0.0.1", servers.port(1)))
            link.sendall(b"wchp")
            received, chunk = 0, b"x"
            while chunk:  # 8 MB in 8 s
                chunk = link.recv(20000)
                received += len(chunk)
                time.sleep(0.02)
            self.assertGreater(received, 400 * 20000)

    def test_server_id_255_requires_ttl_znodes_disabled(self):
        """With TTL znodes disabled, ephemerals created on server 255 are deleted with their session. With TTL znodes
        enabled, server 255 refuses to start."""
        for kinds in ("ooo", "aaa"):
            with Servers(kinds, "extendedTypesEnabled=false", first=253) as servers:
                servers.start()
                servers.serving()
                owner, other = Client(servers.port(255)), Client(servers.port(255))
                self.assertEqual(owner.ask(1, CREATE, create("/e", flags=EPHEMERAL))[:2], (1, 0))
                stat = other.ask(1, EXISTS, watch("/e"))[2]
                self.assertEqual(struct.unpack_from(">q", stat, 44)[0], owner.session[0])
                owner.ask(2, CLOSE)
                self.assertEqual(other.ask(2, EXISTS, watch("/e"))[1], -101)
        with Servers("ooo", first=253) as servers:
            servers.start(255)
            self.assertNotEqual(servers.processes[255].wait(30), 0)


if __name__ == "__main__":
    main()
