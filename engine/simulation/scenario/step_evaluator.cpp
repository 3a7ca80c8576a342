#include "engine/simulation/scenario/step_evaluator.h"

#include <algorithm>
#include <concepts>

#include "engine/base/format.h"
#include "engine/base/overload.h"
#include "engine/simulation/scenario/keywords.h"

namespace qs::scenario {

namespace {

std::string resultName(const client::NamedResponse& a) {
    if (a.connectionLoss) return "ConnectionLoss";
    if (a.withdrawn) return "refused";
    return a.error == tree::ErrorCode::Ok ? "ok" : tree::toString(a.error);
}

/// A step that does not wait for a condition in the ensemble.
template <class S>
concept ActionStep =
    std::same_as<S, Delay> || std::same_as<S, Do> || std::same_as<S, HandleEvents> || std::same_as<S, By> ||
    std::same_as<S, Say> || std::same_as<S, Ask> || std::same_as<S, Task> || std::same_as<S, Explain>;

std::string responseText(const client::NamedResponse& a) {
    return fmt::format("client {} received {} for request {}", a.client, resultName(a), a.request);
}

}  // namespace

void StepEvaluator::observe(const std::vector<trace::Record>& records, const trace::Tables& tables) {
    m_observed.observe(records, tables);
    m_latestRecords = records;
}

std::vector<NodeId> StepEvaluator::nodesOf(const std::string& selector, const EnsembleProbe& probe) const {
    const auto selection = command::parseSelection(selector, m_names);
    return selection ? probe.nodes(*selection) : std::vector<NodeId>();
}

void StepEvaluator::resolveNodesBefore(const On* on, const EnsembleProbe& probe) {
    m_nodesBefore = on ? nodesOf(on->node, probe) : std::vector<NodeId>();
}

std::uint64_t StepEvaluator::violations(const std::vector<trace::CheckerStatus>& checks) const {
    std::uint64_t out = 0;
    for (const trace::CheckerStatus& c : checks) {
        if (!m_expected.contains(c.id)) out += c.violations;
    }
    return out;
}

/// One evaluation of a step.
class StepEvaluator::Evaluation {
public:
    Evaluation(StepEvaluator& evaluator, const EnsembleProbe& probe, const std::vector<trace::CheckerStatus>& checks)
        : m_evaluator(evaluator), m_probe(probe), m_checks(checks) {}

    Result<bool> operator()(const WaitClient& s) { return m_probe.hasClient(s.client); }
    Result<bool> operator()(const ActionStep auto&) {
        QS_CHECK(false);
        return true;
    }

    /// Returns true if the transaction affects the path. An empty path matches any transaction.
    bool affectsPath(const std::string& path, trace::TxnRef ref) const {
        const tree::TxnPtr& txn = m_probe.tables().txn(ref);
        return path.empty() || (txn && tree::affectsPath(txn->body, path));
    }

    bool matches(const On& s, const trace::Record& r) const {
        auto nodes = nodesOf(s.node);
        nodes.insert(nodes.end(), m_evaluator.m_nodesBefore.begin(), m_evaluator.m_nodesBefore.end());
        const auto about = [&](On::What what, NodeId node, trace::TxnRef txn) {
            if (s.what != what || !txn || std::find(nodes.begin(), nodes.end(), node) == nodes.end()) return false;
            return affectsPath(s.path, txn) && (!s.zxid || m_probe.tables().zxid(txn) == *s.zxid);
        };
        if (s.what > On::What::Applied) return matchesOther(s, r, nodes);
        if (const auto* e = trace::as<trace::Proposed>(r)) return about(On::What::Proposed, r.node, e->txn);
        if (const auto* e = trace::as<trace::TxnLogged>(r)) return about(On::What::Logged, r.node, e->txn);
        if (const auto* e = trace::as<trace::Committed>(r)) return about(On::What::Committed, r.node, e->txn);
        if (const auto* e = trace::as<trace::Applied>(r)) return about(On::What::Applied, r.node, e->txn);
        if (const auto* e = trace::as<trace::Persisted>(r)) {
            if (e->what != trace::DurableKind::Txn) return false;
            const bool isOwnAck = r.node == m_probe.leader() && about(On::What::Acked, r.node, e->txn);
            return isOwnAck || about(On::What::Durable, r.node, e->txn);
        }
        // A leader forgets a proposal once it is committed, and writes no ProposalAcked for an ACK that comes later.
        if (const auto* e = trace::as<trace::MessageReceived>(r)) {
            const RunObserver& observed = m_evaluator.m_observed;
            return e->kind == MessageKind::Ack &&
                   about(On::What::Acked, e->from, observed.proposed(observed.ack(e->sent)));
        }
        // The leader writes this record; `by` is the node that acknowledged.
        if (const auto* e = trace::as<trace::ProposalAcked>(r)) {
            return about(On::What::Acked, e->by, m_evaluator.m_observed.proposed(e->zxid));
        }
        return false;
    }

    /// The part of matches() that handles message and node events.
    bool matchesOther(const On& s, const trace::Record& r, const std::vector<NodeId>& nodes) const {
        if (std::find(nodes.begin(), nodes.end(), r.node) == nodes.end()) return false;
        const auto isPeer = [&](NodeId node) {
            return s.peer.empty() || std::ranges::count(nodesOf(s.peer), node) > 0;
        };
        using enum On::What;
        if (const auto* e = trace::as<trace::MessageSent>(r)) {
            if (s.what != Sent || (s.kind && *s.kind != e->kind) || !isPeer(e->to)) return false;
            if (s.zxid && *s.zxid != e->zxid()) return false;
            if (s.path.empty()) return true;
            const bool namesTxn = refersToTxn(e->kind) && !carriesPath(e->kind);
            return affectsPath(s.path, namesTxn ? m_evaluator.m_observed.proposed(e->zxid()) : e->txn());
        }
        if (const auto* e = trace::as<trace::MessageReceived>(r))
            return s.what == Received && (!s.kind || *s.kind == e->kind) && isPeer(e->from);
        if (const auto* e = trace::as<trace::RoleChanged>(r))
            return s.what == Looking && e->role == trace::Role::Looking;
        if (trace::as<trace::EpochEstablished>(r)) return s.what == Established;
        if (trace::as<trace::ServingStarted>(r)) return s.what == Serving;
        if (trace::as<trace::NodeKilled>(r)) return s.what == Died;
        if (trace::as<trace::SnapshotStarted>(r)) return s.what == Snapshot;
        if (trace::as<trace::BallotPromised>(r)) return s.what == Promised;
        if (trace::as<trace::ValueAccepted>(r)) return s.what == Accepted;
        if (trace::as<trace::ValueChosen>(r)) return s.what == Chosen;
        if (trace::as<trace::ValueLearned>(r)) return s.what == Learned;
        return false;
    }

    static std::string notALearnerMessage(const std::string& node) {
        return node + " is only an acceptor and does not learn the chosen value";
    }

    /// Returns an error message if the Paxos roles of the step's nodes rule out the event, or an empty string
    /// otherwise.
    std::string roleMismatch(const On& s) const {
        using enum On::What;
        const bool learns = s.what == Learned;
        if (!learns && s.what != Promised && s.what != Accepted && s.what != Chosen) return {};
        const PaxosRules& rules = m_probe.paxos();
        const NodeSet able = learns ? rules.proposers.unite(rules.learners) : rules.acceptors;
        const std::vector<NodeId> nodes = nodesOf(s.node);
        if (nodes.empty() || std::ranges::any_of(nodes, [&](NodeId n) { return able.contains(n); })) return {};
        const std::string name = rules.nameOf(nodes.front());
        return learns ? notALearnerMessage(name) : name + " is not an acceptor";
    }

    Result<bool> operator()(const On& s) {
        if (std::string why = roleMismatch(s); !why.empty()) return failed(std::move(why));
        if (std::ranges::none_of(m_evaluator.m_latestRecords, [&](const auto& r) { return matches(s, r); }))
            return false;
        m_evaluator.m_latestRecords.clear();  // An event completes at most one `on` step.
        return true;
    }

    // --- Expectations ----------------------------------------------------------------------------------------------

    Result<bool> operator()(const ExpectLeader& s) {
        const NodeId leader = m_probe.leader();
        if (s.none) return !leader;
        if (!leader || !m_probe.serving(leader)) return false;
        if (!s.except.empty()) {
            const auto excluded = nodesOf(s.except);
            if (excluded.empty()) return failed("not " + s.except + ": no such nodes");
            if (std::find(excluded.begin(), excluded.end(), leader) != excluded.end()) return false;
        }
        if (!s.as.empty()) m_evaluator.m_names.insert_or_assign(s.as, leader);
        return true;
    }

    Result<bool> operator()(const ExpectCommitted& s) { return m_evaluator.m_observed.committed(s.path); }

    Result<bool> operator()(const ExpectResponse& s) {
        auto& responses = m_evaluator.m_observed.responses(s.client);
        if (responses.empty()) return false;
        const client::NamedResponse response = responses.front();
        responses.pop_front();
        if (resultName(response) != s.result) return failed(responseText(response) + ", expected " + s.result);
        if (!s.path.empty() && response.path != s.path)
            return failed(
                fmt::format(R"({} with path "{}", expected "{}")", responseText(response), response.path, s.path));
        if (s.data && response.data != *s.data)
            return failed(
                fmt::format(R"({} with data "{}", expected "{}")", responseText(response), response.data, *s.data));
        return true;
    }

    Result<bool> operator()(const ExpectResponses& s) {
        if (!m_evaluator.m_observed.hasSentRequests(s.client))
            return failed("client " + s.client + " has not sent any requests");
        auto& responses = m_evaluator.m_observed.responses(s.client);
        for (; !responses.empty(); responses.pop_front()) {
            if (resultName(responses.front()) != s.result)
                return failed(responseText(responses.front()) + ", expected " + s.result);
        }
        return m_evaluator.m_observed.pending(s.client) == 0;
    }

    Result<bool> operator()(const ExpectRole& s) {
        return holdsForAll(s.node, [&](NodeId n) {
            const bool settled = s.role == trace::Role::Looking || s.role == trace::Role::Down || m_probe.serving(n);
            return m_probe.role(n) == s.role && settled;
        });
    }

    Result<bool> operator()(const ExpectZnode& s) {
        return holdsForAll(s.node, [&](NodeId n) {
            const tree::Tree* tree = m_probe.treeOf(n);  // Null for a Paxos node.
            if (!tree || !m_probe.serving(n)) return false;
            const tree::Znode* znode = tree->find(s.path);
            if (!s.present) return znode == nullptr;
            return znode && (!s.data || (znode->data ? *znode->data : "") == *s.data);
        });
    }

    Result<bool> operator()(const ExpectSync& s) {
        return holdsForAll(s.node, [&](NodeId n) { return m_evaluator.m_observed.sync(n) == s.mode; });
    }

    Result<bool> operator()(const ExpectFired& s) { return m_evaluator.m_observed.fired(s.path) == s.times; }

    Result<bool> operator()(const ExpectConverged&) { return m_probe.converged(); }

    Result<bool> operator()(const ExpectEpoch& s) {
        const NodeId leader = m_probe.leader();
        return leader && m_probe.serving(leader) && m_evaluator.m_observed.epoch(leader) == Epoch{s.epoch};
    }

    Result<bool> operator()(const ExpectChosen& s) {
        if (!s.value.empty()) return m_evaluator.m_observed.isChosen(s.value);
        if (m_evaluator.m_observed.isAnyChosen()) return failed("a value was chosen");
        return true;
    }

    Result<bool> operator()(const ExpectLearned& s) {
        const PaxosRules& rules = m_probe.paxos();
        for (const NodeId n : nodesOf(s.node))
            if (!rules.proposers.contains(n) && !rules.learners.contains(n))
                return failed(notALearnerMessage(rules.nameOf(n)));
        return holdsForAll(s.node, [&](NodeId n) { return m_evaluator.m_observed.hasLearned(n, s.value); });
    }

    Result<bool> operator()(const ExpectBallots& s) { return m_evaluator.m_observed.ballots() >= s.min; }

    Result<bool> operator()(const ExpectViolation& s) {
        for (const trace::CheckerStatus& c : m_checks) {
            if (c.id == s.check && c.violations > 0) m_evaluator.m_expected.insert(s.check);
        }
        return m_evaluator.m_expected.contains(s.check);
    }

    Result<bool> operator()(const Verify& s) {
        for (const trace::CheckerStatus& c : m_checks) {
            const bool isSelected =
                s.checks.empty() || std::find(s.checks.begin(), s.checks.end(), c.id) != s.checks.end();
            if (isSelected && c.violations > 0 && !m_evaluator.m_expected.contains(c.id))
                return failed(std::string(c.id) + " was violated");
        }
        return true;
    }

private:
    static Error failed(std::string text) { return {{}, std::move(text)}; }
    /// Resolves a selection against the current state. For `any`, returns all candidates.
    std::vector<NodeId> nodesOf(const std::string& selector) const { return m_evaluator.nodesOf(selector, m_probe); }
    /// Returns false if the selection is empty.
    template <class Predicate>
    bool holdsForAll(const std::string& selection, Predicate holds) const {
        const std::vector<NodeId> nodes = nodesOf(selection);
        return !nodes.empty() && std::ranges::all_of(nodes, holds);
    }

    StepEvaluator& m_evaluator;
    const EnsembleProbe& m_probe;
    const std::vector<trace::CheckerStatus>& m_checks;
};

Result<bool> StepEvaluator::isDone(const Action& action, const EnsembleProbe& probe,
                                   const std::vector<trace::CheckerStatus>& checks) {
    return std::visit(Evaluation(*this, probe, checks), action);
}

bool StepEvaluator::canEvaluate(const Action& action) {
    return std::visit([]<class S>(const S&) { return !ActionStep<S>; }, action);
}

VirtualTime timeoutOf(const Action& action) {
    return std::visit(
        [](const auto& s) {
            if constexpr (requires { s.within; }) return s.within;
            return VirtualTime{};
        },
        action);
}

std::string StepEvaluator::timeoutMessage(const Action& action, const EnsembleProbe& probe) const {
    const auto expectation = overload{
        [](const ActionStep auto&) { return std::string(); },
        [](const Verify&) { return std::string(); },
        [](const On& s) {
            const std::string about = s.kind ? std::string(toString(*s.kind)) : s.path;
            return fmt::format("no `{}` event{} on node {}", keywordFor(EventKeywords, s.what),
                               about.empty() ? "" : " for " + about, s.node);
        },
        [](const ExpectLeader& s) {
            return std::string(s.none ? "there is still a leader" : "there is no matching leader");
        },
        [](const ExpectCommitted& s) { return s.path + " was not committed"; },
        [](const ExpectResponse& s) { return fmt::format("client {} received no response", s.client); },
        [&](const ExpectResponses& s) {
            return fmt::format("client {} still has {} pending requests", s.client, m_observed.pending(s.client));
        },
        [](const ExpectRole& s) { return fmt::format("node {} is not {}", s.node, keywordFor(RoleKeywords, s.role)); },
        [](const ExpectZnode& s) {
            if (!s.present)
                return fmt::format("{} still exists on node {}, or the node is not serving", s.path, s.node);
            if (s.data) return fmt::format("{} does not have the data \"{}\" on node {}", s.path, *s.data, s.node);
            return fmt::format("{} does not exist on node {}", s.path, s.node);
        },
        [](const ExpectSync& s) {
            return fmt::format("node {} did not sync with {}", s.node, keywordFor(SyncKeywords, s.mode));
        },
        [&](const ExpectFired& s) {
            return fmt::format("{} watches fired on {} instead of {}", m_observed.fired(s.path), s.path, s.times);
        },
        [](const ExpectConverged&) { return std::string("the ensemble has not converged"); },
        [](const ExpectEpoch& s) { return fmt::format("epoch {} has no leader", s.epoch); },
        [](const ExpectChosen& s) { return s.value + " was not chosen"; },
        [](const ExpectLearned& s) {
            return fmt::format("node {} has not learned that {} was chosen", s.node, s.value);
        },
        [&](const ExpectBallots&) { return fmt::format("only {} ballots were started", m_observed.ballots()); },
        [](const WaitClient& s) { return fmt::format("client {} has not connected", s.client); },
        [](const ExpectViolation& s) { return s.check + " was not violated"; },
    };
    std::string text = std::visit(expectation, action);
    if (!text.empty()) text += fmt::format(" after {}; ", formatDuration(timeoutOf(action)));
    if (isOneOf<WaitClient>(action)) {
        const std::string clients = fmt::format("{}", fmt::join(probe.clients(), ", "));
        text += fmt::format("connected clients: {}; ", clients.empty() ? "none" : clients);
    }
    return text + "current state: " + probe.status();
}

}  // namespace qs::scenario
