"""Interrupts the changes of a cluster of Apache ZooKeeper servers. See test_interrupted_changes.py."""

import pathlib

import apache_cluster  # noqa: F401 (sets the options of the JVM)
import test_interrupted_changes
from harness import main, require


class InterruptedChanges(test_interrupted_changes.InterruptedChanges):
    ARGUMENTS = ("--apache",)

    def test_removed_server_has_a_list_without_itself(self):
        self.create(*self.ARGUMENTS)
        self.znode("create", "/data")
        leader = self.cluster.leader()["id"]
        leaving, slow = (n for n in (1, 2, 3) if n != leader)
        self.cluster.ok("exec", "delay %d->%d 700ms" % (leader, slow))
        self.cluster.ok("exec", "remove-server %d" % leaving)
        own = pathlib.Path(self.cluster.directory, str(leaving))

        def has_left():
            try:
                active = (own / "zoo.cfg").read_text().partition("dynamicConfigFile=")[2].split()[0]
                return "server.%d=" % leaving not in pathlib.Path(active).read_text()
            except FileNotFoundError:
                return True
        require(has_left, "the server saves the new list")
        self.recover([])


if __name__ == "__main__":
    main()
