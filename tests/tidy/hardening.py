"""Checks that programs are built as verification.md 6 states.

usage: hardening.py READELF PROGRAM..."""

import os
import re
import subprocess
import sys

# The evidence of each measure in the output of readelf.
MEASURES = {"_FORTIFY_SOURCE": r" __\w+_chk\b", "stack protection": r" __stack_chk_fail\b", "PIE": r"FLAGS_1.* PIE\b",
            "RELRO": r"GNU_RELRO", "immediate binding": r"FLAGS_1.* NOW\b"}


def main(readelf, *programs):
    missing = []
    for program in programs:
        text = subprocess.run([readelf, "--wide", "--segments", "--dynamic", "--dyn-syms", program], check=True,
                              capture_output=True, text=True, env={**os.environ, "LC_ALL": "C"}).stdout
        missing += ["%s is built without %s" % (program, name) for name, pattern in MEASURES.items()
                    if not re.search(pattern, text)]
    return "\n".join(missing) or 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
