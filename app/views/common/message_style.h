// Colors and shapes of roles and messages, shared by all views. Messages in the same category have the same shape and
// color.
#pragma once

#include "app/ui/style/theme.h"
#include "engine/trace/record/record.h"

namespace qs::app {

/// Message categories. All messages in a category are drawn the same way.
enum class MessageCategory { Vote, Sync, Proposal, Ack, Commit, Request, Heartbeat };
inline constexpr std::size_t MessageCategoryCount = 7;
MessageCategory messageCategoryOf(MessageKind kind);
QColor colorOf(MessageCategory shape, const Theme& theme);
QColor colorOf(trace::Role role, const Theme& theme);

}  // namespace qs::app
