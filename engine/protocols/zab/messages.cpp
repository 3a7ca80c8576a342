#include "engine/protocols/zab/messages.h"

#include "engine/base/overload.h"

namespace qs::zab {

namespace {

using trace::MessageKind;

/// Returns the trace event that describes a sent quorum packet.
trace::EmittedEvent sent(MessageKind kind, Zxid zxid = {}, Epoch epoch = {}) {
    trace::MessageSent event{};
    event.channel = trace::Channel::Quorum;
    event.kind = kind;
    event.content = trace::SentPacket{.zxid = zxid, .epoch = epoch, .touches = 0, .txn = {}};
    return {event};
}

trace::EmittedEvent sentTxn(MessageKind kind, const tree::TxnPtr& txn) {
    trace::EmittedEvent out = sent(kind, txn->zxid, txn->zxid.epoch());
    out.txn = txn;
    return out;
}

trace::EmittedEvent describePing(const Ping& ping) {
    trace::EmittedEvent out = sent(MessageKind::Ping, ping.zxid);
    auto& event = std::get<trace::MessageSent>(out.event);
    const auto touches = static_cast<std::uint32_t>(ping.touchedSessions.size());
    event.content = trace::SentPacket{.zxid = ping.zxid, .epoch = {}, .touches = touches, .txn = {}};
    return out;
}

trace::EmittedEvent describePacket(const QuorumPacket& packet) {
    return std::visit(
        overload{
            [](const LearnerInfo& m) {
                const MessageKind kind = m.isObserver ? MessageKind::ObserverInfo : MessageKind::FollowerInfo;
                return sent(kind, Zxid::of(m.acceptedEpoch, 0), m.acceptedEpoch);
            },
            [](const LeaderInfo& m) { return sent(MessageKind::LeaderInfo, Zxid::of(m.newEpoch, 0), m.newEpoch); },
            [](const AckEpoch& m) { return sent(MessageKind::AckEpoch, m.lastZxid, m.currentEpoch.value_or(Epoch{})); },
            [](const Diff& m) { return sent(MessageKind::Diff, m.zxid); },
            [](const Trunc& m) { return sent(MessageKind::Trunc, m.zxid); },
            [](const Snap& m) { return sent(MessageKind::Snap, m.snapshot->zxid()); },
            [](const SnapData& m) { return sent(MessageKind::SnapData, m.zxid); },
            [](const NewLeader& m) { return sent(MessageKind::NewLeader, Zxid::of(m.epoch, 0), m.epoch); },
            [](const Ack& m) { return sent(MessageKind::Ack, m.zxid, m.zxid.epoch()); },
            [](const UpToDate&) { return sent(MessageKind::UpToDate); },
            [](const Proposal& m) { return sentTxn(MessageKind::Proposal, m.txn); },
            [](const Commit& m) { return sent(MessageKind::Commit, m.zxid, m.zxid.epoch()); },
            [](const Inform& m) { return sentTxn(MessageKind::Inform, m.txn); },
            [](const Request&) { return sent(MessageKind::Request); },
            [](const Ping& m) { return describePing(m); },
            [](const Revalidate&) { return sent(MessageKind::Revalidate); },
            [](const Sync&) { return sent(MessageKind::Sync); },
        },
        packet);
}

trace::EmittedEvent describeNotification(const Notification& n) {
    trace::MessageSent event{};
    event.channel = trace::Channel::Election;
    event.kind = MessageKind::Notification;
    event.content = trace::SentVote{n.vote.zxid, n.vote.peerEpoch, n.round, n.state, n.vote.leader};
    return {event};
}

}  // namespace

trace::EmittedEvent describe(const PeerMessage& message) {
    return std::visit(overload{[](const Notification& n) { return describeNotification(n); },
                               [](const QuorumPacket& p) { return describePacket(p); }},
                      message);
}

bool opensSession(const QuorumPacket& packet, const trace::Interner& known) {
    const auto createsSession = [](const tree::TxnPtr& txn) {
        return txn && std::holds_alternative<tree::CreateSessionTxn>(txn->body);
    };
    const auto txnAt = [&](Zxid zxid) { return known.txn(known.find(zxid)); };

    if (const auto* proposal = std::get_if<Proposal>(&packet)) return createsSession(proposal->txn);
    if (const auto* inform = std::get_if<Inform>(&packet)) return createsSession(inform->txn);
    if (const auto* ack = std::get_if<Ack>(&packet)) return createsSession(txnAt(ack->zxid));
    if (const auto* commit = std::get_if<Commit>(&packet)) return createsSession(txnAt(commit->zxid));

    const auto* request = std::get_if<Request>(&packet);
    if (!request) return false;
    const auto* write = std::get_if<tree::WriteRequest>(&request->op);
    return write && std::holds_alternative<tree::CreateSessionRequest>(*write);
}

trace::MessageKind kindOf(const PeerMessage& message) {
    return std::get<trace::MessageSent>(describe(message).event).kind;
}

// --- State ---------------------------------------------------------------------------------------------------------

void appendState(const tree::TxnPtr& txn, StateEncoding& out) {
    out.add(txn ? txn->zxid : Zxid{}, txn ? tree::contentHash(*txn) : 0);
}

void appendState(const tree::Tree& tree, StateEncoding& out) {
    out.add(tree.digest(), tree.lastZxid(), tree.sessions().size());
}

void appendState(const Vote& vote, StateEncoding& out) {
    out.add(vote.leader, vote.zxid, vote.peerEpoch);
}

void appendState(const Notification& n, StateEncoding& out) {
    out.add(n.state);
    appendState(n.vote, out);
    out.add(n.round);
}

namespace {

void appendPacket(const QuorumPacket& packet, StateEncoding& out) {
    out.add(packet.index());
    std::visit(
        overload{
            [&](const LearnerInfo& m) { out.add(m.acceptedEpoch, m.isObserver, m.currentEpoch.value_or(Epoch{})); },
            [&](const LeaderInfo& m) { out.add(m.newEpoch); },
            [&](const AckEpoch& m) {
                out.add(m.lastZxid, m.currentEpoch.has_value(), m.currentEpoch.value_or(Epoch{}));
            },
            [&](const OneOf<Diff, Trunc, Ack, Commit> auto& m) { out.add(m.zxid); },
            [&](const Snap& m) {
                appendState(m.snapshot->lastTxn, out);
                appendState(m.snapshot->tree, out);
                out.add(m.pieceCount);
            },
            [&](const SnapData& m) { out.add(m.zxid, m.pieceNumber); },
            [&](const NewLeader& m) { out.add(m.epoch); },
            [](const UpToDate&) {},
            [&](const Proposal& m) { appendState(m.txn, out); },
            [&](const Inform& m) { appendState(m.txn, out); },
            [&](const Request& m) { out.add(m.session, m.cxid); },
            [&](const Ping& m) { out.add(m.zxid, m.touchedSessions.size()); },
            [&](const Revalidate& m) { out.add(m.session); },
            [](const Sync&) {},
        },
        packet);
}

}  // namespace

void appendState(const PeerMessage& message, StateEncoding& out) {
    out.add(message.index());
    std::visit(overload{[&](const Notification& n) { appendState(n, out); },
                        [&](const QuorumPacket& p) { appendPacket(p, out); }},
               message);
}

QS_DEFINE_SPECIAL_MEMBERS(QuorumPacket);

}  // namespace qs::zab
