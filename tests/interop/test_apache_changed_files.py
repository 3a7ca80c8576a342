"""Changes the files of Apache ZooKeeper servers. See test_changed_files.py."""

import apache_cluster  # noqa: F401 (sets the options of the JVM)
import test_changed_files
from harness import main


class ChangedFiles(test_changed_files.ChangedFiles):
    ARGUMENTS = ("--apache",)
    test_directory_of_another_ensemble = None  # Apache ZooKeeper cannot recognize such data.


class DataLoss(test_changed_files.DataLoss):
    ARGUMENTS = ("--apache",)
    ROUNDS = 5


if __name__ == "__main__":
    main()
