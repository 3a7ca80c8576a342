// The persistent state of figure 2, and the inputs and effects of a Raft peer.
#pragma once

#include "engine/protocols/raft/messages.h"

namespace qs::raft {

struct DurableState;

struct SaveVote {
    Term currentTerm = 0;
    NodeId votedFor;
    std::uint32_t boot = 0;  ///< See RequestId::boot.
    auto operator<=>(const SaveVote&) const = default;
};

/// Also removes the entry that the log has at this index, and all that follow it.
struct SaveEntry {
    Index index = 0;
    Term prevTerm = 0;
    /// Raft does not need this on disk. It lets recovery apply most of a long log instead of keeping it in memory.
    Index commitIndex = 0;
    EntryPtr entry;
};

using SaveSnapshot = ReplaceState<DurableState>;
using DurableOp = std::variant<SaveVote, SaveEntry, SaveSnapshot>;

struct DurableState {
    ReplicatedState snapshot;
    SaveVote vote = {};
    Log log = {};  ///< It continues the snapshot.

    Index lastSlot() const { return log.lastIndex(); }
    /// Replays one disk write. An outdated vote is ignored. An entry that does not continue the log still removes those
    /// from its index on, but is not appended.
    void apply(const DurableOp& op);
    /// Replaces the snapshot with a later one, and drops the entries that it covers.
    void compact(const ReplicatedState& later);
    /// Returns the operations that restore everything except the snapshot.
    std::vector<DurableOp> operations() const;
    /// Returns those of operations() that `earlier` does not include. The simulator uses this to find the writes that
    /// survived a crash without having been reported as durable.
    std::vector<DurableOp> operationsSince(const DurableState& earlier) const;
    /// Whether the term, the vote, the boot number or the end of the log is behind that of `earlier`.
    bool hasLost(const DurableState& earlier) const;
};

/// Returns the entry that the operation saves, or null if there is none.
const Entry* entryOf(const DurableOp& op);
/// Returns the event that reports the operation as durable, or nullopt if it is not traced.
std::optional<trace::EmittedEvent> describeDurable(const DurableOp& op);

using Persist = protocols::Persist<DurableOp>;
using Received = protocols::Received<Message>;
using Input = InputOf<Message>;
using Step = StepOf<Message, DurableOp>;

}  // namespace qs::raft
