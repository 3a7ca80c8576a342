#include <algorithm>
#include <tuple>

#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/invariants/healthy_core.h"
#include "engine/invariants/paxos_acceptor_states.h"
#include "engine/invariants/properties.h"

namespace qs::invariants {

namespace {

class OneValuePerBallot : public Checker {
public:
    OneValuePerBallot()
        : Checker("P-05", "One value per ballot", "All proposals with the same ballot have the same value.",
                  trace::EventTypeSet::of<trace::ValueProposed, trace::ValueAccepted>()) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        if (const auto* proposed = trace::as<trace::ValueProposed>(r))
            verify(r, proposed->ballot, proposed->value, tables);
        if (const auto* accepted = trace::as<trace::ValueAccepted>(r))
            verify(r, accepted->ballot, accepted->value, tables);
    }

private:
    void verify(const trace::Record& r, Ballot ballot, trace::TextRef value, const trace::Tables& tables) {
        const auto [first, isNew] = m_values.try_emplace(ballot, value);
        recordEvaluation(!isNew);
        if (first->second != value)
            reportViolation(
                r, makeText<Phrase::BallotHasTwoValues>(ballot, tables.text(first->second), tables.text(value)));
    }

    std::map<Ballot, trace::TextRef> m_values;
};

/// Checks each proposal against a strict majority of acceptors, even if the protocol variant treats half of them as a
/// quorum.
class ProposalsAreSafe : public Checker {
public:
    explicit ProposalsAreSafe(const trace::EnsembleSettings& settings)
        : Checker("P-06", "Proposals are safe",
                  "A proposer must adopt the value of the highest-numbered proposal reported by a quorum of acceptors. "
                  "If none is reported, the proposer may use any value.",
                  PaxosAcceptorStates::eventTypes() | trace::EventTypeSet::of<trace::ValueProposed>()),
          m_rules(settings.paxosRules),
          m_membership(settings.membership) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        m_votes.observe(r);
        const auto* proposed = trace::as<trace::ValueProposed>(r);
        if (!proposed) return;
        recordEvaluation(static_cast<bool>(proposed->reporter));
        if (!isSafe(*proposed)) reportViolation(r, describeViolation(r.node, *proposed, tables));
    }

private:
    /// Returns a message that names the acceptor whose value the proposer should have adopted, or that reports a
    /// missing quorum of promises.
    Text describeViolation(NodeId proposer, const trace::ValueProposed& proposed, const trace::Tables& tables) const {
        const std::string name = m_rules.nameOf(proposer);
        const std::string& value = tables.text(proposed.value);
        std::pair<Ballot, trace::TextRef> highest;
        NodeId voter;
        const NodeSet promised = promisedUpTo(proposed.ballot, proposed.ballot);
        for (const NodeId each : promised.nodes())
            if (const auto report = m_votes.acceptorState(each).proposalToReport(proposed.ballot);
                report && report->first > highest.first)
                std::tie(highest, voter) = std::pair(*report, each);
        if (!highest.first || !m_membership.isQuorum(promised))
            return makeText<Phrase::UnsafeProposal>(name, value, proposed.ballot);
        return makeText<Phrase::ProposalIgnoresAccepted>(name, value, proposed.ballot, m_rules.nameOf(voter),
                                                         tables.text(highest.second));
    }
    /// Returns true if some quorum has promised the ballot and the highest proposal that it reports has this value.
    bool isSafe(const trace::ValueProposed& proposed) const {
        std::map<Ballot, trace::TextRef> reports{{Ballot{}, proposed.value}};
        for (const auto& [node, acceptor] : m_votes.acceptors())
            if (const auto report = acceptor.proposalToReport(proposed.ballot)) reports.insert(*report);
        return std::ranges::any_of(reports, [&](const auto& report) {
            return report.second == proposed.value &&
                   m_membership.isQuorum(promisedUpTo(report.first, proposed.ballot));
        });
    }
    /// Returns the acceptors that have promised the ballot and report no proposal above `highest`.
    NodeSet promisedUpTo(Ballot highest, Ballot ballot) const {
        NodeSet out;
        for (const auto& [node, acceptor] : m_votes.acceptors()) {
            const auto report = acceptor.proposalToReport(ballot);
            if (acceptor.promisedBallot >= ballot && (!report || report->first <= highest)) out.insert(node);
        }
        return out;
    }

    PaxosRules m_rules;
    Membership m_membership;
    PaxosAcceptorStates m_votes;
};

/// Checks that a sole proposer learns the chosen value in bounded time. The check applies only while exactly one
/// proposer is waiting for a result, because two competing proposers can livelock. No fault may affect the proposer,
/// and a quorum must also be free of faults.
class SoleProposerProgress : public Checker {
public:
    explicit SoleProposerProgress(const trace::EnsembleSettings& settings)
        : Checker(
              "P-13", "Termination",
              "A sole proposer that can reach a quorum and is free of faults learns the chosen value in bounded time."),
          m_rules(settings.paxosRules),
          m_faults(settings.membership),
          m_membership(settings.membership) {
        // Allow one extra ballot per acceptor, because each acceptor may reject a ballot once. Each ballot may also
        // need to resend a lost message.
        const std::int64_t ballots = settings.membership.voters.size() + 2;
        m_timeout.us = ballots * (4 * settings.timeLimits.tick.us + 3 * settings.timeLimits.connectTimeout.us);
    }

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        if (m_waiting.size() == 1 && !m_checked && r.at > m_since + m_timeout) verify(r);
        const bool disturbed = m_faults.observe(r, tables);
        const NodeSet before = m_waiting;
        update(r);
        const bool another = trace::as<trace::BallotStarted>(r) && !m_waiting.contains(r.node);
        if (disturbed || another || before != m_waiting) {
            m_since = std::max(r.at, m_faults.lastFaultTime());
            m_checked = false;
        }
    }

private:
    void update(const trace::Record& r) {
        if (trace::as<trace::ValueSubmitted>(r) && !m_learned.contains(r.node)) m_waiting.insert(r.node);
        if (const auto* read = trace::as<trace::VotesRead>(r); read && read->isFaulty) m_faulty.insert(r.node);
        if (trace::as<trace::ValueAccepted>(r)) m_faulty.erase(r.node);
        if (trace::as<trace::ValueLearned>(r)) {
            if (m_waiting.contains(r.node)) recordEvaluation(m_waiting.size() == 1);
            m_waiting.erase(r.node);
            m_learned.insert(r.node);
        }
        // A given state can have a value that was submitted before the first start.
        if (isOneOf<trace::NodeKilled, trace::NodeStarted>(r.event)) {
            m_waiting.erase(r.node);
            m_learned.erase(r.node);
        }
    }

    void verify(const trace::Record& r) {
        m_checked = true;
        const NodeId proposer = m_waiting.nodes().front();
        const NodeSet core = m_faults.nodes();
        if (!core.contains(proposer) || !m_membership.isQuorum(core.without(m_faulty))) return;
        reportViolation(r, makeText<Phrase::UndecidedTooLong>(m_rules.nameOf(proposer), toString(r.at - m_since)));
    }

    PaxosRules m_rules;
    HealthyCore m_faults;
    Membership m_membership;
    VirtualTime m_timeout;
    NodeSet m_waiting;       ///< proposers that have a value but have not learned the result
    NodeSet m_learned;       ///< nodes that have learned the chosen value
    NodeSet m_faulty;        ///< acceptors that cannot read their accepted proposal
    VirtualTime m_since;     ///< time of the last fault, change to m_waiting, or competing ballot
    bool m_checked = false;  ///< the deadline has been checked since m_since
};

}  // namespace

std::unique_ptr<Checker> makeOneValuePerBallotChecker() {
    return makeChecker<OneValuePerBallot>();
}
std::unique_ptr<Checker> makeProposalSafetyChecker(const trace::EnsembleSettings& settings) {
    return makeChecker<ProposalsAreSafe>(settings);
}
std::unique_ptr<Checker> makeSoleProposerProgressChecker(const trace::EnsembleSettings& settings) {
    return makeChecker<SoleProposerProgress>(settings);
}

}  // namespace qs::invariants
