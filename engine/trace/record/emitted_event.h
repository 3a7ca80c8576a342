// An event as emitted by a replica's state machine, with its text and transaction still stored by value. The driver
// interns both and fills in the remaining record fields.
#pragma once

#include <optional>

#include "engine/base/text.h"
#include "engine/trace/record/record.h"

namespace qs::trace {

/// When the event is recorded, `text` and `txn` are added to the trace tables. References to them are stored in the
/// TextRef and TxnRef fields of `event`, if it has such fields.
struct EmittedEvent {
    Event event;
    tree::TxnPtr txn = nullptr;
    /// The event's text. Most events have none, so using an optional keeps them cheap to move.
    std::optional<Text> text = {};
};

}  // namespace qs::trace
