"""Runs the tests of test_sites.py on Apache ZooKeeper's servers."""

import test_sites
from harness import main


class Apache(test_sites.Sites):
    backend = ["--apache"]


if __name__ == "__main__":
    main()
