"""Tests the page for a remote ensemble against three Apache ZooKeeper servers that require SASL. Apache's own command line
client prepares the znodes and checks the result. See remote_with_sasl.cpp."""
import os
import subprocess
import sys
import tempfile
import unittest

from harness import main
from servers import JARS, Servers

JAAS = """Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_bob="p\\"ä ss"; };
Client { org.apache.zookeeper.server.auth.DigestLoginModule required username="bob" password="p\\"ä ss"; };
"""


class Sasl(unittest.TestCase):
    def shell(self, *commands):
        done = subprocess.run(["java", "-XX:TieredStopAtLevel=1", self.login, "-cp", JARS,
                               "org.apache.zookeeper.ZooKeeperMain", "-server", self.servers.hosts(1)],
                              input="\n".join(commands) + "\n", capture_output=True, text=True, timeout=120, check=False)
        return done.stdout + done.stderr

    def test_operator_signs_in_and_changes_znodes(self):
        folder = self.enterContext(tempfile.TemporaryDirectory(prefix="sasl-"))
        with open(os.path.join(folder, "jaas.conf"), "w", encoding="utf-8") as file:
            file.write(JAAS)
        self.login = "-Djava.security.auth.login.config=" + file.name
        options = "JAVA_TOOL_OPTIONS=%s -Dzookeeper.sessionRequireClientSASLAuth=true" % self.login
        self.servers = self.enterContext(Servers(
            "aaa", wrapper=["env", options], settings="authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider"))
        self.servers.start()
        self.servers.serving()
        self.assertIn("Created /app/secret", self.shell("create /app one", "create /app/plain two",
                                                        "create /app/secret three sasl:bob:cdrwa",
                                                        "create /copy", "create /pasted"))
        done = subprocess.run([sys.argv[1]], env=dict(os.environ, QS_SERVERS=self.servers.hosts(1, 2, 3)),
                              capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        result = self.shell("ls -R /", "get /copy/app/secret", "getAcl /copy/app/secret", "getAcl /pasted/app/plain")
        for expected in "/copy/app/plain\n", "/pasted/app/secret\n", "three\n":
            self.assertIn(expected, result)
        self.assertRegex(result, "'sasl,'bob\n: cdrwa\n(.*\n)*'world,'anyone\n: r\n")


if __name__ == "__main__":
    main()
