"""Exchanges statements and JSON responses with `quorumscope run - --json`."""

from __future__ import annotations

import contextlib
import json
import os
import socket
import subprocess
import tempfile
import threading
from typing import Any, Sequence

from ._programs import find_program

# In seconds. These limits only guard against a program that has stopped responding.
RESPONSE_TIMEOUT = 120.0
EXIT_TIMEOUT = 10.0
MAX_LOG_BYTES = 4000


class QuorumscopeError(Exception):
    """The cluster could not start, a statement failed, or the test did not pass the audit."""

    __module__ = "quorumscope"  # Tracebacks show the public name.
    verdict = ""
    """If the test did not pass the audit at its end, the kind of the verdict, such as "fault-missed"."""


class RunProcess:
    def __init__(self, options: Sequence[str], settings: Sequence[str]) -> None:
        for setting in settings:
            if "\n" in setting:
                raise ValueError(f"the setting {setting.partition('=')[0]!r} contains a line break")
        self.lock = threading.RLock()
        self.is_stopped = False
        self._owner = os.getpid()
        self._buffer = b""
        self._pending = 0  # The number of responses that have not been read.
        self._log = tempfile.TemporaryFile()
        # Unlike a pipe, a socket has timeouts, and can be shut down although a forked process has inherited it.
        self._socket, peer = socket.socketpair()
        command = [find_program(), "run", "-", "--json", "--owner", str(self._owner), *options]
        if settings:
            command.append("--set=-")  # Every user can read a command line, and a setting may be secret.
        try:
            with peer:
                os.set_blocking(peer.fileno(), True)
                self._process = subprocess.Popen(command, stdin=peer.fileno(), stdout=peer.fileno(), stderr=self._log)
        except OSError as error:
            self._socket.close()
            self._log.close()
            raise QuorumscopeError(f"cannot run {command[0]}: {error.strerror}; install the wheel, or set "
                                   "QUORUMSCOPE_PROGRAM to the path of quorumscope") from None
        if settings:
            # If the program has exited, the first exchange() reports why.
            with contextlib.suppress(OSError):
                self._socket.sendall(("\n".join(settings) + "\n\n").encode())  # The empty line ends the settings.

    @property
    def is_inherited(self) -> bool:
        """True in a forked child of the process that has started the program."""
        return os.getpid() != self._owner

    def exchange(self, text: str = "", timeout: float = RESPONSE_TIMEOUT) -> Any:
        """Sends a statement, if one is given, and returns the next JSON object."""
        __tracebackhide__ = True
        # The empty line ends an `on` block.
        data = (text + "\n\n").encode()
        with self.lock:
            if self.is_stopped:
                raise QuorumscopeError("the cluster has stopped")
            self._socket.settimeout(timeout)
            try:
                self._pending += 1
                if text:
                    self._socket.sendall(data)
                # A signal handler may have interrupted earlier calls. Their responses arrive first.
                while self._pending:
                    line = self._read_line()
                    self._pending -= 1
                return json.loads(line)
            except socket.timeout:
                problem = f"did not respond within {timeout:g} s"
            except (ConnectionError, EOFError):
                problem = "exited unexpectedly"
            except json.JSONDecodeError as error:
                problem = f"printed {error.doc!r} instead of JSON"
            log = self.stop()
            raise QuorumscopeError(f"quorumscope {problem} (exit code {self._process.returncode})\n{log}".strip())

    def _read_line(self) -> str:
        while b"\n" not in self._buffer:
            chunk = self._socket.recv(65536)
            if not chunk:
                raise EOFError
            self._buffer += chunk
        line, self._buffer = self._buffer.split(b"\n", 1)
        return line.decode(errors="replace")

    def stop(self) -> str:
        """Stops the program and its servers. The first call returns the end of the program's diagnostics."""
        if self.is_inherited:
            return ""
        with self.lock:
            if self.is_stopped:
                return ""
            self.is_stopped = True
            with self._socket, self._log:
                with contextlib.suppress(OSError):
                    self._socket.shutdown(socket.SHUT_WR)
                try:
                    # The program does not notice the end of its input while it runs a statement.
                    with contextlib.suppress(subprocess.TimeoutExpired):
                        self._process.wait(0.5 if self._pending else EXIT_TIMEOUT)
                    self._process.terminate()
                    self._process.wait(EXIT_TIMEOUT)
                except subprocess.TimeoutExpired:
                    self._process.kill()
                    self._process.wait()
                self._log.seek(max(0, self._log.seek(0, os.SEEK_END) - MAX_LOG_BYTES))
                return self._log.read().decode(errors="replace")
