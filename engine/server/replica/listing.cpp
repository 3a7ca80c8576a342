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
    const std::size_t workWithoutOverflow = std::min(maxWork, SIZE_MAX - m_workDone);
    m_workLimit = m_workDone + workWithoutOverflow;

    if (const auto* children = std::get_if<codec::GetChildrenRequest>(&task.request)) {
        m_isDone = listChildren(task, *children);
    } else if (const auto* count = std::get_if<codec::GetAllChildrenNumberRequest>(&task.request)) {
        m_isDone = countDescendants(task, count->path);
    } else if (const auto* ephemerals = std::get_if<codec::GetEphemeralsRequest>(&task.request)) {
        m_isDone = listEphemerals(task, ephemerals->path);
    } else {
        m_isDone = readParts(task, std::get<codec::MultiReadRequest>(task.request));
    }

    // Each call fills its own chunk, so that no step has to copy or send the whole reply.
    if (!m_isDone) m_reply.startChunk();
}

bool ListingBuilder::listChildren(const ListingRequest& task, const codec::GetChildrenRequest& request) {
    const tree::Znode* znode = task.tree.find(request.path);
    if (!isResuming()) m_error = checkReadable(task, znode);
    if (m_error != ErrorCode::Ok) return true;

    const bool isComplete = writeChildNames(task, request.path, /*extraBytesPerName=*/0);
    if (!isComplete) return false;

    if (request.includesStat) m_reply.writeStat(tree::statOf(*znode));
    return true;
}

bool ListingBuilder::countDescendants(const ListingRequest& task, const std::string& path) {
    if (!isResuming()) m_error = checkReadable(task, task.tree.find(path));
    if (m_error != ErrorCode::Ok) return true;

    const auto chargeVisit = [this](std::string_view visited) {
        m_workDone += ZnodeVisitCost + visited.size();
        return hasTime();
    };
    tree::Tree::PartialDescendantCount counted = task.tree.countDescendants(path, m_next.value_or(""), chargeVisit);
    m_count += counted.znodeCount;
    m_next = std::move(counted.resumePath);

    const bool isComplete = m_next->empty();
    if (isComplete) m_reply.writeInt32(m_count);
    return isComplete;
}

/// Lists the session's ephemeral znodes whose path starts with `prefix`. They are adjacent, because paths are sorted.
bool ListingBuilder::listEphemerals(const ListingRequest& task, const std::string& prefix) {
    const std::string from = beginOrResumeNames(prefix);
    task.tree.forEachEphemeral(task.session, from, [&](const std::string& path) {
        if (!path.starts_with(prefix)) return false;
        return addName(task, path, /*extraBytes=*/0, ZnodeVisitCost);
    });
    return endNames();
}

// --- multiRead -----------------------------------------------------------------------------------------------------

bool ListingBuilder::readParts(const ListingRequest& task, const codec::MultiReadRequest& request) {
    for (; m_parts < request.parts.size(); ++m_parts) {
        if (!hasTime()) return false;

        const bool isPartComplete = readPart(task, request.parts[m_parts]);
        if (!isPartComplete) return false;

        const bool isTooLarge = m_error != ErrorCode::Ok;
        if (isTooLarge) return true;
    }

    m_reply.endMultiResults();
    return true;
}

/// Writes the result of one getData or getChildren in a multiRead.
bool ListingBuilder::readPart(const ListingRequest& task, const codec::MultiReadRequest::Part& request) {
    constexpr std::size_t ExtraBytesPerName = 64;  // Counted toward the size limit in addition to a name's length.
    const std::string& path = std::visit([](const auto& each) -> const std::string& { return each.path; }, request);

    // Only a list of children can have been interrupted.
    if (isResuming()) return writeChildNames(task, path, ExtraBytesPerName);

    m_workDone += ZnodeLookupCost + path.size();
    const tree::Znode* znode = task.tree.find(path);

    // The parts of a multiRead fail independently (zookeeper-protocol.md 2.4).
    const ErrorCode error = checkReadable(task, znode);
    if (error != ErrorCode::Ok) {
        codec::ReplyBody::Part result;
        result.error = error;
        result.failed = true;
        m_reply.writeMultiResult(result);
        return true;
    }

    if (std::holds_alternative<codec::GetChildrenRequest>(request)) {
        m_reply.beginChildrenResult();
        return writeChildNames(task, path, ExtraBytesPerName);
    }

    writeDataResult(task, *znode);
    return true;
}

void ListingBuilder::writeDataResult(const ListingRequest& task, const tree::Znode& znode) {
    if (!reserveBytes(task, znode.data.size())) return;
    m_workDone += znode.data.size();

    codec::ReplyBody::Part result;
    result.opcode = std::to_underlying(codec::Opcode::GetData);
    result.body.data = znode.data;
    result.body.stat = tree::statOf(znode);
    m_reply.writeMultiResult(result);
}

// --- Lists of names ------------------------------------------------------------------------------------------------

bool ListingBuilder::writeChildNames(const ListingRequest& task, const std::string& parent,
                                     std::size_t extraBytesPerName) {
    const auto addChild = [&](std::string_view name, const tree::Znode&) {
        return addName(task, name, extraBytesPerName, childVisitCost(parent));
    };

    const std::string from = beginOrResumeNames({});
    task.tree.forEachChild(parent, addChild, from);
    return endNames();
}

/// Returns the name at which the list continues. For a new list, that is `first`.
std::string ListingBuilder::beginOrResumeNames(const std::string& first) {
    if (!isResuming()) {
        m_reply.beginNameList();
        return first;
    }

    std::string next = std::move(*m_next);
    m_next.reset();
    return next;
}

/// Adds a name to the list. It counts with its length plus `extraBytes` toward the size limit, and with its length plus
/// `extraWork` toward the work. Returns false if the list must stop before this name.
bool ListingBuilder::addName(const ListingRequest& task, std::string_view name, std::size_t extraBytes,
                             std::size_t extraWork) {
    if (!hasTime()) {
        m_next = name;  // The next call of advance() resumes here.
        return false;
    }
    if (!reserveBytes(task, name.size() + extraBytes)) return false;

    m_reply.writeName(name);
    m_workDone += name.size() + extraWork;
    return true;
}

/// Finishes the list of names and returns true. Returns false if the list is incomplete and must be resumed in a later
/// time slice.
bool ListingBuilder::endNames() {
    const bool isInterrupted = m_next.has_value();
    if (isInterrupted) return false;

    m_reply.endNameList();
    return true;
}

/// Counts `bytes` toward the size of the reply. Returns false and fails the read if the reply becomes too large.
/// Without a limit, one multiRead could exhaust the server's memory (zookeeper-protocol.md 9.22).
bool ListingBuilder::reserveBytes(const ListingRequest& task, std::size_t bytes) {
    m_size += bytes;
    if (m_size > task.maxBytes) m_error = ErrorCode::MarshallingError;
    return m_error == ErrorCode::Ok;
}

}  // namespace qs::replica
