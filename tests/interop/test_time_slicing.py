"""Tests fairness and memory limits. One client requests as much work as a few packets allow. Other clients must still
be served, and the server's memory use must stay bounded."""

import hmac
import os
import socket
import struct
import time
import unittest
from concurrent.futures import ThreadPoolExecutor

from harness import main, require
from kazoo_clients import client, stop, write
from servers import Servers, word
from wire import EPHEMERAL, SEQUENTIAL, Frames, Session, auth, create, delete, multi, number, set_acl, set_data, text, watch

MB = 1 << 20
CREATE, DELETE, EXISTS, GET_DATA, SET_DATA, SET_ACL, CHILDREN, MULTI, MULTI_READ = 1, 2, 3, 4, 5, 7, 8, 14, 22
AUTH, COUNT, ADD_WATCH, CLOSE = 100, 104, 106, -11
FOLLOWER_INFO = 11  # a quorum packet type


def memory(process, line):
    """Returns a memory statistic in bytes. VmRSS is the current usage, and VmHWM is the peak since reset_peak()."""
    with open("/proc/%d/status" % process.pid, encoding="ascii") as file:
        return next(int(each.split()[1]) * 1024 for each in file if each.startswith(line + ":"))


def reset_peak(process):
    with open("/proc/%d/clear_refs" % process.pid, "w", encoding="ascii") as file:
        file.write("5")


def packet(count, op, body):
    """Returns `count` copies of a request, with xids starting at 1000."""
    return b"".join(struct.pack(">iii", 8 + len(body), 1000 + each, op) + body for each in range(count))


class TimeSlicing(unittest.TestCase):
    def servers(self, kinds, start=(), **more):
        servers = Servers(kinds, **more)
        self.addCleanup(servers.__exit__, None)
        servers.start(*start)
        servers.serving()
        return servers

    def growth(self, server, during):
        """Returns the server's peak memory growth, in bytes, while `during` runs."""
        before = memory(server, "VmRSS")
        reset_peak(server)
        during()
        return memory(server, "VmHWM") - before

    def read_responses(self, session, count):
        for xid in range(1000, 1000 + count):
            self.assertEqual(struct.unpack(">i", session.read()[:4])[0], xid)

    def check_served_for_one_second(self, port):
        other = Session(port)
        for _ in range(50):
            other.ask("exists", EXISTS, watch("/"))
            time.sleep(0.02)
        self.assertEqual([line for line in other.log if not line.startswith("exists: 0 at ")], [])
        other.close()

    def test_counting_descendants_does_not_starve_writes(self):
        """Sends 600 getAllChildrenNumber requests for a znode with 5,000 children, each of which has one child. Another
        client's write arrives after these requests and must complete before the last response."""
        servers = self.servers("o", settings="maxSessionTimeout=60000\nforceSync=no")  # the write does not wait for fsync
        zk = client(servers.hosts())
        write(zk, "/many", b"")
        for first in range(0, 5000, 1000):
            many = zk.transaction()
            for each in range(first, first + 1000):
                many.create("/many/%d" % each, b"")
                many.create("/many/%d/a" % each, b"")
            many.commit()
        stop(zk)
        greedy, other = Session(servers.port(1), 60000), Session(servers.port(1), 60000)
        servers.freeze(1)  # both clients send their requests before the server resumes
        greedy.link.sendall(packet(600, COUNT, text("/many")))
        other.frame(struct.pack(">ii", 1, CREATE) + create("/other"))
        servers.thaw(1)
        states = [struct.unpack(">iq", greedy.read()[:12]) for _ in range(600)]
        self.assertEqual([xid for xid, _ in states], list(range(1000, 1600)))
        self.assertLess(states[0][1], states[-1][1], "the zxid advances between the first and last response")

    def test_large_child_list_precedes_its_watch_event(self):
        """Another client's write arrives right after the getChildren request. The response must not include the new
        child, and must arrive before the watch event."""
        servers = self.servers("o", settings="maxSessionTimeout=60000\nforceSync=no")
        reader, other = Session(servers.port(1), 60000), Session(servers.port(1), 60000)
        other.ask("create", CREATE, create("/many"))
        for first in range(0, 200000, 10000):
            other.ask("multi", MULTI, multi(*[(CREATE, create("/many/%d" % each))
                                              for each in range(first, first + 10000)]))
        servers.freeze(1)
        reader.link.sendall(packet(1, CHILDREN, watch("/many", True)) + packet(1, CHILDREN, watch("/many")))
        other.frame(struct.pack(">ii", 1, CREATE) + create("/many/new"))
        servers.thaw(1)
        first = reader.read()
        self.assertEqual(struct.unpack(">iqii", first[:20])[::3], (1000, 200000))
        other.read()
        self.assertEqual(sorted(struct.unpack(">i", reader.read()[:4])[0] for _ in range(2)), [-1, 1000])

    def test_unread_responses_use_bounded_memory(self):
        servers = self.servers("o")
        greedy = Session(servers.port(1))
        greedy.ask("create", CREATE, create("/large", bytes(1000000)))

        def read():
            greedy.link.sendall(packet(200, GET_DATA, watch("/large")))
            self.check_served_for_one_second(servers.port(1))
        self.assertLess(self.growth(servers.processes[1], read), 50 * MB)
        self.read_responses(greedy, 200)

    def stalled_clients(self, port, count):
        """Opens clients that each request a 16 MB response and never read it. Returns once every response has started
        to arrive."""
        Session(port).ask("create", CREATE, create("/large", bytes(1000000)))
        sessions = [Session(port, 60000) for _ in range(count)]
        for each in sessions:
            self.addCleanup(each.link.close)
            each.link.sendall(packet(1, MULTI_READ, multi(*[(GET_DATA, watch("/large"))] * 16)))
            each.exactly(4)

    def test_many_stalled_clients_use_bounded_memory(self):
        servers = self.servers("o", settings="maxSessionTimeout=60000")
        self.assertLess(self.growth(servers.processes[1], lambda: self.stalled_clients(servers.port(1), 40)), 300 * MB)

    def test_reader_is_served_alongside_stalled_clients(self):
        """The reader's second response is built before the first has been sent. There are enough stalled clients that
        the server disconnects some of them."""
        servers = self.servers("o", settings="maxSessionTimeout=60000")
        reader = Session(servers.port(1), 60000)
        reader.ask("create", CREATE, create("/small", bytes(70000)))
        for each in range(400):
            reader.ask("create", CREATE, create("/small/%010000d" % each))
        self.stalled_clients(servers.port(1), 15)
        reader.link.sendall(packet(1, GET_DATA, watch("/small")) + packet(1, CHILDREN, watch("/small")))
        self.read_responses(reader, 1)
        self.read_responses(reader, 1)

    def test_many_clients_can_read_largest_znode(self):
        """All clients send their requests before any of them reads. Each requests more data than the socket buffers can
        hold."""
        servers = self.servers("o", settings="maxClientCnxns=0\nmaxSessionTimeout=60000")
        self.stalled_clients(servers.port(1), 15)
        clients = [Session(servers.port(1), 60000) for _ in range(50)]
        for each in clients:
            each.link.sendall(packet(6, GET_DATA, watch("/large")))
        self.check_served_for_one_second(servers.port(1))
        for each in clients:
            self.read_responses(each, 6)

    def test_lingering_connections_are_limited(self):
        """The server closes each connection because of an unknown opcode while an unread response is still pending."""
        servers = self.servers("o", settings="forceSync=no")
        Session(servers.port(1)).ask("create", CREATE, create("/a", bytes(10000)))
        ask = struct.pack(">iiqiqi16s?", 45, 0, 0, 6000, 0, 16, bytes(16), False)
        for _ in range(600):
            link = socket.socket()
            self.addCleanup(link.close)
            link.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1024)
            link.connect(("127.0.0.1", servers.port(1)))
            link.sendall(ask + packet(1, GET_DATA, watch("/a")) + packet(1, 999, b""))
            link.recv(41)
        self.assertLess(len(os.listdir("/proc/%d/fd" % servers.processes[1].pid)), 350)

    def test_rejected_connections_do_not_flood_log(self):
        servers = self.servers("o", settings="maxClientCnxns=1")
        with socket.create_connection(("127.0.0.1", servers.port(1)), source_address=("127.0.0.9", 0)):
            for _ in range(200):
                with socket.create_connection(("127.0.0.1", servers.port(1)), 20, ("127.0.0.9", 0)) as link:
                    self.assertEqual(link.recv(1), b"")
        self.assertIn(servers.log(1).count("too many connections from 127.0.0.9"), range(1, 20))

    def test_client_that_never_reads_events_is_disconnected(self):
        servers = self.servers("o")
        stalled, other = Session(servers.port(1)), Session(servers.port(1))
        path = "/" + "x" * 4000
        other.ask("create", CREATE, create(path))
        stalled.ask("watch", ADD_WATCH, number(path, 0))

        def change():
            for _ in range(100):
                other.link.sendall(packet(200, SET_DATA, set_data(path, b"")))
                self.read_responses(other, 200)
        self.assertLess(self.growth(servers.processes[1], change), 50 * MB)
        with self.assertRaises(OSError):
            while True:
                stalled.read()

    def test_responses_of_closed_sessions_use_bounded_memory(self):
        """The clients close their sessions but keep the connections open without reading."""
        servers = self.servers("o", settings="maxClientCnxns=0")
        other = Session(servers.port(1))
        other.ask("create", CREATE, create("/large", bytes(1000000)))
        gone = [Session(servers.port(1)) for _ in range(100)]

        def leave():
            for each in gone:
                each.link.sendall(packet(7, GET_DATA, watch("/large")) + packet(1, CLOSE, b""))
                for _ in range(10):
                    other.ask("exists", EXISTS, watch("/"))
        self.assertLess(self.growth(servers.processes[1], leave), 120 * MB)

    def test_memory_is_released_after_responses_are_read(self):
        """Connections release the memory used for large responses."""
        servers = self.servers("o", settings="maxClientCnxns=0")
        Session(servers.port(1)).ask("create", CREATE, create("/large", bytes(1000000)))
        sessions = [Session(servers.port(1)) for _ in range(100)]

        def read():
            for each in sessions:
                each.ask("get", GET_DATA, watch("/large"))
        self.assertLess(self.growth(servers.processes[1], read), 20 * MB)

    def test_rejects_response_larger_than_memory(self):
        servers = self.servers("o", wrapper=["sh", "-c", "ulimit -v 1000000; exec \"$@\"", "sh"])
        greedy = Session(servers.port(1))
        greedy.ask("create", CREATE, create("/large", bytes(1000000)))
        part = struct.pack(">i?i", GET_DATA, False, -1) + watch("/large")
        greedy.ask("multiRead", MULTI_READ, part * 1200 + struct.pack(">i?i", -1, True, -1))
        self.assertEqual(greedy.log[-1], "multiRead: -5 at +1")
        greedy.close()

    def test_flood_before_session_uses_bounded_memory(self):
        servers = self.servers("ooo")
        leader = servers.leader()
        follower = servers.follower()
        link = socket.create_connection(("127.0.0.1", servers.port(follower)))
        link.settimeout(0.5)
        ask = struct.pack(">iiqiqi16s?", 45, 0, 0, 6000, 0, 16, bytes(16), False) + packet(1, 11, b"") * 4000000

        def flood():
            servers.freeze(leader)
            try:
                link.sendall(ask)
            except OSError:
                pass  # the server has stopped reading
            servers.thaw(leader)
        self.assertLess(self.growth(servers.processes[follower], flood), 16 * MB)
        link.close()

    def test_huge_identities_do_not_disrupt_other_clients(self):
        """A follower forwards the client's identities with each write."""
        servers = self.servers("ooo")
        follower = servers.follower()
        greedy, other = Session(servers.port(follower)), Session(servers.port(follower))
        try:
            for each in range(4):
                greedy.frame(struct.pack(">ii", -4, AUTH) + auth("digest", b"%d" % each + b"a" * 1000000 + b":x"))
            greedy.frame(struct.pack(">ii", 7, CREATE) + create("/a"))
            while True:
                greedy.read()
        except OSError:
            pass  # the server closes the connection
        for each in range(20):
            other.ask("create", CREATE, create("/%d" % each))
        self.assertEqual([line for line in other.log if not line.startswith("create: 0 at ")], [])

    def test_small_writes_with_large_identity_use_bounded_memory(self):
        """Only a few writes are in flight to the leader at a time, because each one carries the client's identity."""
        servers = self.servers("ooo", settings="maxSessionTimeout=60000")  # the clients do not ping
        follower = servers.follower()
        sessions = [Session(servers.port(follower), 60000) for _ in range(5)]
        for each in sessions:
            each.ask("auth", AUTH, auth("digest", b"a" * 60000 + b":x"), -4)

        def write_all():
            for each in sessions:
                each.link.sendall(packet(2900, DELETE, delete("/x")))
            for each in sessions:
                self.read_responses(each, 2900)
        self.assertLess(self.growth(servers.processes[follower], write_all), 250 * MB)

    def test_follower_throttles_writes_that_expand(self):
        """Each `auth` entry expands to 60 KB on the leader. The follower forwards only a few writes until it gets a
        response."""
        servers = self.servers("ooo", settings="tickTime=2000\nforceSync=no")
        leader = servers.leader()
        follower = servers.follower()
        session = Session(servers.port(follower))
        session.ask("auth", AUTH, auth("digest", b"a" * 60000 + b":x"), -4)
        session.ask("create", CREATE, create("/a"))
        servers.freeze(leader)
        session.link.sendall(packet(800, SET_ACL, set_acl("/a", [(31, "auth", "")])))
        time.sleep(0.5)
        outstanding = int(word(servers.port(follower), "srvr").split("Outstanding: ")[1].split()[0])
        servers.thaw(leader)
        self.assertLess(outstanding, 150)
        self.read_responses(session, 800)

    def test_large_writes_from_many_clients_use_bounded_memory(self):
        """Each write takes more than 10 MB once decoded. All of them must get a response."""
        servers = self.servers("o", settings="maxSessionTimeout=60000\nforceSync=no")
        clients = [Session(servers.port(1), 60000) for _ in range(55)]
        refused = packet(1, MULTI, multi(*[(DELETE, delete("/n"))] * 50000))

        def ask(session):
            session.link.sendall(refused)
            self.read_responses(session, 1)

        def send_all():
            with ThreadPoolExecutor(len(clients)) as threads:
                list(threads.map(ask, clients))
        self.assertLess(self.growth(servers.processes[1], send_all), 350 * MB)

    def test_reads_queued_behind_write_complete(self):
        """Sends more requests than globalOutstandingLimit allows. The reads span several time slices, and must not be
        throttled by the backlog that they themselves create."""
        servers = self.servers("ooo", settings="globalOutstandingLimit=100")
        follower = servers.follower()
        session = Session(servers.port(follower))
        session.ask("create", CREATE, create("/large", bytes(100000)))
        session.link.sendall(struct.pack(">iii", 18, 999, DELETE) + delete("/x") + packet(240, GET_DATA,
                                                                                          watch("/large")))
        session.read()
        self.read_responses(session, 240)

    def test_events_of_one_transaction_use_bounded_memory(self):
        """Closes a session that owns 2,000 znodes with long names, each watched by 50 clients."""
        servers = self.servers("o")
        owner = Session(servers.port(1))
        for first in range(0, 2000, 100):
            owner.ask("multi", MULTI, multi(*[(CREATE, create("/%04d" % each + "x" * 4000, flags=EPHEMERAL))
                                              for each in range(first, first + 100)]))
        watchers = [Session(servers.port(1)) for _ in range(50)]
        for each in watchers:
            each.ask("watch", ADD_WATCH, number("/", 1))
        self.assertLess(self.growth(servers.processes[1], owner.close), 200 * MB)

    def test_leader_disconnects_lagging_follower(self):
        """With this syncLimit, the leader could otherwise buffer everything that the follower does not read."""
        servers = self.servers("ooo", settings="syncLimit=1000\nforceSync=no\nmaxSessionTimeout=60000")
        leader = servers.leader()
        follower = servers.follower()
        session = Session(servers.port(leader), 60000)
        session.ask("create", CREATE, create("/a"))
        servers.freeze(follower)
        for _ in range(300):
            session.ask("set", SET_DATA, set_data("/a", bytes(1000000)))
        self.assertIn("closing the connection to server %d: it has fallen too far behind" % follower,
                      servers.log(leader))
        servers.thaw(follower)
        require(lambda: servers.srvr_field(follower, "Zxid") == servers.srvr_field(leader, "Zxid"),
                "the follower catches up")

    def test_interleaved_large_and_small_writes_converge(self):
        """Large and small writes arrive through all servers at once. Each gets its own response, and all servers end up
        with the same tree."""
        servers = self.servers("ooo", settings="syncLimit=20\nmaxSessionTimeout=60000")
        long = multi(*[(CREATE, create("/n", flags=SEQUENTIAL))] * 1500)
        sessions = [(Session(servers.port(each), 60000), count, op, body) for each in servers.ids
                    for count, op, body in ((5, MULTI, long), (300, CREATE, create("/n", flags=SEQUENTIAL)))]
        before = int(servers.srvr_field(1, "Node count"))
        for session, count, op, body in sessions:
            session.link.sendall(packet(count, op, body))
        for session, count, _, _ in sessions:
            self.read_responses(session, count)
        for each in servers.ids:
            require(lambda: int(servers.srvr_field(each, "Node count")) == before + 3 * (5 * 1500 + 300),
                    "the server has all znodes")
            self.assertNotRegex(servers.log(each), "diverged|data differs")

    def test_resuming_session_requires_its_password(self):
        """A session password is derived from the secret and is valid on every server."""
        servers = self.servers("ooo", settings="sessionSecret=a long random text")

        def connect(server, session=0, password=bytes(16)):
            frames = Frames()
            frames.link = socket.create_connection(("127.0.0.1", servers.port(server)), timeout=20)
            self.addCleanup(frames.link.close)
            frames.frame(struct.pack(">iqiq", 0, 0, 10000, session) + text(password) + b"\0")
            return struct.unpack(">8xq4x16s", frames.read()[:36])
        session, password = connect(1)
        self.assertEqual(password, hmac.digest(b"a long random text", struct.pack(">q", session), "sha256")[:16])
        self.assertEqual(connect(2, session, password)[0], session)
        self.assertEqual(connect(3, session, bytes(16))[0], 0)

    def test_idle_quorum_connections_do_not_block_follower(self):
        servers = self.servers("ooo", settings="initLimit=1000")
        leader = servers.leader()
        follower = servers.follower()
        servers.kill(follower)
        links = [socket.create_connection(("127.0.0.1", servers.port(leader) + 1)) for _ in range(300)]
        servers.start(follower)
        require(lambda: servers.mode(follower) == "follower", "the follower joins", 20)
        for link in links:
            link.close()

    def test_unidentified_peers_use_bounded_memory(self):
        """Unidentified peers each start a packet of the maximum size that a follower may send."""
        servers = self.servers("ooo")
        leader = servers.leader()

        def talk():
            links = [socket.create_connection(("127.0.0.1", servers.port(leader) + 1)) for _ in range(100)]
            for link in links:
                try:
                    link.sendall(struct.pack(">iqi", FOLLOWER_INFO, 0, MB) + bytes(MB - 1))
                except OSError:
                    pass  # the server has closed the connection
            for link in links:
                link.close()
        self.assertLess(self.growth(servers.processes[leader], talk), 30 * MB)

    def test_duplicate_server_id_does_not_evict_follower(self):
        """Another peer claims the follower's ID. The follower and its client must stay connected."""
        servers = self.servers("ooo")
        leader = servers.leader()
        follower = servers.follower()
        session = Session(servers.port(follower))
        introduction = struct.pack(">iqiqiqi", FOLLOWER_INFO, 0, 20, follower, 0x10000, 0, -1)
        for each in range(20):
            with socket.create_connection(("127.0.0.1", servers.port(leader) + 1)) as link:
                link.sendall(introduction)
                time.sleep(0.02)
                session.ask("create", CREATE, create("/%d" % each))
        self.assertEqual([line for line in session.log if not line.startswith("create: 0 at ")], [])

    def test_syncing_empty_server_uses_bounded_memory(self):
        servers = self.servers("ooo", start=(1, 2))
        zk = client(servers.hosts())
        for each in range(600):
            write(zk, "/%d" % each, bytes(100000))
        stop(zk)

        def join():
            servers.start(3)
            servers.serving(3)
        self.assertLess(self.growth(servers.processes[servers.leader()], join), 30 * MB)


if __name__ == "__main__":
    main()
