"""Tests that a burst of large writes over slow links is not taken for a failure. QS_PROTOCOL selects the protocol."""

import socket
import threading
import time
import unittest

from harness import DEADLINE, free_block, main
from kazoo_clients import client, fresh, stop
from servers import Servers

BYTES_PER_SECOND = 5_000_000
WRITES = 40
WRITE_BYTES = 1_000_000


def copy_slowly(source, sink):
    due = 0
    try:
        while chunk := source.recv(65536):
            # A sleep can take longer than requested, so up to 50 ms of unused bandwidth carry over.
            due = max(due, time.monotonic() - 0.05) + len(chunk) / BYTES_PER_SECOND
            time.sleep(max(0, due - time.monotonic()))
            sink.sendall(chunk)
        sink.shutdown(socket.SHUT_WR)
    except OSError:
        pass


def relay(near, port):
    with near:
        try:
            far = socket.create_connection(("127.0.0.1", port))
        except OSError:
            return
        with far:
            back = threading.Thread(target=copy_slowly, args=(far, near), daemon=True)
            back.start()
            copy_slowly(near, far)
            back.join()


def accept_all(listener, port):
    try:
        while True:
            threading.Thread(target=relay, args=(listener.accept()[0], port), daemon=True).start()
    except OSError:
        listener.close()


class SlowlyLinkedServers(Servers):
    """Three servers that reach each other through relays. Each direction of a connection has BYTES_PER_SECOND."""

    def __init__(self):
        super().__init__("ooo")
        self.offset = free_block(9, self.base + 9) - self.base
        self.configured = None
        self.listeners = []
        for port in (self.port(server) + kind for server in self.ids for kind in (1, 2)):
            self.listeners.append(socket.create_server(("127.0.0.1", port + self.offset)))
            threading.Thread(target=accept_all, args=(self.listeners[-1], port), daemon=True).start()

    def config(self, server):
        self.configured = server
        return super().config(server)

    def line(self, server):
        port = self.port(server) + (0 if server == self.configured else self.offset)
        return "server.%d=127.0.0.1:%d:%d" % (server, port + 1, port + 2)

    def __exit__(self, *error):
        for listener in self.listeners:
            listener.shutdown(socket.SHUT_RDWR)
        super().__exit__(*error)


class Burst(unittest.TestCase):
    def burst(self, to_leader, one_down):
        with SlowlyLinkedServers() as servers:
            servers.start()
            servers.serving()
            leader = servers.leader()
            follower, other = (each for each in servers.ids if each != leader)
            if one_down:
                servers.kill(other)
            clients, changes = {each: client(servers.hosts(each)) for each in servers.processes}, []
            try:
                for each, zk in clients.items():
                    zk.add_listener(lambda state, each=each: changes.append((each, state)))
                writer = clients[leader if to_leader else follower]
                writer.create("/bulk")
                pending = [writer.set_async("/bulk", bytes(WRITE_BYTES)) for _ in range(WRITES)]
                self.assertEqual([each.get(DEADLINE).version for each in pending], list(range(1, WRITES + 1)))
                for zk in clients.values():
                    self.assertEqual(fresh(zk).exists("/bulk").version, WRITES)
                self.assertEqual(changes, [])
                self.assertEqual(servers.leader(), leader)
            finally:
                stop(*clients.values())

    def test_to_follower(self):
        self.burst(to_leader=False, one_down=False)

    def test_to_follower_with_one_server_down(self):
        self.burst(to_leader=False, one_down=True)

    def test_to_leader_with_one_server_down(self):
        self.burst(to_leader=True, one_down=True)


if __name__ == "__main__":
    main()
