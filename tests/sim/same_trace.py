"""Checks that the same seeds give the same traces in other circumstances (verification.md M-01): another allocator,
other addresses, another locale, another build type, another compiler.

usage: same_trace.py SIM DEBUG_SIM CLANG_SIM
DEBUG_SIM is a simulator built without optimization. CLANG_SIM is one built by clang, with sanitizers."""

import glob
import json
import os
import subprocess
import sys
import tempfile

RUNS = (("3", "1..60"), ("5", "1..6"))
FEW = (("3", "1..8"), ("5", "1..2"))  # for CLANG_SIM, which has sanitizers
LOCALE = "tr_TR.UTF-8"  # decimal comma, and a dotted capital I


def hashes(sim, runs, environment=None, before=()):
    out = {}
    for replicas, seeds in runs:
        command = list(before) + [sim, "swarm", "--replicas", replicas, "--seeds", seeds, "--hash", "--json"]
        done = subprocess.run(command, capture_output=True, text=True, env={**os.environ, **(environment or {})})
        if done.returncode != 0:
            sys.exit("%s: exit %d\n%s%s" % (" ".join(command), done.returncode, done.stdout, done.stderr))
        for seed, value in json.loads(done.stdout)["traceHashes"].items():
            out[replicas, seed] = value
    return out


def other_allocator():
    found = glob.glob("/usr/lib/*/libjemalloc.so.2")
    if not found:
        sys.exit("no other allocator: install libjemalloc2")
    return {"LD_PRELOAD": found[0]}


def other_locale(folder):
    made = subprocess.run(["localedef", "-i", "tr_TR", "-f", "UTF-8", os.path.join(folder, LOCALE)], capture_output=True, text=True)
    environment = {"LOCPATH": folder, "LC_ALL": LOCALE}
    shown = subprocess.run(["locale", "-k", "decimal_point"], capture_output=True, text=True, env={**os.environ, **environment})
    if made.returncode != 0 or 'decimal_point=","' not in shown.stdout:
        sys.exit("no other locale: install locales\n" + made.stderr + shown.stderr)
    return environment


def same(name, want, got):
    different = sorted(key for key in got if want[key] != got[key])
    if not got or different:
        sys.exit("%s: other traces with (replicas, seed) %s" % (name, different))
    print("%-40s %3d seeds, the same traces" % (name, len(got)))


def main(sim, debug_sim, clang_sim):
    want = hashes(sim, RUNS)
    same("again", want, hashes(sim, RUNS))
    if len(set(want.values())) != len(want):
        sys.exit("two seeds have the same hash: " + str(want))
    same("another allocator", want, hashes(sim, RUNS, other_allocator()))
    # Overwrites freed memory, moves large blocks and turns address randomisation off.
    perturbed = {"MALLOC_PERTURB_": "165", "MALLOC_TOP_PAD_": "1048576", "MALLOC_MMAP_THRESHOLD_": "4096"}
    same("freed memory filled, no random addresses", want, hashes(sim, RUNS, perturbed, ("setarch", "-R")))
    with tempfile.TemporaryDirectory() as folder:
        same("another locale", want, hashes(sim, RUNS, other_locale(folder)))
    same("another build type", want, hashes(debug_sim, RUNS))
    same("another compiler", want, hashes(clang_sim, FEW, before=("setarch", "-R")))
    return 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
