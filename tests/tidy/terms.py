"""Checks that sources, documents and file names use the standard terms of the field.

Each line of terms.tsv has a regular expression and the term to use instead. Identifiers are split into words before they
are matched, unless the expression is case-sensitive. Mark a false positive with the comment "terms: allow".

usage: terms.py ROOT"""

import os
import re
import sys

import sources

# Golden files and translations are derived from the sources.
SKIPPED = re.compile(r"tests/golden/|resources/translations/|tests/tidy/terms\.tsv$|LICENSE$|.*\.svg$")
WORD_BOUNDARY = re.compile(r"(?<=[a-z0-9])(?=[A-Z])|_")


class Rule:
    # The assertions with which an expression, or one of its alternatives, begins.
    LEADING_ASSERTIONS = re.compile(r"^(\(\?<![^)]*\))*\\b|(?<=\|)\\b")

    def __init__(self, pattern, term):
        self.term = term
        self.is_case_sensitive = pattern.startswith("(?-i:")
        self.exact = re.compile(pattern, re.IGNORECASE)
        # Python finds an expression that begins with a literal many times faster, so this one rules out most files.
        self.wider = re.compile(self.LEADING_ASSERTIONS.sub("", pattern), 0 if pattern.islower() else re.IGNORECASE)

    def matches(self, text):
        return self.exact.finditer(text) if self.wider.search(text) else []


def load_rules():
    return [Rule(*row.split("\t")) for row in sources.read(os.path.dirname(__file__), "terms.tsv").splitlines()]


def check(root):
    rules = load_rules()
    findings = []
    for path in sources.walk(root):
        if SKIPPED.match(path) or os.path.islink(os.path.join(root, path)):
            continue
        lines = (sources.read(root, path) or "").splitlines()
        # The file name is line 0.
        raw = "\n".join([path] + ["" if "terms: allow" in line else line for line in lines])
        split = WORD_BOUNDARY.sub(" ", raw.replace("&", "")).lower()
        for rule in rules:
            text = raw if rule.is_case_sensitive else split
            findings += ['%s:%d: instead of "%s", write: %s' % (path, text.count("\n", 0, match.start()), match.group(), rule.term)
                         for match in rule.matches(text)]
    return findings


if __name__ == "__main__":
    sys.exit(sources.report(check(sys.argv[1])))
