// Inputs and effects that every protocol machine shares, whatever its protocol. A machine is a value: its step() takes
// one input and appends effects to a list, in the order of their emission. The driver (sim/ or host/) carries them out.
// A protocol adds the types of its messages and of its durable operations, and inputs and effects of its own.
#pragma once

#include <cstdint>
#include <string>

#include "engine/base/ids.h"
#include "engine/base/timer_kind.h"
#include "engine/base/virtual_time.h"
#include "engine/trace/record/emitted_event.h"

namespace qs::machine {

// --- Inputs --------------------------------------------------------------------------------------------------------

/// A connection to another node is open. The driver numbers connections from 1 and never uses a number twice.
struct ConnectionUp {
    NodeId peer;
    std::uint32_t connection = 0;
};
struct ConnectionDown {
    NodeId peer;
    std::uint32_t connection = 0;  ///< number of the connection; 0: the dial to `peer` failed
};
template <class Message>
struct Received {
    NodeId from;
    std::uint32_t connection = 0;  ///< number of the connection; 0: the message came on none
    Message message;
};
struct TimerFired {
    TimerKind timer;
};
/// Every persist up to and including `id` is durable.
struct Persisted {
    std::uint64_t id = 0;
};

struct ClientOpened {
    ConnectionId connection;
    bool external = false;
    std::string address = "127.0.0.1";
    std::uint16_t port = 0;
};
struct ClientReceived {
    ConnectionId connection;
    std::string bytes;  ///< empty: the client lives, but its requests wait in the driver
};
struct ClientClosed {
    ConnectionId connection;
};

// --- Effects -------------------------------------------------------------------------------------------------------

/// Messages of one connection leave in order. A message with `afterPersist` waits until that persist is durable, and
/// the messages behind it wait too (outbox.h).
template <class Message>
struct Send {
    NodeId to;
    std::uint32_t connection = 0;  ///< number of the connection; 0: the message needs none
    std::uint64_t afterPersist = 0;
    Message message;
};
/// An operation for the disk. Ids count 1, 2, 3 ... from the start of the process; operations become durable in that
/// order.
template <class DurableOp>
struct Persist {
    std::uint64_t id = 0;
    DurableOp op;
};
/// Arms or re-arms the one timer of that kind.
struct SetTimer {
    TimerKind timer;
    VirtualTime delay;
};
struct CancelTimer {
    TimerKind timer;
};
/// Opens a connection to `peer`; answered by ConnectionUp, or ConnectionDown with connection 0.
struct Dial {
    NodeId peer;
};
/// Closes the connection, or abandons the dial to `peer` when connection is 0.
struct CloseConnection {
    NodeId peer;
    std::uint32_t connection = 0;
};
struct Emit {
    trace::EmittedEvent event;
};

/// Bytes for a client connection, to be sent in the order of these effects.
struct ClientSend {
    ConnectionId connection;
    std::string bytes;
    bool isEvent = false;  ///< the bytes are a watch event, which comes whether or not the client's requests wait
};
/// Closes a client connection once everything sent on it before has left.
struct ClientClose {
    ConnectionId connection;
};

}  // namespace qs::machine
