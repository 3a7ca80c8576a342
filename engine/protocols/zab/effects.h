// Inputs and effects of a ZAB peer. Peer::step appends the effects of an input to one list, in the order of their
// emission. The driver (sim/ or host/) carries out those of engine/protocols/common. The replica (node/) handles the
// upcalls, but passes RestartReplica and EnsembleChanged on to the driver.
#pragma once

#include <cstdint>
#include <variant>
#include <vector>

#include "engine/protocols/common/step.h"
#include "engine/protocols/zab/messages.h"

namespace qs::zab {

// --- Inputs --------------------------------------------------------------------------------------------------------

using machine::ConnectionDown;
using machine::ConnectionUp;
using machine::Persisted;
using machine::TimerFired;
/// Notifications come on no connection.
using Received = machine::Received<PeerMessage>;
/// The peer's election port refuses connections or does not answer, so an election need not wait for its vote. Only
/// host/ reports this. In the simulator an election waits for finalizeWait, unless all voters agree.
struct Unreachable {
    NodeId peer;
};
/// Asks the leader to broadcast `txn`. Requires: Peer::proposes(), and the zxid is Leader::nextZxid().
struct Propose {
    tree::TxnPtr txn;
};
/// A REQUEST, PING, REVALIDATE or SYNC from the replica to its leader or, if it leads, to one learner. Dropped if there
/// is no connection, or if the learner is not synchronised.
struct SendPacket {
    NodeId to;
    QuorumPacket packet;
};
using Input =
    std::variant<ConnectionUp, ConnectionDown, Unreachable, Received, TimerFired, Persisted, Propose, SendPacket>;

// --- Effects for the driver ----------------------------------------------------------------------------------------

using machine::CancelTimer;
using machine::CloseConnection;
using machine::Dial;
using machine::Emit;
using machine::SetTimer;
using Send = machine::Send<PeerMessage>;

struct AppendTxn {
    tree::TxnPtr txn;
};
struct TruncateLog {
    Zxid zxid;  ///< last transaction to keep
};
/// Replaces the snapshot and the log on disk.
struct SaveSnapshot {
    SnapshotPtr snapshot;
    bool hasDiverged =
        false;  ///< the disk held other data than the leader (history_match.h): a server keeps a copy of its files
};
struct SaveAcceptedEpoch {
    Epoch epoch;
};
struct SaveCurrentEpoch {
    Epoch epoch;
};
struct SaveEnsembleId {
    EnsembleId id;
};
using DurableOp =
    std::variant<AppendTxn, TruncateLog, SaveSnapshot, SaveAcceptedEpoch, SaveCurrentEpoch, SaveEnsembleId>;
using Persist = machine::Persist<DurableOp>;

// --- Upcalls to the replica ----------------------------------------------------------------------------------------

/// `txn` was applied to the tree while serving. `state` is the tree right after it: one step may deliver several
/// transactions, and the replica answers clients from the state right after the transaction that it is handling.
struct Delivered {
    tree::TxnPtr txn;
    tree::Outcome outcome;
    tree::Tree state;
};
/// Clients may be served from now on.
struct ServiceUp {
    bool leading = false;
};
/// Client connections must be closed.
struct ServiceDown {};
/// The driver must restart the replica with another history from its disk.
struct RestartReplica {
    enum class Source : std::uint8_t {
        /// The leader asks for a truncation below the part of the history that is in memory; the disk holds the earlier
        /// part (storage::Keep). Never emitted if the driver always reads the whole history.
        WholeHistory,
        /// The ensemble has gone on without what this server wrote alone: the server must start with the history that
        /// it had before. Only emitted if DurableState::preStandaloneEnd is set.
        PreStandaloneHistory,
    };
    Source source{};
};
/// The configuration in force or the proposed one has changed. The driver adapts its connections and saves both in
/// files (engine/server/files/ensemble_files.h). Only emitted with Config::reconfigEnabled.
struct EnsembleChanged {
    EnsemblePtr active;
    EnsemblePtr proposed;  ///< null: there is no proposed configuration
};
/// A packet for the replica: REQUEST and REVALIDATE at the leader, PING everywhere, SYNC and REVALIDATE at a learner.
struct PacketForReplica {
    NodeId from;
    QuorumPacket packet;
};

using Effect = std::variant<Send, Persist, SetTimer, CancelTimer, Dial, CloseConnection, Emit, Delivered, ServiceUp,
                            ServiceDown, RestartReplica, EnsembleChanged, PacketForReplica>;
using Effects = std::vector<Effect>;

inline void emitEvent(Effects& out, trace::Event event, tree::TxnPtr txn = nullptr, std::optional<Text> text = {}) {
    out.push_back(Emit{{event, std::move(txn), std::move(text)}});
}

/// Records in the trace that the peer refuses `message`, and why. Check Z-21 (engine/invariants/message_legality.cpp)
/// expects this record of every refusal.
void reject(NodeId from, const PeerMessage& message, trace::RejectReason reason, Effects& out);

}  // namespace qs::zab
