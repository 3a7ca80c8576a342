// Ghost state: each node's durable log, acceptedEpoch and currentEpoch, built from its Persisted records. A crash does
// not change it. Source: verification.md 2, Dur.
#pragma once

#include <map>

#include "engine/invariants/txn_list.h"
#include "engine/trace/record/event_type_set.h"
#include "engine/trace/record/tables.h"

namespace qs::invariants {

class DurableLogs {
public:
    struct Log {
        TxnList txns;  ///< transactions in zxid order
        /// Length of the prefix of `txns` that forms a valid history, in which each transaction follows its predecessor
        /// in the proposing leader's log. Transactions after a gap or a wrong predecessor are on disk but do not count
        /// as replicated.
        std::size_t validLength = 0;
        Epoch acceptedEpoch;
        Epoch currentEpoch;
    };

    /// A log's state before a record changed it.
    struct PreviousState {
        std::size_t length = 0;  ///< number of transactions
        std::size_t validLength = 0;
        Epoch acceptedEpoch;
        Epoch currentEpoch;
        TxnList txns;  ///< set only before a truncation or a snapshot
    };

    static trace::EventTypeSet eventTypes() { return trace::EventTypeSet::of<trace::DiskLost, trace::Persisted>(); }
    /// Applies one record, and returns true if its type is in eventTypes(). After DiskLost, the disk counts as empty.
    /// Repeated calls with the same record change nothing, so several checkers can share the logs.
    bool observe(const trace::Record& record, const trace::Tables& tables);
    /// Returns the node's log, which is empty if the node has written nothing.
    const Log& logOf(NodeId node) const;
    /// Returns the state of the most recently changed log before that change.
    const PreviousState& previousState() const { return m_before; }
    bool contains(NodeId node, trace::TxnRef txn, const trace::Tables& tables) const;
    /// Returns the transaction with this zxid in the valid prefix of the node's log, or a null reference.
    trace::TxnRef find(NodeId node, Zxid zxid, const trace::Tables& tables) const;

private:
    std::map<NodeId, Log> m_logs;
    PreviousState m_before;
    std::uint64_t m_seen = 0;  ///< sequence number of the last relevant record
};

}  // namespace qs::invariants
