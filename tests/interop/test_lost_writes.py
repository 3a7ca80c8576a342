"""Tests that common operator actions on data directories never lose a write that the ensemble acknowledged."""

import datetime
import os
import pathlib
import shutil
import unittest

from harness import DEADLINE, main, require
from kazoo_clients import client, fresh, stop
from servers import Servers


def numbered(prefix, count):
    return ["%s%02d" % (prefix, number) for number in range(count)]


def add(servers, names, *ids):
    """Creates a znode for each name through the given servers, or through any running server by default."""
    zk = client(servers.hosts(*ids))
    for name in names:
        zk.create("/" + name, b"x")
    stop(zk)


def held(servers, server):
    """Returns the names of the top-level znodes on the server."""
    zk = client(servers.hosts(server))
    names = set(fresh(zk).get_children("/")) - {"zookeeper"}
    stop(zk)
    return names


def run_alone(servers, server, names):
    """Starts the server in standalone mode on its existing directory, creates znodes, and stops it."""
    servers.standalone.add(server)
    servers.start(server)
    servers.serving(server)
    add(servers, names, server)
    servers.terminate(server)
    servers.standalone.remove(server)


def files_of(servers, server):
    """Returns the contents of the files in the server's version-2 directory, keyed by name."""
    return {file.name: file.read_bytes() for file in pathlib.Path(servers.data(server), "version-2").iterdir()}


def restore(servers, files):
    """Writes the files into a new version-2 directory on every server."""
    for each in servers.ids:
        directory = pathlib.Path(servers.data(each), "version-2")
        directory.mkdir(parents=True)
        for name, content in files.items():
            (directory / name).write_bytes(content)


def read_text(path):
    """Returns the contents of a file, or an empty string if the file does not exist."""
    if not os.path.exists(path):
        return ""
    with open(path, encoding="ascii") as file:
        return file.read()


def advance_epochs(servers):
    """Starts and stops an ensemble four times, with one write, so that its epoch is higher than a new ensemble's."""
    for _ in range(4):
        servers.start()
        servers.serving()
        add(servers, ["other%d" % servers.leader()] if not held(servers, 1) else [])
        for each in servers.ids:
            servers.terminate(each)


class LostWrites(unittest.TestCase):
    def check_all_have(self, servers, names):
        """Checks that all servers have the same znodes, including `names`, and that the quorumscope-replica servers
        agree on one ensemble ID."""
        servers.serving()
        ids = set()
        for each in servers.ids:
            file = os.path.join(servers.data(each), "version-2", "ensembleId")
            if servers.kinds[each] == "o":
                require(lambda: read_text(file).endswith(" 1"), "server %d has an agreed ensemble ID" % each)
                ids.add(read_text(file).split()[0])
        self.assertLessEqual(len(ids), 1)
        self.assertEqual(set(names) - held(servers, servers.ids[0]), set())
        for each in servers.ids[1:]:
            require(lambda: held(servers, each) == held(servers, servers.ids[0]),
                    "server %d has the same znodes" % each)

    def check_refuses_standalone_data(self, servers, server):
        """Starts the server as a member. It must exit with an explanation and leave its files unchanged."""
        before = files_of(servers, server)
        servers.start(server)
        self.assertEqual(servers.processes.pop(server).wait(DEADLINE), 2)
        self.assertIn("version-2: this data was written in standalone mode", servers.log(server))
        self.assertEqual(files_of(servers, server), before)

    def test_growing_from_standalone_server_keeps_its_writes(self):
        with Servers("ooo") as servers:
            run_alone(servers, 1, numbered("old", 30))
            run_alone(servers, 1, numbered("older", 10))
            self.check_refuses_standalone_data(servers, 1)
            files = files_of(servers, 1)
            servers.wipe(1)
            restore(servers, {name: files[name] for name in files if name.startswith(("snapshot.", "log."))})
            servers.start()
            self.check_all_have(servers, numbered("old", 30) + numbered("older", 10))

    def test_election_waits_for_servers_that_may_start(self):
        """The third server might start shortly afterward with the only copy of the data."""
        with Servers("ooo") as servers:
            servers.start(1, 2)
            log = servers.log(servers.leader()).splitlines()

            def time_of(role):
                line = next(line for line in log if role in line)
                return datetime.datetime.strptime(line[:23], "%Y-%m-%d %H:%M:%S,%f")
            waited = time_of(" LEADING, synchronization") - time_of(" LOOKING, election")
            self.assertGreaterEqual(waited, datetime.timedelta(milliseconds=199))

    def test_running_follower_standalone_keeps_ensemble_writes(self):
        with Servers("ooo") as servers:
            servers.start()
            servers.serving()
            add(servers, numbered("before", 5))
            follower = servers.follower()
            servers.terminate(follower)
            run_alone(servers, follower, numbered("alone", 40))
            add(servers, numbered("meanwhile", 30))
            self.check_refuses_standalone_data(servers, follower)
            servers.wipe(follower)
            servers.start(follower)
            self.check_all_have(servers, numbered("before", 5) + numbered("meanwhile", 30))

    def test_rejects_disk_from_another_ensemble(self):
        """If `with_id` is false, the disk predates ensemble IDs and is detected by its higher epoch."""
        for with_id in (True, False):
            with self.subTest(with_id=with_id), Servers("ooo") as other, Servers("ooo") as servers:
                advance_epochs(other)
                servers.start()
                servers.serving()
                servers.terminate(3)
                servers.wipe(3)
                version = os.path.join(servers.data(3), "version-2")
                shutil.copytree(os.path.join(other.data(3), "version-2"), version)
                if not with_id:
                    os.remove(os.path.join(version, "ensembleId"))
                add(servers, numbered("ours", 30))
                servers.start(3)
                message = version + " belongs to a different ensemble"
                require(lambda: message in servers.log(3), "server 3 logs why it does not join")
                add(servers, ["still"], 1, 2)
                for each in (1, 2):
                    servers.kill(each)
                    servers.start(each)
                servers.serving(1, 2)
                self.assertEqual(held(servers, 1), set(numbered("ours", 30) + ["still"]))

    def test_data_survives_if_its_server_starts_last(self):
        """The other two servers have lost their disks. If no client has used them, they adopt the third server's data.
        If `late` is true, clients have already written to them, so an operator must decide which data to keep."""
        for late in (False, True):
            with self.subTest(late=late), Servers("ooo") as servers:
                servers.start()
                servers.serving()
                add(servers, numbered("old", 30), 3)
                for each in servers.ids:
                    servers.terminate(each)
                servers.wipe(1)
                servers.wipe(2)
                servers.start(1, 2)
                servers.serving(1, 2)
                if late:
                    add(servers, numbered("new", 5), 1, 2)
                servers.start(3)
                if late:
                    require(lambda: "If this is the data to keep" in servers.log(3),
                            "server 3 logs recovery instructions")
                    for each in servers.ids:
                        servers.terminate(each)
                    servers.wipe(1)
                    servers.wipe(2)
                    servers.start()
                self.check_all_have(servers, numbered("old", 30))

    def test_rejects_disk_from_another_ensemble_during_full_restart(self):
        with Servers("ooo") as other, Servers("ooo") as servers:
            advance_epochs(other)
            servers.start()
            servers.serving()
            add(servers, numbered("ours", 30))
            for each in servers.ids:
                servers.terminate(each)
            version = os.path.join(servers.data(3), "version-2")
            os.rename(version, version + ".own")
            shutil.copytree(os.path.join(other.data(3), "version-2"), version)
            servers.start()
            servers.serving(1, 2)
            self.assertEqual(held(servers, 1), set(numbered("ours", 30)))
            message = version + " belongs to a different ensemble"
            require(lambda: message in servers.log(3), "server 3 logs why it does not join")
            self.assertIsNone(servers.mode(3))
            servers.terminate(3)
            servers.wipe(3)
            os.rename(version + ".own", version)
            servers.start(3)
            self.check_all_have(servers, numbered("ours", 30))


if __name__ == "__main__":
    main()
