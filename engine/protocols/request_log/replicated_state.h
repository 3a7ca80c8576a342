// The state machine that a request log replicates: the znode tree, and what is needed to execute each request
// exactly once. Execution is a function of the state and the entry alone, so every replica computes the same
// transactions.
#pragma once

#include <map>

#include "engine/protocols/request_log/entry.h"

namespace qs::request_log {

/// A copy is cheap, and serves as a snapshot.
struct ReplicatedState {
    tree::Tree tree;
    /// The transaction of the last executed slot, a placeholder for it, or null if no slot has been executed.
    tree::TxnPtr lastTxn = nullptr;
    Term leader = {};  ///< The highest term whose Leads entry or direct request has been executed.
    std::map<NodeId, RequestId> lastRequests = {};        ///< The last request of each server that took effect.
    PersistentMap<SessionId, NodeId> sessionOwners = {};  ///< The server that opened or last resumed each session.
    /// The slot in which each session was last resumed. A server that did not know that slot cannot take the session.
    PersistentMap<SessionId, Slot> lastResumptions = {};

    /// Distinguishes the data of different ensembles. It is derived from the entry in slot 1, and 0 before that.
    std::uint64_t ensembleId = 0;

    /// The first slot that has not been executed.
    Slot firstOpenSlot() const { return tree.lastZxid().value + 1; }
    /// Returns the last request of `server` that took effect, or an ID with boot and number 0 if there is none.
    RequestId lastRequestOf(NodeId server) const;
};

struct Execution {
    /// Every slot yields a transaction. It is an empty multi if the slot is not a write.
    tree::TxnPtr txn;
    tree::ApplyOutcome outcome;
    /// False if the entry was skipped: a request that is a duplicate or out of order, a decision of a leader that has
    /// been replaced, or the deletion of a znode that is in use again.
    bool hasEffect = false;
    /// The entry is a ResumeSession that has left the session with another server.
    bool isResumptionOutdated = false;
};

/// Executes `entry` in the state's first open slot. The slot is used up even if the entry is skipped or its write
/// fails.
Execution execute(ReplicatedState& state, const Entry& entry);

/// Writes everything except the tree in Jute:
///
///   state = i64 last slot, i64 ensemble ID, i64 leader, vector of request IDs, vector of { i64 session, i32 server },
///           vector of { i64 session, i64 slot }
void writeStateWithoutTree(codec::JuteWriter& w, const ReplicatedState& state);
/// Reads the output of writeStateWithoutTree(). Sets an error in `r` if it is invalid. The caller must add the tree,
/// whose last zxid is that of `lastTxn`. Requires: nothing follows the state in `r`.
ReplicatedState readStateWithoutTree(codec::JuteReader& r);

}  // namespace qs::request_log
