"""Checks single files: a source in engine/ or app/ uses no unsafe Qt class, and no
text contains a path of one machine or an unfinished merge.

usage: files.py ROOT"""

import os
import re
import sys

import sources

MERGE_MARK = re.compile(r"(?:<<<<<<<|>>>>>>>|\|\|\|\|\|\|\|) ")
# Paths below the folders in which people and build machines keep checkouts. The names of znodes in tests must not look
# like such a path.
MACHINE_PATH = re.compile(r"(?<![\w.~<>*)}/-])/(?:home|Users|root|work|farm)/[\w.]+")
# Qt classes that must not be used directly, and their replacements.
UNSAFE = {re.compile(r"\b(QSaveFile|QImageWriter)\b"): "saveFile() from app/common/save_file.h",
          re.compile(r"\bnew (QLabel)\b"): "Label from app/ui/widgets/label.h"}


def check(root):
    findings = []
    for path in sources.cpp_files(root):
        code = sources.blank(sources.read(root, path), literals=True)
        findings += ["%s: use %s instead of %s" % (path, safe, match.group(1))
                     for pattern, safe in UNSAFE.items() for match in pattern.finditer(code)]
    for path in sources.walk(root):
        text = sources.read(root, path) if not os.path.islink(os.path.join(root, path)) else None
        for number, line in enumerate((text or "").splitlines(), 1):
            match = MACHINE_PATH.search(line)
            if match:
                findings.append("%s:%d: a path of one machine: %s" % (path, number, match.group(0)))
            if MERGE_MARK.match(line):
                findings.append("%s:%d: a merge that was not finished" % (path, number))
    return findings


if __name__ == "__main__":
    sys.exit(sources.report(check(sys.argv[1])))
