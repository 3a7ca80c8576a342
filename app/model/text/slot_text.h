// The captions of Multi-Paxos, and the text for the entries and messages of any request log.
#pragma once

#include <optional>

#include "app/model/text/caption_text.h"

namespace qs::model {

/// Returns the text of a caption that has its own text in Multi-Paxos, or nullopt if the common text applies. Requires:
/// the ensemble runs Multi-Paxos.
std::optional<CaptionText> slotCaptionText(const Caption& caption, const TraceIndex& index);

/// Returns a few characters that identify a log entry, such as "/a=1", "no-op" or "new session".
QString slotEntrySummary(trace::TextRef label, const trace::Tables& tables);
/// Describes a message without naming its kind, such as "slot 5 in 1.3: /a=1". May be empty.
QString slotMessageDetail(MessageKind kind, const trace::SentSlot& content, const trace::Tables& tables);

}  // namespace qs::model
