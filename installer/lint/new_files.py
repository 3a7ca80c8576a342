"""Finds the files that were added after the baseline commit, and sorts them by language.

Uncommitted and untracked files count, unless Git ignores them. A moved file is not new."""

import enum
import os
import re
import subprocess
import tempfile
from pathlib import Path

# The files of this commit predate the lint checks.
BASELINE = "eb675e7ad2a5e9d2650f6f61c294cc31ad818989"


class Language(enum.Enum):
    CPP = enum.auto()
    PYTHON = enum.auto()
    SHELL = enum.auto()


SUFFIXES = {Language.CPP: (".cpp", ".h", ".cc", ".cxx", ".hpp"), Language.PYTHON: (".py", ".pyi"),
            Language.SHELL: (".sh", ".bash")}
SHEBANGS = {Language.PYTHON: re.compile(rb"#!.*\bpython[\d.]*\b"), Language.SHELL: re.compile(rb"#!.*\b(ba|da|k)?sh\b")}


class HistoryError(Exception):
    """Git cannot tell which files are new."""


def git(root: Path, *arguments: str, index: Path | None = None) -> str:
    environment = os.environ | ({"GIT_INDEX_FILE": str(index)} if index else {})
    done = subprocess.run(["git", *arguments], cwd=root, env=environment, capture_output=True, check=False)
    if done.returncode != 0:
        raise HistoryError(f"git {arguments[0]} failed: {os.fsdecode(done.stderr).strip()}")
    return os.fsdecode(done.stdout)


def arrivals(root: Path, *revisions: str, index: Path | None = None) -> dict[str, str | None]:
    """Returns the paths that a diff creates. The value is the path from which the file was moved, or None."""
    # -B also detects a file that was moved to make room for another. Git reports that move as a copy.
    output = git(root, "diff", "--name-status", "-z", "-B", "-M", "-l0", "--diff-filter=ACR", *revisions, "--", index=index)
    fields = iter(output.split("\0")[:-1])
    origins: dict[str, str | None] = {}
    for status in fields:
        origin = None if status == "A" else next(fields)
        origins[next(fields)] = origin
    return origins


def find(root: Path, baseline: str = BASELINE) -> list[str]:
    """Returns the sorted paths of the new files, relative to `root`. Raises HistoryError without the baseline."""
    try:
        old = set(git(root, "ls-tree", "-r", "-z", "--name-only", baseline).split("\0"))
    except HistoryError as error:
        raise HistoryError(f"cannot tell which files are new without commit {baseline[:9]}. Use a Git clone with the "
                           f"full history. In a shallow clone, run `git fetch --unshallow`.\n{error}") from error

    # Git compares only the files in the index. A private index adds the untracked files and leaves the user's alone.
    with tempfile.TemporaryDirectory() as folder:
        index = Path(folder, "index")
        git(root, "read-tree", "HEAD", index=index)
        git(root, "add", "--all", "--intent-to-add", index=index)
        added = [path for path, origin in arrivals(root, baseline, index=index).items() if origin is None]
        uncommitted = arrivals(root, "HEAD", index=index)

    # Later edits can make a moved file too different for the comparison above, so each move is also followed.
    commits = git(root, "rev-list", "--reverse", "--topo-order", "--no-merges", f"{baseline}..HEAD").split()
    for step in [*(arrivals(root, f"{commit}^!") for commit in commits), uncommitted]:
        old = (old - step.keys()) | {path for path, origin in step.items() if origin in old}
    return sorted(path for path in added if path not in old)


def language_of(file: Path) -> Language | None:
    """Returns the language that the file's name or shebang indicates, or None if no check applies."""
    if file.is_symlink() or not file.is_file():
        return None
    for language, suffixes in SUFFIXES.items():
        if file.suffix in suffixes:
            return language
    with file.open("rb") as stream:
        first_line = stream.readline(256)
    return next((language for language, shebang in SHEBANGS.items() if shebang.match(first_line)), None)
