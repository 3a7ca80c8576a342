"""Measures how soon the three servers of the pytest fixture are ready, with our servers and with Apache's. The two
kinds alternate, so both see the same load. Run it on an idle machine.

usage: bench_fixture.py PATH_OF_QUORUMSCOPE [PAIRS]"""

import os
import statistics
import sys
import time
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "app/bindings/python/src"))
from quorumscope import ZooKeeperCluster


def seconds_until_ready(apache):
    start = time.monotonic()
    cluster = ZooKeeperCluster(apache=apache)
    elapsed = time.monotonic() - start
    cluster.discard()
    return elapsed


def main(program, pairs="7"):
    os.environ["QUORUMSCOPE_PROGRAM"] = program
    ours, apache = zip(*((seconds_until_ready(False), seconds_until_ready(True)) for _ in range(int(pairs))))
    for name, times in ("Quorumscope", ours), ("Apache ZooKeeper", apache):
        print("%-16s  median %.3f s, range %.3f to %.3f s" % (name, statistics.median(times), min(times), max(times)))
    print("ratio of the medians: %.1f" % (statistics.median(apache) / statistics.median(ours)))


if __name__ == "__main__":
    if len(sys.argv) not in (2, 3):
        sys.exit(__doc__)
    main(*sys.argv[1:])
