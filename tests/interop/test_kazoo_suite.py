"""Runs kazoo's own test suite, from its Debian package, against quorumscope-replica. The suite starts its servers by
running `java`, so a script with that name is placed first in PATH and starts quorumscope-replica with the same
configuration. Requires the suite and its dependencies."""

import importlib.util
import os
import stat
import subprocess
import sys
import tempfile
import unittest

from harness import PROGRAM, PROTOCOL, free_block, main

# Tests for unsupported features, tests that need no server, and duplicates of other tests.
EXCLUDED = [
    # Resumes an ensemble session on a read-only server, which Apache ZooKeeper 3.8.0 also rejects.
    "TestReadOnlyMode",
    "sasl",  # SASL authentication is not implemented
    "gevent", "eventlet",  # the same tests with different client event loops
]
if PROTOCOL != "zab":
    EXCLUDED.append("TestReconfig")  # only ZAB can change its members

# A replacement for java. The kazoo harness passes some settings as Java system properties, and this script appends
# them to the configuration file. It also disables fsync, because some tests allow only 0.1 s for a write.
JAVA = """#!/bin/sh
for each; do
  case "$each" in
    -Dreadonlymode.enabled=*|-Dzookeeper.DigestAuthenticationProvider.*) keys="$keys${each#-D}\\n" ;;
  esac
  config="$each"
done
printf "${keys}forceSync=no\\nconsensus=%s\\n" >> "$config"
exec %s "$config"
"""


for module in "kazoo", "kazoo.tests", "pytest", "mock", "objgraph":
    if importlib.util.find_spec(module) is None:
        sys.exit("%s is missing: apt-get install python3-kazoo python3-pytest python3-mock python3-objgraph" % module)
TESTS = os.path.dirname(importlib.util.find_spec("kazoo.tests").origin)


class KazooSuite(unittest.TestCase):
    def test_supported_features_pass(self):
        with tempfile.TemporaryDirectory(prefix="kazoo-") as folder:
            java = os.path.join(folder, "java")
            with open(java, "w", encoding="utf-8") as file:
                file.write(JAVA % (PROTOCOL, os.path.abspath(PROGRAM)))
            os.chmod(java, os.stat(java).st_mode | stat.S_IXUSR)
            environment = {**os.environ, "PATH": folder + ":" + os.environ["PATH"], "ZOOKEEPER_VERSION": "3.8.0",
                           "ZOOKEEPER_PATH": folder, "ZOOKEEPER_PORT_OFFSET": str(free_block(40)),
                           "PYTHONDONTWRITEBYTECODE": "1"}
            done = subprocess.run(
                [sys.executable, "-m", "pytest", "-q", "-p", "no:cacheprovider", "-k",
                 " and ".join("not " + name for name in EXCLUDED), TESTS],
                cwd=folder, env=environment, capture_output=True, timeout=280, check=False)
        lines = done.stdout.decode().splitlines()
        print("\n".join(line for line in lines if line.startswith(("FAILED", "ERROR")) or line == lines[-1]))
        self.assertEqual(done.returncode, 0)


if __name__ == "__main__":
    main()
