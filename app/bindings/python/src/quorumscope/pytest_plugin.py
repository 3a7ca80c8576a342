"""The `zookeeper` fixture and its shared variants. They support pytest 6.0 and later.

The hooks stop the cluster, because a fixture cannot see whether the test or another fixture's teardown has failed."""

from __future__ import annotations

import argparse
import contextlib
import hashlib
import os
import re
import shlex
import sys
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Generator, Iterable, Iterator, NoReturn

import pytest

from ._cluster import RECORDINGS, ZooKeeperCluster
from ._fault_test import SESSION_TIMEOUT_MS, FaultRun, marker_options, run_fault_test, statements_of
from ._process import QuorumscopeError
from ._shared_cluster import SharedCluster

MAX_NAME_LENGTH = 100
SHARED_FIXTURES = {"class_zookeeper": pytest.Class, "module_zookeeper": pytest.Module}


@dataclass
class _Run:
    """The state of one test. It is stored in the attribute `_quorumscope` of the test item."""

    cluster: ZooKeeperCluster
    recording: Path
    problem: str = ""  # A failed audit that has not been reported yet.
    has_failed: bool = False
    is_exempt: bool = False  # The test was skipped or was expected to fail.
    has_findings: bool = False  # The test has failed only because of its fault test.
    pid: int = field(default_factory=os.getpid)


@dataclass
class _State:
    """The state of one pytest session. It is stored in the attribute `_quorumscope` of the configuration."""

    item: pytest.Item | None = None  # The latest test.
    shared: dict[str, SharedCluster] = field(default_factory=dict)  # The running clusters, by fixture name.
    recordings: dict[str, set[str]] = field(default_factory=dict)  # The files of all failed attempts, by test ID.


def pytest_addoption(parser: pytest.Parser) -> None:
    group = parser.getgroup("quorumscope", "the zookeeper fixture")
    group.addoption("--zookeeper-servers", type=int, default=3, metavar="N", help="Number of voters (default: 3).")
    group.addoption("--zookeeper-set", action="append", default=[], metavar="KEY=VALUE",
                    help="Add a setting to each server's zoo.cfg. May be repeated.")
    group.addoption("--zookeeper-apache", action="store_true",
                    help="Run Apache ZooKeeper, from $ZOOKEEPER_HOME or Debian's package.")
    group.addoption("--zookeeper-listen", metavar="ADDRESS",
                    help="Listen address for clients, such as 0.0.0.0 for a container (default: 127.0.0.1).")
    group.addoption("--zookeeper-recordings", default=RECORDINGS, metavar="DIR",
                    help=f"Directory for the recordings of failed tests, relative to rootdir (default: {RECORDINGS}).")
    group.addoption("--zookeeper-accept", action="store_true",
                    help="Add the findings of each fault_test marker to its file of accepted findings.")
    group.addoption("--zookeeper-scenario", type=os.path.abspath, metavar="FILE",
                    help="Reproduce the finding of a fault_test marker.")
    group.addoption("--zookeeper-recording", help=argparse.SUPPRESS)  # Set in each run of a fault test.


@pytest.hookimpl(tryfirst=True)
def pytest_configure(config: Any) -> None:
    config._quorumscope = _State()
    if config.option.zookeeper_scenario:
        config.pluginmanager.register(FaultRun(config))
    config.addinivalue_line("markers", "fault_test(faults=[], only=[], ignore=[], accepted=None, max_runs=1000, "
                                       "max_time=None, jobs=None, timeout=None): also run the test with every fault at "
                                       "every request.")
    config.addinivalue_line("markers", "zookeeper(servers=3, observers=0, protocol='zab', settings={}, apache=False, "
                                       "production_times=False, listen=None, expects_client=True): configure the "
                                       "cluster of the zookeeper fixture.")
    for setting in config.option.zookeeper_set:
        if "=" not in setting:
            raise pytest.UsageError(f"--zookeeper-set: expected KEY=VALUE, found {setting!r}")


@pytest.fixture
def zookeeper(request: pytest.FixtureRequest) -> ZooKeeperCluster:
    """A new ZooKeeper-compatible cluster for this test. See help(quorumscope.ZooKeeperCluster) for the faults.

    If the test depends on a shared cluster, such as class_zookeeper, this is that cluster.
    The test fails if no client connects, a fault reaches nobody, or the servers violate an invariant."""
    __tracebackhide__ = True
    item = request.node
    if not _run_of(item):
        recording = _new_recording_path(item)
        cluster = ZooKeeperCluster(failure_recording=recording, expects_client=_expects_client(item), **_cluster_arguments(item))
        _attach(item, cluster, recording)
    run: _Run = item._quorumscope
    return run.cluster


@pytest.fixture(scope="class")
def class_zookeeper(request: pytest.FixtureRequest) -> Iterator[ZooKeeperCluster]:
    """A cluster that the tests of a class share. Each test has its own audit, and its faults end with it."""
    yield from _share(request)


@pytest.fixture(scope="module")
def module_zookeeper(request: pytest.FixtureRequest) -> Iterator[ZooKeeperCluster]:
    """A cluster that the tests of a module share. Each test has its own audit, and its faults end with it."""
    yield from _share(request)


def _share(request: Any) -> Iterator[ZooKeeperCluster]:
    __tracebackhide__ = True
    state = request.config._quorumscope
    cluster = state.shared[request.fixturename] = SharedCluster(**_cluster_arguments(request.node))
    try:
        _join(state.item, cluster)
        yield cluster
    finally:
        state.shared.pop(request.fixturename, None)
        run = _run_of(state.item)
        if not run or run.cluster is not cluster:  # Otherwise, the test still needs its verdict.
            cluster.discard()


def _join(item: Any, cluster: SharedCluster) -> None:
    __tracebackhide__ = True
    cluster.begin_test(_expects_client(item))
    _attach(item, cluster, _new_recording_path(item))


def _attach(item: Any, cluster: ZooKeeperCluster, recording: Path) -> None:
    item._quorumscope = _Run(cluster, recording)
    cluster._skip_fault_run = pytest.skip if item.config.option.zookeeper_scenario else None
    for statement in statements_of(item.config.option.zookeeper_scenario, "inject "):
        cluster.execute(statement)


def _cluster_arguments(node: Any) -> dict[str, Any]:
    """Combines pytest's options with the markers of a test, a class or a module."""
    __tracebackhide__ = True
    option = node.config.option
    arguments = {"servers": option.zookeeper_servers, "apache": option.zookeeper_apache,
                 "listen": option.zookeeper_listen, "recording": option.zookeeper_recording,
                 "settings": dict(setting.split("=", 1) for setting in option.zookeeper_set)}
    for marker in reversed(list(node.iter_markers("zookeeper"))):
        if marker.args:
            raise TypeError("the zookeeper marker takes only keyword arguments, such as servers=5")
        arguments.update(marker.kwargs, settings={**arguments["settings"], **marker.kwargs.get("settings", {})})
    arguments.pop("expects_client", None)  # Each test on a shared cluster has its own value.

    if option.zookeeper_scenario:
        arguments["settings"] = {"syncLimit": 20, "maxSessionTimeout": SESSION_TIMEOUT_MS, **arguments["settings"]}
    return arguments


def _expects_client(item: pytest.Item) -> bool:
    values = (each.kwargs["expects_client"] for each in item.iter_markers("zookeeper") if "expects_client" in each.kwargs)
    return bool(next(values, True))


def pytest_runtest_setup(item: Any) -> None:
    """Runs before the fixtures, which would take the files and ports that the runs of a fault test need."""
    state = item.config._quorumscope
    state.item = item
    shared_name = _shared_fixture_of(item)

    marker = item.get_closest_marker("fault_test")
    if marker and not item.config.option.zookeeper_scenario and not item.config.getoption("setuponly", False):
        if not shared_name and "zookeeper" not in item.fixturenames:
            pytest.fail("the fault_test marker requires the zookeeper fixture", pytrace=False)
        if not hasattr(item, "_quorumscope_findings"):  # A plugin that repeats a failed test gets the same findings.
            _add_fault_test(item, marker)

    if shared_name in state.shared:
        _join(item, state.shared[shared_name])


def _shared_fixture_of(item: Any) -> str | None:
    """Returns the name of the shared cluster that the test depends on, or None if there is none."""
    names = [name for name in SHARED_FIXTURES if name in getattr(item, "fixturenames", ())]
    if not names:
        return None
    if len(names) > 1:
        pytest.fail(f"a test can use only one cluster, but this one depends on {' and '.join(names)}", pytrace=False)

    owner = item.getparent(SHARED_FIXTURES[names[0]]) or item
    if _cluster_arguments(item) != _cluster_arguments(owner):
        pytest.fail(f"this zookeeper marker cannot configure {names[0]}; move the marker to {owner.name}", pytrace=False)
    return names[0]


@pytest.hookimpl(hookwrapper=True)
def pytest_fixture_setup(fixturedef: Any, request: Any) -> Generator[None, Any, None]:
    yield
    run = _run_of(request.config._quorumscope.item)
    if run and isinstance(run.cluster, SharedCluster) and fixturedef.scope != "function":
        with contextlib.suppress(QuorumscopeError):  # The audit reports a cluster that has stopped.
            run.cluster.note_shared_sessions()


def _add_fault_test(item: Any, marker: Any) -> None:
    """Runs the fault test now, and makes the test report its result."""
    options = marker_options(_root(item.config), *marker.args, **marker.kwargs)
    if item.config.option.zookeeper_accept and marker.kwargs.get("accepted"):
        options.append("--accept")
    if listen := _cluster_arguments(item)["listen"]:
        options.append(f"--listen={listen}")
    with _paused_timeout(item):
        done = run_fault_test(item, options, _recording_stem(item))

    report = done.stdout + (done.stderr if done.returncode != 1 else "")
    item._quorumscope_findings = pytest.fail.Exception(report, pytrace=False) if done.returncode != 0 else None
    run_test = type(item).runtest

    def run_and_report() -> None:  # A failure during the setup would count as an error, and not as a failed test.
        run_test(item)  # If the test skips or fails without faults, that is the better explanation.
        if item._quorumscope_findings:
            raise item._quorumscope_findings
        item.add_report_section("call", "fault test", done.stdout)

    item.runtest = run_and_report


@pytest.hookimpl(optionalhook=True, tryfirst=True)
def pytest_timeout_set_timer(item: Any, settings: Any) -> None:
    item._quorumscope_timeout = settings


@contextlib.contextmanager
def _paused_timeout(item: Any) -> Iterator[None]:
    """The limit of pytest-timeout applies to each run of a fault test, and not to their sum."""
    settings = getattr(item, "_quorumscope_timeout", None)
    if settings:
        item.config.hook.pytest_timeout_cancel_timer(item=item)
    yield
    if settings:
        item.config.hook.pytest_timeout_set_timer(item=item, settings=settings)


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_call(item: pytest.Item) -> Generator[None, Any, None]:
    outcome = yield
    run = _run_of(item)
    if run and run.pid == os.getpid() and not outcome.excinfo and not item.config.option.zookeeper_recording:
        try:
            run.cluster.audit()
        except QuorumscopeError as error:
            run.problem = str(error)


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_teardown(item: pytest.Item) -> None:
    if run := _run_of(item):
        with contextlib.suppress(QuorumscopeError):  # The verdict reports a cluster that has stopped.
            run.cluster._resume_clients()


# As the outermost wrapper, this hook sees the report after pytest has applied xfail.
@pytest.hookimpl(hookwrapper=True, tryfirst=True)
def pytest_runtest_makereport(item: Any, call: Any) -> Generator[None, Any, None]:
    if (run := _run_of(item)) and run.pid != os.getpid():
        _exit_forked_child(call.excinfo)
    report = (yield).get_result()
    if run:
        _judge(item, run, call, report)
    if call.when == "teardown" and (kept := item.config._quorumscope.recordings.get(item.nodeid)):
        report.quorumscope_recordings = sorted(kept)  # pytest-xdist forwards additional attributes.


def _judge(item: Any, run: _Run, call: Any, report: Any) -> None:
    if call.excinfo and call.excinfo.value is getattr(item, "_quorumscope_findings", None):
        run.has_findings = True
    if run.has_findings:  # The findings have recordings of their own.
        if call.when == "teardown":
            with contextlib.suppress(QuorumscopeError):
                _finish(item, run, needs_verdict=False)
            _keep(item, _recording_stem(item).rglob("*.qsrec"))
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
        _finish(item, run, needs_verdict=run.has_failed or not run.is_exempt)
    except QuorumscopeError as error:
        # A fault test must tell a fault that was not reached from a test that fails without one.
        is_judged_elsewhere = item.config.option.zookeeper_recording and error.verdict == "fault-missed"
        if not report.failed and not is_judged_elsewhere:
            _fail_report(item, call, report, str(error))
    if run.cluster.recording:
        _keep(item, [run.cluster.recording])


def _finish(item: pytest.Item, run: _Run, needs_verdict: bool) -> None:
    try:
        if isinstance(run.cluster, SharedCluster):
            run.cluster.end_test(run.recording if needs_verdict else None)
        elif needs_verdict:
            run.cluster.close()
    finally:
        _detach(item)


def _exit_forked_child(excinfo: Any) -> NoReturn:
    """pytest catches sys.exit(), so a child would go on to tear down its parent's fixtures and run the remaining tests."""
    error = excinfo.value if excinfo else SystemExit()
    code = error.code if isinstance(error, SystemExit) else excinfo.getrepr(style="native")
    if code is not None and not isinstance(code, int):
        print(code, file=sys.stderr)
        code = 1
    sys.stdout.flush()
    sys.stderr.flush()
    os._exit(code or 0)


@pytest.hookimpl(trylast=True)
def pytest_sessionfinish(session: Any) -> None:
    # An interrupted test has no teardown report.
    state = session.config._quorumscope
    if state.item:
        _detach(state.item)
    for cluster in state.shared.values():
        cluster.discard()


def pytest_terminal_summary(terminalreporter: Any, config: pytest.Config) -> None:
    # pytest hides the output of a test that has passed, but the last line says how much its fault test has proven.
    passed = [(report.nodeid, text) for report in terminalreporter.stats.get("passed", [])
              for title, text in report.sections if title == "Captured fault test call"]
    if passed:
        terminalreporter.section("passed fault tests")
    for test, text in passed:
        terminalreporter.line(f"{test}: {text.splitlines()[-1]}")

    paths = {path for reports in terminalreporter.stats.values() for report in reports
             for path in getattr(report, "quorumscope_recordings", [])}
    if paths:
        terminalreporter.section("recordings of failed tests")
    for path in sorted(paths):
        terminalreporter.line(_open_command(config, Path(path)))


def _run_of(item: pytest.Item | None) -> _Run | None:
    return getattr(item, "_quorumscope", None)


def _detach(item: Any) -> None:
    """Also stops the test's cluster, unless later tests share it."""
    run = vars(item).pop("_quorumscope", None)
    if run and run.cluster not in item.config._quorumscope.shared.values():
        run.cluster.discard()


def _keep(item: Any, recordings: Iterable[Path]) -> None:
    item.config._quorumscope.recordings.setdefault(item.nodeid, set()).update(map(str, recordings))


def _root(config: Any) -> Path:
    return Path(getattr(config, "rootpath", None) or config.rootdir)


def _recording_stem(item: Any) -> Path:
    """The hash distinguishes tests whose IDs differ only in the characters that the name leaves out."""
    name = re.sub(r"\W+", "-", item.name, flags=re.ASCII)[:MAX_NAME_LENGTH].strip("-")
    digest = hashlib.sha256(os.fsencode(item.nodeid)).hexdigest()[:8]
    return Path(_root(item.config), item.config.option.zookeeper_recordings, f"{name}-{digest}")


def _new_recording_path(item: Any) -> Path:
    """Deletes the recordings of earlier pytest sessions, but not those of failed attempts in this one."""
    stem = _recording_stem(item)
    failed_attempts = len(item.config._quorumscope.recordings.get(item.nodeid, ()))
    if failed_attempts:
        return Path(f"{stem}-{failed_attempts + 1}.qsrec")

    for stale in stem.parent.glob(stem.name + "*.qsrec"):
        stale.unlink(missing_ok=True)
    return Path(f"{stem}.qsrec")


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
