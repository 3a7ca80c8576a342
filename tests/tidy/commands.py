"""Checks that commands stay typed. Only the parsers, the console and the migration of old syntax may inspect the text
of a command. Other code in engine/ and app/ takes the command from commandOf() (engine/trace/record/tables.h), or
parses what a user wrote.

It reports a search for a command's keyword in a string, a function that parses the text of a CommandIssued record, and
a search in a command that has just been formatted or looked up.

usage: commands.py ROOT"""

import re
import sys

import sources

READERS = re.compile(r"engine/trace/command/|engine/simulation/scenario/(parse|line_reader)\.|"
                     r"app/gui/views/events/(command_console|completion)\.|engine/trace/recording/migration\.")
SEARCH = r"(?:starts_?[wW]ith|ends_?[wW]ith|r?find|contains|\w*[iI]ndexOf|section|split|substr|compare|replace|remove)"
CUT = r"(?:%s|left|mid|right|chop)" % SEARCH
LITERAL = r'\s*(?:\w+\()?u?" ?'
CONNECTION_VERBS = "(?:open|send|close)"
REPARSE = re.compile(r"\b(?:CommandIssued|issued)\b(?:(?!^ {0,4}\}$).)*?command::parse\("
                     r"|command::parse\([^;]*\btext\(", re.DOTALL | re.MULTILINE)
FORMATTED = re.compile(r"(?:(?:command::format\w*|[cC]ommandText|requestPreviewText)\(|\btext\([^;)]*(?:ommand|issued))"
                       r"[^;]*?\)\s*\.%s\(" % CUT)


def keywords(root):
    """Returns the first words of all commands."""
    parser = sources.read(root, "engine/trace/command/parse.cpp")
    faults = sources.read(root, "engine/base/faults.def")
    return set(re.findall(r'\bword == "([\w-]+)"', parser) + re.findall(r'[kK]eyword = "([\w-]+)', faults))


def check(root):
    keyword = "(?:%s)" % "|".join(sorted(keywords(root)))
    rules = {
        re.compile(r'(?:\.|->)%s\(%s(?:%s|(?<= )%s)[ "]|[=!]=%s%s ' % (SEARCH, LITERAL, keyword, CONNECTION_VERBS, LITERAL, keyword)):
            "test the type of the command instead of its text",
        REPARSE: "use commandOf() instead of parsing the command again",
        FORMATTED: "format the part that you need instead of cutting it out of a command",
    }

    findings = []
    for path in sources.cpp_files(root):
        if READERS.match(path):
            continue
        code = sources.blank(sources.read(root, path), literals=False)
        findings += ["%s:%d: %s" % (path, code.count("\n", 0, match.end()) + 1, advice)
                     for pattern, advice in rules.items() for match in pattern.finditer(code)]
    return findings


if __name__ == "__main__":
    sys.exit(sources.report(check(sys.argv[1])))
