"""Checks --instances, the faults that disable an instance, and the probes --is-leader and --invariant."""

import os
import signal
import subprocess
import time
from pathlib import Path

from fault_testing import FENCED, HAS_ONE_LEADER, FaultTestCase, instances, python
from harness import main

TWO = "--instances=2"
ELECTION = ["--terminate", TWO, HAS_ONE_LEADER, FENCED]


def wait_until(condition):
    deadline = time.monotonic() + 60
    while not condition():
        if time.monotonic() > deadline:
            raise TimeoutError
        time.sleep(0.02)


class Scenarios(FaultTestCase):
    def command(self, steps, *arguments):
        self.write("test.scenario", "ensemble zab replicas=3 tick=200ms initLimit=100 syncLimit=50\n" + steps.replace("; ", "\n"))
        return ["quorumscope", "run", "test.scenario", *arguments]

    def play(self, status, steps, *arguments):
        return self.expect(status, *self.command(steps, *arguments))

    def test_instances_have_numbers_and_share_a_directory(self):
        output = self.play(0, "wait client program@1; wait client program@3; wait client program@3#2", "--instances=3", *python("""
number = os.environ["QUORUMSCOPE_INSTANCE"]
clients = [connect(), connect()]
open(os.environ["QUORUMSCOPE_RUN_DIR"] + "/" + number, "w")
while len(os.listdir(os.environ["QUORUMSCOPE_RUN_DIR"])) < 3:
    time.sleep(0.02)
sys.stdout.write("%s of %s\\n" % (number, os.environ["QUORUMSCOPE_INSTANCES"]))
time.sleep(1)"""))
        for number in "123":
            self.assertIn(number + " of 3", output)

    def test_commands_kill_restart_freeze_and_thaw_the_leader(self):
        steps = ("expect leadership; kill client program@leader; expect takeover; restart client program@leader; "
                 "expect sessions count=2; expect leadership; freeze client program@leader; expect takeover; "
                 "thaw client program@leader; expect sessions count=2; expect leadership")
        self.play(0, steps, *ELECTION, *instances("leader", "correct"))

    def test_restarted_leader_is_no_takeover(self):
        steps = "expect sessions count=2; wait 500ms; expect leadership; inject crash client program@leader for %s; expect takeover within %s"
        self.play(0, steps % ("60s", "60s"), *ELECTION, *instances("leader", "correct"))
        self.assertIn("no other instance has taken over", self.play(1, steps % ("1ms", "7s"), *ELECTION, *instances("leader", "no-watch")))

    def test_other_commands_can_end_injected_fault(self):
        steps = ("expect sessions count=2; inject isolate client program@1; wait 1500ms; heal client program@1; wait 1s; "
                 "inject pause client program@2 for 1ms; kill client program@2; expect sessions count=1 within 30s")
        self.play(0, steps, *ELECTION, *instances("leader", "correct"))

    def test_isolation_covers_new_processes(self):
        steps = "expect present path=/first on leader; inject isolate client program for 60s; wait 3s; " \
                "expect absent path=/second on leader within 0s; heal all; expect present path=/second on leader within 60s"
        self.play(0, steps, "--terminate", *python("""
zk = connect()
zk.create("/first")
time.sleep(2)
if os.fork() == 0:
    os.execv(sys.executable, [sys.executable, "-c", %r])
time.sleep(600)""" % python("connect().create('/second'); time.sleep(600)")[-1]))

    def test_program_without_instances_can_be_frozen(self):
        steps = "expect present path=/leader on leader; freeze client program; expect absent path=/leader on leader; " \
                "thaw client program; expect present path=/leader on leader"
        self.play(0, steps, "--terminate", *instances("leader", "correct"))

    def test_commands_that_do_not_fit_are_refused(self):
        for command, reason in (("thaw client program@1", "is not frozen"), ("restart client program@1", "is still running"),
                                ("kill client program@3", "program@1, program@2"),
                                ("kill client program@leader", 'requires an earlier step "expect leadership"')):
            with self.subTest(command):
                self.assertIn(reason, self.play(1, "expect sessions count=2; " + command, *ELECTION, *instances("leader", "correct")))

    def test_inject_needs_an_existing_instance(self):
        output = self.play(2, "inject crash client program@3 on create /a", TWO, *python("connect().create('/a')"))
        self.assertIn("test.scenario:2: the run does not start this instance", output)

    def test_two_leaders_are_shown_in_lanes(self):
        steps = "expect sessions count=2; expect leadership; inject isolate client program@leader for 30s; expect takeover"
        output = self.play(1, steps, *ELECTION, *instances("leader", "ignores-suspended"))
        self.assertRegex(output, r"instances \d and \d led at the same time")
        self.assertRegex(output, r"=x *\|  instance \d\n\| +~+\|    isolated\n\| *#+\|    leads")

    def test_fast_handovers_are_not_two_leaders(self):
        self.play(0, "expect leadership; wait 4s", "--terminate", TWO, "--is-leader=sleep 0.0$(($$ % 9)); " + HAS_ONE_LEADER.split("=")[1],
                  *python("""
zk = connect()
status = "%(QUORUMSCOPE_RUN_DIR)s/leader-%(QUORUMSCOPE_INSTANCE)s" % os.environ
while True:
    with zk.Lock("/lock"):
        open(status, "w").close()
        time.sleep(0.03)
        os.remove(status)"""))

    def test_invariant_fails_permanently_and_may_be_undecided(self):
        program = python("connect(); time.sleep(1.5)")
        once = "--invariant=test -e seen || { touch seen; echo broken; exit 1; }"
        self.assertIn("the --invariant command failed: broken", self.play(1, "expect exit", once, *program))
        self.play(0, "expect exit", "--invariant=test -e asked || { touch asked; exit 125; }", *program)
        self.assertIn("could never tell", self.play(2, "expect exit", "--invariant=exit 125", *program))

    def test_suspended_program_handles_sigterm(self):
        # After SIGCONT, any thread can receive the signal, and a Python handler would then wait for the main thread.
        program = python("signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM]); connect(); "
                         "os.kill(os.getpid(), signal.SIGSTOP); signal.sigwait([signal.SIGTERM]); os._exit(0)")
        has_stopped = "--ready=grep -qs '(python.*) T' $(grep -ls \"$QUORUMSCOPE_RUN_DIR\" /proc/[0-9]*/environ | sed s/environ/stat/)"
        self.assertNotIn("killing the program", self.play(0, "expect ready", "--terminate", has_stopped, *program))

    def test_no_process_is_left_stopped(self):
        program = python("open('pid-' + os.environ['QUORUMSCOPE_INSTANCE'], 'w').write(str(os.getpid())); connect(); time.sleep(600)")
        command = self.command("expect sessions count=2; freeze client program@2; wait 600s", TWO, *program)

        def is_stopped():
            pid = "".join(each.read_text() for each in self.folder.glob("pid-2"))
            return pid and Path(f"/proc/{pid}/stat").read_text().split(") ")[1].startswith("T")

        for number in (signal.SIGINT, signal.SIGKILL):
            with self.subTest(number), subprocess.Popen(command, cwd=self.folder, env=self.environment, start_new_session=True,
                                                        stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as run:
                try:
                    wait_until(is_stopped)
                finally:
                    os.killpg(run.pid, number)
                wait_until(lambda: run.poll() is not None and not self.leftovers())
                (self.folder / "pid-2").unlink()


class FaultTests(FaultTestCase):
    def error(self, *arguments):
        return self.report(2, TWO, "--timeout=3s", *arguments)["error"]

    def test_stale_read_and_slow_response_hit_only_contested_reads(self):
        [finding] = self.report(1, TWO, "--faults=stale-read", *instances("message", "no-sync"))["findings"]
        self.assertEqual([run["request"] for run in finding["runs"]], ["start (program@2)"])
        self.assertIn("no session reads what another one writes",
                      self.report(2, "--faults=stale-read,slow-response", *instances("order", "correct"))["error"])

    def test_restart_alone_is_no_finding(self):
        counter = python("zk = connect(); counter = zk.Counter('/counter'); counter += 1; print(counter.value); zk.stop()")
        self.assertEqual(self.report(0, "--faults=crash", "--session-timeout=2s", *counter)["counts"]["passed"], 2)

        only_once = python("zk = connect(); zk.create('/a'); zk.create('/b'); zk.stop()")
        self.assertIn("fails when the program runs a second time", self.report(2, "--faults=crash", *only_once)["error"])

    def test_lock_holder_that_exits_can_be_asked(self):
        holder = python("""
zk = connect()
status = "%(QUORUMSCOPE_RUN_DIR)s/leader-%(QUORUMSCOPE_INSTANCE)s" % os.environ
with zk.Lock("/lock"):
    open(status, "w").close()
    time.sleep(0.6)
    os.remove(status)
zk.stop()""")
        [plan] = self.objects(0, ["plan"], TWO, HAS_ONE_LEADER, "--observe=3s", "--faults=isolate", "--dry-run", *holder)
        self.assertIn("idle afterward", " ".join(run["request"] for run in plan["runs"]))

    def test_unusable_probes_are_explained(self):
        leader = instances("leader", "correct")
        self.assertIn("succeeds for instances", self.error("--is-leader=true", *leader))
        self.assertIn("never succeeds", self.error("--is-leader=false", *leader))
        self.assertIn("cannot run", self.error("--is-leader=./missing", *leader))
        self.assertIn("fails even without faults", self.error(HAS_ONE_LEADER, "--invariant=false", *leader))
        self.assertIn("did not finish within 10s", self.report(2, TWO, "--is-leader=sleep 600", *leader)["error"])

    def test_missing_takeover_is_no_pass_in_any_shard(self):
        for shard in ("1/2", "2/2"):
            error = self.error(HAS_ONE_LEADER, "--faults=disconnect", "--shard=" + shard, *instances("leader", "no-watch"))
            self.assertIn("when its leader was taken away", error)

    def test_port_collision_is_explained(self):
        server = python("s = socket.create_server((os.environ['QUORUMSCOPE_RUN_ADDRESS'], 8000)); connect(); time.sleep(600)")
        self.assertIn("collide on a port", self.error("--ready=true", *server))


if __name__ == "__main__":
    main()
