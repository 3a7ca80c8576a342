"""Tests that `quorumscope znode export` and `import` make a faithful copy, or list exactly what differs.

kazoo reads the source and the copy as an independent oracle. Imports go through a proxy, which checks before each write
that no protected value is exposed, and which can interrupt them. QS_COPY_SEED and QS_COPY_SEEDS select the first seed
and the number of seeds of the property test."""

import collections
import contextlib
import json
import os
import pathlib
import random
import signal
import socket
import struct
import subprocess
import tempfile
import threading
import unittest

from kazoo.exceptions import NoAuthError, NoNodeError
from kazoo.security import ACL, Id, Permissions, make_digest_acl_credential

from harness import DEADLINE, PROGRAM, PROTOCOL, Cluster, free_block, main, require
from kazoo_clients import client, fresh, stop
from servers import Servers
from wire import Frames

USERS = ("alice", "bob", "comma, user")
ANYONE, LOOPBACK = Id("world", "anyone"), Id("ip", "127.0.0.1")
ALICE, BOB, COMMA = (Id("digest", make_digest_acl_credential(user, "pw")) for user in USERS)
READ, WRITE, CREATE, ADMIN, ALL = Permissions.READ, Permissions.WRITE, Permissions.CREATE, Permissions.ADMIN, Permissions.ALL
OPEN, READ_ONLY, ONLY_ALICE = [ACL(ALL, ANYONE)], [ACL(READ, ANYONE)], [ACL(ALL, ALICE)]
# The oracle has all identities, so it can read each of these ACLs completely.
ACLS = [OPEN] * 6 + [READ_ONLY, ONLY_ALICE, [ACL(ALL, BOB)], [ACL(ALL, COMMA), ACL(ALL, ALICE)], [ACL(READ | ADMIN, ALICE)],
                     [ACL(READ, ANYONE), ACL(ALL, ALICE)], [ACL(READ, ANYONE), ACL(ALL, BOB)], [ACL(READ | CREATE, ANYONE)],
                     [ACL(READ | WRITE, LOOPBACK)]]
NAMES = ["a", "b", "zookeeper", "two words", "ends with ", " ", "...", "验证", "\ufeff", 'q"\\', "%1", "a,b:c", "-x", "n" * 300]
WRITE_OPCODES = (1, 5, 7, 14, 15, 19, 21)
MAX_PACKET_BYTES = 0xfffff

Znode = collections.namedtuple("Znode", "data acl is_ephemeral sequence quota")


def readers(acl):
    """Returns the identities that can read a znode, or that can grant themselves that permission."""
    return {each.id for each in acl if each.perms & (READ | ADMIN)}


def differences(source, copy):
    """Returns the (relative path, aspect) pairs in which the copy fails to reproduce the source."""
    out = set()
    for path, wanted in source.items():
        found = copy.get(path)
        if found is None or found.is_ephemeral != wanted.is_ephemeral:
            out.add((path, "znode"))
            continue
        differs = {"data": found.data != wanted.data, "acl": found.acl != wanted.acl,
                   "sequence": found.sequence < wanted.sequence, "quota": wanted.quota not in (None, found.quota)}
        aspects = {aspect for aspect in differs if differs[aspect]}
        if aspects and found.is_ephemeral:
            aspects = {"znode"}
        out |= {(path, aspect) for aspect in aspects}
    return out


class Link(Frames):
    def __init__(self, link):
        self.link = link
        link.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)


class Proxy:
    """Forwards connections to `port`, and calls before_write() before each write request. If that returns true, the
    proxy forwards the request and drops the connection, so the outcome is unknown to the client."""

    def __init__(self, port, before_write):
        self.port, self.before_write, self.errors, self.threads = port, before_write, [], []
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.address = "127.0.0.1:%d" % self.listener.getsockname()[1]
        self.start(self.accept)

    def start(self, function, *arguments):
        def run():
            try:
                function(*arguments)
            except Exception as error:  # close() reports it on the test's thread.
                self.errors.append(error)
        self.threads.append(threading.Thread(target=run, daemon=True))
        self.threads[-1].start()

    def accept(self):
        with contextlib.suppress(OSError):
            while True:
                near = Link(self.listener.accept()[0])
                self.start(self.forward_requests, near, Link(socket.create_connection(("127.0.0.1", self.port))))

    def forward_requests(self, near, far):
        self.start(self.forward_responses, near, far)
        try:
            with contextlib.suppress(OSError):
                far.frame(near.read())  # The handshake has no opcode.
                while True:
                    request = near.read()
                    if struct.unpack_from(">ii", request)[1] in WRITE_OPCODES and self.before_write():
                        near.link.shutdown(socket.SHUT_RDWR)
                    far.frame(request)
        finally:
            # The server responds to the last request before it responds to this closeSession.
            with contextlib.suppress(OSError):
                far.frame(struct.pack(">ii", 1 << 30, -11))

    @staticmethod
    def forward_responses(near, far):
        with contextlib.suppress(OSError):
            while response := far.link.recv(1 << 16):
                with contextlib.suppress(OSError):
                    near.link.sendall(response)
        with contextlib.suppress(OSError):
            near.link.shutdown(socket.SHUT_RDWR)

    def close(self):
        """Waits until the server has executed all forwarded requests."""
        self.listener.shutdown(socket.SHUT_RDWR)
        self.listener.close()
        for thread in self.threads:
            thread.join(DEADLINE)
        if self.errors:
            raise self.errors[0]


class CopyCases:
    """The tests for both kinds of server. A subclass starts servers with enforced quotas, and sets `port`."""

    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="copy-")))
        self.file = self.folder / "export.json"
        self.address = "127.0.0.1:%d" % self.port
        self.zk = client(self.address, timeout=40)
        self.addCleanup(stop, self.zk)
        for user in USERS:
            self.zk.add_auth("digest", user + ":pw")
        self.source, self.copy = ("/%s-%s" % (self._testMethodName, each) for each in ("from", "into"))
        self.secrets = {}  # Maps each value that not everyone may read to the identities that may.
        self.omitted = set()  # The descendants of unreadable znodes, whose names the export cannot know.

    def arguments(self, action, *arguments, user=None, address=None):
        out = [PROGRAM, "znode", action, address or self.address, *map(str, arguments)]
        if user:
            (self.folder / "auth").write_text(user + ":pw\n")
            out += ["--auth", self.folder / "auth"]
        return out

    def znode(self, *arguments, **options):
        return subprocess.run(self.arguments(*arguments, **options), capture_output=True, text=True, timeout=DEADLINE,
                              check=False)

    def export(self, *arguments, **options):
        done = self.znode("export", self.source, "--output", self.file, *arguments, **options)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done

    def write_file(self, *znodes):
        self.file.write_text(json.dumps({"format": "quorumscope-znodes", "version": 1, "root": "/x", "znodes": znodes}))

    def set_quota(self, path, limits):
        self.zk.create("/zookeeper/quota%s/zookeeper_limits" % path, limits, makepath=True)
        self.zk.create("/zookeeper/quota%s/zookeeper_stats" % path, b"count=0,bytes=0")

    def read(self, root, below=""):
        """Returns the znodes by relative path. Omits those that only an unfinished import can read."""
        path = root + below
        requests = [self.zk.get_async(path), self.zk.get_acls_async(path), self.zk.get_children_async(path),
                    self.zk.get_async("/zookeeper/quota%s/zookeeper_limits" % path)]
        try:
            (data, stat), (acl, _), children = (each.get() for each in requests[:3])
        except (NoNodeError, NoAuthError):
            return {}
        quota = None
        with contextlib.suppress(NoNodeError):
            quota = requests[3].get()[0]
        out = {below: Znode(data, frozenset(acl), stat.ephemeralOwner != 0, (stat.cversion + stat.numChildren) // 2, quota)}
        for name in children:
            out.update(self.read(root, below + "/" + name))
        return out

    def note_secrets(self, znodes):
        for znode in znodes.values():
            if znode.data and znode.data.startswith(b"value") and ACL(READ, ANYONE) not in {
                    ACL(each.perms & READ, each.id) for each in znode.acl}:
                self.secrets[znode.data] = readers(znode.acl)

    def check_secrets(self, user):
        """The importer may read the values, because it has the file or the admin permission."""
        for path, znode in self.read(self.copy).items():
            if znode.data in self.secrets:
                others = {each for each in readers(znode.acl) - self.secrets[znode.data]
                          if each.id.partition(":")[0] not in (user, "quorumscope-importer")}
                self.assertEqual(others, set(), "%r exposes %r" % (path, znode.data))

    def run_import(self, *arguments, user=None, interruption=None):
        """Returns the JSON report, or None if the import was killed. `interruption` is the number of a write and either a
        signal or None, which drops the connection."""
        writes = iter(range(1 << 30))

        def before_write():
            if self.secrets:
                self.check_secrets(user)
            if not interruption or next(writes) != interruption[0]:
                return False
            if interruption[1]:
                process.send_signal(interruption[1])
            return not interruption[1]

        with contextlib.closing(Proxy(self.port, before_write)) as proxy:
            command = self.arguments("import", self.file, self.copy, "--json", *arguments, user=user, address=proxy.address)
            process = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
            output, errors = process.communicate(timeout=DEADLINE)
        fresh(self.zk)
        self.check_secrets(user)
        if process.returncode == -signal.SIGKILL:
            return None
        self.assertTrue(output, errors)
        report = json.loads(output)
        self.assertEqual(process.returncode, 1 if report["differences"] else 0, (report, errors))
        return report

    def listed(self, report, only_certain=False):
        return {(each["path"][len(self.copy):], each["aspect"]) for each in report["differences"]
                if each["isCertain"] or not only_certain}

    def check_import(self, *arguments, **options):
        """Imports the file. Checks that each difference is listed, and that nothing else is claimed to differ. Returns the
        listed differences."""
        source, before = self.read(self.source), self.read(self.copy)
        report = self.run_import(*arguments, **options)
        after = self.read(self.copy)

        for path, znode in before.items():
            if znode.is_ephemeral:
                self.assertEqual(self.read(self.copy, path)[path], znode, "the ephemeral znode %r has changed" % path)
            is_unfinished = any(each.id.id.startswith("quorumscope-import:") for each in znode.acl)
            if "--overwrite" not in arguments and not is_unfinished:
                self.assertEqual(after[path][:2], znode[:2], "%r was overwritten" % path)
        self.assertFalse([path for path in after if "quorumscope" in path], "the import has left its own znodes")
        if report is None:
            return None

        listed, actual = self.listed(report), differences(source, after)
        # The oracle cannot read a znode while its old and its new value have different readers, nor list its children.
        locked = [path for path in source if path not in after and (path, "acl") in listed]
        def is_visible(path):
            return path not in self.omitted and not any(path == each or path.startswith(each + "/") for each in locked)
        unlisted = {each for each in actual - listed if (each[0], "znode") not in listed and is_visible(each[0])}
        self.assertEqual(unlisted, set(), report)
        invented = {each for each in self.listed(report, only_certain=True) - actual if is_visible(each[0])}
        self.assertEqual(invented, set(), report)
        return listed

    def build_random_tree(self, root, rng, names):
        """Creates children of random kinds. Trees that use the same `names` overlap."""
        def value():
            unique = b"value %d" % rng.getrandbits(64)
            return rng.choice([None, b"", b"same", b"\xef\xbb\xbfmark", unique, unique, unique, unique + b"\xff\0\r\n",
                               unique + "验\u2028😀".encode(), unique + rng.randbytes(rng.choice([100, 100, 300_000]))])

        def build(path, depth):
            if depth > 0 and rng.random() < 0.1:
                self.zk.create(path, value(), acl=rng.choice(ACLS), ephemeral=True)
                return
            self.zk.create(path, value())
            for name in rng.sample(names, rng.randrange(1, 4) if depth == 0 else rng.randrange(max(1, 4 - depth))):
                build(path + "/" + name, depth + 1)
            if rng.random() < 0.3:
                for item in [self.zk.create(path + "/item-", value(), sequence=True) for _ in range(rng.randrange(1, 4))]:
                    if rng.random() < 0.6:
                        self.zk.delete(item)
            if depth == 1 and rng.random() < 0.1:
                self.set_quota(path, b"count=1000,bytes=-1")
            self.zk.set_acls(path, OPEN if depth == 0 and rng.random() < 0.7 else rng.choice(ACLS))

        build(root, 0)
        self.note_secrets(self.read(root))

    def test_random_trees(self):
        first = int(os.environ.get("QS_COPY_SEED", 0))
        for seed in range(first, first + int(os.environ.get("QS_COPY_SEEDS", 30))):
            with self.subTest(seed=seed):
                self.source, self.copy, self.secrets = "/random-%d" % seed, "/random-copy-%d" % seed, {}
                self.check_random_tree(random.Random(seed))

    def check_random_tree(self, rng):
        names = rng.sample(NAMES, 4)
        self.build_random_tree(self.source, rng, names)
        source = self.read(self.source)
        is_occupied = rng.random() < 0.5
        if is_occupied:
            self.build_random_tree(self.copy, rng, names)

        # Alice exports the tree. She cannot copy an ACL that has Bob's password hash, unless she is an admin.
        def is_unreadable(path):
            return BOB in readers(source[path].acl)
        def has_ancestor(path, condition):
            return any(path.startswith(each + "/") and condition(each) for each in source)
        unreadable = {path for path in source if is_unreadable(path) and not has_ancestor(path, is_unreadable)}
        done = self.znode("export", self.source, "--output", self.file, "--skip-unreadable", user="alice")
        self.assertEqual(done.returncode, 1 if unreadable else 0, done.stderr)
        if "" in unreadable:
            self.assertIn(self.source + ": ", done.stderr)
            return
        for path in source:
            self.assertEqual(self.source + path + ": this client cannot read" in done.stderr, path in unreadable, path)
        self.omitted = {path for path in source if has_ancestor(path, is_unreadable)}

        arguments = ["--overwrite"] * (rng.random() < 0.6)
        user = rng.choice([None, "alice", "alice"])
        if rng.random() < 0.5:
            interruption = rng.randrange(8), rng.choice([None, signal.SIGINT, signal.SIGKILL])
            self.check_import(*arguments, user=user, interruption=interruption)
        self.check_import(*arguments, user=user)

        if not is_occupied:
            expected = {(path, "quota") for path in source if source[path].quota}
            expected |= {(path, "znode") for path in source if source[path].is_ephemeral or is_unreadable(path)}
            expected = {each for each in expected if each[0] not in self.omitted}
            expected -= {(path, "quota") for path in unreadable}
            actual = {each for each in differences(source, self.read(self.copy)) if each[0] not in self.omitted}
            self.assertEqual(actual, expected)

        before = self.read(self.copy)
        self.check_import(*arguments, user=user)
        self.assertEqual(self.read(self.copy), before, "a second import has changed the copy")

    def test_overwriting_spares_ephemerals_and_protects_values(self):
        for root, old in (self.source, b""), (self.copy, b" old"):
            self.zk.create(root + "/live", b"live" + old, makepath=True, ephemeral=bool(old))
            self.zk.create(root + "/closing", b"value 1" + old, acl=OPEN if old else ONLY_ALICE)
            self.zk.create(root + "/opening", b"value 2" + old, acl=ONLY_ALICE if old else OPEN)
            self.zk.create(root + "/moving", b"value 3" + old, acl=[ACL(ALL, BOB if old else COMMA), *ONLY_ALICE])
            self.zk.create(root + "/no admin", b"value 4" + old, acl=[ACL(READ | WRITE, ANYONE)] if old else ONLY_ALICE)
            self.note_secrets(self.read(root))
        self.export(user="alice")
        self.assertEqual(self.check_import("--overwrite", user="alice"),
                         {("/live", "znode"), ("/no admin", "data"), ("/no admin", "acl")})

    def test_protected_parents_survive_each_interruption(self):
        self.zk.create(self.source + "/secret/queue/item-", b"value 1", acl=ONLY_ALICE, makepath=True, sequence=True)
        self.zk.delete(self.zk.create(self.source + "/secret/queue/item-", sequence=True))
        self.zk.set(self.source + "/secret", b"value 2")
        for path, acl in ("/secret/queue", READ_ONLY), ("/secret", ONLY_ALICE), ("", READ_ONLY):
            self.zk.set_acls(self.source + path, acl)
        self.note_secrets(self.read(self.source))
        self.export(user="alice")

        for write in range(8):
            self.copy = "/interrupted-%d" % write
            self.check_import(interruption=(write, [None, signal.SIGTERM, signal.SIGKILL][write % 3]))
            self.check_import()
            self.assertEqual(self.read(self.copy), self.read(self.source))

    def test_queue_continues_its_numbers(self):
        self.zk.create(self.source)
        requests = [self.zk.create_async(self.source + "/item-", sequence=True) for _ in range(600)]
        items = [each.get() for each in requests]
        for each in [self.zk.delete_async(item) for item in items if not item.endswith("0000000001")]:
            each.get()
        self.export()
        self.assertEqual(self.check_import(), set())
        self.assertEqual(self.zk.create(self.copy + "/item-", sequence=True), self.copy + "/item-0000000600")

    def test_lists_what_the_server_refuses(self):
        self.zk.create(self.copy)
        self.zk.create(self.copy + "/full")
        self.set_quota(self.copy + "/full", b"count=-1,bytes=-1=;byteHardLimit=5;countHardLimit=-1")
        self.write_file({"path": "", "data": {"text": ""}}, {"path": "/full", "data": {"text": ""}}, {"path": "/full/a"},
                        {"path": "/full/b", "data": {"text": "too long"}}, {"path": "/full/b/c"},
                        {"path": "/odd", "acl": "unknown:x:r"}, {"path": "/odd/child"},
                        {"path": "/busy", "sequence": 2_000_000_000}, {"path": "/last"})
        self.assertEqual(self.listed(self.run_import()), {("/full/b", "znode"), ("/full/b/c", "znode"), ("/odd", "znode"),
                                                          ("/odd/child", "znode"), ("/busy", "sequence")})
        self.assertEqual(set(self.read(self.copy)), {"", "/full", "/full/a", "/busy", "/last"})

    def test_auth_scheme(self):
        self.assertEqual(self.znode("create", self.source, "value", "--acl", "auth::cdrwa", user="alice").returncode, 0)
        self.export(user="alice")
        self.assertEqual(self.check_import(user="bob"), set())

        self.write_file({"path": "", "acl": "auth::cdrwa"})
        done = self.znode("import", self.file, user="bob")
        self.assertEqual((done.returncode, "znodes[0]" in done.stderr), (2, True), done.stderr)

    def test_largest_value(self):
        self.zk.create(self.source + "/z", makepath=True)
        set_data_overhead = 20 + len(self.source)
        self.zk.set(self.source, b"x" * (MAX_PACKET_BYTES - set_data_overhead))
        self.zk.set_acls(self.source, READ_ONLY)
        self.export()
        self.assertEqual(self.check_import(), set())

        self.copy += "-longer"
        self.assertEqual(self.check_import(), {("", "data")})

    def test_containers_and_ttls(self):
        self.assertEqual(self.znode("create", self.source, "--container").returncode, 0)
        self.assertIn("containers", self.export().stderr)
        self.assertIn("containers", self.run_import()["notChecked"][0])

        self.copy += "-kinds"
        self.write_file({"path": ""}, {"path": "/box", "kind": "container"}, {"path": "/box/a"},
                        {"path": "/brief", "kind": "ttl", "ttlMs": 1})
        self.assertEqual(self.listed(self.run_import()), set())
        require(lambda: not self.zk.exists(self.copy + "/brief"), "the TTL znode expires")
        self.assertEqual(self.listed(self.run_import()), {("/box", "kind")})
        self.zk.delete(self.copy + "/box/a")
        require(lambda: not self.zk.exists(self.copy + "/box"), "the container is deleted")

    def test_zookeeper_is_reserved_except_below_a_chroot(self):
        self.zk.create(self.source + "/zookeeper/mine", makepath=True)
        self.zk.create(self.copy)
        self.assertEqual(self.znode("export", "/", "--output", self.file, address=self.address + self.source).returncode, 0)
        self.assertEqual(self.znode("import", self.file, address=self.address + self.copy).returncode, 0)
        self.assertEqual(self.read(self.copy), self.read(self.source))

        for target in "/", "/zookeeper/x/y":
            done = self.znode("import", self.file, target)
            self.assertEqual((done.returncode, "reserved" in done.stderr), (1, True), done.stderr)
        self.assertEqual(sorted(fresh(self.zk).get_children("/zookeeper")), ["config", "quota"])
        self.assertEqual(self.znode("export", "/zookeeper/quota").returncode, 1)

    def test_export_is_private_and_complete(self):
        self.zk.create(self.source)
        self.addCleanup(os.umask, os.umask(0))
        for _ in "new", "replaced":
            self.export()
            self.assertEqual(self.file.stat().st_mode & 0o777, 0o600)
            self.file.chmod(0o666)
        with self.file.open("wb") as redirected:
            subprocess.run(self.arguments("export", self.source), stdout=redirected, stderr=subprocess.DEVNULL, check=True)
        self.assertEqual(self.file.stat().st_mode & 0o777, 0o600)

        log = self.file.with_name("job.log")
        with log.open("ab") as appended:
            subprocess.run(self.arguments("export", self.source), stdout=appended, stderr=subprocess.DEVNULL, check=True)
        self.assertEqual(log.stat().st_mode & 0o777, 0o666)

        complete = self.file.read_bytes()
        for name in "ab":
            self.zk.create(self.source + "/" + name, acl=ONLY_ALICE)
        done = self.znode("export", self.source, "--output", self.file)
        self.assertEqual((done.returncode, done.stderr.count("cannot read"), self.file.read_bytes()), (1, 2, complete))


class OurServers(CopyCases, unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cluster = Cluster(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="clusters-")))
        cls.addClassCleanup(cluster, "stop")
        cls.port = free_block(7)
        cluster.ok("create", "--port", cls.port, "--protocol", PROTOCOL, "--start", "--owner", os.getpid(),
                   "--production-times", "--set", "enforceQuota=true", "--set", "znode.container.checkIntervalMs=200")


class ApacheServer(CopyCases, unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        servers = cls.enterClassContext(Servers("a", settings="enforceQuota=true\nmaxSessionTimeout=40000",
                                                wrapper=["env", "JAVA_TOOL_OPTIONS=-Dznode.container.checkIntervalMs=200"]))
        servers.start()
        servers.serving()
        cls.port = servers.port(1)


if __name__ == "__main__":
    main()
