"""Compares test output with a golden file."""

import difflib
import os


def compare(path, text):
    """Returns whether the file at `path` equals `text`, and prints a diff if not. Set QS_UPDATE_GOLDEN=1 to overwrite
    the file instead."""
    if os.environ.get("QS_UPDATE_GOLDEN") == "1":
        with open(path, "w", encoding="utf-8") as file:
            file.write(text)
        return True
    expected = ""
    if os.path.exists(path):
        with open(path, encoding="utf-8") as file:
            expected = file.read()
    if expected == text:
        return True
    print("%s differs. To update it, rerun with QS_UPDATE_GOLDEN=1 and review the diff:" % path)
    print("".join(difflib.unified_diff(expected.splitlines(True), text.splitlines(True), "expected", "actual", n=0)))
    return False
