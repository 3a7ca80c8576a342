"""Tests that the settings of an Apache cluster, including SASL, persist and do not depend on the environment."""

import os
import pathlib
import socket
import struct
import subprocess

import wire
from apache_cluster import ApacheCase
from harness import DEADLINE, four_letter_word, main
from servers import JARS
from user_project import ci_examples

SASL_REQUIRED = -124
JAAS_KEY = "java.security.auth.login.config"
CLIENT = 'Client { org.apache.zookeeper.server.auth.DigestLoginModule required username="bob" password="secret"; };'


class Settings(ApacheCase):
    def setUp(self):
        super().setUp()
        self.jaas = pathlib.Path(self.home, "jaas.conf")
        self.jaas.write_text(ci_examples("apache")["jaas.conf"] + CLIENT)

    def as_bob(self, *commands):
        done = subprocess.run(["java", "-XX:TieredStopAtLevel=1", "-D%s=%s" % (JAAS_KEY, self.jaas), "-cp", JARS,
                               "org.apache.zookeeper.ZooKeeperMain", "-server", self.address],
                              input="\n".join(commands) + "\n", capture_output=True, text=True, timeout=DEADLINE, check=False)
        return done.stdout + done.stderr

    def test_required_sasl(self):
        self.address = self.cluster.ok("create", "--port", self.port, "--set", JAAS_KEY + "=jaas.conf", "--set",
                                       "sessionRequireClientSASLAuth=true", "--start", "--owner", os.getpid(), "--apache",
                                       cwd=self.home)
        self.cluster.ok("restart")
        self.assertIn("Created /own", self.as_bob("create /own data sasl:bob:cdrwa"))

        self.assertIn(b"use 'quorumscope connect", self.cluster.znode("create", "/rejected").stderr)
        with socket.create_connection(("127.0.0.1", self.port), DEADLINE) as link:
            create = struct.pack(">ii", 1, 1) + wire.create("/rejected")
            link.sendall(wire.text(struct.pack(">iqiq", 0, 0, 10000, 0) + wire.text(bytes(16)) + b"\0"))
            replies = link.makefile("rb")
            replies.read(struct.unpack(">i", replies.read(4))[0])
            link.sendall(wire.text(create))
            self.assertEqual(struct.unpack(">iiqi", replies.read(20))[1:], (1, 0, SASL_REQUIRED))
        self.cluster.ok("add-server")
        self.assertIn("[own, zookeeper]", self.as_bob("ls /"))
        self.cluster.ok("status")

    def test_java_options_persist_and_the_locale_is_ignored(self):
        usual = dict(self.cluster.environment)
        subprocess.run(["localedef", "-i", "ar_EG", "-f", "UTF-8", self.home + "/ar_EG.UTF-8"], check=True)
        self.cluster.environment.update(LOCPATH=self.home, LC_ALL="ar_EG.UTF-8", JAVA_TOOL_OPTIONS="-Duser.language=ar",
                                        SERVER_JVMFLAGS=usual["SERVER_JVMFLAGS"] + " -Duser.name=flagged")
        self.create("--servers", 2)

        self.cluster.environment = dict(usual, SERVER_JVMFLAGS="-Duser.name=ignored")
        done = self.cluster("restart")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("jvmFlags=OPTIONS", done.stderr)
        self.assertIn("user.name=flagged", four_letter_word(self.port, "envi", DEADLINE))

    def test_invalid_settings(self):
        self.cluster.ok("create", "--port", self.port, "--apache")
        for setting, reason in ((JAAS_KEY + "=missing.conf", "is not a readable file"),
                                ("quorum.auth.enableSasl=true", "between its servers"), ("jvmFlags=-Da=\u00e9", "ASCII"),
                                ("jvmFlags=-Xmx2g -Dreadonlymode.enabled=true", "does not support readonlymode")):
            done = self.cluster("config", setting)
            self.assertEqual(done.returncode, 2, setting)
            self.assertIn(reason, done.stderr)
        self.cluster.ok("config", "enforce.auth.enabled=true", "DigestAuthenticationProvider.digestAlg=SHA3-256")

    def test_java_options_are_combined_and_become_settings(self):
        self.cluster.ok("create", "--port", self.port, "--apache", "--set", "jvmFlags=-Djute.maxbuffer=8000000")
        settings = self.cluster.ok("config")
        self.assertIn(self.cluster.environment["SERVER_JVMFLAGS"] + " -Djute.maxbuffer=8000000", settings)
        self.assertRegex(settings, r"(?m)^jute.maxbuffer\W+8000000")


if __name__ == "__main__":
    main()
