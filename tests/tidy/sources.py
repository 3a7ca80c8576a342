"""Finds and reads the files for the tidy checks, and blanks out comments and literals that a check must ignore."""

import os
import re

SKIPPED_FOLDERS = {".git", "build", "__pycache__"}
SKIPPED_FILES = {"CMakeUserPresets.json", ".git"}  # .git is a file in a linked worktree

TOKEN = re.compile(
    r'//[^\n]*'                                      # line comment
    r'|/\*.*?\*/'                                    # block comment
    r'|R"(?P<mark>[^()\\\s]{0,16})\(.*?\)(?P=mark)"'  # raw string
    r'|"(?:\\.|[^"\\\n])*"'                          # string
    r"|(?<![0-9A-Fa-f])'(?:\\.|[^'\\\n])+'",         # character; a ' after a digit separates digits
    re.DOTALL)


def walk(root, folders=("",), extensions=None):
    """Returns the sorted paths, relative to `root`, of all files under `folders` that have one of `extensions`."""
    found = []
    for folder in folders:
        for path, names, files in os.walk(os.path.join(root, folder)):
            names[:] = [name for name in names if name not in SKIPPED_FOLDERS]
            found += [os.path.relpath(os.path.join(path, file), root) for file in files
                      if file not in SKIPPED_FILES and (extensions is None or file.endswith(extensions))]
    return sorted(found)


def cpp_files(root, folders=("engine", "app")):
    return walk(root, folders, (".h", ".cpp"))


def read(root, path):
    """Returns the text of a file, or None if it is not UTF-8 (an image, for example)."""
    with open(os.path.join(root, path), "rb") as file:
        try:
            return file.read().decode()
        except UnicodeDecodeError:
            return None


def blank(text, literals):
    """Replaces comments, and optionally literals, with spaces. Line numbers are preserved."""
    def replacement(match):
        token = match.group(0)
        if token.startswith("/") or literals:
            return re.sub(r"[^\n]", " ", token)
        return token
    return TOKEN.sub(replacement, text)


def report(findings):
    """Prints the findings and returns the exit status."""
    for finding in findings:
        print(finding)
    print("%d findings" % len(findings))
    return 1 if findings else 0
