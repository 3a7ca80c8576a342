#include "engine/base/timer_kind.h"

#include "engine/base/enum_names.h"

namespace qs {

const TimerType& typeOf(TimerKind kind) {
    using namespace protocol_sets;
    static constexpr TimerType Rows[] = {
#define TIMER(Kind, Name, Protocols, Purpose, Scope, Description, ...) \
    {.name = (Name),                                                   \
     .protocols = (Protocols),                                         \
     .purpose = TimerPurpose::Purpose,                                 \
     .scope = TimerScope::Scope,                                       \
     .description = (Description),                                     \
     __VA_ARGS__},
#include "engine/base/timer_kinds.def"
#undef TIMER
    };
    static_assert(std::size(Rows) == static_cast<std::size_t>(LastTimerKind) + 1, "LastTimerKind is out of date");
    return enumRow(kind, Rows);
}

std::string_view toString(TimerKind v) {
    return typeOf(v).name;
}

std::optional<TimerKind> parseTimerKind(std::string_view text) {
    return parseEnum<TimerKind>(text);
}

}  // namespace qs
