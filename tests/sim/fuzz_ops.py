"""Fuzzes operator actions on the unmodified engine. No invariant may be violated, and every action and invariant must
be exercised.

usage: fuzz_ops.py SIM SEEDS"""

import subprocess
import sys


def main(sim, seeds):
    done = subprocess.run([sim, "fuzz-ops", "--seeds", "1.." + seeds], capture_output=True, text=True)
    print(done.stdout + done.stderr)
    return 1 if done.returncode != 0 or "not exercised" in done.stdout else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
