"""Checks that only the listed files test for a protocol, outside the protocols' own modules, presenters and checkers.

A direct test is a comparison with an enumerator of Protocol, a case label for one, or a use of ClusterState::slotLog().
An indirect test is the same for a message kind, a phase or a timer that only some protocols have, or a use of
ClusterState::raft(). Other code asks a table for the purpose (typeOf), ProtocolTraits for a capability, or
ProtocolPresenter for a text, so that it serves a new protocol too.

usage: protocols.py ROOT"""

import os
import re
import sys

import sources

# The protocols, their checkers and their presenters. describe.cpp is the presenter of the records of all protocols.
OWN = re.compile(r"engine/(protocols|invariants)/|engine/simulation/model_check/zab/|engine/trace/text/describe\.cpp|"
                 r"app/model/text/(\w+_presenter|slot_text)\.|app/gui/views/txn_log/\w+_log_content\.")
# These files serve one protocol or the request log, as most of their names say, so they may use its vocabulary.
SINGLE_PROTOCOL = re.compile(r".*[/_](zab|raft|paxos|slot|request_log)_\w+\.|engine/server/apache/|"
                             r"app/gui/views/txn_log/log_snapshot\.")
# These lists may only shrink. "How to add a protocol" in engine/README.md says what a new protocol needs in the files.
ALLOWED = {
    "app/model/index/caption.cpp",
    "app/model/state/cluster_state.cpp",
    "app/model/state/cluster_state.h",
    "app/gui/views/txn_log/log_content.cpp",
    "engine/base/protocol.cpp",
    "engine/simulation/cli/report.cpp",
    "engine/simulation/fuzz/fuzz_run.cpp",
    "engine/simulation/fuzz/seed_run.cpp",
    "engine/simulation/model_check/runner/model_checker.cpp",
}
ALLOWED_INDIRECT = {
    "app/model/index/caption_causes.cpp",  # Finds the messages of a Paxos step.
    "app/model/state/cluster_state.cpp",  # Feeds the projection of each protocol.
    "app/gui/views/sequence/sequence_index.cpp",  # Follows the synchronization of a ZAB learner.
    "engine/server/replica/admin_commands.cpp",  # Reports the state of ZAB as ZooKeeper does.
    "engine/simulation/fuzz/goal_tracker.cpp",  # Each coverage goal belongs to one protocol.
    "engine/simulation/scenario/run_observer.cpp",  # Only ZAB has the scenario event `acked`.
    "engine/simulation/scenario/step_evaluator.cpp",  # The same.
    "engine/trace/recording/compaction.cpp",  # Retains what the projection of each protocol needs.
}

TABLES = {"MessageKind": "message_kinds.def", "Phase": "phases.def", "TimerKind": "timer_kinds.def"}
ROW = re.compile(r'^[A-Z]+\((\w+),\s*"[^"]*",\s*([^,]+),', re.MULTILINE)  # The enumerator and its protocols.
PROTOCOLS_WITH_LEADER = {"Zab", "MultiPaxos", "Raft"}
# These stand for the absence of a phase or a message.
PLACEHOLDERS = {"Phase::None", "MessageKind::End"}
COMPARISON = r"(?:[=!]=|\s[<>]=?\s)"


def test_for(value):
    """Returns a pattern that matches a comparison with the pattern `value`, or a case label for it."""
    value = r"(?<![\w:])(?:qs::)?(?:trace::)?(?:%s)\b(?!::)" % value
    return r"(?:%s|\bcase)\s*%s|%s\s*%s" % (COMPARISON, value, value, COMPARISON)


DIRECT_TEST = re.compile(test_for(r"Protocol::\w+") + r"|\bslotLog\(\)")


def specific_enumerators(root):
    """Returns {enum: enumerators} for the rows of the tables that some protocol with a leader lacks."""
    out = {}
    for enum, file in TABLES.items():
        rows = ROW.findall(sources.read(root, os.path.join("engine/base", file)))
        out[enum] = [name for name, protocols in rows
                     if not PROTOCOLS_WITH_LEADER <= set(re.findall(r"\w+", protocols))
                     and enum + "::" + name not in PLACEHOLDERS]
    return out


def indirect_test(text, enumerators):
    """Returns the first match of an indirect test, or None."""
    values = []
    for enum, names in enumerators.items():
        if enum not in text:
            continue
        is_in_scope = re.search(r"\busing enum (\w+::)*%s;" % enum, text)
        values.append(r"(?:%s::)%s(?:%s)" % (enum, "?" if is_in_scope else "", "|".join(names)))
    patterns = [r"(?:\.|->)raft\(\)"] + [test_for(value) for value in values]
    return re.search("|".join(patterns), text)


def compare(matches, allowed, list_name, advice):
    """Returns the findings for `matches`, which is {path: the first test in that file, or None}."""
    testing = {path: match for path, match in matches.items() if match}
    findings = ["%s:%d: %s" % (path, match.string.count("\n", 0, match.start()) + 1, advice)
                for path, match in testing.items() if path not in allowed]
    return findings + ["%s no longer tests for a protocol, so remove it from %s" % (path, list_name)
                       for path in sorted(allowed - testing.keys())]


def check(root, allowed=ALLOWED, allowed_indirect=ALLOWED_INDIRECT):
    texts = {path: sources.blank(sources.read(root, path), literals=True)
             for path in sources.cpp_files(root) if not OWN.match(path)}
    enumerators = specific_enumerators(root)
    direct = {path: DIRECT_TEST.search(text) for path, text in texts.items()}
    indirect = {path: indirect_test(text, enumerators) for path, text in texts.items() if not SINGLE_PROTOCOL.match(path)}
    return (compare(direct, allowed, "ALLOWED", "ask ProtocolTraits or ProtocolPresenter instead of testing for a protocol") +
            compare(indirect, allowed_indirect, "ALLOWED_INDIRECT",
                    "ask typeOf() for the purpose instead of testing for a message, phase or timer of one protocol"))


if __name__ == "__main__":
    sys.exit(sources.report(check(sys.argv[1])))
