#include "engine/protocols/multipaxos/election.h"

#include "engine/base/containers.h"

namespace qs::multipaxos {

void Election::onPreVote(NodeId from, const PreVote& preVote, VirtualTime now) {
    m_preVotes[from] = {preVote, now};
}

/// A node without a leader repeats its pre-vote at each heartbeat, so a pre-vote expires after two intervals.
bool Election::hears(NodeId node, const Config& config, VirtualTime now) const {
    auto* found = findValue(m_preVotes, node);
    if (!found) return false;

    const VirtualTime age = now - found->receivedAt;
    return age.us <= 2 * config.heartbeatInterval().us;
}

NodeSet Election::supporters(const Config& config, VirtualTime now) const {
    NodeSet nodes = NodeSet::of(config.self);
    for (const auto& [node, preVote] : m_preVotes) {
        const bool isContactMutual = preVote.hearsReceiver && hears(node, config, now);
        if (isContactMutual) nodes.insert(node);
    }
    return nodes.intersect(config.membership.voters);
}

/// A candidate that has executed more slots has less to fetch, and serves clients sooner. The higher ID breaks a tie.
std::ptrdiff_t Election::rank(const Config& config, Slot firstOpen, const NodeSet& voters) const {
    std::ptrdiff_t betterCount = 0;
    for (const auto& [node, preVote] : m_preVotes) {
        const bool canLead = voters.contains(node) && config.membership.weightOf(node) > 0;
        const bool isAhead = preVote.firstOpen > firstOpen;
        const bool winsTie = preVote.firstOpen == firstOpen && node > config.self;
        if (canLead && (isAhead || winsTie)) ++betterCount;
    }
    return betterCount;
}

/// Proposers that start at the same time can outbid each other forever. The backoff lets one of them go first. (Paxos
/// Made Simple, 2.4; P-13)
void Election::update(const Config& config, Slot firstOpen, const NodeSet& disconnected, const Step& step) {
    const bool canLead = config.membership.weightOf(config.self) > 0;
    if (!canLead) return;
    const NodeSet voters = supporters(config, step.now);
    if (!config.membership.isQuorum(voters)) return;

    // A voter whose pre-vote is still missing may be a better candidate.
    const NodeSet missing = config.membership.voters.without(voters).without(disconnected);
    const bool isUndisputed = missing.empty() && rank(config, firstOpen, voters) == 0;
    if (isUndisputed) {
        step.out.push_back(protocols::SetTimer{TimerKind::Backoff, VirtualTime{0}});
    } else if (!m_isBackingOff) {
        const VirtualTime backoff{config.heartbeatInterval().us / 4};
        step.out.push_back(protocols::SetTimer{TimerKind::Backoff, backoff});
    }
    m_isBackingOff = true;
}

/// A voter waits one backoff for each better candidate, because that one may be unable to reach a quorum.
bool Election::onBackoff(const Config& config, Slot firstOpen, VirtualTime now) {
    m_isBackingOff = false;

    const NodeSet voters = supporters(config, now);
    if (!config.membership.isQuorum(voters)) {
        m_backoffCount = 0;
        return false;
    }

    ++m_backoffCount;
    return m_backoffCount > rank(config, firstOpen, voters);
}

void Election::reset(const Step& step) {
    if (m_isBackingOff) step.out.push_back(protocols::CancelTimer{TimerKind::Backoff});
    *this = {};
}

}  // namespace qs::multipaxos
