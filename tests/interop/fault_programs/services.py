"""Services whose bugs do not show in their probes, for `quorumscope fault-test`. The first argument selects a service.
The second selects one of its bugs, or is "correct"."""

import os
import socket
import sys
import threading
import time
import uuid
from pathlib import Path

from kazoo.client import KazooClient
from kazoo.exceptions import ConnectionLoss, NodeExistsError, NoNodeError, SessionExpiredError

NAME = "worker-" + os.environ.get("QUORUMSCOPE_INSTANCE", "1")
SHARED = Path(os.environ["QUORUMSCOPE_RUN_DIR"])
INTERRUPTED = (ConnectionLoss, SessionExpiredError)


def connect():
    zk = KazooClient(os.environ["ZOOKEEPER_HOSTS"], timeout=4, command_retry={"max_tries": -1, "max_delay": 0.5},
                     connection_retry={"max_tries": -1, "max_delay": 0.5})
    zk.start(60)
    return zk


def session_of(zk):
    return (zk.client_id or [None])[0]


def reconcile(zk, step):
    """Calls step(watch) again after each event of that watch, each change of the connection and each interruption."""
    changed = threading.Event()

    def watch(_):
        changed.set()

    zk.add_listener(watch)
    while True:
        changed.clear()
        try:
            step(watch)
            changed.wait()
        except (*INTERRUPTED, NodeExistsError, NoNodeError):
            time.sleep(0.05)


def registry(bug):
    """Keeps one ephemeral sequential znode under /services."""
    zk = connect()
    prefix = uuid.uuid4().hex + "-"
    registered_in = []

    def register(_):
        zk.ensure_path("/services")
        session = session_of(zk)
        if session in registered_in:
            return
        if bug == "blind-retry" or not any(each.startswith(prefix) for each in zk.get_children("/services")):
            zk.create("/services/" + prefix, ephemeral=True, sequence=True)
        registered_in.append(session)
        if bug == "leaks-session" and len(registered_in) > 1:
            connect()

    reconcile(zk, register)


def member(bug):
    """Keeps an ephemeral znode with a fixed name."""
    zk = connect()
    path = "/members/" + NAME

    def register(watch):
        try:
            zk.create(path, NAME.encode(), ephemeral=True, makepath=True)
        except NodeExistsError:
            data, stat = zk.get(path, None if bug == "trusts-name" else watch)
            assert data == NAME.encode(), stat

    reconcile(zk, register)


class Election:
    """The owner of /leader leads. The file "leader-N" shows that it does."""

    def __init__(self, bug):
        self.bug = bug
        self.status = SHARED / NAME.replace("worker", "leader")
        self.lock = threading.Lock()
        self.interruptions = 0
        self.has_expired = False
        self.status.unlink(missing_ok=True)

    def on_state(self, state):
        with self.lock:
            self.has_expired |= state == "LOST"
            if state != "CONNECTED":
                self.interruptions += 1
                self.status.unlink(missing_ok=True)

    def compete(self, zk, watch):
        if self.has_expired and self.bug == "joins-once":
            return

        interruptions = self.interruptions
        while not zk.exists("/leader"):
            zk.create("/leader", NAME.encode(), ephemeral=True)

        data, stat = zk.get("/leader")
        is_own = data == NAME.encode() if self.bug == "trusts-name" else stat.ephemeralOwner == session_of(zk)
        if not is_own and not zk.exists("/leader", watch):
            watch(None)
        with self.lock:
            if is_own and interruptions == self.interruptions:
                self.status.touch()

    def run(self, zk):
        zk.add_listener(self.on_state)
        reconcile(zk, lambda watch: self.compete(zk, watch))


def election(bug):
    Election(bug).run(connect())


def worker(_):
    """Correct, but what it holds depends on its past. A leader opens another session once, and watches its own inbox."""
    sessions = []

    class Worker(Election):
        def compete(self, zk, watch):
            zk.ensure_path("/inbox/" + NAME)
            super().compete(zk, watch)
            if self.status.exists():
                sessions[:] = sessions or [connect()]
                zk.get_children("/inbox/" + NAME, watch)

    time.sleep(0 if NAME == "worker-1" else 1)
    Worker("correct").run(connect())


def reporter(bug):
    """A member that opens another session after six seconds."""
    threading.Timer(6, connect).start()
    member(bug)


def usurper(_):
    """Every standby leads when /leader disappears."""
    zk = connect()
    try:
        zk.retry(zk.create, "/leader", ephemeral=True)
    except NodeExistsError:
        while zk.retry(zk.exists, "/leader"):
            time.sleep(0.1)
    (SHARED / NAME.replace("worker", "leader")).touch()
    threading.Event().wait()


def storage(bug):
    """Initializes its storage with 200 requests that must not be interrupted, and then holds an election."""
    candidate = Election(bug)
    zk = connect()
    if NAME == "worker-1" and not (SHARED / "initialized").exists():
        for name in (first + second for first in "abcdefghij" for second in "abcdefghij"):
            parent = f"/shard-{name[0]}"
            zk.exists(f"{parent}/table-{name}")
            zk.create(f"{parent}/table-{name}", makepath=True)
        (SHARED / "initialized").touch()
    while not (SHARED / "initialized").exists():
        time.sleep(0.02)
    candidate.run(zk)


def cache(bug):
    """Answers each connection with the data of /config. It connects and sets its watch when it is first asked."""
    server = socket.create_server((os.environ["QUORUMSCOPE_RUN_ADDRESS"], 8080))
    (SHARED / "listening").touch()
    zk = None
    cached = []
    while True:
        with server.accept()[0] as peer:
            if not zk:
                zk = connect()
                if bug == "correct":
                    zk.add_listener(lambda _: cached.clear())
            if not (value := cached[:]):
                zk.retry(zk.ensure_path, "/config")
                value = [zk.retry(zk.get, "/config", lambda event: event.path and cached.clear())[0]]
                cached[:] = value
            peer.sendall(value[0] + b"\n")


def watcher(bug):
    """Follows the data and the children of /jobs, an existing and a missing znode. A bug names the watch that it sets only
    in its first session. Two more watches are left over from waits at its start."""
    zk = connect()
    for path in "/jobs", "/present", "/opened":
        zk.retry(zk.ensure_path, path)
    assert zk.retry(zk.exists, "/opened", print) and not zk.retry(zk.exists, "/closed", print)
    first_session = session_of(zk)
    reads = {"data": (zk.get, "/jobs"), "children": (zk.get_children, "/jobs"),
             "present": (zk.exists, "/present"), "missing": (zk.exists, "/missing")}

    def follow(watch):
        for name, (read, path) in reads.items():
            if name != bug or session_of(zk) == first_session:
                read(path, watch)
        zk.ensure_path("/started")

    reconcile(zk, follow)


def mirror(bug):
    """Keeps the data of /config in the file "copy"."""
    zk = connect()
    zk.retry(zk.ensure_path, "/config")

    def copy(watch):
        data, _ = zk.get("/config", None if bug == "separate-watch" else watch)
        (SHARED / "copy").write_bytes(data)
        zk.exists("/config", watch)

    reconcile(zk, copy)


def migrator(bug):
    """Closes a second session after a while. With the bug, it gives up the other one when that expires."""
    threading.Timer(float(os.environ.get("MIGRATION_SECONDS", "6")), connect().stop).start()
    zk = connect()
    if bug == "gives-up":
        zk.add_listener(lambda state: state == "LOST" and threading.Thread(target=zk.stop).start())
    zk.retry(zk.ensure_path, "/started")
    threading.Event().wait()


def archive(rate):
    """Stores this many kB per second."""
    zk = connect()
    zk.retry(zk.ensure_path, "/archive")
    while True:
        zk.retry(zk.set, "/archive", os.urandom(int(rate) * 100))
        time.sleep(0.1)


globals()[sys.argv[1]](sys.argv[2])
