// Inputs, effects and on-disk state of an AP store server. Store::step appends the effects of an input to a list, and
// the driver executes them in order.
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
    bool fullyReplicated = true;  ///< true if every server has these tombstones and all earlier versions
};
using DurableOp = std::variant<SaveVersions, PurgeTombstones>;
using Persist = machine::Persist<DurableOp>;

using Effect = std::variant<Send, Persist, SetTimer, CancelTimer, Emit, ClientSend, ClientClose>;
using Effects = std::vector<Effect>;

// --- Disk ----------------------------------------------------------------------------------------------------------

/// The server state that survives a crash.
struct Durable {
    Versions versions;
    /// Every server has all versions up to this timestamp. If a version this old arrives for a znode that has no local
    /// version, the znode was deleted and the version is obsolete.
    Timestamp stableUpTo;
    Timestamp newest;  ///< latest timestamp ever written to this disk
    std::uint32_t counter =
        0;  ///< highest timestamp counter ever written to this disk; not necessarily that of `newest`
};
/// Applies an operation to `state` and returns the tombstones that it purged.
std::vector<tree::TxnPtr> apply(const DurableOp& op, Durable& state);

}  // namespace qs::eventual
