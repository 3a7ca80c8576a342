"""A typed interface to the scenario statements of GRAMMAR.md."""

from __future__ import annotations

import contextlib
import os
import select
import shlex
import sys
import uuid
from pathlib import Path
from typing import Any, Callable, Iterable, Iterator, Mapping, NamedTuple, NoReturn

from ._process import RESPONSE_TIMEOUT, QuorumscopeError, RunProcess

__tracebackhide__ = True  # pytest reports errors at the line of the test.

RECORDINGS = "quorumscope-failures"
WAIT_TIMEOUT = 30.0
RECONNECT_TIMEOUT = 10.0
MAX_FAILURE_LINES = 4
MAX_FAILURE_LINE_LENGTH = 200
POLL_INTERVAL = 0.02

EXPIRING_FAULTS = ("crash", "isolate", "pause")
LASTING_FAULTS = (*EXPIRING_FAULTS, "slow-response", "stale-read")
UNTIL_HEALED = "for 3600s"  # Without a duration, a fault would end by itself within seconds.
ANY_SESSION = "program#*"


def quote(text: str | bytes) -> str:
    data = text.encode(errors="replace") if isinstance(text, str) else text
    return '"%s"' % "".join(chr(byte) if 32 <= byte < 127 and byte not in b'"\\$' else "\\x%02x" % byte for byte in data)


def duration(seconds: float) -> str:
    return f"{round(seconds * 1e6)}us"


def node_list(servers: Iterable[int]) -> str:
    return ",".join(f"{server:d}" for server in servers)


def unsigned(session: int) -> int:
    """Client libraries report signed session IDs."""
    return session % 2**64


def request_pattern(request: str) -> str:
    operation, _, path = request.partition(" ")
    if not operation.isalpha() or not path.startswith("/"):
        raise ValueError(f"expected an operation and a path, such as 'create /jobs/*', found {request!r}")
    return f"{operation} {quote(path)}"


def _now() -> float:
    """Returns the seconds of a monotonic clock. A test can stop those of the `time` module, for example with freezegun."""
    return os.times().elapsed


def _pause() -> None:
    """Tests also replace time.sleep()."""
    select.select([], [], [], POLL_INTERVAL)


class Session(NamedTuple):
    """An open session on the cluster."""

    id: int
    """The session ID. In kazoo, this is `client.client_id[0]`."""
    client: str
    """The name for use in statements, such as `program#2`."""
    server: int | None
    """The server to which the client is connected, or None while it is disconnected."""


class ZooKeeperCluster:
    """A temporary local cluster, which stops at the latest when this process exits.

        with ZooKeeperCluster() as zookeeper:
            service = Service(zookeeper.hosts)
            zookeeper.expire_sessions()

    A fault method returns once the fault has taken effect. A client fault applies to all open sessions, or to the one
    whose ID is `session`. Methods raise QuorumscopeError if a fault would reach nobody or a wait times out.

    Servers are numbered from 1, and times are in seconds. Any thread can call the methods. Statements run one at a
    time, so a wait in one thread can delay the other threads. A forked child never stops its parent's cluster."""

    def __init__(self, servers: int = 3, *, observers: int = 0, protocol: str = "zab",
                 settings: Mapping[str, object] | None = None, apache: bool | str | os.PathLike[str] = False,
                 production_times: bool = False, listen: str | None = None, expects_client: bool = True,
                 failure_recording: str | os.PathLike[str] | None = None,
                 recording: str | os.PathLike[str] | None = None) -> None:
        """Starts the cluster, and returns once all servers are serving.

        :param servers: The number of voters.
        :param observers: The number of observers, which are numbered after the voters.
        :param protocol: "zab", "multipaxos" or "raft".
        :param settings: Additional entries for each server's zoo.cfg.
        :param apache: True to run Apache ZooKeeper, or the directory of its installation.
        :param production_times: True to use production timeouts instead of short ones.
        :param listen: The listen address for clients, such as "0.0.0.0" for a container. The default is 127.0.0.1.
        :param expects_client: False if the test may pass although no client connects.
        :param failure_recording: The file to write if the test fails. The default is a new file in quorumscope-failures.
        :param recording: A file for a recording that is written even if the test passes."""
        path = os.path.abspath(failure_recording or f"{RECORDINGS}/run-{uuid.uuid4().hex[:8]}.qsrec")
        options = [f"--servers={servers}", f"--observers={observers}", f"--protocol={protocol}", "--failure-recording", path]
        lines = [f"{key}={str(value).lower() if isinstance(value, bool) else value}" for key, value in (settings or {}).items()]
        if apache:
            options.append("--apache" if apache is True else f"--apache={os.fspath(apache)}")
        if listen:
            options.append(f"--listen={listen}")
        if recording:
            options += ["--recording", os.fspath(recording)]
        if production_times:
            options.append("--production-times")
        self.recording: Path | None = None
        """The recording that close() has kept, or None if the test has not failed."""
        self._has_failed = False
        self._frozen_clients: dict[int, str] = {}  # By session ID. A process stays frozen after its session has expired.
        self._may_have_pause = False  # inject() has armed or started a pause since the last heal().
        # Set in a run of the `fault_test` marker, which has reserved the only injected fault. It ends the run as not tested.
        self._skip_fault_run: Callable[[str], NoReturn] | None = None
        self._process = RunProcess(options, lines)
        try:
            self.hosts: str = self._process.exchange()["hosts"]
            """The connect string, which lists the servers in order."""
            if not expects_client:
                self._begin(expects_client)
        except BaseException:
            self.discard()
            raise

    @property
    def leader(self) -> int | None:
        """The leader, or None if no leader is serving."""
        leader: int | None = self._request("sessions")["leader"]
        return leader

    @property
    def sessions(self) -> list[Session]:
        """The open sessions, whichever process has opened them."""
        return [Session(int(entry["id"], 16), entry["client"], entry["server"])
                for entry in self._request("sessions")["sessions"]]

    def expire_sessions(self, session: int | None = None) -> None:
        """Expires sessions, which deletes their ephemeral znodes.

        Waits for up to 5 seconds until the clients have reconnected and found out, unless they are isolated."""
        self.wait_for_leader()
        # If the marker's fault has ended the sessions, the test's own assertions show whether the program recovers.
        self._apply("expire client {}", self._find_clients(session) if self._skip_fault_run else self._clients(session))
        self.wait_for_leader()  # This step also waits until the sessions have ended.
        while self._request("sessions")["hasUnnoticedExpiry"]:
            self._request("wait 10ms")

    def drop_connections(self, session: int | None = None) -> None:
        """Resets the connections of the connected clients. Their sessions survive."""
        self._apply("drop client {}", self._clients(session, connected=True))

    def drop_next_write_response(self, session: int | None = None) -> None:
        """Commits each connected client's next successful write, and closes the connection instead of responding.

        The client sees ConnectionLoss. The test fails unless each of the clients writes."""
        self._apply("drop response client {}", self._clients(session, connected=True))

    def isolate_clients(self, session: int | None = None) -> None:
        """Silently blocks the clients' traffic until heal(). If a session ends, the next new one inherits the fault."""
        self._apply("cut client {}", self._clients(session))

    def delay_clients(self, seconds: float, session: int | None = None) -> None:
        """Delays the clients' traffic until heal(). If a session ends, the next new one inherits the fault."""
        if seconds <= 0:
            raise ValueError("the delay must be positive; use heal() to remove a delay")
        self._apply("delay client {} " + duration(seconds), self._clients(session))

    def kill_client(self, session: int) -> None:
        """Kills the session's process and its children. The session remains until it expires.

        The test must have started the process. The test's own process and containers cannot be killed or frozen."""
        client, = self._clients(session)
        self._request(f"kill client {client}")

    def freeze_client(self, session: int) -> None:
        """Suspends the session's process and its children until thaw_client(), as a long garbage collection would."""
        client, = self._clients(session)
        self._request(f"freeze client {client}")
        self._frozen_clients[unsigned(session)] = client

    def thaw_client(self, session: int) -> None:
        """Resumes a process that was frozen or paused through this session, which may have expired since."""
        client = self._frozen_clients.pop(unsigned(session), None)
        if client is None:
            raise QuorumscopeError(f"session {unsigned(session):#x} was not frozen")
        self._request(f"thaw client {client}")

    def inject(self, fault: str, session: int | None = None, *, on: str | None = None, occurrence: int = 1,
               timeout: float = WAIT_TIMEOUT) -> None:
        """Injects a fault of `quorumscope fault-test`. Call heal() to end it, and before you inject the next one.

        "crash", "isolate" and "pause" hit every session of a process that the test has started, and wait until the
        given session has expired. Within the test's own process, only "isolate" is possible, and it hits one session.
        "stale-read" leaves the session alone on a follower that lags by a second. Clients may have to reconnect.

        With `on`, such as "create /jobs/*", this method returns at once, and the request triggers the fault. See
        wait_for_fault(). Without a session, the requests of all present and future sessions then count.
        "slow-response" holds the response to that request, and everything behind it."""
        if session is None and on is None:
            raise ValueError("a fault needs a session, or a request such as on='create /jobs/*'")
        if self._skip_fault_run:
            raise QuorumscopeError("a test with the fault_test marker cannot call inject(), because the marker injects")
        if fault == "stale-read" and self.hosts.count(",") < 2:
            raise QuorumscopeError("a stale read needs at least three servers")

        client = ANY_SESSION if session is None else self._clients(session)[0]
        connected_count = len(self._connected_sessions())
        trigger = "" if on is None else f"on {request_pattern(on)} occurrence={occurrence:d}"
        self._request(f"inject {fault} client {client} {trigger} {UNTIL_HEALED if fault in LASTING_FAULTS else ''}")
        if fault == "pause":
            self._may_have_pause = True
        if fault == "pause" and session is not None:
            self._frozen_clients[unsigned(session)] = client
        if on is not None or session is None:
            return

        self.wait_for_fault(timeout=timeout)
        if fault in EXPIRING_FAULTS:
            self.wait_for_expiry(session, timeout=timeout)
        if fault == "stale-read":
            self.wait_for_client(connected_count, timeout=timeout)

    def kill(self, *servers: int) -> None:
        """Crashes servers."""
        self._request(f"kill {node_list(servers)}")

    def kill_leader(self) -> int:
        """Waits for a leader, crashes it, and returns its number."""
        leader = self.wait_for_leader()
        self.kill(leader)
        return leader

    def stop(self, *servers: int) -> None:
        """Shuts servers down gracefully."""
        self._request(f"stop {node_list(servers)}")

    def restart(self, *servers: int) -> None:
        """Starts crashed or stopped servers from their data. wait_for_server() waits until they are serving."""
        self._request(f"restart {node_list(servers)}")

    def freeze(self, *servers: int) -> None:
        """Suspends servers without closing their connections, as a long garbage collection would."""
        self._request(f"freeze {node_list(servers)}")

    def thaw(self, *servers: int) -> None:
        """Resumes frozen servers."""
        self._request(f"thaw {node_list(servers)}")

    def partition(self, *servers: int) -> None:
        """Separates these servers from the others until heal(). Clients can still reach both sides."""
        others = [server for server in range(1, self.hosts.count(",") + 2) if server not in servers]
        if not servers or not others:
            raise ValueError("a partition needs at least one server on each side")
        self._request(f"cut {node_list(servers)}<->{node_list(others)}")

    def heal(self) -> None:
        """Ends all partitions, isolations and delays, and the fault of inject().

        This does not undo kill(), stop(), freeze() or freeze_client()."""
        self._request("heal all")
        self._request("sessions")  # This statement also waits until a paused process has been resumed.
        self._may_have_pause = False

    def wait_for_fault(self, *, timeout: float = WAIT_TIMEOUT) -> None:
        """Waits until a request has triggered the fault of inject(). This does not wait for the session to expire."""
        self._expect("injected", timeout)

    def wait_for_expiry(self, session: int, *, timeout: float = WAIT_TIMEOUT) -> None:
        """Waits until a session has ended. Its client may not know that yet."""
        deadline = _now() + timeout
        while any(each.id == unsigned(session) for each in self.sessions):
            if _now() >= deadline:
                raise QuorumscopeError(f"session {unsigned(session):#x} is still open after {timeout:g} s")
            _pause()

    def wait_for_client(self, count: int = 1, *, timeout: float = WAIT_TIMEOUT) -> list[Session]:
        """Waits until at least `count` sessions are connected, and returns the connected sessions."""
        deadline = _now() + timeout
        while len(connected := self._connected_sessions()) < count:
            if _now() >= deadline:
                raise QuorumscopeError(f"{len(connected)} of {count} clients are connected after {timeout:g} s")
            _pause()
        return connected

    def wait_for_leader(self, *, other_than: int | None = None, timeout: float = WAIT_TIMEOUT) -> int:
        """Waits until a leader is serving, and returns its number.

        A partitioned leader keeps serving until it times out. Use `other_than` to wait for its successor."""
        leader: int = self._expect("leader" if other_than is None else f"leader not {other_than:d}", timeout)["leader"]
        return leader

    def wait_for_server(self, server: int, *, timeout: float = WAIT_TIMEOUT) -> None:
        """Waits until a server is serving clients."""
        self._expect(f"present path=/ on {server:d}", timeout)

    def wait_for_znode(self, path: str, data: bytes | None = None, *, timeout: float = WAIT_TIMEOUT) -> None:
        """Waits until a znode exists on the leader, and has the data if that is given."""
        with_data = "" if data is None else " " + quote(b"data=" + data)
        self._expect(f"present {quote('path=' + path)}{with_data} on leader", timeout)

    def wait_for_no_znode(self, path: str, *, timeout: float = WAIT_TIMEOUT) -> None:
        """Waits until a znode does not exist on the leader."""
        self._expect(f"absent {quote('path=' + path)} on leader", timeout)

    def execute(self, statement: str, *block: str, timeout: float = RESPONSE_TIMEOUT) -> str:
        """Runs one scenario statement, such as "disk 2 full", and returns the text of the response.

        `block` holds the steps of an `on` statement. If the statement takes longer than `timeout`, the cluster stops."""
        lines = [line.strip() for line in (statement, *block)]
        for line in lines:
            if len(line.splitlines()) != 1 or line.startswith("#") or line == "quit":
                raise ValueError(f"expected one statement other than quit, found {line!r}")
        if block and not lines[0].startswith("on "):
            raise ValueError("only an `on` statement can have a block")
        return str(self._request("\n  ".join(lines), timeout)["text"])

    def audit(self) -> None:
        """Raises QuorumscopeError if no client has connected, a fault reached nobody, or an invariant was violated."""
        self._request("audit")

    def mark_failed(self, message: str) -> None:
        """Makes close() keep a recording, which shows the first lines of the message."""
        lines = [line[:MAX_FAILURE_LINE_LENGTH] for line in message.splitlines()[:MAX_FAILURE_LINES]]
        self._request("fail " + quote("\n".join(lines)))
        self._has_failed = True

    def close(self) -> None:
        """Stops the cluster, and keeps a recording if the test has failed. Further calls have no effect.

        Raises QuorumscopeError as audit() does. After mark_failed(), only a violated invariant is reported."""
        if self._process.is_inherited:
            return
        with self._process.lock:
            if self._process.is_stopped:
                return
            try:
                self._request("quit")
                verdict = self._process.exchange()
            finally:
                log = self._process.stop()
        self._check_verdict(verdict, log)

    def discard(self) -> None:
        """Stops the cluster without an audit or a recording."""
        self._process.stop()

    def __enter__(self) -> ZooKeeperCluster:
        return self

    def __exit__(self, kind: object, error: BaseException | None, traceback: object) -> None:
        if self._process.is_inherited:
            return
        try:
            if isinstance(error, Exception):
                with contextlib.suppress(QuorumscopeError):
                    self.mark_failed(f"{type(error).__name__}: {error}")
            if error is None or self._has_failed:
                self.close()
        finally:
            self.discard()
            if self.recording:
                print("To open the recording, run: quorumscope", shlex.quote(str(self.recording)), file=sys.stderr)

    def _begin(self, expects_client: bool) -> None:
        self._request("begin" if expects_client else "begin client=optional")

    def _resume_clients(self) -> None:
        """Call this before a test's teardown, which would hang if it waited for a frozen process to exit."""
        for session in list(self._frozen_clients):
            with contextlib.suppress(QuorumscopeError):  # The process may have been killed or resumed already.
                self.thaw_client(session)
        if self._may_have_pause:
            self.heal()

    def _check_verdict(self, verdict: Any, diagnostics: str) -> None:
        if verdict["recording"]:
            self.recording = Path(verdict["recording"])
        elif verdict["exitCode"] != 0:
            raise QuorumscopeError(f"{verdict['message']}\nThe recording could not be saved.\n{diagnostics}".strip())
        if verdict["exitCode"] != int(self._has_failed):
            error = QuorumscopeError(verdict["message"])
            error.verdict = verdict["kind"]
            raise error

    def _request(self, statement: str, timeout: float = RESPONSE_TIMEOUT) -> Any:
        response = self._process.exchange(statement, timeout)
        if not response["ok"]:
            raise QuorumscopeError(response["text"])
        return response

    def _expect(self, condition: str, timeout: float) -> Any:
        return self._request(f"expect {condition} within {duration(timeout)}", timeout + RESPONSE_TIMEOUT)

    def _connected_sessions(self) -> list[Session]:
        return [each for each in self.sessions if each.server is not None]

    def _apply(self, statement: str, clients: Iterable[str]) -> None:
        """Runs the statement for each client, with its name in place of {}."""
        for client in clients:
            for _ in self._attempts():
                response = self._process.exchange(statement.format(client))
                if response["ok"]:
                    break
            else:
                raise QuorumscopeError(response["text"])

    def _attempts(self) -> Iterator[None]:
        """Yields once. The marker's fault can take a client or the leader away for a while, so its runs try longer."""
        deadline = _now() + RECONNECT_TIMEOUT
        yield
        while self._skip_fault_run and _now() < deadline:
            _pause()
            yield

    def _find_clients(self, session: int | None, connected: bool = False) -> list[str]:
        """Returns the names of the clients that a fault applies to."""
        for _ in self._attempts():
            selected = [each for each in self.sessions if session is None or each.id == unsigned(session)]
            clients = [each.client for each in selected if each.server is not None or not connected]
            has_ended = session is not None and not selected
            if clients or has_ended:
                break
        return clients

    def _clients(self, session: int | None, connected: bool = False) -> list[str]:
        """Like _find_clients(), but fails if there is none."""
        if clients := self._find_clients(session, connected):
            return clients

        if not self._skip_fault_run:
            subject = "no session is" if session is None else f"session {unsigned(session):#x} is not"
            raise QuorumscopeError(f"the fault would reach nobody, because {subject} "
                                   f"{'connected' if connected else 'open'}; call wait_for_client() first")
        if session is not None and not self._find_clients(session):
            self._skip_fault_run(f"session {unsigned(session):#x} has ended before the test's own fault")
        raise QuorumscopeError(f"the client has not reconnected within {RECONNECT_TIMEOUT:g} s")
