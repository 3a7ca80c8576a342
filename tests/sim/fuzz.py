"""Fuzzes the unmodified engine. No invariant may be violated, and every invariant must be exercised.

usage: fuzz.py SIM SEEDS [GOLDEN]
GOLDEN is the expected report. If it is given, the campaign must also reach every coverage goal that fuzzing can reach
(verification.md 4c)."""

import subprocess
import sys

import golden


def main(sim, seeds, path=None):
    done = subprocess.run([sim, "fuzz", "--seeds", "1.." + seeds, "--servers", "3"], capture_output=True, text=True)
    uncovered = [line for line in done.stdout.splitlines() if "not exercised" in line or path and "not reached" in line]
    print("\n".join(done.stdout.splitlines()[:4] + uncovered) + done.stderr)
    if done.returncode != 0 or uncovered:
        return 1
    return 0 if path is None or golden.compare(path, done.stdout) else 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
