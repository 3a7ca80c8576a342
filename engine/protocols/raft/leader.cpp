#include "engine/protocols/raft/leader.h"

#include <limits>

#include "engine/base/mutant.h"

namespace qs::raft {

namespace {

/// Returns the nextIndex after a failed consistency check. It skips a whole term of the follower's log, because going
/// back by one entry would take a round trip for each entry that differs. (5.3) Requires: rejection.index is at least
/// 1.
Index nextIndexAfter(const AppendEntriesReply& rejection, const Log& log, const ProtocolVariant& variant) {
    if (!variant.hasFastBacktracking()) return rejection.index;  // Figure 2 only decrements nextIndex.
    if (QS_MUTANT(RaftIgnoresHint)) return rejection.index;

    // If the leader has entries of the conflicting term too, the logs match up to the last of them.
    const Index endOfTerm = log.endOfTerm(rejection.conflictTerm);
    const bool hasConflictTerm = rejection.conflictTerm != 0 && log.termAt(endOfTerm) == rejection.conflictTerm;
    const Index next = hasConflictTerm ? endOfTerm + 1 : rejection.conflictIndex;

    // Whatever the follower has sent, nextIndex goes back by at least one entry and stays valid.
    return std::clamp<Index>(next, 1, rejection.index);
}

}  // namespace

/// A new leader assumes that each follower has its whole log, but counts on none of it. (figure 2; 5.3)
Leader::Leader(const Config& config, Term term, const Log& log, VirtualTime now)
    : m_config(config), m_term(term), m_durableIndex(log.lastIndex()), m_quorumContact(now), m_lastHeartbeat(now) {
    for (const NodeId member : config.otherMembers().nodes())
        m_followers[member] = {.nextIndex = log.lastIndex() + 1, .matchIndex = 0, .heardAt = now};
}

// --- Committing ----------------------------------------------------------------------------------------------------

NodeSet Leader::holdersOf(Index index) const {
    NodeSet holders;
    // The leader sends an entry while it writes it, so a crash can still take its own copy. (dissertation 10.2.1; R-06)
    if (m_durableIndex >= index) holders.insert(m_config.self);
    if (QS_MUTANT(RaftLeaderCountsItselfEarly)) holders.insert(m_config.self);

    for (const auto& [id, follower] : m_followers)
        if (follower.matchIndex >= index) holders.insert(id);
    return holders.intersect(m_config.membership.voters);
}

Index Leader::highestIndexOnQuorum() const {
    // The highest index that a quorum has stored is the matchIndex of one of its members.
    Index onQuorum = 0;
    const auto raiseIfOnQuorum = [&](Index index) {
        if (index > onQuorum && m_config.membership.isQuorum(holdersOf(index))) onQuorum = index;
    };
    raiseIfOnQuorum(m_durableIndex);
    for (const auto& [id, follower] : m_followers)
        raiseIfOnQuorum(follower.matchIndex);

    return onQuorum;
}

void Leader::onPersisted(std::uint64_t id) {
    while (!m_unsyncedIds.empty() && m_unsyncedIds.front() <= id) {
        m_unsyncedIds.pop_front();
        ++m_durableIndex;
    }
}

// --- Sending -------------------------------------------------------------------------------------------------------

AppendEntries Leader::makeAppend(NodeId to, Index next, const Log& log, Index commitIndex, VirtualTime now) const {
    // A follower that needs a snapshot still gets heartbeats. They name the oldest entry whose term is known.
    const Index prevLogIndex = std::max(next - 1, log.baseIndex());
    return {.term = m_term,
            .prevLogIndex = prevLogIndex,
            .prevLogTerm = log.termAt(prevLogIndex),
            .leaderCommit = commitIndex,
            .contact = {.sentAt = now,
                        .quorumAge = now - m_quorumContact,
                        .lastReceived = m_requests.lastReceived(to),
                        .echo = m_followers.at(to).echo}};
}

void Leader::replicate(const Log& log, const ReplicatedState& state, const Step& step) {
    const Index commitIndex = lastIncludedIndex(state);
    for (auto& [id, follower] : m_followers) {
        const bool awaitsReply = !follower.inFlight.empty();
        if (awaitsReply) {
            if (canPipeline(follower, log, step.now))
                sendBatch(id, follower.lastInFlight() + 1, log, commitIndex, step);
            continue;
        }

        // Only a snapshot can replace the entries that the leader has discarded. (7)
        const bool needsDiscardedEntry = follower.nextIndex <= log.baseIndex();
        if (needsDiscardedEntry) {
            sendSnapshot(id, log, state, step);
            continue;
        }

        // Followers serve clients, so a new commitIndex does not wait for the next heartbeat. In basic Raft, it does.
        const bool lacksEntries = follower.nextIndex <= log.lastIndex();
        const bool lacksCommitIndex = follower.sentCommit != commitIndex && !m_config.variant.isBasic();
        if (lacksEntries || lacksCommitIndex) {
            follower.lostAfter = step.now + m_config.reorderingMargin();
            sendBatch(id, follower.nextIndex, log, commitIndex, step);
        }
    }
}

/// Whether the next batch is sent without waiting for the reply to the previous one. (dissertation 10.2.2)
/// Requires: something is in flight.
bool Leader::canPipeline(const Progress& follower, const Log& log, VirtualTime now) const {
    // The follower would reject the batch if the logs differ, or if the previous batch was lost.
    const bool isOverdue = now >= follower.lostAfter;
    if (!follower.logsMatch() || isOverdue) return false;

    const bool isNextDiscarded = follower.lastInFlight() < log.baseIndex();
    if (isNextDiscarded) return false;

    // Many small batches cost more than they gain. The minimum is 34 entries with the default window of 1 MiB.
    constexpr std::size_t WindowBytesPerEntry = 32UZ << 10U;
    const Index minEntries = 2 + m_config.windowBytes / WindowBytesPerEntry;
    return follower.lastInFlight() + minEntries <= log.lastIndex();
}

void Leader::sendBatch(NodeId to, Index next, const Log& log, Index commitIndex, const Step& step) {
    Progress& follower = m_followers.at(to);
    std::size_t inFlightBytes = 0;
    for (const auto& [last, bytes] : follower.inFlight)
        inFlightBytes += bytes;

    AppendEntries message = makeAppend(to, next, log, commitIndex, step.now);
    std::size_t batchBytes = 0;
    for (Index index = next; index <= log.lastIndex(); ++index) {
        if (log.termAt(index) != log.termAt(next)) break;

        // Heartbeats wait behind the entries. More of them could make a busy link look like a dead leader. An entry
        // that is larger than the window is sent alone. (P-13)
        const EntryPtr& entry = log.at(index);
        const std::size_t entryBytes = entry->size();
        const std::size_t usedBytes = inFlightBytes + batchBytes;
        bool fitsWindow = usedBytes == 0 || usedBytes + entryBytes <= m_config.windowBytes;
        if (QS_MUTANT(RaftSendsWithoutWindow)) fitsWindow = true;
        if (!fitsWindow) break;

        message.entries.push_back(entry);
        batchBytes += entryBytes;
    }

    // A message without entries only announces the commitIndex. It gets no reply, so it is never in flight.
    const bool hasEntries = !message.entries.empty();
    if (!hasEntries && inFlightBytes > 0) return;
    if (hasEntries) follower.inFlight.emplace(next + message.entries.size() - 1, batchBytes);
    follower.sentCommit = commitIndex;
    step.send(to, std::move(message));
}

/// Heartbeats overtake a snapshot, so it may be repeated while it is still on its way. The repetition is the same
/// snapshot if possible. Otherwise, the log would move on during each transfer, and the follower would never catch up.
void Leader::sendSnapshot(NodeId to, const Log& log, const ReplicatedState& state, const Step& step) {
    Progress& follower = m_followers.at(to);
    const bool canRepeat = follower.snapshot && lastIncludedIndex(*follower.snapshot) >= log.baseIndex();
    if (!canRepeat) follower.snapshot = std::make_shared<const ReplicatedState>(state);

    // The snapshot fills the window, so no entries are sent until the follower replies.
    follower.inFlight.emplace(lastIncludedIndex(*follower.snapshot), m_config.windowBytes);
    follower.lostAfter = step.now + m_config.electionTimeout();
    step.send(to, InstallSnapshot{.state = follower.snapshot, .term = toBallot(m_term)});
}

/// Without heartbeats, the followers of an idle leader would time out and start an election. (5.2)
void Leader::sendHeartbeats(const Log& log, Index commitIndex, const Step& step) {
    m_lastHeartbeat = step.now;
    updateQuorumContact(step.now);  // This node may be a quorum by itself.

    for (const auto& [id, follower] : m_followers) {
        AppendEntries heartbeat = makeAppend(id, follower.nextIndex, log, commitIndex, step.now);
        heartbeat.isHeartbeat = true;
        step.send(id, std::move(heartbeat));
        continueWithoutReply(id, log, commitIndex, step);
    }
}

/// A follower that reports sessions but does not reply is waiting for its disk. It still gets the new entries and the
/// commitIndex, as far as the window allows, because it must apply its clients' writes in order to respond to them.
void Leader::continueWithoutReply(NodeId to, const Log& log, Index commitIndex, const Step& step) {
    Progress& follower = m_followers.at(to);
    const bool isOverdue = !follower.inFlight.empty() && step.now >= follower.lostAfter;
    const bool isWaitingForDisk = isOverdue && follower.reportedAt > follower.heardAt;
    const bool canAppend = follower.logsMatch() && follower.nextIndex > log.baseIndex();
    if (!isWaitingForDisk || !canAppend) return;

    sendBatch(to, follower.lastInFlight() + 1, log, commitIndex, step);

    // If no entry was sent, a message without entries announces the commitIndex.
    const Index lastSent = follower.lastInFlight();
    const Index lastApplicable = std::min(commitIndex, lastSent);
    if (follower.sentCommit >= lastApplicable) return;
    follower.sentCommit = commitIndex;
    step.send(to, makeAppend(to, lastSent + 1, log, commitIndex, step.now));
}

// --- Replies -------------------------------------------------------------------------------------------------------

void Leader::onReply(NodeId from, const AppendEntriesReply& reply, const Log& log, const Step& step) {
    // Only a faulty follower names an entry that this leader has never had.
    if (reply.index > log.lastIndex()) return;

    Progress& follower = m_followers.at(from);
    // A follower that returns needs an echo before it serves clients. Resetting sentCommit makes replicate() send it a
    // message.
    if (!isResponsive(follower)) follower.sentCommit = 0;
    follower.heardAt = step.now;
    follower.echo = reply.sentAt;
    updateQuorumContact(step.now);

    const Index oldNextIndex = follower.nextIndex;
    const Index oldMatchIndex = follower.matchIndex;
    updateIndexes(follower, reply, log);

    if (follower.nextIndex < oldNextIndex)
        step.reportRule(RuleCase::RaftLowersNextIndex, from, oldNextIndex, follower.nextIndex);

    // The acknowledged batches have arrived. The others are lost if this reply answers a later message, and replicate()
    // then sends them again. Resending after a timeout instead would congest a slow link further.
    follower.inFlight.erase(follower.inFlight.begin(), follower.inFlight.upper_bound(follower.matchIndex));
    if (reply.echo > follower.lostAfter) follower.inFlight.clear();
    const bool needsSnapshot = follower.nextIndex <= log.baseIndex();
    if (!needsSnapshot) follower.snapshot = nullptr;

    const bool hasChanged = follower.nextIndex != oldNextIndex || follower.matchIndex != oldMatchIndex;
    if (!hasChanged) return;
    follower.changedAt = step.now;
    follower.lostAfter = std::max(follower.lostAfter, step.now + m_config.reorderingMargin());
    step.emitEvent(trace::FollowerProgressed{
        .follower = from, .nextIndex = follower.nextIndex, .matchIndex = follower.matchIndex});
}

/// A success advances nextIndex and matchIndex, and a rejection takes nextIndex back. (figure 2; 5.3)
void Leader::updateIndexes(Progress& follower, const AppendEntriesReply& reply, const Log& log) const {
    // Replies can be late or duplicated. A success therefore never takes the progress back, and a rejection counts only
    // if its request was made for the current nextIndex.
    const bool namesPrevLogIndex = reply.index != 0 && reply.index + 1 == follower.nextIndex;
    const bool answersCurrentRequest = namesPrevLogIndex && reply.echo >= follower.changedAt;
    if (reply.success) {
        follower.matchIndex = std::max(follower.matchIndex, reply.index);
        follower.nextIndex = std::max(follower.nextIndex, reply.index + 1);
    } else if (answersCurrentRequest) {
        follower.nextIndex = nextIndexAfter(reply, log, m_config.variant);
        follower.inFlight.clear();
        // A follower lacks entries that it has acknowledged only if its disk has been replaced.
        const bool hasLostEntries = follower.nextIndex <= follower.matchIndex;
        if (hasLostEntries) follower.matchIndex = 0;
    }

    QS_CHECK_PROTOCOL(follower.matchIndex < follower.nextIndex);
    QS_CHECK_PROTOCOL(follower.nextIndex <= log.lastIndex() + 1);
}

// --- Contact -------------------------------------------------------------------------------------------------------

/// Forgets the follower's echo, because the follower may have restarted with another clock. Without an echo, the
/// follower is neither responsive nor holds back the discarding of entries. Its snapshot transfer has ended.
void Leader::onConnectionDown(NodeId peer) {
    Progress& follower = m_followers.at(peer);
    follower.echo.reset();
    follower.snapshot = nullptr;
}

/// Forgets the state of the old connection, as if it had just closed. Whatever was sent on it may be lost, so
/// replicate() must send it again.
void Leader::onConnectionUp(NodeId peer) {
    onConnectionDown(peer);

    Progress& follower = m_followers.at(peer);
    follower.inFlight.clear();
    follower.sentCommit = 0;
}

/// Advances m_quorumContact to the latest time since which a quorum, including this leader, has replied. CheckQuorum
/// depends on it.
void Leader::updateQuorumContact(VirtualTime now) {
    const auto raiseIfQuorumRepliedSince = [this](VirtualTime since) {
        if (since <= m_quorumContact) return;

        NodeSet replied = NodeSet::of(m_config.self);
        for (const auto& [id, follower] : m_followers)
            if (follower.heardAt >= since) replied.insert(id);
        if (m_config.membership.isQuorum(replied)) m_quorumContact = since;
    };

    raiseIfQuorumRepliedSince(now);
    for (const auto& [id, follower] : m_followers)
        raiseIfQuorumRepliedSince(follower.heardAt);
}

/// Whether the follower has replied on its current connection, which sets its echo, and less than two heartbeat
/// intervals before the last heartbeat or since then.
bool Leader::isResponsive(const Progress& follower) const {
    if (!follower.echo) return false;

    const VirtualTime silence = m_lastHeartbeat - follower.heardAt;
    return silence.us < 2 * m_config.heartbeatInterval().us;
}

/// Serves only status reports, and not CheckQuorum. A reply on an earlier connection does not count.
NodeSet Leader::responsiveFollowers() const {
    NodeSet responsive;
    for (const auto& [id, follower] : m_followers)
        if (isResponsive(follower)) responsive.insert(id);
    return responsive;
}

Index Leader::replicatedIndex(VirtualTime now) const {
    Index lowest = std::numeric_limits<Index>::max();
    for (const auto& [id, follower] : m_followers) {
        // A follower does not reply while it saves a snapshot, so it gets the longer timeout.
        const VirtualTime timeout = follower.snapshot ? m_config.initTimeout : m_config.syncTimeout;
        const bool isInContact = follower.echo && now - follower.heardAt < timeout;
        if (!isInContact) continue;

        const Index lastUnneeded = follower.snapshot ? lastIncludedIndex(*follower.snapshot) : follower.nextIndex - 1;
        lowest = std::min(lowest, lastUnneeded);
    }
    return lowest;
}

}  // namespace qs::raft
