"""A cluster that several tests use one after another. RunningCluster.java is its counterpart."""

from __future__ import annotations

import contextlib
import os
from pathlib import Path
from typing import Any

from ._cluster import RECONNECT_TIMEOUT, WAIT_TIMEOUT, ZooKeeperCluster, quote
from ._process import QuorumscopeError

__tracebackhide__ = True


class SharedCluster(ZooKeeperCluster):
    def __init__(self, **arguments: Any) -> None:
        super().__init__(**arguments)
        self._shared_sessions: set[int] = set()
        self._had_faults = False

    def begin_test(self, expects_client: bool) -> None:
        """Waits until the cluster has recovered from the previous test, and starts a new audit."""
        self._expect("converged", WAIT_TIMEOUT)
        if self._had_faults:
            with contextlib.suppress(QuorumscopeError):  # The test may have stopped a shared client permanently.
                self.wait_for_client(len(self._shared_sessions), timeout=RECONNECT_TIMEOUT)
        self._expire_leftover_sessions()

        self.recording = None
        self._has_failed = False
        self._begin(expects_client)
        self.note_shared_sessions()

    def note_shared_sessions(self) -> None:
        """Declares that the clients that are connected now outlive the current test."""
        self._shared_sessions = {each.id for each in self._connected_sessions()}

    def end_test(self, recording: Path | None) -> None:
        """Removes the test's faults. Unless `recording` is None, also judges the test as close() does."""
        if self._process.is_stopped:
            return
        verdict = self._request("end " + quote(os.fsencode(recording)) if recording else "end")
        self._had_faults = bool(verdict["faults"])
        if recording:
            self._check_verdict(verdict, verdict["text"])

    def _expire_leftover_sessions(self) -> None:
        """The ephemeral znodes of a process that the previous test has killed would remain until its session timeout."""
        leftovers = [each for each in self.sessions if each.server is None and each.id not in self._shared_sessions]
        for session in leftovers:
            with contextlib.suppress(QuorumscopeError):  # The session may have just expired by itself.
                self._request(f"expire client {session.client}")
        if leftovers:
            self.wait_for_leader()  # This step also waits until the sessions have ended.
