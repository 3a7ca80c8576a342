#include "engine/base/fault.h"

#include "engine/base/phrases.h"

namespace qs {

namespace {

/// Marks a text for tests/tidy/translations.py.
constexpr const char* tr(const char* english) {
    return english;
}

using Type = FaultParameter::Type;

constexpr FaultType Table[] = {
#define FAULT(Kind, ...) {.kind = FaultKind::Kind, __VA_ARGS__},
#include "engine/base/faults.def"
#undef FAULT
};

/// In the `detail` of a message filter, the low byte is the message kind plus 1, or 0 for any kind.
constexpr std::int64_t MessageKindMask = 0xff;
constexpr std::int64_t HasZxidFlag = 0x100;

}  // namespace

std::string_view toString(FaultKind kind) {
    return static_cast<std::size_t>(kind) < std::size(Table) ? typeOf(kind).name : "?";
}

std::span<const FaultType> allFaultTypes() {
    return Table;
}

const FaultType& typeOf(FaultKind kind) {
    return Table[static_cast<std::size_t>(kind)];
}

Fault Fault::ofClient(std::string name, const ClientFault& fault) {
    const auto nodes = static_cast<std::int64_t>(fault.unreachableNodes.bits());
    return {FaultKind::ClientLink, fault.isActive(), {}, {}, nodes, fault.delay.us, std::move(name)};
}

VirtualTime Fault::endTime() const {
    return type().parameter.type == Type::Period ? asTime() : VirtualTime::never();
}

void Fault::setMessageFilter(std::optional<MessageKind> messageKind, std::optional<Zxid> zxid) {
    amount = static_cast<std::int64_t>(zxid.value_or(Zxid{}).value);
    detail = (messageKind ? static_cast<std::int64_t>(*messageKind) + 1 : 0) | (zxid ? HasZxidFlag : 0);
}

std::optional<MessageKind> Fault::messageKind() const {
    const std::int64_t number = detail & MessageKindMask;
    return number == 0 ? std::nullopt : std::optional(static_cast<MessageKind>(number - 1));
}

std::optional<Zxid> Fault::zxid() const {
    return (detail & HasZxidFlag) == 0 ? std::nullopt : std::optional(Zxid{static_cast<std::uint64_t>(amount)});
}

bool Fault::isValid() const {
    const FaultScope scope = type().scope;
    if (static_cast<bool>(from) != (scope != FaultScope::Client) ||
        static_cast<bool>(to) != (scope == FaultScope::Link))
        return false;
    const Type parameter = type().parameter.type;
    if (parameter == Type::Messages) return messageKind() <= LastMessageKind;
    if (parameter == Type::Latency && (detail < 0 || toString(distribution()) == "?")) return false;
    // A negative time must have an absolute value.
    return scope == FaultScope::Client || amount >= -VirtualTime::never().us;
}

}  // namespace qs
