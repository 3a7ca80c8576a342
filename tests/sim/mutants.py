"""Fuzzes every mutant (a deliberately broken engine) except those in SCENARIO_ONLY. Each mutant must be killed by the
checker listed for it, and each checker must kill at least one mutant.

usage: mutants.py SIM-MUTANTS GOLDEN
The operator_fuzz program must be in the same directory as SIM-MUTANTS.
GOLDEN is the file with the expected table of mutants. Set QS_UPDATE_GOLDEN=1 to regenerate it."""

import json
import os
import re
import subprocess
import sys
import tempfile

import golden

# The seeds within which each mutant must die, for each ensemble size. A campaign stops at the first kill, so a generous
# budget costs nothing, and a change to the simulator may move a kill to another seed.
BUDGET = 12800
FIRST_ROUND = 25
# Mutants that only the scenarios in tests/scenarios/mutants can kill. RotIsEndOfFile needs a corrupt log record
# followed by a newer log file. StaleAckAfterTrunc needs an ack, a reset and a TRUNC while one proposal is outstanding.
# SyncOutlivesLink needs a sync, a reset and another sync. VoteFileNotSynced needs a crash between two file operations,
# followed by a power failure. MultiPaxosOldExpiryCounts needs an expiry that one ballot misses and the next recovers.
# The Raft mutants only cost time or availability, which a scenario expects and no invariant does.
SCENARIO_ONLY = {"MultiPaxosOldExpiryCounts", "RotIsEndOfFile", "StaleAckAfterTrunc", "SyncOutlivesLink", "VoteFileNotSynced",
                 "RaftIgnoresHint", "RaftNeverForwardsAgain", "RaftSendsWithoutWindow", "RaftSkipsCheckQuorum", "RaftSkipsPreVote"}
EQUIVALENT = re.compile(r"\(equivalent with (\d) voters, .*\)$")  # the mutant has no effect with this many voters
SIZES = (3, 5)  # some mutants, such as ServesOnFirstAck, only change behavior in larger ensembles
OPERATOR_PREFIX = "O-"  # ID prefix of the operator fuzzer's checkers
PROTOCOLS = {"P-": "paxos", "A-": "eventual"}  # maps a checker ID prefix to its protocol
VIOLATION = 3
SHRUNK = ("StaleCandidateWins", "RecoveryDropsLast")  # shrinking the failures of all mutants would take minutes


def mutants(sim):
    lines = subprocess.run([sim, "list", "mutants"], check=True, capture_output=True, text=True).stdout.splitlines()
    return [line.split("  ", 3) for line in lines]


def operator_fuzz(sim, *arguments):
    done = subprocess.run([os.path.join(os.path.dirname(sim), "operator_fuzz"), *arguments], capture_output=True, text=True)
    if done.returncode not in (0, VIOLATION):
        sys.exit("operator_fuzz %s: exit %d\n%s" % (" ".join(arguments), done.returncode, done.stderr))
    return done.stdout


def kill_by_operator(sim, name, check):
    """Like kill(), with the operator fuzzer, which picks its ensemble sizes at random."""
    report = operator_fuzz(sim, "--seeds", "1..%d" % BUDGET, "--mutant", name)
    found = re.search(r"^VIOLATION seed (\d+) %s:" % check, report, re.MULTILINE)
    return ("-", {"seed": int(found.group(1))}) if found else None


def campaigns(description):
    """Yields (ensemble size, seed range). The sizes alternate, with twice as many seeds in each round."""
    equivalent = EQUIVALENT.search(description)
    first, last = 1, FIRST_ROUND
    while last <= BUDGET:
        yield from ((n, "%d..%d" % (first, last)) for n in SIZES if not equivalent or n != int(equivalent.group(1)))
        first, last = last + 1, 2 * last


def kill(sim, name, check, description, folder):
    """Returns the first (ensemble size, failure) in which `check` kills the mutant, or None if the mutant survives.
    Writes the shrunk scenario to `folder`. An empty `folder` disables shrinking."""
    for replicas, seeds in campaigns(description):
        campaign = ["fuzz", "--servers", str(replicas)]
        if prefix := re.match("MultiPaxos|Raft", name):
            campaign += ["--protocol", prefix[0].lower()]
        elif check[:2] in PROTOCOLS:
            campaign += ["--protocol", PROTOCOLS[check[:2]]]
        command = [sim, *campaign, "--seeds", seeds, "--json", "--mutant", name]
        done = subprocess.run(command + (["--output", folder] if folder else []), capture_output=True, text=True)
        if done.returncode not in (0, 1, VIOLATION):
            sys.exit("%s: exit %d\n%s" % (name, done.returncode, done.stderr))
        for failure in json.loads(done.stdout)["failures"]:
            if failure["check"] == check:
                assert done.returncode == VIOLATION, done.returncode
                return replicas, failure
    return None


def replay_shrunk(sim, name, check, failure):
    """Replays the shrunk scenario of a failure, which must violate the same invariant."""
    run = subprocess.run([sim, "run", failure["scenario"], "--mutant", name], capture_output=True, text=True)
    violated = [line.split(" ", 1)[0] for line in run.stdout.splitlines() if ": VIOLATED" in line]
    if run.returncode != VIOLATION or check not in violated:
        sys.exit("%s: the shrunk scenario does not violate %s:\n%s" % (name, check, run.stdout))


def check_mutant(sim, name, check, description, shrink):
    if check.startswith(OPERATOR_PREFIX):
        return kill_by_operator(sim, name, check)
    shrink = shrink and not check.startswith("M-")  # M- checkers validate the campaign; no scenario violates them
    with tempfile.TemporaryDirectory() as folder:
        killed = kill(sim, name, check, description, folder if shrink else "")
        if killed and shrink:
            replay_shrunk(sim, name, check, killed[1])
        return killed


def checks(sim):
    lines = subprocess.run([sim, "list", "checks"], check=True, capture_output=True, text=True).stdout.splitlines()
    return [line.split("  ", 1)[0] for line in lines + operator_fuzz(sim, "--list-checks").splitlines()]


def table(kills):
    lines = ["# Mutants",
             "",
             "A mutant is a deliberately broken engine. Each is killed by the listed checker, with all other checkers disabled.",
             "Fuzzing must find it within %d seeds. Only `quorumscope-sim-mutants` contains the mutants." % BUDGET,
             "",
             "| Mutant | References | Injected bug | Killed by |",
             "|---|---|---|---|"]
    lines += ["| %s | %s | %s | %s |" % (name, references, description, check) for name, check, references, description, _ in kills]
    lines += ["", "Fuzzing does not expose these mutants, so scenarios in `tests/scenarios/mutants` kill them: %s."
              % ", ".join(sorted(SCENARIO_ONLY))]
    return "\n".join(lines) + "\n"


def main(sim, path):
    known = mutants(sim)
    if not known:
        sys.exit("no mutants found; pass the path of quorumscope-sim-mutants")
    kills = [(name, check, references, description, check_mutant(sim, name, check, description, name in SHRUNK))
             for name, check, references, description in known if name not in SCENARIO_ONLY]
    survivors = [name for name, _, _, _, killed in kills if killed is None]
    unused = sorted(set(checks(sim)) - {check for _, check, _, _, killed in kills if killed}
                    - {check for name, check, _, _ in known if name in SCENARIO_ONLY})
    for name, _, _, _, killed in kills:
        if killed:
            print("%-40s voters %s, seed %d" % (name, killed[0], killed[1]["seed"]))
    print("%d of %d mutants killed" % (len(kills) - len(survivors), len(kills)))
    for name in survivors:
        print("SURVIVED  %s" % name)
    for check in unused:
        print("UNUSED    %s did not kill any mutant" % check)
    same = golden.compare(path, table(kills))
    return 0 if same and not survivors and not unused else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], sys.argv[2]))
