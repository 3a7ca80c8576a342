// The durable state of every node, built from its Persisted records: the log, acceptedEpoch and currentEpoch. Ghost
// state for the checks; a crash does not change it. Source: verification.md 2, Dur.
#pragma once

#include <map>

#include "engine/invariants/txn_list.h"
#include "engine/trace/record/event_type_set.h"
#include "engine/trace/record/tables.h"

namespace qs::check {

class DurableLogs {
public:
    struct Log {
        TxnList txns;  ///< transactions in zxid order
        /// Number of transactions, from the start of `txns`, that form a history: each follows its predecessor in the
        /// log of the leader that proposed it. Transactions after a hole or a wrong predecessor are on disk, but do not
        /// count as a copy of a history.
        std::size_t validLength = 0;
        Epoch acceptedEpoch;
        Epoch currentEpoch;
    };

    /// A log as it was before a record changed it.
    struct PreviousState {
        std::size_t length = 0;  ///< number of transactions
        std::size_t validLength = 0;
        Epoch acceptedEpoch;
        Epoch currentEpoch;
        TxnList txns;  ///< the transactions, before a truncation or a snapshot only; else empty
    };

    static trace::EventTypeSet kinds() { return trace::EventTypeSet::of<trace::DiskLost, trace::Persisted>(); }
    /// Applies one record; returns true if it is one of kinds(). After a DiskLost the disk counts as empty. A second
    /// call with the same record changes nothing, so several checks may share the logs.
    bool observe(const trace::Record& record, const trace::Tables& tables);
    /// The log of `node`; empty if the node has written nothing.
    const Log& of(NodeId node) const;
    /// The log that the last record of kinds() changed, before that record.
    const PreviousState& before() const { return m_before; }
    bool holds(NodeId node, trace::TxnRef txn, const trace::Tables& tables) const;
    /// The transaction with that zxid among the first Log::sound ones of the node's log; 0: there is none.
    trace::TxnRef find(NodeId node, Zxid zxid, const trace::Tables& tables) const;

private:
    std::map<NodeId, Log> m_logs;
    PreviousState m_before;
    std::uint64_t m_seen = 0;  ///< seq of the last record of kinds()
};

}  // namespace qs::check
