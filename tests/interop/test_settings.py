"""Checks how Apache ZooKeeper interprets the lines in tests/engine/zookeeper/config/settings.txt. Our parser is tested
against the same table."""

import glob
import os
import shutil
import subprocess
import sys
import tempfile
import unittest

from harness import main
from servers import JARS

HERE = os.path.dirname(os.path.abspath(__file__))
TABLE = os.path.join(HERE, "..", "engine", "zookeeper", "config", "settings.txt")
# The table describes ZooKeeper 3.8. Debian 13 has 3.9, which interprets these lines differently.
CHANGED_IN_3_9 = {"clientPort=0": "0.0.0.0:0"}
if shutil.which("javac") is None:
    sys.exit("javac is missing: apt-get install default-jdk-headless")


class Settings(unittest.TestCase):
    def test_apache_matches_settings_table(self):
        with open(TABLE, encoding="utf-8") as file:
            rows = [row.rstrip("\n").split(" -> ") for row in file if row.strip() and not row.startswith("#")]
        if not glob.glob("/usr/share/java/zookeeper-3.8.*.jar"):
            rows = [(line, CHANGED_IN_3_9.get(line, value)) for line, value in rows]
        folder = tempfile.mkdtemp(prefix="settings-")
        self.addCleanup(shutil.rmtree, folder, True)
        subprocess.run(["javac", "-d", folder, os.path.join(HERE, "Settings.java")], check=True)
        done = subprocess.run(
            ["java", "-Xshare:auto", "-XX:TieredStopAtLevel=1", "-Dorg.slf4j.simpleLogger.defaultLogLevel=off",
             "-cp", folder, "Settings", JARS, folder],
            input="".join(line + "\n" for line, _ in rows), capture_output=True, text=True, timeout=240, check=False)
        self.assertEqual(list(zip((line for line, _ in rows), done.stdout.splitlines())),
                         [(line, value) for line, value in rows], done.stderr[-2000:])


if __name__ == "__main__":
    main()
