"""Runs the model checker on its example scenarios. It must find no violation in the unmodified engine. For each mutant,
it must find the violation listed below and produce a counterexample that reproduces it in the simulator.

usage: model_check.py SIM SIM-MUTANTS ROOT"""

import json
import os
import subprocess
import sys
import tempfile

VIOLATION = 3
# Columns: mutant, scenario, parameter values, invariant that must be violated.
KILLS = [
    ("CommitOnFirstAck", "one_write", ["resets=0", "crashes=0"], "Z-11"),
    ("AckBeforeFsync", "one_write", ["resets=0", "crashes=0"], "Z-12"),
    ("NewLeaderAckBeforeFsync", "first_election", [], "Z-12"),
    ("EpochNotIncremented", "next_epoch", ["crashes=0"], "Z-01"),
    ("AcceptedEpochLost", "all_down", [], "Z-01"),
    ("RecoveryDropsLast", "one_write", ["resets=0"], "Z-11"),
    ("PromiseForgotten", "paxos", [], "P-01"),
    ("VoteForgotten", "paxos", [], "P-01"),
    ("AcceptorForgotten", "paxos", [], "P-01"),
    ("AcceptsBelowPromise", "paxos", [], "P-01"),
    ("PromisesEveryBallot", "paxos", [], "P-01"),
    ("IgnoreAccepted", "paxos", [], "P-01"),
    ("AcceptanceIsNoPromise", "paxos", ["ballots=3"], "P-01"),
    ("ReportsIgnored", "paxos", [], "P-01"),
    ("AnyReportWins", "paxos", ["ballots=3"], "P-01"),
]


def fail(text):
    sys.exit("FAILED: " + text)


def model_check(sim, root, name, depth, bounds=(), extra=()):
    """Runs the model checker. Returns (exit code, JSON report)."""
    command = [sim, "model-check", os.path.join(root, "resources/model_check", name + ".scenario"),
               "--depth", str(depth), "--json"]
    for bound in bounds:
        command += ["--param", bound]
    done = subprocess.run(command + list(extra), capture_output=True, text=True)
    if done.returncode not in (0, VIOLATION):
        fail("%s: exit %d: %s" % (name, done.returncode, done.stderr))
    return done.returncode, json.loads(done.stdout)


def check_unmodified_engine(sim, root):
    code, report = model_check(sim, root, "first_election", 1000)
    if code != 0 or not report["complete"] or report["violation"] is not None:
        fail("first_election: %s" % report)
    # After about 20 events, a leader tells a follower to truncate a transaction and then commits that transaction using
    # the copies on other nodes. Z-15 must allow the truncation.
    for name, depth in (("one_write", 22), ("next_epoch", 16)):
        code, report = model_check(sim, root, name, depth)
        if code != 0 or report["violation"] is not None or report["states"] < 10000:
            fail("%s: %s" % (name, report))
        print("%s: %d states, depth %d, %d states per second" % (name, report["states"], report["depth"], report["statesPerSecond"]))


def kill(mutants, root, mutant, name, bounds, check, folder):
    code, report = model_check(mutants, root, name, 60, bounds, ["--mutant", mutant, "--output", folder])
    if code != VIOLATION or report["violation"]["check"] != check:
        fail("%s: expected %s: %s" % (mutant, check, report))
    file = report["violation"]["scenario"]
    run = subprocess.run([mutants, "run", file, "--mutant", mutant], capture_output=True, text=True)
    violated = [line.split(" ", 1)[0] for line in run.stdout.splitlines() if ": VIOLATED" in line]
    if run.returncode != VIOLATION or check not in violated:
        fail("%s: expected the simulator to violate %s, got %s:\n%s" % (mutant, check, violated, run.stdout))
    baseline = subprocess.run([mutants, "run", file], capture_output=True, text=True)
    if baseline.returncode == VIOLATION:
        fail("%s: the counterexample also violates an invariant in the unmodified engine" % mutant)
    print("%s: %s after %d events, %d states" % (mutant, check, report["violation"]["events"], report["states"]))


def main(sim, mutants, root):
    check_unmodified_engine(sim, root)
    with tempfile.TemporaryDirectory() as folder:
        for mutant, name, bounds, check in KILLS:
            kill(mutants, root, mutant, name, bounds, check, folder)


if __name__ == "__main__":
    main(*sys.argv[1:])
