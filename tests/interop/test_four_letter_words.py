"""Compares the four-letter word output of quorumscope-replica and Apache ZooKeeper 3.8.0 in the same situations. Keys
and formats must match line by line. Numbers, IDs, dates and anything that depends on hash table order may differ."""

import re
import time
import unittest

from harness import main, require
from kazoo_clients import client, stop
from kazoo.exceptions import ZookeeperError
from servers import Servers, ask, word

MASK_307 = "stmk\0\0\0\0\0\0\x01\x33"
LOOKING = ["ruok", "isro", "srvr", "stat", "mntr", "conf", "cons", "crst", "srst", "dirs", "dump", "wchs", "wchc",
           "wchp",
           "hash", "gtmk", MASK_307]

# Keys of mntr, without their prefix zk_, that quorumscope-replica must report in every role. Apache ZooKeeper reports
# more.
MONITORED = set("""version server_state ephemerals_count num_alive_connections avg_latency min_latency max_latency
    outstanding_requests znode_count global_sessions local_sessions packets_received packets_sent
    last_client_response_size min_client_response_size max_client_response_size watch_count approximate_data_size uptime
    max_file_descriptor_count open_file_descriptor_count bytes_received_count connection_request_count
    connection_revalidate_count revalidate_count stale_sessions_expired digest_mismatches_count proposal_count
    commit_count snap_count diff_count looking_count auth_failed_count response_bytes watch_bytes connection_rejected
    connection_drop_count sessionless_connections_expired""".split())
MEMBER_KEYS = {"peer_state", "quorum_size", "learner_proposal_received_count", "learner_commit_received_count"}
LEADER_KEYS = set("""learners synced_followers synced_observers synced_non_voting_followers pending_syncs leader_uptime
    last_proposal_size min_proposal_size max_proposal_size""".split())
for names, kinds in ((MONITORED, """readlatency updatelatency propagation_latency fsynctime snapshottime
        node_created_watch_count node_deleted_watch_count node_changed_watch_count node_children_watch_count"""),
                     (MEMBER_KEYS, "election_time unavailable_time")):
    names.update(part + "_" + kind for part in ("avg", "min", "max", "cnt", "sum") for kind in kinds.split())
ENVIRONMENT = ["zookeeper.version", "host.name", "os.name", "os.arch", "os.version", "user.name", "user.home",
               "user.dir"]


def ignored(event):
    pass


def masked(text):
    """Replaces numbers, dates and IDs with placeholders. Numbers followed by "]", such as [0] and [1], are kept."""
    text = re.sub(r"(version: |version\t|version=).*built on .*", r"\1VERSION", text)
    text = re.sub(r"\w{3} \w{3} \d\d \d\d:\d\d:\d\d \w+ \d{4}", "DATE", text)
    text = re.sub(r"=/.*/version-2", "=DIRECTORY", text)
    text = re.sub(r"lop=\w+", "lop=OP", text)
    text = re.sub(r"0x[0-9a-f]+", "HEX", text)
    return re.sub(r"\d+(\.\d+)*(?!\])", "N", text)


def consistent_dump(port):
    """Returns a `dump` response in which each expiry set's count matches its elements, or the third response if none
    does. Apache ZooKeeper does not hold a lock between counting and listing the elements."""
    for _ in range(3):
        dump = ask(port, "dump")
        sets = re.findall(r"^(\d+) expire at .*\n((?:\t.*\n)*)", dump, flags=re.M)
        if all(int(count) == elements.count("\n") for count, elements in sets):
            break
    return dump


def sections_of(dump):
    """Splits a `dump` response into sections. Omits empty expiry sets and the number of sets, which depend on
    timing."""
    lines = re.sub(r"^0 expire at .*\n", "", dump, flags=re.M)
    lines = re.sub(r"\(\d+\)/", "(SETS)/", lines)
    out = {}
    for part in re.split(r"^(?=\w.* dump:$)", lines, flags=re.M):
        if part:
            name, *rest = part.splitlines()
            expiry = [line for line in rest if " expire at " in line]
            others = [line for line in rest if line not in expiry]
            out[name] = [sorted(set(map(masked, expiry)))] + sorted(map(masked, others))
    return out


def blocks(text):
    """Splits text into blocks, each an unindented line and the indented lines below it. The blocks are sorted because
    their order may differ."""
    return sorted((masked(head), sorted(map(masked, filter(None, rest.split("\n"))))) for head, rest in
                  re.findall(r"^(\S.*)\n((?:\t.*\n)*)", text, flags=re.M))


def pairs(text, separator):
    return [tuple(line.split(separator, 1)) for line in text.splitlines() if separator in line]


class Situation:
    """Two clients of one server, with watches, ephemerals and enough writes for the server to record a digest. Long
    session timeouts prevent pings, during which a server lists the connection as [0] instead of [1]."""

    def __init__(self, servers, server):
        self.port = servers.port(server)
        self.clients = [client(servers.hosts(server), timeout=90), client(servers.hosts(server), timeout=80)]
        first, second = self.clients
        base = "/words-%d" % server
        first.create(base, b"1")
        for name in ("/e", "/f"):
            first.create(base + name, b"", ephemeral=True)
        first.get(base, watch=ignored)
        first.exists("/missing", watch=ignored)
        first.get_children(base, watch=ignored)
        second.get(base, watch=ignored)
        for answer in [second.create_async(base + "/n-", b"", sequence=True) for _ in range(140)]:
            answer.get(timeout=30)

    def answers(self):
        """Returns the responses to all four-letter words except mntr and envi, keyed by name. Anything that may differ
        between the two implementations is masked."""
        out = {name: masked(ask(self.port, name)) for name in ("ruok", "isro", "srvr", "conf", "dirs", "gtmk")}
        for name in ("stat", "cons"):
            out[name] = sorted(masked(ask(self.port, name)).split("\n"))
        out["order of stat"] = [line for line in masked(ask(self.port, "stat")).split("\n") if not line.startswith(" ")]
        out["end of cons"] = ask(self.port, "cons").endswith(")\n\n")
        out["dump"] = sections_of(consistent_dump(self.port))
        out["wchs"] = ask(self.port, "wchs")
        for name in ("wchc", "wchp"):
            text = ask(self.port, name)
            out[name] = (blocks(text), text.endswith("\n\n"), text.count("\n"))
        out["hash"] = {re.sub(r"^[0-9a-f]+: \d+$", "ZXID: DIGEST", line) for line in
                       ask(self.port, "hash").splitlines()}
        out["counts"] = re.findall(r"^(?:Connections|Node count|Proposal sizes).*: .*$", ask(self.port, "srvr"),
                                   flags=re.M)
        out["stmk"] = (ask(self.port, MASK_307), ask(self.port, "gtmk"))
        out["crst"] = ask(self.port, "crst")
        out["cons after crst"] = sorted(masked(ask(self.port, "cons")).split("\n"))
        out["srst"] = ask(self.port, "srst")
        out["srvr after srst"] = masked(ask(self.port, "srvr"))
        return out

    def stop(self):
        stop(*self.clients)


class OutputFormats(unittest.TestCase):
    maxDiff = None

    def compare(self, ours, apache):
        self.assertEqual(list(ours), list(apache))
        for name, answer in apache.items():
            with self.subTest(name):
                self.assertEqual(ours[name], answer)

    def compare_keys(self, ours, apache, expected):
        """Compares mntr and envi. quorumscope-replica must report exactly the expected keys, Apache ZooKeeper must also
        report them, and the values must have the same format."""
        got = dict(pairs(ours["mntr"], "\t"))
        theirs = dict(pairs(apache["mntr"], "\t"))
        self.assertEqual({key[len("zk_"):] for key in got}, expected)
        for key, value in got.items():
            with self.subTest(key):
                self.assertIn(key, theirs)
                if key != "zk_version":
                    self.assertEqual(masked(value), masked(theirs[key]))
        self.assertTrue(ours["envi"].startswith("Environment:\n") and apache["envi"].startswith("Environment:\n"))
        environment = [key for key, _ in pairs(ours["envi"], "=")]
        self.assertEqual(environment, ENVIRONMENT)
        self.assertEqual([key for key, _ in pairs(apache["envi"], "=") if key in environment], environment)

    def query_roles(self, kinds, roles):
        """Returns, for each role, the masked responses and the unmasked mntr and envi output."""
        out = {}
        with Servers(kinds, "maxSessionTimeout=90000") as servers:
            servers.start()
            servers.serving()
            leader = servers.leader() if len(kinds) > 1 else 1
            for role in roles:
                server = leader if role != "follower" else min(set(servers.ids) - {leader})
                self.assertEqual(servers.srvr_field(server, "Mode"), role)
                situation = Situation(servers, server)
                keyed = {name: ask(servers.port(server), name) for name in ("mntr", "envi")}
                out[role] = (situation.answers(), keyed)
                situation.stop()
        return out

    def same(self, size, expected):
        ours = self.query_roles("o" * size, list(expected))
        apache = self.query_roles("a" * size, list(expected))
        for role, keys in expected.items():
            with self.subTest(role):
                self.compare(ours[role][0], apache[role][0])
                self.compare_keys(ours[role][1], apache[role][1], keys)

    def test_standalone_output_matches_apache(self):
        self.same(1, {"standalone": MONITORED})

    def test_leader_and_follower_output_matches_apache(self):
        self.same(3, {"leader": MONITORED | MEMBER_KEYS | LEADER_KEYS, "follower": MONITORED | MEMBER_KEYS})

    def counted(self, kind, expected=None):
        """Returns the server's counters after each request in a series. The long session timeout keeps pings out of the
        counts. Polls for the `expected` result of each request, because Apache ZooKeeper counts a response's bytes only
        after sending it."""
        names = {"zk_" + name for name in """cnt_readlatency cnt_updatelatency last_client_response_size
            min_client_response_size max_client_response_size bytes_received_count connection_request_count
            auth_failed_count approximate_data_size watch_count packets_received response_bytes watch_bytes
            cnt_node_created_watch_count sum_node_changed_watch_count""".split()}
        out = []
        with Servers(kind, "maxSessionTimeout=90000") as servers:
            servers.start()
            servers.serving()
            port = servers.port(1)
            ask(port, "srst")
            zk = client(servers.hosts(), timeout=90)
            bad = zk.transaction()
            bad.create("/p/1")
            bad.check("/p", 99)
            good = zk.transaction()
            good.create("/p/1")
            notifications = queries = 0
            for name, request in [("start", lambda: None), ("create", lambda: zk.create("/p", b"abc")),
                                  ("create again", lambda: zk.create("/p", b"abc")),
                                  ("get", lambda: zk.get("/p", watch=ignored)), ("get none", lambda: zk.get("/q")),
                                  ("set", lambda: zk.set("/p", b"x")),
                                  ("set with bad version", lambda: zk.set("/p", b"x", 77)),
                                  ("sync", lambda: zk.sync("/p")), ("ACL", lambda: zk.get_acls("/p")),
                                  ("children", lambda: zk.get_children("/")),
                                  ("auth", lambda: zk.add_auth("digest", "ann:pw")), ("bad multi", bad.commit),
                                  ("multi", good.commit), ("delete", lambda: zk.delete("/p/1")),
                                  ("delete again", lambda: zk.delete("/p/1"))]:
                try:
                    request()
                except ZookeeperError as refused:
                    name += ": " + type(refused).__name__
                notifications = 1 if name == "set" else notifications  # the set triggers the watch from `get`
                connection, times = self.settled(port, notifications)
                queries += times
                end = time.monotonic() + 10
                while True:
                    monitored = {key: value for key, value in pairs(ask(port, "mntr"), "\t") if key in names}
                    for key, each in ("zk_packets_received", 1), ("zk_bytes_received_count", len("cons")):
                        # The server counts a four-letter word as a request.
                        monitored[key] = int(monitored[key]) - queries * each
                    queries += 1
                    step = (name, re.findall(r"(?:recved|sent|lop|to|lcxid)=\w+", connection), monitored)
                    if expected is None or step == expected[len(out)] or time.monotonic() > end:
                        break
                out.append(step)
            stop(zk)
        return out

    @staticmethod
    def settled(port, notifications):
        """Waits until the server has responded to all requests and sent `notifications` watch events, because Apache
        ZooKeeper counts a response only after writing it. Returns the `cons` line of the only session and the number of
        `cons` queries."""
        lines = []

        def is_counted():
            lines.append(next(line for line in ask(port, "cons").splitlines() if ",sid=" in line))
            received, sent = map(int, re.search(r"recved=(\d+),sent=(\d+)", lines[-1]).groups())
            return sent >= received + notifications

        require(is_counted, "every response is sent and counted")
        return lines[-1], len(lines)

    def test_counters_match_apache(self):
        expected = self.counted("o")
        for ours, apache in zip(expected, self.counted("a", expected), strict=True):
            self.assertEqual(ours, apache)

    def test_output_without_leader_matches_apache(self):
        """Queries the only running server of a three-server ensemble, which has no leader."""
        responses = []
        for kinds in ("ooo", "aaa"):
            with Servers(kinds) as servers:
                servers.start(1)
                require(lambda: word(servers.port(1), "isro") == "null", "the server responds to four-letter words")
                responses.append({name: ask(servers.port(1), name) for name in LOOKING})
                self.assertTrue(ask(servers.port(1), "envi").startswith("Environment:\n"))
        self.compare(*responses)


if __name__ == "__main__":
    main()
