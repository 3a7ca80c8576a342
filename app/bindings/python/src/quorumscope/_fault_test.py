"""The `fault_test` marker. It lets `quorumscope fault-test` run pytest again for each fault, with only the marked test."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path
from typing import Any, Sequence

import pytest

from ._programs import find_program

SESSION_TIMEOUT_MS = 4000
EXIT_SKIPPED = 77  # fault_trial.cpp has the same number.

# Each run of a fault test gets the options of the pytest that has started it, wherever these come from. The options
# below would overwrite the reports of that pytest, select other tests, or wait for the user.
NEUTRAL_OPTIONS: dict[str, object] = {
    "xmlpath": None, "pastebin": None, "color": "no", "usepdb": False, "trace": False,  # pytest
    "lf": False, "cacheclear": False, "stepwise": False, "stepwise_skip": False,  # pytest's cache
    "dist": "no", "tx": [], "numprocesses": 0,  # pytest-xdist
    "htmlpath": None, "json_report": False, "report_log": None, "allure_report_dir": None,  # other reports
}


class FaultRun:
    """The plugin of a pytest process that runs a test under one fault."""

    def __init__(self, config: Any) -> None:
        self._has_passed = False
        # A path in addopts would add other tests.
        config.args[:] = [each for each in config.args if each in config.invocation_params.args] or config.args
        if not config.option.zookeeper_recording:  # The user is reproducing a finding.
            return
        directory = os.path.dirname(config.option.zookeeper_recording)
        vars(config.option).update(NEUTRAL_OPTIONS, basetemp=directory + "/tmp", log_file=os.devnull,
                                   zookeeper_recordings=directory)

    @pytest.hookimpl(tryfirst=True)
    def pytest_sessionstart(self, session: pytest.Session) -> None:
        """Keeps the outcome under a fault out of the cache that --last-failed reads."""
        plugins = session.config.pluginmanager
        if plugins.has_plugin("lfplugin"):
            plugins.unregister(name="lfplugin")

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_protocol(self, item: pytest.Item, nextitem: pytest.Item | None) -> Any:
        """Bypasses every plugin that would repeat a failed test, and so hide the failure."""
        runner: Any = item.config.pluginmanager.get_plugin("runner")
        return runner.pytest_runtest_protocol(item=item, nextitem=nextitem)

    def pytest_runtest_logreport(self, report: Any) -> None:
        if report.when == "call" or report.skipped:
            self._has_passed = report.passed

    def pytest_sessionfinish(self, session: pytest.Session) -> None:
        """pytest also exits with 0 after a skip or an expected failure, which proves nothing about the fault."""
        if session.exitstatus == 0 and not self._has_passed and session.config.option.zookeeper_recording:
            session.exitstatus = EXIT_SKIPPED


def marker_options(root: Path, *, faults: Sequence[str] = (), only: Sequence[str] = (), ignore: Sequence[str] = (),
                   accepted: str | os.PathLike[str] | None = None, max_runs: int | None = None, jobs: int | None = None,
                   timeout: float | None = None, max_time: float | None = None) -> list[str]:
    """Converts the arguments of the marker to options of the command."""
    def listed(values: Sequence[str]) -> Sequence[str]:
        return [values] if isinstance(values, str) else values

    def milliseconds(seconds: float | None) -> str | None:
        return None if seconds is None else f"{round(seconds * 1000)}ms"

    values = [("faults", ",".join(listed(faults)) or None), ("accepted", accepted and root / accepted),
              ("max-runs", max_runs), ("jobs", jobs), ("timeout", milliseconds(timeout)), ("max-time", milliseconds(max_time)),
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
    program = [sys.executable, "-m", "pytest", f"{file}::{name}", *reversed(backward)]
    if hasattr(config, "workerinput"):
        program.append("-n0")

    # pytest-cov starts before any option can be changed, and its variables make it measure every child process.
    if config.pluginmanager.has_plugin("_cov"):
        program.append("--no-cov")
    environment = {name: value for name, value in os.environ.items() if not name.startswith("COV_CORE_")}

    shutil.rmtree(output, ignore_errors=True)
    command = [find_program(), "fault-test", "--pytest", f"--owner={os.getpid()}", *options,
               "--failure-files=" + os.path.relpath(output, directory), "--", *program]
    return subprocess.run(command, cwd=directory, env=environment, stdin=subprocess.DEVNULL, capture_output=True,
                          encoding="utf-8", errors="replace", check=False)


def statements_of(scenario: str | None, prefix: str) -> list[str]:
    """Returns the lines of a finding's scenario that start with the prefix. The test itself replaces the other steps."""
    lines = Path(scenario).read_text(encoding="utf-8").splitlines() if scenario else []
    return [line for line in lines if line.startswith(prefix)]
