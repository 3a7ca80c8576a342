// Writes a replica's durable operations to the trace: TxnLogged when an append is submitted, and Persisted when an
// operation becomes durable. Used by both the simulated disk and the host's recorder.
#pragma once

#include <deque>

#include "engine/protocols/zab/core.h"
#include "engine/trace/record/durable_state_tracker.h"

namespace qs::zab {

class PersistTracer {
public:
    /// Records what a process found on disk at startup, where that differs from the durable state in the trace. For
    /// `damaged`, see trace::DurableStateTracker.
    void recordRecovery(NodeId node, const DurableState& found, bool damaged, trace::Journal& journal);
    /// Returns the transaction that will be last in the log once all submitted operations complete.
    trace::TxnRef lastSubmittedTxn() const { return m_lastSubmitted; }
    /// Queues the Persisted event that recordDurable() writes later. For an append, also writes TxnLogged at once.
    void recordSubmitted(NodeId node, const Persist& persist, trace::Journal& journal);
    /// Records that the operations up to and including `id` are durable. Events written next have the same cause as the
    /// last of these operations.
    void recordDurable(NodeId node, std::uint64_t id, trace::Journal& journal);
    /// Returns true if no operation is pending.
    bool isIdle() const { return m_waiting.empty(); }
    /// Switches to the journal `to` and copies the newest transactions from the tables `from`, because a leader may
    /// still truncate those transactions. If they are large, only those after `committed` are copied. No disk operation
    /// may be pending.
    void switchJournal(trace::Journal& to, const trace::Tables& from, Zxid committed);
    /// Switches to the journal `to`, whose history begins with the applied transaction `base`. Copies the later
    /// transactions from the tables `from`, and records the end of the log again. Operations may be pending.
    void restartAt(NodeId node, trace::TxnRef base, trace::Journal& to, const trace::Tables& from);
    /// Drops the pending operations after a crash.
    void discardPending() { m_waiting.clear(); }

private:
    struct PendingOp {
        std::uint64_t id = 0;
        trace::Persisted record;  ///< event to write; identifies the end of the log after the operation
        std::uint64_t cause = 0;
    };

    std::deque<PendingOp> m_waiting;
    trace::TxnRef m_lastSubmitted;
    trace::DurableStateTracker m_known;  ///< the durable state that the trace has shown so far
};

}  // namespace qs::zab
