// An event as emitted by a replica's state machine, with its text and transaction still stored by value. The driver
// interns both and fills in the remaining record fields.
#pragma once

#include <optional>

#include "engine/base/text.h"
#include "engine/trace/record/record.h"

namespace qs::trace {

/// On interning, `text` is stored in the TextRef field of `event` and `txn` in its TxnRef field, if the event has such
/// fields.
struct EmittedEvent {
    Event event;
    tree::TxnPtr txn = nullptr;
    std::optional<Text> text = {};  ///< Unset for most events, which keeps them cheap to move.
};

}  // namespace qs::trace
