"""Runs ensembles of server processes: quorumscope-replica, the distribution's Apache ZooKeeper, or a mix of both."""

import contextlib
import glob
import os
import pathlib
import shutil
import signal
import subprocess
import tempfile

from harness import DEADLINE, PROGRAM, PROTOCOL, four_letter_word, free_block, require

JARS = ":".join("/usr/share/java/%s.jar" % name for name in ("zookeeper", "slf4j-simple", "commons-cli", "netty-codec"))
APACHE = ["java", "-Xshare:auto", "-XX:TieredStopAtLevel=1", "-cp", JARS,
          "org.apache.zookeeper.server.quorum.QuorumPeerMain"]
APACHE_INSTALLED = shutil.which("java") is not None and all(os.path.exists(jar) for jar in JARS.split(":"))


def apache_version():
    """Returns the version of the installed Debian package, such as (3, 8, 0)."""
    [name] = glob.glob("zookeeper-[0-9]*.jar", root_dir="/usr/share/java")
    return tuple(map(int, name.removeprefix("zookeeper-").removesuffix(".jar").split(".")))


def word(port, text, deadline=2.0):
    """Returns the response to a four-letter word, or an empty string if the server is down or does not respond. Apache
    ZooKeeper drops a command that arrives during startup."""
    try:
        return four_letter_word(port, text, deadline)
    except OSError:
        return ""


def ask(port, text):
    """Sends a four-letter word to a running server, retrying until it responds. Returns the response."""
    return require(lambda: word(port, text, 10.0), "the server responds to " + text)


def value_of(name, response):
    """Returns the value of the field `name` in a srvr response, or None if the field is missing."""
    for line in response.splitlines():
        if line.startswith(name + ": "):
            return line[len(name) + 2:]
    return None


def describe_process(process):
    """Returns the exit status of a process, or else the state of each thread and where it waits in the kernel. A log
    that just ends does not show whether its server was killed, is suspended or hangs."""
    if process.poll() is not None:
        return "exit status %d" % process.returncode
    threads = []
    for task in pathlib.Path("/proc/%d/task" % process.pid).iterdir():
        with contextlib.suppress(OSError):
            state = (task / "stat").read_text().rpartition(")")[2].split()[0]
            threads.append("%s in %s" % (state, (task / "wchan").read_text()))
    return ", ".join(threads)


class Servers:
    """A context manager for an ensemble. Each letter of `kinds` is one server: "o" for quorumscope-replica or "a" for
    Apache ZooKeeper. Server IDs start at `first`."""

    def __init__(self, kinds, settings="", observers=(), members=None, anywhere=False, first=1, wrapper=()):
        self.ids = range(first, first + len(kinds))
        self.kinds = dict(zip(self.ids, kinds))
        self.observers = observers
        self.settings = settings
        self.extra_settings = {}  # additional zoo.cfg lines, keyed by server ID
        # Maps each server to the members in its initial zoo.cfg, which also lists the client addresses. The file is
        # kept across restarts so that reconfigurations persist. If None, membership is static and zoo.cfg is rewritten
        # on every start.
        self.members = members
        self.anywhere = anywhere  # if true, listen for clients on all interfaces instead of only 127.0.0.1
        self.wrapper = list(wrapper)  # command prefix for each server, for example to set resource limits
        self.standalone = set()  # servers that will next start in standalone mode
        self.folder = tempfile.mkdtemp(prefix="servers-")
        self.base = free_block(3 * len(kinds))
        self.processes = {}

    def port(self, server):
        return self.base + 3 * (server - self.ids[0])

    def data(self, server):
        return os.path.join(self.folder, str(server))

    def log(self, server):
        if not os.path.exists(self.data(server) + ".log"):
            return ""
        with open(self.data(server) + ".log", encoding="utf-8", errors="replace") as file:
            return file.read()

    def config(self, server):
        """Writes a server's zoo.cfg and myid. Returns the path of zoo.cfg."""
        os.makedirs(self.data(server), exist_ok=True)
        path = os.path.join(self.data(server), "zoo.cfg")
        if self.members and os.path.exists(path):
            return path
        lines = ["tickTime=500", "initLimit=10", "syncLimit=4", "dataDir=" + self.data(server),
                 "4lw.commands.whitelist=*", "admin.enableServer=false", "extendedTypesEnabled=true", self.settings,
                 *self.extra_settings.get(server, [])]
        if self.members:
            lines += [self.line(each) for each in self.members[server]]
        else:
            lines += ["clientPort=%d" % self.port(server)] + ["clientPortAddress=127.0.0.1"] * (not self.anywhere)
        if len(self.kinds) > 1 and not self.members and server not in self.standalone:
            lines += [self.line(each).partition(";")[0] for each in self.ids]
        if PROTOCOL != "zab" and self.kinds[server] == "o":
            lines.insert(0, "consensus=" + PROTOCOL)
        if server in self.observers:
            lines.append("peerType=observer")
        with open(os.path.join(self.data(server), "myid"), "w", encoding="ascii") as file:
            file.write("%d\n" % server)
        with open(path, "w", encoding="ascii") as file:
            file.write("\n".join(lines) + "\n")
        return path

    def line(self, server):
        """Returns the server's entry in a dynamic configuration."""
        return "server.%d=127.0.0.1:%d:%d:%s;127.0.0.1:%d" % (
            server, self.port(server) + 1, self.port(server) + 2,
            "observer" if server in self.observers else "participant", self.port(server))

    def start(self, *servers):
        for server in servers or self.ids:
            assert self.kinds[server] == "o" or APACHE_INSTALLED, "Apache ZooKeeper is missing: apt-get install zookeeper"
            command = [PROGRAM] if self.kinds[server] == "o" else APACHE
            path = self.config(server)
            with open(self.data(server) + ".log", "ab") as log:
                self.processes[server] = subprocess.Popen(self.wrapper + command + [path], stdout=log, stderr=log)

    def kill(self, server):
        self.processes[server].kill()
        self.processes.pop(server).wait()

    def freeze(self, *servers):
        """Suspends the servers with SIGSTOP and waits until all their threads have stopped."""
        for each in servers:
            self.processes[each].send_signal(signal.SIGSTOP)
        for each in servers:
            os.waitid(os.P_PID, self.processes[each].pid, os.WSTOPPED)

    def thaw(self, *servers):
        for each in servers:
            self.processes[each].send_signal(signal.SIGCONT)

    def terminate(self, server):
        """Stops the server with SIGTERM and returns its exit status."""
        self.processes[server].send_signal(signal.SIGTERM)
        return self.processes.pop(server).wait(DEADLINE)

    def logged(self, server, text):
        """Returns whether any of the server's transaction logs contains the bytes `text`."""
        folder = os.path.join(self.data(server), "version-2")
        for name in os.listdir(folder):
            if name.startswith("log."):
                with open(os.path.join(folder, name), "rb") as file:
                    if text in file.read():
                        return True
        return False

    def wipe(self, server):
        shutil.rmtree(os.path.join(self.data(server), "version-2"))

    def srvr_field(self, server, name):
        """Returns the value of the srvr field `name`, or None if the field is missing. The server must be running."""
        return value_of(name, ask(self.port(server), "srvr"))

    def mode(self, server):
        """Returns the server's mode (leader, follower, observer or standalone), or None if the server is not serving or
        does not respond within two seconds."""
        return value_of("Mode", word(self.port(server), "srvr"))

    def leader(self):
        def leading():
            found = [each for each in self.processes if self.mode(each) == "leader"]
            return found if len(found) == 1 else None
        return require(leading, "exactly one server is the leader")[0]

    def follower(self):
        """Waits until a server is serving as a follower, and returns its ID."""
        return require(lambda: [each for each in sorted(self.processes) if self.mode(each) == "follower"],
                       "a server is a follower")[0]

    def serving(self, *servers):
        for each in servers or sorted(self.processes):
            require(lambda: self.mode(each), "server %d is serving; log tail:\n%s" % (each, self.log(each)[-2000:]))

    def hosts(self, *servers):
        return ",".join("127.0.0.1:%d" % self.port(each) for each in servers or sorted(self.processes))

    def __enter__(self):
        return self

    def __exit__(self, kind, *_):
        for server, process in self.processes.items():
            if kind is not None:
                print("server %d: %s" % (server, describe_process(process)))
            elif self.kinds[server] == "o":  # LeakSanitizer checks only a process that exits by itself.
                process.terminate()
                process.send_signal(signal.SIGCONT)
                with contextlib.suppress(subprocess.TimeoutExpired):
                    process.wait(DEADLINE)
            process.kill()
            process.wait()
        if kind is not None:
            for each in self.ids:
                print("log of server %d:\n%s" % (each, self.log(each)[-3000:]))
        shutil.rmtree(self.folder, ignore_errors=True)


def tree_of(zk, path="/"):
    """Returns the subtree at `path` with each znode's data, ACL and stat. Excludes /zookeeper, which holds per-server
    data."""
    out = {}
    pending = [path]
    while pending:
        at = pending.pop()
        data, stat = zk.get(at)
        out[at] = (data, tuple(map(str, zk.get_acls(at)[0])), tuple(stat))
        pending += [(at if at != "/" else "") + "/" + child for child in zk.get_children(at) if child != "zookeeper"]
    return out
