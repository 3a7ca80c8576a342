// The frames that carry Multi-Paxos messages. wire.cpp lists their types, and request_log/wire.h specifies the stream.
#pragma once

#include "engine/protocols/multipaxos/messages.h"
#include "engine/protocols/request_log/wire.h"

namespace qs::multipaxos {

/// Requires: the message is not a Snapshot.
std::string encodeFrame(const Message& message);
/// Fails if the frame is not a valid message of its sender.
Result<Message> decodeMessage(const MessageFrame& frame);

}  // namespace qs::multipaxos
