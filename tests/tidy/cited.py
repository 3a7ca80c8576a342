"""Checks that every cited document exists and contains the cited sections and IDs.

A citation is the name of a Markdown file, with an optional directory, optionally followed by sections or IDs:
"zookeeper-protocol.md 3.3 to 3.5", "verification.md 4c", "verification.md R25". Markdown links are resolved relative to
the file that contains them. Repository paths in backticks in a Markdown file must also exist.

usage: cited.py ROOT"""

import os
import re
import sys

import sources

EXTENSIONS = (".h", ".cpp", ".py", ".txt", ".md", ".scenario", ".c", ".java")
SECTION = r"(?:[A-Z]-?)?\d+(?:\.\d+)*[a-z]?\b"
CITATION = re.compile(r"(?<![\w/.*%-])((?:[\w-]+/)*[\w-]+\.md)\b(?:[ ,]+(" + SECTION + r"(?:(?:, | and | to )" + SECTION + r")*))?")
LINK = re.compile(r"\]\(([\w./-]+)(?:#[^)\s]*)?\)")
SOURCE_PATH = re.compile(r"`((?:engine|app|tests|resources)/[\w./-]+)`")
COMMENT_MARK = re.compile(r"\n[ \t]*(?:///?<?|#)[ \t]*")
EXCLUDED_DIR = "tests/tidy/"  # these files cite nonexistent documents to test this check


def has_section(text, section):
    """Returns whether `section` is a heading, a numbered paragraph or an ID in the document."""
    if section[0].isalpha():
        return re.search(r"(?<![\w-])" + re.escape(section) + r"(?!\w)", text) is not None
    return re.search(r"^(?:#+ )?" + re.escape(section) + r"(?![\w])", text, re.MULTILINE) is not None


def check(root):
    documents = {}
    for path in sources.walk(root, extensions=(".md",)):
        documents.setdefault(os.path.basename(path), []).append(path)
    findings = []
    for path in sources.walk(root, extensions=EXTENSIONS):
        if path.startswith(EXCLUDED_DIR):
            continue
        text = sources.read(root, path) or ""
        if path.endswith(".md"):
            findings += ["%s: path not found: %s" % (path, link) for link in LINK.findall(text)
                         if not os.path.exists(os.path.join(root, os.path.dirname(path), link))]
            findings += ["%s: path not found: %s" % (path, source) for source in SOURCE_PATH.findall(text)
                         if not os.path.exists(os.path.join(root, source))]
            text = LINK.sub("]", text)
        for cited, sections in CITATION.findall(COMMENT_MARK.sub(" ", text)):
            found = [other for other in documents.get(os.path.basename(cited), []) if other.endswith(cited)]
            if len(found) != 1 and path not in found:
                findings.append("%s: cites %s, which %s" % (path, cited, "matches %d files" % len(found) if found else "does not exist"))
                continue
            document = sources.read(root, found[0])
            findings += ["%s: %s has no section %s" % (path, cited, section)
                         for section in re.findall(SECTION, sections) if not has_section(document, section)]
    return findings


if __name__ == "__main__":
    sys.exit(sources.report(check(sys.argv[1])))
