"""Checks that two simulator binaries produce byte-identical traces and transcripts for every scenario.

usage: determinism.py ROOT SIM OTHER"""

import glob
import os
import re
import subprocess
import sys
import tempfile

# Events that every trace of a protocol must contain. Without them, the comparison would be vacuous.
EVENTS = {"zab": (b"EpochEstablished", b"Committed"), "paxos": (b"BallotStarted", b"BallotPromised"),
          "multipaxos": (b"BallotStarted", b"SlotExecuted"), "raft": (b"VoteSaved", b"SlotExecuted"),
          "eventual": (b"VersionStored", b"ClientReturn")}


def branch_arguments(scenario):
    """Returns the command-line arguments that select each branch of a scenario."""
    with open(scenario, encoding="utf-8") as text:
        branches = re.findall(r'^branch "?([^"\n]*)', text.read(), re.MULTILINE)
    return [["--branch", branch] for branch in branches] or [[]]


def run(sim, scenario, branch, folder):
    trace, text, lines = (os.path.join(folder, name) for name in ("trace", "transcript", "trace.json"))
    done = subprocess.run([sim, "run", scenario] + branch + ["--recording", trace, "--transcript", text, "--trace-json", lines],
                          capture_output=True, text=True)
    if done.returncode != 0:
        sys.exit("%s run %s: exit %d\n%s%s" % (sim, scenario, done.returncode, done.stdout, done.stderr))
    return [open(path, "rb").read() for path in (trace, text, lines)]


def main(root, sim, other):
    scenarios = sorted(glob.glob(root + "/resources/scenarios/*.scenario") + glob.glob(root + "/tests/scenarios/*.scenario"))
    if not scenarios:
        sys.exit("no scenarios under " + root)
    for scenario, branch in [(scenario, branch) for scenario in scenarios for branch in branch_arguments(scenario)]:
        with tempfile.TemporaryDirectory() as first, tempfile.TemporaryDirectory() as second:
            expected = run(sim, scenario, branch, first)
            actual = run(other, scenario, branch, second)
        name = " ".join([os.path.basename(scenario)] + branch[1:])
        if len(expected[0]) < 1000:
            sys.exit("%s: the trace has only %d bytes" % (name, len(expected[0])))
        with open(scenario, encoding="utf-8") as text:
            protocol = re.search(r"^ensemble (\w+)", text.read(), re.MULTILINE)
        for event in EVENTS[protocol.group(1) if protocol else "zab"]:
            if b'"event":"%s"' % event not in expected[2]:
                sys.exit("%s: no %s in the trace" % (name, event.decode()))
        for what, a, b in zip(("trace", "transcript", "JSON trace"), expected, actual):
            if a != b:
                at = next((i for i, (x, y) in enumerate(zip(a, b)) if x != y), min(len(a), len(b)))
                sys.exit("%s: the %ss differ at byte %d (%d and %d bytes)" % (name, what, at, len(a), len(b)))
        print("%s: traces are identical (%d bytes)" % (name, len(expected[0])))
    print("%s and %s agree on %d scenarios" % (sim, other, len(scenarios)))
    return 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:4]))
