// Ghost state for the Paxos checkers: every acceptor's promises and accepted proposals, built from the disk records. It
// survives restarts, even if the acceptor loses state.
#pragma once

#include <map>
#include <optional>

#include "engine/trace/record/event_type_set.h"
#include "engine/trace/record/tables.h"

namespace qs::check {

class PaxosVotes {
public:
    struct Acceptor {
        Ballot promised;                            ///< highest ballot promised
        std::map<Ballot, trace::TextRef> accepted;  ///< every proposal ever accepted
        /// The accepted proposal was unreadable at startup, and nothing has been accepted since.
        bool isFaulty = false;
        Ballot promisedBefore;  ///< value of `promised` at that startup

        Ballot lastAccepted() const { return accepted.empty() ? Ballot{} : accepted.rbegin()->first; }
        bool hasAccepted(Ballot ballot, trace::TextRef value) const {
            const auto it = accepted.find(ballot);
            return it != accepted.end() && it->second == value;
        }
        /// Returns the proposal that a promise for this ballot must report, if any.
        std::optional<std::pair<Ballot, trace::TextRef>> reportFor(Ballot ballot) const {
            const auto above = accepted.lower_bound(ballot);
            return above == accepted.begin() ? std::nullopt : std::optional(std::pair(*std::prev(above)));
        }
    };

    void observe(const trace::Record& r) {
        if (const auto* promised = trace::as<trace::BallotPromised>(r)) {
            Acceptor& a = m_acceptors[r.node];
            a.promised = std::max(a.promised, promised->ballot);
        } else if (const auto* accepted = trace::as<trace::ValueAccepted>(r)) {
            m_acceptors[r.node].accepted.emplace(accepted->ballot, accepted->value);
            m_acceptors[r.node].isFaulty = false;
        } else if (const auto* read = trace::as<trace::VotesRead>(r)) {
            Acceptor& a = m_acceptors[r.node];
            a.isFaulty = read->isFaulty;
            a.promisedBefore = a.promised;
        }
    }
    static trace::EventTypeSet kinds() {
        return trace::EventTypeSet::of<trace::BallotPromised, trace::ValueAccepted, trace::VotesRead>();
    }

    const Acceptor& of(NodeId node) const {
        static const Acceptor none;
        const auto it = m_acceptors.find(node);
        return it == m_acceptors.end() ? none : it->second;
    }
    const std::map<NodeId, Acceptor>& all() const { return m_acceptors; }

private:
    std::map<NodeId, Acceptor> m_acceptors;
};

}  // namespace qs::check
