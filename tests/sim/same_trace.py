"""Checks that a seed produces the same trace regardless of the allocator, memory layout, locale, build type and
compiler (verification.md M-01).

usage: same_trace.py SIM DEBUG_SIM CLANG_SIM
DEBUG_SIM is a simulator built without optimization. CLANG_SIM is a simulator built with Clang and sanitizers."""

import glob
import json
import os
import subprocess
import sys
import tempfile

RUNS = (("3", "1..60"), ("5", "1..6"))
SHORT_RUNS = (("3", "1..8"), ("5", "1..2"))  # fewer seeds for CLANG_SIM, because sanitizers are slow
LOCALE = "tr_TR.UTF-8"  # uses a decimal comma and a dotted capital I


def hashes(sim, runs, environment=None, wrapper=()):
    out = {}
    for replicas, seeds in runs:
        command = list(wrapper) + [sim, "fuzz", "--servers", replicas, "--seeds", seeds, "--hash", "--json"]
        done = subprocess.run(command, capture_output=True, text=True, env={**os.environ, **(environment or {})})
        if done.returncode != 0:
            sys.exit("%s: exit %d\n%s%s" % (" ".join(command), done.returncode, done.stdout, done.stderr))
        for seed, value in json.loads(done.stdout)["traceHashes"].items():
            out[replicas, seed] = value
    return out


def other_allocator():
    found = glob.glob("/usr/lib/*/libjemalloc.so.2")
    if not found:
        sys.exit("jemalloc is missing: install libjemalloc2")
    return {"LD_PRELOAD": found[0]}


def other_locale(folder):
    generated = subprocess.run(["localedef", "-i", "tr_TR", "-f", "UTF-8", os.path.join(folder, LOCALE)], capture_output=True, text=True)
    environment = {"LOCPATH": folder, "LC_ALL": LOCALE}
    shown = subprocess.run(["locale", "-k", "decimal_point"], capture_output=True, text=True, env={**os.environ, **environment})
    if generated.returncode != 0 or 'decimal_point=","' not in shown.stdout:
        sys.exit("cannot generate the test locale: install locales\n" + generated.stderr + shown.stderr)
    return environment


def assert_same(name, expected, actual):
    different = sorted(key for key in actual if expected[key] != actual[key])
    if not actual or different:
        sys.exit("%s: traces differ for (replicas, seed) %s" % (name, different))
    print("%-40s %3d seeds, identical traces" % (name, len(actual)))


def main(sim, debug_sim, clang_sim):
    expected = hashes(sim, RUNS)
    assert_same("repeated run", expected, hashes(sim, RUNS))
    if len(set(expected.values())) != len(expected):
        sys.exit("two seeds have the same hash: " + str(expected))
    assert_same("different allocator", expected, hashes(sim, RUNS, other_allocator()))
    # Overwrite freed memory, relocate large blocks and disable address space randomization.
    perturbed = {"MALLOC_PERTURB_": "165", "MALLOC_TOP_PAD_": "1048576", "MALLOC_MMAP_THRESHOLD_": "4096"}
    assert_same("perturbed heap, ASLR disabled", expected, hashes(sim, RUNS, perturbed, ("setarch", "-R")))
    with tempfile.TemporaryDirectory() as folder:
        assert_same("different locale", expected, hashes(sim, RUNS, other_locale(folder)))
    assert_same("different build type", expected, hashes(debug_sim, RUNS))
    assert_same("different compiler", expected, hashes(clang_sim, SHORT_RUNS, wrapper=("setarch", "-R")))
    return 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
