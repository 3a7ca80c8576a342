"""Tests that recording never disturbs Apache ZooKeeper servers. See test_recorder.py."""

import apache_cluster  # noqa: F401 (sets the options of the JVM)
import test_recorder
from harness import main


class Recorder(test_recorder.Recorder):
    ARGUMENTS = ("--apache",)


if __name__ == "__main__":
    main()
