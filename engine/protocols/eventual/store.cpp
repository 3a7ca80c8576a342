#include "engine/protocols/eventual/store.h"

#include <algorithm>
#include <utility>

#include "engine/base/check.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"

namespace qs::eventual {

using tree::ErrorCode;

namespace {

/// Maximum number of messages sent in response to one Digest or List message, or when a peer becomes reachable again.
/// Any remaining messages are sent later.
constexpr std::size_t MaxBatchSize = 64;

/// Returns the reason why this store cannot serve a request that needs totally ordered writes, or Phrase::None if the
/// request is supported.
Phrase unsupportedReason(const codec::Request& request) {
    const auto watched = [](const auto& r) { return r.watch ? Phrase::StoreHasNoWatches : Phrase::None; };
    const auto versioned = [](const auto& r) { return r.version == -1 ? Phrase::None : Phrase::StoreHasNoVersions; };
    return std::visit(overload{
                          [](const tree::CreateRequest& r) {
                              if (r.createOpcode == tree::CreateOpcode::CreateTtl ||
                                  r.flags >= static_cast<int>(tree::CreateMode::Container))
                                  return Phrase::StoreHasNoExpiry;
                              if (r.flags >= static_cast<int>(tree::CreateMode::PersistentSequential))
                                  return Phrase::StoreHasNoSequence;
                              if (r.flags != 0) return Phrase::StoreHasNoEphemerals;
                              return r.acl == *tree::openAcl() ? Phrase::None : Phrase::StoreHasNoAcls;
                          },
                          [&](const tree::DeleteRequest& r) { return versioned(r); },
                          [&](const tree::SetDataRequest& r) { return versioned(r); },
                          [](const tree::SetAclRequest&) { return Phrase::StoreHasNoAcls; },
                          [](const codec::GetAclRequest&) { return Phrase::StoreHasNoAcls; },
                          [](const codec::AuthRequest&) { return Phrase::StoreHasNoAcls; },
                          [](const tree::MultiRequest&) { return Phrase::StoreHasNoMulti; },
                          [](const codec::SyncRequest&) { return Phrase::StoreHasNoSync; },
                          [&](const codec::ExistsRequest& r) { return watched(r); },
                          [&](const codec::GetDataRequest& r) { return watched(r); },
                          [&](const codec::GetChildrenRequest& r) { return watched(r); },
                          [](const codec::SetWatchesRequest&) { return Phrase::StoreHasNoWatches; },
                          [](const codec::AddWatchRequest&) { return Phrase::StoreHasNoWatches; },
                          [](const codec::CheckWatchesRequest&) { return Phrase::StoreHasNoWatches; },
                          [](const codec::RemoveWatchesRequest&) { return Phrase::StoreHasNoWatches; },
                          [](const codec::GetEphemeralsRequest&) { return Phrase::StoreHasNoEphemerals; },
                          [](const tree::DeleteContainerRequest&) { return Phrase::StoreHasNoExpiry; },
                          [](const tree::ReconfigRequest&) { return Phrase::StoreUnsupportedOperation; },
                          [](const codec::MultiReadRequest&) { return Phrase::StoreHasNoMulti; },
                          [](const codec::GetAllChildrenNumberRequest&) { return Phrase::StoreUnsupportedOperation; },
                          [](const codec::WhoAmIRequest&) { return Phrase::StoreHasNoAcls; },
                          [](const codec::SaslRequest&) { return Phrase::StoreHasNoAcls; },
                          [](const codec::UnsupportedRequest&) { return Phrase::StoreUnsupportedOperation; },
                          [](const tree::CloseSessionRequest&) { return Phrase::None; },
                          [](const codec::PingRequest&) { return Phrase::None; },
                          [](const codec::MalformedRequest&) { return Phrase::None; },
                      },
                      request);
}

/// Maximum number of siblings per znode. At this limit, a write is rejected unless the client has read at least one of
/// the siblings.
constexpr std::size_t MaxSiblings = 100;
/// Maximum number of read contexts (version vectors that the client has read) stored per connection. Evicting a context
/// can create extra siblings but never loses a write.
constexpr std::size_t MaxReadContexts = 1000;

bool isPing(const codec::Request& request) {
    return std::holds_alternative<codec::PingRequest>(request);
}

void emitEvent(Effects& out, trace::Event event, Text text = {}) {
    out.push_back(Emit{{event, nullptr, std::move(text)}});
}

}  // namespace

Store::Store(const Config& config, const Durable& disk, VirtualTime now)
    : m_config(config),
      m_now(now),
      m_disk(disk),
      m_accepted(disk.versions),
      m_lastQueryId(static_cast<std::uint64_t>(now.us)) {
    m_clock.observe(disk.newestTimestamp);
    m_clock.observe(disk.stableUpTo);
    m_clock.observe({0, disk.maxCounter, {}});
    for (const NodeId server : config.servers.nodes())
        if (server != config.self) m_peers[server];
    // The first session ID consists of 8 bits of server ID, 40 bits of start time and a 16-bit counter
    // (zookeeper-protocol.md 7.1).
    const auto startMs = static_cast<std::uint64_t>(wallMs());
    m_nextSession =
        static_cast<std::int64_t>((static_cast<std::uint64_t>(config.self.value) << 56) | ((startMs << 24) >> 8));
}

void Store::start(Effects& out) {
    emitEvent(out, trace::ServingStarted{});
    broadcastDigest(out);
}

void Store::step(const Input& input, VirtualTime now, Effects& out) {
    m_now = now;
    std::visit(
        overload{
            [&](const Received& i) { receive(i.from, i.message, out); },
            [&](const TimerFired& i) { onTimer(i.timer, out); },
            [&](const Persisted& i) { onPersisted(i.id, out); },
            [&](const ClientOpened& i) {
                m_connections[i.connection] = {};
                emitEvent(out, trace::ClientConnected{i.connection, i.isExternal});
            },
            [&](const ClientReceived& i) { onBytes(i.connection, i.bytes, out); },
            [&](const ClientClosed& i) { removeConnection(i.connection, makeText<Phrase::ClientClosed>(), out); },
        },
        input);
}

// --- Versions ------------------------------------------------------------------------------------------------------

std::uint64_t Store::save(DurableOp op, Effects& out) {
    m_saving.push_back(Persist{++m_lastPersist, std::move(op)});
    out.push_back(m_saving.back());
    return m_lastPersist;
}

void Store::onPersisted(std::uint64_t id, Effects& out) {
    m_durable = id;
    for (; !m_saving.empty() && m_saving.front().id <= id; m_saving.pop_front()) {
        eventual::apply(m_saving.front().op, m_disk);
        if (const auto* purge = std::get_if<PurgeTombstones>(&m_saving.front().op)) {
            m_accepted.purgeTombstones(purge->cutoff);
            m_purging = false;
        }
    }
    for (const ConnectionId connection : std::exchange(m_waitForDisk, {}))
        processQueue(connection, out);
}

std::uint64_t Store::acceptWrite(SessionId session, std::int32_t xid, tree::TxnBody body, const VersionVector& read,
                                 Effects& out) {
    const Timestamp stamp = m_clock.next(wallMs(), m_config.self);
    const auto version =
        std::make_shared<const tree::Txn>(tree::Txn{session, xid, zxidOf(stamp), stamp.timeMs, std::move(body)});
    const std::string path(tree::pathOf(version->body));
    const VersionSet known =
        m_config.rules.keepsSiblings ? applyClientWrite(m_accepted.find(path), version, read) : VersionSet(version);
    const bool isNewest = m_accepted.merge(known);
    QS_CHECK(isNewest || QS_MUTANT(ClockIgnoresOthers));
    if (!isNewest) return 0;
    const std::uint64_t persist = save(SaveVersions{known}, out);
    bool waits = false;
    for (auto& [id, peer] : m_peers) {
        if (peer.unreachable && !m_config.hintedHandoff) continue;
        peer.unacked[path] = known;
        if (peer.unreachable) continue;
        send(id, Write{known}, out, persist);
        waits = true;
    }
    if (waits) scheduleRetry(out);
    return persist;
}

/// Returns true if the version was deleted and its tombstone has already been purged.
bool Store::isObsolete(const std::string& path, const Timestamp& stamp) const {
    return stamp <= m_disk.stableUpTo && !m_accepted.find(path);
}

// --- Messages ------------------------------------------------------------------------------------------------------

void Store::receive(NodeId from, const Message& message, Effects& out) {
    Peer& peer = m_peers.at(from);
    if (peer.unreachable) {
        peer.unreachable = false;
        peer.hasAcked = true;
        emitEvent(out, trace::HandoffChanged{from, false, static_cast<std::uint32_t>(peer.unacked.size())});
        sendUnacked(from, peer, out);
        if (!peer.unacked.empty()) scheduleRetry(out);
    }
    std::visit(overload{
                   [&](const Write& m) {
                       onWrite(from, m, out);
                       onReadResponse(from, m.inReplyTo, out);
                   },
                   [&](const WriteAck& m) {
                       peer.hasAcked = true;
                       const auto unacked = peer.unacked.find(m.path);
                       if (unacked != peer.unacked.end() && revisionOf(unacked->second) == m.revision)
                           peer.unacked.erase(unacked);
                       onWriteAck(from, m.path, m.revision.newestTimestamp, out);
                       onReadResponse(from, m.inReplyTo, out);
                   },
                   [&](const Read& m) {
                       reconcile(from, m.path, m.revision, m.queryId, out);
                       onReadResponse(from, m.inReplyTo, out);
                   },
                   [&](const Digest& m) { onDigest(from, m, out); },
                   [&](const List& m) { onList(from, m, out); },
               },
               message);
}

/// Returns `known` without its obsolete versions: those that were fully replicated and have since been overwritten or
/// deleted locally.
VersionSet Store::withoutObsolete(const VersionSet& known) const {
    VersionSet out = known;
    const VersionSet* own = m_accepted.find(tree::pathOf(known.newest()->body));
    std::erase_if(out.versions, [&](const tree::TxnPtr& version) {
        return timestampOf(*version) <= m_disk.stableUpTo && !(own && contains(own->versions, *version));
    });
    return out;
}

/// Merges and acknowledges a replicated write. The ack waits for all pending disk writes, so it also covers any newer
/// local version.
void Store::onWrite(NodeId from, const Write& m, Effects& out) {
    const std::string path(tree::pathOf(m.versionSet.newest()->body));
    const Revision theirs = revisionOf(m.versionSet);
    for (const tree::TxnPtr& version : m.versionSet.versions)
        m_clock.observe(timestampOf(*version));
    const VersionSet incoming = withoutObsolete(m.versionSet);
    if (!incoming.versions.empty() && m_accepted.merge(incoming)) save(SaveVersions{incoming}, out);
    send(from, WriteAck{path, theirs}, out, QS_MUTANT(ConfirmsEarly) ? 0 : m_lastPersist);
    if (m_config.rules.keepsSiblings && m_accepted.revisionAt(path) > theirs)
        send(from, Write{*m_accepted.find(path)}, out, m_lastPersist);
}

/// Reconciles the local revision of a znode with the peer's revision, `theirs`. If siblings are enabled, each server
/// may have versions that the other lacks, so this server always sends its versions. A nonzero `queryId` identifies a
/// quorum read, which always gets a reply.
void Store::reconcile(NodeId with, const std::string& path, const Revision& theirs, std::uint64_t queryId,
                      Effects& out) {
    const Revision own = m_disk.versions.revisionAt(path);
    if (own == theirs || isObsolete(path, theirs.newestTimestamp)) {
        if (queryId != 0) send(with, WriteAck{path, theirs, queryId}, out);
    } else if (own > theirs || (m_config.rules.keepsSiblings && own != Revision{})) {
        send(with, Write{*m_disk.versions.find(path), queryId}, out);
    } else {
        send(with, Read{path, own, 0, queryId}, out);
    }
}

/// An in-flight write causes a brief digest mismatch, so servers compare their data only after two consecutive
/// mismatches. The server with the lower ID starts the comparison.
void Store::onDigest(NodeId from, const Digest& m, Effects& out) {
    Peer& peer = m_peers.at(from);
    peer.digest = m.rootDigest;
    peer.stableUpTo = m.stableUpTo;
    const bool canPurge = m.stableUpTo > m_disk.stableUpTo && !m_purging;
    if (canPurge && m_disk.versions.digestWithoutTombstones(m.stableUpTo) == m.rootDigest) {
        m_purging = true;
        save(PurgeTombstones{m.stableUpTo}, out);
    }
    const bool differs = m.rootDigest != m_disk.versions.digest();
    const bool isDue =
        peer.comparedAt.us == 0 || m_now - peer.comparedAt >= VirtualTime{m_config.antiEntropyInterval.us / 2};
    if (differs && peer.digestDiffered && m_config.self < from && isDue) {
        peer.comparedAt = m_now;
        sendList(from, "/", out);
    }
    peer.digestDiffered = differs;
}

void Store::sendList(NodeId to, const std::string& path, Effects& out) {
    send(to, List{path, m_disk.versions.revisionAt(path), m_disk.versions.childDigests(path)}, out);
}

/// Compares the peer's child digests with the local ones and descends into the children that differ. If those children
/// do not fit in one batch, the next comparison resumes after the last child handled. Long-lived differences, such as
/// tombstones purged on only one server, therefore cannot starve the remaining children.
void Store::onList(NodeId from, const List& m, Effects& out) {
    reconcile(from, m.path, m.revision, 0, out);
    std::map<std::string, std::uint64_t> theirs;
    for (const Versions::ChildDigest& part : m.childDigests)
        theirs.emplace(part.name, part.digest);
    std::set<std::string> differing;
    for (const Versions::ChildDigest& own : m_disk.versions.childDigests(m.path)) {
        const auto other = theirs.find(own.name);
        if (other == theirs.end() || other->second != own.digest) differing.insert(own.name);
        if (other != theirs.end()) theirs.erase(other);
    }
    if (!QS_MUTANT(ComparesOwnOnly)) {
        for (const auto& [name, digest] : theirs)
            differing.insert(name);
    }
    if (differing.empty()) return;
    std::string& last = m_peers.at(from).comparedUpTo[m.path];
    auto next = differing.upper_bound(last);
    for (std::size_t sent = 0; sent < std::min(MaxBatchSize, differing.size()); ++sent) {
        if (next == differing.end()) next = differing.begin();
        last = *next++;
        sendList(from, (m.path == "/" ? "/" : m.path + "/") + last, out);
    }
}

/// Asks one peer, chosen round-robin, for a newer version of the znode at `path`.
void Store::readRepair(const std::string& path, Effects& out) {
    if (m_peers.empty()) return;
    const auto peer = std::next(m_peers.begin(), static_cast<std::ptrdiff_t>(m_reads++ % m_peers.size()));
    if (!peer->second.unreachable) send(peer->first, Read{path, m_disk.versions.revisionAt(path)}, out);
}

// --- Timers --------------------------------------------------------------------------------------------------------

void Store::onTimer(TimerKind timer, Effects& out) {
    if (timer == TimerKind::Retransmit) retryUnacked(out);
    if (timer != TimerKind::AntiEntropy) return;
    purgeTombstones(out);
    broadcastDigest(out);
}

void Store::broadcastDigest(Effects& out) {
    for (const auto& [id, peer] : m_peers)
        send(id, Digest{m_disk.versions.digest(), m_disk.stableUpTo}, out);
    out.push_back(SetTimer{TimerKind::AntiEntropy, m_config.antiEntropyInterval});
}

void Store::scheduleRetry(Effects& out) {
    if (!m_retryScheduled) out.push_back(SetTimer{TimerKind::Retransmit, m_config.retryInterval});
    m_retryScheduled = true;
}

void Store::retryUnacked(Effects& out) {
    m_retryScheduled = false;
    bool waits = retryQuorumReads(out);
    for (auto& [id, peer] : m_peers) {
        if (peer.unreachable || peer.unacked.empty()) continue;
        if (!peer.hasAcked) {
            peer.unreachable = true;
            emitEvent(out, trace::HandoffChanged{id, true, static_cast<std::uint32_t>(peer.unacked.size())});
            if (!m_config.hintedHandoff) peer.unacked.clear();
            continue;
        }
        peer.hasAcked = false;
        sendUnacked(id, peer, out);
        waits = true;
    }
    if (waits) scheduleRetry(out);
}

/// Sends the unacknowledged writes once they are on disk.
void Store::sendUnacked(NodeId to, Peer& peer, Effects& out) {
    std::size_t sent = 0;
    for (const auto& [path, known] : peer.unacked) {
        if (sent++ == MaxBatchSize) return;
        send(to, Write{known}, out, m_lastPersist);
    }
}

/// Purges tombstones once every server has them. If all digests are equal, all servers have the same versions on disk,
/// and every future write has a later timestamp.
void Store::purgeTombstones(Effects& out) {
    const Timestamp oldest = m_disk.versions.oldestTombstoneTimestamp();
    if (!oldest.node || m_purging) return;
    if (m_config.tombstoneGrace.us > 0) {
        const Timestamp cutoff{wallMs() - m_config.tombstoneGrace.ms(), 0, {}};
        if (oldest >= cutoff) return;
        m_purging = true;
        save(PurgeTombstones{cutoff, false}, out);
        return;
    }
    const bool same = std::ranges::all_of(m_peers, [&](const auto& peer) {
        return peer.second.digest == m_disk.versions.digest() && peer.second.stableUpTo == m_disk.stableUpTo;
    });
    if (!same && !QS_MUTANT(DeletionForgottenEarly)) return;
    m_purging = true;
    save(PurgeTombstones{m_disk.newestTimestamp, !QS_MUTANT(DeletionForgottenEarly)}, out);
}

// --- Connections ---------------------------------------------------------------------------------------------------

void Store::onBytes(ConnectionId id, const std::string& bytes, Effects& out) {
    const auto it = m_connections.find(id);
    if (it == m_connections.end() || bytes.empty()) return;
    it->second.frames.feed(bytes);
    while (m_connections.contains(id)) {
        codec::FrameReader& frames = m_connections.at(id).frames;
        const std::optional<std::string> payload = frames.next();
        if (frames.isBroken()) return close(id, makeText<Phrase::InvalidFrameLength>(), out);
        if (!payload) return;
        if (!m_connections.at(id).open) {
            openSession(id, *payload, out);
        } else if (auto frame = codec::decodeRequest(*payload)) {
            enqueue(id, std::move(frame).value(), out);
        } else {
            return close(id, frame.error().message(), out);
        }
    }
}

/// Opens or resumes a session. Any server accepts any session, because this store keeps no per-session state.
void Store::openSession(ConnectionId id, const std::string& payload, Effects& out) {
    const auto request = codec::decodeConnectRequest(payload);
    if (!request) return close(id, request.error().message(), out);
    codec::ConnectResponse response;
    response.hasReadOnlyByte = request->hasReadOnlyByte;
    const bool resumes = static_cast<bool>(request->session);
    if (resumes && request->password != codec::sessionPassword(request->session)) {
        out.push_back(ClientSend{id, codec::encodeConnectResponse(response)});
        return close(id, makeText<Phrase::SessionExpired>(), out);
    }
    const SessionId session = resumes ? request->session : SessionId{m_nextSession++};
    const auto earlier =
        std::ranges::find_if(m_connections, [&](const auto& c) { return c.second.session == session; });
    if (earlier != m_connections.end()) close(earlier->first, makeText<Phrase::SessionReconnected>(), out);
    Connection& c = m_connections.at(id);
    c.session = session;
    c.open = true;
    const auto ticks = [this](std::int64_t n) { return static_cast<std::int32_t>(m_config.tickTime.ms() * n); };
    response.timeoutMs = std::clamp(request->timeoutMs, ticks(2), ticks(20));
    response.session = session;
    response.password = codec::sessionPassword(session);
    out.push_back(ClientSend{id, codec::encodeConnectResponse(response)});
    emitEvent(out, trace::SessionOpened{id, session, response.timeoutMs, resumes, request->lastZxidSeen});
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
    std::erase_if(m_quorumWrites, [id](const auto& write) { return write.second.connection == id; });
    std::erase_if(m_quorumReads, [id](const auto& entry) { return entry.second.connection == id; });
    emitEvent(out, trace::ClientDisconnected{id, session, {}}, std::move(reason));
}

// --- Requests ------------------------------------------------------------------------------------------------------

void Store::enqueue(ConnectionId id, codec::DecodedRequest frame, Effects& out) {
    Connection& c = m_connections.at(id);
    if (!isPing(frame.request))
        emitEvent(out, trace::ClientCall{id, c.session, frame.xid, frame.opcode, {}},
                  std::string(codec::pathOf(frame.request)));
    PendingRequest request{std::move(frame)};
    if (const Phrase reason = unsupportedReason(request.frame.request); reason != Phrase::None) {
        request.error = ErrorCode::Unimplemented;
        emitEvent(out, trace::RequestDeclined{id, c.session, {}}, Text(reason, {}));
    } else {
        write(request, c, out);
        if (request.quorumWrite) m_quorumWrites[request.quorumWriteKey()].connection = id;
        if (QS_MUTANT(ReadsOnArrival) && !request.error) read(request, out);
    }
    c.queue.push_back(std::move(request));
    processQueue(id, out);
}

/// Executes a write request and ignores other requests. Validation uses only local state, including writes that are not
/// yet durable.
void Store::write(PendingRequest& request, const Connection& from, Effects& out) {
    const tree::Tree& tree = m_accepted.tree();
    const auto problem = [&](const std::string& path, bool mustExist) {
        const bool isSystem = path == "/zookeeper" || path.starts_with("/zookeeper/");
        if (tree::validatePath(path) || isSystem) return ErrorCode::BadArguments;
        const tree::Znode* znode = tree.find(path);
        if (mustExist) return znode ? ErrorCode::Ok : ErrorCode::NoNode;
        if (znode) return ErrorCode::NodeExists;
        return tree.find(tree::parentPath(path)) ? ErrorCode::Ok : ErrorCode::NoNode;
    };
    // A setData supersedes the versions that the client has read. A create or delete supersedes all local versions.
    const auto readOf = [&](const std::string& path, bool isSet) {
        const VersionSet* known = m_accepted.find(path);
        const auto read = from.readContexts.find(path);
        if (isSet) return read == from.readContexts.end() ? VersionVector() : read->second;
        return known ? known->versionVector : VersionVector();
    };
    const auto done = [&](const std::string& path, ErrorCode error, tree::TxnBody body) {
        const VersionVector read = readOf(path, std::holds_alternative<tree::SetDataTxn>(body));
        const VersionSet* known = m_accepted.find(path);
        if (error == ErrorCode::Ok && known && known->versions.size() >= MaxSiblings &&
            std::ranges::none_of(known->versions, [&](const tree::TxnPtr& each) { return coversVersion(read, *each); }))
            error = ErrorCode::BadVersion;
        request.error = error;
        request.persist = m_lastPersist;  // an error may depend on a write that is not yet durable
        if (error != ErrorCode::Ok) return;
        request.persist = acceptWrite(from.session, request.frame.xid, std::move(body), read, out);
        if (QS_MUTANT(AnswersBeforeDisk)) request.persist = 0;
        if (m_config.rules.writeQuorum > 1) request.quorumWrite = m_accepted.timestampAt(path);
        request.body.path = path;
        if (m_accepted.tree().find(path)) request.body.stat = m_accepted.statOf(path);
    };
    std::visit(overload{
                   [&](const tree::CreateRequest& r) {
                       done(r.path, problem(r.path, false), tree::CreateTxn{r.path, r.data, tree::openAcl()});
                   },
                   [&](const tree::SetDataRequest& r) {
                       done(r.path, problem(r.path, true), tree::SetDataTxn{r.path, r.data, 0});
                   },
                   [&](const tree::DeleteRequest& r) {
                       ErrorCode error = r.path == "/" ? ErrorCode::BadArguments : problem(r.path, true);
                       if (error == ErrorCode::Ok && tree.find(r.path)->childCount > 0) error = ErrorCode::NotEmpty;
                       done(r.path, error, tree::DeleteTxn{r.path});
                   },
                   [](const auto&) {},
               },
               request.frame.request);
}

void Store::read(PendingRequest& request, Effects& out) {
    request.error = ErrorCode::Ok;
    const tree::Tree& tree = versions().tree();
    const auto find = [&](const std::string& path) {
        const tree::Znode* znode = tree.find(path);
        if (!znode) request.error = ErrorCode::NoNode;
        if (znode) request.body.stat = versions().statOf(path);
        return znode;
    };
    std::visit(overload{
                   [&](const codec::ExistsRequest& r) {
                       find(r.path);
                       if (request.quorumRead == 0) readRepair(r.path, out);
                   },
                   [&](const codec::GetDataRequest& r) {
                       if (const tree::Znode* znode = find(r.path)) request.body.data = znode->data;
                       if (request.quorumRead == 0) readRepair(r.path, out);
                   },
                   [&](const codec::GetChildrenRequest& r) {
                       if (find(r.path)) request.body.children = tree.children(r.path);
                   },
                   [&](const codec::MalformedRequest&) { request.error = ErrorCode::MarshallingError; },
                   [](const auto&) {},  // ping and closeSession
               },
               request.frame.request);
}

/// Saves the version vector that the client has read as the context for its next write.
void Store::saveReadContext(Connection& by, const PendingRequest& request) {
    const auto* get = std::get_if<codec::GetDataRequest>(&request.frame.request);
    const VersionSet* known = get && request.error == ErrorCode::Ok ? versions().find(get->path) : nullptr;
    if (!known || known->versionVector.empty()) return;
    if (by.readContexts.size() >= MaxReadContexts) by.readContexts.clear();
    by.readContexts[get->path] = known->versionVector;
}

/// Sends the responses that are ready, in request order.
void Store::processQueue(ConnectionId id, Effects& out) {
    const auto isAway = [](const auto& peer) { return peer.second.unreachable; };
    const auto unreachable = static_cast<std::size_t>(std::ranges::count_if(m_peers, isAway));
    if (QS_MUTANT(MinorityWaits) && 2 * unreachable > m_peers.size()) return;
    for (auto it = m_connections.find(id); it != m_connections.end(); it = m_connections.find(id)) {
        if (it->second.queue.empty()) return;
        if (it->second.queue.front().persist > m_durable) {
            m_waitForDisk.insert(id);
            return;
        }
        if (!awaitQuorum(id, it->second.queue.front(), out)) {
            if (it->second.waitingSince.isNever()) it->second.waitingSince = m_now;
            return scheduleRetry(out);
        }
        it->second.waitingSince = VirtualTime::never();
        PendingRequest request = std::move(it->second.queue.front());
        it->second.queue.pop_front();
        if (!request.error) read(request, out);
        saveReadContext(it->second, request);
        sendResponse(id, std::move(request), out);
    }
}

// --- Quorum reads and writes ---

/// Returns true if the request has reached its quorum. The first call for a read queries the peers.
bool Store::awaitQuorum(ConnectionId id, PendingRequest& request, Effects& out) {
    if (request.quorumWrite) {
        const auto write = m_quorumWrites.find(request.quorumWriteKey());
        if (write->second.holders.size() + 1 < m_config.rules.writeQuorum) return false;
        m_quorumWrites.erase(write);
        return true;
    }
    const codec::Request& what = request.frame.request;
    const bool isRead = isOneOf<codec::GetDataRequest, codec::ExistsRequest, codec::GetChildrenRequest>(what);
    if (request.error || !isRead || m_config.rules.readQuorum == 1 || QS_MUTANT(ReadsAlone)) return true;
    if (request.quorumRead == 0) {
        request.quorumRead = ++m_lastQueryId;
        m_quorumReads[request.quorumRead] = {id, std::string(codec::pathOf(what)), {}};
        sendQuorumRead(request.quorumRead, out);
        return false;
    }
    const QuorumRead& quorumRead = m_quorumReads.at(request.quorumRead);
    if (quorumRead.responded.size() + 1 < m_config.rules.readQuorum) return false;
    if (quorumRead.persist > m_durable) {
        m_waitForDisk.insert(id);
        return false;
    }
    m_quorumReads.erase(request.quorumRead);
    return true;
}

void Store::sendQuorumRead(std::uint64_t number, Effects& out) {
    const QuorumRead& quorumRead = m_quorumReads.at(number);
    for (const auto& [server, peer] : m_peers)
        if (!quorumRead.responded.contains(server))
            send(server, Read{quorumRead.path, m_disk.versions.revisionAt(quorumRead.path), number}, out);
}

/// Handles a response to a quorum read. If the response carries a new version, the client sees that version only once
/// it is durable.
void Store::onReadResponse(NodeId from, std::uint64_t queryId, Effects& out) {
    const auto asked = m_quorumReads.find(queryId);
    if (asked == m_quorumReads.end()) return;
    asked->second.responded.insert(from);
    asked->second.persist = std::max(asked->second.persist, m_lastPersist);
    processQueue(asked->second.connection, out);
}

/// Handles a peer's ack for a version, which also covers all earlier versions of the znode.
void Store::onWriteAck(NodeId from, const std::string& path, const Timestamp& version, Effects& out) {
    const Timestamp last = QS_MUTANT(AnyConfirmationCounts) ? Timestamp::farFuture() : version;
    std::set<ConnectionId> connections;
    for (auto it = m_quorumWrites.lower_bound({path, Timestamp()}); it != m_quorumWrites.end(); ++it) {
        if (it->first.first != path || it->first.second > last) break;
        it->second.holders.insert(from);
        connections.insert(it->second.connection);
    }
    for (const ConnectionId connection : connections)
        processQueue(connection, out);
}

/// Resends the pending quorum reads. If a request has timed out, closes its connection, which leaves the client with an
/// unknown outcome. Returns true if any request is still waiting for a quorum.
bool Store::retryQuorumReads(Effects& out) {
    constexpr std::int64_t TimeoutTicks = 4;  // same as a ZooKeeper follower's timeout for its leader
    std::vector<ConnectionId> late;
    bool waits = false;
    for (const auto& [id, connection] : m_connections) {
        if (connection.waitingSince.isNever()) continue;
        const bool isLate = m_now - connection.waitingSince >= VirtualTime{TimeoutTicks * m_config.tickTime.us};
        if (isLate) late.push_back(id);
        waits = waits || !isLate;
    }
    for (const ConnectionId id : late)
        close(id, makeText<Phrase::StoreQuorumUnreachable>(), out);
    for (const auto& [number, quorumRead] : m_quorumReads)
        sendQuorumRead(number, out);
    return waits;
}

void Store::sendResponse(ConnectionId id, PendingRequest request, Effects& out) {
    const codec::DecodedRequest& frame = request.frame;
    const ErrorCode error = *request.error;
    out.push_back(ClientSend{id, codec::encodeReply({frame.xid, {}, error}, frame.opcode, request.body)});
    if (!isPing(frame.request)) {
        const std::uint64_t content = error == ErrorCode::Ok ? codec::contentHash(frame.opcode, request.body) : 0;
        emitEvent(out,
                  trace::ClientReturn{id, m_connections.at(id).session, frame.xid, frame.opcode, error, {}, content});
    }
    if (std::holds_alternative<tree::CloseSessionRequest>(frame.request))
        close(id, makeText<Phrase::SessionEnded>(), out);
}

}  // namespace qs::eventual
