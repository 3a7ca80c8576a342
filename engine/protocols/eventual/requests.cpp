#include "engine/protocols/eventual/requests.h"

#include "engine/base/overload.h"

namespace qs::eventual {

using tree::ErrorCode;

namespace {

/// The expected version of an unconditional write.
constexpr std::int32_t AnyVersion = -1;

/// Only a persistent znode with the open ACL is supported.
Phrase unsupportedCreateReason(const tree::CreateRequest& request) {
    // The modes are ordered: persistent, ephemeral, the two sequential modes, container, and the two TTL modes.
    const auto mode = static_cast<tree::CreateMode>(request.flags);
    const bool expires = request.createOpcode == tree::CreateOpcode::CreateTtl || mode >= tree::CreateMode::Container;
    if (expires) return Phrase::StoreHasNoExpiry;
    if (mode >= tree::CreateMode::PersistentSequential) return Phrase::StoreHasNoSequence;
    if (mode != tree::CreateMode::Persistent) return Phrase::StoreHasNoEphemerals;
    if (request.acl != *tree::openAcl()) return Phrase::StoreHasNoAcls;
    return Phrase::None;
}

bool isWritablePath(const std::string& path) {
    const bool isMalformed = static_cast<bool>(tree::validatePath(path));
    const bool isReserved = path == "/zookeeper" || path.starts_with("/zookeeper/");
    return !isMalformed && !isReserved;
}

ErrorCode validateCreate(const std::string& path, const tree::Tree& tree) {
    if (!isWritablePath(path)) return ErrorCode::BadArguments;
    if (tree.find(path)) return ErrorCode::NodeExists;
    if (!tree.find(tree::parentPath(path))) return ErrorCode::NoNode;
    return ErrorCode::Ok;
}

ErrorCode validateSetData(const std::string& path, const tree::Tree& tree) {
    if (!isWritablePath(path)) return ErrorCode::BadArguments;
    if (!tree.find(path)) return ErrorCode::NoNode;
    return ErrorCode::Ok;
}

ErrorCode validateDelete(const std::string& path, const tree::Tree& tree) {
    if (path == "/" || !isWritablePath(path)) return ErrorCode::BadArguments;

    const tree::Znode* znode = tree.find(path);
    if (!znode) return ErrorCode::NoNode;
    if (znode->childCount > 0) return ErrorCode::NotEmpty;
    return ErrorCode::Ok;
}

}  // namespace

Phrase unsupportedReason(const codec::Request& request) {
    return std::visit(
        overload{
            [](const tree::CreateRequest& r) { return unsupportedCreateReason(r); },
            [](const OneOf<tree::DeleteRequest, tree::SetDataRequest> auto& r) {
                return r.version == AnyVersion ? Phrase::None : Phrase::StoreHasNoVersions;
            },
            [](const OneOf<codec::ExistsRequest, codec::GetDataRequest, codec::GetChildrenRequest> auto& r) {
                return r.watch ? Phrase::StoreHasNoWatches : Phrase::None;
            },
            [](const OneOf<codec::SetWatchesRequest, codec::AddWatchRequest, codec::CheckWatchesRequest,
                           codec::RemoveWatchesRequest> auto&) { return Phrase::StoreHasNoWatches; },
            [](const OneOf<tree::SetAclRequest, codec::GetAclRequest, codec::AuthRequest, codec::WhoAmIRequest,
                           codec::SaslRequest> auto&) { return Phrase::StoreHasNoAcls; },
            [](const OneOf<tree::MultiRequest, codec::MultiReadRequest> auto&) { return Phrase::StoreHasNoMulti; },
            [](const codec::SyncRequest&) { return Phrase::StoreHasNoSync; },
            [](const codec::GetEphemeralsRequest&) { return Phrase::StoreHasNoEphemerals; },
            [](const tree::DeleteContainerRequest&) { return Phrase::StoreHasNoExpiry; },
            [](const OneOf<tree::ReconfigRequest, codec::GetAllChildrenNumberRequest,
                           codec::UnsupportedRequest> auto&) { return Phrase::StoreUnsupportedOperation; },
            [](const OneOf<tree::CloseSessionRequest, codec::PingRequest, codec::MalformedRequest> auto&) {
                return Phrase::None;
            },
        },
        request);
}

/// Checks no ACL, create mode or expected version, because unsupportedReason() has already rejected every request that
/// depends on one.
std::optional<PreparedWrite> prepareWrite(const codec::Request& request, const tree::Tree& tree) {
    if (const auto* create = std::get_if<tree::CreateRequest>(&request)) {
        return PreparedWrite{validateCreate(create->path, tree),
                             tree::CreateTxn{create->path, create->data, tree::openAcl()}};
    }
    if (const auto* set = std::get_if<tree::SetDataRequest>(&request))
        return PreparedWrite{validateSetData(set->path, tree),
                             tree::SetDataTxn{set->path, set->data, FixedDataVersion}};
    if (const auto* remove = std::get_if<tree::DeleteRequest>(&request))
        return PreparedWrite{validateDelete(remove->path, tree), tree::DeleteTxn{remove->path}};
    return std::nullopt;
}

ErrorCode executeRead(const codec::Request& request, const Versions& versions, codec::ReplyBody& reply) {
    if (std::holds_alternative<codec::MalformedRequest>(request)) return ErrorCode::MarshallingError;
    if (!readsZnode(request)) return ErrorCode::Ok;  // ping and closeSession

    const std::string_view path = codec::pathOf(request);
    const tree::Znode* znode = versions.tree().find(path);
    if (!znode) return ErrorCode::NoNode;

    reply.stat = versions.statOf(path);
    if (std::holds_alternative<codec::GetDataRequest>(request)) reply.data = znode->data;
    if (std::holds_alternative<codec::GetChildrenRequest>(request)) reply.children = versions.tree().children(path);
    return ErrorCode::Ok;
}

bool readsZnode(const codec::Request& request) {
    return isOneOf<codec::ExistsRequest, codec::GetDataRequest, codec::GetChildrenRequest>(request);
}

}  // namespace qs::eventual
