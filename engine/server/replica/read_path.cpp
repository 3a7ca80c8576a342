#include "engine/server/replica/read_path.h"

#include <utility>

#include "engine/base/mutant.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/server/replica/access_control.h"
#include "engine/server/replica/client_connections.h"
#include "engine/server/replica/watch_manager.h"

namespace qs::replica {

using tree::AclPermission;
using tree::ErrorCode;

namespace {

/// Builds the reply body for a read whose cost does not depend on the size of the tree. Each operator() returns the
/// error code.
struct SimpleRead {
    const ClientConnection& c;
    StepContext& ctx;
    codec::ReplyHeader header;
    codec::ReplyBody body = {};

    ErrorCode readZnode(const std::string& path, bool withData) {
        const tree::Znode* node = ctx.replication.tree().find(path);
        if (!node) return ErrorCode::NoNode;
        if (!ctx.accessControl.permits(c, node->acl, AclPermission::Read, ctx)) return ErrorCode::NoAuth;
        body.stat = tree::statOf(*node);
        if (withData) body.data = node->data;
        return ErrorCode::Ok;
    }
    ErrorCode operator()(const codec::ExistsRequest& r) {
        const ErrorCode code = readZnode(r.path, false);
        if (r.watch && code != ErrorCode::NoAuth) ctx.watches.add(c, tree::WatchKind::ExistsWatch, r.path, ctx);
        return code;
    }
    ErrorCode operator()(const codec::GetDataRequest& r) {
        const ErrorCode code = readZnode(r.path, true);
        if (r.watch && code == ErrorCode::Ok) ctx.watches.add(c, tree::WatchKind::DataWatch, r.path, ctx);
        return code;
    }
    /// Reading an ACL needs READ or ADMIN. Only ADMIN reveals its digest hashes.
    ErrorCode operator()(const codec::GetAclRequest& r) {
        const tree::Znode* node = ctx.replication.tree().find(r.path);
        if (!node) return ErrorCode::NoNode;
        const bool admin =
            ctx.accessControl.permits(c, node->acl, AclPermission::Admin, ctx) || QS_MUTANT(AclShowsHashes);
        if (!admin && !ctx.accessControl.permits(c, node->acl, AclPermission::Read, ctx)) return ErrorCode::NoAuth;
        body.stat = tree::statOf(*node);
        body.acl = *node->acl;
        if (!admin) body.acl = tree::maskDigests(body.acl);
        return ErrorCode::Ok;
    }
    /// Reports only the user name of a digest identity, so that the hash does not leave the server.
    ErrorCode operator()(const codec::WhoAmIRequest&) {
        body.identities = c.identities;
        for (tree::Identity& identity : body.identities)
            if (identity.scheme == "digest") identity.id = identity.id.substr(0, identity.id.find(':'));
        return ErrorCode::Ok;
    }
    ErrorCode operator()(const codec::AddWatchRequest& r) {
        if (r.mode != 0 && r.mode != 1) return ErrorCode::MarshallingError;
        const tree::WatchKind kind = r.mode == 0 ? tree::WatchKind::Persistent : tree::WatchKind::PersistentRecursive;
        if (tree::isWatchTooDeep(kind, r.path)) return ErrorCode::BadArguments;
        ctx.watches.add(c, kind, r.path, ctx);
        return ErrorCode::Ok;
    }
    template <OneOf<codec::CheckWatchesRequest, codec::RemoveWatchesRequest> Request>
    ErrorCode operator()(const Request& r) {
        const auto type = tree::toWatcherType(r.type);
        if (!type) return ErrorCode::MarshallingError;
        const bool found = OneOf<Request, codec::CheckWatchesRequest>
                               ? ctx.watches.table().contains(c.id, r.path, *type)
                               : ctx.watches.remove(c, r.path, *type, ctx);
        return found ? ErrorCode::Ok : ErrorCode::NoWatcher;
    }
    /// Nothing remains to be done for a ping, or for a setWatches that WatchManager::restoreWatches() has already
    /// processed.
    ErrorCode operator()(const OneOf<codec::PingRequest, codec::SetWatchesRequest> auto&) { return ErrorCode::Ok; }
    ErrorCode operator()(const codec::SaslRequest&) {
        ctx.emitEvent(trace::Notice{},
                      Text("refusing to authenticate client " + c.address + ": this server does not support SASL"));
        header.zxid = {};
        return ErrorCode::Ok;
    }
    ErrorCode operator()(const codec::AuthRequest& r) {
        header.zxid = {};
        const bool known = r.scheme == "digest" || r.scheme == "ip" ||
                           (ctx.config.acceptsHashedAuth && r.scheme == tree::HashedAuthScheme);
        return known ? ErrorCode::Ok : ErrorCode::AuthFailed;
    }
    ErrorCode operator()(const codec::UnsupportedRequest&) {
        header.zxid = Zxid{UINT64_MAX};
        ctx.emitEvent(trace::UnsupportedOpcode{c.id, c.session, c.queue.front().frame.opcode});
        return ErrorCode::Unimplemented;
    }
    ErrorCode operator()(const codec::MalformedRequest& r) {
        ctx.emitEvent(trace::Notice{}, makeText<Phrase::MalformedRequest>(r.error));
        return ErrorCode::MarshallingError;
    }
    /// These request types never reach this visitor, because ListingBuilder and WritePath handle them.
    ErrorCode operator()(
        const OneOf<codec::GetChildrenRequest, codec::MultiReadRequest, codec::GetAllChildrenNumberRequest,
                    codec::GetEphemeralsRequest, codec::SyncRequest, tree::CreateRequest, tree::DeleteRequest,
                    tree::SetDataRequest, tree::SetAclRequest, tree::MultiRequest, tree::DeleteContainerRequest,
                    tree::CloseSessionRequest, tree::ReconfigRequest> auto&) {
        QS_CHECK(false);
        return ErrorCode::Ok;
    }
};

std::size_t minWorkToList(const tree::Tree& tree, const std::string& path) {
    const tree::Znode* parent = tree.find(path);
    return parent ? childVisitCost(path) * static_cast<std::size_t>(parent->childCount) : 0;
}

/// Continues the listing for the connection's first request, spending about `maxWork` work units.
void advanceListing(ListingBuilder& listing, const ClientConnection& c, const tree::Tree& tree, std::size_t maxWork,
                    StepContext& ctx) {
    const auto mayRead = [&c, &ctx](const tree::AclList& acl) {
        return ctx.accessControl.permits(c, acl, AclPermission::Read, ctx);
    };
    const std::size_t before = listing.workUnitsDone();
    listing.advance({c.queue.front().frame.request, tree, c.session, mayRead, ctx.config.maxResponseBytes()}, maxWork);
    ctx.budget.charge(listing.workUnitsDone() - before);
}

/// Sets the child watch that the connection's first request asks for. As in ZooKeeper, the watch remains if the list
/// later turns out to be too long.
void watchChildren(const ClientConnection& c, const ListingBuilder& listing, StepContext& ctx) {
    const auto* r = std::get_if<codec::GetChildrenRequest>(&c.queue.front().frame.request);
    if (r && r->watch && listing.error() == ErrorCode::Ok)
        ctx.watches.add(c, tree::WatchKind::ChildWatch, r->path, ctx);
}

}  // namespace

bool ReadPath::serveFirstRequest(ClientConnection& c, StepContext& ctx) {
    PendingRequest& first = c.queue.front();
    if (ListingBuilder::canHandle(first.frame.request)) return serveListing(c, ctx);
    SimpleRead read{c, ctx, {first.frame.xid, ctx.replication.servedZxid(), ErrorCode::Ok}};
    read.header.error = std::visit(read, std::as_const(first.frame.request));
    first.setReply(read.header, read.body);
    ctx.budget.charge(first.reply.size());
    return true;
}

std::size_t ReadPath::estimateWork(const codec::Request& read, StepContext& ctx) {
    constexpr std::size_t BaseCost = 512;
    const tree::Tree& tree = ctx.replication.tree();
    if (const auto* r = std::get_if<codec::GetDataRequest>(&read)) {
        const tree::Znode* node = tree.find(r->path);
        return BaseCost + (node ? node->data.size() : 0);
    }
    if (const auto* r = std::get_if<codec::GetChildrenRequest>(&read)) {
        std::size_t work = BaseCost + 2 * minWorkToList(tree, r->path);
        if (ctx.budget.exceedsReadWorkLimit(work)) return work;
        tree.forEachChild(r->path, [&](std::string_view name, const tree::Znode&) {
            ctx.budget.charge(childVisitCost(r->path));
            return !ctx.budget.exceedsReadWorkLimit(work += name.size());
        });
        return work;
    }
    const bool isUnbounded = ListingBuilder::canHandle(read) ||
                             isOneOf<codec::GetAclRequest, codec::SetWatchesRequest, codec::WhoAmIRequest>(read);
    return isUnbounded ? ctx.config.maxResponseBytes() : BaseCost;
}

bool ReadPath::wouldStallOtherClients(const codec::Request& read, std::size_t workBefore, const StepContext& ctx) {
    const auto* children = std::get_if<codec::GetChildrenRequest>(&read);
    const std::size_t next = children ? minWorkToList(ctx.replication.tree(), children->path) : 0;
    return ctx.budget.exceedsReadWorkLimit((workBefore + next) / 2) &&
           ctx.budget.exceedsReadWorkLimit((ctx.budget.usedWorkUnits() + next) / 16);
}

/// Serves a listing, which is a read such as getChildren whose cost grows with the tree. A listing is not time-sliced
/// if a later write from the connection is in flight (see ClientConnections::processQueue()). A traced listing is not
/// time-sliced either, because the invariant checkers need its content before the next transaction.
bool ReadPath::serveListing(ClientConnection& c, StepContext& ctx) {
    PendingRequest& first = c.queue.front();
    const tree::Tree& tree = ctx.replication.tree();
    const std::size_t maxWork = c.writesInFlight > 0 || first.isTraced ? SIZE_MAX : ctx.budget.maxReadWorkUnits();
    const bool mustWait = hasLongReads();
    ListingBuilder listing;
    // The cost is known in advance only for getChildren. For other requests, the connection's last long read serves as
    // the estimate.
    const auto* children = mustWait ? std::get_if<codec::GetChildrenRequest>(&first.frame.request) : nullptr;
    const std::size_t expected = children ? minWorkToList(tree, children->path) : c.lastLongReadWork;
    if (!children || expected <= maxWork) advanceListing(listing, c, tree, maxWork, ctx);
    if (!listing.isDone()) {
        ctx.connections.park(c);
        m_waiting.push(c.id, maxWork + expected);
        if (!mustWait) activateNext(std::move(listing), ctx);
        return false;
    }
    watchChildren(c, listing, ctx);
    first.error = listing.error();
    first.zxid = ctx.replication.servedZxid();
    first.reply = std::move(std::move(listing).takeFrame(first.frame.xid, first.zxid).front());
    if (first.isTraced && first.error == ErrorCode::Ok) {
        const auto body =
            codec::decodeReplyBody(std::string_view(first.reply).substr(codec::LengthPrefixBytes), first.frame.opcode);
        first.contentHash = codec::contentHash(first.frame.opcode, body.value());
    }
    return true;
}

void ReadPath::runLongReads(StepContext& ctx) {
    while (hasLongReads()) {
        const bool writesWait = ctx.replication.isPreparingProposal() || ctx.watches.hasPendingEvents() ||
                                ctx.replication.isPreparingCommit(ctx.budget);
        const std::size_t slice =
            writesWait && !isBlockingCommits() ? ctx.budget.sliceWorkUnits() : ctx.budget.maxReadWorkUnits();
        const std::size_t before = ctx.budget.usedWorkUnits();
        if (before >= slice) return;
        if (!m_active) {
            admitNext(slice - before, ctx);
        } else if (!m_active->listing.isDone()) {
            advanceListing(m_active->listing, ctx.connections.at(m_active->connection), m_active->view.tree,
                           slice - before, ctx);
        } else {
            sendChunk(ctx);
        }
        m_waiting.charge(ctx.budget.usedWorkUnits() - before);
    }
}

/// Sends the pending watch events of the first connection that is waiting for a long read, and then starts that read.
void ReadPath::admitNext(std::size_t maxWork, StepContext& ctx) {
    ClientConnection& c = ctx.connections.at(m_waiting.front());
    c.hasYielded = false;
    if (!ctx.watches.sendEventsFor(c.id, EventSendMode::Sliced, ctx)) return;
    c.hasYielded = true;
    ListingBuilder listing;
    advanceListing(listing, c, ctx.replication.tree(), maxWork, ctx);
    activateNext(std::move(listing), ctx);
}

/// Activates the first waiting long read. `listing` must have been started on the current tree, and the connection must
/// have received all watch events up to that state.
void ReadPath::activateNext(ListingBuilder&& listing, StepContext& ctx) {
    const ConnectionId id = m_waiting.pop();
    watchChildren(ctx.connections.at(id), listing, ctx);
    m_active = LongRead{id, {ctx.replication.tree(), ctx.replication.servedZxid()}, std::move(listing)};
}

/// Sends the next chunk of the active long read's reply. After the last chunk, sends the buffered watch events and
/// resumes the connection.
void ReadPath::sendChunk(StepContext& ctx) {
    LongRead& read = *m_active;
    const ConnectionId id = read.connection;
    ClientConnection& c = ctx.connections.at(id);
    PendingRequest& first = c.queue.front();
    if (read.chunks.empty()) {
        first.error = read.listing.error();
        first.zxid = read.view.zxid;
        read.chunks = std::move(read.listing).takeFrame(first.frame.xid, first.zxid);
    }
    std::string chunk = std::move(read.chunks.front());
    read.chunks.pop_front();
    ctx.budget.charge(chunk.size());
    if (!read.chunks.empty()) {
        first.sentReplyBytes += chunk.size();
        return ctx.out.push_back(ClientSend{id, std::move(chunk), false});
    }
    first.reply = std::move(chunk);
    c.lastLongReadWork = read.listing.workUnitsDone();
    std::string events = std::move(read.events);
    m_active.reset();
    ctx.connections.unpark(c);
    ctx.connections.replyToFirstRequest(c, ctx);
    if (!events.empty() && ctx.connections.find(id)) ctx.out.push_back(ClientSend{id, std::move(events), true});
}

void ReadPath::onDisconnected(const ClientConnection& c) {
    if (c.isParked) m_waiting.remove(c.id);
    if (m_active && m_active->connection == c.id) m_active.reset();
}

}  // namespace qs::replica
