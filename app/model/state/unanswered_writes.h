// The writes of clients that no replica has answered yet. A client that loses its connection does not learn their
// outcome. When a connection ends or a replica is killed, its writes are removed.
#pragma once

#include <map>
#include <optional>

#include "engine/trace/record/record.h"

namespace qs::app {

class UnansweredWrites {
public:
    struct Write {
        NodeId node;  ///< the replica that has to answer
        VirtualTime calledAt;
    };
    /// Takes in the next record. Returns the write that the record answers; none: it answers no write.
    std::optional<Write> fold(const trace::Record& r);

    /// Number of unanswered writes of a connection, or at a replica.
    int of(ConnectionId connection) const;
    int at(NodeId node) const;

private:
    std::map<std::pair<ConnectionId, std::int32_t>, Write> m_writes;  ///< the unanswered writes, by connection and xid
};

}  // namespace qs::app
