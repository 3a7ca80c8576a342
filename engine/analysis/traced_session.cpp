#include "engine/analysis/traced_session.h"

#include <ranges>

namespace qs::analysis {

std::string ClientProcess::key() const {
    if (processId != 0) return std::to_string(processId) + ' ' + program;
    return address.empty() ? name : address;
}

bool ClientProcess::isCalled(std::string_view word) const {
    return !word.empty() && (word == label || word == name || word == program || word == address);
}

ClientProcess ClientProcess::process() const {
    ClientProcess out = *this;
    if (!program.empty()) out.name.clear();
    return out;
}

const ConnectionSpan* TracedSession::connectionAt(VirtualTime t) const {
    const ConnectionSpan* closed = nullptr;
    for (const ConnectionSpan& span : connections | std::views::reverse) {
        if (span.isOpenAt(t)) return &span;
        if (!closed && span.openedAt <= t) closed = &span;
    }
    return closed;
}

VirtualTime TracedSession::lastDisconnectTime(VirtualTime t) const {
    VirtualTime out;
    for (const ConnectionSpan& span : connections)
        if (span.closedAt <= t) out = std::max(out, span.closedAt);
    return out;
}

}  // namespace qs::analysis
