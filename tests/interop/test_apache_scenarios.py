"""Runs the shipped scenarios on our servers and on Apache ZooKeeper, and compares the outcomes. The guide's page on Apache
ZooKeeper lists the scenarios that end differently."""

import pathlib
import re
import unittest

from harness import free_block, main, run

RESOURCES = pathlib.Path(__file__).parents[2] / "resources"
REFUSED = 2


def outcome(scenario, *arguments):
    """Returns the exit status and the failed line, if any, followed by the output."""
    status, output, log = run(["run", str(scenario), "--backend", "local", "--port", str(free_block(9)), *arguments])
    text = "\n".join(output + log)
    failed = re.search(r"\.scenario:(\d+):", text)
    return (status, failed and scenario.read_text().splitlines()[int(failed[1]) - 1].strip()), text


class Scenarios(unittest.TestCase):
    def test_outcomes_differ_only_as_documented(self):
        page = (RESOURCES / "guide/en/apache.md").read_text()
        differences = dict(re.findall(r"^\| `(\w+)` \| `(.+?)` \|", page, re.M))
        passed = 0
        for scenario in sorted(RESOURCES.glob("scenarios/*.scenario")):
            apache, text = outcome(scenario, "--apache")
            if apache[0] == REFUSED:
                continue
            ours, _ = outcome(scenario)
            print(scenario.stem, "ours:", ours, "Apache:", apache, flush=True)
            with self.subTest(scenario.stem):
                self.assertIn(apache, [ours, (1, differences.get(scenario.stem, ""))], text)
            passed += apache[0] == 0 and scenario.stem not in differences
        self.assertGreaterEqual(passed, 9)


if __name__ == "__main__":
    main()
