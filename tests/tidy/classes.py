"""Checks that no class of engine/ or app/ has more than 40 methods, or defines its methods in several source files.

Overloads count once, so a class may handle each alternative of a variant in a separate overload. Constructors,
destructors, operators and Qt signals do not count. The platform variants of a source file count as one file.

usage: classes.py ROOT"""

import collections
import os
import re
import sys

import sources

MAX_METHODS = 40
# Classes that are exempt from the rules, and why.
EXCEPTIONS = {
    "engine/protocols/zab/Core": "It holds the state that all roles share. Almost half of its methods are accessors.",
    "engine/server/control/TraceCollector": "It is one merge algorithm, and only slightly over the limit.",
    "engine/trace/command/Parser": "A recursive-descent parser has one method per production of the grammar.",
}

CLASS = re.compile(r"(?<!enum )\b(?:class|struct) ((?:\w+::)*\w+)(?: final)?\s*(?::[^;{()]*)?\{")
DEFINITION = re.compile(r"^(?:[^\s#][^(=\n]*?[ *&])?((?:[A-Z]\w*::)+)~?\w+\(", re.MULTILINE)
SIGNALS = re.compile(r"\bsignals:.*?(?=\b(?:public|protected|private)\b[\w ]*:|\Z)", re.DOTALL)


def outermost(text, start):
    """Returns the text from `start` to the closing brace, omitting the contents of nested braces and parentheses."""
    kept, depth = [], 0
    for character in text[start:]:
        if depth == 0:
            if character == "}":
                break
            kept.append(";" if character == "{" else character)
        depth += (character in "{(") - (character in "})")
    return "".join(kept)


def methods(body):
    """Returns the method names in a class body returned by outermost()."""
    first_calls = (re.match(r"[^(=]*?\b([a-z]\w*)\(", member) for member in SIGNALS.sub("", body).split(";"))
    return {match.group(1) for match in first_calls if match} - {"operator", "static_assert", "void", "bool"}


def check(root, exceptions=EXCEPTIONS):
    problems = collections.defaultdict(list)
    files = collections.defaultdict(set)
    for path in sources.cpp_files(root):
        text = sources.blank(sources.read(root, path), literals=True)
        module = os.path.dirname(path)
        for match in CLASS.finditer(text):
            count = len(methods(outermost(text, match.end())))
            if count > MAX_METHODS:
                problems[module + "/" + match.group(1)].append("has %d methods, more than %d" % (count, MAX_METHODS))
        if path.endswith(".cpp"):
            for owner in DEFINITION.findall(text):
                files[module + "/" + owner[:-2]].add(re.sub(r"_(linux|portable)\.", ".", os.path.basename(path)))
    for name, names in files.items():
        if len(names) > 1:
            problems[name].append("is defined in " + ", ".join(sorted(names)))
    return (["%s %s" % (name, " and ".join(found)) for name, found in sorted(problems.items()) if name not in exceptions] +
            ["%s no longer needs its exception" % name for name in exceptions if name not in problems])


if __name__ == "__main__":
    sys.exit(sources.report(check(sys.argv[1])))
