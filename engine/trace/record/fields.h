// Generic access to the fields of an event, through the QS_FIELDS lists (field_list.h).
#pragma once

#include "engine/trace/record/emitted_event.h"
#include "engine/trace/record/tables.h"

namespace qs::trace {

/// Calls visit("name", field) for each field of the event, in the order of the trace stream. The visitor may assign to
/// the fields. The content of a MessageSent is flattened, and its type follows from the kind, which comes first.
template <class Visit>
void visitFields(Event& event, Visit&& visit) {
    const auto visitMessage = [&](MessageSent& message) {
        auto flatten = overload{
            [&](const char*, decltype(message.content)& content) {
                setContentFor(message);
                std::visit([&](auto& each) { fields(visit, each); }, content);
            },
            [&](const char* name, auto& field) { visit(name, field); },
        };
        fields(flatten, message);
    };
    std::visit(overload{visitMessage, [&](auto& other) { fields(visit, other); }}, event);
}

/// The event with its TextRef and TxnRef fields set to the interned `emitted.text` and `emitted.txn`. `previous`: the
/// transaction before `emitted.txn`, used when `tables` does not hold `emitted.txn` yet.
Event resolve(const EmittedEvent& emitted, Interner& tables, TxnRef previous);
/// The event with `first` in its first TextRef field, and `second` in the other one, if it has such fields.
Event withTexts(Event event, TextRef first, TextRef second);

}  // namespace qs::trace
