"""Compares what Quorumscope reads from the data directory of a killed Apache server with Apache's own results."""

import glob
import json
import os
import re
import subprocess
import threading
import unittest

from harness import PROGRAM, main, require
from kazoo_clients import client, stop
from kazoo.exceptions import KazooException
from kazoo.security import OPEN_ACL_UNSAFE, make_acl
from servers import JARS, Servers, tree_of

WRITERS = 4


def contents_of(directory):
    """Returns the bytes and the modification time of everything in the directory."""
    out = {}
    for path in glob.glob(directory + "/**", recursive=True):
        out[path] = [os.stat(path).st_mtime_ns]
        if os.path.isfile(path):
            with open(path, "rb") as file:
                out[path].append(file.read())
    return out


def inspect(*arguments):
    out = json.loads(subprocess.run([PROGRAM, *arguments], check=True, stdout=subprocess.PIPE).stdout)
    out["tree"] = {path: znode for path, znode in out["tree"].items() if not path.startswith("/zookeeper")}
    return out


def served_tree(zk):
    return {path: [data.decode(), len(acl), list(stat)] for path, (data, acl, stat) in tree_of(zk).items()}


def write_round(zk, number):
    path = zk.create("/load/item-", b"new", sequence=True, makepath=True)
    zk.create(path + "/owner", ephemeral=True)
    multi = zk.transaction()
    multi.set_data(path, b"%d" % number)
    multi.check("/load", number % 2)  # fails every other time
    multi.commit()
    zk.set_acls(path, OPEN_ACL_UNSAFE + [make_acl("ip", "10.0.0.1", read=True)])
    if number % 3:
        zk.delete(path + "/owner")
        zk.delete(path)


class DataDirectory(unittest.TestCase):
    def kill_while_writing(self, servers):
        """Returns a zxid and the tree at that zxid, from before the last writes."""
        clients = [client(servers.hosts(1), timeout=60) for _ in range(WRITERS)]
        for number in range(40):
            write_round(clients[0], number)
        earlier = served_tree(clients[0])
        zxid = clients[0].last_zxid
        rounds = []

        def write(zk):
            try:
                while True:
                    write_round(zk, len(rounds))
                    rounds.append(zk)
            except KazooException:
                pass

        threads = [threading.Thread(target=write, args=(zk,)) for zk in clients]
        for thread in threads:
            thread.start()
        require(lambda: len(rounds) >= 150, "the writes")
        servers.kill(1)
        for zk, thread in zip(clients, threads):
            zk.stop()
            thread.join()
            zk.close()
        return zxid, earlier

    def check(self, settings):
        with Servers("a", "snapCount=100\npreAllocSize=64\nmaxSessionTimeout=60000\n" + settings) as servers:
            servers.start()
            servers.serving()
            zxid, earlier = self.kill_while_writing(servers)
            before = contents_of(servers.data(1))
            final = inspect(servers.data(1))
            self.assertEqual(inspect(servers.data(1), hex(zxid))["tree"], earlier)
            self.assertEqual(contents_of(servers.data(1)), before)
            self.assertTrue(final["exact"])
            self.assertGreater(len(glob.glob(servers.data(1) + "/version-2/snapshot.*")), 3)
            # The kill can leave only the newest snapshot and the newest log incomplete.
            self.assertLessEqual(len(final["problems"]), 2, final["problems"])

            toolkit = ["java", "-cp", JARS, "org.apache.zookeeper.server.persistence.TxnLogToolkit"]
            newest = max(glob.glob(servers.data(1) + "/version-2/log.*"), key=lambda log: int(log.split(".")[-1], 16))
            dump = subprocess.run(toolkit + [newest], capture_output=True, text=True, errors="replace", check=False)
            listed = [[int(each, 16) for each in pair]
                      for pair in re.findall(r"session 0x(\w+) cxid 0x\w+ zxid 0x(\w+)", dump.stdout)]
            first = int(newest.split(".")[-1], 16)
            self.assertEqual([txn for txn in final["txns"] if txn[1] >= first], listed)

            # Apache 3.8.0 cannot start if it was killed before it wrote the header of a new log (ZOOKEEPER-2332).
            if not listed:
                os.remove(newest)
            servers.start()
            servers.serving()
            zk = client(servers.hosts(1))
            self.addCleanup(stop, zk)
            self.assertEqual(final["tree"], served_tree(zk))
            zk.stop()

    def test_killed_server(self):
        self.check("")

    def test_compressed_snapshots(self):
        self.check("snapshot.compression.method=gz")


if __name__ == "__main__":
    main()
