"""Checks the invariants of Apache ZooKeeper servers that start from their disks. See test_cluster_history.py."""

import apache_cluster  # noqa: F401 (sets the options of the JVM)
import test_cluster_history
from harness import main


class Recovery(test_cluster_history.Recovery):
    ARGUMENTS = ("--apache",)
    CHECKS = "S-01 S-03 Z-03"


if __name__ == "__main__":
    main()
