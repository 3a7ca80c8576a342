"""Tests file handling in the three programs. A failed write must keep the old file, a cluster directory must be private
and created by Quorumscope, and secrets must not be visible to other users."""

import os
import pathlib
import resource
import secrets
import signal
import subprocess
import sys
import tempfile
import textwrap
import unittest

from harness import PROGRAM, Cluster, free_block, main

REPLICA = os.path.join(os.path.dirname(PROGRAM), "quorumscope-replica")
RESOURCES = pathlib.Path(__file__).resolve().parents[2] / "resources"
LESSON = str(RESOURCES / "scenarios" / "two_of_three.scenario")
SECRET = secrets.token_hex()  # Other tests may run at the same time, and command_lines() includes their processes.


def fill_disk():
    signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
    resource.setrlimit(resource.RLIMIT_FSIZE, (0, 0))


def contents(directory):
    return {path: path.read_bytes() for path in directory.rglob("*") if path.is_file()}


def command_lines():
    out = []
    for path in pathlib.Path("/proc").glob("[0-9]*/cmdline"):
        try:
            out.append(path.read_bytes().decode(errors="replace"))
        except OSError:
            pass  # The process has exited.
    return out


class Files(unittest.TestCase):
    def setUp(self):
        temporary = tempfile.TemporaryDirectory()
        self.addCleanup(temporary.cleanup)
        self.home = pathlib.Path(temporary.name)
        self.manage = Cluster(str(self.home))
        self.cluster = pathlib.Path(self.manage.directory)
        self.port = str(free_block(3))

    def run_program(self, command, commands="quit\n", **options):
        return subprocess.run(command, input=commands, capture_output=True, text=True, timeout=600, check=False,
                              env={**os.environ, "HOME": str(self.home)}, **options)

    def create_cluster(self):
        self.manage.ok("create", "--port", self.port)
        self.manage.start()
        self.manage.ok("stop")

    def assert_refused(self, action, reason, protected):
        """Checks that the command fails without modifying the directory `protected`."""
        before = contents(protected)
        result = self.manage(action)
        self.assertNotEqual(result.returncode, 0)
        self.assertIn(reason, result.stderr)
        self.assertEqual(contents(protected), before)

    def test_failed_write_keeps_the_old_file(self):
        scenario = self.home / "short.scenario"
        scenario.write_text('scenario "short"\nwait 10ms\n')
        headless = [PROGRAM, "run", "--port", self.port]
        for command in (headless + [scenario, "--recording"],
                        [PROGRAM, "export", LESSON, "--worksheet", "--output"],
                        [PROGRAM, "export", LESSON, "--window", "--at", "1s", "--output"],
                        [PROGRAM, "run", "--fast", LESSON, "--recording"],
                        [PROGRAM, "run", "--fast", LESSON, "--transcript"]):
            with self.subTest(command=command):
                output = self.home / "output"
                output.write_text("old")
                result = self.run_program(command + [output], "", preexec_fn=fill_disk)
                self.assertGreater(result.returncode, 0)
                self.assertIn("File too large", result.stderr)
                self.assertEqual(output.read_text(), "old")
                self.assertEqual(list(self.home.glob(".quorumscope-*")), [])

    def test_failed_start_keeps_the_configuration(self):
        def configuration_and_data():
            return {path: content for path, content in contents(self.cluster).items()
                    if path.name not in ("cluster.log", "log", "owner", "daemon.lock") and path.suffix not in (".tmp", ".qsrec")}

        self.create_cluster()
        before = configuration_and_data()
        result = self.manage("start", preexec_fn=fill_disk)
        self.assertGreater(result.returncode, 0)
        self.assertRegex(result.stderr, "^quorumscope: .*server")
        self.manage("stop")
        self.assertEqual(configuration_and_data(), before)
        self.manage.start()
        self.manage.ok("stop")

    def test_gui_does_not_copy_every_large_read(self):
        scenario = self.home / "reads.scenario"
        for reads in "repeat 2000 client a: get /x\nfreeze client a\n", \
                "repeat 50 client a: get /x\nexpect responses a ok\n" * 40:
            scenario.write_text("expect leader\nclient a at 1\nclient a: create /x %s\nwait 1s\n%swait 20s\n"
                                % ("x" * 1_000_000, reads))
            result = self.run_program([PROGRAM, "export", scenario, "--window", "--at", "20s", "--output",
                                       self.home / "x.png"])
            self.assertEqual(result.returncode, 0, result.stderr)
            self.assertLess(resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss, 1500 << 10)  # in KiB

    def test_output_never_replaces_the_input(self):
        scenario = self.home / "short.scenario"
        scenario.write_text("wait 10ms\n")
        for command in [PROGRAM, "run", scenario, "--junit"], [PROGRAM, "run", "--fast", scenario, "--recording"]:
            self.assertIn("would overwrite", self.run_program(command + [scenario]).stderr)
        self.assertEqual(scenario.read_text(), "wait 10ms\n")

    @unittest.skipUnless(os.geteuid() == 0, "only root can create a link that another user owns")
    def test_server_refuses_symlink_owned_by_another_user(self):
        (self.home / "victim").mkdir()
        (self.home / "version-2").symlink_to("victim")
        os.lchown(self.home / "version-2", 12345, 12345)
        config = self.home / "zoo.cfg"
        config.write_text("dataDir=%s\nclientPort=%s\n" % (self.home, self.port))
        self.assertIn("refusing to follow", self.run_program([REPLICA, config]).stderr)
        self.assertEqual(contents(self.home / "victim"), {})
        os.lchown(self.home / "version-2", 0, 0)
        (self.home / "victim" / "log.1").symlink_to(config)
        os.lchown(self.home / "victim" / "log.1", 12345, 12345)
        self.assertIn("refusing to follow", self.run_program([REPLICA, config]).stderr)

    def test_comparison_limits_messages_in_flight(self):
        comparison = self.home / "held.comparison"
        comparison.write_text("system eventual replicas=9 antiEntropy=1ms\nsystem zab replicas=9\nload rate=1/s until=5s\n"
                              "at 2s hold all<->all\nat 86400s\n")
        result = self.run_program([PROGRAM, "compare", comparison])
        self.assertIn("messages in flight", result.stderr)

    def test_refuses_symbolic_links(self):
        victim = self.home / "victim"
        (victim / "directory").mkdir(parents=True)
        (victim / "directory" / "file").write_text("precious")
        self.create_cluster()
        for name in "2/zoo.cfg", "2/data/myid", "2/log", "daemon.lock", "3/data/version-2", "3/data":
            with self.subTest(name=name):
                entry = self.cluster / name
                entry.rename(self.home / "moved")
                entry.symlink_to(victim / ("directory" if (self.home / "moved").is_dir() else "directory/file"))
                self.assert_refused("start", "%s: refusing to follow" % entry, victim)
                entry.unlink()
                (self.home / "moved").rename(entry)

    def test_refuses_a_shared_directory(self):
        self.cluster.parent.mkdir()
        self.cluster.parent.chmod(0o777)
        self.assert_refused("create", "other users can write", self.cluster.parent)

    def test_refuses_data_of_other_programs(self):
        for number, names in enumerate((["1/conf/zoo.cfg", "1/data/myid", "3/data/version-2/log.1"],
                                        ["myid", "version-2/log.1"], ["lock", "1/zoo.cfg"], [".hidden"])):
            with self.subTest(names=names):
                for name in names:
                    (self.cluster / name).parent.mkdir(parents=True, exist_ok=True)
                    (self.cluster / name).write_text("7\n")
                self.assert_refused("create", "is not a cluster", self.cluster)
                self.assert_refused("remove", "no cluster is named", self.cluster)
                self.cluster.rename(self.home / str(number))

    def test_secret_is_private(self):
        self.manage.ok("create", "--port", self.port, "--set", "-", input="sessionSecret=%s\n" % SECRET)
        self.manage.start()
        self.addCleanup(self.manage, "stop")
        self.assertEqual([line for line in command_lines() if SECRET in line], [])
        self.assertEqual(self.cluster.stat().st_mode & 0o777, 0o700)
        config = self.cluster / "1" / "zoo.cfg"
        self.assertIn("sessionSecret=" + SECRET, config.read_text())
        self.assertEqual(config.stat().st_mode & 0o777, 0o600)

    def test_python_package_passes_secret_privately(self):
        program = textwrap.dedent("""
            import glob, os, quorumscope
            with quorumscope.ZooKeeperCluster(1, settings={"sessionSecret": input()}, expects_client=False) as cluster:
                assert cluster.leader == 1
                [config] = glob.glob(os.environ["TMPDIR"] + "/**/zoo.cfg", recursive=True)
                print(open(config).read(), cluster._process._process.args, sep="ARGUMENTS")
            """)
        environment = {**os.environ, "TMPDIR": str(self.home), "QUORUMSCOPE_PROGRAM": PROGRAM,
                       "PYTHONPATH": str(RESOURCES.parent / "app/bindings/python/src")}
        output = subprocess.check_output([sys.executable, "-B", "-c", program], input=SECRET, env=environment, text=True)
        config, arguments = output.split("ARGUMENTS")
        self.assertIn("sessionSecret=" + SECRET, config)
        self.assertNotIn(SECRET, arguments)


if __name__ == "__main__":
    main()
