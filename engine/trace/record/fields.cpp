#include "engine/trace/record/fields.h"

#include <type_traits>
#include <utility>

namespace qs::trace {

void forEachReference(Event& event, const std::function<void(TextRef&)>& onText,
                      const std::function<void(TxnRef&)>& onTxn) {
    visitFields(event, [&]<class Field>(const char*, Field& field) {
        if constexpr (std::is_same_v<Field, TextRef>) onText(field);
        if constexpr (std::is_same_v<Field, TxnRef>) onTxn(field);
    });
}

Event internEvent(const EmittedEvent& emitted, Interner& tables, TxnRef previous) {
    Event out = emitted.event;
    const auto fill = [&](const char*, auto& field) {
        using Field = std::remove_reference_t<decltype(field)>;
        if constexpr (std::is_same_v<Field, TextRef>) {
            field = emitted.text ? tables.intern(*emitted.text) : TextRef{};
        } else if constexpr (std::is_same_v<Field, TxnRef>) {
            if (emitted.txn) field = tables.intern(emitted.txn, previous);
        }
    };
    visitFields(out, fill);
    return out;
}

Event withTexts(Event event, TextRef first, TextRef second) {
    const auto fill = [&](TextRef& ref) { ref = std::exchange(first, second); };
    forEachReference(event, fill, [](TxnRef) {});
    return event;
}

void ensureContentMatchesKind(MessageSent& message) {
    const auto ensureContent = [&]<class Content>(Content) {
        if (!std::holds_alternative<Content>(message.content)) message.content = Content{};
    };
    switch (typeOf(message.kind).payload) {
        case MessagePayload::Vote:
            return ensureContent(SentVote{});
        case MessagePayload::Packet:
            return ensureContent(SentPacket{});
        case MessagePayload::Ballot:
            if (!message.slot()) ensureContent(SentBallot{});
            return;
        case MessagePayload::Version:
            return ensureContent(SentVersion{});
        case MessagePayload::Slot:
            return ensureContent(SentSlot{});
    }
}

std::string_view eventName(const Event& event) {
    return std::visit([](const auto& e) { return typeName(e); }, event);
}

}  // namespace qs::trace
