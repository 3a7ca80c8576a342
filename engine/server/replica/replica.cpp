#include "engine/server/replica/replica.h"

#include <algorithm>

#include "engine/base/mutant.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/zookeeper/tree/content_hash.h"

namespace qs::node {

Replica::Replica(const ReplicaConfig& config, const zab::DurableState& durable, VirtualTime now)
    : m_config(config), m_peer(config.zab, durable), m_now(now), m_started(now), m_sessions(config.zab.tick) {
    // First session id (zookeeper-protocol.md 7.1): one byte of server id, 40 bits of start time, 16 bits of counter.
    const auto startMs = static_cast<std::uint64_t>(wallMs());
    const auto id = (static_cast<std::uint64_t>(config.zab.self.value) << 56) | ((startMs << 24) >> 8);
    m_nextSession = static_cast<std::int64_t>(id);
}

std::int32_t ReplicaConfig::sessionTimeoutMs(std::int32_t wantedMs) const {
    const auto ticks = [this](std::int64_t n) { return static_cast<std::int32_t>(zab.tick.ms() * n); };
    return std::clamp(wantedMs, minSessionTimeoutMs.value_or(ticks(2)), maxSessionTimeoutMs.value_or(ticks(20)));
}

void Replica::start(Effects& out) {
    zab::Effects effects;
    m_peer.start(effects);
    noteRole(out);
    takeEffects(effects, out);
}

void Replica::step(const Input& input, VirtualTime now, Effects& out) {
    m_now = now;
    m_worked = 0;
    if (m_eventBytes > 0 && !m_dueEvents) {  // due events count for the step that has caused them
        m_eventBytes = 0;
        m_excessEventBytes.clear();
    }
    if (!m_permissions.empty()) m_permissions.clear();
    m_turnsOver.clear();
    std::visit(overload{
                   [&](const zab::Input& peerInput) {
                       const auto* timer = std::get_if<zab::TimerFired>(&peerInput);
                       if (timer && timer->timer == trace::TimerKind::SessionTick) {
                           expireSessions(out);
                       } else if (timer && timer->timer == trace::TimerKind::ContainerTick) {
                           beginScan(out);
                       } else if (timer && timer->timer == trace::TimerKind::ReadOnlyWait) {
                           beginReadOnly(out);
                       } else if (std::holds_alternative<zab::Received>(peerInput)) {
                           receive(peerInput, out);
                       } else {
                           feedPeer(peerInput, out);
                       }
                   },
                   [&](const ClientOpened& m) {
                       Connection& c = m_connections[m.connection];
                       c.outside = m.outside;
                       c.address = m.address;
                       c.port = m.port;
                       c.frames = codec::FrameReader(m_config.maxFrame);
                       c.establishedMs = wallMs();
                       c.lastHeard = m_now;
                       c.who = {{"ip", m.address}};
                       emitEvent(out, trace::ClientConnected{m.connection, m.outside});
                       if (m_config.rules.skipAcl)
                           emitEvent(out, trace::Authenticated{m.connection, {}, tree::superuserHash()});
                   },
                   [&](const ClientReceived& m) { onClientBytes(m.connection, m.bytes, out); },
                   [&](const ClientClosed& m) { dropConnection(m.connection, say<Phrase::ClientClosed>(), out); },
                   [&](const ClientTurn& m) { m.connection ? takeTurn(m.connection, out) : doChores(out); },
                   [&](const ExpireSession& m) {
                       if (m_readOnly || !m_sessions.active(m.session)) return;
                       m_sessions.setClosing(m.session);
                       m_expired.push_back(m.session);
                       endExpired(out);
                   },
               },
               input);
}

bool Replica::hasChores() const {
    return mustQueue() || !m_expired.empty() || m_scan || !m_watches.isSwept() || preparesCommit() || hasLongReads() ||
           admitsWrite();
}

/// Whether the next transaction to commit is long, and the chores have not applied it in advance yet.
bool Replica::appliesAhead() const {
    const zab::Core& core = m_peer.core();
    if (m_lastLong <= core.appliedZxid() || !serving()) return false;
    const tree::TxnPtr next = core.nextToApply();
    return next && !core.isAppliedAhead(next) && isLong(*next);
}

void Replica::doChores(Effects& out) {
    m_watches.sweep(m_config.turn);
    doLongReads(out);
    m_worked = 0;  // the other chores have a turn of their own
    if (admitsWrite()) return admitWrite(out);
    if (m_dueEvents) return sendDueEvents(Pace::InTurns, out);
    if (appliesAhead()) {
        m_peer.applyAhead(changesInTurn());
        if (m_informed && !appliesAhead()) commitInformed(out);
        return;
    }
    if (m_longWrite.isUnderWay()) return goOnWithLongWrite(out);
    removeOutlived(out);
    endExpired(out);
    takeQueued(out);
}

void Replica::emitEvent(Effects& out, trace::Event event, std::optional<Text> text) const {
    if (m_config.traced != trace::Level::Off) out.push_back(zab::Emit{{event, nullptr, std::move(text)}});
}

/// The zxid that clients are told. A serving replica has reached at least (epoch, 0), even if the epoch has no
/// transaction yet.
Zxid Replica::servedZxid() const {
    return std::max(appliedZxid(), m_peer.serving() ? Zxid::of(m_peer.epoch(), 0) : Zxid{});
}

const tree::Tree& Replica::tree() const {
    return m_view && !QS_MUTANT(ReadsAheadOfZxid) ? m_view->tree : m_peer.core().tree();
}

/// Hands a message to the peer. An INFORM is a PROPOSAL and its COMMIT in one. That of a long transaction is taken
/// apart, so that the chores apply it in between, as at a follower. Requires: `input` is a Received.
void Replica::receive(const zab::Input& input, Effects& out) {
    const auto& received = std::get<zab::Received>(input);
    countPacket(received);
    const auto* packet = std::get_if<zab::QuorumPacket>(&received.message);
    if (packet && m_informed) commitInformed(out);
    const auto* inform = std::get_if<zab::Inform>(packet);
    if (!inform || !serving() || !isLong(*inform->txn)) return feedPeer(input, out);
    m_informed = {received.from, received.connection, zab::Commit{inform->txn->zxid, inform->designated}};
    feedPeer(zab::Received{received.from, received.connection, zab::Proposal{inform->txn}}, out);
}

void Replica::commitInformed(Effects& out) {
    feedPeer(*std::exchange(m_informed, std::nullopt), out);
}

void Replica::feedPeer(const zab::Input& input, Effects& out) {
    zab::Effects effects = std::exchange(m_effects, {});
    m_peer.step(input, m_now, effects);
    noteRole(out);
    takeEffects(effects, out);
    effects.clear();
    m_effects = std::move(effects);
}

void Replica::sendPacket(NodeId to, zab::QuorumPacket packet, Effects& out) {
    feedPeer(zab::SendPacket{to, std::move(packet)}, out);
}

void Replica::takeEffects(zab::Effects& effects, Effects& out) {
    const auto pass = [&out](auto& e) { out.push_back(std::move(e)); };
    if (QS_MUTANT(DeliversNewestFirst)) {
        const auto isOther = [](const zab::Effect& e) { return !std::holds_alternative<zab::Delivered>(e); };
        std::reverse(std::stable_partition(effects.begin(), effects.end(), isOther), effects.end());
    }
    for (zab::Effect& effect : effects) {
        std::visit(overload{
                       [&](zab::Send& e) { pass(e); },
                       [&](zab::Persist& e) {
                           const auto* append = std::get_if<zab::AppendTxn>(&e.op);
                           if (append && isLong(*append->txn)) m_lastLong = append->txn->zxid;
                           pass(e);
                       },
                       [&](zab::SetTimer& e) { pass(e); },
                       [&](zab::CancelTimer& e) { pass(e); },
                       [&](zab::Dial& e) { pass(e); },
                       [&](zab::CloseConnection& e) { pass(e); },
                       [&](zab::Emit& e) {
                           if (m_dueEvents && std::holds_alternative<trace::Applied>(e.what.event))
                               finishDueEvents(out);
                           note(e.what);
                           pass(e);
                       },
                       [&](zab::Delivered& e) {
                           QS_CHECK(!m_view);
                           m_view = View{std::move(e.state), e.txn->zxid};
                           onDelivered(e.txn, e.outcome, out);
                           if (m_peer.leading()) shareTrees();
                           if (m_dueEvents) m_dueEvents->view = std::move(m_view);
                           m_view.reset();
                       },
                       [&](zab::ServiceUp& e) { onServiceUp(e.leading, out); },
                       [&](zab::ServiceDown&) { onServiceDown(out); },
                       [&](zab::StartAgain& e) { pass(e); },
                       [&](zab::EnsembleChanged& e) { pass(e); },
                       [&](zab::PacketForReplica& e) { onPacket(e.from, std::move(e.packet), out); },
                   },
                   effect);
    }
}

void Replica::onServiceUp(bool leading, Effects& out) {
    if (m_downSince) m_statistics.outages.add((m_now - *std::exchange(m_downSince, std::nullopt)).ms());
    if (!leading) return;
    m_ledSince = m_now;
    m_proposalSizes = {};
    m_speculative = tree();
    m_deliveredApart = 0;
    m_sessions.clear();
    tree().sessions().forEach([&](SessionId session, const tree::SessionInfo& info) {
        m_sessions.add(session, info.timeoutMs, {}, m_now);  // a new leader gives every session its full timeout
    });
    out.push_back(zab::SetTimer{trace::TimerKind::SessionTick, m_sessions.untilNextTick(m_now)});
    out.push_back(zab::SetTimer{trace::TimerKind::ContainerTick, m_config.containerCheckInterval});
}

void Replica::onServiceDown(Effects& out) {
    out.push_back(zab::CancelTimer{trace::TimerKind::ContainerTick});
    out.push_back(zab::CancelTimer{trace::TimerKind::SessionTick});
    while (!m_connections.empty())
        closeConnection(m_connections.begin()->first, say<Phrase::ServerStoppedServing>(), out);
    m_touched.clear();
    m_syncs.clear();
    m_orphanBytes = 0;
    m_revalidations.clear();
    m_informed.reset();
    m_pendingSyncs.clear();
    m_longWrite = {};
    m_queued = {};
    m_expired.clear();
    m_scan.reset();
    m_sessions.clear();
    m_speculative = {};
}

void Replica::shareTrees() {
    constexpr std::size_t Apart = 64;  // fewest transactions between two rebuilds of m_speculative
    if (++m_deliveredApart < Apart || m_deliveredApart / 16 < m_peer.core().unapplied()) return;
    if (m_lastLong > m_peer.core().appliedZxid()) return;  // treeOfLog() would apply it in one step
    m_deliveredApart = 0;
    m_speculative = m_peer.core().treeOfLog();
}

void Replica::onPacket(NodeId from, zab::QuorumPacket&& packet, Effects& out) {
    if (auto* request = std::get_if<zab::Request>(&packet)) {
        mustQueue() ? queue(from, std::move(*request)) : handleAtLeader(from, std::move(*request), out);
    } else if (const auto* revalidate = std::get_if<zab::Revalidate>(&packet)) {
        if (mustQueue()) m_sessions.touch(revalidate->session, revalidate->timeoutMs, m_now);
        mustQueue() ? queue(from, *revalidate) : onRevalidate(from, *revalidate, out);
    } else if (std::holds_alternative<zab::Sync>(packet)) {
        resolveSync(out);
    } else if (const auto* ping = std::get_if<zab::Ping>(&packet)) {
        if (m_peer.leading()) {
            for (const auto& t : ping->touches)
                m_sessions.touch(t.session, t.timeoutMs, m_now);
            return;
        }
        zab::Ping answer{ping->zxid, {}};
        for (const auto& [session, timeoutMs] : m_touched)
            answer.touches.push_back({session, timeoutMs});
        m_touched.clear();
        sendPacket(from, answer, out);
    }
}

void Replica::onDelivered(const tree::TxnPtr& txn, tree::Outcome& outcome, Effects& out) {
    // The time of the transaction is from the leader's clock, which may be ahead of this server's.
    if (const std::int64_t took = wallMs() - txn->timeMs; took >= 0) m_statistics.propagation.add(took);
    if (!QS_MUTANT(EventAfterAnswer)) fireWatches(std::move(outcome.changes), out);
    const ConnectionId connection = connectionOf(txn->session);
    if (const auto* create = std::get_if<tree::CreateSessionTxn>(&txn->body)) {
        if (m_peer.leading()) {
            m_sessions.add(txn->session, create->timeoutMs, {}, m_now);
        } else {
            m_touched[txn->session] = create->timeoutMs;
        }
        if (connection) finishHandshake(connection, true, false, out);
    } else {
        const bool endsSession = std::holds_alternative<tree::CloseSessionTxn>(txn->body);
        if (connection && endsSession && m_dueEvents) catchUp(connection, Pace::AtOnce, out);  // it has no next turn
        if (connection) resolveWrite(connection, txn, outcome, out);
        if (endsSession) {
            m_sessions.remove(txn->session);
            m_touched.erase(txn->session);
            // A client that is just coming back learns of it from the leader's answer to the REVALIDATE.
            const auto open = m_connections.find(connection);
            if (open != m_connections.end() && open->second.stage != Stage::Revalidating)
                closeConnection(connection, say<Phrase::SessionEnded>(), out);
        }
    }
    answerSyncs(out);
    if (QS_MUTANT(EventAfterAnswer)) fireWatches(std::move(outcome.changes), out);
}

}  // namespace qs::node
