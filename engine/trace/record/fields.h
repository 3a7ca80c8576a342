// The fields of every event, in order: fields(visit, event) calls visit("name", event.field) for each. The trace stream
// is written and read through this list, so the order of the calls is part of its format (stream_writer.h).
#pragma once

#include "engine/trace/record/emitted.h"
#include "engine/trace/record/tables.h"

namespace qs::trace {

template <class V>
void fields(V&& v, CommandIssued& e) {
    v("source", e.source);
    v("text", e.text);
}
template <class V>
void fields(V&& v, NodeStarted& e) {
    v("incarnation", e.incarnation);
}
template <class V>
void fields(V&& v, NodeKilled& e) {
    v("incarnation", e.incarnation);
    v("power", e.power);
}
template <class V>
void fields(V&&, NodeFrozen&) {}
template <class V>
void fields(V&&, NodeThawed&) {}
template <class V>
void fields(V&& v, LinkChanged& e) {
    v("from", e.from);
    v("to", e.to);
    v("state", e.state);
}
template <class V>
void fields(V&& v, SentVote& c) {
    v("zxid", c.zxid);
    v("epoch", c.epoch);
    v("round", c.round);
    v("senderRole", c.senderRole);
    v("voteFor", c.voteFor);
}
template <class V>
void fields(V&& v, SentPacket& c) {
    v("zxid", c.zxid);
    v("epoch", c.epoch);
    v("touches", c.touches);
    v("txn", c.txn);
}
template <class V>
void fields(V&& v, SentBallot& c) {
    v("ballot", c.ballot);
    v("other", c.other);
    v("value", c.value);
    v("isFaulty", c.isFaulty);
    v("asksBallot", c.asksBallot);
}
template <class V>
void fields(V&& v, SentVersion& c) {
    v("zxid", c.zxid);
    v("txn", c.txn);
    v("path", c.path);
}
/// The kind tells which content follows.
template <class V>
void fields(V&& v, MessageSent& e) {
    v("to", e.to);
    v("channel", e.channel);
    v("kind", e.kind);
    v("opensSession", e.opensSession);
    v("connection", e.connection);
    v("expectedAt", e.expectedAt);
    setContentFor(e);
    std::visit([&](auto& content) { fields(v, content); }, e.content);
}
template <class V>
void fields(V&& v, MessageHeld& e) {
    v("sent", e.sent);
}
template <class V>
void fields(V&& v, MessageReleased& e) {
    v("sent", e.sent);
    v("expectedAt", e.expectedAt);
}
template <class V>
void fields(V&& v, MessageReceived& e) {
    v("sent", e.sent);
    v("from", e.from);
    v("kind", e.kind);
    v("channel", e.channel);
}
template <class V>
void fields(V&& v, MessageDropped& e) {
    v("sent", e.sent);
    v("reason", e.reason);
    v("channel", e.channel);
}
template <class V>
void fields(V&& v, ConnectionOpened& e) {
    v("peer", e.peer);
    v("channel", e.channel);
    v("connection", e.connection);
}
template <class V>
void fields(V&& v, ConnectionClosed& e) {
    v("peer", e.peer);
    v("channel", e.channel);
    v("connection", e.connection);
}
template <class V>
void fields(V&& v, TimerSet& e) {
    v("timer", e.timer);
    v("due", e.due);
}
template <class V>
void fields(V&& v, TimerFired& e) {
    v("timer", e.timer);
}
template <class V>
void fields(V&& v, TxnLogged& e) {
    v("txn", e.txn);
    v("zxid", e.zxid);
}
template <class V>
void fields(V&& v, Persisted& e) {
    v("what", e.what);
    v("epoch", e.epoch);
    v("txn", e.txn);
    v("zxid", e.zxid);
}
template <class V>
void fields(V&& v, RoleChanged& e) {
    v("role", e.role);
    v("phase", e.phase);
    v("leader", e.leader);
    v("epoch", e.epoch);
    v("lastZxid", e.lastZxid);
}
template <class V>
void fields(V&& v, VoteChanged& e) {
    v("voteFor", e.voteFor);
    v("zxid", e.zxid);
    v("peerEpoch", e.peerEpoch);
    v("round", e.round);
}
template <class V>
void fields(V&& v, EpochProposed& e) {
    v("epoch", e.epoch);
}
template <class V>
void fields(V&& v, EpochEstablished& e) {
    v("epoch", e.epoch);
    v("txn", e.txn);
    v("acks", e.acks);
}
template <class V>
void fields(V&& v, SyncChosen& e) {
    v("learner", e.learner);
    v("mode", e.mode);
    v("zxid", e.zxid);
    v("replayed", e.replayed);
}
template <class V>
void fields(V&& v, Proposed& e) {
    v("txn", e.txn);
    v("zxid", e.zxid);
}
template <class V>
void fields(V&& v, ProposalAcked& e) {
    v("by", e.by);
    v("zxid", e.zxid);
}
template <class V>
void fields(V&& v, Committed& e) {
    v("txn", e.txn);
    v("zxid", e.zxid);
    v("acks", e.acks);
}
template <class V>
void fields(V&& v, Applied& e) {
    v("txn", e.txn);
    v("zxid", e.zxid);
    v("digest", e.digest);
}
template <class V>
void fields(V&& v, TreeReset& e) {
    v("txn", e.txn);
    v("zxid", e.zxid);
}
template <class V>
void fields(V&& v, ServingStarted& e) {
    v("epoch", e.epoch);
    v("txn", e.txn);
    v("zxid", e.zxid);
    v("digest", e.digest);
}
template <class V>
void fields(V&&, ServingStopped&) {}
template <class V>
void fields(V&& v, ClientConnected& e) {
    v("connection", e.connection);
    v("outside", e.outside);
}
template <class V>
void fields(V&& v, ClientDisconnected& e) {
    v("connection", e.connection);
    v("session", e.session);
    v("reason", e.reason);
}
template <class V>
void fields(V&& v, ClientCall& e) {
    v("connection", e.connection);
    v("session", e.session);
    v("xid", e.xid);
    v("opcode", e.opcode);
    v("path", e.path);
}
template <class V>
void fields(V&& v, ClientReturn& e) {
    v("connection", e.connection);
    v("session", e.session);
    v("xid", e.xid);
    v("opcode", e.opcode);
    v("error", e.error);
    v("zxid", e.zxid);
    v("content", e.content);
}
template <class V>
void fields(V&& v, UnsupportedOpcode& e) {
    v("connection", e.connection);
    v("session", e.session);
    v("opcode", e.opcode);
}
template <class V>
void fields(V&& v, WatchSet& e) {
    v("connection", e.connection);
    v("session", e.session);
    v("kind", e.kind);
    v("path", e.path);
}
template <class V>
void fields(V&& v, WatchFired& e) {
    v("connection", e.connection);
    v("session", e.session);
    v("type", e.type);
    v("path", e.path);
}
template <class V>
void fields(V&& v, WatchRemoved& e) {
    v("connection", e.connection);
    v("session", e.session);
    v("type", e.type);
    v("path", e.path);
}
template <class V>
void fields(V&& v, SessionOpened& e) {
    v("connection", e.connection);
    v("session", e.session);
    v("timeoutMs", e.timeoutMs);
    v("resumed", e.resumed);
    v("seen", e.seen);
}
template <class V>
void fields(V&& v, SessionExpired& e) {
    v("session", e.session);
}
template <class V>
void fields(V&& v, AnswerArrived& e) {
    v("session", e.session);
    v("error", e.error);
    v("zxid", e.zxid);
}
template <class V>
void fields(V&& v, Noted& e) {
    v("text", e.text);
}

template <class V>
void fields(V&& v, DiskRead& e) {
    v("snapshot", e.snapshot);
    v("last", e.last);
    v("logs", e.logs);
    v("torn", e.torn);
    v("unfinished", e.unfinished);
}
template <class V>
void fields(V&& v, DiskFailed& e) {
    v("reason", e.reason);
    v("unreadable", e.unreadable);
}
template <class V>
void fields(V&& v, DiskLost& e) {
    v("reason", e.reason);
}
template <class V>
void fields(V&& v, DiskChanged& e) {
    v("state", e.state);
    v("factor", e.factor);
}
template <class V>
void fields(V&& v, HoldChanged& e) {
    v("from", e.from);
    v("to", e.to);
    v("on", e.on);
    v("anyKind", e.anyKind);
    v("kind", e.kind);
    v("zxid", e.zxid);
    v("path", e.path);
}
template <class V>
void fields(V&& v, LinkDelayed& e) {
    v("from", e.from);
    v("to", e.to);
    v("by", e.by);
    v("spread", e.spread);
}
template <class V>
void fields(V&& v, LinkClogged& e) {
    v("from", e.from);
    v("to", e.to);
    v("until", e.until);
}
template <class V>
void fields(V&& v, NodeSlowed& e) {
    v("cost", e.cost);
}
template <class V>
void fields(V&& v, ClockChanged& e) {
    v("ahead", e.ahead);
    v("perMille", e.perMille);
}
template <class V>
void fields(V&& v, PacketRefused& e) {
    v("from", e.from);
    v("kind", e.kind);
    v("reason", e.reason);
}
template <class V>
void fields(V&& v, ReadOnlyChanged& e) {
    v("on", e.on);
    v("zxid", e.zxid);
}
template <class V>
void fields(V&& v, DiskDamaged& e) {
    v("what", e.what);
    v("readable", e.readable);
}
template <class V>
void fields(V&& v, TimersHeld& e) {
    v("on", e.on);
}
template <class V>
void fields(V&& v, MessageRepeated& e) {
    v("sent", e.sent);
    v("copy", e.copy);
    v("channel", e.channel);
}
template <class V>
void fields(V&& v, RequestGivenUp& e) {
    v("client", e.client);
    v("request", e.request);
    v("outcome", e.outcome);
}
template <class V>
void fields(V&& v, SnapshotBegun& e) {
    v("zxid", e.zxid);
}

template <class V>
void fields(V&& v, Authenticated& e) {
    v("connection", e.connection);
    v("session", e.session);
    v("identity", e.identity);
}
template <class V>
void fields(V&& v, WatchRestored& e) {
    v("connection", e.connection);
    v("session", e.session);
    v("kind", e.kind);
    v("zxid", e.zxid);
    v("path", e.path);
}

template <class V>
void fields(V&& v, ValueOffered& e) {
    v("value", e.value);
}
template <class V>
void fields(V&& v, BallotBegun& e) {
    v("ballot", e.ballot);
}
template <class V>
void fields(V&& v, ValueProposed& e) {
    v("ballot", e.ballot);
    v("value", e.value);
    v("from", e.from);
    v("reporter", e.reporter);
}
template <class V>
void fields(V&& v, BallotAbandoned& e) {
    v("ballot", e.ballot);
    v("promised", e.promised);
    v("by", e.by);
}
template <class V>
void fields(V&& v, BallotPromised& e) {
    v("ballot", e.ballot);
}
template <class V>
void fields(V&& v, ValueAccepted& e) {
    v("ballot", e.ballot);
    v("value", e.value);
}
template <class V>
void fields(V&& v, ValueChosen& e) {
    v("ballot", e.ballot);
    v("value", e.value);
    v("acceptors", e.acceptors);
}
template <class V>
void fields(V&& v, ValueLearned& e) {
    v("ballot", e.ballot);
    v("value", e.value);
}
template <class V>
void fields(V&& v, VotesRead& e) {
    v("promised", e.promised);
    v("accepted", e.accepted);
    v("value", e.value);
    v("isFaulty", e.isFaulty);
}

template <class V>
void fields(V&& v, SessionNamed& e) {
    v("client", e.client);
    v("session", e.session);
    v("recipe", e.recipe);
}
template <class V>
void fields(V&& v, RecipeChanged& e) {
    v("recipe", e.recipe);
    v("path", e.path);
    v("clients", e.clients);
    v("wakesAll", e.wakesAll);
    v("hasFence", e.hasFence);
    v("each", e.each);
}
template <class V>
void fields(V&& v, LockBelieved& e) {
    v("client", e.client);
    v("recipe", e.recipe);
    v("token", e.token);
}
template <class V>
void fields(V&& v, ClientLearned& e) {
    v("client", e.client);
    v("recipe", e.recipe);
    v("what", e.what);
}
template <class V>
void fields(V&& v, FileWritten& e) {
    v("client", e.client);
    v("token", e.token);
    v("highest", e.highest);
    v("refused", e.refused);
}
template <class V>
void fields(V&& v, ClientChanged& e) {
    v("client", e.client);
    v("state", e.state);
}
template <class V>
void fields(V&& v, VersionKept& e) {
    v("txn", e.txn);
    v("replaced", e.replaced);
}
template <class V>
void fields(V&& v, DeletionForgotten& e) {
    v("txn", e.txn);
}
template <class V>
void fields(V&& v, VersionsRead& e) {
    v("count", e.count);
    v("digest", e.digest);
}
template <class V>
void fields(V&& v, HandoffChanged& e) {
    v("peer", e.peer);
    v("away", e.away);
    v("kept", e.kept);
}
template <class V>
void fields(V&& v, RequestDeclined& e) {
    v("connection", e.connection);
    v("session", e.session);
    v("reason", e.reason);
}

template <class V>
void fields(V&& v, ClientLinkChanged& e) {
    v("client", e.client);
    v("cutFrom", e.cutFrom);
    v("delay", e.delay);
}

/// The event with its TextRef and TxnRef fields set to the interned `emitted.text` and `emitted.txn`. `previous`: the
/// transaction before `emitted.txn`, used when `tables` does not hold `emitted.txn` yet.
Event resolve(const Emitted& emitted, Interner& tables, TxnRef previous);
/// The event with `first` in its first TextRef field, and `second` in the other one, if it has such fields.
Event withTexts(Event event, TextRef first, TextRef second);

}  // namespace qs::trace
