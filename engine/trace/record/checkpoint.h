// A checkpoint replaces the beginning of a trace. A consumer that applies the checkpoint and then the later records
// reaches the same state as one that applies the whole trace.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "engine/trace/record/diverged_trees.h"
#include "engine/trace/record/log_position.h"

namespace qs::trace {

/// The state of a built-in client that no single record contains.
struct ClientProgress {
    std::uint64_t requestCount = 0;  ///< The number of commands that have made the client send a request.
    SessionId session;               ///< The session of its last request, or null if it is unknown.
};

struct Checkpoint {
    std::uint64_t lastSeq = 0;  ///< The last record that the checkpoint replaces, or 0 at the start of a trace.
    VirtualTime time;           ///< No later record is older than this.
    /// The replaced records that still matter, in their original order and with their original sequence numbers. They
    /// describe roles, faults, connections, watches, pending requests, open proposals and messages in flight.
    std::vector<Record> retained;
    /// The position of each replica. It overrides the position that follows from `retained`.
    std::map<NodeId, LogPosition> logs;
    std::map<std::string, ClientProgress> clients;  ///< The built-in clients, by name.
    DivergedTrees::Replicas divergedTrees = {};     ///< Empty unless a tree has diverged.

    /// Returns the newest transaction that any replica has committed, or an empty reference if there is none.
    /// `tables` is a Tables or a SegmentTables.
    TxnRef lastCommittedTxn(const auto& tables) const {
        TxnRef newest;
        for (const auto& [node, log] : logs)
            if (tables.zxid(log.lastCommittedTxn) > tables.zxid(newest)) newest = log.lastCommittedTxn;
        return newest;
    }
};

}  // namespace qs::trace
