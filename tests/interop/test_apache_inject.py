"""Runs the tests of the `inject` command on Apache ZooKeeper."""

import test_inject
from harness import main


class ApacheInject(test_inject.Inject):
    options = ["--apache"]


if __name__ == "__main__":
    main()
