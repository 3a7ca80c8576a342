"""Checks that two simulators write the same trace and the same transcript for every scenario, byte for byte.

usage: determinism.py ROOT SIM OTHER"""

import glob
import os
import re
import subprocess
import sys
import tempfile

# Events without which the trace of a scenario tells nothing, by protocol.
EVENTS = {"zab": (b"EpochEstablished", b"Committed"), "paxos": (b"BallotBegun", b"BallotPromised"),
          "eventual": (b"VersionKept", b"ClientReturn")}


def futures(scenario):
    """The command line arguments that select each future (branch) of a scenario."""
    with open(scenario, encoding="utf-8") as text:
        branches = re.findall(r'^branch "?([^"\n]*)', text.read(), re.MULTILINE)
    return [["--branch", branch] for branch in branches] or [[]]


def run(sim, scenario, future, folder):
    trace, text, lines = (os.path.join(folder, name) for name in ("trace", "transcript", "trace.json"))
    done = subprocess.run([sim, "run", scenario] + future + ["--trace", trace, "--transcript", text, "--trace-json", lines],
                          capture_output=True, text=True)
    if done.returncode != 0:
        sys.exit("%s run %s: exit %d\n%s%s" % (sim, scenario, done.returncode, done.stdout, done.stderr))
    return [open(path, "rb").read() for path in (trace, text, lines)]


def main(root, sim, other):
    scenarios = sorted(glob.glob(root + "/resources/scenarios/*.scenario") + glob.glob(root + "/tests/scenarios/*.scenario"))
    if not scenarios:
        sys.exit("no scenarios under " + root)
    for scenario, future in [(scenario, future) for scenario in scenarios for future in futures(scenario)]:
        with tempfile.TemporaryDirectory() as first, tempfile.TemporaryDirectory() as second:
            here = run(sim, scenario, future, first)
            there = run(other, scenario, future, second)
        name = " ".join([os.path.basename(scenario)] + future[1:])
        if len(here[0]) < 1000:
            sys.exit("%s: a trace of only %d bytes" % (name, len(here[0])))
        with open(scenario, encoding="utf-8") as text:
            protocol = re.search(r"^ensemble (\w+)", text.read(), re.MULTILINE)
        for event in EVENTS[protocol.group(1) if protocol else "zab"]:
            if b'"event":"%s"' % event not in here[2]:
                sys.exit("%s: no %s in the trace" % (name, event.decode()))
        for what, a, b in zip(("trace", "transcript", "JSON trace"), here, there):
            if a != b:
                at = next((i for i, (x, y) in enumerate(zip(a, b)) if x != y), min(len(a), len(b)))
                sys.exit("%s: the %ss differ at byte %d (%d and %d bytes)" % (name, what, at, len(a), len(b)))
        print("%s: %d bytes of trace, the same" % (name, len(here[0])))
    print("%s and %s agree on %d scenarios" % (sim, other, len(scenarios)))
    return 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:4]))
