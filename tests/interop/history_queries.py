"""What the tests of `quorumscope history` share. A busy machine can cause further incidents, so the tests look for the
expected one and ignore the others."""

import json
import os
import pathlib
import re
import signal
import subprocess
import sys

from harness import DEADLINE, PROGRAM, require
from kazoo_clients import client, stop

HERE = os.path.dirname(os.path.abspath(__file__))


def has_cause(effect, kind, node=None):
    """Returns whether the effect names this cause, either first or as the alternative that fits equally well."""
    named = [each for cause in effect["causes"] for each in (cause, cause["alternative"]) if each]
    return any(each["kind"] == kind and node in (None, each["node"]) for each in named)


def causes_of(effect):
    return [(each["kind"], each["node"]) for each in effect["causes"]]


class HistoryQueries:
    """A mixin for test cases that have the attribute `cluster`."""

    def history(self, action, *arguments, source=None, status=0, piped=None):
        done = subprocess.run([PROGRAM, "history", action, source or self.cluster.name, *map(str, arguments)],
                              env=self.cluster.environment, input=piped, capture_output=True, text=True, timeout=DEADLINE,
                              check=False)
        self.assertEqual(done.returncode, status, done.stderr)
        return done

    def listed(self, action, *arguments, **options):
        return [json.loads(line) for line in self.history(action, *arguments, "--json", **options).stdout.splitlines()]

    def explained(self, subject):
        return self.listed("explain", subject)[0]

    def effects(self, kind, **options):
        return [effect for incident in self.listed("incidents", **options) for effect in incident["effects"]
                if effect["kind"] == kind]

    def await_effect(self, kind, condition=bool):
        """Waits for an effect of this kind that satisfies the condition, and returns it."""
        try:
            return require(lambda: next(filter(condition, self.effects(kind)), None), "an incident has the effect " + kind,
                           every=0.2)
        except AssertionError as error:
            raise AssertionError("%s, but found:\n%s" % (error, self.history("incidents", "--json").stdout)) from None

    def connect(self, address, timeout=30):
        zk = client(address, timeout)
        self.addCleanup(stop, zk)
        return zk

    def suspend(self, pid):
        os.kill(pid, signal.SIGSTOP)
        self.addCleanup(lambda: os.path.exists("/proc/%d" % pid) and os.kill(pid, signal.SIGCONT))

    def start_owner(self, address, timeout=2, path="/owned"):
        """Returns a process that owns an ephemeral znode. It requests a session timeout of `timeout` seconds."""
        owner = self.enterContext(subprocess.Popen([sys.executable, "-B", os.path.join(HERE, "ephemeral_owner.py"), address,
                                                    path, str(timeout)], stdout=subprocess.PIPE))
        self.addCleanup(owner.kill)
        self.assertEqual(owner.stdout.readline(), b"ready\n")
        return owner

    def await_expiry(self, owner):
        return self.await_effect("session-expired", lambda effect: effect["pid"] == owner.pid)

    def preload(self, name, variable):
        """Gives the cluster's processes the library NAME.c. Returns the file with which the test controls it."""
        library, flag = os.path.join(self.home, name + ".so"), pathlib.Path(self.home, name)
        subprocess.run(["cc", "-shared", "-fPIC", "-o", library, os.path.join(HERE, name + ".c")], check=True)
        self.cluster.environment.update({"LD_PRELOAD": library, variable: str(flag)})
        return flag

    def expire_suspended_client(self, address):
        """Suspends a process that owns an ephemeral znode. Returns its PID, and the effect for its expiry."""
        owner = self.start_owner(address)
        os.kill(owner.pid, signal.SIGSTOP)
        return owner.pid, self.await_effect("session-expired", lambda effect: effect["ephemeralCount"] == 1)

    def assert_signal_comes_first(self, server, number, cause, effect):
        """Sends a signal to the server. The trace must then say `cause` about the server before it says `effect`,
        in which %d stands for the ID of the server."""
        start = len(self.history("trace").stdout)
        os.kill(server["pid"], number)

        pattern = "node %d +%s" % (server["id"], cause)
        found = require(lambda: re.search(pattern, self.history("trace").stdout[start:]), "the trace has " + pattern,
                        every=0.2)
        self.assertNotIn(effect % server["id"], found.string[:found.start()])

    def assert_steps_add_up(self, request):
        self.assertEqual(sum(step["durationUs"] for step in request["steps"]), request["latencyUs"])
