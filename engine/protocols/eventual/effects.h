// Inputs, effects and on-disk state of an AP store server. Store::step appends the effects of an input to a list, and
// the driver executes them in order.
#pragma once

#include <variant>
#include <vector>

#include "engine/protocols/common/step.h"
#include "engine/protocols/eventual/messages.h"

namespace qs::eventual {

// --- Inputs --------------------------------------------------------------------------------------------------------

using protocols::ClientClosed;
using protocols::ClientOpened;
using protocols::ClientReceived;
using protocols::Persisted;
using protocols::TimerFired;
using Received = protocols::Received<Message>;
using Input = std::variant<Received, TimerFired, Persisted, ClientOpened, ClientReceived, ClientClosed>;

// --- Effects -------------------------------------------------------------------------------------------------------

using protocols::CancelTimer;
using protocols::ClientClose;
using protocols::ClientSend;
using protocols::Emit;
using protocols::SetTimer;
using Send = protocols::Send<Message>;

struct SaveVersions {
    VersionSet versionSet;
};
struct PurgeTombstones {
    Timestamp cutoff;
    bool isFullyReplicated = true;  ///< true if every server has the purged tombstones and all earlier versions
};
using DurableOp = std::variant<SaveVersions, PurgeTombstones>;
using Persist = protocols::Persist<DurableOp>;

using Effect = std::variant<Send, Persist, SetTimer, CancelTimer, Emit, ClientSend, ClientClose>;
using Effects = std::vector<Effect>;

/// Sends `message` once the disk write with the ID `afterPersistId` is durable, or at once if that ID is 0.
void sendMessage(NodeId to, Message message, Effects& out, std::uint64_t afterPersistId = 0);
void emitEvent(Effects& out, trace::Event event, Text text = {});

// --- Disk ----------------------------------------------------------------------------------------------------------

/// The server state that survives a crash.
struct Durable {
    Versions versions;
    /// Every server has received all versions up to this timestamp. If such a version arrives for a znode that has no
    /// local version, the znode must have been deleted, so the version is obsolete.
    Timestamp stableUpTo;
    Timestamp newestTimestamp;  ///< latest timestamp ever written to this disk
    /// Highest timestamp counter ever written to this disk, which may exceed the counter of the newest timestamp.
    std::uint32_t maxCounter = 0;
};
/// Applies an operation to `state` and returns the tombstones that it purged.
std::vector<tree::TxnPtr> apply(const DurableOp& op, Durable& state);

}  // namespace qs::eventual
