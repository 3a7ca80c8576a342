// The look of roles and messages, which is the same in every view. Families of messages share a shape and a colour.
#pragma once

#include "app/ui/style/theme.h"
#include "engine/trace/record/record.h"

namespace qs::app {

/// Families of messages that look alike.
enum class MessageShape { Vote, Sync, Proposal, Ack, Commit, Request, Heartbeat };
inline constexpr std::size_t MessageShapeCount = 7;
MessageShape shapeOf(MessageKind kind);
QColor colorOf(MessageShape shape, const Theme& theme);
QColor colorOf(trace::Role role, const Theme& theme);

}  // namespace qs::app
