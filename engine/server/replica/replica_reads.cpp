#include "engine/base/mutant.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/server/replica/replica.h"

namespace qs::node {

using tree::ErrorCode;
using tree::Perm;

namespace {

std::optional<tree::WatcherType> watcherType(std::int32_t type) {
    if (type < 1 || type > 3) return std::nullopt;
    return static_cast<tree::WatcherType>(type);
}

}  // namespace

/// Requires: the request is neither forwarded nor one that a Listing answers.
void Replica::answerLocally(ConnectionId id, Waiting& w, Effects& out) {
    codec::ReplyBody body;
    codec::ReplyHeader header{w.frame.xid, servedZxid(), ErrorCode::Ok};
    const SessionId session = m_connections.at(id).session;
    const auto ok = [](const auto&...) { return ErrorCode::Ok; };
    const auto elsewhere = [](const auto&) {
        QS_CHECK(false);
        return ErrorCode::Ok;
    };
    header.error =
        std::visit(overload{
                       [&](const codec::ExistsRequest& r) { return exists(id, r, body, out); },
                       [&](const codec::GetDataRequest& r) { return getData(id, r, body, out); },
                       [&](const codec::GetAclRequest& r) { return getAcl(id, r, body); },
                       [&](const codec::GetChildrenRequest& r) { return elsewhere(r); },
                       [&](const codec::MultiReadRequest& r) { return elsewhere(r); },
                       [&](const codec::GetAllChildrenNumberRequest& r) { return elsewhere(r); },
                       [&](const codec::GetEphemeralsRequest& r) { return elsewhere(r); },
                       [&](const codec::WhoAmIRequest&) {
                           body.identities = whoIs(id);
                           return ErrorCode::Ok;
                       },
                       [&](const codec::PingRequest& r) { return ok(r); },
                       [&](const codec::SaslRequest& r) {
                           header.zxid = {};
                           return ok(r);
                       },
                       [&](const codec::SetWatchesRequest& r) { return ok(r); },  // see restoreWatches()
                       [&](const codec::AddWatchRequest& r) { return addWatch(id, r, out); },
                       [&](const codec::CheckWatchesRequest& r) {
                           const auto type = watcherType(r.type);
                           if (!type) return ErrorCode::MarshallingError;
                           return m_watches.contains(id, r.path, *type) ? ErrorCode::Ok : ErrorCode::NoWatcher;
                       },
                       [&](const codec::RemoveWatchesRequest& r) { return removeWatches(id, r, out); },
                       [&](const codec::AuthRequest& r) {
                           header.zxid = {};
                           const bool known = r.scheme == "digest" || r.scheme == "ip" ||
                                              (m_config.takesHashes && r.scheme == tree::HashedScheme);
                           return known ? ErrorCode::Ok : ErrorCode::AuthFailed;
                       },
                       [&](const codec::UnsupportedRequest&) {
                           header.zxid = Zxid{UINT64_MAX};
                           emitEvent(out, trace::UnsupportedOpcode{id, session, w.frame.opcode});
                           return ErrorCode::Unimplemented;
                       },
                       [&](const codec::MalformedRequest& r) {
                           emitEvent(out, trace::Noted{}, say<Phrase::UnreadableRequest>(r.problem));
                           return ErrorCode::MarshallingError;
                       },
                       [&](const tree::ReconfigRequest& r) { return elsewhere(r); },
                       [&](const codec::SyncRequest& r) { return elsewhere(r); },
                       [&](const tree::CreateRequest& r) { return elsewhere(r); },
                       [&](const tree::DeleteRequest& r) { return elsewhere(r); },
                       [&](const tree::SetDataRequest& r) { return elsewhere(r); },
                       [&](const tree::SetAclRequest& r) { return elsewhere(r); },
                       [&](const tree::MultiRequest& r) { return elsewhere(r); },
                       [&](const tree::DeleteContainerRequest& r) { return elsewhere(r); },
                       [&](const tree::CloseSessionRequest& r) { return elsewhere(r); },
                   },
                   w.frame.request);
    answer(w, header, body);
}

/// Estimates the work for a request that this server answers itself, from the tree as it is now.
std::size_t Replica::workFor(const codec::Request& read) const {
    constexpr std::size_t Any = 512;
    if (const auto* r = std::get_if<codec::GetDataRequest>(&read)) {
        const tree::Znode* node = tree().find(r->path);
        return Any + (node ? node->data.size() : 0);
    }
    if (const auto* r = std::get_if<codec::GetChildrenRequest>(&read)) {
        std::size_t work = Any + 2 * leastWorkToList(r->path);
        if (isMuchToRead(work)) return work;
        tree().forEachChild(r->path, [&](std::string_view name, const tree::Znode&) {
            m_worked += lookAtChildOf(r->path);
            return !isMuchToRead(work += name.size());
        });
        return work;
    }
    const bool isOfAnyLength =
        std::holds_alternative<codec::MultiReadRequest>(read) || std::holds_alternative<codec::GetAclRequest>(read) ||
        std::holds_alternative<codec::SetWatchesRequest>(read) || std::holds_alternative<codec::WhoAmIRequest>(read) ||
        std::holds_alternative<codec::GetEphemeralsRequest>(read) ||
        std::holds_alternative<codec::GetAllChildrenNumberRequest>(read);
    return isOfAnyLength ? m_config.longestAnswer() : Any;
}

bool Replica::may(ConnectionId id, const tree::AclList& acl, Perm perm) const {
    constexpr std::size_t LookAtEntry = 16;  // work: in this time, that many bytes could be sent
    if (m_config.rules.skipAcl) return true;
    const tree::Identities& who = m_connections.at(id).who;
    if (!tree::Permissions::isLong(acl, who)) return tree::permits(acl, perm, who);
    tree::Permissions& known = m_permissions[id];
    const std::size_t before = known.looked();
    const bool out = known.permits(acl, perm, who);
    m_worked += (known.looked() - before) * LookAtEntry;
    return out;
}

/// Writes the znode's stat to `body`, and its data if `withData`. Errors: NoNode; NoAuth without READ permission.
ErrorCode Replica::readZnode(ConnectionId id, const std::string& path, codec::ReplyBody& body, bool withData) const {
    const tree::Znode* node = tree().find(path);
    if (!node) return ErrorCode::NoNode;
    if (!may(id, node->acl, Perm::Read)) return ErrorCode::NoAuth;
    body.stat = tree::statOf(*node);
    if (withData) body.data = node->data;
    return ErrorCode::Ok;
}

ErrorCode Replica::exists(ConnectionId id, const codec::ExistsRequest& r, codec::ReplyBody& body, Effects& out) {
    const ErrorCode code = readZnode(id, r.path, body);
    if (r.watch && code != ErrorCode::NoAuth) watch(id, tree::WatchKind::ExistsWatch, r.path, out);
    return code;
}

ErrorCode Replica::getData(ConnectionId id, const codec::GetDataRequest& r, codec::ReplyBody& body, Effects& out) {
    const ErrorCode code = readZnode(id, r.path, body, true);
    if (r.watch && code == ErrorCode::Ok) watch(id, tree::WatchKind::DataWatch, r.path, out);
    return code;
}

/// Permission READ or ADMIN shows the ACL; only ADMIN shows the digest hashes in it.
ErrorCode Replica::getAcl(ConnectionId id, const codec::GetAclRequest& r, codec::ReplyBody& body) const {
    const tree::Znode* node = tree().find(r.path);
    if (!node) return ErrorCode::NoNode;
    const bool admin = may(id, node->acl, Perm::Admin) || QS_MUTANT(AclShowsHashes);
    if (!admin && !may(id, node->acl, Perm::Read)) return ErrorCode::NoAuth;
    body.stat = tree::statOf(*node);
    body.acl = *node->acl;
    if (!admin) body.acl = tree::maskDigests(body.acl);
    return ErrorCode::Ok;
}

ErrorCode Replica::addWatch(ConnectionId id, const codec::AddWatchRequest& r, Effects& out) {
    if (r.mode != 0 && r.mode != 1) return ErrorCode::MarshallingError;
    const tree::WatchKind kind = r.mode == 0 ? tree::WatchKind::Persistent : tree::WatchKind::PersistentRecursive;
    if (tree::isTooDeep(kind, r.path)) return ErrorCode::BadArguments;
    watch(id, kind, r.path, out);
    return ErrorCode::Ok;
}

ErrorCode Replica::removeWatches(ConnectionId id, const codec::RemoveWatchesRequest& r, Effects& out) {
    const auto type = watcherType(r.type);
    if (!type) return ErrorCode::MarshallingError;
    if (!m_watches.remove(id, r.path, *type)) return ErrorCode::NoWatcher;
    emitEvent(out, trace::WatchRemoved{id, m_connections.at(id).session, *type, {}}, r.path);
    return ErrorCode::Ok;
}

/// The identities of the connection. A digest identity is cut to its user name, so that the hash does not leave the
/// server.
tree::Identities Replica::whoIs(ConnectionId id) const {
    tree::Identities out = m_connections.at(id).who;
    for (tree::Identity& who : out) {
        if (who.scheme == "digest") who.id = who.id.substr(0, who.id.find(':'));
    }
    return out;
}

}  // namespace qs::node
