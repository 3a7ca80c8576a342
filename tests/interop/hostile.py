"""Measures how long a client waits for its reads while another one does its worst, and prints a table. Not a test of
speed: a shared machine is no stopwatch, so the first row says how long the reads take when nobody is hostile.

A client of the same server reads and watches a small znode every 10 ms. Each read is timed from the moment when it was
due, so that a pause counts for all reads that it delays. Another session only pings, and must live. Exit status: 1 if
it did not."""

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
PERIOD = 0.01  # seconds between two reads
TIMEOUT_MS = 4000  # of all sessions


def packet(count, op, body):
    """The same request `count` times."""
    return (struct.pack(">iii", 8 + len(body), 1, op) + body) * count


def again(port, data, answers=1):
    """Sends the packet whenever `answers` answers to the last one have come."""
    while True:
        try:
            session = Session(port, TIMEOUT_MS)
            while True:
                session.link.sendall(data)
                for _ in range(answers):
                    session.read()
        except OSError:
            time.sleep(0.01)  # the server has closed the connection


def deaf(port, data):
    """Sends the packet on new connections all the time, and reads nothing."""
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


# --- Rows: each prepares the servers, and returns what the hostile client does in a loop ----------------------------

def nobody(_servers, _port):
    return lambda: time.sleep(1000)


def many(port, count, below="/many", name="%d", data=b""):
    """Creates `count` znodes below a new one."""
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
    return lambda: again(port, packet(300, COUNT, text("/many")), 300)


def long_answers(_servers, port):
    large(port)
    return lambda: deaf(port, packet(500, GET_DATA, watch("/large")))


def multi_read(_servers, port):
    large(port)
    part = struct.pack(">i?i", GET_DATA, False, -1) + watch("/large")
    return lambda: again(port, packet(1, MULTI_READ, part * 1200 + struct.pack(">i?i", -1, True, -1)))


def flood(_servers, port):
    ask = struct.pack(">iiqiqi16s?", 45, 0, 0, TIMEOUT_MS, 0, 16, bytes(16), False) + packet(500000, PING, b"")

    def forever():
        while True:
            with socket.create_connection(("127.0.0.1", port)) as link:
                link.settimeout(1)
                try:
                    link.sendall(ask)
                except OSError:
                    pass  # the server reads no more
    return forever


def long_acl(_servers, port):
    entries = [(31, "digest", "%d:x" % each) for each in range(30000)]
    return lambda: again(port, packet(1, CREATE, create("/acl", b"", entries)) + packet(1, DELETE, delete("/acl")), 2)


def long_multi(_servers, port):
    large(port)
    children = multi(*[(CREATE, create("/large/%d" % each)) for each in range(15000)])
    gone = multi(*[(DELETE, delete("/large/%d" % each)) for each in range(15000)])
    return lambda: again(port, packet(1, MULTI, children) + packet(1, MULTI, gone), 2)


def long_identities(_servers, port):
    names = b"".join(struct.pack(">iii", 8 + len(body), -4, AUTH) + body for body in
                     (auth("digest", b"%d" % each + b"a" * MB + b":x") for each in range(4)))
    return lambda: again(port, names + packet(1, CREATE, create("/a")), 5)


def watches(_servers, port):
    greedy = Session(port, TIMEOUT_MS)
    for first in range(0, 400000, 1000):
        greedy.link.sendall(b"".join(packet(1, ADD_WATCH, number("/w%d" % each, 0))
                                     for each in range(first, first + 1000)))
        for _ in range(1000):
            greedy.read()

    def come_and_go():
        alive = time.monotonic()
        while greedy.link:
            Session(port, TIMEOUT_MS).close()
            if time.monotonic() > alive + 1:
                greedy.link.sendall(packet(1, PING, b""))
                alive = time.monotonic()
    return come_and_go


def joins(servers, port):
    session = Session(port, TIMEOUT_MS)
    for each in range(390):
        session.ask("create", CREATE, create("/%d" % each, bytes(MB)))
    session.close()
    empty = next(each for each in servers.ids if each not in servers.processes)

    def come_and_go():
        while True:
            servers.start(empty)
            require(lambda: servers.mode(empty), "the empty server serves")
            servers.kill(empty)
            servers.wipe(empty)
    return come_and_go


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
    return lambda: again(port, packet(1, GET_CHILDREN, watch("/n")))


def many_names(_servers, port):
    many(port, 1000000)
    return lambda: again(port, packet(1, GET_CHILDREN, watch("/many", True)))


def nested_counts(_servers, port):
    many(port, 500000)
    session = Session(port, TIMEOUT_MS)
    for first in range(0, 500000, 1000):
        session.ask("multi", MULTI, multi(*[(CREATE, create("/many/%d/a" % each))
                                            for each in range(first, first + 1000)]))
    return lambda: again(port, packet(1, COUNT, text("/many")))


def together(connections, port, data, answers=1):
    """Does again() on several connections."""
    for _ in range(connections):
        threading.Thread(target=again, args=(port, data, answers)).start()


def crowd_of_lists(_servers, port):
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
    return lambda: again(port, packet(1, CREATE, create(stats)) + packet(1, DELETE, delete(stats)), 2)


def crowd_of_multis(_servers, port):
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
    return lambda: again(port, packet(100, MULTI, creates) + packet(1, CLOSE, b""), 102)


def long_data(_servers, port):
    Session(port, TIMEOUT_MS).ask("create", CREATE, create("/data"))
    return lambda: again(port, packet(1, SET_DATA, set_data("/data", bytes(MB))))


def long_refusals(_servers, port):
    return lambda: again(port, packet(1, SET_DATA, set_data("/nowhere", bytes(MB))))


def refusals_by_acl(_servers, port):
    entries = [(31, "ip", "10.1.%d.%d" % divmod(each, 256)) for each in range(40000)]
    Session(port, TIMEOUT_MS).ask("create", CREATE, create("/acl", b"", entries))
    return lambda: again(port, packet(1000, SET_DATA, set_data("/acl", b"")), 1000)


def restored_watches(_servers, port):
    paths = ["/%05x" % each for each in range(100000)]
    return lambda: again(port, packet(1, SET_WATCHES, set_watches(0, [], paths, [])) + packet(1, CLOSE, b""), 3)


def ephemerals(_servers, port):
    creates = b"".join(packet(1, MULTI, multi(*[(CREATE, create("/%d" % each, flags=EPHEMERAL))
                                                for each in range(first, first + 5000)]))
                       for first in range(0, 50000, 5000))
    return lambda: again(port, creates + packet(1, CLOSE, b""), 12)


def watched(port, watchers, ask, changes, answers=1):
    """New connections send `ask` for their watches, another one sends the changes, and all leave."""
    while True:
        sessions = [Session(port, TIMEOUT_MS) for _ in range(1 + watchers)]
        for each in sessions[1:]:
            each.link.sendall(ask)
            each.read()
        sessions[0].link.sendall(changes)
        for _ in range(answers):
            sessions[0].read()
        for each in sessions:
            each.link.close()


def events(_servers, port, watchers=55, multis=1, parts=45000):
    Session(port, TIMEOUT_MS).ask("create", CREATE, create("/a"))
    changes = packet(multis, MULTI, multi(*[(SET_DATA, set_data("/a", b""))] * parts))
    return lambda: watched(port, watchers, packet(1, ADD_WATCH, number("/a", 0)), changes, multis)


def events_of_a_crowd(servers, port):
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
    """Creates a znode at this depth, and returns a multi of 1 MB that changes it."""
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


ROWS = {  # name: (what the hostile client does, kinds of servers, the one that it asks, function)
    "nobody": ("nothing", "o", "alone", nobody),
    "counts": ("300 getAllChildrenNumber over 100,000 znodes in one packet", "o", "alone", counts),
    "answers": ("500 reads of 1 MB in one packet, nothing read back", "o", "alone", long_answers),
    "multiread": ("a multiRead that names a znode of 1 MB 1,200 times", "o", "alone", multi_read),
    "flood": ("500,000 requests before the session is granted", "ooo", "follower", flood),
    "acl": ("a create with 30,000 ACL entries", "o", "alone", long_acl),
    "multi": ("a multi with 15,000 children below a znode of 1 MB", "o", "alone", long_multi),
    "multi3": ("the same at a follower", "ooo", "follower", long_multi),
    "multi4": ("the same at an observer", "oooo", "observer", long_multi),
    "names": ("four auth with user names of 1 MB, and a write", "ooo", "follower", long_identities),
    "watches": ("400,000 watches, and clients that come and go", "o", "alone", watches),
    "joins": ("an empty server joins an ensemble with 390 MB, and again", "ooo", "leader", joins),
    "silent": ("260 silent connections to the quorum port", "ooo", "leader", silent),
    "children": ("getChildren of 6,000 names of 4 KB", "o", "alone", long_names),
    "million": ("getChildren of 1,000,000 names", "o", "alone", many_names),
    "nested": ("getAllChildrenNumber over 500,000 parents", "o", "alone", nested_counts),
    "lists": ("55 connections list 12,000 children", "o", "alone", crowd_of_lists),
    "between": ("7 connections list 16 MB of names between two writes", "o", "alone", lists_between_writes),
    "quota": ("a new quota over 200,000 znodes", "o", "alone", new_quotas),
    "multis": ("55 connections send a refused multi of 50,000 parts", "o", "alone", crowd_of_multis),
    "orphans": ("8 connections write 1 MB and break, and new ones come", "o", "alone", orphans),
    "identity": ("20 connections write to a znode whose ACL names anyone 45,000 times", "o", "alone", one_identity),
    "longpaths": ("5,000 ephemerals with paths of 16 KB, and the end of their session", "o", "alone", long_ephemerals),
    "data": ("a write of 1 MB", "o", "alone", long_data),
    "data3": ("a write of 1 MB, three servers", "ooo", "leader", long_data),
    "refused": ("a write of 1 MB that is refused", "o", "alone", long_refusals),
    "noauth": ("1,000 writes that an ACL of 40,000 entries refuses", "ooo", "follower", refusals_by_acl),
    "restore": ("a setWatches of 100,000 paths, and the end of its session", "o", "alone", restored_watches),
    "ephemerals": ("50,000 ephemerals, and the end of their session", "o", "alone", ephemerals),
    "ephemerals4": ("the same at an observer", "oooo", "observer", ephemerals),
    "events": ("a multi of 45,000 changes that 55 connections watch", "o", "alone", events),
    "crowd": ("20 multis of 250 changes that 900 connections watch", "o", "alone", events_of_a_crowd),
    "once": ("a multi that fires 5,000 one-shot watches of each of 49 connections", "o", "alone", one_shot_events),
    "busy": ("100 MB of events while two connections list 100,000 children", "ooo", "leader", events_among_reads),
    "busier": ("the same while two more write", "ooo", "leader", events_among_writes),
    "syncs": ("55 watchers with two syncs each behind a multi on a deep znode", "o", "alone", syncs_behind_events),
    "ancestors": ("multis on a znode whose 200 ancestors 300 connections watch", "o", "alone", watched_ancestors),
}


# --- Measurement -----------------------------------------------------------------------------------------------------

class Hostile:
    """Runs the function in a process of its own, behind all others, and ends what it has started, too."""

    def __init__(self, forever):
        self.process = multiprocessing.get_context("fork").Process(target=self.run, args=(forever,))

    @staticmethod
    def run(forever):
        os.setpgid(0, 0)
        os.nice(10)  # it stands for a client on another machine
        forever()

    def __enter__(self):
        self.process.start()

    def __exit__(self, *_):
        os.killpg(self.process.pid, signal.SIGKILL)
        self.process.join()


def reads(port, seconds):
    """Seconds that each read took, and whether the session that only pings lives."""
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
    _, kinds, asked, prepare = ROWS[row]
    observers = [len(kinds)] if asked == "observer" else []
    with Servers(kinds, settings="maxClientCnxns=0", observers=observers) as servers:
        servers.start(*servers.ids[:-1] if prepare is joins else servers.ids)
        servers.serving()
        leader = servers.leader() if len(kinds) > 1 else 1
        others = observers or [each for each in servers.ids if each != leader]
        at = leader if asked in ("alone", "leader") else others[0]
        with Hostile(prepare(servers, servers.port(at))):
            time.sleep(0.5)
            return reads(servers.port(at), seconds)


def main():
    options = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    options.add_argument("replica", help="the program quorumscope-replica")
    options.add_argument("rows", metavar="ROW", nargs="*", help="one of: " + ", ".join(ROWS))
    options.add_argument("--seconds", type=float, default=10, help="length of each measurement")
    chosen = options.parse_args()
    print("| a hostile client repeats | median | 99 of 100 | longest | the session that pings |")
    print("|---|---|---|---|---|")
    all_live = True
    for row in chosen.rows or ROWS:
        taken, lives = measure(row, chosen.seconds)
        taken.sort()
        times = [1000 * taken[min(len(taken) - 1, int(len(taken) * part))] for part in (0.5, 0.99, 1)]
        print("| %s | %.1f ms | %.1f ms | %.1f ms | %s |" % (ROWS[row][0], *times, "lives" if lives else "HAS ENDED"),
              flush=True)
        all_live = all_live and lives
    return 0 if all_live else 1


if __name__ == "__main__":
    sys.exit(main())
