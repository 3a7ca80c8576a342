#include "engine/base/message_kind.h"

#include "engine/base/enum_names.h"

namespace qs {

const MessageType& typeOf(MessageKind kind) {
    using namespace protocol_sets;
    static constexpr MessageType Rows[] = {
#define MESSAGE(Kind, Name, Protocols, Purpose, Part, Payload, ...) \
    {.name = (Name),                                                \
     .protocols = (Protocols),                                      \
     .purpose = MessagePurpose::Purpose,                            \
     .phase = SequencePhase::Part,                                  \
     .payload = MessagePayload::Payload,                            \
     __VA_ARGS__},
#include "engine/base/message_kinds.def"
#undef MESSAGE
    };
    static_assert(std::size(Rows) == static_cast<std::size_t>(LastMessageKind) + 1, "LastMessageKind is out of date");
    return enumRow(kind, Rows);
}

bool carriesPath(MessageKind kind) {
    const MessageType& type = typeOf(kind);
    const bool canHoldTxn = type.payload == MessagePayload::Packet || type.payload == MessagePayload::Version;
    return type.purpose == MessagePurpose::Proposal && canHoldTxn;
}

std::string_view toString(MessageKind v) {
    return typeOf(v).name;
}

std::optional<MessageKind> parseMessageKind(std::string_view text) {
    return parseEnum<MessageKind>(text);
}

}  // namespace qs
