"""Runs the tests of kazoo itself, from its Debian package, against quorumscope-replica. They start the servers
themselves with `java`; a script of that name comes first in PATH and starts quorumscope-replica with the same
configuration. Skipped if the tests or their dependencies are missing."""

import importlib.util
import os
import stat
import subprocess
import sys
import tempfile
import unittest

from harness import PROGRAM, free_block, main

# Tests of features that quorumscope-replica does not have, tests without a server, and repetitions of other tests.
LEFT_OUT = [
    # Resumes a session of the ensemble on a read-only server, which Apache ZooKeeper 3.8.0 refuses, too.
    "TestReadOnlyMode",
    "sasl",  # SASL authentication is not implemented
    "gevent", "eventlet",  # the same tests with other event loops of the client
]

# Script that takes the place of java. The harness of kazoo passes some settings as Java system properties; the script
# appends them to the configuration file. The servers do not wait for the disk: some of these tests give a write 0.1 s.
JAVA = """#!/bin/sh
for each; do
  case "$each" in
    -Dreadonlymode.enabled=*|-Dzookeeper.DigestAuthenticationProvider.*) keys="$keys${each#-D}\\n" ;;
  esac
  config="$each"
done
printf "${keys}forceSync=no\\n" >> "$config"
exec %s "$config"
"""


for module in "kazoo", "kazoo.tests", "pytest", "mock", "objgraph":
    if importlib.util.find_spec(module) is None:
        sys.exit("%s is missing: apt-get install python3-kazoo python3-pytest python3-mock python3-objgraph" % module)
TESTS = os.path.dirname(importlib.util.find_spec("kazoo.tests").origin)


class KazooSuite(unittest.TestCase):
    def test_all_that_is_served(self):
        with tempfile.TemporaryDirectory(prefix="kazoo-") as folder:
            java = os.path.join(folder, "java")
            with open(java, "w", encoding="utf-8") as file:
                file.write(JAVA % os.path.abspath(PROGRAM))
            os.chmod(java, os.stat(java).st_mode | stat.S_IXUSR)
            environment = {**os.environ, "PATH": folder + ":" + os.environ["PATH"], "ZOOKEEPER_VERSION": "3.8.0",
                           "ZOOKEEPER_PATH": folder, "ZOOKEEPER_PORT_OFFSET": str(free_block(40)),
                           "PYTHONDONTWRITEBYTECODE": "1"}
            done = subprocess.run(
                [sys.executable, "-m", "pytest", "-q", "-p", "no:cacheprovider", "-k",
                 " and ".join("not " + name for name in LEFT_OUT), TESTS],
                cwd=folder, env=environment, capture_output=True, timeout=280, check=False)
        lines = done.stdout.decode().splitlines()
        print("\n".join(line for line in lines if line.startswith(("FAILED", "ERROR")) or line == lines[-1]))
        self.assertEqual(done.returncode, 0)


if __name__ == "__main__":
    main()
