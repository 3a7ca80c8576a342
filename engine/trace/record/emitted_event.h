// An event as the state machine of a replica emits it: its text and its transaction are still values. The driver
// interns both and adds the other fields of the record.
#pragma once

#include <optional>

#include "engine/base/text.h"
#include "engine/trace/record/record.h"

namespace qs::trace {

/// `text` becomes the TextRef field of `event`, and `txn` its TxnRef field, if it has such fields.
struct EmittedEvent {
    Event event;
    tree::TxnPtr txn = nullptr;
    std::optional<Text> text = {};  ///< none for most events, which are then cheap to move
};

}  // namespace qs::trace
