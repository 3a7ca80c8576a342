#include "engine/simulation/scenario/step_evaluator.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <concepts>
#include <utility>

#include "engine/base/format.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/simulation/scenario/keywords.h"
#include "engine/trace/command/keywords.h"
#include "engine/zookeeper/tree/path_pattern.h"

namespace qs::scenario {

namespace {

std::string resultName(const client::ResponseWithClientName& a) {
    if (a.connectionLoss) return "ConnectionLoss";
    if (a.withdrawn) return "refused";
    return a.error == tree::ErrorCode::Ok ? "ok" : tree::toString(a.error);
}

/// A step that does not wait for a condition in the ensemble.
template <class S>
concept ActionStep = OneOf<S, DelayStep, RunCommand, HandleEvents, SetCommandSource, ShowCaption, AskQuestion,
                           AssignTask, ShowExplanation>;

/// Returns the selection of the nodes that the step waits for, or an empty string.
std::string_view nodeSelectorOf(const StepAction& action) {
    return std::visit(
        [](const auto& step) -> std::string_view {
            if constexpr (requires { step.nodeSelector; }) return step.nodeSelector;
            return {};
        },
        action);
}

std::string responseText(const client::ResponseWithClientName& a) {
    return fmt::format("client {} received {} for request {}", a.client, resultName(a), a.requestNumber);
}

/// Returns the number of matching znodes that the program's sessions own. Returns nullopt if no leader is serving, or
/// if one of those znodes is about to disappear with its session.
std::optional<std::size_t> countEphemerals(const std::string& pattern, const analysis::ProgramSessions& program,
                                           const EnsembleProbe& probe) {
    const tree::Tree* tree = probe.leader() ? probe.treeOf(probe.leader()) : nullptr;
    if (!tree) return std::nullopt;

    std::size_t out = 0;
    for (const auto& [id, session] : program.openSessions()) {
        for (const std::string& path : tree->ephemeralsOf(id)) {
            if (!matchesPathGlob(path, pattern)) continue;
            if (program.isDeserted(id)) return std::nullopt;
            ++out;
        }
    }
    return out;
}

std::string describeWatchers(const ExpectProgram& step, const analysis::ProgramSessions& program) {
    std::string out = fmt::format("the number of sessions that watch {} is {}", step.path,
                                  program.countWatchers(step.path, step.watchType));
    if (step.watchType == tree::WatcherType::AnyWatches) return out;
    return fmt::format("{}, counting only {} watches", out, keywordFor(WatchKeywords, step.watchType));
}

std::string describeUnmet(const ExpectProgram& step, const analysis::ProgramSessions& program,
                          const EnsembleProbe& probe) {
    using enum ExpectProgram::Condition;
    const std::size_t sessionCount = program.openSessions().size();
    switch (step.condition) {
        case Injected:
            return "the fault has not been injected";
        case Exit:
            return "the program is still running";
        case Ready:
            return "the --ready command has not succeeded";
        case Check:
            return "the --check command has not succeeded";
        case Workload:
            return "the --workload command is still running";
        case Sessions:
            if (sessionCount <= step.maxCount.value_or(sessionCount)) return "the program has not reconnected";
            return fmt::format("the program has {} sessions", sessionCount);
        case Final:
            return "the final data differs";
        case Output:
            return "the output differs";
        case Leadership:
            return "no instance is the only leader";
        case Takeover:
            return "no other instance has taken over";
        case Watchers:
            return describeWatchers(step, program);
        case Ephemerals:
            break;
    }

    const std::optional<std::size_t> count = countEphemerals(step.path, program, probe);
    return fmt::format("the number of the program's ephemeral znodes that match {} is {}", step.path,
                       count ? std::to_string(*count) : "unknown");
}

}  // namespace

void StepEvaluator::observe(const std::vector<trace::Record>& records, const trace::Tables& tables) {
    m_observer.observe(records, tables);
    m_latestRecords = records;
}

/// Otherwise, the old session and its ephemeral znodes would pass for the program's recovery.
bool StepEvaluator::awaitsExpiry(const StepAction& action, const EnsembleProbe& probe) const {
    const auto* znode = std::get_if<ExpectZnode>(&action);
    const auto* leader = std::get_if<ExpectLeader>(&action);
    if (!(znode && znode->mustExist) && !(leader && !leader->expectsNoLeader) &&
        !isOneOf<WaitForClient, ExpectCommitted>(action))
        return false;
    for (const auto& [client, expiry] : m_observer.program().expiries()) {
        if (!expiry.session) return true;
        for (const NodeId node : nodesOf("all", probe)) {
            const tree::Tree* tree = probe.treeOf(node);
            if (tree && probe.serving(node) && tree->sessions().find(expiry.session)) return true;
        }
    }
    return false;
}

std::vector<NodeId> StepEvaluator::nodesOf(const std::string& selector, const EnsembleProbe& probe) const {
    const auto selection = command::parseNodeSelection(selector, m_names);
    return selection ? probe.nodes(*selection) : std::vector<NodeId>();
}

void StepEvaluator::onCommand(const command::Command& done) {
    if (const auto* request = std::get_if<command::ClientRequest>(&done)) m_observer.onRequestSent(request->client);
    const auto* action = std::get_if<command::ClientAction>(&done);
    if (action && action->kind == command::ClientAction::Kind::Kill) m_observer.onClientKilled(action->client);
}

void StepEvaluator::resolveNodesBeforeEvent(const WaitForEvent* on, const EnsembleProbe& probe) {
    m_nodesBefore = on ? nodesOf(on->nodeSelector, probe) : std::vector<NodeId>();
}

std::uint64_t StepEvaluator::unexpectedViolationCount(const std::vector<trace::CheckerStatus>& checks) const {
    std::uint64_t out = 0;
    for (const trace::CheckerStatus& c : checks) {
        if (!m_expected.contains(c.id)) out += c.violationCount;
    }
    return out;
}

/// One evaluation of a step.
class StepEvaluator::Evaluation {
public:
    Evaluation(StepEvaluator& evaluator, const EnsembleProbe& probe, const std::vector<trace::CheckerStatus>& checks)
        : m_evaluator(evaluator), m_probe(probe), m_checks(checks) {}

    Result<bool> operator()(const WaitForClient& s) { return m_probe.hasClient(s.client); }
    Result<bool> operator()(const ExpectProgram& s) {
        const analysis::ProgramSessions& program = m_evaluator.m_observer.program();
        if (s.condition == ExpectProgram::Condition::Watchers)
            return s.allowsCount(program.countWatchers(s.path, s.watchType));
        if (s.condition != ExpectProgram::Condition::Ephemerals) return m_probe.holds(s);

        const std::optional<std::size_t> count = countEphemerals(s.path, program, m_probe);
        return count && s.allowsCount(*count);
    }
    Result<bool> operator()(const ActionStep auto&) {
        QS_CHECK(false);
        return true;
    }

    /// Returns true if the transaction affects the path. An empty path matches any transaction.
    bool affectsPath(const std::string& path, trace::TxnRef ref) const {
        const tree::TxnPtr& txn = m_probe.tables().txn(ref);
        return path.empty() || (txn && tree::affectsPath(txn->body, path));
    }

    bool matches(const WaitForEvent& s, const trace::Record& r) const {
        auto nodes = nodesOf(s.nodeSelector);
        nodes.append_range(m_evaluator.m_nodesBefore);
        const auto about = [&](WaitForEvent::EventKind what, NodeId node, trace::TxnRef txn) {
            if (s.eventKind != what || !txn || std::find(nodes.begin(), nodes.end(), node) == nodes.end()) return false;
            return affectsPath(s.path, txn) && (!s.zxid || m_probe.tables().zxid(txn) == *s.zxid);
        };
        if (s.eventKind > WaitForEvent::EventKind::Applied) return matchesOther(s, r, nodes);
        // A Multi-Paxos entry is not a transaction until it is executed. Its label is "OPERATION PATH[=DATA]".
        const auto aboutSlot = [&](WaitForEvent::EventKind what, std::uint64_t slot, trace::TextRef label) {
            const std::string_view text = m_probe.tables().text(label);
            const std::string_view target = text.substr(text.find(' ') + 1);
            if (s.eventKind != what || !std::ranges::contains(nodes, r.node)) return false;
            if (s.zxid && s.zxid->value != slot) return false;
            if (s.path.empty()) return true;

            const std::string_view withoutData = target.substr(0, target.rfind('='));
            return tree::matchesPattern(target, s.path) || tree::matchesPattern(withoutData, s.path);
        };
        if (const auto* e = trace::as<trace::SlotProposed>(r))
            return aboutSlot(WaitForEvent::EventKind::Proposed, e->slot, e->label);
        if (const auto* e = trace::as<trace::SlotAccepted>(r))
            return aboutSlot(WaitForEvent::EventKind::Durable, e->slot, e->label);
        if (const auto* e = trace::as<trace::Proposed>(r))
            return about(WaitForEvent::EventKind::Proposed, r.node, e->txn);
        if (const auto* e = trace::as<trace::TxnLogged>(r))
            return about(WaitForEvent::EventKind::Logged, r.node, e->txn);
        if (const auto* e = trace::as<trace::Committed>(r))
            return about(WaitForEvent::EventKind::Committed, r.node, e->txn);
        if (const auto* e = trace::as<trace::Applied>(r))
            return about(WaitForEvent::EventKind::Applied, r.node, e->txn);
        if (const auto* e = trace::as<trace::Persisted>(r)) {
            if (e->what != trace::PersistedKind::Txn) return false;
            const bool isOwnAck = r.node == m_probe.leader() && about(WaitForEvent::EventKind::Acked, r.node, e->txn);
            return isOwnAck || about(WaitForEvent::EventKind::Durable, r.node, e->txn);
        }
        // Match a late ACK by its MessageReceived record. The leader emits no ProposalAcked record once the proposal is
        // committed.
        if (const auto* e = trace::as<trace::MessageReceived>(r)) {
            const RunObserver& observed = m_evaluator.m_observer;
            return e->kind == MessageKind::Ack &&
                   about(WaitForEvent::EventKind::Acked, e->from, observed.proposedTxn(observed.ackedZxid(e->sent)));
        }
        // ProposalAcked is emitted by the leader, so match the acknowledging node (`by`) instead.
        if (const auto* e = trace::as<trace::ProposalAcked>(r)) {
            return about(WaitForEvent::EventKind::Acked, e->by, m_evaluator.m_observer.proposedTxn(e->zxid));
        }
        return false;
    }

    /// The part of matches() that handles message and node events.
    bool matchesOther(const WaitForEvent& s, const trace::Record& r, const std::vector<NodeId>& nodes) const {
        if (std::find(nodes.begin(), nodes.end(), r.node) == nodes.end()) return false;
        const auto isPeer = [&](NodeId node) {
            return s.peerSelector.empty() || std::ranges::contains(nodesOf(s.peerSelector), node);
        };
        using enum WaitForEvent::EventKind;
        if (const auto* e = trace::as<trace::MessageSent>(r)) {
            if (s.eventKind != Sent || (s.messageKind && *s.messageKind != e->kind) || !isPeer(e->to)) return false;
            if (s.zxid && *s.zxid != e->zxid()) return false;
            if (s.path.empty()) return true;
            const bool namesTxn = refersToTxn(e->kind) && !carriesPath(e->kind);
            return affectsPath(s.path, namesTxn ? m_evaluator.m_observer.proposedTxn(e->zxid()) : e->txn());
        }
        if (const auto* e = trace::as<trace::MessageReceived>(r))
            return s.eventKind == Received && (!s.messageKind || *s.messageKind == e->kind) && isPeer(e->from);
        if (trace::establishesLeader(r)) return s.eventKind == Established;
        if (const auto* e = trace::as<trace::RoleChanged>(r))
            return s.eventKind == Looking && e->role == trace::Role::Looking;
        if (trace::as<trace::ServingStarted>(r)) return s.eventKind == Serving;
        if (trace::as<trace::NodeKilled>(r)) return s.eventKind == Died;
        if (trace::as<trace::SnapshotStarted>(r)) return s.eventKind == Snapshot;
        if (trace::as<trace::BallotPromised>(r)) return s.eventKind == Promised;
        if (trace::as<trace::ValueAccepted>(r)) return s.eventKind == Accepted;
        if (trace::as<trace::ValueChosen>(r)) return s.eventKind == Chosen;
        if (trace::as<trace::ValueLearned>(r)) return s.eventKind == Learned;
        return false;
    }

    static std::string notALearnerMessage(const std::string& node) {
        return node + " is only an acceptor and does not learn the chosen value";
    }

    /// Returns an error message if the Paxos roles of the step's nodes rule out the event, or an empty string
    /// otherwise.
    std::string roleMismatch(const WaitForEvent& s) const {
        using enum WaitForEvent::EventKind;
        const bool learns = s.eventKind == Learned;
        if (!learns && s.eventKind != Promised && s.eventKind != Accepted && s.eventKind != Chosen) return {};
        const PaxosRules& rules = m_probe.paxosRules();
        if (rules.acceptors.empty()) return {};  // In Multi-Paxos, every voter has all roles.
        const NodeSet able = learns ? rules.proposers.unite(rules.learners) : rules.acceptors;
        const std::vector<NodeId> nodes = nodesOf(s.nodeSelector);
        if (nodes.empty() || std::ranges::any_of(nodes, [&](NodeId n) { return able.contains(n); })) return {};
        const std::string name = rules.nameOf(nodes.front());
        return learns ? notALearnerMessage(name) : name + " is not an acceptor";
    }

    Result<bool> operator()(const WaitForEvent& s) {
        if (std::string why = roleMismatch(s); !why.empty()) return failed(std::move(why));
        if (std::ranges::none_of(m_evaluator.m_latestRecords, [&](const auto& r) { return matches(s, r); }))
            return false;
        m_evaluator.m_latestRecords.clear();  // An event completes at most one `on` step.
        return true;
    }

    // --- Expectations ----------------------------------------------------------------------------------------------

    Result<bool> operator()(const ExpectLeader& s) {
        const NodeId leader = m_probe.leader();
        if (s.expectsNoLeader) return !leader;
        if (!leader || !m_probe.serving(leader)) return false;
        if (!s.excludedNodes.empty()) {
            const auto excluded = nodesOf(s.excludedNodes);
            if (excluded.empty()) return failed("not " + s.excludedNodes + ": no such nodes");
            if (std::find(excluded.begin(), excluded.end(), leader) != excluded.end()) return false;
        }
        if (!s.leaderBindingName.empty()) m_evaluator.m_names.insert_or_assign(s.leaderBindingName, leader);
        return true;
    }

    Result<bool> operator()(const ExpectCommitted& s) { return m_evaluator.m_observer.hasCommittedPath(s.path); }

    Result<bool> operator()(const ExpectResponse& s) {
        auto& responses = m_evaluator.m_observer.responses(s.client);
        if (responses.empty()) return false;
        const client::ResponseWithClientName response = responses.front();
        responses.pop_front();
        if (resultName(response) != s.expectedResult)
            return failed(responseText(response) + ", expected " + s.expectedResult);
        if (!s.path.empty() && response.path != s.path)
            return failed(
                fmt::format(R"({} with path "{}", expected "{}")", responseText(response), response.path, s.path));
        if (s.data && response.data != *s.data)
            return failed(
                fmt::format(R"({} with data "{}", expected "{}")", responseText(response), response.data, *s.data));
        return true;
    }

    Result<bool> operator()(const ExpectAllResponses& s) {
        if (!m_evaluator.m_observer.hasSentRequests(s.client))
            return failed("client " + s.client + " has not sent any requests");
        auto& responses = m_evaluator.m_observer.responses(s.client);
        for (; !responses.empty(); responses.pop_front()) {
            if (resultName(responses.front()) != s.expectedResult)
                return failed(responseText(responses.front()) + ", expected " + s.expectedResult);
        }
        return m_evaluator.m_observer.pendingRequestCount(s.client) == 0;
    }

    Result<bool> operator()(const ExpectRole& s) {
        const auto hasRole = [&](NodeId n) {
            const bool settled = s.role == trace::Role::Looking || s.role == trace::Role::Down || m_probe.serving(n);
            return m_probe.role(n) == s.role && settled;
        };
        if (s.minCount == 0) return holdsForAll(s.nodeSelector, hasRole);
        return std::cmp_greater_equal(std::ranges::count_if(nodesOf(s.nodeSelector), hasRole), s.minCount);
    }

    Result<bool> operator()(const ExpectZnode& s) {
        return holdsForAll(s.nodeSelector, [&](NodeId n) {
            const tree::Tree* tree = m_probe.treeOf(n);  // Null for a Paxos node, which has no znode tree.
            if (!tree || !m_probe.serving(n)) return false;
            if (!s.mustExist) return znodesMatching(*tree, s.path).empty();

            const auto qualifies = [&](const tree::Znode* znode) {
                const bool hasData = !s.data || (znode->data ? *znode->data : "") == *s.data;
                return hasData && !m_evaluator.m_observer.program().isDeserted(znode->owner);
            };
            return std::cmp_greater_equal(std::ranges::count_if(znodesMatching(*tree, s.path), qualifies), s.minCount);
        });
    }

    Result<bool> operator()(const ExpectLogLine& s) {
        const Result<NodeSet> servers = m_probe.serversThatLogged(s.text);
        QS_TRY(servers);
        return holdsForAll(s.nodeSelector, [&](NodeId n) { return servers->contains(n); });
    }

    Result<bool> operator()(const ExpectSync& s) {
        return holdsForAll(s.nodeSelector, [&](NodeId n) { return m_evaluator.m_observer.lastSyncMode(n) == s.mode; });
    }

    Result<bool> operator()(const ExpectWatchFired& s) {
        return m_evaluator.m_observer.firedWatchCount(s.path) == s.count;
    }

    Result<bool> operator()(const ExpectConverged&) { return m_probe.converged(); }

    Result<bool> operator()(const ExpectVoterCount& s) { return m_probe.voters().size() == s.count; }

    Result<bool> operator()(const ExpectEpoch& s) {
        const NodeId leader = m_probe.leader();
        return leader && m_probe.serving(leader) && m_evaluator.m_observer.servingEpoch(leader) == Epoch{s.epoch};
    }

    Result<bool> operator()(const ExpectChosen& s) {
        if (!s.value.empty()) return m_evaluator.m_observer.isChosen(s.value);
        if (m_evaluator.m_observer.isAnyValueChosen()) return failed("a value was chosen");
        return true;
    }

    Result<bool> operator()(const ExpectLearned& s) {
        const PaxosRules& rules = m_probe.paxosRules();
        for (const NodeId n : nodesOf(s.nodeSelector))
            if (!rules.proposers.contains(n) && !rules.learners.contains(n))
                return failed(notALearnerMessage(rules.nameOf(n)));
        return holdsForAll(s.nodeSelector, [&](NodeId n) { return m_evaluator.m_observer.hasLearned(n, s.value); });
    }

    Result<bool> operator()(const ExpectBallotCount& s) { return m_evaluator.m_observer.ballotCount() >= s.minCount; }

    Result<bool> operator()(const ExpectViolation& s) {
        const auto check = std::ranges::find(m_checks, s.checkId, &trace::CheckerStatus::id);
        const bool isViolated = check != m_checks.end() && check->violationCount > 0;
        if (isViolated) m_evaluator.m_expected.insert(s.checkId);
        return isViolated;
    }

    Result<bool> operator()(const ExpectStaleRead&) { return m_evaluator.m_observer.hasSeenStaleRead(); }

    Result<bool> operator()(const ExpectHolderCount& s) { return m_evaluator.m_observer.holderCount() == s.count; }

    Result<bool> operator()(const ExpectSiteTolerance&) { return m_probe.toleratesSiteFailure(); }

    Result<bool> operator()(const ReachGoal& s) {
        // Every condition is evaluated, because a later one may show that the goal can no longer be reached.
        bool isReached = true;
        for (const GoalCondition& condition : s.conditions) {
            const Result<bool> holds = std::visit(*this, condition);
            QS_TRY(holds);
            isReached = isReached && *holds;

            const bool lacksValue = !*holds && isOneOf<ExpectChosen>(condition);
            const bool isChoiceFinal =
                m_evaluator.m_observer.isAnyValueChosen() && !m_probe.paxosRules().variant.isUnsafe();
            if (lacksValue && isChoiceFinal) return failed("another value was chosen");
        }
        if (!isReached) return false;

        const auto isViolation = [](const GoalCondition& each) { return isOneOf<ExpectViolation>(each); };
        if (std::ranges::any_of(s.conditions, isViolation)) {
            for (const trace::CheckerStatus& check : m_checks)
                m_evaluator.m_expected.emplace(check.id);
        }
        return true;
    }

    Result<bool> operator()(const VerifyInvariants& s) {
        for (const trace::CheckerStatus& c : m_checks) {
            const bool isSelected =
                s.checkIds.empty() || std::find(s.checkIds.begin(), s.checkIds.end(), c.id) != s.checkIds.end();
            if (isSelected && c.violationCount > 0 && !m_evaluator.m_expected.contains(c.id))
                return failed(std::string(c.id) + " was violated");
        }
        // A checker that found a violation before the trace became partial still counts as observable.
        const auto canFail = [](const trace::CheckerStatus& c) { return c.isObservable && c.violationCount == 0; };
        if (!m_checks.empty() && std::ranges::none_of(m_checks, canFail))
            return failed(makeText<Phrase::NotChecked>().english);
        for (const trace::CheckerStatus& c : m_checks)
            if (!c.isObservable && std::ranges::contains(s.checkIds, c.id))
                return failed(std::string(c.id) + " is not observable on this cluster");
        for (const std::string& id : s.checkIds)
            if (!m_checks.empty() && !std::ranges::contains(m_checks, id, &trace::CheckerStatus::id))
                return failed(id + " does not apply to an ensemble with these settings");
        return true;
    }

private:
    static Error failed(std::string text) { return {{}, std::move(text)}; }
    /// Resolves a selection against the current state. For `any`, returns all candidates.
    std::vector<NodeId> nodesOf(const std::string& selector) const { return m_evaluator.nodesOf(selector, m_probe); }
    /// Applies the predicate to the selected nodes. Returns false if the selection is empty.
    template <class Predicate>
    bool holdsForAll(const std::string& selection, Predicate holds) const {
        const std::vector<NodeId> nodes = nodesOf(selection);
        return !nodes.empty() && std::ranges::all_of(nodes, holds);
    }

    StepEvaluator& m_evaluator;
    const EnsembleProbe& m_probe;
    const std::vector<trace::CheckerStatus>& m_checks;
};

Result<bool> StepEvaluator::isDone(const StepAction& action, const EnsembleProbe& probe,
                                   const std::vector<trace::CheckerStatus>& checks) {
    const std::string_view selector = nodeSelectorOf(action);
    const bool namesSite = selector.contains(command::SitePrefix);
    if (namesSite && nodesOf(std::string(selector), probe).empty())
        return Error{{}, fmt::format("{} selects no node; check the name of the site, and its nodes", selector)};

    if (awaitsExpiry(action, probe)) return false;
    if (const auto* committed = std::get_if<ExpectCommitted>(&action)) m_observer.onPathChecked(committed->path);
    if (const auto* znode = std::get_if<ExpectZnode>(&action)) m_observer.onPathChecked(znode->path);
    return std::visit(Evaluation(*this, probe, checks), action);
}

bool StepEvaluator::canEvaluate(const StepAction& action) {
    return std::visit([]<class S>(const S&) { return !ActionStep<S>; }, action);
}

std::vector<const tree::Znode*> znodesMatching(const tree::Tree& tree, const std::string& pattern) {
    std::vector<const tree::Znode*> out;
    if (literalPrefixOf(pattern) == pattern) {
        if (const tree::Znode* znode = tree.find(pattern)) out.push_back(znode);
        return out;
    }

    tree.forEach([&](std::string_view path, const tree::Znode& znode) {
        if (matchesPathGlob(path, pattern)) out.push_back(&znode);
    });
    return out;
}

VirtualTime timeoutOf(const StepAction& action) {
    return std::visit(
        [](const auto& s) {
            if constexpr (requires { s.timeout; }) return s.timeout;
            return VirtualTime{};
        },
        action);
}

std::string StepEvaluator::timeoutMessage(const StepAction& action, const EnsembleProbe& probe) const {
    const auto expectation = overload{
        [](const ActionStep auto&) { return std::string(); },
        [](const VerifyInvariants&) { return std::string(); },
        [](const WaitForEvent& s) {
            const std::string about = s.messageKind ? std::string(toString(*s.messageKind)) : s.path;
            return fmt::format("no `{}` event{} on node {}", keywordFor(EventKeywords, s.eventKind),
                               about.empty() ? "" : " for " + about, s.nodeSelector);
        },
        [](const ExpectLeader& s) {
            return std::string(s.expectsNoLeader ? "there is still a leader" : "there is no matching leader");
        },
        [](const ExpectCommitted& s) { return s.path + " was not committed"; },
        [](const ExpectResponse& s) { return fmt::format("client {} received no response", s.client); },
        [&](const ExpectAllResponses& s) {
            return fmt::format("client {} still has {} pending requests", s.client,
                               m_observer.pendingRequestCount(s.client));
        },
        [](const ExpectRole& s) {
            if (s.minCount > 0)
                return fmt::format("fewer than {} nodes are {}", s.minCount, keywordFor(RoleKeywords, s.role));
            return fmt::format("node {} is not {}", s.nodeSelector, keywordFor(RoleKeywords, s.role));
        },
        [&](const ExpectZnode& s) {
            const std::string nodes = s.nodeSelector == "leader" ? "the leader"
                                      : s.nodeSelector == "all"  ? "some node"
                                                                 : "node " + s.nodeSelector;
            if (!s.mustExist) return fmt::format("{} still exists on {}, or the node is not serving", s.path, nodes);
            const tree::Tree* tree = probe.leader() ? probe.treeOf(probe.leader()) : nullptr;
            const auto isDeserted = [&](const tree::Znode* znode) {
                return m_observer.program().isDeserted(znode->owner);
            };
            if (tree && std::ranges::any_of(znodesMatching(*tree, s.path), isDeserted))
                return fmt::format("{} exists, but the client that owns it is not connected", s.path);
            if (s.minCount > 1) return fmt::format("fewer than {} znodes match {} on {}", s.minCount, s.path, nodes);
            if (s.data) return fmt::format("{} does not have the data \"{}\" on {}", s.path, *s.data, nodes);
            return fmt::format("{} does not exist on {}", s.path, nodes);
        },
        [](const ExpectLogLine& s) {
            return fmt::format("{} is missing from a log of {}", command::quote(s.text), s.nodeSelector);
        },
        [](const ExpectSync& s) {
            return fmt::format("node {} did not sync with {}", s.nodeSelector, keywordFor(SyncKeywords, s.mode));
        },
        [&](const ExpectWatchFired& s) {
            return fmt::format("{} watches fired on {} instead of {}", m_observer.firedWatchCount(s.path), s.path,
                               s.count);
        },
        [](const ExpectConverged&) { return std::string("the ensemble has not converged"); },
        [&](const ExpectVoterCount&) {
            return fmt::format("the voters are {}", fmt::join(probe.voters().nodes(), ","));
        },
        [](const ExpectEpoch& s) { return fmt::format("epoch {} has no leader", s.epoch); },
        [](const ExpectChosen& s) { return s.value + " was not chosen"; },
        [](const ExpectLearned& s) {
            return fmt::format("node {} has not learned that {} was chosen", s.nodeSelector, s.value);
        },
        [&](const ExpectBallotCount&) {
            return fmt::format("the number of ballots started is only {}", m_observer.ballotCount());
        },
        [&](const ExpectProgram& s) { return describeUnmet(s, m_observer.program(), probe); },
        [](const WaitForClient& s) { return fmt::format("client {} is not connected", s.client); },
        [](const ExpectStaleRead&) { return std::string("no read was stale"); },
        [&](const ExpectHolderCount&) { return fmt::format("the number of holders is {}", m_observer.holderCount()); },
        [](const ExpectSiteTolerance&) { return std::string("the failure of one site can leave no quorum"); },
        [](const ReachGoal&) { return std::string("the task's solution has not reached the goal"); },
        [](const ExpectViolation& s) { return s.checkId + " was not violated"; },
    };
    const std::string unmet =
        awaitsExpiry(action, probe) ? "the session has not expired" : std::visit(expectation, action);
    std::vector<std::string> parts;
    if (!unmet.empty()) parts.push_back(fmt::format("{} after {}", unmet, formatDuration(timeoutOf(action))));
    if (isOneOf<WaitForClient>(action)) {
        const std::string clients = fmt::format("{}", fmt::join(probe.clientNames(), ", "));
        parts.push_back("connected clients: " + (clients.empty() ? "none" : clients));
    }
    // While every voter is serving, the state of the servers does not explain what a client has failed to do.
    const bool isHealthy =
        std::ranges::all_of(probe.voters().nodes(), [&](NodeId node) { return probe.serving(node); });
    if (!isHealthy || !isOneOf<ExpectZnode, WaitForClient, ExpectProgram>(action))
        parts.push_back("current state: " + probe.status());
    return fmt::format("{}", fmt::join(parts, "; "));
}

}  // namespace qs::scenario
