"""Runs Apache ZooKeeper as a local cluster, and compares what Quorumscope infers and shows with the servers' own logs and
their responses to srvr."""

import os
import pathlib
import re
import signal

from apache_cluster import ApacheCase
from harness import main, require, run
from kazoo_clients import write
from window import Window

ROLES = {"leader": "leading", "follower": "following"}


class Inference(ApacheCase):
    def agrees_with(self, *servers):
        """Waits until exactly these servers are serving, with the roles and zxids that they report themselves."""
        def agrees():
            own = {id: self.reported(id) for id in servers}
            return all(own.values()) and self.inferred() == {id: (ROLES[m], zxid) for id, (m, zxid) in own.items()}
        require(agrees, "the inferred state matches srvr")

    def running(self):
        return [each["id"] for each in self.cluster.servers() if "pid" in each]

    def test_election_write_crash_diff_and_partition(self):
        self.create()
        window = Window(self, self.cluster.environment, "cluster", "open", "real")
        window.shows("protocolChooser", "Apache (state inferred)")
        first = self.cluster.leader()["id"]
        self.assertFalse(any(each["needsRestart"] for each in self.cluster.servers()))
        others = [id for id in (1, 2, 3) if id != first]
        self.assertIn("LEADING - LEADER ELECTION TOOK", self.log(first))
        self.assertIn("FOLLOWING - LEADER ELECTION TOOK", self.log(others[0]))
        zk = self.client(others[0])
        write(zk, "/a", b"one")
        self.agrees_with(1, 2, 3)
        self.play("expect present path=/a data=one on all")

        self.execute("kill leader")
        self.play("expect leader not %d within 60s" % first)
        write(zk, "/b", b"two")
        self.agrees_with(*others)
        second = self.cluster.leader()["id"]
        self.assertIn("LEADING - LEADER ELECTION TOOK", self.log(second))

        self.play("restart %d" % first, "expect sync %d diff within 60s" % first,
                  "expect present path=/b data=two on %d within 60s" % first)
        self.assertRegex(self.log(second), r"Sending DIFF zxid=\w+ +for peer sid: %d" % first)
        self.agrees_with(1, 2, 3)

        majority = [id for id in (1, 2, 3) if id != second]
        isolated = self.client(second)
        self.execute("cut %d<->%d,%d" % (second, *majority))
        isolated.create_async("/lost")
        self.play("expect leader not %d within 60s" % second, "expect role %d looking within 60s" % second)
        self.assertIsNone(self.reported(second))
        write(self.client(majority[0]), "/c", b"three")
        self.agrees_with(*majority)
        self.play("heal all", "expect present path=/c data=three on all within 60s", "expect absent path=/lost on all")
        require(lambda: self.reported(second), "the former leader is serving")
        self.assertIsNone(self.client(second).exists("/lost"))
        self.assertRegex(self.log(second), "Truncating log|Getting a snapshot from leader")

        recording = os.path.join(self.home, "run.qsrec")
        self.cluster.history("record", "--output", recording)
        Window(self, self.cluster.environment, recording).shows("protocolChooser", "Apache (state inferred)")
        self.assertEqual(sorted(self.processes().values()), ["java"] * 3 + ["quorumscope-proxy"] * 3)

        proxy = next(pid for pid, name in self.processes().items() if name != "java")
        os.kill(proxy, signal.SIGKILL)
        require(lambda: len(self.processes()) == 4, "the server has exited with its proxy")
        # A process loses its command line before its parent learns of the exit.
        require(lambda: len(self.running()) == 2, "the daemon has noticed the exit")
        self.execute("freeze %d" % self.running()[0])
        os.kill(self.cluster.daemon(), signal.SIGKILL)
        require(lambda: not self.processes(), "no server or proxy is left")
        self.cluster.ok("remove")
        self.assertFalse(os.path.exists(self.cluster.directory))


class Errors(ApacheCase):
    def refused(self, reason, *arguments):
        done = self.cluster("create", "--port", self.port, *arguments)
        self.assertEqual(done.returncode, 2, done.stderr)
        self.assertRegex(done.stderr, reason)
        self.assertFalse(os.path.exists(self.cluster.directory))

    def file(self, name, text=""):
        path = pathlib.Path(self.home, name)
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)

    def test_unsuitable_installation(self):
        self.refused("no Apache ZooKeeper was found in " + re.escape(self.home), "--apache", self.home)
        self.file("old/zookeeper-3.4.14.jar")
        self.refused("3.4.14 in .* is too old", "--apache", self.home + "/old")
        self.cluster.environment["JAVA_HOME"] = self.home + "/jdk"
        self.refused("no java program in .*/jdk/bin", "--apache")
        self.file("jdk/bin/java")
        self.file("jdk/release", 'JAVA_VERSION="1.8.0_402"\n')
        self.refused("Java 1.8.0_402 in .* is too old", "--apache")

    def test_unsupported_options(self):
        self.refused("at least 2 voters", "--servers", 1, "--apache")
        self.refused("requires --protocol zab", "--protocol", "multipaxos", "--apache")
        self.refused("only local connections", "--listen", "0.0.0.0", "--apache")
        self.refused("does not support observerMasterPort", "--set", "observerMasterPort=1", "--apache")

    def test_voter_that_is_a_quorum_alone(self):
        self.file("alone.scenario", "ensemble zab weights=1:3\nexpect leader\n")
        status, _, log = run(["run", self.home + "/alone.scenario", "--backend", "local", "--port", str(self.port), "--apache"])
        self.assertEqual(status, 2, log)
        self.assertIn("at least 2 voters", log[0])


if __name__ == "__main__":
    main()
