#include <algorithm>
#include <utility>

#include "engine/base/mutant.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/server/replica/forwarded.h"
#include "engine/server/replica/replica.h"
#include "engine/zookeeper/tree/content_hash.h"

namespace qs::node {

using tree::ErrorCode;

std::optional<zab::ForwardedOp> forwardedOp(const codec::ClientFrame& frame) {
    using Out = std::optional<zab::ForwardedOp>;
    const auto write = [](tree::WriteRequest r) { return Out(std::move(r)); };
    const auto local = [](const auto&) { return Out(); };
    return std::visit(
        overload{
            [&](const tree::CreateRequest& r) { return write(r); },
            [&](const tree::DeleteRequest& r) { return write(r); },
            [&](const tree::SetDataRequest& r) { return write(r); },
            [&](const tree::SetAclRequest& r) { return write(r); },
            [&](const tree::MultiRequest& r) { return write(r); },
            // Only the leader makes this request. ZooKeeper 3.8 refuses it from a client in the same way.
            [&](const tree::DeleteContainerRequest&) { return write(tree::RefusedRequest{ErrorCode::BadArguments}); },
            [&](const tree::CloseSessionRequest& r) { return write(r); },
            [&](const tree::ReconfigRequest& r) { return write(r); },
            [&](const codec::MalformedRequest& r) {
                if (!codec::isWriteOpcode(frame.opcode)) return local(r);
                return write(tree::RefusedRequest{ErrorCode::MarshallingError});
            },
            [](const codec::SyncRequest&) { return Out(zab::SyncRequest{}); },
            [&](const codec::ExistsRequest& r) { return local(r); },
            [&](const codec::GetDataRequest& r) { return local(r); },
            [&](const codec::GetAclRequest& r) { return local(r); },
            [&](const codec::GetChildrenRequest& r) { return local(r); },
            [&](const codec::MultiReadRequest& r) { return local(r); },
            [&](const codec::PingRequest& r) { return local(r); },
            [&](const codec::SetWatchesRequest& r) { return local(r); },
            [&](const codec::AddWatchRequest& r) { return local(r); },
            [&](const codec::CheckWatchesRequest& r) { return local(r); },
            [&](const codec::RemoveWatchesRequest& r) { return local(r); },
            [&](const codec::GetEphemeralsRequest& r) { return local(r); },
            [&](const codec::GetAllChildrenNumberRequest& r) { return local(r); },
            [&](const codec::WhoAmIRequest& r) { return local(r); },
            [&](const codec::SaslRequest& r) { return local(r); },
            [&](const codec::AuthRequest& r) { return local(r); },
            [&](const codec::UnsupportedRequest& r) { return local(r); },
        },
        frame.request);
}

namespace {

/// The results of a multi, in the order of its parts. If one part failed, all are sent as errors.
std::vector<codec::ReplyBody::Part> resultsOf(const tree::MultiRequest& request, const tree::TxnPtr& txn,
                                              const tree::Outcome& outcome) {
    const auto* multi = std::get_if<tree::MultiTxn>(&txn->body);
    const bool failed = multi && multi->failed();
    std::vector<codec::ReplyBody::Part> out;
    out.reserve(outcome.parts.size());
    for (std::size_t i = 0; i < outcome.parts.size() && i < request.parts.size(); ++i) {
        codec::ReplyBody::Part part;
        part.opcode = codec::resultOpcodeOf(request.parts[i]);
        part.error = outcome.parts[i].code;
        part.failed = failed;
        part.body.path = outcome.parts[i].path;
        part.body.stat = outcome.parts[i].stat;
        out.push_back(std::move(part));
    }
    return out;
}

/// Bytes that a write or a sync costs besides its frame. The identities of its client travel with it.
std::size_t costOf(const zab::ForwardedOp& op, const tree::Identities& who) {
    const auto* write = std::get_if<tree::WriteRequest>(&op);
    std::size_t out = write ? tree::hiddenCost(*write, who) : 0;
    for (const tree::Identity& each : who)
        out += each.id.size();
    return out;
}

bool isPing(const codec::Request& request) {
    return std::holds_alternative<codec::PingRequest>(request);
}

}  // namespace

/// Whether the trace records this request. `forwarded`: it is a write or a sync.
bool Replica::tellsOf(const codec::ClientFrame& frame, bool forwarded) const {
    switch (m_config.traced) {
        case trace::Level::Off:
            return false;
        case trace::Level::Protocol:
            return forwarded || codec::changesClient(frame.request);
        case trace::Level::Full:
            break;
    }
    return !isPing(frame.request);
}

void Replica::enqueue(ConnectionId id, codec::ClientFrame&& frame, std::size_t frameSize, Effects& out) {
    Connection& c = m_connections.at(id);
    touch(c);
    auto op = forwardedOp(frame);
    if (tellsOf(frame, op.has_value())) {
        emitEvent(out, trace::ClientCall{id, c.session, frame.xid, frame.opcode, {}},
                  std::string(codec::pathOf(frame.request)));
    }
    // An auth request takes effect on arrival, before the earlier requests are answered: the writes that follow it
    // already need the new identity.
    const auto* auth = std::get_if<codec::AuthRequest>(&frame.request);
    if (auth && !authenticate(id, *auth, out)) frame.request = codec::AuthRequest{};  // of no scheme, which is refused
    if (op && m_readOnly) return refuseWrite(id, std::move(frame), out);
    const std::int32_t xid = frame.xid;
    const SessionId session = c.session;
    c.queue.push_back({std::move(frame), m_now, op.has_value(), false, {}, ErrorCode::Ok, {}});
    const std::size_t cost = op ? costOf(*op, c.who) : 0;
    m_worked += cost;
    c.queue.back().bytes = frameSize + cost;
    c.hasWritten = c.hasWritten || c.queue.back().isWrite();
    c.queue.back().isLargeWrite = c.queue.back().isWrite() && isLarge(frameSize);
    m_outstandingBytes += frameSize + cost;
    ++m_outstanding;
    if (!op) {
        if (c.queue.size() > 1) c.readWork += c.queue.back().work = workFor(c.queue.back().frame.request);
    } else if (!c.held.empty() || isMuchToRead(c.readWork)) {
        c.queue.back().isHeld = true;
        c.held.push_back({session, xid, std::move(*op), c.who});
    } else {
        if (c.queue.back().isWrite()) ++c.underWay;
        m_largeBytes += c.queue.back().largeBytes();
        forward(id, {session, xid, std::move(*op), c.who}, out);
    }
    pump(id, out);
}

void Replica::forward(ConnectionId id, zab::Request&& request, Effects& out) {
    if (std::holds_alternative<zab::SyncRequest>(request.op)) m_syncs.push_back({id, request.cxid});
    submit(std::move(request), out);
}

/// Forwards the held requests that have little to read before them. Requires: the first in the queue is held.
void Replica::forwardHeld(ConnectionId id, Effects& out) {
    Connection& c = m_connections.at(id);
    std::size_t count = 0;
    std::size_t work = 0;
    for (auto it = c.queue.begin(); it != c.queue.end() && !isMuchToRead(work); ++it) {
        const std::size_t now = it->forwarded ? 0 : workFor(it->frame.request);  // the znodes may have grown
        c.readWork = c.readWork - std::exchange(it->work, now) + now;
        work += now;
        if (!std::exchange(it->isHeld, false)) continue;
        ++count;
        if (it->isWrite()) ++c.underWay;
        m_largeBytes += it->largeBytes();
    }
    std::list<zab::Request> due;  // apart, because a sync can be answered at once, and that changes the connection
    due.splice(due.end(), c.held, c.held.begin(), std::next(c.held.begin(), static_cast<std::ptrdiff_t>(count)));
    for (zab::Request& request : due)
        if (m_connections.contains(id)) forward(id, std::move(request), out);
}

void Replica::submit(zab::Request&& request, Effects& out) {
    if (m_peer.leading()) {
        onPacket(m_config.zab.self, std::move(request), out);
    } else {
        sendPacket(m_peer.leader(), std::move(request), out);
    }
}

/// Adds a digest identity to the connection. Returns false for a hashed one that no ACL can hold, and if its identities
/// would take too much memory: each write carries all of them to the leader.
bool Replica::authenticate(ConnectionId id, const codec::AuthRequest& r, Effects& out) {
    constexpr std::size_t Most = 64 * 1024;  // bytes of all identities of a connection
    constexpr std::size_t Each = 512;        // bytes that each identity counts besides its own
    const bool hashed = m_config.takesHashes && r.scheme == tree::HashedScheme;
    if (!hashed && r.scheme != "digest") return true;  // the address is known already, and other schemes are refused
    const std::string_view proof = r.auth ? std::string_view(*r.auth) : std::string_view();
    std::size_t room = Most;
    if (hashed && !tree::resolveAcl({{0, "digest", std::string(proof)}}, {}, room)) return false;
    const tree::Identity who{"digest",
                             hashed ? std::string(proof) : tree::digestIdentity(proof, m_config.passwordHash)};
    auto& known = m_connections.at(id).who;
    if (std::find(known.begin(), known.end(), who) != known.end()) return true;
    std::size_t bytes = Each + who.id.size();
    for (const tree::Identity& each : known)
        bytes += Each + each.id.size();
    if (bytes > Most) return false;
    known.push_back(who);
    m_permissions.erase(id);
    const bool super = who.id == m_config.superDigest;
    if (super) known.push_back({std::string(tree::SuperScheme), {}});
    const std::uint64_t identity = super ? tree::superuserHash() : tree::identityHash(who.scheme, who.id);
    emitEvent(out, trace::Authenticated{id, m_connections.at(id).session, identity});
    return true;
}

/// Restarts the timeout of the connection's session, as every request does.
void Replica::touch(const Connection& c) {
    if (m_peer.leading() || m_readOnly) {
        m_sessions.touch(c.session, c.timeoutMs, m_now);
    } else {
        m_touched[c.session] = c.timeoutMs;
    }
}

/// Sends the answers that are due, in order of the requests. A read waits for the writes and syncs before it, and for
/// the next turn of its client. But it must not see a later write of its own connection, so it does not wait for a turn
/// while one is under way. A write is therefore held back while there is much to read before it. If the znodes have
/// grown so much since that estimate that the others would have to wait, the connection is closed. Every answer waits
/// for the watch events of its connection that are due; sendDueEvents() goes on with it before the next transaction.
void Replica::pump(ConnectionId id, Effects& out) {
    std::size_t read = 0;  // work for the reads of this call
    while (true) {
        const auto it = m_connections.find(id);
        if (it == m_connections.end() || it->second.queue.empty()) return;
        Connection& c = it->second;
        Waiting& head = c.queue.front();
        if (head.isHeld) return forwardHeld(id, out);
        if (head.forwarded && !head.done) return;
        if (m_dueEvents && (!catchUp(id, Pace::InTurns, out) || !m_connections.contains(id))) return;
        if (head.forwarded) {
            if (head.isWrite()) --c.underWay;
            m_largeBytes -= head.largeBytes();
            if (head.reply.empty()) finishSync(head);  // a write and a refused sync have their answer
        } else {
            if (c.underWay == 0 && turnIsOver(id)) return;
            if (c.underWay > 0 && hasGrownTooMuch(head, read))
                return closeConnection(id, say<Phrase::TooMuchBeforeWrite>(), out);
            const std::size_t before = m_worked;
            if (!restoreWatches(id, head, out)) continue;
            if (!Listing::answers(head.frame.request)) {
                answerLocally(id, head, out);
                m_worked += head.reply.size();
            } else if (!list(id, head, out)) {
                return;
            }
            read += m_worked - before;
        }
        replyToFirst(id, out);
    }
}

/// Whether a read that cannot wait for a turn would make the step too long, and its connection has far more to read
/// than was estimated. `read`: work for the connection's reads before it in this step.
bool Replica::hasGrownTooMuch(const Waiting& w, std::size_t read) const {
    const auto* children = std::get_if<codec::GetChildrenRequest>(&w.frame.request);
    const std::size_t next = children ? leastWorkToList(children->path) : 0;
    return isMuchToRead((read + next) / 2) && isMuchToRead((m_worked + next) / 16);
}

/// Makes the answer to a sync. It is made when it is sent, because a read before it may have waited for its turn,
/// and the zxids of the answers must not fall.
void Replica::finishSync(Waiting& w) const {
    codec::ReplyBody body;
    body.path = std::get<codec::SyncRequest>(w.frame.request).path;
    answer(w, {w.frame.xid, servedZxid(), ErrorCode::Ok}, body);
}

/// Takes the first request out of the queue, and sends its answer. Requires: it has one.
void Replica::replyToFirst(ConnectionId id, Effects& out) {
    Connection& c = m_connections.at(id);
    Waiting answered = std::move(c.queue.front());
    c.queue.pop_front();
    c.readWork -= answered.work;
    --m_outstanding;
    m_outstandingBytes -= answered.bytes;
    reply(id, std::move(answered), out);
}

void Replica::answer(Waiting& w, const codec::ReplyHeader& header, const codec::ReplyBody& body) const {
    w.error = header.error;
    w.zxid = header.zxid;
    w.reply = codec::encodeReply(header, w.frame.opcode, body);
    const bool hashed = header.error == ErrorCode::Ok && tellsOf(w.frame, w.forwarded);
    w.content = hashed ? codec::contentHash(w.frame.opcode, body) : 0;
}

void Replica::reply(ConnectionId id, Waiting&& w, Effects& out) {
    const std::size_t size = w.sentBefore + w.reply.size() - codec::LengthSize;
    m_statistics.responseSizes.add(size);
    sendTo(id, std::move(w.reply), out);
    if (tellsOf(w.frame, w.forwarded)) {
        emitEvent(out, trace::ClientReturn{id, m_connections.at(id).session, w.frame.xid, w.frame.opcode, w.error,
                                           w.zxid, w.content});
    }
    const auto* auth = std::get_if<codec::AuthRequest>(&w.frame.request);
    if (!auth) {
        m_statistics.responseBytes += size;
        count(m_connections.at(id), operationName(w), w.frame.xid, w.zxid, w.since, w.isWrite());
    }
    const bool unknown = w.error == ErrorCode::Unimplemented && !codec::isKnownOpcode(w.frame.opcode);
    if (auth && w.error != ErrorCode::Ok) {
        ++m_statistics.authenticationsFailed;
        closeConnection(id, say<Phrase::AuthenticationFailed>(), out);
    }
    if (unknown) closeConnection(id, say<Phrase::UnknownOpcode>(), out);
    if (hasTooManyWatches(id)) closeConnection(id, say<Phrase::TooManyWatches>(), out);
}

void Replica::sendTo(ConnectionId id, std::string bytes, Effects& out) {
    ++m_connections.at(id).statistics.sent;
    ++m_statistics.sent;
    out.push_back(ClientSend{id, std::move(bytes), false});
}

// --- Writes and syncs that come back -------------------------------------------------------------------------------

/// Answers the write that became `txn`. A transaction names the session and the client's xid, but neither the server
/// nor the connection that the request came on, and a client may count its xids from 1 on every connection. The order
/// tells them apart:
/// - The leader handles the requests of a server in the order in which they were forwarded. So the session's next
///   transaction belongs to the oldest write of its connection that has no answer.
/// - An earlier connection of the session, here or at another server, may have left writes under way. A resumed session
///   therefore sends a sync behind its REVALIDATE. Once the REVALIDATE has made this server the owner of the session,
///   a late write that comes from elsewhere only fails with SessionMoved. All earlier ones are delivered before the
///   answer to the sync, and until then no transaction belongs to this connection (Connection::follows).
/// - A late SessionMoved can bear the xid of a newer write. It answers nothing, see doubtWrite().
/// A connection that its session has left for another server may still be answered with the outcome of a newer write of
/// the same xid. No client reads that connection.
void Replica::resolveWrite(ConnectionId id, const tree::TxnPtr& txn, const tree::Outcome& outcome, Effects& out) {
    const auto connection = m_connections.find(id);
    if (connection == m_connections.end() || (connection->second.follows && !QS_MUTANT(AnswersByXid))) return;
    auto& queue = connection->second.queue;
    const auto it = std::find_if(queue.begin(), queue.end(), [](const Waiting& w) { return w.isWrite() && !w.done; });
    if (it == queue.end() || it->frame.xid != txn->cxid) return;
    if (outcome.code == ErrorCode::SessionMoved) return doubtWrite(id, *it, out);
    codec::ReplyBody body;
    body.path = outcome.path;
    body.stat = outcome.stat;
    if (const auto* reconfig = std::get_if<tree::ReconfigTxn>(&txn->body)) body.data = reconfig->text;
    if (const auto* multi = std::get_if<tree::MultiRequest>(&it->frame.request)) {
        body.parts = resultsOf(*multi, txn, outcome);
    }
    it->done = true;
    const Zxid zxid = QS_MUTANT(AnswersEarlierZxid) ? Zxid{txn->zxid.value - 1} : txn->zxid;
    answer(*it, {it->frame.xid, zxid, outcome.code}, body);
    pump(id, out);
}

/// Handles a SessionMoved with the session and xid of `write`. It is meant either for this write, whose session has
/// another connection elsewhere, or for an earlier one that came late from the server that the session has left. In the
/// second case the outcome of `write` is delivered before the answer to a sync that is sent behind it.
void Replica::doubtWrite(ConnectionId id, Waiting& write, Effects& out) {
    write.doubt = ++m_doubts;
    m_syncs.push_back({id, std::nullopt, write.doubt});
    submit({m_connections.at(id).session, 0, zab::SyncRequest{}, {}}, out);
}

/// Closes the connection if the write is still without an outcome: the refusal was meant for it.
void Replica::judgeWrite(ConnectionId id, std::uint32_t doubt, Effects& out) {
    const auto& queue = m_connections.at(id).queue;
    const bool waits =
        std::any_of(queue.begin(), queue.end(), [doubt](const Waiting& w) { return w.doubt == doubt && !w.done; });
    if (waits) closeConnection(id, say<Phrase::SessionMoved>(), out);
}

/// Handles the answer to the oldest sync that this server has sent.
void Replica::resolveSync(Effects& out) {
    if (m_syncs.empty()) return;
    const auto [id, xid, doubt, orphaned] = m_syncs.front();
    m_syncs.pop_front();
    m_orphanBytes -= orphaned;
    const auto connection = m_connections.find(id);
    if (connection == m_connections.end()) return;
    if (doubt != 0) return judgeWrite(id, doubt, out);
    if (!xid) {
        connection->second.follows = false;
        return;
    }
    for (Waiting& w : connection->second.queue) {
        if (!w.forwarded || w.isWrite() || w.done || w.frame.xid != *xid) continue;
        w.done = true;
        break;
    }
    pump(id, out);
}

}  // namespace qs::node
