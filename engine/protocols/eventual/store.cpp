#include "engine/protocols/eventual/store.h"

#include <algorithm>
#include <utility>

#include "engine/base/containers.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"

namespace qs::eventual {

using tree::ErrorCode;

namespace {

/// Maximum number of siblings per znode. At this limit, a write is rejected unless the client has read at least one of
/// the siblings.
constexpr std::size_t MaxSiblings = 100;
/// Maximum number of read contexts (version vectors that the client has read) stored per connection. Evicting a context
/// can create extra siblings but never loses a write.
constexpr std::size_t MaxReadContexts = 1000;
/// The limits of a session timeout are ZooKeeper's defaults for minSessionTimeout and maxSessionTimeout.
constexpr std::int64_t MinSessionTimeoutTicks = 2;
constexpr std::int64_t MaxSessionTimeoutTicks = 20;
/// A request waits for its quorum as long as a ZooKeeper follower waits for its leader.
constexpr std::int64_t QuorumTimeoutTicks = 4;

bool isPing(const codec::Request& request) {
    return std::holds_alternative<codec::PingRequest>(request);
}

/// A session ID consists of 8 bits of server ID, 40 bits of start time and a 16-bit counter
/// (zookeeper-protocol.md 7.1).
std::int64_t firstSessionId(const Core& core) {
    const std::uint64_t serverBits = std::uint64_t{core.config().self.value} << 56;
    const std::uint64_t timeBits = (static_cast<std::uint64_t>(core.wallMs()) << 24) >> 8;
    return static_cast<std::int64_t>(serverBits | timeBits);
}

std::int32_t negotiateSessionTimeoutMs(const Config& config, std::int32_t requestedMs) {
    const auto minMs = static_cast<std::int32_t>(MinSessionTimeoutTicks * config.tickTime.ms());
    const auto maxMs = static_cast<std::int32_t>(MaxSessionTimeoutTicks * config.tickTime.ms());
    return std::clamp(requestedMs, minMs, maxMs);
}

/// Returns true if a write with `context` would add a sibling to a znode that already has MaxSiblings. `known` is null
/// if the znode has no versions.
bool exceedsSiblingLimit(const VersionSet* known, const VersionVector& context) {
    if (!known || known->versions.size() < MaxSiblings) return false;

    const auto isSuperseded = [&](const tree::TxnPtr& version) { return coversVersion(context, *version); };
    return std::ranges::none_of(known->versions, isSuperseded);
}

}  // namespace

Store::Store(const Config& config, const Durable& disk, VirtualTime now)
    : m_core(config, disk, now),
      m_replicator(m_core),
      m_antiEntropy(m_core),
      m_quorums(now),
      m_nextSession(firstSessionId(m_core)) {}

/// The server serves clients at once. There is no leader to elect and no history to catch up with.
void Store::start(Effects& out) {
    emitEvent(out, trace::ServingStarted{});
    AntiEntropy::broadcastDigest(m_core, out);
}

// --- Inputs --------------------------------------------------------------------------------------------------------

void Store::step(const Input& input, VirtualTime now, Effects& out) {
    m_core.setNow(now);
    std::visit(
        overload{
            [&](const Received& i) { onMessage(i.from, i.message, out); },
            [&](const TimerFired& i) { onTimer(i.timer, out); },
            [&](const Persisted& i) { onPersisted(i.id, out); },
            [&](const ClientOpened& i) {
                m_connections[i.connection] = {};
                emitEvent(out, trace::ClientConnected{i.connection, i.isExternal}, Text(i.name));
            },
            [&](const ClientReceived& i) { onBytes(i.connection, i.bytes, out); },
            [&](const ClientClosed& i) { removeConnection(i.connection, makeText<Phrase::ClientClosed>(), out); },
        },
        input);
}

/// Handles a message from another server. A Write, WriteAck or Read may also be the response to a quorum read.
void Store::onMessage(NodeId from, const Message& message, Effects& out) {
    m_replicator.onContact(m_core, from, out);
    std::visit(overload{
                   [&](const Write& m) {
                       receiveWrite(m_core, from, m, out);
                       onReadResponse(from, m.inReplyTo, out);
                   },
                   [&](const WriteAck& m) {
                       onWriteAck(from, m, out);
                       onReadResponse(from, m.inReplyTo, out);
                   },
                   [&](const Read& m) {
                       reconcile(m_core, from, m.path, m.revision, m.queryId, out);
                       onReadResponse(from, m.inReplyTo, out);
                   },
                   [&](const Digest& m) { m_antiEntropy.onDigest(m_core, from, m, out); },
                   [&](const List& m) { m_antiEntropy.onList(m_core, from, m, out); },
               },
               message);
}

void Store::onWriteAck(NodeId from, const WriteAck& ack, Effects& out) {
    m_replicator.onWriteAck(from, ack);
    for (const ConnectionId connection : m_quorums.onWriteAck(from, ack))
        processQueue(connection, out);
}

/// Does nothing if `queryId` is 0, which means that the message is not a response to a quorum read.
void Store::onReadResponse(NodeId from, std::uint64_t queryId, Effects& out) {
    const std::optional<ConnectionId> connection = m_quorums.onReadResponse(m_core, from, queryId);
    if (connection) processQueue(*connection, out);
}

void Store::onPersisted(std::uint64_t id, Effects& out) {
    m_core.onPersisted(id);
    for (const ConnectionId connection : std::exchange(m_waitingForDisk, {}))
        processQueue(connection, out);
}

void Store::onTimer(TimerKind timer, Effects& out) {
    if (timer == TimerKind::Retransmit) retry(out);
    if (timer == TimerKind::AntiEntropy) m_antiEntropy.onTimer(m_core, out);
}

/// Resends the queries and writes that got no response. The timer keeps running only while something is pending.
void Store::retry(Effects& out) {
    m_core.onRetryTimer();
    closeTimedOutConnections(out);
    m_quorums.retryReads(m_core, out);
    const bool awaitsAck = m_replicator.retry(m_core, out);

    const auto isWaiting = [](const auto& entry) { return !entry.second.waitingSince.isNever(); };
    const bool awaitsQuorum = std::ranges::any_of(m_connections, isWaiting);
    if (awaitsAck || awaitsQuorum) m_core.scheduleRetry(out);
}

// --- Connections ---------------------------------------------------------------------------------------------------

/// Splits a client's bytes into frames. The first frame opens the session, and each later one is a request.
void Store::onBytes(ConnectionId id, const std::string& bytes, Effects& out) {
    if (bytes.empty() || !m_connections.contains(id)) return;
    m_connections.at(id).frames.feed(bytes);

    // Handling a frame can close the connection.
    while (m_connections.contains(id)) {
        Connection& connection = m_connections.at(id);
        const std::optional<std::string> payload = connection.frames.next();
        if (connection.frames.isBroken()) return close(id, makeText<Phrase::InvalidFrameLength>(), out);
        if (!payload) return;

        if (connection.hasSession) {
            onRequest(id, *payload, out);
        } else {
            openSession(id, *payload, out);
        }
    }
}

/// Opens or resumes a session. Any server accepts any session, because this store keeps no per-session state.
void Store::openSession(ConnectionId id, const std::string& payload, Effects& out) {
    const auto request = codec::decodeConnectRequest(payload);
    if (!request) return close(id, request.error().message(), out);

    // A response without a session reports that the session has expired.
    codec::ConnectResponse response;
    response.hasReadOnlyByte = request->hasReadOnlyByte;
    const bool resumes = static_cast<bool>(request->session);
    if (resumes && request->password != codec::sessionPassword(request->session)) {
        out.push_back(ClientSend{id, codec::encodeConnectResponse(response)});
        return close(id, makeText<Phrase::SessionExpired>(), out);
    }

    // A session has at most one connection to this server.
    const SessionId session = resumes ? request->session : SessionId{m_nextSession++};
    const auto hasSameSession = [&](const auto& entry) { return entry.second.session == session; };
    const auto earlier = std::ranges::find_if(m_connections, hasSameSession);
    if (earlier != m_connections.end()) close(earlier->first, makeText<Phrase::SessionReconnected>(), out);

    Connection& connection = m_connections.at(id);
    connection.session = session;
    connection.hasSession = true;

    response.timeoutMs = negotiateSessionTimeoutMs(config(), request->timeoutMs);
    response.session = session;
    response.password = codec::sessionPassword(session);
    out.push_back(ClientSend{id, codec::encodeConnectResponse(response)});
    emitEvent(out, trace::SessionOpened{id, session, response.timeoutMs, resumes, request->lastZxidSeen});
}

/// Closes each connection whose request has waited too long for a quorum. An error response would be wrong, because a
/// write has already reached some servers and may still spread. The client must treat the outcome as unknown.
void Store::closeTimedOutConnections(Effects& out) {
    const VirtualTime timeout{QuorumTimeoutTicks * config().tickTime.us};
    std::vector<ConnectionId> timedOut;
    for (const auto& [id, connection] : m_connections) {
        if (connection.waitingSince.isNever()) continue;
        if (m_core.now() - connection.waitingSince >= timeout) timedOut.push_back(id);
    }

    for (const ConnectionId id : timedOut)
        close(id, makeText<Phrase::StoreQuorumUnreachable>(), out);
}

void Store::close(ConnectionId id, Text reason, Effects& out) {
    out.push_back(ClientClose{id});
    removeConnection(id, std::move(reason), out);
}

void Store::removeConnection(ConnectionId id, Text reason, Effects& out) {
    const auto it = m_connections.find(id);
    if (it == m_connections.end()) return;

    const SessionId session = it->second.session;
    m_connections.erase(it);
    m_quorums.cancel(id);
    emitEvent(out, trace::ClientDisconnected{id, session, {}}, std::move(reason));
}

// --- Requests ------------------------------------------------------------------------------------------------------

/// Queues a request. A write is executed at once. A read is executed only when it reaches the front of the queue, so
/// that it sees the client's earlier writes.
void Store::onRequest(ConnectionId id, const std::string& payload, Effects& out) {
    auto decoded = codec::decodeRequest(payload);
    if (!decoded) return close(id, decoded.error().message(), out);

    Connection& connection = m_connections.at(id);
    PendingRequest request{std::move(decoded).value()};
    const codec::DecodedRequest& frame = request.frame;
    if (!isPing(frame.request)) {
        emitEvent(out, trace::ClientCall{id, connection.session, frame.xid, frame.opcode, {}},
                  std::string(codec::pathOf(frame.request)));
    }

    const Phrase unsupported = unsupportedReason(frame.request);
    if (unsupported != Phrase::None) {
        request.result = ErrorCode::Unimplemented;
        emitEvent(out, trace::RequestDeclined{id, connection.session, {}}, Text(unsupported, {}));
    } else if (auto prepared = prepareWrite(frame.request, m_core.accepted().tree())) {
        write(id, request, *std::move(prepared), out);
    }
    if (QS_MUTANT(ReadsOnArrival) && !request.result) read(request, out);

    connection.queue.push_back(std::move(request));
    processQueue(id, out);
}

/// Stores the write locally and sends it to all peers (Dynamo 4.5). Records what the response must wait for. If
/// `prepared` carries an error or the znode has too many siblings, records only the error.
void Store::write(ConnectionId id, PendingRequest& request, PreparedWrite prepared, Effects& out) {
    const Connection& connection = m_connections.at(id);
    const Versions& accepted = m_core.accepted();
    const std::string path(tree::pathOf(prepared.body));
    const VersionVector context = contextOf(connection, prepared.body);

    request.result = prepared.error;
    if (request.result == ErrorCode::Ok && exceedsSiblingLimit(accepted.find(path), context))
        request.result = ErrorCode::BadVersion;
    if (request.result != ErrorCode::Ok) {
        request.persistId = m_core.lastPersistId();  // the error may depend on a write that is not yet durable
        return;
    }

    // The response waits for the disk. Otherwise, a crash could lose the only copy of an acknowledged write.
    const std::optional<VersionSet> written =
        m_core.acceptClientWrite(connection.session, request.frame.xid, std::move(prepared.body), context, out);
    if (written) {
        request.persistId = m_core.lastPersistId();
        m_replicator.replicate(m_core, *written, out);
    }
    if (QS_MUTANT(AnswersBeforeDisk)) request.persistId = 0;

    if (config().rules.writeQuorum > 1) {
        request.quorumWrite = {path, accepted.timestampAt(path)};
        m_quorums.startWrite(*request.quorumWrite, id);
    }

    request.reply.path = path;
    if (accepted.tree().find(path)) request.reply.stat = accepted.statOf(path);
}

/// Returns the vector of the versions that a write supersedes, which Dynamo 4.4 calls the context. Without siblings,
/// the vector is always empty.
VersionVector Store::contextOf(const Connection& connection, const tree::TxnBody& write) const {
    const std::string path(tree::pathOf(write));

    // A setData supersedes only the versions that the client has read. Any other version remains as a sibling.
    if (std::holds_alternative<tree::SetDataTxn>(write)) {
        return valueOr(connection.readContexts, path);
    }

    // A create or delete supersedes all local versions.
    const VersionSet* known = m_core.accepted().find(path);
    return known ? known->versionVector : VersionVector();
}

/// Executes a request that is not a write, on the local disk.
void Store::read(PendingRequest& request, Effects& out) {
    const codec::Request& operation = request.frame.request;
    request.result = executeRead(operation, versions(), request.reply);

    // A quorum read has already asked the peers.
    const bool wasQuorumRead = request.quorumRead != 0;
    if (!wasQuorumRead && isOneOf<codec::ExistsRequest, codec::GetDataRequest>(operation))
        m_replicator.startReadRepair(m_core, std::string(codec::pathOf(operation)), out);
}

/// Saves the version vector that the client has read as the context for its next write. Dynamo returns the context to
/// the client instead, but ZooKeeper's protocol has no field for it.
void Store::saveReadContext(Connection& connection, const PendingRequest& request) const {
    const auto* get = std::get_if<codec::GetDataRequest>(&request.frame.request);
    if (!get || request.result != ErrorCode::Ok) return;

    const VersionSet* known = versions().find(get->path);
    if (!known || known->versionVector.empty()) return;

    if (connection.readContexts.size() >= MaxReadContexts) connection.readContexts.clear();
    connection.readContexts[get->path] = known->versionVector;
}

/// Executes the queued reads and sends the responses that are ready. A ZooKeeper client expects the responses in
/// request order, so a request that must wait holds back all later ones. This function is called again when a disk
/// write completes or a peer responds.
void Store::processQueue(ConnectionId id, Effects& out) {
    if (QS_MUTANT(MinorityWaits) && m_replicator.areMostPeersUnreachable()) return;

    // Sending a response can close the connection.
    while (m_connections.contains(id)) {
        Connection& connection = m_connections.at(id);
        if (connection.queue.empty()) return;

        PendingRequest& oldest = connection.queue.front();
        if (!m_core.isDurable(oldest.persistId)) {
            m_waitingForDisk.insert(id);
            return;
        }
        if (!tryToFinishQuorum(id, oldest, out)) {
            if (connection.waitingSince.isNever()) connection.waitingSince = m_core.now();
            m_core.scheduleRetry(out);
            return;
        }
        connection.waitingSince = VirtualTime::never();

        PendingRequest request = std::move(oldest);
        connection.queue.pop_front();
        if (!request.result) read(request, out);
        saveReadContext(connection, request);
        sendResponse(id, request, out);
    }
}

/// Returns true if the request has reached its quorum or needs none. The first call for a read queries the peers.
/// QuorumTracker forgets a finished request, so the caller must dequeue the request if the result is true.
bool Store::tryToFinishQuorum(ConnectionId id, PendingRequest& request, Effects& out) {
    if (request.quorumWrite) return m_quorums.tryToFinishWrite(m_core, *request.quorumWrite);

    const codec::Request& operation = request.frame.request;
    const bool isPendingRead = !request.result && readsZnode(operation);
    if (!isPendingRead || config().rules.readQuorum == 1) return true;
    if (QS_MUTANT(ReadsAlone)) return true;

    if (request.quorumRead == 0) {
        request.quorumRead = m_quorums.startRead(m_core, std::string(codec::pathOf(operation)), id, out);
        return false;
    }

    const QuorumTracker::ReadStatus status = m_quorums.tryToFinishRead(m_core, request.quorumRead);
    if (status == QuorumTracker::ReadStatus::AwaitsDisk) m_waitingForDisk.insert(id);
    return status == QuorumTracker::ReadStatus::Finished;
}

/// The response carries no zxid, because the writes have no total order.
void Store::sendResponse(ConnectionId id, const PendingRequest& request, Effects& out) {
    const codec::DecodedRequest& frame = request.frame;
    const ErrorCode result = *request.result;
    out.push_back(ClientSend{id, codec::encodeReply({frame.xid, {}, result}, frame.opcode, request.reply)});

    if (!isPing(frame.request)) {
        const SessionId session = m_connections.at(id).session;
        const std::uint64_t hash = result == ErrorCode::Ok ? codec::contentHash(frame.opcode, request.reply) : 0;
        emitEvent(out, trace::ClientReturn{id, session, frame.xid, frame.opcode, result, {}, hash});
    }

    if (std::holds_alternative<tree::CloseSessionRequest>(frame.request))
        close(id, makeText<Phrase::SessionEnded>(), out);
}

}  // namespace qs::eventual
