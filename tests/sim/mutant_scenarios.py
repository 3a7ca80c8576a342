"""Runs each tests/scenarios/mutants/NAME.scenario, a short schedule that exposes the mutant NAME. The unmodified engine
must pass it. The mutant must violate the invariant that `list mutants` reports for it, unless the file names another
one in a comment such as "# Detected by Z-08.". If it reports "expect", the mutant must fail an expectation instead.

usage: mutant_scenarios.py SIM SIM-MUTANTS FOLDER"""

import os
import re
import subprocess
import sys

VIOLATION = 3


def run(command):
    return subprocess.run(command, capture_output=True, text=True, timeout=60)


def checks_of(sim):
    lines = run([sim, "list", "mutants"]).stdout.splitlines()
    return {name: check for name, check, _, _ in (line.split("  ", 3) for line in lines)}


def check_scenario(sim, mutants, file, name, check):
    """Returns an error message, or an empty string if the scenario kills the mutant."""
    with open(file, encoding="utf-8") as text:
        named = re.search(r"^# Detected by ([A-Z]-\d\d)\.$", text.read(), re.M)
    check = named.group(1) if named else check
    baseline = run([sim, "run", file])
    if baseline.returncode != 0:
        return "the unmodified engine exited with code %d:\n%s" % (baseline.returncode, baseline.stdout)
    mutated = run([mutants, "run", file, "--mutant", name])
    if check == "expect":
        return "" if mutated.returncode == 1 else "the mutant exited with code %d" % mutated.returncode
    violated = [line.split(" ", 1)[0] for line in mutated.stdout.splitlines() if ": VIOLATED" in line]
    if mutated.returncode != VIOLATION or check not in violated:
        return "the mutant exited with code %d; expected a violation of %s, got %s" % (mutated.returncode, check, violated)
    return ""


def main(sim, mutants, folder):
    known = checks_of(mutants)
    files = sorted(os.listdir(folder))
    failures = 0
    for file in files:
        name = file.removesuffix(".scenario")
        text = check_scenario(sim, mutants, os.path.join(folder, file), name, known[name]) if name in known else "no such mutant"
        failures += bool(text)
        print("%-8s %s %s" % ("FAILED" if text else "killed", name, text))
    return 1 if failures or not files else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
