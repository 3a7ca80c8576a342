// Inputs and effects shared by all protocol state machines. A state machine is a value type whose step() consumes one
// input and appends the resulting effects to a list. The driver (the simulator or a server process) executes the
// effects in order. Each protocol adds its own messages, durable operations, inputs and effects.
#pragma once

#include <cstdint>
#include <string>

#include "engine/base/ids.h"
#include "engine/base/timer_kind.h"
#include "engine/base/virtual_time.h"
#include "engine/trace/record/emitted_event.h"

namespace qs::protocols {

// --- Inputs --------------------------------------------------------------------------------------------------------

/// A connection to another node was established. The driver numbers connections from 1 and never reuses a number.
struct ConnectionUp {
    NodeId peer;
    std::uint32_t connection = 0;
};
struct ConnectionDown {
    NodeId peer;
    std::uint32_t connection = 0;  ///< connection number, or 0 if the attempt to connect to `peer` failed
};
template <class Message>
struct Received {
    NodeId from;
    std::uint32_t connection = 0;  ///< connection number, or 0 for a connectionless message
    Message message;
};
struct TimerFired {
    TimerKind timer;
};
/// Reports that all disk writes up to and including `id` are durable.
struct Persisted {
    std::uint64_t id = 0;
};

struct ClientOpened {
    ConnectionId connection;
    bool isExternal = false;
    std::string address = "127.0.0.1";
    std::uint16_t port = 0;
    std::string name = {};  ///< That of a built-in client of the simulator, for the trace.
};
struct ClientReceived {
    ConnectionId connection;
    std::string bytes;  ///< empty if the client is alive but the driver is holding back its requests
};
struct ClientClosed {
    ConnectionId connection;
    Phrase reason = {};  ///< Why the driver has closed the connection. None if the client has.
};

// --- Effects -------------------------------------------------------------------------------------------------------

/// Sends a message. If `afterPersistId` is set, the message is held until the disk write with that ID is durable.
/// Messages without that ID overtake it. Otherwise, each connection is FIFO (see outbox.h).
template <class Message>
struct Send {
    NodeId to;
    std::uint32_t connection = 0;  ///< connection number, or 0 for a connectionless message
    std::uint64_t afterPersistId = 0;
    Message message;
};
/// A disk operation. IDs start at 1 in each process, and operations become durable in ID order.
template <class DurableOp>
struct Persist {
    std::uint64_t id = 0;
    DurableOp op;
};
/// Starts or restarts a timer. There is one timer of each kind.
struct SetTimer {
    TimerKind timer;
    VirtualTime delay;
};
struct CancelTimer {
    TimerKind timer;
};
/// Opens a connection to `peer`. The driver responds with ConnectionUp on success, or with a ConnectionDown whose
/// connection number is 0 on failure.
struct Dial {
    NodeId peer;
};
/// Closes the connection. If `connection` is 0, cancels the attempt to connect to `peer`.
struct CloseConnection {
    NodeId peer;
    std::uint32_t connection = 0;
};
struct Emit {
    trace::EmittedEvent event;
};

/// Sends bytes on a client connection, in effect order.
struct ClientSend {
    ConnectionId connection;
    std::string bytes;
    /// True for a watch event, which is sent even while the client's requests are held back.
    bool isWatchEvent = false;
};
/// Closes a client connection after flushing everything queued on it.
struct ClientClose {
    ConnectionId connection;
};

}  // namespace qs::protocols
