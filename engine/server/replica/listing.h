// Incrementally builds the response to a read whose cost grows with the tree: getChildren, getAllChildrenNumber,
// getEphemerals or multiRead. Source: ZooKeeper 3.8.6 FinalRequestProcessor, which builds it in one step and does not
// limit its size.
#pragma once

#include <functional>
#include <optional>

#include "engine/zookeeper/codec/reply_writer.h"

namespace qs::replica {

/// The cost of visiting one znode, in work units (see WorkBudget).
inline constexpr std::size_t ZnodeVisitCost = 64;
/// Returns the cost of visiting a child of `parent`, whose path is compared for each child.
inline std::size_t childVisitCost(std::string_view parent) {
    return ZnodeVisitCost + parent.size() / 8;
}

class ListingBuilder {
public:
    /// The read and its context, which must be the same in every call to advance().
    struct ListingRequest {
        const codec::Request& request;  ///< must be a request that this class can handle
        const tree::Tree& tree;
        SessionId session;
        std::function<bool(const tree::AclList&)> mayRead;
        std::size_t maxBytes = 0;  ///< see ReplicaConfig::maxResponseBytes()
    };

    static bool canHandle(const codec::Request& request);

    /// Continues until the response is complete or about `maxWork` units are spent. isDone() must be false.
    void advance(const ListingRequest& task, std::size_t maxWork);
    /// Returns the work done so far, in work units.
    std::size_t workUnitsDone() const { return m_workDone; }
    bool isDone() const { return m_isDone; }
    /// Returns NoNode, NoAuth, MarshallingError if the response is too large, or Ok. A failed part of a multiRead does
    /// not count as an error.
    tree::ErrorCode error() const { return m_error; }
    /// Returns the reply frame, split into at most one chunk per advance() call. isDone() must be true.
    std::list<std::string> takeFrame(std::int32_t xid, Zxid zxid) && {
        return std::move(m_reply).takeFrame({xid, zxid, m_error});
    }

private:
    // These functions return true when they have finished, possibly with an error.
    bool listChildren(const ListingRequest& task, const codec::GetChildrenRequest& request);
    bool countDescendants(const ListingRequest& task, const std::string& path);
    bool listEphemerals(const ListingRequest& task, const std::string& prefix);
    bool readParts(const ListingRequest& task, const codec::MultiReadRequest& request);
    bool readPart(const ListingRequest& task, const codec::MultiReadRequest::Part& request);
    bool writeChildNames(const ListingRequest& task, const std::string& parent, std::size_t extraBytesPerName);

    void writeDataResult(const ListingRequest& task, const tree::Znode& znode);
    std::string beginOrResumeNames(const std::string& first);
    bool addName(const ListingRequest& task, std::string_view name, std::size_t extraBytes, std::size_t extraWork);
    bool endNames();
    bool reserveBytes(const ListingRequest& task, std::size_t bytes);
    bool isResuming() const { return m_next.has_value(); }
    bool hasTime() const { return m_workDone < m_workLimit; }

    codec::ReplyWriter m_reply;
    tree::ErrorCode m_error = tree::ErrorCode::Ok;
    bool m_isDone = false;
    std::optional<std::string> m_next;  ///< name or path at which an unfinished list or count resumes
    std::size_t m_parts = 0;            ///< completed parts of a multiRead
    std::int32_t m_count = 0;           ///< znodes counted for getAllChildrenNumber
    /// Bytes of data and names so far; exceeds the response size limit only after an error.
    std::size_t m_size = 0;
    std::size_t m_workDone = 0;
    std::size_t m_workLimit = 0;  ///< limit on m_workDone for the current advance() call
};

}  // namespace qs::replica
