// The clients of a server of the AP store. Any server takes any session, for a session owns nothing here.
#include <algorithm>

#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/protocols/eventual/store.h"

namespace qs::eventual {

using tree::ErrorCode;

namespace {

bool isOpenToAll(const std::vector<tree::Acl>& acl) {
    return acl == *tree::openAcl();
}

/// Reason why the request cannot be served without one order of all writes; Phrase::None: it can.
Phrase whyNot(const codec::Request& request) {
    const auto watched = [](const auto& r) { return r.watch ? Phrase::StoreHasNoWatches : Phrase::None; };
    const auto versioned = [](const auto& r) { return r.version == -1 ? Phrase::None : Phrase::StoreHasNoVersions; };
    return std::visit(
        overload{
            [](const tree::CreateRequest& r) {
                if (r.form == tree::CreateForm::CreateTtl || r.flags >= static_cast<int>(tree::CreateMode::Container))
                    return Phrase::StoreHasNoLifetimes;
                if (r.flags >= static_cast<int>(tree::CreateMode::PersistentSequential))
                    return Phrase::StoreHasNoSequence;
                if (r.flags != 0) return Phrase::StoreHasNoEphemerals;
                return isOpenToAll(r.acl) ? Phrase::None : Phrase::StoreHasNoAcls;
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
            [](const tree::DeleteContainerRequest&) { return Phrase::StoreHasNoLifetimes; },
            [](const tree::ReconfigRequest&) { return Phrase::StoreServesLess; },
            [](const codec::MultiReadRequest&) { return Phrase::StoreHasNoMulti; },
            [](const codec::GetAllChildrenNumberRequest&) { return Phrase::StoreServesLess; },
            [](const codec::WhoAmIRequest&) { return Phrase::StoreHasNoAcls; },
            [](const codec::SaslRequest&) { return Phrase::StoreHasNoAcls; },
            [](const codec::UnsupportedRequest&) { return Phrase::StoreServesLess; },
            [](const tree::CloseSessionRequest&) { return Phrase::None; },
            [](const codec::PingRequest&) { return Phrase::None; },
            [](const codec::MalformedRequest&) { return Phrase::None; },
        },
        request);
}

/// Greatest number of siblings of a znode. Further writes by clients that have read none of them are refused.
constexpr std::size_t MostSiblings = 100;
/// Number of znodes of which a connection remembers what its client has read. One that is forgotten costs siblings, and
/// no write.
constexpr std::size_t MostRemembered = 1000;

bool isPing(const codec::Request& request) {
    return std::holds_alternative<codec::PingRequest>(request);
}

}  // namespace

// --- Connections ---------------------------------------------------------------------------------------------------

void Store::onOpened(const ClientOpened& m, Effects& out) {
    m_connections[m.connection] = {};
    emitEvent(out, trace::ClientConnected{m.connection, m.outside});
}

void Store::onBytes(ConnectionId id, const std::string& bytes, Effects& out) {
    const auto it = m_connections.find(id);
    if (it == m_connections.end() || bytes.empty()) return;
    it->second.frames.feed(bytes);
    while (m_connections.contains(id)) {
        codec::FrameReader& frames = m_connections.at(id).frames;
        const std::optional<std::string> payload = frames.next();
        if (frames.broken()) return close(id, say<Phrase::ImpossibleFrame>(), out);
        if (!payload || !onFrame(id, *payload, out)) return;
    }
}

bool Store::onFrame(ConnectionId id, const std::string& payload, Effects& out) {
    if (!m_connections.at(id).open) {
        openSession(id, payload, out);
        return true;
    }
    auto frame = codec::decodeRequest(payload);
    if (frame) {
        enqueue(id, std::move(frame).value(), out);
    } else {
        close(id, frame.error().message(), out);
    }
    return frame.ok();
}

void Store::openSession(ConnectionId id, const std::string& payload, Effects& out) {
    const auto request = codec::decodeConnectRequest(payload);
    if (!request) return close(id, request.error().message(), out);
    codec::ConnectResponse response;
    response.hasReadOnlyByte = request->hasReadOnlyByte;
    const bool resumes = static_cast<bool>(request->session);
    if (resumes && request->password != codec::sessionPassword(request->session)) {
        out.push_back(ClientSend{id, codec::encodeConnectResponse(response)});
        return close(id, say<Phrase::SessionExpired>(), out);
    }
    const SessionId session = resumes ? request->session : SessionId{m_nextSession++};
    const auto earlier =
        std::ranges::find_if(m_connections, [&](const auto& c) { return c.second.session == session; });
    if (earlier != m_connections.end()) close(earlier->first, say<Phrase::SessionCameBack>(), out);
    Connection& c = m_connections.at(id);
    c.session = session;
    c.open = true;
    const auto ticks = [this](std::int64_t n) { return static_cast<std::int32_t>(m_config.tick.ms() * n); };
    response.timeoutMs = std::clamp(request->timeoutMs, ticks(2), ticks(20));
    response.session = session;
    response.password = codec::sessionPassword(session);
    out.push_back(ClientSend{id, codec::encodeConnectResponse(response)});
    emitEvent(out, trace::SessionOpened{id, session, response.timeoutMs, resumes, request->lastZxidSeen});
}

void Store::close(ConnectionId id, Text why, Effects& out) {
    out.push_back(ClientClose{id});
    forget(id, std::move(why), out);
}

void Store::forget(ConnectionId id, Text why, Effects& out) {
    const auto it = m_connections.find(id);
    if (it == m_connections.end()) return;
    const SessionId session = it->second.session;
    m_connections.erase(it);
    std::erase_if(m_spreading, [id](const auto& write) { return write.second.connection == id; });
    std::erase_if(m_questions, [id](const auto& question) { return question.second.connection == id; });
    emitEvent(out, trace::ClientDisconnected{id, session, {}}, std::move(why));
}

// --- Requests ------------------------------------------------------------------------------------------------------

void Store::enqueue(ConnectionId id, codec::ClientFrame frame, Effects& out) {
    Connection& c = m_connections.at(id);
    if (!isPing(frame.request))
        emitEvent(out, trace::ClientCall{id, c.session, frame.xid, frame.opcode, {}},
                  std::string(codec::pathOf(frame.request)));
    Waiting request{std::move(frame)};
    if (const Phrase reason = whyNot(request.frame.request); reason != Phrase::None) {
        request.error = ErrorCode::Unimplemented;
        emitEvent(out, trace::RequestDeclined{id, c.session, {}}, Text(reason, {}));
    } else {
        write(request, c, out);
        if (request.spreads) m_spreading[spreadingOf(request)].connection = id;
        if (QS_MUTANT(ReadsOnArrival) && !request.error) read(request, out);
    }
    c.queue.push_back(std::move(request));
    pump(id, out);
}

/// Does a write, and leaves other requests as they are. What this server is still writing counts, too. Whether a znode
/// exists is the opinion of this server alone.
void Store::write(Waiting& request, const Connection& from, Effects& out) {
    const tree::Tree& tree = m_taken.tree();
    const auto problem = [&](const std::string& path, bool mustExist) {
        const bool isSystem = path == "/zookeeper" || path.starts_with("/zookeeper/");
        if (tree::pathProblem(path) || isSystem) return ErrorCode::BadArguments;
        const tree::Znode* znode = tree.find(path);
        if (mustExist) return znode ? ErrorCode::Ok : ErrorCode::NoNode;
        if (znode) return ErrorCode::NodeExists;
        return tree.find(tree::parentPath(path)) ? ErrorCode::Ok : ErrorCode::NoNode;
    };
    // A set replaces what its client has read. A create and a delete say what the client takes for present.
    const auto readOf = [&](const std::string& path, bool isSet) {
        const Known* known = m_taken.find(path);
        const auto read = from.read.find(path);
        if (isSet) return read == from.read.end() ? Seen() : read->second;
        return known ? known->seen : Seen();
    };
    const auto done = [&](const std::string& path, ErrorCode error, tree::TxnBody body) {
        const Seen read = readOf(path, std::holds_alternative<tree::SetDataTxn>(body));
        const Known* known = m_taken.find(path);
        if (error == ErrorCode::Ok && known && known->versions.size() >= MostSiblings &&
            std::ranges::none_of(known->versions, [&](const tree::TxnPtr& each) { return hasSeen(read, *each); }))
            error = ErrorCode::BadVersion;
        request.error = error;
        request.persist = m_lastPersist;  // the reason of an error may still be on its way to the disk, too
        if (error != ErrorCode::Ok) return;
        request.persist = take(from.session, request.frame.xid, std::move(body), read, out);
        if (QS_MUTANT(AnswersBeforeDisk)) request.persist = 0;
        if (m_config.rules.writes > 1) request.spreads = m_taken.stampAt(path);
        request.body.path = path;
        if (m_taken.tree().find(path)) request.body.stat = m_taken.statOf(path);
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

void Store::read(Waiting& request, Effects& out) {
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
                       if (request.question == 0) repair(r.path, out);
                   },
                   [&](const codec::GetDataRequest& r) {
                       if (const tree::Znode* znode = find(r.path)) request.body.data = znode->data;
                       if (request.question == 0) repair(r.path, out);
                   },
                   [&](const codec::GetChildrenRequest& r) {
                       if (find(r.path)) request.body.children = tree.children(r.path);
                   },
                   [&](const codec::MalformedRequest&) { request.error = ErrorCode::MarshallingError; },
                   [](const auto&) {},  // pings, and the end of the session
               },
               request.frame.request);
}

/// Remembers what the client has read, for its next write.
void Store::noteRead(Connection& by, const Waiting& request) {
    const auto* get = std::get_if<codec::GetDataRequest>(&request.frame.request);
    const Known* known = get && request.error == ErrorCode::Ok ? versions().find(get->path) : nullptr;
    if (!known || known->seen.empty()) return;
    if (by.read.size() >= MostRemembered) by.read.clear();
    by.read[get->path] = known->seen;
}

/// Sends the answers that are due, in the order of the requests.
void Store::pump(ConnectionId id, Effects& out) {
    const auto isAway = [](const auto& peer) { return peer.second.away; };
    const auto away = static_cast<std::size_t>(std::ranges::count_if(m_peers, isAway));
    if (QS_MUTANT(MinorityWaits) && 2 * away > m_peers.size()) return;
    for (auto it = m_connections.find(id); it != m_connections.end(); it = m_connections.find(id)) {
        if (it->second.queue.empty()) return;
        if (it->second.queue.front().persist > m_durable) {
            m_waitForDisk.insert(id);
            return;
        }
        if (!isBackedByOthers(id, it->second.queue.front(), out)) {
            if (it->second.waitsSince.isNever()) it->second.waitsSince = m_now;
            return repeatLater(out);
        }
        it->second.waitsSince = VirtualTime::never();
        Waiting request = std::move(it->second.queue.front());
        it->second.queue.pop_front();
        if (!request.error) read(request, out);
        noteRead(it->second, request);
        answer(id, std::move(request), out);
    }
}

// --- Requests that other servers take part in ----------------------------------------------------------------------

/// Whether as many servers as the rules want have taken part in the request. A read begins to ask them here.
bool Store::isBackedByOthers(ConnectionId id, Waiting& request, Effects& out) {
    if (request.spreads) {
        const auto write = m_spreading.find(spreadingOf(request));
        if (write->second.holders.size() + 1 < m_config.rules.writes) return false;
        m_spreading.erase(write);
        return true;
    }
    const codec::Request& what = request.frame.request;
    const bool isRead = std::holds_alternative<codec::GetDataRequest>(what) ||
                        std::holds_alternative<codec::ExistsRequest>(what) ||
                        std::holds_alternative<codec::GetChildrenRequest>(what);
    if (request.error || !isRead || m_config.rules.reads == 1 || QS_MUTANT(ReadsAlone)) return true;
    if (request.question == 0) {
        request.question = ++m_lastQuestion;
        m_questions[request.question] = {id, std::string(codec::pathOf(what)), {}};
        ask(request.question, out);
        return false;
    }
    const Question& question = m_questions.at(request.question);
    if (question.answered.size() + 1 < m_config.rules.reads) return false;
    if (question.persist > m_durable) {
        m_waitForDisk.insert(id);
        return false;
    }
    m_questions.erase(request.question);
    return true;
}

void Store::ask(std::uint64_t number, Effects& out) {
    const Question& question = m_questions.at(number);
    for (const auto& [server, peer] : m_peers)
        if (!question.answered.contains(server))
            send(server, Read{question.path, m_disk.versions.markAt(question.path), number}, out);
}

/// A version that came with the answer is being written. The client sees it only once it is on disk.
void Store::onAnswer(NodeId from, std::uint64_t question, Effects& out) {
    const auto asked = m_questions.find(question);
    if (asked == m_questions.end()) return;
    asked->second.answered.insert(from);
    asked->second.persist = std::max(asked->second.persist, m_lastPersist);
    pump(asked->second.connection, out);
}

/// The other server has this version of the znode, and with it all earlier ones.
void Store::onKept(NodeId from, const std::string& path, const Stamp& version, Effects& out) {
    const Stamp last = QS_MUTANT(AnyConfirmationCounts) ? Stamp::last() : version;
    std::set<ConnectionId> connections;
    for (auto it = m_spreading.lower_bound({path, Stamp()}); it != m_spreading.end(); ++it) {
        if (it->first.first != path || it->first.second > last) break;
        it->second.holders.insert(from);
        connections.insert(it->second.connection);
    }
    for (const ConnectionId connection : connections)
        pump(connection, out);
}

/// Returns whether a request waits for other servers. One that has waited for too long ends with its connection: of a
/// write nobody can say then whether it will last.
bool Store::repeatQuestions(Effects& out) {
    constexpr std::int64_t Patience = 4;  // ticks, as long as a server of ZooKeeper misses its leader
    std::vector<ConnectionId> late;
    bool waits = false;
    for (const auto& [id, connection] : m_connections) {
        if (connection.waitsSince.isNever()) continue;
        const bool isLate = m_now - connection.waitsSince >= VirtualTime{Patience * m_config.tick.us};
        if (isLate) late.push_back(id);
        waits = waits || !isLate;
    }
    for (const ConnectionId id : late)
        close(id, say<Phrase::StoreReachesTooFew>(), out);
    for (const auto& [number, question] : m_questions)
        ask(number, out);
    return waits;
}

void Store::answer(ConnectionId id, Waiting request, Effects& out) {
    const codec::ClientFrame& frame = request.frame;
    const ErrorCode error = *request.error;
    out.push_back(ClientSend{id, codec::encodeReply({frame.xid, {}, error}, frame.opcode, request.body)});
    if (!isPing(frame.request)) {
        const std::uint64_t content = error == ErrorCode::Ok ? codec::contentHash(frame.opcode, request.body) : 0;
        emitEvent(out,
                  trace::ClientReturn{id, m_connections.at(id).session, frame.xid, frame.opcode, error, {}, content});
    }
    if (std::holds_alternative<tree::CloseSessionRequest>(frame.request)) close(id, say<Phrase::SessionEnded>(), out);
}

}  // namespace qs::eventual
