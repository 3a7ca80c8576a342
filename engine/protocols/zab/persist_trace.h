// Writes the durable operations of one replica to the trace: TxnLogged when an append is ordered, Persisted when an
// operation is durable. The simulated disk and the host's recorder both use it.
#pragma once

#include <deque>

#include "engine/protocols/zab/core.h"
#include "engine/trace/record/durable_state_tracker.h"

namespace qs::zab {

class PersistTrace {
public:
    /// Records what a process found on its disk at start, as far as it differs from what the trace knew to be durable.
    /// `damaged`: see trace::DurableStateTracker::learn.
    void recordRecovery(NodeId node, const DurableState& found, bool damaged, trace::Journal& journal);
    /// The last transaction of the log once all operations ordered so far are done.
    trace::TxnRef lastSubmitted() const { return m_lastSubmitted; }
    void recordSubmitted(NodeId node, const Persist& persist, trace::Journal& journal);
    /// Records that the operations up to and including `id` are durable. Events written next have the same cause as the
    /// last of these operations.
    void recordDurable(NodeId node, std::uint64_t id, trace::Journal& journal);
    /// Whether no operation waits to become durable.
    bool idle() const { return m_waiting.empty(); }
    /// Continues in the journal `to`, and copies the newest transactions there from `from`: as many as a leader may
    /// still truncate. Long ones end the copy at `committed`. Requires: idle().
    void moveTo(trace::Journal& to, const trace::Tables& from, Zxid committed);
    /// Drops the waiting operations, which a crash has kept from becoming durable.
    void discardPending() { m_waiting.clear(); }

private:
    struct PendingOp {
        std::uint64_t id = 0;
        trace::Persisted record;  ///< event to write; names the end of the log after the operation
        std::uint64_t cause = 0;
    };

    std::deque<PendingOp> m_waiting;
    trace::TxnRef m_lastSubmitted;
    trace::DurableStateTracker m_known;
};

}  // namespace qs::zab
