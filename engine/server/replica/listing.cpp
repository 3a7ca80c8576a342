#include "engine/server/replica/listing.h"

#include <algorithm>
#include <utility>

#include "engine/base/overload.h"

namespace qs::replica {

using tree::ErrorCode;

namespace {

/// The cost of looking up a znode by path.
constexpr std::size_t ZnodeLookupCost = 4 * ZnodeVisitCost;

ErrorCode checkReadable(const ListingBuilder::ListingRequest& task, const tree::Znode* znode) {
    if (!znode) return ErrorCode::NoNode;
    return task.mayRead(znode->acl) ? ErrorCode::Ok : ErrorCode::NoAuth;
}

}  // namespace

bool ListingBuilder::canHandle(const codec::Request& request) {
    return isOneOf<codec::GetChildrenRequest, codec::GetAllChildrenNumberRequest, codec::GetEphemeralsRequest,
                   codec::MultiReadRequest>(request);
}

void ListingBuilder::advance(const ListingRequest& task, std::size_t maxWork) {
    m_workLimit = m_workDone + std::min(maxWork, SIZE_MAX - m_workDone);
    if (const auto* list = std::get_if<codec::GetChildrenRequest>(&task.request)) {
        m_isDone = children(task, *list);
    } else if (const auto* count = std::get_if<codec::GetAllChildrenNumberRequest>(&task.request)) {
        m_isDone = descendants(task, count->path);
    } else if (const auto* own = std::get_if<codec::GetEphemeralsRequest>(&task.request)) {
        m_isDone = ephemerals(task, own->path);
    } else {
        m_isDone = parts(task, std::get<codec::MultiReadRequest>(task.request));
    }
    if (!m_isDone) m_reply.startChunk();
}

bool ListingBuilder::children(const ListingRequest& task, const codec::GetChildrenRequest& request) {
    const tree::Znode* znode = task.tree.find(request.path);
    if (!m_next) m_error = checkReadable(task, znode);
    if (m_error != ErrorCode::Ok) return true;
    if (!names(task, request.path, 0)) return false;
    if (request.includesStat) m_reply.writeStat(tree::statOf(*znode));
    return true;
}

bool ListingBuilder::descendants(const ListingRequest& task, const std::string& path) {
    if (!m_next) m_error = checkReadable(task, task.tree.find(path));
    if (m_error != ErrorCode::Ok) return true;
    tree::Tree::PartialDescendantCount counted =
        task.tree.countDescendants(path, m_next.value_or(""), [this](std::string_view seen) {
            m_workDone += ZnodeVisitCost + seen.size();
            return hasTime();
        });
    m_count += counted.znodeCount;
    m_next = std::move(counted.resumePath);
    if (m_next->empty()) m_reply.writeInt32(m_count);
    return m_next->empty();
}

bool ListingBuilder::ephemerals(const ListingRequest& task, const std::string& prefix) {
    if (!m_next) m_reply.beginNameList();
    const std::string from = std::exchange(m_next, std::nullopt).value_or(prefix);
    task.tree.forEachEphemeral(task.session, from, [&](const std::string& path) {
        return path.starts_with(prefix) && add(task, path, 0, ZnodeVisitCost);
    });
    return endNames();
}

bool ListingBuilder::parts(const ListingRequest& task, const codec::MultiReadRequest& request) {
    for (; m_parts < request.parts.size(); ++m_parts) {
        if (!hasTime() || !part(task, request.parts[m_parts])) return false;
        if (m_error != ErrorCode::Ok) return true;
    }
    m_reply.endMultiResults();
    return true;
}

bool ListingBuilder::part(const ListingRequest& task, const codec::MultiReadRequest::Part& request) {
    constexpr std::size_t NameOverhead = 64;  // bytes counted per name in addition to its length
    const std::string& path = std::visit([](const auto& each) -> const std::string& { return each.path; }, request);
    if (m_next) return names(task, path, NameOverhead);
    m_workDone += ZnodeLookupCost + path.size();
    const tree::Znode* znode = task.tree.find(path);
    codec::ReplyBody::Part result;
    result.error = checkReadable(task, znode);
    result.failed = result.error != ErrorCode::Ok;
    if (!result.failed && std::holds_alternative<codec::GetChildrenRequest>(request)) {
        m_reply.beginChildrenResult();
        return names(task, path, NameOverhead);
    }
    if (!result.failed) {
        if (!fits(task, znode->data.size())) return true;
        m_workDone += znode->data.size();
        result.opcode = static_cast<std::int32_t>(codec::Opcode::GetData);
        result.body.data = znode->data;
        result.body.stat = tree::statOf(*znode);
    }
    m_reply.writeMultiResult(result);
    return true;
}

bool ListingBuilder::names(const ListingRequest& task, const std::string& parent, std::size_t extra) {
    if (!m_next) m_reply.beginNameList();
    const std::string from = std::exchange(m_next, std::nullopt).value_or("");
    task.tree.forEachChild(
        parent,
        [&](std::string_view name, const tree::Znode&) { return add(task, name, extra, childVisitCost(parent)); },
        from);
    return endNames();
}

/// Adds a name to the list. Charges the name's length, plus `extra` bytes and `work` work units. Returns false if the
/// size limit is exceeded or the work budget is used up. In the latter case, the next advance() call resumes with this
/// name.
bool ListingBuilder::add(const ListingRequest& task, std::string_view name, std::size_t extra, std::size_t work) {
    if (!hasTime()) m_next = name;
    if (m_next || !fits(task, name.size() + extra)) return false;
    m_reply.writeName(name);
    m_workDone += work + name.size();
    return true;
}

bool ListingBuilder::fits(const ListingRequest& task, std::size_t bytes) {
    m_size += bytes;
    if (m_size > task.maxBytes) m_error = ErrorCode::MarshallingError;
    return m_error == ErrorCode::Ok;
}

/// Finishes the list of names and returns true. Returns false if the list is incomplete and must be resumed in a later
/// time slice.
bool ListingBuilder::endNames() {
    if (!m_next) m_reply.endNameList();
    return !m_next;
}

}  // namespace qs::replica
