"""Starts and controls `quorumscope --headless`. Tests wait for conditions, each with a deadline, and rarely for a
fixed time."""

import os
import queue
import signal
import socket
import subprocess
import sys
import threading
import time
import unittest

PROGRAM = sys.argv[1] if len(sys.argv) > 1 else ""
# CTest gives each script its own range of ports, so that scripts can run in parallel.
FIRST_PORT = int(os.environ.get("QS_FIRST_PORT", 23100 + os.getpid() % 200 * 40))
DEADLINE = 120.0
SKIPPED = 77  # exit status that CTest reports as a skipped test, see CMakeLists.txt


def require(condition, what, deadline=DEADLINE, every=0.02):
    """Returns the first true value of condition(). Fails with `what` if there is none within `deadline` seconds."""
    end = time.monotonic() + deadline
    while True:
        value = condition()
        if value:
            return value
        if time.monotonic() > end:
            raise AssertionError("not within %g s: %s" % (deadline, what))
        time.sleep(every)


def free_block(count, first=FIRST_PORT):
    """Returns the first of `count` consecutive free loopback ports."""
    for base in range(first, 60000, count):
        probes = []
        try:
            for port in range(base, base + count):
                probe = socket.socket()
                probes.append(probe)
                probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
                probe.bind(("127.0.0.1", port))
            return base
        except OSError:
            continue
        finally:
            for probe in probes:
                probe.close()
    raise AssertionError("no %d free ports" % count)


def four_letter_word(port, word, deadline):
    """Sends a four-letter word to a loopback port and returns the answer."""
    with socket.create_connection(("127.0.0.1", port), timeout=deadline) as link:
        link.sendall(word.encode())
        answer = b""
        while True:
            piece = link.recv(65536)
            if not piece:
                return answer.decode()
            answer += piece


def run(arguments, stdin=b"", timeout=DEADLINE):
    """Runs the program until it exits. Returns (exit status, lines of stdout, lines of stderr)."""
    done = subprocess.run([PROGRAM] + arguments, input=stdin, capture_output=True, timeout=timeout)
    return done.returncode, done.stdout.decode().splitlines(), done.stderr.decode().splitlines()


def servers_of(folder):
    """Process ids of the servers whose zoo.cfg lies below the folder."""
    out = []
    for entry in os.listdir("/proc"):
        try:
            with open("/proc/%s/cmdline" % entry, "rb") as file:
                words = file.read().split(b"\0")
        except OSError:
            continue
        if len(words) > 1 and words[0].endswith(b"quorumscope-replica") and words[1].startswith(folder.encode() + b"/"):
            out.append(int(entry))
    return out


class Headless:
    """A running headless ensemble, as a context manager."""

    def __init__(self, replicas=3, observers=0, arguments=(), world="lab", configured=None):
        """`configured` is the first client port, if the arguments name servers that are configured already."""
        self.nodes = replicas + observers
        self.port = configured or free_block(self.nodes)
        chosen = [] if configured else ["--replicas", str(replicas), "--observers", str(observers),
                                        "--client-port", str(self.port)]
        self.process = subprocess.Popen(
            [PROGRAM, "--headless", "--world", world, *chosen, *arguments],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE)
        self.log = []
        self._answers = queue.Queue()
        self._readers = [threading.Thread(target=self._read, args=(self.process.stdout, self._answers.put)),
                         threading.Thread(target=self._read, args=(self.process.stderr, self.log.append))]
        for reader in self._readers:
            reader.daemon = True
            reader.start()
        self.first_line = self.line()

    @staticmethod
    def _read(stream, sink):
        for line in stream:
            sink(line.decode().rstrip("\n"))
        stream.close()

    def line(self, deadline=DEADLINE):
        """The next line of standard output."""
        try:
            return self._answers.get(timeout=deadline)
        except queue.Empty:
            raise AssertionError("no line on standard output within %g s; log: %s" % (deadline, self.log))

    def no_more_lines(self):
        return self._answers.empty()

    def send(self, text):
        self.process.stdin.write((text + "\n").encode())
        self.process.stdin.flush()

    def answer(self, text):
        """Sends one command and returns its one line of answer."""
        self.send(text)
        return self.line()

    def ok(self, text):
        answer = self.answer(text)
        assert answer.startswith("ok"), "%s: %s" % (text, answer)
        return answer

    def says(self, begin):
        """Waits for a log line that starts with `begin`."""
        require(lambda: any(line.startswith(begin) for line in list(self.log)), "the log says: " + begin)

    def server(self, node):
        return "127.0.0.1:%d" % (self.port + node - 1)

    @property
    def servers(self):
        return ",".join(self.server(node) for node in range(1, self.nodes + 1))

    def word(self, node, word, deadline=DEADLINE):
        """The answer to a four-letter word; None if the connection is refused or reset."""
        try:
            return four_letter_word(self.port + node - 1, word, deadline)
        except (ConnectionRefusedError, ConnectionResetError):
            return None

    def mode(self, node):
        """The mode that `srvr` reports: leader, follower, observer or standalone. None while the node does not
        serve."""
        for line in (self.word(node, "srvr") or "").splitlines():
            if line.startswith("Mode: "):
                return line[len("Mode: "):]
        return None

    def watched(self, path):
        """Number of znodes below the path on which clients have left watches, counted at each node."""
        lines = [line for node in range(1, self.nodes + 1) for line in (self.word(node, "wchp") or "").splitlines()]
        return len([line for line in lines if line.startswith(path + "/")])

    def leader(self):
        """Waits until exactly one node reports that it leads, and returns its number."""
        def leading():
            found = [node for node in range(1, self.nodes + 1) if self.mode(node) == "leader"]
            return found[0] if len(found) == 1 else None
        return require(leading, "one node says `Mode: leader`")

    def serving(self, *nodes):
        for node in nodes or range(1, self.nodes + 1):
            require(lambda: self.mode(node), "node %d serves" % node)

    def quit(self):
        """Ends the program by closing its standard input. Returns the exit status. Fails if a check has found a
        violation."""
        if self.process.poll() is None:
            self.process.stdin.close()
        try:
            status = self.process.wait(DEADLINE)
        except subprocess.TimeoutExpired:
            self.process.kill()
            raise AssertionError("does not end at the end of its input; log: %s" % self.log)
        for reader in self._readers:
            reader.join(DEADLINE)
        self.process.stdin.close()
        complaints = [line for line in self.log if "violated at record" in line]
        if complaints:  # a finding is a bug either in the servers or in the check, whatever the clients did
            raise AssertionError("\n".join(complaints))
        return status

    def __enter__(self):
        return self

    def __exit__(self, kind, *_):
        status = self.quit()
        if kind is not None:
            print("log of the program:\n  " + "\n  ".join(self.log[-40:]), file=sys.stderr)
        elif status != 0:
            raise AssertionError("exit status %d; log: %s" % (status, self.log))


def converse(test, command, ensemble):
    """Runs a client program that prints "kill", waits for a line of input and then prints "done". Kills the leader
    while the program waits."""
    with subprocess.Popen(command + [ensemble.servers], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                          stderr=subprocess.PIPE, text=True) as program:
        try:
            test.assertEqual(program.stdout.readline(), "kill\n")
            ensemble.ok("kill leader")
            said, complaints = program.communicate("go on\n", DEADLINE)
        finally:
            program.kill()
    test.assertEqual((said, program.returncode), ("done\n", 0), complaints[-2000:])


def main():
    """Runs the tests of the calling script, prints their number and exits. A test may be skipped only if the
    machine cannot run it, for example without root. A missing peer is a failure."""
    if not os.access(PROGRAM, os.X_OK):
        sys.exit("usage: %s PATH_OF_QUORUMSCOPE" % sys.argv[0])
    signal.signal(signal.SIGPIPE, signal.SIG_IGN)
    program = unittest.main(argv=[sys.argv[0]] + sys.argv[2:], exit=False, verbosity=2)
    result = program.result
    bad = len(result.failures) + len(result.errors)
    skipped = len(result.skipped)
    print("%d tests, %d passed, %d failed, %d skipped" % (result.testsRun, result.testsRun - bad - skipped, bad, skipped))
    if result.testsRun == 0 or bad:
        sys.exit(1)
    sys.exit(SKIPPED if skipped else 0)
