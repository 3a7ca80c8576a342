"""What operators do with data directories: no write that an ensemble has acknowledged may be lost by it."""

import datetime
import os
import shutil
import unittest

from harness import main, require
from kazoo_clients import client, stop
from servers import Servers


def numbered(prefix, count):
    return ["%s%02d" % (prefix, number) for number in range(count)]


def add(servers, names, *ids):
    """Creates a znode for each name, through the given servers or through all that run."""
    zk = client(servers.hosts(*ids))
    for name in names:
        zk.create("/" + name, b"x")
    stop(zk)


def held(servers, server):
    """The names of the znodes that the server holds."""
    zk = client(servers.hosts(server))
    zk.sync("/")
    names = set(zk.get_children("/")) - {"zookeeper"}
    stop(zk)
    return names


def run_alone(servers, server, names):
    """Starts the server as a standalone one with the directory that it has, creates znodes, and ends it."""
    servers.alone.add(server)
    servers.start(server)
    servers.serving(server)
    add(servers, names, server)
    servers.end(server)
    servers.alone.remove(server)


def read_text(path):
    """The text of a file; empty if there is none."""
    if not os.path.exists(path):
        return ""
    with open(path, encoding="ascii") as file:
        return file.read()


def elect_often(servers):
    """Starts and ends an ensemble four times, with a write, so that its epochs are later than those of a new one."""
    for _ in range(4):
        servers.start()
        servers.serving()
        add(servers, ["other%d" % servers.leader()] if not held(servers, 1) else [])
        for each in servers.ids:
            servers.end(each)


class LostWrites(unittest.TestCase):
    def all_hold(self, servers, names):
        """All servers hold these znodes, and no two of them hold different ones. Ours have agreed on one id."""
        servers.serving()
        ids = set()
        for each in servers.ids:
            file = os.path.join(servers.data(each), "version-2", "ensembleId")
            if servers.kinds[each] == "o":
                require(lambda: read_text(file).endswith(" 1"), "server %d has an agreed id" % each)
                ids.add(read_text(file).split()[0])
        self.assertLessEqual(len(ids), 1)
        self.assertEqual(set(names) - held(servers, servers.ids[0]), set())
        for each in servers.ids[1:]:
            require(lambda: held(servers, each) == held(servers, servers.ids[0]), "server %d holds the same" % each)

    def test_a_standalone_server_joins_an_ensemble(self):
        for kinds in "ooo", "aaa":
            with self.subTest(kinds), Servers(kinds) as servers:
                run_alone(servers, 1, numbered("old", 30))
                run_alone(servers, 1, numbered("older", 10))
                servers.start(2, 3)
                servers.serving(2, 3)
                add(servers, numbered("new", 10))
                servers.start(1)
                self.all_hold(servers, numbered("new", 10))

    def test_an_ensemble_grows_from_a_standalone_server(self):
        """Apache's ensemble has no znodes in the end if its new servers are up first."""
        for kinds, last in [("ooo", 3), ("ooo", 1), ("aaa", 3)]:
            with self.subTest(kinds, last=last), Servers(kinds) as servers:
                run_alone(servers, 1, numbered("old", 30))
                first = [each for each in servers.ids if each != last]
                for each in first:
                    servers.start(each)
                servers.serving(*first)
                servers.start(last)
                self.all_hold(servers, numbered("old", 30))
                for each in servers.ids:
                    servers.end(each)
                servers.start()
                self.all_hold(servers, numbered("old", 30))

    def test_an_election_waits_for_servers_that_may_start(self):
        """The third server could come a moment later, and have the only data."""
        with Servers("ooo") as servers:
            servers.start(1, 2)
            log = servers.log(servers.leader()).splitlines()

            def time_of(role):
                line = next(line for line in log if role in line)
                return datetime.datetime.strptime(line[:23], "%Y-%m-%d %H:%M:%S,%f")
            waited = time_of(" LEADING, synchronization") - time_of(" LOOKING, election")
            self.assertGreaterEqual(waited, datetime.timedelta(milliseconds=199))

    def test_a_look_at_the_data_of_a_follower(self):
        """`together`: the others are stopped, too, and all start at once."""
        for together in (False, True):
            with self.subTest(together=together), Servers("ooo") as servers:
                servers.start()
                servers.serving()
                add(servers, numbered("before", 5))
                follower = next(each for each in servers.ids if each != servers.leader())
                servers.end(follower)
                run_alone(servers, follower, numbered("alone", 40))
                add(servers, numbered("meanwhile", 30))
                if together:
                    for each in list(servers.processes):
                        servers.end(each)
                    servers.start()
                else:
                    servers.start(follower)
                self.all_hold(servers, numbered("before", 5) + numbered("meanwhile", 30))
                self.assertTrue(os.path.isdir(os.path.join(servers.data(follower), "version-2.alone")))

    def test_what_was_written_alone_stays_if_nobody_else_wrote(self):
        with Servers("ooo") as servers:
            servers.start()
            servers.serving()
            add(servers, numbered("before", 5))
            for each in servers.ids:
                servers.end(each)
            run_alone(servers, 1, numbered("alone", 5))
            servers.start(1, 2)  # the other two could elect a leader without server 1
            servers.serving()
            servers.start(3)
            self.all_hold(servers, numbered("before", 5) + numbered("alone", 5))
            add(servers, numbered("after", 5))
            for each in servers.ids:  # the same directories once more, and server 1 is an ordinary member
                servers.end(each)
            servers.start()
            self.all_hold(servers, numbered("before", 5) + numbered("alone", 5) + numbered("after", 5))

    def test_a_disk_of_another_ensemble(self):
        """`with_id`: false for a disk that was written before there were ids. Its later epochs give it away."""
        for with_id in (True, False):
            with self.subTest(with_id=with_id), Servers("ooo") as other, Servers("ooo") as servers:
                elect_often(other)
                servers.start()
                servers.serving()
                servers.end(3)
                servers.wipe(3)
                version = os.path.join(servers.data(3), "version-2")
                shutil.copytree(os.path.join(other.data(3), "version-2"), version)
                if not with_id:
                    os.remove(os.path.join(version, "ensembleId"))
                add(servers, numbered("ours", 30))
                servers.start(3)
                said = version + " belongs to another ensemble"
                require(lambda: said in servers.log(3), "server 3 says why it stays out")
                add(servers, ["still"], 1, 2)
                for each in (1, 2):
                    servers.kill(each)
                    servers.start(each)
                servers.serving(1, 2)
                self.assertEqual(held(servers, 1), set(numbered("ours", 30) + ["still"]))

    def test_the_server_with_the_data_starts_last(self):
        """The other two have lost their disks. Without a client, nothing keeps them from taking its data. `late`: clients
        have written to them, so an operator has to decide."""
        for late in (False, True):
            with self.subTest(late=late), Servers("ooo") as servers:
                servers.start()
                servers.serving()
                add(servers, numbered("old", 30))
                for each in servers.ids:
                    servers.end(each)
                servers.wipe(1)
                servers.wipe(2)
                servers.start(1, 2)
                servers.serving(1, 2)
                if late:
                    add(servers, numbered("new", 5), 1, 2)
                servers.start(3)
                if late:
                    require(lambda: "if this is the data to keep" in servers.log(3), "server 3 says what to do")
                    for each in servers.ids:
                        servers.end(each)
                    servers.wipe(1)
                    servers.wipe(2)
                    servers.start()
                self.all_hold(servers, numbered("old", 30))

    def test_a_disk_of_another_ensemble_while_nobody_serves(self):
        with Servers("ooo") as other, Servers("ooo") as servers:
            elect_often(other)
            servers.start()
            servers.serving()
            add(servers, numbered("ours", 30))
            for each in servers.ids:
                servers.end(each)
            version = os.path.join(servers.data(3), "version-2")
            os.rename(version, version + ".own")
            shutil.copytree(os.path.join(other.data(3), "version-2"), version)
            servers.start()
            servers.serving(1, 2)
            self.assertEqual(held(servers, 1), set(numbered("ours", 30)))
            said = version + " belongs to another ensemble"
            require(lambda: said in servers.log(3), "server 3 says why it stays out")
            self.assertIsNone(servers.mode(3))
            servers.end(3)
            servers.wipe(3)
            os.rename(version + ".own", version)
            servers.start(3)
            self.all_hold(servers, numbered("ours", 30))


if __name__ == "__main__":
    main()
