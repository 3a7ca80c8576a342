"""Tests the rules of test_run.py on Apache ZooKeeper's servers."""

import test_run
from harness import main


class Apache(test_run.Case, test_run.Rules):
    backend = ["--apache"]


if __name__ == "__main__":
    main()
