#include "app/gui/tabs/debug/programs/program.h"

#include <algorithm>
#include <ranges>

namespace qs::tabs {

using analysis::TracedSession;

namespace {

/// A session that an earlier run has left open may never have had a connection.
VirtualTime startOf(const TracedSession* session) {
    return session->connections.empty() ? VirtualTime() : session->connections.front().servedAt;
}

}  // namespace

std::vector<const TracedSession*> Program::openAt(VirtualTime time) const {
    std::vector<const TracedSession*> out = sessions;
    std::erase_if(out, [time](const TracedSession* each) { return each->endedAt <= time; });
    return out;
}

std::string programKeyOf(const TracedSession& session) {
    if (!session.client.handle().empty()) return session.client.handle();
    return session.uniqueName.empty() ? toString(session.id) : session.uniqueName;
}

std::vector<Program> programsAt(VirtualTime time, const analysis::ClientDirectory& clients) {
    std::vector<const TracedSession*> sessions;
    for (const auto* all : {&clients.endedSessions(), &clients.openSessions()})
        for (const TracedSession& session : *all | std::views::values)
            if (startOf(&session) <= time) sessions.push_back(&session);
    std::ranges::stable_sort(sessions, {}, startOf);

    std::vector<Program> out;
    std::map<std::string, std::size_t> positions;
    for (const TracedSession* session : sessions) {
        const auto [position, isNew] = positions.try_emplace(programKeyOf(*session), out.size());
        if (isNew) out.push_back({position->first, {}});
        out[position->second].sessions.push_back(session);
    }
    return out;
}

const Program* findProgram(const std::vector<Program>& programs, const std::string& keyOrName) {
    if (const auto found = std::ranges::find(programs, keyOrName, &Program::key); found != programs.end())
        return &*found;

    for (const Program& program : programs | std::views::reverse)
        if (!keyOrName.empty() && std::ranges::contains(program.sessions, keyOrName, &TracedSession::uniqueName))
            return &program;
    return nullptr;
}

}  // namespace qs::tabs
