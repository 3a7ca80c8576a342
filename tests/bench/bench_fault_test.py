"""Measures what a run of `quorumscope fault-test` costs beyond the program's own time, which includes its reconnection,
and how long the counter example takes. Run it on an idle machine, with a Python that has kazoo.

usage: bench_fault_test.py PATH_OF_QUORUMSCOPE"""

import subprocess
import sys
import tempfile
import time
from pathlib import Path

COUNTER = [sys.executable, str(Path(__file__).resolve().parents[1] / "interop/fault_programs/recipes.py"), "counter"]
TIMED = ["bash", "-c", 'LC_ALL=C TIMEFORMAT=%R; { time "$@" 2>/dev/null; } 2>>times', "bash"]


def main(program):
    with tempfile.TemporaryDirectory() as folder:
        def seconds(*arguments):
            start = time.monotonic()
            done = subprocess.run([Path(program).resolve(), "fault-test", *arguments], cwd=folder, capture_output=True, check=False)
            assert done.returncode == 1, done.stderr
            return time.monotonic() - start

        total = seconds("--jobs=1", "--", *TIMED, *COUNTER)
        own = [float(each) for each in Path(folder, "times").read_text(encoding="ascii").split()]
        print("overhead per run: %.3f s (%d runs, one at a time)" % ((total - sum(own)) / len(own), len(own)))
        print("counter example:", ", ".join("%.1f s" % seconds("--", *COUNTER) for _ in range(3)))


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    main(sys.argv[1])
