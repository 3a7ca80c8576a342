"""Checks that no class of engine/ or app/ defines its methods in several source files. The platform variants of a
source file count as one file.

usage: classes.py ROOT"""

import collections
import os
import re
import sys

import sources

# Classes that are exempt from the rule, and why.
EXCEPTIONS = {
    "engine/trace/command/Parser": "A recursive-descent parser has one method per production of the grammar.",
}

DEFINITION = re.compile(r"^(?:[^\s#][^(=\n]*?[ *&])?((?:[A-Z]\w*::)+)~?\w+\(", re.MULTILINE)


def check(root, exceptions=EXCEPTIONS):
    files = collections.defaultdict(set)
    for path in sources.cpp_files(root):
        if not path.endswith(".cpp"):
            continue
        module, name = os.path.split(re.sub(r"_(linux|portable)\.", ".", path))
        for owner in DEFINITION.findall(sources.blank(sources.read(root, path), literals=True)):
            files[module + "/" + owner[:-2]].add(name)

    spread = {name: names for name, names in files.items() if len(names) > 1}
    findings = ["%s is defined in %s" % (name, ", ".join(sorted(names)))
                for name, names in sorted(spread.items()) if name not in exceptions]
    return findings + ["%s no longer needs its exception" % name for name in exceptions if name not in spread]


if __name__ == "__main__":
    sys.exit(sources.report(check(sys.argv[1])))
