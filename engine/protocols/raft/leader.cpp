#include "engine/protocols/raft/leader.h"

#include "engine/base/mutant.h"

namespace qs::raft {

namespace {

/// Returns the nextIndex after a failed consistency check. It skips a whole term of the follower's log (5.3).
Index nextIndexAfter(const AppendEntriesReply& rejection, const Log& log) {
    if (QS_MUTANT(RaftIgnoresHint)) return rejection.index;
    const Index end = log.endOfTerm(rejection.conflictTerm);
    const bool hasTerm = rejection.conflictTerm != 0 && log.termAt(end) == rejection.conflictTerm;
    return std::clamp<Index>(hasTerm ? end + 1 : rejection.conflictIndex, 1, rejection.index);
}

}  // namespace

Leader::Leader(const Config& config, Term term, const Log& log, VirtualTime now)
    : m_config(config), m_term(term), m_durableIndex(log.lastIndex()), m_quorumContact(now), m_lastHeartbeat(now) {
    for (const NodeId member : config.membership.allMembers().nodes())
        if (member != config.self) m_followers[member] = {.nextIndex = log.lastIndex() + 1, .heardAt = now};
}

// --- Committing ----------------------------------------------------------------------------------------------------

NodeSet Leader::holdersOf(Index index) const {
    NodeSet out;
    // The leader sends an entry while it writes it, so a crash can still take its own copy. (dissertation 10.2.1; R-06)
    if (m_durableIndex >= index || QS_MUTANT(RaftLeaderCountsItselfEarly)) out.insert(m_config.self);
    for (const auto& [id, p] : m_followers)
        if (p.matchIndex >= index) out.insert(id);
    return out.intersect(m_config.membership.voters);
}

Index Leader::findCommitIndex(const Log& log) const {
    Index out = 0;
    const auto consider = [&](Index index) {
        if (index > out && m_config.membership.isQuorum(holdersOf(index))) out = index;
    };
    consider(m_durableIndex);
    for (const auto& [id, p] : m_followers)
        consider(p.matchIndex);
    // An entry of an earlier term can be on a majority and still be overwritten, because a node whose log ends in a
    // later term can win the next election. An entry of the current term rules that out. (5.4.2, figure 8; R-04)
    const bool countsOldTerms = QS_VARIANT(m_config.variant, RaftCountsOldTerms);
    return log.contains(out, m_term) || countsOldTerms ? out : 0;
}

void Leader::onPersisted(std::uint64_t id) {
    for (; !m_unsyncedIds.empty() && m_unsyncedIds.front() <= id; m_unsyncedIds.pop_front())
        ++m_durableIndex;
}

// --- Sending -------------------------------------------------------------------------------------------------------

AppendEntries Leader::makeAppend(NodeId to, Index next, const Log& log, Index commitIndex, VirtualTime now) const {
    const Progress& p = m_followers.at(to);
    const Index prev = std::max(next - 1, log.baseIndex());
    return {m_term,      prev,  log.termAt(prev),
            commitIndex, false, {now, now - m_quorumContact, m_requests.lastReceived(to), p.echo}};
}

void Leader::replicate(const Log& log, const ReplicatedState& state, const Step& step) {
    const Index commitIndex = lastIncludedIndex(state);
    const Index minPipelined = 2 + m_config.windowBytes / 32'768;
    for (auto& [id, p] : m_followers) {
        if (!p.inFlight.empty()) {
            // Once the logs match, a large batch does not wait for the reply to the previous one. (dissertation 10.2.2)
            const Index sent = p.inFlight.rbegin()->first;
            if (p.matchIndex + 1 == p.nextIndex && sent >= log.baseIndex() && sent + minPipelined <= log.lastIndex() &&
                step.now < p.lostAfter)
                sendBatch(id, sent + 1, log, commitIndex, step);
        } else if (p.nextIndex <= log.baseIndex()) {
            sendSnapshot(id, log, state, step);
        } else if (p.nextIndex <= log.lastIndex() || p.sentCommit != commitIndex) {
            // Followers serve clients, so a new commitIndex does not wait for the next heartbeat.
            p.lostAfter = step.now + m_config.reorderingMargin();
            sendBatch(id, p.nextIndex, log, commitIndex, step);
        }
    }
}

void Leader::sendBatch(NodeId to, Index next, const Log& log, Index commitIndex, const Step& step) {
    Progress& p = m_followers.at(to);
    std::size_t bytesBefore = 0;
    for (const auto& [last, size] : p.inFlight)
        bytesBefore += size;
    AppendEntries message = makeAppend(to, next, log, commitIndex, step.now);
    std::size_t bytes = bytesBefore;
    for (Index i = next; i <= log.lastIndex() && log.termAt(i) == log.termAt(next); ++i) {
        // Heartbeats wait behind the entries. More of them could make a busy link look like a dead leader. (P-13)
        if (bytes > 0 && bytes + log.at(i)->size() > m_config.windowBytes && !QS_MUTANT(RaftSendsWithoutWindow)) break;
        bytes += message.entries.emplace_back(log.at(i))->size();
    }
    if (message.entries.empty() && bytesBefore > 0) return;
    if (!message.entries.empty()) p.inFlight.emplace(next + message.entries.size() - 1, bytes - bytesBefore);
    p.sentCommit = commitIndex;
    step.send(to, std::move(message));
}

/// Heartbeats overtake a snapshot, so it may be repeated while it is still on its way. The repetition is the same
/// snapshot if possible. Otherwise, the log would move on during each transfer, and the follower would never catch up.
void Leader::sendSnapshot(NodeId to, const Log& log, const ReplicatedState& state, const Step& step) {
    Progress& p = m_followers.at(to);
    if (!p.snapshot || lastIncludedIndex(*p.snapshot) < log.baseIndex())
        p.snapshot = std::make_shared<const ReplicatedState>(state);
    p.inFlight.emplace(lastIncludedIndex(*p.snapshot), m_config.windowBytes);
    p.lostAfter = step.now + m_config.electionTimeout();
    step.send(to, InstallSnapshot{p.snapshot, toBallot(m_term)});
}

void Leader::sendHeartbeats(const Log& log, Index commitIndex, const Step& step) {
    m_lastHeartbeat = step.now;
    updateQuorumContact(step.now);  // This node may be a quorum by itself.
    for (const auto& [id, p] : m_followers) {
        AppendEntries heartbeat = makeAppend(id, p.nextIndex, log, commitIndex, step.now);
        heartbeat.isHeartbeat = true;
        step.send(id, std::move(heartbeat));
        continueWithoutReply(id, log, commitIndex, step);
    }
}

/// A follower that reports sessions but does not reply is waiting for its disk. It still gets the new entries and the
/// commitIndex, as far as the window allows, because it must apply its clients' writes in order to respond to them.
void Leader::continueWithoutReply(NodeId to, const Log& log, Index commitIndex, const Step& step) {
    Progress& p = m_followers.at(to);
    const bool isOverdue = !p.inFlight.empty() && step.now >= p.lostAfter;
    const bool isWaitingForDisk = isOverdue && p.reportedAt > p.heardAt;
    const bool logsMatch = p.matchIndex + 1 == p.nextIndex && p.nextIndex > log.baseIndex();
    if (!isWaitingForDisk || !logsMatch) return;

    sendBatch(to, p.inFlight.rbegin()->first + 1, log, commitIndex, step);

    const Index sent = p.inFlight.rbegin()->first;
    if (p.sentCommit >= std::min(commitIndex, sent)) return;
    p.sentCommit = commitIndex;
    step.send(to, makeAppend(to, sent + 1, log, commitIndex, step.now));
}

// --- Replies -------------------------------------------------------------------------------------------------------

void Leader::onReply(NodeId from, const AppendEntriesReply& reply, const Log& log, const Step& step) {
    if (reply.index > log.lastIndex()) return;
    Progress& p = m_followers.at(from);
    if (!isResponsive(p)) p.sentCommit = 0;  // The follower needs an echo before it serves clients.
    p.heardAt = step.now;
    p.echo = reply.sentAt;
    updateQuorumContact(step.now);

    const std::pair before(p.nextIndex, p.matchIndex);
    if (reply.success) {
        // Replies can be reordered, so a success never takes the progress back.
        p.matchIndex = std::max(p.matchIndex, reply.index);
        p.nextIndex = std::max(p.nextIndex, reply.index + 1);
    } else if (reply.index != 0 && reply.index + 1 == p.nextIndex && reply.echo >= p.changedAt) {
        p.nextIndex = nextIndexAfter(reply, log);
        if (p.matchIndex >= p.nextIndex) p.matchIndex = 0;  // The follower's disk has been replaced.
        p.inFlight.clear();
    }
    p.inFlight.erase(p.inFlight.begin(), p.inFlight.upper_bound(p.matchIndex));
    // Resending after a timeout instead would congest a slow link further.
    if (reply.echo > p.lostAfter) p.inFlight.clear();
    if (p.nextIndex > log.baseIndex()) p.snapshot = nullptr;
    if (before == std::pair(p.nextIndex, p.matchIndex)) return;
    p.changedAt = step.now;
    p.lostAfter = std::max(p.lostAfter, step.now + m_config.reorderingMargin());
    step.emitEvent(trace::FollowerProgressed{from, p.nextIndex, p.matchIndex});
}

void Leader::onConnectionChanged(NodeId peer, bool isUp) {
    Progress& p = m_followers.at(peer);
    p.echo.reset();
    p.snapshot = nullptr;
    if (!isUp) return;
    p.inFlight.clear();
    p.sentCommit = 0;
}

void Leader::updateQuorumContact(VirtualTime now) {
    const auto consider = [this](VirtualTime since) {
        NodeSet heard = NodeSet::of(m_config.self);
        for (const auto& [id, p] : m_followers)
            if (p.heardAt >= since) heard.insert(id);
        if (since > m_quorumContact && m_config.membership.isQuorum(heard)) m_quorumContact = since;
    };
    consider(now);
    for (const auto& [id, p] : m_followers)
        consider(p.heardAt);
}

bool Leader::isResponsive(const Progress& p) const {
    return p.echo && (m_lastHeartbeat - p.heardAt).us < 2 * m_config.heartbeatInterval().us;
}

NodeSet Leader::responsiveFollowers() const {
    NodeSet out;
    for (const auto& [id, p] : m_followers)
        if (isResponsive(p)) out.insert(id);
    return out;
}

Index Leader::replicatedIndex(VirtualTime now) const {
    Index out = UINT64_MAX;
    for (const auto& [id, p] : m_followers) {
        // A follower does not reply while it saves a snapshot.
        const VirtualTime timeout = p.snapshot ? m_config.initTimeout : m_config.syncTimeout;
        if (p.echo && now - p.heardAt < timeout)
            out = std::min(out, p.snapshot ? lastIncludedIndex(*p.snapshot) : p.nextIndex - 1);
    }
    return out;
}

}  // namespace qs::raft
