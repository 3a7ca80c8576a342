#include "engine/base/timer_kind.h"

#include "engine/base/enum_names.h"

namespace qs {

std::string_view toString(TimerKind v) {
    static constexpr std::string_view Names[] = {"notification", "finalizeWait", "initLimit",   "leaderTick",
                                                 "syncLimit",    "redial",       "sessionTick", "containers",
                                                 "readOnlyWait", "repeat",       "backoff",     "ask",
                                                 "compare",      "heartbeat",    "election"};
    return enumName(v, Names);
}

std::optional<TimerKind> parseTimerKind(std::string_view text) {
    return parseEnum<TimerKind>(text);
}

}  // namespace qs
