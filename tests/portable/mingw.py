"""Checks that the portable part of the engine compiles for Windows. Nothing is linked, because Debian has no MinGW
builds of the third-party libraries.

usage: mingw.py COMPILER BUILD_TREE"""

import concurrent.futures
import json
import os
import shlex
import subprocess
import sys
import tempfile

# Only these headers of the host are visible, so an include of a Linux header fails.
THIRD_PARTY = ["CLI", "fmt", "libdeflate.h", "nettle", "nlohmann"]


def compile_unit(compiler, entry, includes):
    """Returns the compiler's messages if the unit does not compile, or an empty string."""
    options = [word for word in shlex.split(entry["command"]) if word.startswith(("-D", "-I", "-std="))]
    done = subprocess.run([compiler, "-fsyntax-only", "-Wall", "-Wextra", "-Werror", "-isystem", includes, *options,
                           entry["file"]], capture_output=True, text=True)
    return done.stderr if done.returncode != 0 else ""


def main(compiler, tree):
    with open(os.path.join(tree, "compile_commands.json"), encoding="utf-8") as file:
        entries = [entry for entry in json.load(file)
                   if entry["file"].startswith(tree + "/engine/") and "/Unity/" in entry["file"]]
    if not entries:
        return "no engine sources in " + tree
    with tempfile.TemporaryDirectory() as includes, concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        for name in THIRD_PARTY:
            os.symlink("/usr/include/" + name, os.path.join(includes, name))
        errors = "".join(pool.map(lambda entry: compile_unit(compiler, entry, includes), entries))
    print("checked %d units" % len(entries))
    return errors or 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
