"""Tests connecting to Apache ZooKeeper servers over TLS, using certificates generated with openssl."""

import os
import shutil
import subprocess
import sys
import tempfile
import unittest

from harness import free_block, main
from kazoo_clients import client, stop
from servers import Servers

from kazoo.security import make_digest_acl

if not shutil.which("openssl"):
    sys.exit("openssl is missing: apt-get install openssl")

INSPECTOR = sys.argv[1]
NETTY = "JAVA_TOOL_OPTIONS=-Dzookeeper.serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory"


class Tls(unittest.TestCase):
    secure = {}  # TLS addresses, keyed by certificate name

    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.mkdtemp(prefix="tls-")
        cls.addClassCleanup(shutil.rmtree, cls.folder)
        for authority in "ca", "other":
            cls.openssl("req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "2", "-subj", "/CN=" + authority,
                        "-keyout", authority + ".key", "-out", authority + ".pem")
        for name, host in ("server", "IP:127.0.0.1"), ("client", "DNS:client"), ("wrong", "DNS:elsewhere"):
            cls.openssl("req", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=" + name, "-keyout", name + ".key",
                        "-out", name + ".csr")
            with open(cls.file(name + ".ext"), "w", encoding="ascii") as file:
                file.write("subjectAltName=%s\n" % host)
            cls.openssl("x509", "-req", "-in", name + ".csr", "-CA", "ca.pem", "-CAkey", "ca.key", "-CAcreateserial",
                        "-days", "2", "-extfile", name + ".ext", "-out", name + ".pem")
            with open(cls.file(name + "-both.pem"), "wb") as both:  # ZooKeeper expects both in one file
                for part in name + ".key", name + ".pem":
                    with open(cls.file(part), "rb") as file:
                        both.write(file.read())
        cls.servers = {"server": cls.serve("server", "aaa"), "wrong": cls.serve("wrong", "a")}

    @classmethod
    def serve(cls, certificate, kinds):
        """Starts servers that use the given certificate and require a client certificate. Server 3, if present, allows
        only the srvr four-letter word."""
        servers = Servers(kinds, wrapper=["env", NETTY], settings="\n".join([
            "secureClientPortAddress=127.0.0.1", "ssl.keyStore.location=" + cls.file(certificate + "-both.pem"),
            "ssl.trustStore.location=" + cls.file("ca.pem"), "ssl.clientAuth=need"]))
        first = free_block(len(kinds), servers.base + 3 * len(kinds))
        cls.secure[certificate] = ["127.0.0.1:%d" % (first + each) for each in range(len(kinds))]
        for each in servers.ids:
            servers.extra_settings[each] = ["secureClientPort=%d" % (first + each - 1)]
        servers.extra_settings.get(3, []).append("4lw.commands.whitelist=srvr")
        servers.__enter__()
        cls.addClassCleanup(servers.__exit__, None)
        servers.start()
        servers.serving()
        return servers

    @classmethod
    def file(cls, name):
        return os.path.join(cls.folder, name)

    @classmethod
    def openssl(cls, *arguments):
        subprocess.run(["openssl", *arguments], cwd=cls.folder, check=True, capture_output=True)

    def inspect(self, server, *files, secure=True):
        """Runs the inspection client. Returns its exit status and output."""
        address = self.secure[server][0] if secure else self.servers[server].hosts(1)
        done = subprocess.run([INSPECTOR, address, "/zookeeper", *map(self.file, files)], capture_output=True, text=True,
                              timeout=60)
        return done.returncode, done.stdout

    def test_reads_znode(self):
        status, output = self.inspect("server", "ca.pem", "client.pem", "client.key")
        self.assertEqual(status, 0, output)
        self.assertIn("Connected to", output)

    def test_gui_connects_to_three_servers(self):
        """See look_at_apache.cpp."""
        zk = client(self.servers["server"].hosts(1))
        self.addCleanup(stop, zk)
        for path in "/many", "/config", "/echo":
            zk.create(path)
        for first in range(0, 100000, 2000):
            transaction = zk.transaction()
            for each in range(first, first + 2000):
                transaction.create("/many/service-%06d" % each, b"%d" % each)
            transaction.commit()
        zk.create("/secret", b"hidden", acl=[make_digest_acl("bob", "secret", all=True)])
        zk.create("/mine", ephemeral=True)

        @zk.DataWatch("/config")
        def echo(data, _):
            if data:
                zk.set("/echo", data)
                zk.create("/" + data.decode())

        done = subprocess.run([os.path.join(os.path.dirname(INSPECTOR), "look_at_apache")], capture_output=True, text=True,
                              env=dict(os.environ, QS_SERVERS=",".join(self.secure["server"]), QS_FOLDER=self.folder))
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        self.assertEqual(zk.get("/secret")[0], b"hidden")

    def test_reports_cause_of_tls_failure(self):
        credentials = ["client.pem", "client.key"]
        for server, files, secure, message in (
                ("server", ["other.pem", *credentials], True, "certificate"),  # the client does not trust the server's CA
                ("server", ["ca.pem"], True, "certificate"),  # the server requires a client certificate
                ("wrong", ["ca.pem", *credentials], True, "host name"),
                ("server", ["ca.pem", *credentials], False, "may not use TLS"),
                ("server", [], True, "TLS")):
            with self.subTest(message=message, files=files, secure=secure):
                status, output = self.inspect(server, *files, secure=secure)
                self.assertEqual(status, 1, output)
                self.assertIn(message, output)


if __name__ == "__main__":
    main()
