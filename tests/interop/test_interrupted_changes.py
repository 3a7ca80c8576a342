"""Kills the daemon, the command or a server at a random step of each change of a cluster. The cluster must then start
again with all its data, and accept further changes.

A step is a change in the cluster's directory. QS_SEED selects the steps, and QS_STEPS is the number of steps at which
each change is interrupted by each kind of process. QS_STEPS=25 covers every step."""

import contextlib
import os
import random
import signal
import subprocess

from harness import PROGRAM, main, require
from named_cluster import ClusterCase

SEED = int(os.environ.get("QS_SEED", "1"))


def files_in(directory):
    """Returns the name and inode of everything in the directory. Saving a file replaces its inode."""
    out = set()
    for parent, directories, files in os.walk(directory):
        for name in directories + files:
            with contextlib.suppress(FileNotFoundError):
                out.add((parent, name, os.lstat(os.path.join(parent, name)).st_ino))
    return out


class InterruptedChanges(ClusterCase):
    ARGUMENTS = ()
    STEPS = int(os.environ.get("QS_STEPS", "1"))

    def interrupt(self, change, victim, is_due):
        """Runs the change, and kills `victim`, or the command if it is None, as soon as is_due() returns true."""
        command = [PROGRAM, "cluster", change[0], self.cluster.name, *map(str, change[1:])]
        with subprocess.Popen(command, env=self.cluster.environment, stdout=subprocess.DEVNULL,
                              stderr=subprocess.DEVNULL) as process:
            require(lambda: is_due() or process.poll() is not None, "the step is reached", every=0)
            with contextlib.suppress(ProcessLookupError):
                os.kill(victim or process.pid, signal.SIGKILL)
            if victim:
                # The command may wait a minute for a quorum. Then the operator gives up on it.
                with contextlib.suppress(subprocess.TimeoutExpired):
                    process.wait(2)
                process.kill()

    def after_steps(self, count):
        seen = [files_in(self.cluster.directory)]

        def is_due():
            if (now := files_in(self.cluster.directory)) != seen[-1]:
                seen.append(now)
            return len(seen) > count
        return is_due

    def recover(self, written):
        """Restarts the cluster, checks its data, and returns it to three members."""
        self.cluster("stop")
        self.cluster.start()
        self.assertEqual(self.znode("ls", "/data").decode().split(), written)
        for server in self.cluster.servers():
            if not server["member"]:
                self.cluster.ok("remove-server", server["id"])
        while (count := len(self.cluster.servers())) != 3:
            self.cluster.ok(*(["add-server"] if count < 3 else ["remove-server", self.cluster.servers()[0]["id"]]))
        self.cluster.start()
        self.cluster.ok("status")

    def test_running_cluster(self):
        rng = random.Random(SEED)
        self.create(*self.ARGUMENTS)
        written = []
        for action, steps in (("add-server", 25), ("remove-server", 12), ("restart", 10), ("rolling", 10), ("config", 6)):
            for kind in ("daemon", "command", "server"):
                for step in rng.sample(range(1, steps + 1), min(self.STEPS, steps)):
                    if self.cluster.servers()[-1]["id"] > 55:  # A cluster never reuses an ID, and has only 63.
                        self.cluster.ok("remove")
                        self.create(*self.ARGUMENTS)
                        written = []
                    written.append(self.znode("create", "/data/", "-ps").decode().strip().rpartition("/")[2])
                    servers = self.cluster.servers()
                    change = {"remove-server": [action, rng.choice(servers)["id"]], "rolling": ["restart", "--rolling"],
                              "config": [action, "initLimit=%d" % (20 + len(written))]}.get(action, [action])
                    victim = {"daemon": self.cluster.daemon(), "server": rng.choice(servers)["pid"]}.get(kind)
                    print("killing the %s at step %d of %s" % (kind, step, change), flush=True)
                    self.interrupt(change, victim, self.after_steps(step))
                    self.recover(written)
        self.cluster.ok("remove")
        self.assertFalse(os.path.exists(self.cluster.directory))

    def test_daemon_is_killed_while_it_creates_a_server(self):
        self.create(*self.ARGUMENTS)
        self.znode("create", "/data")
        for is_removed in (False, True):
            data = "%s/%d/data" % (self.cluster.directory, self.cluster.servers()[-1]["id"] + 1)
            self.interrupt(["add-server"], self.cluster.daemon(), lambda: os.path.exists(data))
            if not is_removed:
                self.recover([])
                self.cluster.ok("add-server")
        self.cluster.ok("remove")
        self.create(*self.ARGUMENTS)

    def test_create_and_remove(self):
        create = ["create", "--port", self.port, *self.ARGUMENTS]
        for step in range(1, 16):
            self.interrupt(create, None, self.after_steps(step))
            done = self.cluster(*create)
            self.assertTrue(done.returncode == 0 or "already exists" in done.stderr, done.stderr)
            self.assertFalse([server for server in self.cluster.servers() if "problem" in server])
            self.interrupt(["remove"], None, self.after_steps(step // 4 + 1))
            self.cluster.ok("remove", "--if-exists")


if __name__ == "__main__":
    main()
