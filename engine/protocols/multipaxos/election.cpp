#include "engine/protocols/multipaxos/election.h"

#include <utility>

namespace qs::multipaxos {

bool Election::hears(NodeId node, const Config& config, VirtualTime now) const {
    const auto found = m_preVotes.find(node);
    return found != m_preVotes.end() && (now - found->second.receivedAt).us <= 2 * config.heartbeatInterval().us;
}

NodeSet Election::supporters(const Config& config, VirtualTime now) const {
    NodeSet out;
    out.insert(config.self);
    for (const auto& [voter, preVote] : m_preVotes)
        if (preVote.hearsReceiver && hears(voter, config, now)) out.insert(voter);
    return out.intersect(config.membership.voters);
}

std::ptrdiff_t Election::rank(const Config& config, Slot firstOpen, const NodeSet& voters) const {
    return std::ranges::count_if(m_preVotes, [&](const auto& other) {
        return voters.contains(other.first) && config.membership.weightOf(other.first) > 0 &&
               std::pair(other.second.firstOpen, other.first) > std::pair(firstOpen, config.self);
    });
}

void Election::update(const Config& config, Slot firstOpen, const NodeSet& disconnected, const Step& step) {
    const NodeSet voters = supporters(config, step.now);
    if (config.membership.weightOf(config.self) == 0 || !config.membership.isQuorum(voters)) return;
    const bool isUndisputed =
        config.membership.voters.without(voters).without(disconnected).empty() && rank(config, firstOpen, voters) == 0;
    if (std::exchange(m_isBackingOff, true) && !isUndisputed) return;
    const VirtualTime backoff{isUndisputed ? 0 : config.heartbeatInterval().us / 4};
    step.out.push_back(protocols::SetTimer{TimerKind::Backoff, backoff});
}

/// A voter waits one backoff for each better candidate, because that one may be unable to reach a quorum.
bool Election::onBackoff(const Config& config, Slot firstOpen, VirtualTime now) {
    m_isBackingOff = false;
    const NodeSet voters = supporters(config, now);
    m_backoffCount = config.membership.isQuorum(voters) ? m_backoffCount + 1 : 0;
    return m_backoffCount > rank(config, firstOpen, voters);
}

void Election::reset(const Step& step) {
    if (m_isBackingOff) step.out.push_back(protocols::CancelTimer{TimerKind::Backoff});
    *this = {};
}

void Election::onPreVote(NodeId from, const PreVote& preVote, VirtualTime now) {
    m_preVotes[from] = {preVote, now};
}

}  // namespace qs::multipaxos
