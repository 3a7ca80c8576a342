"""Measures one client's read latency while another client is hostile, and prints a table. This is not a performance
test. Timing on a shared machine is unreliable, so the first row gives a baseline without a hostile client.

A client on the same server reads and watches a small znode every 10 ms. Each read is timed from when it was scheduled,
so a stall counts against every read that it delays. Another session only sends pings and must stay alive. The exit
status is 1 if that session is lost."""

import argparse
import multiprocessing
import os
import select
import signal
import socket
import struct
import sys
import threading
import time

from harness import require
from servers import Servers
from wire import EPHEMERAL, SEQUENTIAL, Session, auth, create, delete, multi, number, set_data, set_watches, text, watch

MB = 1000000
CREATE, DELETE, EXISTS, GET_DATA, SET_DATA, GET_CHILDREN, PING, MULTI, MULTI_READ = 1, 2, 3, 4, 5, 8, 11, 14, 22
SYNC, AUTH, SET_WATCHES, COUNT, ADD_WATCH, CLOSE = 9, 100, 101, 104, 106, -11
PERIOD = 0.01  # seconds between reads
TIMEOUT_MS = 4000  # session timeout


def packet(count, op, body):
    """Returns `count` copies of a request."""
    return (struct.pack(">iii", 8 + len(body), 1, op) + body) * count


def repeat(port, data, responses=1):
    """Sends the packet repeatedly, waiting for `responses` responses each time."""
    while True:
        try:
            session = Session(port, TIMEOUT_MS)
            while True:
                session.link.sendall(data)
                for _ in range(responses):
                    session.read()
        except OSError:
            time.sleep(0.01)  # the server has closed the connection


def send_without_reading(port, data):
    """Keeps sending the packet on new connections and never reads the responses."""
    links = []
    while True:
        try:
            links.append(Session(port, TIMEOUT_MS))
            links[-1].link.sendall(data)
        except OSError:
            pass
        if len(links) > 20:
            links.pop(0).link.close()
        time.sleep(0.05)


# --- Rows: each function prepares the servers and returns the hostile client's loop ----------------------------------

def nobody(_servers, _port):
    return lambda: time.sleep(1000)


def many(port, count, below="/many", name="%d", data=b""):
    """Creates a parent znode with `count` children."""
    session = Session(port, TIMEOUT_MS)
    session.ask("create", CREATE, create(below, data))
    at_once = min(1000, MB // 2 // len(name % 0 + below))
    for first in range(0, count, at_once):
        session.ask("multi", MULTI, multi(*[(CREATE, create(below + "/" + name % each))
                                            for each in range(first, min(count, first + at_once))]))
    session.close()


def large(port):
    session = Session(port, TIMEOUT_MS)
    session.ask("create", CREATE, create("/large", bytes(MB)))
    session.close()


def counts(_servers, port):
    many(port, 100000)
    return lambda: repeat(port, packet(300, COUNT, text("/many")), 300)


def large_responses(_servers, port):
    large(port)
    return lambda: send_without_reading(port, packet(500, GET_DATA, watch("/large")))


def multi_read(_servers, port):
    large(port)
    part = struct.pack(">i?i", GET_DATA, False, -1) + watch("/large")
    return lambda: repeat(port, packet(1, MULTI_READ, part * 1200 + struct.pack(">i?i", -1, True, -1)))


def flood(_servers, port):
    ask = struct.pack(">iiqiqi16s?", 45, 0, 0, TIMEOUT_MS, 0, 16, bytes(16), False) + packet(500000, PING, b"")

    def forever():
        while True:
            with socket.create_connection(("127.0.0.1", port)) as link:
                link.settimeout(1)
                try:
                    link.sendall(ask)
                except OSError:
                    pass  # the server has stopped reading
    return forever


def long_acl(_servers, port):
    entries = [(31, "digest", "%d:x" % each) for each in range(30000)]
    return lambda: repeat(port, packet(1, CREATE, create("/acl", b"", entries)) + packet(1, DELETE, delete("/acl")), 2)


def long_multi(_servers, port):
    large(port)
    children = multi(*[(CREATE, create("/large/%d" % each)) for each in range(15000)])
    gone = multi(*[(DELETE, delete("/large/%d" % each)) for each in range(15000)])
    return lambda: repeat(port, packet(1, MULTI, children) + packet(1, MULTI, gone), 2)


def long_identities(_servers, port):
    names = b"".join(struct.pack(">iii", 8 + len(body), -4, AUTH) + body for body in
                     (auth("digest", b"%d" % each + b"a" * MB + b":x") for each in range(4)))
    return lambda: repeat(port, names + packet(1, CREATE, create("/a")), 5)


def watches(_servers, port):
    greedy = Session(port, TIMEOUT_MS)
    for first in range(0, 400000, 1000):
        greedy.link.sendall(b"".join(packet(1, ADD_WATCH, number("/w%d" % each, 0))
                                     for each in range(first, first + 1000)))
        for _ in range(1000):
            greedy.read()

    def churn():
        alive = time.monotonic()
        while greedy.link:
            Session(port, TIMEOUT_MS).close()
            if time.monotonic() > alive + 1:
                greedy.link.sendall(packet(1, PING, b""))
                alive = time.monotonic()
    return churn


def joins(servers, port):
    session = Session(port, TIMEOUT_MS)
    for each in range(390):
        session.ask("create", CREATE, create("/%d" % each, bytes(MB)))
    session.close()
    empty = next(each for each in servers.ids if each not in servers.processes)

    def churn():
        while True:
            servers.start(empty)
            require(lambda: servers.mode(empty), "the empty server is serving")
            servers.kill(empty)
            servers.wipe(empty)
    return churn


def silent(servers, port):
    def connect():
        links = []
        while True:
            links.append(socket.create_connection(("127.0.0.1", port + 1)))
            if len(links) > 260:
                links.pop(0).close()
    return connect


def long_names(_servers, port):
    many(port, 6000, "/n", "%06d" + "x" * 4000)
    return lambda: repeat(port, packet(1, GET_CHILDREN, watch("/n")))


def many_names(_servers, port):
    many(port, 1000000)
    return lambda: repeat(port, packet(1, GET_CHILDREN, watch("/many", True)))


def nested_counts(_servers, port):
    many(port, 500000)
    session = Session(port, TIMEOUT_MS)
    for first in range(0, 500000, 1000):
        session.ask("multi", MULTI, multi(*[(CREATE, create("/many/%d/a" % each))
                                            for each in range(first, first + 1000)]))
    return lambda: repeat(port, packet(1, COUNT, text("/many")))


def together(connections, port, data, responses=1):
    """Runs repeat() on several connections concurrently."""
    for _ in range(connections):
        threading.Thread(target=repeat, args=(port, data, responses)).start()


def concurrent_lists(_servers, port):
    many(port, 12000)
    return lambda: together(55, port, packet(50, GET_CHILDREN, watch("/many")), 50)


def lists_between_writes(_servers, port):
    many(port, 1000, "/n", "%06d" + "x" * 16000)
    write = packet(1, SET_DATA, set_data("/n", b""))
    return lambda: together(7, port, write + packet(1, GET_CHILDREN, watch("/n")) + write, 3)


def new_quotas(_servers, port):
    many(port, 200000)
    Session(port, TIMEOUT_MS).ask("create", CREATE, create("/zookeeper/quota/many"))
    stats = "/zookeeper/quota/many/zookeeper_stats"
    return lambda: repeat(port, packet(1, CREATE, create(stats)) + packet(1, DELETE, delete(stats)), 2)


def concurrent_multis(_servers, port):
    return lambda: together(55, port, packet(1, MULTI, multi(*[(DELETE, delete("/n"))] * 50000)))


def orphans(_servers, port):
    Session(port, TIMEOUT_MS).ask("create", CREATE, create("/data"))
    broken = packet(1, SET_DATA, set_data("/data", bytes(MB))) + struct.pack(">i", -2)
    return lambda: together(8, port, broken, 2)


def one_identity(_servers, port):
    entries = [(32 * each, "world", "anyone") for each in range(45000)]
    Session(port, TIMEOUT_MS).ask("create", CREATE, create("/acl", b"", entries))
    return lambda: together(20, port, packet(1000, SET_DATA, set_data("/acl", b"")), 1000)


def long_ephemerals(_servers, port):
    creates = multi(*[(CREATE, create("/" + "x" * 16000, flags=EPHEMERAL | SEQUENTIAL))] * 50)
    return lambda: repeat(port, packet(100, MULTI, creates) + packet(1, CLOSE, b""), 102)


def long_data(_servers, port):
    Session(port, TIMEOUT_MS).ask("create", CREATE, create("/data"))
    return lambda: repeat(port, packet(1, SET_DATA, set_data("/data", bytes(MB))))


def long_refusals(_servers, port):
    return lambda: repeat(port, packet(1, SET_DATA, set_data("/nowhere", bytes(MB))))


def refusals_by_acl(_servers, port):
    entries = [(31, "ip", "10.1.%d.%d" % divmod(each, 256)) for each in range(40000)]
    Session(port, TIMEOUT_MS).ask("create", CREATE, create("/acl", b"", entries))
    return lambda: repeat(port, packet(1000, SET_DATA, set_data("/acl", b"")), 1000)


def restored_watches(_servers, port):
    paths = ["/%05x" % each for each in range(100000)]
    return lambda: repeat(port, packet(1, SET_WATCHES, set_watches(0, [], paths, [])) + packet(1, CLOSE, b""), 3)


def ephemerals(_servers, port):
    creates = b"".join(packet(1, MULTI, multi(*[(CREATE, create("/%d" % each, flags=EPHEMERAL))
                                                for each in range(first, first + 5000)]))
                       for first in range(0, 50000, 5000))
    return lambda: repeat(port, creates + packet(1, CLOSE, b""), 12)


def watched(port, watchers, ask, changes, responses=1):
    """In a loop, new connections send `ask` to set watches, another connection sends the changes, and all
    disconnect."""
    while True:
        sessions = [Session(port, TIMEOUT_MS) for _ in range(1 + watchers)]
        for each in sessions[1:]:
            each.link.sendall(ask)
            each.read()
        sessions[0].link.sendall(changes)
        for _ in range(responses):
            sessions[0].read()
        for each in sessions:
            each.link.close()


def events(_servers, port, watchers=55, multis=1, parts=45000):
    Session(port, TIMEOUT_MS).ask("create", CREATE, create("/a"))
    changes = packet(multis, MULTI, multi(*[(SET_DATA, set_data("/a", b""))] * parts))
    return lambda: watched(port, watchers, packet(1, ADD_WATCH, number("/a", 0)), changes, multis)


def events_with_many_watchers(servers, port):
    return events(servers, port, 900, 20, 250)


def one_shot_events(_servers, port):
    many(port, 5000)
    paths = ["/many/%d" % each for each in range(5000)]
    changes = packet(1, MULTI, multi(*[(SET_DATA, set_data(path, b"")) for path in paths]))
    return lambda: watched(port, 49, packet(1, SET_WATCHES, set_watches(1 << 60, paths, [], [])), changes)


def events_among_reads(_servers, port, writers=0):
    many(port, 100000)
    path = "/" + "x" * 2000
    Session(port, TIMEOUT_MS).ask("create", CREATE, create(path))
    changes = packet(1, MULTI, multi(*[(SET_DATA, set_data(path, b""))] * 120))
    watchers = [Session(port, 10000) for _ in range(450)]
    for each in watchers:
        each.ask("addWatch", ADD_WATCH, number(path, 0))

    def forever():
        together(2, port, packet(30, GET_CHILDREN, watch("/many")), 30)
        together(writers, port, packet(1, SET_DATA, set_data("/many", b"")))
        writer = Session(port, 10000)
        while watchers:
            time.sleep(1)
            writer.link.sendall(changes)
            writer.read()
    return forever


def events_among_writes(servers, port):
    return events_among_reads(servers, port, 2)


def deep(port, depth):
    """Creates a znode at this depth and returns a 1 MB multi that updates it."""
    session = Session(port, TIMEOUT_MS)
    for each in range(1, depth + 1):
        session.ask("create", CREATE, create("/a" * each))
    session.close()
    return packet(1, MULTI, multi(*[(SET_DATA, set_data("/a" * depth, b""))] * (MB // (2 * depth + 21))))


def syncs_behind_events(_servers, port):
    changes = deep(port, 100)

    def forever():
        writer, *watchers = [Session(port, TIMEOUT_MS) for _ in range(56)]
        for index, each in enumerate(watchers):
            each.ask("addWatch", ADD_WATCH, number("/other%d" % index, 1))
        while True:
            writer.link.sendall(changes)
            time.sleep(0.005)
            for each in watchers:
                each.link.sendall(packet(2, SYNC, text("/")))
            for each in [writer] + 2 * watchers:
                each.read()
    return forever


def watched_ancestors(_servers, port):
    changes = deep(port, 201)
    ask = packet(1, SET_WATCHES, set_watches(1 << 60, ["/a" * each for each in range(1, 201)], [], []))
    return lambda: watched(port, 300, ask, packet(1, ADD_WATCH, number("/other", 1)) + 10 * changes, 11)


ROWS = {  # name: (description, server kinds, target server, setup function)
    "nobody": ("nothing", "o", "standalone", nobody),
    "counts": ("300 pipelined getAllChildrenNumber requests on 100,000 znodes", "o", "standalone", counts),
    "answers": ("500 pipelined 1 MB reads whose responses are never read", "o", "standalone", large_responses),
    "multiread": ("a multiRead that reads a 1 MB znode 1,200 times", "o", "standalone", multi_read),
    "flood": ("500,000 requests before the session is established", "ooo", "follower", flood),
    "acl": ("a create with 30,000 ACL entries", "o", "standalone", long_acl),
    "multi": ("a multi that creates 15,000 children under a 1 MB znode", "o", "standalone", long_multi),
    "multi3": ("the same on a follower", "ooo", "follower", long_multi),
    "multi4": ("the same on an observer", "oooo", "observer", long_multi),
    "names": ("four auth requests with 1 MB user names, then a write", "ooo", "follower", long_identities),
    "watches": ("session churn with 400,000 watches set", "o", "standalone", watches),
    "joins": ("an empty server joins an ensemble with 390 MB of data", "ooo", "leader", joins),
    "silent": ("260 idle connections to the quorum port", "ooo", "leader", silent),
    "children": ("getChildren of 6,000 names of 4 KB", "o", "standalone", long_names),
    "million": ("getChildren of 1,000,000 names", "o", "standalone", many_names),
    "nested": ("getAllChildrenNumber over 500,000 parents", "o", "standalone", nested_counts),
    "lists": ("55 connections list 12,000 children", "o", "standalone", concurrent_lists),
    "between": ("7 connections list 16 MB of names between two writes", "o", "standalone", lists_between_writes),
    "quota": ("a new quota over 200,000 znodes", "o", "standalone", new_quotas),
    "multis": ("55 connections send a failing multi of 50,000 operations", "o", "standalone", concurrent_multis),
    "orphans": ("8 clients write 1 MB, drop the connection and reconnect", "o", "standalone", orphans),
    "identity": ("20 connections write to a znode with 45,000 world:anyone entries", "o", "standalone", one_identity),
    "longpaths": ("5,000 ephemerals with 16 KB paths, then a session close", "o", "standalone", long_ephemerals),
    "data": ("a 1 MB write", "o", "standalone", long_data),
    "data3": ("a 1 MB write, three servers", "ooo", "leader", long_data),
    "refused": ("a failing 1 MB write", "o", "standalone", long_refusals),
    "noauth": ("1,000 writes denied by a 40,000-entry ACL", "ooo", "follower", refusals_by_acl),
    "restore": ("a setWatches of 100,000 paths, then a session close", "o", "standalone", restored_watches),
    "ephemerals": ("50,000 ephemerals, then a session close", "o", "standalone", ephemerals),
    "ephemerals4": ("the same on an observer", "oooo", "observer", ephemerals),
    "events": ("a multi of 45,000 changes watched by 55 connections", "o", "standalone", events),
    "watchers": ("20 multis of 250 changes watched by 900 connections", "o", "standalone", events_with_many_watchers),
    "once": ("a multi that fires 5,000 one-shot watches on each of 49 connections", "o", "standalone", one_shot_events),
    "busy": ("100 MB of events while two connections list 100,000 children", "ooo", "leader", events_among_reads),
    "busier": ("the same while two more connections write", "ooo", "leader", events_among_writes),
    "syncs": ("55 watchers with two syncs each behind a multi on a deep znode", "o", "standalone", syncs_behind_events),
    "ancestors": ("multis on a znode whose 200 ancestors are watched by 300 connections", "o", "standalone",
                  watched_ancestors),
}


# --- Measurement -----------------------------------------------------------------------------------------------------

class Hostile:
    """Runs the function in a separate low-priority process. On exit, kills that process and its children."""

    def __init__(self, forever):
        self.process = multiprocessing.get_context("fork").Process(target=self.run, args=(forever,))

    @staticmethod
    def run(forever):
        os.setpgid(0, 0)
        os.nice(10)  # models a client on another machine
        forever()

    def __enter__(self):
        self.process.start()

    def __exit__(self, *_):
        os.killpg(self.process.pid, signal.SIGKILL)
        self.process.join()


def reads(port, seconds):
    """Returns the latency of each read in seconds, and whether the ping-only session survived."""
    reader, quiet = Session(port, TIMEOUT_MS), Session(port, TIMEOUT_MS)
    count = int(seconds / PERIOD)
    begin = time.monotonic()
    out, sent, pings = [], 0, 0
    while len(out) < count:
        due = begin + sent * PERIOD if sent < count else begin + 1000 * seconds
        if select.select([reader.link], [], [], max(0.0, due - time.monotonic()))[0]:
            reader.read()
            out.append(time.monotonic() - begin - len(out) * PERIOD)
            continue
        reader.link.sendall(packet(1, EXISTS, watch("/", True)))
        sent += 1
        if due >= begin + pings * TIMEOUT_MS / 3000:
            quiet.link.sendall(packet(1, PING, b""))
            pings += 1
    try:
        for _ in range(pings):
            quiet.read()
        quiet.ask("exists", EXISTS, watch("/"))
    except OSError:
        return out, False
    return out, quiet.log[-1].startswith("exists: 0 ")


def measure(row, seconds):
    _, kinds, target, prepare = ROWS[row]
    observers = [len(kinds)] if target == "observer" else []
    with Servers(kinds, settings="maxClientCnxns=0", observers=observers) as servers:
        servers.start(*servers.ids[:-1] if prepare is joins else servers.ids)
        servers.serving()
        leader = servers.leader() if len(kinds) > 1 else 1
        others = observers or [each for each in servers.ids if each != leader]
        at = leader if target in ("standalone", "leader") else others[0]
        with Hostile(prepare(servers, servers.port(at))):
            time.sleep(0.5)
            return reads(servers.port(at), seconds)


def main():
    options = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    options.add_argument("replica", help="path to quorumscope-replica")
    options.add_argument("rows", metavar="ROW", nargs="*", help="one of: " + ", ".join(ROWS))
    options.add_argument("--seconds", type=float, default=10, help="duration of each measurement")
    chosen = options.parse_args()
    print("| hostile workload | p50 | p99 | max | ping-only session |")
    print("|---|---|---|---|---|")
    all_alive = True
    for row in chosen.rows or ROWS:
        latencies, alive = measure(row, chosen.seconds)
        latencies.sort()
        times = [1000 * latencies[min(len(latencies) - 1, int(len(latencies) * part))] for part in (0.5, 0.99, 1)]
        print("| %s | %.1f ms | %.1f ms | %.1f ms | %s |" % (ROWS[row][0], *times, "alive" if alive else "LOST"),
              flush=True)
        all_alive = all_alive and alive
    return 0 if all_alive else 1


if __name__ == "__main__":
    sys.exit(main())
