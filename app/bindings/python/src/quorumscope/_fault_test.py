"""The `fault_test` marker. It lets `quorumscope fault-test` run pytest again for each fault, with only the marked test."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path
from typing import Any, Sequence

from ._programs import find_program

SESSION_TIMEOUT_MS = 4000


def marker_options(root: Path, *, faults: Sequence[str] = (), only: Sequence[str] = (), ignore: Sequence[str] = (),
                   accepted: str | os.PathLike[str] | None = None, max_runs: int | None = None, jobs: int | None = None,
                   timeout: float | None = None) -> list[str]:
    """Converts the arguments of the marker to options of the command."""
    def listed(values: Sequence[str]) -> Sequence[str]:
        return [values] if isinstance(values, str) else values

    values = [("faults", ",".join(listed(faults)) or None), ("accepted", accepted and root / accepted),
              ("max-runs", max_runs), ("jobs", jobs), ("timeout", timeout and f"{round(timeout * 1000)}ms"),
              *(("only", each) for each in listed(only)), *(("ignore", each) for each in listed(ignore))]
    return [f"--{name}={value}" for name, value in values if value is not None]


def run_fault_test(item: Any, options: Sequence[str], output: Path) -> subprocess.CompletedProcess[str]:
    """Runs the test under every fault, with the options of the current pytest command. Replaces the directory `output`."""
    config = item.config
    directory = config.invocation_params.dir
    file = os.path.relpath(getattr(item, "path", None) or item.fspath, directory)
    name = re.sub(r"@[^]]*$", "", item.nodeid.partition("::")[2])  # pytest-xdist appends the test's group.
    backward = [str(each) for each in reversed(config.invocation_params.args) if each != "--"]
    for path in config.option.file_or_dir:  # An earlier, equal argument is the value of an option.
        if path in backward:
            backward.remove(path)
    pytest = [sys.executable, "-m", "pytest", f"{file}::{name}", *reversed(backward)]
    if hasattr(config, "workerinput"):
        pytest.append("-n0")
    shutil.rmtree(output, ignore_errors=True)
    command = [find_program(), "fault-test", "--pytest", f"--owner={os.getpid()}", *options,
               "--output=" + os.path.relpath(output, directory), "--", *pytest]
    return subprocess.run(command, cwd=directory, stdin=subprocess.DEVNULL, capture_output=True, encoding="utf-8",
                          errors="replace", check=False)


def statements_of(scenario: str | None, prefix: str) -> list[str]:
    """Returns the lines of a finding's scenario that start with the prefix. The test itself replaces the other steps."""
    lines = Path(scenario).read_text(encoding="utf-8").splitlines() if scenario else []
    return [line for line in lines if line.startswith(prefix)]
