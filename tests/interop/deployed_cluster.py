"""Places a named cluster of three servers in three sites, as the deployment 1+1+1 of `quorumscope compare` does."""

import json
import subprocess
import time

SITES = ("East", "West", "North")


def simulated_outages(program, protocol="zab"):
    done = subprocess.run([program, "compare", "--sites", protocol + " 1+1+1", "--json"], capture_output=True, check=True)
    return json.loads(done.stdout)["deployments"][0]["outages"]


def place(cluster, round_trips=("60ms", "20ms", "50ms")):
    """Puts the leader in East. Returns the number of the server in each site."""
    leader = cluster.leader()["id"]
    servers = dict(zip(SITES, sorted((1, 2, 3), key=lambda each: each != leader)))
    cluster.ok("exec", "sites", *("%s=%d" % each for each in servers.items()),
               *("%s=%s" % each for each in zip(("East<->West", "East<->North", "West<->North"), round_trips)))
    return servers


def write_times(zk, count):
    """Returns the durations of consecutive writes, in seconds."""
    zk.ensure_path("/latency")
    out = []
    for _ in range(count):
        begin = time.monotonic()
        zk.set("/latency", b"x")
        out.append(time.monotonic() - begin)
    return out
