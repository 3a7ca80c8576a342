"""Tests that another local user gets no more from a cluster than its ACLs allow. That user cannot act as a server, take
over a session, list protected paths or read the files. The tests run the other side as `nobody`, which requires root."""

import contextlib
import json
import os
import pathlib
import re
import shutil
import socket
import struct
import subprocess
import tempfile
import unittest

from kazoo.exceptions import NoAuthError
from kazoo.security import make_digest_acl

import wire
from harness import DEADLINE, PROGRAM, PROTOCOL, Cluster, Headless, four_letter_word, free_block, main, require
from kazoo_clients import client, fresh, stop, wait_for_quorum
from named_cluster import ClusterCase

NOBODY = 65534
LOOPBACK = "127.0.0.1"
VALUE = b"the protected value"
HIDDEN_PATH = "/secret/hidden-name"
OUTSIDER = 9  # The ID of a server that is not a member.
OBSERVERINFO = 16
PROXY_MARK = 0x80  # A proxy starts a connection with one byte: this bit and its server's ID.

needs_root = unittest.skipUnless(os.geteuid() == 0, "only root can act as another user")
os.environ.setdefault("SERVER_JVMFLAGS", "-XX:+UseSerialGC -XX:TieredStopAtLevel=1")


def socket_of(user):
    """Returns a TCP socket that belongs to the user with this ID."""
    own = os.geteuid()
    os.seteuid(user)
    try:
        out = socket.socket()
    finally:
        os.seteuid(own)
    out.settimeout(DEADLINE)
    return out


def first_bytes(user, address, request):
    """Returns the start of the response, which is empty if the server closes the connection instead."""
    with socket_of(user) as link:
        link.connect(address)
        try:
            link.sendall(request)
            return link.recv(65536)
        except ConnectionError:
            return b""


def response_to(user, port, request):
    with socket_of(user) as link:
        link.connect((LOOPBACK, port))
        link.sendall(request)
        return link.makefile("rb").read().decode()


def public_password(session):
    """Returns the password that Apache ZooKeeper derives from a session ID, with java.util.Random."""
    multiplier, modulus = 0x5DEECE66D, 1 << 48
    state = (session ^ 0xB3415C00 ^ multiplier) % modulus
    out = b""
    while len(out) < 16:
        state = (state * multiplier + 11) % modulus
        out += struct.pack("<I", state >> 16)
    return out


def xor(*passwords):
    out = 0
    for each in passwords:
        out ^= int.from_bytes(each)
    return out.to_bytes(16)


def connect_request(session=0, password=bytes(16)):
    return wire.text(struct.pack(">iqiq", 0, 0, 10000, session) + wire.text(password) + b"\0")


def handshake(port, session=0, password=bytes(16)):
    """Returns the session and the password that the server grants. The session is 0 if it refuses."""
    response = require(lambda: first_bytes(os.geteuid(), (LOOPBACK, port), connect_request(session, password)),
                       "the server responds to a connect request")
    return struct.unpack_from(">q", response, 12)[0], response[24:40]


def observer_request():
    """Returns the first packet of a ZAB observer. The leader responds with its epoch, and then sends the tree."""
    return struct.pack(">iq", OBSERVERINFO, 0) + wire.text(struct.pack(">qiq", OUTSIDER, 0x10000, 0)) + wire.buffer(None)


def vote_request():
    """Returns the handshake and the vote of a server that looks for the leader. A member responds with its own vote."""
    vote = struct.pack(">iqqqqi", 0, OUTSIDER, 0, 1, 0, 1)
    return struct.pack(">qq", -65536, OUTSIDER) + wire.text("127.0.0.1:1") + wire.text(vote)


class ClientPortChecks:
    """The checks that apply to the client ports of every backend."""

    def protect_data(self, address):
        """Creates /secret, with a watched ephemeral child. Returns the client, which alone has access."""
        zk = client(address, timeout=30.0)
        self.addCleanup(stop, zk)
        zk.add_auth("digest", "ada:password")
        acl = [make_digest_acl("ada", "password", all=True)]
        zk.create("/secret", VALUE, acl=acl)
        zk.create(HIDDEN_PATH, acl=acl, ephemeral=True)
        zk.get(HIDDEN_PATH, watch=lambda event: None)
        return zk

    def assert_session_is_safe(self, zk, ports):
        session = zk.client_id[0]
        states = []
        zk.add_listener(states.append)
        for port in ports:
            self.assertEqual(handshake(port, session, public_password(session))[0], 0)
            # A constant mask over the public passwords would be revealed by any other session.
            own, password = handshake(port)
            guess = xor(password, public_password(own), public_password(session))
            self.assertEqual(handshake(port, session, guess)[0], 0)
            self.assertEqual(handshake(ports[0], own, password)[0], own)
        self.assertEqual(fresh(zk).exists(HIDDEN_PATH).ephemeralOwner, session)
        self.assertEqual(states, [], "a wrong password has disconnected the session's client")

    def assert_only_owner_lists_paths(self, port):
        for word in "dump", "wchc", "wchp":
            self.assertIn(HIDDEN_PATH, four_letter_word(port, word, DEADLINE))
            self.assertIn("not in the whitelist", response_to(NOBODY, port, word.encode()))
        for word in "srvr", "stat", "mntr", "conf", "cons", "envi", "wchs", "dirs":
            response = response_to(NOBODY, port, word.encode())
            self.assertNotIn("not in the whitelist", response)
            self.assertNotIn(HIDDEN_PATH, response)


class ProtectedCluster(ClientPortChecks, ClusterCase):
    backend = ()  # further arguments of `cluster create`

    def start(self, *arguments):
        self.address = self.create(*arguments, *self.backend)
        self.ports = [int(each.split(":")[1]) for each in self.address.split(",")]

    def peer_ports(self, server):
        """Returns the server's quorum port and election port."""
        files = pathlib.Path(self.cluster.directory, str(server)).glob("zoo.cfg*")
        text = "".join(each.read_text() for each in files if each.suffix not in (".tmp", ".next"))
        return tuple(map(int, re.search(r"^server\.%d=[^:]+:(\d+):(\d+)" % server, text, re.MULTILINE).groups()))

    def start_intruder(self, server, server_lines):
        """Runs quorumscope-replica as another user. Returns its directory."""
        directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="intruder-")))
        os.chown(directory, NOBODY, NOBODY)
        replica = shutil.copy(pathlib.Path(PROGRAM).with_name("quorumscope-replica"), directory)
        lines = ["tickTime=500", "initLimit=10", "syncLimit=5", "consensus=" + PROTOCOL, "dataDir=%s" % directory,
                 "clientPortAddress=" + LOOPBACK, "clientPort=%d" % free_block(1, self.port + 40), "preAllocSize=64",
                 "extendedTypesEnabled=true", *server_lines]
        (directory / "zoo.cfg").write_text("\n".join(lines) + "\n")
        (directory / "myid").write_text("%d\n" % server)
        process = subprocess.Popen([replica, directory / "zoo.cfg"], user=NOBODY, group=NOBODY, extra_groups=[])
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return directory

    def server_lines(self, *servers):
        return ["server.%d=%s:%d:%d" % (each, LOOPBACK, *self.peer_ports(each)) for each in servers]

    def server_logs(self):
        return "".join(each.read_text() for each in pathlib.Path(self.cluster.directory).glob("*/log"))

    def assert_is_refused(self, intruder):
        def has_data():
            for file in intruder.glob("version-2/*"):
                with contextlib.suppress(FileNotFoundError):
                    if VALUE in file.read_bytes():
                        return True
            return False

        require(lambda: has_data() or "refusing connections from another user" in self.server_logs(),
                "the intruder is refused or has the data")
        self.assertFalse(has_data())


class CommonCases:
    """The cases for a ProtectedCluster of our own servers or of Apache's."""

    def test_session_needs_its_password(self):
        self.start()
        self.assert_session_is_safe(self.protect_data(self.address), self.ports)

    def test_session_survives_a_restart(self):
        self.start("--set", "maxSessionTimeout=600000")
        zk = client(self.address, timeout=600.0)
        self.addCleanup(stop, zk)
        zk.create("/mine", ephemeral=True)
        self.cluster.ok("restart")
        wait_for_quorum(zk)
        self.assertEqual(zk.exists("/mine").ephemeralOwner, zk.client_id[0])

    @needs_root
    def test_other_user_cannot_list_paths(self):
        self.start()
        self.protect_data("%s:%d" % (LOOPBACK, self.port))
        self.assert_only_owner_lists_paths(self.port)

    @needs_root
    def test_other_user_on_the_port_of_a_stopped_server_receives_nothing(self):
        # The daemon reserves the ports of a server that has exited, but not those of one that has never started.
        self.cluster.ok("create", "--port", self.port, "--protocol", PROTOCOL, *self.backend)
        pathlib.Path(self.cluster.directory, "1", "data", "myid").unlink()
        with socket_of(NOBODY) as listener:
            listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            listener.bind((LOOPBACK, self.peer_ports(1)[1]))
            listener.listen()
            self.assertEqual(self.cluster("start", "--owner", os.getpid()).returncode, 1)
            with listener.accept()[0] as link:
                link.settimeout(DEADLINE)
                self.assertEqual(link.recv(1), b"")
            self.cluster.leader()


class OurServers(CommonCases, ProtectedCluster):
    def assert_member_id_is_refused(self):
        self.protect_data(self.address)
        self.cluster.ok("exec", "kill 3")
        own = free_block(2, self.port + 30)
        lines = [*self.server_lines(1, 2), "server.3=%s:%d:%d" % (LOOPBACK, own, own + 1)]
        self.assert_is_refused(self.start_intruder(3, lines))

    @needs_root
    def test_other_user_cannot_join_under_the_id_of_a_member(self):
        self.start()
        self.assert_member_id_is_refused()

    @needs_root
    def test_other_user_is_refused_without_sock_diag(self):
        library = os.path.join(self.home, "refuse_netlink.so")
        source = pathlib.Path(__file__).with_name("refuse_netlink.c")
        subprocess.run(["cc", "-shared", "-fPIC", "-o", library, source], check=True)
        self.cluster.environment["LD_PRELOAD"] = library
        self.start()
        self.assert_member_id_is_refused()

    @needs_root
    def test_cluster_without_a_secret_is_protected_from_its_next_start(self):
        self.start()
        self.cluster.ok("stop")
        pathlib.Path(self.cluster.directory, "session.secret").unlink(missing_ok=True)
        self.cluster.start()
        self.assert_member_id_is_refused()
        session = handshake(self.port)[0]
        self.assertEqual(handshake(self.port, session, public_password(session))[0], 0)

    def test_secret_is_in_one_private_file(self):
        self.start("--set", "admin.serverPort=%d" % free_block(3, self.port + 20))
        self.protect_data(self.address)
        directory = pathlib.Path(self.cluster.directory)
        file = directory / "session.secret"
        secret = file.read_text()
        self.assertEqual((file.stat().st_mode & 0o777, len(secret)), (0o600, 64))

        outputs = [self.cluster.ok(action) for action in ("config", "status", "logs")]
        outputs += [four_letter_word(self.port, word, DEADLINE) for word in ("conf", "envi")]
        self.assertNotIn(secret, "".join(outputs))
        self.cluster.ok("stop")
        files = [each for each in directory.rglob("*") if each.is_file()]
        self.assertEqual([each for each in files if secret.encode() in each.read_bytes()], [file])
        self.assertEqual([each for each in files if VALUE in each.read_bytes() and each.stat().st_mode & 0o077], [])

        file.write_text(secret[:1])
        self.cluster.start()
        self.assertEqual(len(file.read_text()), 64)
        self.cluster.ok("stop")
        self.cluster.ok("remove")
        self.assertFalse(directory.exists())

    @needs_root
    def test_other_user_cannot_list_paths_with_the_admin_server(self):
        admin = free_block(3, self.port + 20)
        self.start("--set", "admin.serverPort=%d" % admin)
        self.protect_data("%s:%d" % (LOOPBACK, self.port))

        def get(user, command):
            return response_to(user, admin, b"GET /commands/%s HTTP/1.1\r\n\r\n" % command.encode()).split("\r\n\r\n")[1]

        commands = re.findall(r'href="/commands/(\w+)"', get(NOBODY, "")) + ["wchc", "wchp"]
        self.assertEqual([each for each in commands if HIDDEN_PATH in get(0, each)],
                         ["dump", "watches", "watches_by_path", "wchc", "wchp"])
        self.assertEqual([each for each in commands if HIDDEN_PATH in get(NOBODY, each)], [])
        self.assertIsNone(json.loads(get(NOBODY, "monitor"))["error"])

    def test_temporary_cluster_protects_sessions(self):
        with Headless(backend="local") as ensemble:
            ensemble.serving()
            zk = self.protect_data(ensemble.servers)
            self.assert_session_is_safe(zk, range(ensemble.port, ensemble.port + 3))
            zk.stop()


class ZabServers(ProtectedCluster):
    """The cases that need ZAB's reconfiguration."""

    @needs_root
    def test_other_user_cannot_join_as_an_observer(self):
        self.start("--listen", "0.0.0.0")
        self.protect_data("%s:%d" % (LOOPBACK, self.port))
        members = re.findall(r"^server\.\d+=[^;\n]+", self.znode("get", "/zookeeper/config").decode(), re.MULTILINE)
        own = free_block(2, self.port + 30)
        observer = "server.%d=%s:%d:%d:observer" % (OUTSIDER, LOOPBACK, own, own + 1)
        self.assert_is_refused(self.start_intruder(OUTSIDER, [*members, observer]))

    @needs_root
    def test_peer_ports_respond_only_to_the_owner(self):
        self.start()
        self.cluster.ok("add-server")
        leader = self.cluster.leader()["id"]
        requests = [(self.peer_ports(leader)[0], observer_request()), (self.peer_ports(4)[1], vote_request())]
        for port, request in requests:
            self.assertEqual(first_bytes(NOBODY, (LOOPBACK, port), request), b"")
            self.assertNotEqual(first_bytes(0, (LOOPBACK, port), request), b"")

    def test_added_server_shares_the_secret(self):
        self.start()
        zk = self.protect_data(self.address)
        added = int(self.cluster.ok("add-server").split(":")[-1])
        self.assert_session_is_safe(zk, [self.port, added])

    def test_restored_cluster_protects_sessions(self):
        self.start()
        leader = self.cluster.leader()["id"]
        self.znode("create", "/kept")
        self.cluster.ok("stop")
        backup = pathlib.Path(self.cluster.directory, str(leader), "data")
        copy = Cluster(self.home, "copy")
        self.addCleanup(copy, "stop")
        self.port = free_block(7, self.port + 20)
        self.assert_session_is_safe(self.protect_data(self.create("--restore", backup, cluster=copy)), [self.port])


class Simulator(ClientPortChecks, unittest.TestCase):
    def test_session_needs_its_password(self):
        ensemble = self.enterContext(Headless())
        ensemble.serving()
        self.assert_session_is_safe(self.protect_data(ensemble.servers), range(ensemble.port, ensemble.port + 3))

    @needs_root
    def test_other_user_cannot_list_paths(self):
        ensemble = self.enterContext(Headless())
        ensemble.serving()
        self.protect_data(ensemble.server(1))
        self.assert_only_owner_lists_paths(ensemble.port)


class ApacheServers(CommonCases, ProtectedCluster):
    backend = ("--apache",)

    @needs_root
    def test_ports_behind_and_between_the_proxies_respond_only_to_the_owner(self):
        self.start()
        zk = self.protect_data(self.address)
        with self.assertRaises(NoAuthError):
            zk.reconfig(joining=None, leaving="1", new_members=None)

        session = zk.client_id[0]
        leader = self.cluster.leader()["id"]
        follower = leader % 3 + 1
        quorum, election = self.peer_ports(leader)
        behind_proxy = "127.81.%d.%d" % (leader, leader)
        from_follower = "127.81.%d.%d" % (follower, leader)
        mark = bytes([PROXY_MARK | OUTSIDER])
        requests = [((behind_proxy, quorum), observer_request()),
                    ((behind_proxy, election), vote_request()),
                    ((behind_proxy, self.ports[leader - 1]), connect_request(session, public_password(session))),
                    ((LOOPBACK, quorum), mark + observer_request()),
                    ((LOOPBACK, election), mark + vote_request()),
                    ((from_follower, election), vote_request()),
                    ((from_follower, quorum), observer_request())]
        for address, request in requests:
            with self.subTest(address=address):
                self.assertEqual(first_bytes(NOBODY, address, request), b"")

        # The owner's requests disturb the ensemble, so they come last. They show that the requests are valid.
        for address, request in requests[:3]:
            with self.subTest(address=address):
                self.assertNotEqual(first_bytes(0, address, request), b"")

    def test_connect_request_that_the_proxy_cannot_decode_is_not_forwarded(self):
        self.start()
        for request in wire.text(b"abc"), b"\x16\x03\x01\x02\x00":
            self.assertEqual(first_bytes(os.geteuid(), (LOOPBACK, self.port), request), b"")
        self.assertEqual(self.cluster.ok("logs", 1).count("proxy: refusing client"), 2)

    def test_server_does_not_start_without_the_guard(self):
        java = pathlib.Path(self.home, "runtime", "bin", "java")
        java.parent.mkdir(parents=True)
        java.write_text('#!/bin/sh\nunset LD_PRELOAD\nexec %s "$@"\n' % shutil.which("java"))
        java.chmod(0o755)
        self.cluster.environment["JAVA_HOME"] = str(java.parents[1])
        self.cluster.ok("create", "--port", self.port, "--apache")
        self.assertNotEqual(self.cluster("start", "--owner", os.getpid()).returncode, 0)
        self.assertIn("ignores LD_PRELOAD", self.server_logs())


if __name__ == "__main__":
    main()
