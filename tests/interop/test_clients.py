"""Clients that are slow, silent or come back with old numbers, against server processes."""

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
    """A raw connection. `session` is the (id, password) of a session that comes back. `line`: bytes of answers that
    the system keeps for a client that does not read."""

    def __init__(self, port, timeout_ms=10000, session=None, line=None):
        self.link = socket.socket()
        if line:
            self.link.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, line)
        self.link.settimeout(20)
        self.link.connect(("127.0.0.1", port))
        ident, password = session or (0, b"\0" * 16)
        self.frame(struct.pack(">iqiq", 0, 0, timeout_ms, ident) + text(password) + b"\0")
        answer = self.read()
        self.timeout, ident = struct.unpack_from(">iq", answer, 4)
        self.session = (ident, answer[20:36])

    def send(self, xid, op, body=b""):
        self.frame(struct.pack(">ii", xid, op) + body)

    def ping(self):
        self.send(-2, PING)

    def answer(self):
        """The next reply that is not to a ping: (xid, error, record)."""
        while True:
            reply = self.read()
            xid, _, error = struct.unpack_from(">iqi", reply)
            if xid != -2:
                return xid, error, reply[16:]

    def ask(self, xid, op, body=b""):
        self.send(xid, op, body)
        return self.answer()


def pings(client, seconds, every=0.3):
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        client.ping()
        time.sleep(every)


class Clients(unittest.TestCase):
    def test_each_write_gets_its_own_answer(self):
        """kazoo counts its requests from 1 on every connection."""
        with Servers("ooooo", "syncLimit=20") as servers:  # the leader waits for the frozen ones
            servers.start()
            servers.serving()
            leader = servers.leader()
            here, there, *others = [each for each in servers.ids if each != leader]
            for back in (here, there):
                first = Client(servers.port(here))
                self.assertEqual(first.ask(1, CREATE, create("/old%d" % back))[1], 0)
                stopped = others + [there if back == here else here]
                if back == there:  # the server that is left forwards the write, and then acknowledges nothing
                    first.send(2, CREATE, create("/new%d" % back))
                servers.freeze(*stopped)
                if back == here:
                    first.send(1, CREATE, create("/new%d" % back))
                    time.sleep(0.1)
                first.link.close()
                second = Client(servers.port(back), session=first.session)
                second.send(1, CREATE, create("/old%d" % back))
                time.sleep(0.1)
                servers.thaw(*stopped)
                self.assertEqual(second.answer()[:2], (1, NODE_EXISTS))

    def test_a_session_comes_back_to_a_follower_of_apache(self):
        with Servers("ooa") as servers:
            servers.start(1, 3)  # a quorum only together, and the one with the higher id leads
            servers.serving()
            self.assertEqual(servers.leader(), 3)
            servers.start(2)
            servers.serving()
            client = Client(servers.port(1))
            for number, server in enumerate((1, 2, 2, 1)):
                client.send(1, CREATE, create("/a%d" % number))
                client.link.close()
                # Apache's leader may refuse the first request, since the session has moved. That refusal bears the xid of
                # the next one, too, and must not end the new connection.
                client = Client(servers.port(server), session=client.session)
                self.assertEqual(client.ask(1, CREATE, create("/b%d" % number))[:2], (1, 0))

    def test_a_ping_counts_while_answers_wait(self):
        with Servers("o") as servers:
            servers.start()
            servers.serving()
            client = Client(servers.port(1), 3000, line=65536)
            client.ask(1, CREATE, create("/big", b"x" * 1000000))
            for xid in range(2, 62):
                client.send(xid, GET, watch("/big"))
            for xid in range(2, 62):  # 60 MB in 12 s
                client.ping()
                self.assertEqual(client.answer()[0], xid)
                time.sleep(0.2)
            self.assertEqual(client.ask(62, EXISTS, watch("/big"))[:2], (62, 0))

    def test_a_ping_counts_in_a_crowd(self):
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
            pings(quiet, 9)
            servers.thaw(*others)
            for xid in range(1, 100):
                quiet.ping()
                self.assertEqual(busy.answer()[:2], (xid, 0))
            self.assertEqual(quiet.ask(1, CREATE, create("/alive"))[:2], (1, 0))

    def test_a_silent_connection_ends(self):
        """Its client is gone without a word, and its session lives on at another server."""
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
            require(is_gone, "the silent connection ends", 20, 0.2)
            self.assertEqual(second.ask(1, EXISTS, watch("/"))[:2], (1, 0))

    def test_the_last_answers_arrive_however_slowly(self):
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
            taken, piece = 0, b"x"
            while piece:  # 8 MB in 8 s
                piece = link.recv(20000)
                taken += len(piece)
                time.sleep(0.02)
            self.assertGreater(taken, 400 * 20000)

    def test_server_255(self):
        """Without TTL znodes, its ephemerals end with their sessions. With them, it does not start."""
        for kinds in ("ooo", "aaa"):
            with Servers(kinds, "extendedTypesEnabled=false", first=253) as servers:
                servers.start()
                servers.serving()
                maker, other = Client(servers.port(255)), Client(servers.port(255))
                self.assertEqual(maker.ask(1, CREATE, create("/e", flags=EPHEMERAL))[:2], (1, 0))
                stat = other.ask(1, EXISTS, watch("/e"))[2]
                self.assertEqual(struct.unpack_from(">q", stat, 44)[0], maker.session[0])
                maker.ask(2, CLOSE)
                self.assertEqual(other.ask(2, EXISTS, watch("/e"))[1], -101)
        with Servers("ooo", first=253) as servers:
            servers.start(255)
            self.assertNotEqual(servers.processes[255].wait(30), 0)


if __name__ == "__main__":
    main()
