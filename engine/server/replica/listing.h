// The answer to a read whose work grows with the tree: getChildren, getAllChildrenNumber, getEphemerals or multiRead.
// It is made a little at a time. Source: ZooKeeper 3.8.6 FinalRequestProcessor, which makes it at once and has no limit
// for its length.
#pragma once

#include <functional>
#include <optional>

#include "engine/zookeeper/codec/reply_writer.h"

namespace qs::node {

/// Work for looking at one znode, in the unit of ReplicaConfig::turn.
inline constexpr std::size_t ZnodeVisitCost = 64;
/// The same for a child of this znode, whose path is compared for each one.
inline std::size_t childVisitCost(std::string_view parent) {
    return ZnodeVisitCost + parent.size() / 8;
}

class Listing {
public:
    /// The read and its circumstances. They must be the same in each call of advance().
    struct Task {
        const codec::Request& request;  ///< Requires: answers(request)
        const tree::Tree& tree;
        SessionId session;
        std::function<bool(const tree::AclList&)> mayRead;
        std::size_t maxBytes = 0;  ///< see ReplicaConfig::maxResponseBytes()
    };

    static bool handles(const codec::Request& request);

    /// Goes on until the answer is complete, or about `most` more work is done. Requires: !isDone().
    void advance(const Task& task, std::size_t maxWork);
    /// The work so far, in the unit of ReplicaConfig::turn.
    std::size_t work() const { return m_workDone; }
    bool isDone() const { return m_isDone; }
    /// NoNode, NoAuth, or MarshallingError for an answer that is too long; Ok: none so far. A part of a multiRead that
    /// fails is no error.
    tree::ErrorCode error() const { return m_error; }
    /// The frame of the reply, in one piece for each call of advance() at most. Requires: isDone().
    std::list<std::string> frame(std::int32_t xid, Zxid zxid) && {
        return std::move(m_reply).frame({xid, zxid, m_error});
    }

private:
    // These functions return whether they have come to the end, which may be an error.
    bool children(const Task& task, const codec::GetChildrenRequest& request);
    bool descendants(const Task& task, const std::string& path);
    bool ephemerals(const Task& task, const std::string& prefix);
    bool parts(const Task& task, const codec::MultiReadRequest& request);
    bool part(const Task& task, const codec::MultiReadRequest::Part& request);
    bool names(const Task& task, const std::string& parent, std::size_t extra);

    bool add(const Task& task, std::string_view name, std::size_t extra, std::size_t work);
    bool fits(const Task& task, std::size_t bytes);
    bool endNames();
    bool hasTime() const { return m_workDone < m_workLimit; }

    codec::ReplyWriter m_reply;
    tree::ErrorCode m_error = tree::ErrorCode::Ok;
    bool m_isDone = false;
    std::optional<std::string> m_next;  ///< name or path with which an unfinished list or count goes on
    std::size_t m_parts = 0;            ///< multiRead: number of parts that are complete
    std::int32_t m_count = 0;           ///< getAllChildrenNumber: znodes so far
    std::size_t m_size = 0;       ///< bytes of data and names so far. Invariant: above Task::longest only with an error
    std::size_t m_workDone = 0;   ///< see work()
    std::size_t m_workLimit = 0;  ///< limit for m_workDone in the present call of advance()
};

}  // namespace qs::node
