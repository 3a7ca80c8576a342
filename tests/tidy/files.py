"""Checks individual files. Sources in engine/ and app/ must not use unsafe Qt classes, and no text file may contain a
machine-specific path or a merge conflict marker. C++ tests must not wait for a fixed time. A doc comment must not
split a declaration, which happens when clang-format wraps a long trailing comment.

usage: files.py ROOT"""

import os
import re
import sys

import sources

CONFLICT_MARKER = re.compile(r"(?:<<<<<<<|>>>>>>>|\|\|\|\|\|\|\|) ")
# Paths under the directories that typically hold checkouts on developer and build machines. Znode paths in tests must
# not match this pattern.
MACHINE_PATH = re.compile(r"(?<![\w.~<>*)}/-])/(?:home|Users|root|work|farm)/[\w.]+")
# Qt classes that must not be used directly, and their replacements.
UNSAFE = {re.compile(r"\b(QSaveFile|QImageWriter)\b"): "saveFile() from app/common/save_file.h",
          re.compile(r"\bnew (QLabel)\b"): "Label from app/gui/ui/widgets/label.h"}
FIXED_WAIT = re.compile(r"\b(qWait|qSleep|sleep_for|sleep_until|run_for|(?:m|u|nano)?sleep)\s*\(")
SPLIT_DECLARATION = re.compile(r"^[^/\n]*[=>]\n *(?:///|[^/\n]*;  +///<)", re.MULTILINE)
# tests/bench is not listed, because its durations are measurements.
TEST_FOLDERS = ("tests/app", "tests/engine", "tests/interop", "tests/portable", "tests/support")


def check(root):
    findings = []
    for path in sources.cpp_files(root):
        code = sources.blank(sources.read(root, path), literals=True)
        findings += ["%s: use %s instead of %s" % (path, safe, match.group(1))
                     for pattern, safe in UNSAFE.items() for match in pattern.finditer(code)]
        text = sources.read(root, path)
        findings += ["%s:%d: put the doc comment above the declaration" % (path, text.count("\n", 0, match.start()) + 1)
                     for match in SPLIT_DECLARATION.finditer(text)]
    for path in sources.cpp_files(root, TEST_FOLDERS):
        code = sources.blank(sources.read(root, path), literals=True)
        for number, line in enumerate(code.splitlines(), 1):
            findings += ["%s:%d: wait for a condition instead of calling %s()" % (path, number, name)
                         for name in FIXED_WAIT.findall(line)]
    for path in sources.walk(root):
        text = sources.read(root, path) if not os.path.islink(os.path.join(root, path)) else None
        for number, line in enumerate((text or "").splitlines(), 1):
            match = MACHINE_PATH.search(line)
            if match:
                findings.append("%s:%d: machine-specific path: %s" % (path, number, match.group(0)))
            if CONFLICT_MARKER.match(line):
                findings.append("%s:%d: unresolved merge conflict" % (path, number))
    return findings


if __name__ == "__main__":
    sys.exit(sources.report(check(sys.argv[1])))
