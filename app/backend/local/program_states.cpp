#include "app/backend/local/program_states.h"

#include <algorithm>
#include <utility>

#include "engine/base/containers.h"

namespace qs::backend {

using executor::ProcessControl;
using trace::ClientProcessState;

ProcessControl ProgramStates::controlOf(const std::string& client) const {
    if (!m_names.testedProcessOf(client).isStartedByTest) return ProcessControl::None;
    return m_names.programUnderTest().isTestRunner ? ProcessControl::Signal : ProcessControl::Restart;
}

recipes::RecipeClients::ProcessInfo ProgramStates::processOf(const std::string& client) const {
    auto* found = findValue(m_states, unitOf(client));
    const ClientProcessState state = found ? found->state : ClientProcessState::Running;
    return {state, !net::isProcessRunning(m_names.testedProcessOf(client).process)};
}

bool ProgramStates::areTogether(const std::string& first, const std::string& second) const {
    if (command::instanceOf(first) != 0) return command::instanceOf(first) == command::instanceOf(second);

    const bool areControlled = controlOf(first) != ProcessControl::None && controlOf(second) != ProcessControl::None;
    return areControlled && unitOf(first) == unitOf(second);
}

bool ProgramStates::isFrozen(const std::string& client) const {
    return std::ranges::any_of(m_states, [&client](const auto& each) {
        return each.second.client == client && each.second.state == ClientProcessState::Frozen;
    });
}

void ProgramStates::apply(const std::string& client, command::ClientAction::Kind action) {
    using Kind = command::ClientAction::Kind;
    ClientProcessState state = ClientProcessState::Running;
    if (action == Kind::Kill) state = ClientProcessState::Dead;
    if (action == Kind::Freeze) state = ClientProcessState::Frozen;

    // The views pair the beginning and the end of a state by the client's name.
    const qint64 unit = unitOf(client);
    const auto earlier = m_states.extract(unit);
    const std::string name = earlier ? earlier.mapped().client : client;
    if (state != ClientProcessState::Running) m_states[unit] = {state, name};
    record(name, state);
}

void ProgramStates::clear() {
    for (const auto& [unit, each] : std::exchange(m_states, {}))
        record(each.client, ClientProcessState::Running);
}

qint64 ProgramStates::unitOf(const std::string& client) const {
    if (m_names.programUnderTest().isTestRunner) return m_names.testedProcessOf(client).process;
    return static_cast<qint64>(command::instanceOf(client));
}

void ProgramStates::record(const std::string& client, ClientProcessState state) {
    m_trace.write({}, {trace::ClientChanged{{}, state}, nullptr, client});
}

}  // namespace qs::backend
