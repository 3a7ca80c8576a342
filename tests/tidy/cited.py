"""Checks that each document that a text cites exists, and has the sections and ids that the citation names.

A citation is the name of a Markdown file, perhaps with its folder, and perhaps sections or ids behind it:
"zookeeper-protocol.md 3.3 to 3.5", "verification.md 4c", "verification.md R25". A Markdown link is resolved from the
folder of its page. A path into the repository, in backquotes in a Markdown file, must exist too.

usage: cited.py ROOT"""

import os
import re
import sys

import sources

ENDINGS = (".h", ".cpp", ".py", ".txt", ".md", ".scenario", ".c", ".java")
SECTION = r"(?:[A-Z]-?)?\d+(?:\.\d+)*[a-z]?\b"
CITATION = re.compile(r"(?<![\w/.*%-])((?:[\w-]+/)*[\w-]+\.md)\b(?:[ ,]+(" + SECTION + r"(?:(?:, | and | to )" + SECTION + r")*))?")
LINK = re.compile(r"\]\(([\w./-]+)(?:#[^)\s]*)?\)")
SOURCE_PATH = re.compile(r"`((?:engine|app|tests|resources)/[\w./-]+)`")
COMMENT_MARK = re.compile(r"\n[ \t]*(?:///?<?|#)[ \t]*")
INVENTING = "tests/tidy/"  # texts here cite documents that do not exist, to test this check


def has_section(text, section):
    """Whether the document has a heading or a numbered paragraph `section`, or speaks of the id `section`."""
    if section[0].isalpha():
        return re.search(r"(?<![\w-])" + re.escape(section) + r"(?!\w)", text) is not None
    return re.search(r"^(?:#+ )?" + re.escape(section) + r"(?![\w])", text, re.MULTILINE) is not None


def check(root):
    documents = {}
    for path in sources.walk(root, endings=(".md",)):
        documents.setdefault(os.path.basename(path), []).append(path)
    findings = []
    for path in sources.walk(root, endings=ENDINGS):
        if path.startswith(INVENTING):
            continue
        text = sources.read(root, path) or ""
        if path.endswith(".md"):
            findings += ["%s: there is no %s" % (path, link) for link in LINK.findall(text)
                         if not os.path.exists(os.path.join(root, os.path.dirname(path), link))]
            findings += ["%s: there is no %s" % (path, source) for source in SOURCE_PATH.findall(text)
                         if not os.path.exists(os.path.join(root, source))]
            text = LINK.sub("]", text)
        for cited, named in CITATION.findall(COMMENT_MARK.sub(" ", text)):
            found = [other for other in documents.get(os.path.basename(cited), []) if other.endswith(cited)]
            if len(found) != 1 and path not in found:
                findings.append("%s: cites %s, and there %s" % (path, cited, "are %d of them" % len(found) if found else "is none"))
                continue
            document = sources.read(root, found[0])
            findings += ["%s: %s has no section %s" % (path, cited, section)
                         for section in re.findall(SECTION, named) if not has_section(document, section)]
    return findings


if __name__ == "__main__":
    sys.exit(sources.report(check(sys.argv[1])))
