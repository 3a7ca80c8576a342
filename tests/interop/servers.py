"""Ensembles of server processes: quorumscope-replica, Apache ZooKeeper as the distribution ships it, or both
together."""

import os
import shutil
import signal
import subprocess
import tempfile

from harness import DEADLINE, PROGRAM, four_letter_word, free_block, require

JARS = ":".join("/usr/share/java/%s.jar" % name for name in ("zookeeper", "slf4j-simple", "commons-cli", "netty-codec"))
APACHE = ["java", "-Xshare:auto", "-XX:TieredStopAtLevel=1", "-cp", JARS,
          "org.apache.zookeeper.server.quorum.QuorumPeerMain"]
APACHE_IS_HERE = shutil.which("java") is not None and all(os.path.exists(jar) for jar in JARS.split(":"))


def word(port, text, deadline=2.0):
    """The answer to a four-letter word; empty if the server is down or does not answer. Apache ZooKeeper loses a
    word that arrives while it is starting."""
    try:
        return four_letter_word(port, text, deadline)
    except OSError:
        return ""


def ask(port, text):
    """The answer to a four-letter word of a server that runs, however long it takes."""
    return require(lambda: word(port, text, 10.0), "an answer to " + text)


def value_of(name, answer):
    """The value of the line `name: ` in an answer to srvr; None if there is no such line."""
    for line in answer.splitlines():
        if line.startswith(name + ": "):
            return line[len(name) + 2:]
    return None


class Servers:
    """An ensemble, as a context manager. Each letter of `kinds` stands for a server: "o" for quorumscope-replica,
    "a" for Apache ZooKeeper. Their ids count up from `first`."""

    def __init__(self, kinds, settings="", observers=(), inputs=False, members=None, anywhere=False, first=1,
                 within=()):
        self.ids = range(first, first + len(kinds))
        self.kinds = dict(zip(self.ids, kinds))
        self.observers = observers
        self.settings = settings
        self.own_settings = {}  # further lines of zoo.cfg, by server
        # Maps each server to the members in its first zoo.cfg, which lists the client addresses, too. A restart keeps
        # that file, so that a reconfiguration lasts. None: fixed members, and zoo.cfg is written at each start.
        self.members = members
        self.anywhere = anywhere  # true: clients may connect to any address of the machine, not only to 127.0.0.1
        self.inputs = inputs  # true: each start of a quorumscope-replica logs its inputs to a file of its own
        self.within = list(within)  # a command that runs each server, for example with other limits
        self.starts = 0
        self.alone = set()  # servers whose next start is without the others: they are standalone servers then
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
        """Writes zoo.cfg and myid of a server. Returns the path of zoo.cfg."""
        os.makedirs(self.data(server), exist_ok=True)
        path = os.path.join(self.data(server), "zoo.cfg")
        if self.members and os.path.exists(path):
            return path
        lines = ["tickTime=500", "initLimit=10", "syncLimit=4", "dataDir=" + self.data(server),
                 "4lw.commands.whitelist=*", "admin.enableServer=false", "extendedTypesEnabled=true", self.settings,
                 *self.own_settings.get(server, [])]
        if self.members:
            lines += [self.line(each) for each in self.members[server]]
        else:
            lines += ["clientPort=%d" % self.port(server)] + ["clientPortAddress=127.0.0.1"] * (not self.anywhere)
        if len(self.kinds) > 1 and not self.members and server not in self.alone:
            lines += [self.line(each).partition(";")[0] for each in self.ids]
        if server in self.observers:
            lines.append("peerType=observer")
        with open(os.path.join(self.data(server), "myid"), "w", encoding="ascii") as file:
            file.write("%d\n" % server)
        with open(path, "w", encoding="ascii") as file:
            file.write("\n".join(lines) + "\n")
        return path

    def line(self, server):
        """The line of a server in a dynamic configuration."""
        return "server.%d=127.0.0.1:%d:%d:%s;127.0.0.1:%d" % (
            server, self.port(server) + 1, self.port(server) + 2,
            "observer" if server in self.observers else "participant", self.port(server))

    def start(self, *servers):
        for server in servers or self.ids:
            assert self.kinds[server] == "o" or APACHE_IS_HERE, "Apache ZooKeeper is missing: apt-get install zookeeper"
            command = [PROGRAM] if self.kinds[server] == "o" else APACHE
            path = self.config(server)
            if self.inputs:
                self.starts += 1
                command = command + ["--inputs", "%s-%d.inputs" % (self.data(server), self.starts)]
            with open(self.data(server) + ".log", "ab") as log:
                self.processes[server] = subprocess.Popen(self.within + command + [path], stdout=log, stderr=log)

    def kill(self, server):
        self.processes[server].kill()
        self.processes.pop(server).wait()

    def freeze(self, *servers):
        """Stops the servers with SIGSTOP. Returns when none of their threads runs any more."""
        for each in servers:
            self.processes[each].send_signal(signal.SIGSTOP)
        for each in servers:
            os.waitid(os.P_PID, self.processes[each].pid, os.WSTOPPED)

    def thaw(self, *servers):
        for each in servers:
            self.processes[each].send_signal(signal.SIGCONT)

    def end(self, server):
        """Ends the server with SIGTERM. Returns its exit status."""
        self.processes[server].send_signal(signal.SIGTERM)
        return self.processes.pop(server).wait(DEADLINE)

    def logged(self, server, text):
        """True if a transaction log of the server contains these bytes."""
        folder = os.path.join(self.data(server), "version-2")
        for name in os.listdir(folder):
            if name.startswith("log."):
                with open(os.path.join(folder, name), "rb") as file:
                    if text in file.read():
                        return True
        return False

    def wipe(self, server):
        shutil.rmtree(os.path.join(self.data(server), "version-2"))

    def fact(self, server, name):
        """The value of the line `name: ` in the answer to srvr; None if there is no such line. The server must run."""
        return value_of(name, ask(self.port(server), "srvr"))

    def mode(self, server):
        """As the server says within two seconds: leader, follower, observer or standalone. None if it says nothing, or
        does not serve."""
        return value_of("Mode", word(self.port(server), "srvr"))

    def leader(self):
        def leading():
            found = [each for each in self.processes if self.mode(each) == "leader"]
            return found if len(found) == 1 else None
        return require(leading, "one server leads")[0]

    def serving(self, *servers):
        for each in servers or sorted(self.processes):
            require(lambda: self.mode(each), "server %d serves; its log ends:\n%s" % (each, self.log(each)[-2000:]))

    def hosts(self, *servers):
        return ",".join("127.0.0.1:%d" % self.port(each) for each in servers or sorted(self.processes))

    def __enter__(self):
        return self

    def __exit__(self, kind, *_):
        for process in self.processes.values():
            process.kill()
            process.wait()
        if kind is not None:
            for each in self.ids:
                print("log of server %d:\n%s" % (each, self.log(each)[-3000:]))
        shutil.rmtree(self.folder, ignore_errors=True)


def tree_of(zk, path="/"):
    """All znodes from `path` down, with data, ACL and stat. Leaves out /zookeeper, where each server keeps data of
    its own."""
    out = {}
    waiting = [path]
    while waiting:
        at = waiting.pop()
        data, stat = zk.get(at)
        out[at] = (data, tuple(map(str, zk.get_acls(at)[0])), tuple(stat))
        waiting += [(at if at != "/" else "") + "/" + child for child in zk.get_children(at) if child != "zookeeper"]
    return out
