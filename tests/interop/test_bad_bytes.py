"""Sends garbage, truncated frames and oversized frames, and leaves connections half-open. The server must reject the
input or close that connection without affecting another client's session."""

import os
import random
import socket
import struct
import time
import unittest

from harness import Headless, main, require
from kazoo_clients import client, stop

CONNECT = struct.pack(">iiqiqi16s?", 45, 0, 0, 6000, 0, 16, bytes(16), False)


class BadBytes(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.ensemble = Headless()
        cls.ensemble.serving()

    @classmethod
    def tearDownClass(cls):
        status = cls.ensemble.quit()
        assert status == 0, "exit status %d; log: %s" % (status, cls.ensemble.log)

    def setUp(self):
        self.states = []
        self.bystander = client(self.ensemble.server(1))
        self.bystander.add_listener(self.states.append)
        self.log_before = len(self.ensemble.log)

    def tearDown(self):
        self.assertEqual(self.bystander.get("/")[1].czxid, 0)
        self.assertEqual(self.states, [], "the other client's connection state changed")
        stop(self.bystander)
        for node in (1, 2, 3):
            self.assertEqual(self.ensemble.word(node, "ruok"), "imok")

    def connect(self):
        sock = socket.create_connection(("127.0.0.1", self.ensemble.port), timeout=20)
        self.addCleanup(sock.close)
        return sock

    def session(self):
        sock = self.connect()
        sock.sendall(CONNECT)
        response = b""
        while len(response) < 41:
            chunk = sock.recv(4096)
            self.assertTrue(chunk, "the server closed the connection before granting a session")
            response += chunk
        self.assertGreater(struct.unpack(">iii", response[:12])[2], 0)
        return sock

    def read_until_closed(self, sock):
        """Reads until the server closes the connection. Returns the bytes received."""
        out = b""
        try:
            while True:
                chunk = sock.recv(65536)
                if not chunk:
                    return out
                out += chunk
        except ConnectionResetError:
            return out

    def wait_for_close_log(self):
        require(lambda: any("closed: " in line for line in self.ensemble.log[self.log_before:]), "the close is logged")

    def test_garbage_closes_connection(self):
        rng = random.Random(1)
        for size in (5, 64, 5000):
            sock = self.connect()
            sock.sendall(bytes(rng.randrange(128, 256) for _ in range(size)))
            self.assertEqual(self.read_until_closed(sock), b"")
        self.wait_for_close_log()

    def test_http_request_closes_connection(self):
        sock = self.connect()
        sock.sendall(b"GET / HTTP/1.1\r\nHost: localhost\r\n\r\n")
        self.assertEqual(self.read_until_closed(sock), b"")
        self.wait_for_close_log()

    def test_invalid_frame_length_closes_connection(self):
        for length in (-1, -2 ** 31, 0, 1048576, 2 ** 31 - 1):
            sock = self.connect()
            sock.sendall(struct.pack(">i", length))
            self.assertEqual(self.read_until_closed(sock), b"", length)
        self.wait_for_close_log()

    def test_oversized_frame_closes_established_connection(self):
        for length in (1048576, -1):
            sock = self.session()
            sock.sendall(struct.pack(">iii", length, 1, 4))
            self.read_until_closed(sock)
        self.wait_for_close_log()

    def test_truncated_frame_is_logged(self):
        sock = self.session()
        sock.sendall(struct.pack(">iii", 100, 1, 4))
        sock.close()
        self.wait_for_close_log()

    def test_truncated_connect_request_is_logged(self):
        sock = self.connect()
        sock.sendall(CONNECT[:20])
        sock.close()
        self.wait_for_close_log()

    def test_random_connect_request_closes_connection(self):
        sock = self.connect()
        sock.sendall(struct.pack(">i", 44) + os.urandom(44))
        self.read_until_closed(sock)

    def test_survives_malformed_requests(self):
        for body in (b"", b"\xff" * 40, struct.pack(">i", 2 ** 31 - 1), struct.pack(">i", 4) + b"/\xff\xfe\x00"):
            for opcode in (1, 2, 3, 4, 5, 6, 7, 8, 9, 12, 14, 15, 17, 18, 19, 20, 21, 22, 100, 101, 102, 103, 104, 105,
                           106):
                sock = self.session()
                sock.sendall(struct.pack(">iii", 8 + len(body), 1, opcode) + body)
                sock.sendall(struct.pack(">iii", 8, 2, -11))  # closeSession
                self.read_until_closed(sock)
                sock.close()

    def test_unknown_opcode_returns_unimplemented(self):
        for opcode in (13, 77, 1000, -1, -2 ** 31):
            sock = self.session()
            sock.sendall(struct.pack(">iii", 8, 5, opcode))
            response = sock.recv(20, socket.MSG_WAITALL)
            length, xid, _, error = struct.unpack(">iiqi", response)
            self.assertEqual((length, xid, error), (16, 5, -6), "opcode %d" % opcode)
            sock.close()

    def test_half_open_connection_times_out(self):
        silent = self.connect()
        part = self.connect()
        part.sendall(CONNECT[:10])
        start = time.monotonic()
        self.assertEqual(self.read_until_closed(silent), b"")
        self.assertEqual(self.read_until_closed(part), b"")
        self.assertGreater(time.monotonic() - start, 5)
        self.wait_for_close_log()

    def test_idle_session_times_out(self):
        sock = self.session()
        start = time.monotonic()
        self.read_until_closed(sock)
        self.assertGreater(time.monotonic() - start, 4)
        self.wait_for_close_log()

    def test_limits_connections_per_replica(self):
        sockets = [self.connect() for _ in range(65)]
        require(lambda: any("already has" in line for line in self.ensemble.log[self.log_before:]), "the refusal is logged")
        for sock in sockets:
            sock.close()
        require(lambda: self.ensemble.word(1, "ruok") == "imok", "the server accepts connections again")

    def test_memory_is_bounded_when_client_never_reads(self):
        self.bystander.create("/big", os.urandom(500000))
        sock = self.session()
        request = struct.pack(">iii", 17, 1, 4) + struct.pack(">i", 4) + b"/big" + b"\x00"
        request = struct.pack(">i", len(request) - 4) + request[4:]
        sock.settimeout(0.2)
        sent = 0
        end = time.monotonic() + 3
        while time.monotonic() < end and sent < 4000 * len(request):
            try:
                sent += sock.send(request * 10)
            except socket.timeout:
                break
        with open("/proc/%d/statm" % self.ensemble.process.pid) as statm:
            resident = int(statm.read().split()[1]) * os.sysconf("SC_PAGE_SIZE")
        self.assertLess(resident, 300 << 20, "the server uses too much memory")
        sock.close()
        self.bystander.delete("/big")


if __name__ == "__main__":
    main()
