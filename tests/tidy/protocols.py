"""Checks that only the listed files test for a protocol, outside the protocols' own modules, presenters and checkers.

A test is a comparison with an enumerator of Protocol, a case label for one, or a use of ClusterState::slotLog(). Other
code asks for a capability (ProtocolTraits) or for a text (ProtocolPresenter), so that it serves a new protocol too.

usage: protocols.py ROOT"""

import re
import sys

import sources

OWN = re.compile(r"engine/(protocols|invariants)/|app/model/text/(\w+_presenter|slot_text)\.|"
                 r"app/views/history/txn_log/\w+_log_content\.")
TEST = re.compile(r"(==|!=|\bcase)\s*(qs::)?Protocol::|Protocol::\w+\s*[=!]=|\bslotLog\(\)")
# This list may only shrink. "How to add a protocol" in engine/README.md says what a new protocol needs in these files.
ALLOWED = {
    "app/model/history/caption.cpp",
    "app/model/state/cluster_state.cpp",
    "app/model/state/cluster_state.h",
    "app/views/history/txn_log/log_grid.cpp",
    "app/workspaces/compare/system_text.cpp",
    "engine/base/protocol.cpp",
    "engine/simulation/cli/report.cpp",
    "engine/simulation/fuzz/fuzz_run.cpp",
    "engine/simulation/fuzz/seed_run.cpp",
    "engine/simulation/model_check/runner/model_checker.cpp",
    "engine/simulation/model_check/zab/model_schedule.cpp",
    "engine/simulation/scenario/ensemble_line.cpp",
    "engine/simulation/simulator/storage.cpp",
}


def check(root, allowed=ALLOWED):
    findings, testing = [], set()
    for path in sources.cpp_files(root):
        text = sources.blank(sources.read(root, path), literals=True)
        match = None if OWN.match(path) else TEST.search(text)
        if match:
            testing.add(path)
        if match and path not in allowed:
            findings.append("%s:%d: ask ProtocolTraits or ProtocolPresenter instead of testing for a protocol"
                            % (path, text.count("\n", 0, match.start()) + 1))
    return findings + ["%s no longer tests for a protocol, so remove it from ALLOWED" % path
                       for path in sorted(allowed - testing)]


if __name__ == "__main__":
    sys.exit(sources.report(check(sys.argv[1])))
