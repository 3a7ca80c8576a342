"""Checks that trace files round-trip. For every branch of every scenario, reading the trace back must produce the same
JSON Lines and the same checker results as the original run.

usage: recorded.py ROOT SIM"""

import glob
import os
import subprocess
import sys
import tempfile

from determinism import branch_arguments

VIOLATION = 3


def main(root, sim):
    scenarios = sorted(glob.glob(root + "/resources/scenarios/*.scenario") + glob.glob(root + "/tests/scenarios/*.scenario"))
    violated = 0
    with tempfile.TemporaryDirectory() as folder:
        stream, lines = os.path.join(folder, "trace"), os.path.join(folder, "lines")
        for scenario, branch in [(scenario, branch) for scenario in scenarios for branch in branch_arguments(scenario)]:
            run = subprocess.run([sim, "run", scenario] + branch + ["--recording", stream, "--trace-json", lines],
                                 capture_output=True, text=True)
            read = subprocess.run([sim, "history", "trace", stream, "--json"], capture_output=True)
            with open(lines, "rb") as file:
                if read.returncode != 0 or read.stdout != file.read():
                    sys.exit("%s %s: the trace differs after reading it back\n%s" % (scenario, branch, read.stderr.decode()))
            check = subprocess.run([sim, "history", "check", stream], capture_output=True, text=True)
            statuses = [[line for line in out.stdout.splitlines() if "(premise true" in line] for out in (run, check)]
            if statuses[0] != statuses[1] or check.returncode != (VIOLATION if "VIOLATED" in run.stdout else 0):
                sys.exit("%s %s: the checker results differ for the recorded trace\n%s%s" % (scenario, branch, run.stdout, check.stdout))
            violated += check.returncode == VIOLATION
            printed = subprocess.run([sim, "history", "trace", stream], capture_output=True)
            if printed.returncode != 0 or printed.stdout.count(b"\n") < read.stdout.count(b"\n"):
                sys.exit("%s %s: expected at least one line per record" % (scenario, branch))
    if not scenarios or not violated:
        sys.exit("found no scenario that violates an invariant")
    return 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:3]))
