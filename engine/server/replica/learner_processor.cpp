#include "engine/server/replica/learner_processor.h"

#include <utility>

#include "engine/server/replica/session_manager.h"
#include "engine/server/replica/write_path.h"
#include "engine/server/replica/zab_replication.h"

namespace qs::replica {

void LearnerProcessor::stop() {
    m_window = {};
    m_postponedCommit.reset();
}

// --- To the leader -------------------------------------------------------------------------------------------------

void LearnerProcessor::forward(zab::QuorumPacket&& packet, ZabContext& ctx) {
    // This server has lost its leader, which will close the client's connection.
    if (!ctx.zab.isServing()) return;

    m_window.add(std::move(packet));
    drainWindow(ctx);
}

void LearnerProcessor::drainWindow(ZabContext& ctx) {
    while (auto packet = m_window.takeNext(ctx.budget.windowBytes()))
        ctx.zab.send(ctx.zab.peer().leader(), std::move(*packet), ctx);
}

void LearnerProcessor::onSyncResponse(ZabContext& ctx) {
    // The window sends syncs of its own. Passing on their responses would complete a client's sync too early.
    const bool wasWindowMarker = m_window.onSyncResponse();
    if (wasWindowMarker) return drainWindow(ctx);

    ctx.writePath.onSyncReply(ctx);
}

/// Only the leader expires sessions (zookeeper-protocol.md 7.2). Without these reports, it would expire the sessions of
/// all clients that are connected to this server.
void LearnerProcessor::reportSessions(Zxid zxid, ZabContext& ctx) {
    m_reportedAt = ctx.now;
    ctx.zab.send(ctx.zab.peer().leader(), zab::Ping{zxid, ctx.sessions.takeTouched()}, ctx);
}

/// A learner normally reports its sessions in response to the leader's PING. That PING can be queued behind
/// transactions for longer than a session timeout. Unlike in ZooKeeper, the learner then reports without one.
void LearnerProcessor::reportSessionsIfOverdue(ZabContext& ctx) {
    const bool isOverdue = ctx.now - m_reportedAt > ctx.config.peer.tickTime;
    if (!isOverdue) return;

    const bool isServingLearner = ctx.zab.isServing() && !ctx.zab.isLeader();
    if (isServingLearner) reportSessions(ctx.zab.appliedZxid(), ctx);
}

// --- From the leader -----------------------------------------------------------------------------------------------

void LearnerProcessor::receive(const zab::Input& input, const zab::QuorumPacket& packet, ZabContext& ctx) {
    const auto* inform = std::get_if<zab::Inform>(&packet);
    const bool isProposal = std::holds_alternative<zab::Proposal>(packet);
    const bool isCommit = std::holds_alternative<zab::Commit>(packet);
    if (isProposal) ++ctx.statistics.proposalsReceived;
    if (isCommit || inform) ++ctx.statistics.commitsReceived;

    if (isProposal || inform) reportSessionsIfOverdue(ctx);

    // The peer must see the leader's packets in order, so this packet must not overtake the postponed commit.
    if (hasPostponedCommit()) runPostponedCommit(ctx);

    const bool isLongInform = inform && ctx.zab.isServing() && ctx.zab.isLongTxn(*inform->txn, ctx.budget);
    if (isLongInform) return splitInform(std::get<zab::Received>(input), *inform, ctx);
    ctx.zab.feed(input, ctx);
}

/// An INFORM combines a PROPOSAL and its COMMIT. Committing a long transaction in one step would stall the observer's
/// clients. The peer therefore gets only the proposal now, and precomputes the changes in time slices, as a follower
/// does.
void LearnerProcessor::splitInform(const zab::Received& received, const zab::Inform& inform, ZabContext& ctx) {
    const zab::Commit commit{inform.txn->zxid, inform.designatedLeader};
    m_postponedCommit = zab::Received{received.from, received.connection, commit};

    ctx.zab.feed(zab::Received{received.from, received.connection, zab::Proposal{inform.txn}}, ctx);
}

void LearnerProcessor::runPostponedCommit(ZabContext& ctx) {
    const zab::Input commit = std::move(*m_postponedCommit);
    m_postponedCommit.reset();
    ctx.zab.feed(commit, ctx);
}

}  // namespace qs::replica
