// Ghost state for the Paxos checkers: every acceptor's promises and accepted proposals, built from the disk records. It
// survives restarts, even if the acceptor loses state.
#pragma once

#include <map>
#include <optional>

#include "engine/base/containers.h"
#include "engine/trace/record/event_type_set.h"
#include "engine/trace/record/tables.h"

namespace qs::invariants {

class PaxosAcceptorStates {
public:
    struct Acceptor {
        Ballot promisedBallot;                               ///< highest ballot promised
        std::map<Ballot, trace::TextRef> acceptedProposals;  ///< every proposal ever accepted
        /// The accepted proposal was unreadable at startup, and nothing has been accepted since.
        bool isFaulty = false;
        Ballot promisedAtStartup;  ///< value of `promisedBallot` at the last startup

        Ballot lastAcceptedBallot() const {
            return acceptedProposals.empty() ? Ballot{} : acceptedProposals.rbegin()->first;
        }
        bool hasAccepted(Ballot ballot, trace::TextRef value) const {
            auto* found = findValue(acceptedProposals, ballot);
            return found && *found == value;
        }
        /// Returns the proposal that a promise for this ballot must report, if any.
        std::optional<std::pair<Ballot, trace::TextRef>> proposalToReport(Ballot ballot) const {
            const auto above = acceptedProposals.lower_bound(ballot);
            return above == acceptedProposals.begin() ? std::nullopt : std::optional(std::pair(*std::prev(above)));
        }
    };

    void observe(const trace::Record& r) {
        if (const auto* promised = trace::as<trace::BallotPromised>(r)) {
            Acceptor& a = m_acceptors[r.node];
            a.promisedBallot = std::max(a.promisedBallot, promised->ballot);
        } else if (const auto* accepted = trace::as<trace::ValueAccepted>(r)) {
            m_acceptors[r.node].acceptedProposals.emplace(accepted->ballot, accepted->value);
            m_acceptors[r.node].isFaulty = false;
        } else if (const auto* read = trace::as<trace::VotesRead>(r)) {
            Acceptor& a = m_acceptors[r.node];
            a.isFaulty = read->isFaulty;
            a.promisedAtStartup = a.promisedBallot;
        }
    }
    static trace::EventTypeSet eventTypes() {
        return trace::EventTypeSet::of<trace::BallotPromised, trace::ValueAccepted, trace::VotesRead>();
    }

    const Acceptor& acceptorState(NodeId node) const {
        static const Acceptor none;
        auto* found = findValue(m_acceptors, node);
        return found ? *found : none;
    }
    const std::map<NodeId, Acceptor>& acceptors() const { return m_acceptors; }

private:
    std::map<NodeId, Acceptor> m_acceptors;
};

}  // namespace qs::invariants
