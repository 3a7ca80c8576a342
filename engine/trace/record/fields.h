// Generic access to the fields of an event, through the QS_FIELDS lists (field_list.h).
#pragma once

#include <functional>

#include "engine/trace/record/emitted_event.h"
#include "engine/trace/record/tables.h"

namespace qs::trace {

/// Calls visit("name", field) for each field of the event, in stream order. The visitor may modify the fields. For a
/// MessageSent, the nested fields of `content` are visited individually. They follow `kind`, which determines the type
/// of `content`.
template <class Visit>
void visitFields(Event& event, Visit&& visit) {
    const auto visitMessage = [&](MessageSent& message) {
        auto flatten = overload{
            [&](const char*, decltype(message.content)& content) {
                ensureContentMatchesKind(message);
                std::visit([&](auto& each) { fields(visit, each); }, content);
            },
            [&](const char* name, auto& field) { visit(name, field); },
        };
        fields(flatten, message);
    };
    std::visit(overload{visitMessage, [&](auto& other) { fields(visit, other); }}, event);
}

/// Calls `onText` or `onTxn` for each field that refers to a table, in stream order. Prefer this to visitFields(),
/// which is compiled again for all event types at each use.
void forEachReference(Event& event, const std::function<void(TextRef&)>& onText,
                      const std::function<void(TxnRef&)>& onTxn);

/// Returns the event with `emitted.text` and `emitted.txn` interned into its TextRef and TxnRef fields. `previous` is
/// the predecessor of `emitted.txn`, and is used only if the transaction is not yet in `tables`.
Event internEvent(const EmittedEvent& emitted, Interner& tables, TxnRef previous);
/// Returns the event with its TextRef fields, if any, set to `first` and `second`.
Event withTexts(Event event, TextRef first, TextRef second);

}  // namespace qs::trace
