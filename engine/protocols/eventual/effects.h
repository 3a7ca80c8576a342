// Inputs and effects of a server of the AP store, and its state on disk. Store::step appends the effects of an input to
// one list, in the order of their emission; the driver carries them out.
#pragma once

#include <variant>
#include <vector>

#include "engine/protocols/common/step.h"
#include "engine/protocols/eventual/messages.h"

namespace qs::eventual {

// --- Inputs --------------------------------------------------------------------------------------------------------

using machine::ClientClosed;
using machine::ClientOpened;
using machine::ClientReceived;
using machine::Persisted;
using machine::TimerFired;
using Received = machine::Received<Message>;
using Input = std::variant<Received, TimerFired, Persisted, ClientOpened, ClientReceived, ClientClosed>;

// --- Effects -------------------------------------------------------------------------------------------------------

using machine::CancelTimer;
using machine::ClientClose;
using machine::ClientSend;
using machine::Emit;
using machine::SetTimer;
using Send = machine::Send<Message>;

struct SaveVersions {
    VersionSet versionSet;
};
struct PurgeTombstones {
    Timestamp upTo;
    bool fullyReplicated = true;  ///< every server has these deletions, and all versions before them
};
using DurableOp = std::variant<SaveVersions, PurgeTombstones>;
using Persist = machine::Persist<DurableOp>;

using Effect = std::variant<Send, Persist, SetTimer, CancelTimer, Emit, ClientSend, ClientClose>;
using Effects = std::vector<Effect>;

// --- Disk ----------------------------------------------------------------------------------------------------------

/// State of a server that survives a crash.
struct Durable {
    Versions versions;
    /// Every server has all versions up to this stamp. So a znode without a version here was deleted, and an older
    /// version of it that still arrives is out of date.
    Timestamp stableUpTo;
    Timestamp newest;  ///< latest stamp that was ever on this disk
    std::uint32_t counter =
        0;  ///< greatest counter in a stamp that was ever on this disk, which need not be the latest
};
/// Applies one more operation. Returns the deletions that it forgets.
std::vector<tree::TxnPtr> apply(const DurableOp& op, Durable& state);

}  // namespace qs::eventual
