"""The `zookeeper` fixture. It supports pytest 6.0 and later.

The hooks stop the cluster, because a fixture cannot see whether the test or another fixture's teardown has failed."""

from __future__ import annotations

import argparse
import contextlib
import hashlib
import os
import re
import shlex
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Generator

import pytest

from ._cluster import RECORDINGS, ZooKeeperCluster
from ._fault_test import SESSION_TIMEOUT_MS, marker_options, run_fault_test, statements_of
from ._process import QuorumscopeError

MAX_NAME_LENGTH = 100


@dataclass
class _Run:
    """The state of one test. It is stored in the attribute `_quorumscope` of the test item."""

    cluster: ZooKeeperCluster
    recording: Path
    problem: str = ""  # A failed audit that has not been reported yet.
    has_failed: bool = False
    is_exempt: bool = False  # The test was skipped or was expected to fail.


def pytest_addoption(parser: pytest.Parser) -> None:
    group = parser.getgroup("quorumscope", "the zookeeper fixture")
    group.addoption("--zookeeper-servers", type=int, default=3, metavar="N", help="Number of voters (default: 3).")
    group.addoption("--zookeeper-set", action="append", default=[], metavar="KEY=VALUE",
                    help="Add a setting to each server's zoo.cfg. May be repeated.")
    group.addoption("--zookeeper-apache", action="store_true",
                    help="Run Apache ZooKeeper, from $ZOOKEEPER_HOME or Debian's package.")
    group.addoption("--zookeeper-recordings", default=RECORDINGS, metavar="DIR",
                    help=f"Directory for the recordings of failed tests, relative to rootdir (default: {RECORDINGS}).")
    group.addoption("--zookeeper-accept", action="store_true",
                    help="Add the findings of each fault_test marker to its file of accepted findings.")
    group.addoption("--zookeeper-scenario", type=os.path.abspath, metavar="FILE",
                    help="Reproduce the finding of a fault_test marker.")
    group.addoption("--zookeeper-trace", help=argparse.SUPPRESS)  # Set in each run of a fault test.


@pytest.hookimpl(tryfirst=True)
def pytest_configure(config: pytest.Config) -> None:
    if config.option.zookeeper_trace:  # This run must not touch the files of the pytest that has started it.
        directory = os.path.dirname(config.option.zookeeper_trace)
        vars(config.option).update(xmlpath=None, basetemp=directory + "/tmp", zookeeper_recordings=directory, color="no")
    config.addinivalue_line("markers", "fault_test(faults=[], only=[], ignore=[], accepted=None, max_runs=1000, "
                                       "jobs=None, timeout=None): also run the test with every fault at every request.")
    config.addinivalue_line("markers", "zookeeper(servers=3, observers=0, protocol='zab', settings={}, apache=False, "
                                       "production_times=False): configure the cluster of the zookeeper fixture.")
    for setting in config.option.zookeeper_set:
        if "=" not in setting:
            raise pytest.UsageError(f"--zookeeper-set: expected KEY=VALUE, found {setting!r}")


@pytest.fixture
def zookeeper(request: pytest.FixtureRequest) -> ZooKeeperCluster:
    """A new ZooKeeper-compatible cluster for this test. See help(quorumscope.ZooKeeperCluster) for the faults.

    The test fails if no client connects, a fault reaches nobody, or the servers violate an invariant."""
    __tracebackhide__ = True
    option = request.config.option
    arguments = {"servers": option.zookeeper_servers, "apache": option.zookeeper_apache,
                 "settings": dict(setting.split("=", 1) for setting in option.zookeeper_set)}
    for marker in reversed(list(request.node.iter_markers("zookeeper"))):
        if marker.args:
            raise TypeError("the zookeeper marker takes only keyword arguments, such as servers=5")
        arguments.update(marker.kwargs, settings={**arguments["settings"], **marker.kwargs.get("settings", {})})
    recording = _recording_path(request.node)
    recording.unlink(missing_ok=True)
    if option.zookeeper_scenario:
        arguments["settings"] = {"syncLimit": 20, **arguments["settings"], "maxSessionTimeout": SESSION_TIMEOUT_MS}
    cluster = ZooKeeperCluster(recording=recording, trace=option.zookeeper_trace, **arguments)
    request.node._quorumscope = _Run(cluster, recording)
    for statement in statements_of(option.zookeeper_scenario, "inject "):
        cluster.execute(statement)
    return cluster


def pytest_runtest_setup(item: Any) -> None:
    """Runs a fault test before the test's own fixtures have taken their files and ports."""
    marker = item.get_closest_marker("fault_test")
    if not marker or item.config.option.zookeeper_scenario or item.config.getoption("setuponly", False):
        return
    if "zookeeper" not in item.fixturenames:
        pytest.fail("the fault_test marker requires the zookeeper fixture", pytrace=False)
    options = marker_options(_root(item.config), *marker.args, **marker.kwargs)
    if item.config.option.zookeeper_accept and marker.kwargs.get("accepted"):
        options.append("--accept")
    done = run_fault_test(item, options, _recording_path(item).with_suffix(""))
    run_test = type(item).runtest

    def run_and_report() -> None:  # A failure during the setup would count as an error, and not as a failed test.
        __tracebackhide__ = True
        run_test(item)  # If the test skips or fails without faults, that is the better explanation.
        item._quorumscope_has_findings = done.returncode != 0
        if done.returncode != 0:
            pytest.fail(done.stdout + (done.stderr if done.returncode != 1 else ""), pytrace=False)
        item.add_report_section("call", "fault test", done.stdout)

    item.runtest = run_and_report


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_call(item: pytest.Item) -> Generator[None, Any, None]:
    outcome = yield
    run = getattr(item, "_quorumscope", None)
    if run and not outcome.excinfo:
        try:
            run.cluster.audit()
        except QuorumscopeError as error:
            run.problem = str(error)


# As the outermost wrapper, this hook sees the report after pytest has applied xfail.
@pytest.hookimpl(hookwrapper=True, tryfirst=True)
def pytest_runtest_makereport(item: Any, call: Any) -> Generator[None, Any, None]:
    report = (yield).get_result()
    run = getattr(item, "_quorumscope", None)
    if not run:
        return
    if getattr(item, "_quorumscope_has_findings", False):  # The findings have recordings of their own.
        if call.when == "teardown":
            _discard(item)
            report.quorumscope_recordings = [str(each) for each in run.recording.with_suffix("").rglob("*.qsrec")]
        return
    if call.when == "teardown" and not run.has_failed:
        try:
            for statement in statements_of(item.config.option.zookeeper_scenario, "expect final "):
                run.cluster.execute(statement)
        except QuorumscopeError as error:
            run.problem = str(error)
    if call.when != "teardown":
        run.is_exempt = report.skipped or hasattr(report, "wasxfail") or item.config.getoption("setuponly", False)
    if run.problem and report.passed and not run.is_exempt:
        _fail_report(item, call, report, run.problem)
    run.problem = ""
    if report.failed and not run.has_failed:
        run.has_failed = True
        with contextlib.suppress(QuorumscopeError):  # The cluster may be the cause of the failure.
            run.cluster.mark_failed(_describe_failure(item, call, report))
            if hasattr(report.longrepr, "addsection"):
                report.longrepr.addsection("To open the recording, run", _open_command(item.config, run.recording))
    if call.when != "teardown":
        return
    try:
        if run.has_failed or not run.is_exempt:
            run.cluster.close()
    except QuorumscopeError as error:
        if not report.failed:
            _fail_report(item, call, report, str(error))
    finally:
        _discard(item)
    if run.cluster.recording:
        report.quorumscope_recordings = [str(run.cluster.recording)]  # pytest-xdist forwards additional attributes.


@pytest.hookimpl(trylast=True)
def pytest_sessionfinish(session: pytest.Session) -> None:
    # An interrupted test has no teardown report.
    for item in getattr(session, "items", []):
        _discard(item)


def pytest_terminal_summary(terminalreporter: Any, config: pytest.Config) -> None:
    paths = {path for reports in terminalreporter.stats.values() for report in reports
             for path in getattr(report, "quorumscope_recordings", [])}
    if paths:
        terminalreporter.section("recordings of failed tests")
    for path in sorted(paths):
        terminalreporter.line(_open_command(config, Path(path)))


def _discard(item: pytest.Item) -> None:
    if run := vars(item).pop("_quorumscope", None):
        run.cluster.discard()


def _root(config: Any) -> Path:
    return Path(getattr(config, "rootpath", None) or config.rootdir)


def _recording_path(item: Any) -> Path:
    """The hash distinguishes tests whose IDs differ only in the characters that the name leaves out."""
    name = re.sub(r"\W+", "-", item.name, flags=re.ASCII)[:MAX_NAME_LENGTH].strip("-")
    digest = hashlib.sha256(os.fsencode(item.nodeid)).hexdigest()[:8]
    return Path(_root(item.config), item.config.option.zookeeper_recordings, f"{name}-{digest}.qsrec")


def _open_command(config: pytest.Config, recording: Path) -> str:
    """A relative path also works on another machine, after the recordings have been downloaded from CI."""
    with contextlib.suppress(ValueError):
        recording = recording.relative_to(config.invocation_params.dir)
    return "quorumscope " + shlex.quote(str(recording))


def _fail_report(item: pytest.Item, call: Any, report: Any, message: str) -> None:
    call.excinfo = call.from_call(lambda: pytest.fail(message, pytrace=False), call.when).excinfo
    report.outcome = "failed"
    report.longrepr = item.repr_failure(call.excinfo)


def _describe_failure(item: pytest.Item, call: Any, report: Any) -> str:
    if not call.excinfo:
        return f"{item.nodeid}\n{report.longrepr}"
    file, line, name = item.location
    for entry in call.excinfo.traceback:
        if str(entry.path).endswith(os.sep + file):
            line = entry.lineno
    return f"{name} ({file}:{(line or 0) + 1})\n{call.excinfo.typename}: {call.excinfo.value}"
