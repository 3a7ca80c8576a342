"""Tests named and temporary clusters in unusual environments."""

import os
import pathlib
import signal
import socket
import subprocess
import sys

from harness import DEADLINE, PROGRAM, PROTOCOL, Cluster, main
from named_cluster import ClusterCase


class Environment(ClusterCase):
    def lives(self, cluster, *arguments, **options):
        """Checks that the cluster starts, changes its members, and starts again with its data."""
        self.addCleanup(cluster, "stop")
        address = self.create(*arguments, cluster=cluster, **options)
        self.znode("create", "/kept", "value", cluster=cluster, **options)
        if PROTOCOL == "zab":
            cluster.ok("add-server", **options)
        cluster.ok("restart", **options)
        self.assertEqual(self.znode("get", "/kept", cluster=cluster, **options), b"value")
        cluster.ok("remove", **options)
        self.assertFalse(os.path.exists(cluster.directory))
        return address

    def run_program(self, command, **options):
        """Runs a shell command, and then a client that stays connected until server 1 has restarted."""
        client = ("import os, time, kazoo.client\nzk = kazoo.client.KazooClient(os.environ['ZOOKEEPER_HOSTS'], command_retry=-1)\n"
                  "zk.start(100)\nwhile not zk.retry(zk.exists, '/done'): time.sleep(0.05)")
        steps = "wait client program within 100s\nkill 1\nrestart 1\nexpect converged within 100s\nclient c at 1\nclient c: create /done\n"
        return subprocess.run([PROGRAM, "run", "-", "--protocol", PROTOCOL, "--", "sh", "-c", command + '; "$0" -c "$1"',
                               sys.executable, client], input=steps, text=True, capture_output=True, timeout=DEADLINE,
                              check=False, **options)

    def test_umask(self):
        self.lives(self.cluster, umask=0)
        done = self.run_program("umask", umask=0)
        self.assertEqual((done.returncode, "0000" in done.stdout), (0, True), done.stderr)

    def test_special_characters_in_the_home_directory(self):
        self.lives(Cluster(os.path.join(self.home, "a\\tb c=%1#é*"), "demo"))

    def environment_with(self, **variables):
        """A value of None removes the variable."""
        merged = dict(os.environ, QUORUMSCOPE_HOME=None, XDG_DATA_HOME=None) | variables
        return {name: value for name, value in merged.items() if value is not None}

    def shared_directory(self):
        shared = os.path.join(self.home, "shared")
        os.mkdir(shared)
        os.chmod(shared, 0o777)
        return shared

    def test_run_needs_neither_tmpdir_nor_home(self):
        shared = self.shared_directory()
        for directory, home in (shared, shared), (self.home + "/missing", None), ("/proc/sys", "/proc/sys"):
            with self.subTest(directory):
                done = self.run_program('echo "$TMPDIR"', env=self.environment_with(TMPDIR=directory, HOME=home))
                self.assertEqual(done.returncode, 0, done.stderr)
                self.assertIn(directory, done.stdout)
        self.assertEqual(os.listdir(shared), [])

    def test_fault_test_with_shared_tmpdir(self):
        done = subprocess.run([PROGRAM, "fault-test", "--max-runs", "1", "--faults", "request-lost", "--allow-errors", "--", "sh", "-c",
                               '"$0" znode ls "$ZOOKEEPER_HOSTS" /', PROGRAM], cwd=self.home, text=True, capture_output=True,
                              env=self.environment_with(TMPDIR=self.shared_directory()), timeout=DEADLINE, check=False)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def test_unusable_home_names_the_variable(self):
        shared = self.shared_directory()
        cases = [{"HOME": shared}, {"HOME": "/proc/sys"}, {"HOME": "/proc/missing"}, {"XDG_DATA_HOME": shared}]
        if os.geteuid() == 0:
            foreign = os.path.join(self.home, "foreign")
            os.mkdir(foreign)
            os.chown(foreign, 12345, 12345)
            cases.append({"HOME": foreign})
        for variables in cases:
            self.cluster.environment = self.environment_with(**variables)
            self.refused(2, "set QUORUMSCOPE_HOME", "create")
        self.refused(2, "set QUORUMSCOPE_HOME", "status")

    def test_relative_home_directory(self):
        cluster = Cluster(os.path.join(self.home, "relative"), "demo")
        self.addCleanup(cluster, "stop", cwd=self.home)
        cluster.environment["QUORUMSCOPE_HOME"] = "relative"
        self.lives(cluster, cwd=self.home)

    def test_blocked_and_ignored_signals(self):
        def prepare():
            signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM, signal.SIGINT, signal.SIGCHLD])
            signal.signal(signal.SIGCHLD, signal.SIG_IGN)
        self.lives(self.cluster, preexec_fn=prepare)
        self.assertEqual(self.run_program("true", preexec_fn=prepare).returncode, 0)

    def test_proxy_is_not_used(self):
        with socket.create_server(("127.0.0.1", 0)) as proxy:
            url = "http://127.0.0.1:%d" % proxy.getsockname()[1]
            environment = dict(os.environ, http_proxy=url, all_proxy=url, no_proxy="")
            self.create("--listen", "0.0.0.0")
            # Qt never uses a proxy for loopback addresses. Linux routes this one to the local machine.
            done = subprocess.run([PROGRAM, "znode", "ls", "0.0.0.0:%d" % self.port, "/"], env=environment, text=True,
                                  capture_output=True, timeout=DEADLINE, check=False)
            self.assertEqual((done.stdout, done.stderr), ("zookeeper\n", ""))
            proxy.setblocking(False)
            self.assertRaises(BlockingIOError, proxy.accept)

    def test_other_loopback_address(self):
        self.assertTrue(self.lives(self.cluster, "--listen", "127.0.0.2").startswith("127.0.0.2:%d," % self.port))

    def test_configuration_znode_has_client_addresses(self):
        address = self.create()
        lines = self.znode("get", "/zookeeper/config").decode().splitlines()
        self.assertEqual([line.split(";")[1] for line in lines if line.startswith("server.")], address.split(","))

    def test_closed_or_empty_standard_input(self):
        self.cluster.ok("create", "--port", self.port)
        self.refused(2, "standard input: cannot be read", "config", "-", preexec_fn=lambda: os.close(0))
        self.refused(2, "found no settings", "config", "-", input="")

    def test_relative_data_directory(self):
        conf = pathlib.Path(self.home, "zookeeper", "conf")
        conf.mkdir(parents=True)
        (conf / "zoo.cfg").write_text("dataDir=data\nclientPort=%d\nclientPortAddress=127.0.0.1\n" % self.port)
        self.refused(2, "zoo.cfg:1: dataDir is relative", "create", "--from-configs", conf)
        (conf.parent / "data").mkdir()
        self.cluster.ok("create", "--from-configs", conf.parent, "--start", "--owner", os.getpid())
        self.znode("create", "/kept")
        self.cluster.ok("remove")
        (conf / "data").mkdir()
        self.refused(2, "whereas %s has" % (conf.parent / "data"), "create", "--from-configs", conf)


if __name__ == "__main__":
    main()
