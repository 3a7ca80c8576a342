"""Runs clang-tidy, ruff, mypy and ShellCheck on the new files. `installer/bootstrap lint` provides the tools."""

import argparse
import os
import subprocess
import sys
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import clang_tidy
import new_files
from new_files import Language

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent.parent


def run_tool(command: list[str], paths: list[str]) -> list[str]:
    """Returns the tool's output if it fails on the files, and otherwise nothing."""
    if not paths:
        return []
    done = subprocess.run([*command, "--", *paths], cwd=ROOT, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          encoding="utf-8", errors="replace", check=False)
    return [] if done.returncode == 0 else [f"{command[0]} exited with status {done.returncode}:\n{done.stdout.strip()}"]


def check_types(paths: list[str], tree: Path) -> list[str]:
    """Runs mypy once for each directory, because scripts in different directories may have the same module name."""
    command = ["mypy", f"--config-file={HERE / 'mypy.ini'}", f"--cache-dir={tree / 'mypy'}"]
    return [finding for folder in sorted({os.path.dirname(path) for path in paths})
            for finding in run_tool(command, [path for path in paths if os.path.dirname(path) == folder])]


def check(files: dict[str, Language], tree: Path, jobs: int) -> list[str]:
    """Returns the findings of all tools. `files` maps paths below the root to their languages."""
    cpp, python, shell = ([path for path in files if files[path] is language]
                          for language in (Language.CPP, Language.PYTHON, Language.SHELL))
    with ThreadPoolExecutor(jobs) as pool:
        tasks = [pool.submit(clang_tidy.check, unit, ROOT, tree) for unit in clang_tidy.units_of(cpp)]
        tasks += [pool.submit(check_types, [path for path in python if not path.startswith("tests/")], tree),
                  pool.submit(run_tool, ["ruff", "check", "--no-cache", f"--config={HERE / 'ruff.toml'}"], python),
                  pool.submit(run_tool, ["shellcheck", "--external-sources", "--source-path=SCRIPTDIR"], shell)]
        return [finding for task in tasks for finding in task.result()]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    mode = parser.add_mutually_exclusive_group(required=True)
    mode.add_argument("--list", action="store_true", help="print the files instead of checking them")
    mode.add_argument("--tree", type=Path, help='a build tree that is configured with the preset "clang-tidy"')
    parser.add_argument("--jobs", type=int, default=1, help="the number of tools that run at a time")
    arguments = parser.parse_args()

    try:
        files = {path: language for path in new_files.find(ROOT) if (language := new_files.language_of(ROOT / path))}
    except new_files.HistoryError as error:
        print(f"lint: {error}", file=sys.stderr)
        return 2
    if arguments.list:
        print(*files, sep="\n")
        return 0

    counts = Counter(files.values())
    print(f"lint: checking the new files: {counts[Language.CPP]} C++, {counts[Language.PYTHON]} Python, "
          f"{counts[Language.SHELL]} shell", flush=True)
    findings = check(files, arguments.tree.resolve(), arguments.jobs)
    for finding in findings:
        print(finding, end="\n\n")
    return 1 if findings else 0


if __name__ == "__main__":
    sys.exit(main())
