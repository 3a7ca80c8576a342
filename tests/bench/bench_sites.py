"""Measures the write latency of the deployment 1+1+1 in the simulator, on our servers and on Apache ZooKeeper's. Run it
on an idle machine, with a Python that has kazoo.

usage: bench_sites.py PATH_OF_QUORUMSCOPE"""

import os
import statistics
import sys
import tempfile
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "interop"))

from deployed_cluster import SITES, place, simulated_outages, write_times  # noqa: E402
from harness import PROGRAM, Cluster, free_block  # noqa: E402
from kazoo_clients import client, stop  # noqa: E402


def measured_ms(*options):
    """Returns the median latency in each site."""
    with tempfile.TemporaryDirectory() as home:
        cluster = Cluster(home)
        port = free_block(7)
        cluster.ok("create", "--port", port, "--start", "--owner", os.getpid(), *options)

        out = []
        for server in place(cluster).values():
            zk = client("127.0.0.1:%d" % (port + server - 1))
            out.append(1000 * statistics.median(write_times(zk, 50)))
            stop(zk)
        cluster.ok("stop")
        return out


def main():
    healthy = simulated_outages(PROGRAM)[0]["sites"]
    rows = {"simulator": [healthy[site]["writeMedianUs"] / 1000 for site in SITES],
            "our servers": measured_ms(),
            "Apache ZooKeeper": measured_ms("--apache")}

    print("%-18s%10s%10s%10s" % ("median write", *SITES))
    for name, latencies in rows.items():
        print("%-18s%7.1f ms%7.1f ms%7.1f ms" % (name, *latencies))


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    main()
