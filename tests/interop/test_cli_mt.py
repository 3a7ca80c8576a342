"""Tests data operations, watches and automatic reconnection with cli_mt, the C client's interactive shell from the
zookeeper-bin package."""

import os
import subprocess
import sys
import threading
import time
import unittest

from harness import Headless, main, require

CLI = "/usr/lib/zookeeper/bin/cli_mt"
if not os.access(CLI, os.X_OK):
    sys.exit("cli_mt is missing: apt-get install zookeeper-bin")


class Shell:
    """A running cli_mt, as a context manager."""

    def __init__(self, hosts):
        self.process = subprocess.Popen([CLI, "-h", hosts], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                        stderr=subprocess.STDOUT)
        self.lines = []
        self._reader = threading.Thread(target=self._read)
        self._reader.start()
        self.wait_for("CONNECTED_STATE")

    def _read(self):
        for line in self.process.stdout:
            self.lines.append(line.decode(errors="replace").rstrip("\n"))
        self.process.stdout.close()

    def wait_for(self, text, since=0):
        """Waits for a line that contains `text`, starting at line index `since`. Returns all lines from that index."""
        require(lambda: any(text in line for line in self.lines[since:]), "cli_mt prints %r; it printed %s" %
                (text, self.lines[since:]))
        return self.lines[since:]

    def execute(self, command, expected):
        """Sends a command and waits for `expected`. Returns the lines printed after the command."""
        since = len(self.lines)
        self.process.stdin.write((command + "\n").encode())
        self.process.stdin.flush()
        return self.wait_for(expected, since)

    def retry(self, command, expected, failure="rc = -4"):
        """Retries a command after connection loss until it succeeds. Returns the lines printed by the last attempt."""
        end = time.monotonic() + 40
        while True:
            since = len(self.lines)
            self.process.stdin.write((command + "\n").encode())
            self.process.stdin.flush()
            require(lambda: any(expected in line or failure in line for line in self.lines[since:]),
                    "%s completes; cli_mt printed %s" % (command, self.lines[since:]))
            if any(expected in line for line in self.lines[since:]):
                return self.lines[since:]
            assert time.monotonic() < end, self.lines[since:]
            time.sleep(0.1)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        try:
            self.process.stdin.write(b"quit\n")
            self.process.stdin.close()
            self.process.wait(20)
        finally:
            if self.process.poll() is None:
                self.process.kill()
                self.process.wait()
            self._reader.join(20)


class CliMt(unittest.TestCase):
    def test_create_set_get_ls_delete(self):
        with Headless() as ensemble, Shell(ensemble.servers) as cli:
            cli.execute("create /c", "[/c]: rc = 0")
            cli.execute("create2 /c/two", "name = /c/two")
            cli.execute("create +s /c/s-", "name = /c/s-0000000001")
            cli.execute("create +e /c/e", "name = /c/e")
            cli.execute("set /c hello", "/c: rc = 0 Stat:")
            lines = cli.execute("get /c", "version=1")
            self.assertIn("hello", lines)
            lines = cli.execute("ls /c", "\ts-0000000001")
            cli.wait_for("time = ", len(cli.lines) - 1)
            self.assertTrue({"\ttwo", "\te"} <= set(cli.lines), lines)
            cli.execute("create /c", "[/c]: rc = -110")
            cli.execute("delete /c", "/c: rc = -111")
            cli.execute("delete /c/two", "/c/two: rc = 0")
            cli.execute("exists /nope", "Error -101 for /nope")
            cli.execute("sync /c", "[/c]: rc = 0")

    def test_watch_fires_on_create(self):
        with Headless() as ensemble, Shell(ensemble.server(1)) as watcher, Shell(ensemble.server(2)) as writer:
            watcher.execute("wexists /w", "Error -101 for /w")
            writer.execute("create /w", "name = /w")
            watcher.wait_for("Watcher CREATED_EVENT state = CONNECTED_STATE for path /w")

    def test_watch_survives_failover(self):
        with Headless() as ensemble, Shell(ensemble.servers) as watcher:
            watcher.execute("wexists /moved", "Error -101 for /moved")

            def connected_node():
                ensemble.serving()
                clients = {node: ensemble.word(node, "stat").count(" /127.0.0.1:") for node in (1, 2, 3)}
                # The server that cli_mt is connected to lists two connections: cli_mt and the `stat` command itself.
                return next((node for node in clients if clients[node] == 2), None)

            node = require(connected_node, "one server lists cli_mt")
            since = len(watcher.lines)
            ensemble.ok("kill %d" % node)
            watcher.wait_for("CONNECTED_STATE", since)
            with Shell(",".join(ensemble.server(node) for node in (1, 2, 3) if ensemble.mode(node))) as writer:
                writer.retry("create /moved", "[/moved]: rc = 0", "[/moved]: rc = -4")
            watcher.wait_for("Watcher CREATED_EVENT state = CONNECTED_STATE for path /moved")

    def test_reconnects_after_leader_crash(self):
        with Headless() as ensemble, Shell(ensemble.servers) as cli:
            cli.execute("create /before", "name = /before")
            cli.execute("create +e /mine", "name = /mine")
            ensemble.ok("kill leader")
            cli.retry("set /before 1", "/before: rc = 0 Stat:")
            cli.retry("create /after", "[/after]: rc = 0", "[/after]: rc = -4")
            lines = cli.retry("get /before", "version=")
            self.assertIn("1", lines)
            cli.retry("get /mine", "/mine: rc = 0")
            ensemble.ok("restart all")
            ensemble.serving()
            for node in (1, 2, 3):
                with Shell(ensemble.server(node)) as reader:
                    reader.execute("sync /", "[/]: rc = 0")
                    lines = reader.execute("get /before", "version=")
                    self.assertIn("1", lines, "node %d" % node)
                    reader.execute("get /after", "/after: rc = 0")

    def test_survives_rolling_restart(self):
        with Headless() as ensemble, Shell(ensemble.servers) as cli:
            cli.execute("create /rolling", "name = /rolling")
            for node in (1, 2, 3):
                ensemble.serving()
                ensemble.ok("kill %d" % node)
                cli.retry("set /rolling %d" % node, "/rolling: rc = 0 Stat:")
                ensemble.ok("restart %d" % node)
            ensemble.serving()
            lines = cli.retry("get /rolling", "version=")
            self.assertIn("3", lines)


if __name__ == "__main__":
    main()
