#include "app/common/net/program_names.h"

#include <algorithm>

#include "engine/base/containers.h"
#include "engine/trace/command/process_label.h"

namespace qs::net {

void ProgramNames::setProgramUnderTest(const ProgramUnderTest& program) {
    m_tested = program;
    for (auto& [name, holder] : m_testedProcesses)
        holder.isStartedByTest = false;  // An earlier test has started it.
}

ProgramNames::TestedProcess ProgramNames::testedProcessOf(const std::string& name) const {
    return valueOr(m_testedProcesses, name);
}

std::string ProgramNames::chooseName(const PeerProgram& program, const NameStatusLookup& statusOf) {
    if (const qint64 process = program.processKey; isUnderTest(process, m_tested)) {
        std::string name = testedName(process, statusOf);
        const bool isOfDaemon = m_tested.orderedInstanceCount > 0 && instanceNumberOf(process, m_tested) == 0;
        m_testedProcesses[name] = {process, process != m_tested.root && belongsTo(process, m_tested) && !isOfDaemon};
        return name;
    }

    const std::string wanted = program.name.empty() ? "client" : program.name;
    auto holder = std::ranges::find(m_holders, reusableName(program, statusOf), &Holder::name);
    if (holder == m_holders.end()) holder = findExitedHolder(program, statusOf);
    if (holder == m_holders.end()) holder = m_holders.insert(holder, {newName(wanted, statusOf), program.name});

    holder->launchHash = program.launchHash;
    holder->process = program.processKey;
    holder->assignedAt = ++m_assignments;
    m_used.insert(holder->name);
    return holder->name;
}

/// Returns a name under which the process has a fault, or else the first name that no running process is using. A test
/// runner never takes over the name of an open session, because the test may still address that session.
std::string ProgramNames::testedName(qint64 process, const NameStatusLookup& statusOf) const {
    for (const auto& [name, holder] : m_testedProcesses) {
        if (holder.process != process) continue;

        const command::ClientNameStatus status = statusOf(name);
        const bool isIsolated = !m_tested.isTestRunner && !status.fault.unreachableNodes.empty();
        const bool isIdleWithFault = !status.isExternal && status.fault.isActive();
        if (isIsolated || isIdleWithFault) return name;
    }

    const std::size_t instance = instanceOf(process, statusOf);
    for (std::size_t number = 1;; ++number) {
        std::string name = command::programName(number, instance);
        const command::ClientNameStatus status = statusOf(name);
        auto* holder = findValue(m_testedProcesses, name);
        const bool hasExited = holder && !m_isRunning(holder->process);
        const bool canTakeOver = hasExited && !m_tested.isTestRunner;
        if (!status.isBuiltIn && (!status.isExternal || canTakeOver)) return name;
    }
}

std::size_t ProgramNames::instanceOf(qint64 process, const NameStatusLookup& statusOf) const {
    const std::size_t started = instanceNumberOf(process, m_tested);
    if (started != 0 || m_tested.orderedInstanceCount == 0) return started;

    for (const auto& [name, holder] : m_testedProcesses)
        if (process != 0 && holder.process == process) return command::instanceOf(name);
    for (std::size_t instance = 1; instance <= m_tested.orderedInstanceCount; ++instance)
        if (!statusOf(command::programName(1, instance)).isExternal) return instance;
    return 0;
}

std::vector<ProgramNames::Holder>::iterator ProgramNames::findExitedHolder(const PeerProgram& program,
                                                                           const NameStatusLookup& statusOf) {
    if (program.processKey == 0) return m_holders.end();

    std::set<qint64> running;  // A process can have thousands of names, and m_isRunning reads a file.
    return std::ranges::find_if(m_holders, [&](const Holder& each) {
        if (each.launchHash != program.launchHash || running.contains(each.process)) return false;
        if (!m_isRunning(each.process)) return !statusOf(each.name).isBuiltIn;

        running.insert(each.process);
        return false;
    });
}

std::vector<std::string> ProgramNames::exitedPrograms() const {
    std::vector<std::string> out;
    for (const Holder& each : m_holders)
        if (each.process != 0 && !m_isRunning(each.process)) out.push_back(each.name);
    return out;
}

std::string ProgramNames::newName(const std::string& wanted, const NameStatusLookup& statusOf) {
    const auto isFree = [&](const std::string& name) {
        const command::ClientNameStatus status = statusOf(name);
        return !status.isBuiltIn && !status.isExternal && !m_used.contains(name) && !command::isProgramName(name);
    };

    int& count = m_counts.try_emplace(wanted, 1).first->second;
    std::string name = wanted;
    while (!isFree(name))
        name = wanted + "-" + std::to_string(++count);

    // The numbered names need no entry, because the count only grows.
    m_used.insert(wanted);
    return name;
}

void ProgramNames::keep(const std::string& name, const PeerProgram& program) {
    if (command::isProgramName(name) || isReserved(name)) return;

    m_used.insert(name);
    m_holders.push_back({name, program.name, program.launchHash, program.processKey, ++m_assignments});
}

void ProgramNames::rename(const std::string& before, const std::string& name) {
    m_used.insert({before, name});
    const auto holder = std::ranges::find(m_holders, before, &Holder::name);
    if (holder == m_holders.end()) return;

    holder->name = name;
    holder->assignedAt = ++m_assignments;
}

/// Returns the most recent name under which the process was isolated. If there is none, returns the most recent of the
/// process's names that is not in use.
std::string ProgramNames::reusableName(const PeerProgram& program, const NameStatusLookup& statusOf) const {
    std::string out;
    std::pair<bool, std::uint64_t> best;
    for (const Holder& holder : m_holders) {
        // The sessions from an address whose processes are unknown count as those of one process.
        const bool isSameProcess =
            holder.process == program.processKey && (holder.process != 0 || holder.program == program.name);
        if (!isSameProcess) continue;

        const command::ClientNameStatus status = statusOf(holder.name);
        const bool isIsolated = !status.fault.unreachableNodes.empty();
        if (status.isBuiltIn || (status.isExternal && !isIsolated)) continue;

        const std::pair rank{isIsolated, holder.assignedAt};
        if (rank < best) continue;
        out = holder.name;
        best = rank;
    }
    return out;
}

bool ProgramNames::isReserved(const std::string& name) const {
    return std::ranges::contains(m_holders, name, &Holder::name);
}

// --- Labels ----------------------------------------------------------------------------------------------------------

std::uint32_t ProgramNames::numberOf(qint64 process, const NameStatusLookup& statusOf) {
    if (const std::uint32_t* known = findValue(m_numbers, process)) return *known;

    // A name takes precedence in commands, so it would hide the label.
    const auto isName = [&](const std::string& label) { return statusOf(label).isBuiltIn || isReserved(label); };
    ++m_lastNumber;
    while (isName(command::processLabel(m_lastNumber)))
        ++m_lastNumber;

    constexpr std::uint32_t CleanupInterval = 4096;
    if (m_lastNumber % CleanupInterval == 0)
        std::erase_if(m_numbers, [this](const auto& each) { return !m_isRunning(each.first); });
    return m_numbers[process] = m_lastNumber;
}

void ProgramNames::keepNumber(std::int64_t processId, std::uint32_t number) {
    m_lastNumber = std::max(m_lastNumber, number);
    const qint64 process = number == 0 ? 0 : processKeyOf(processId);
    if (process != 0) m_numbers.emplace(process, number);
}

command::NameClient ProgramNames::namingCommand(ConnectionId connection, const std::string& name,
                                                const PeerProgram& program, const NameStatusLookup& statusOf) {
    if (program.processKey == 0) return {connection, name};
    return {.connection = connection,
            .name = name,
            .processId = pidOf(program.processKey),
            .program = program.program,
            .processNumber = numberOf(program.processKey, statusOf)};
}

Result<Text> ProgramNames::executeByLabel(const command::Command& command, const NameStatusLookup& statusOf,
                                          const std::function<Result<Text>(const command::Command&)>& execute) const {
    const std::string* client = command::clientFieldOf(command);
    const std::uint32_t number = client ? command::processNumberOf(*client) : 0;
    if (number == 0 || statusOf(*client).isBuiltIn || isReserved(*client)) return execute(command);

    std::vector<std::string> names;
    const auto addIfLabeled = [&](const std::string& name, qint64 process) {
        if (valueOr(m_numbers, process) != number) return;
        const command::ClientNameStatus status = statusOf(name);
        if (status.isExternal || status.fault.isActive()) names.push_back(name);
    };
    for (const Holder& holder : m_holders)
        addIfLabeled(holder.name, holder.process);
    for (const auto& [name, holder] : m_testedProcesses)
        addIfLabeled(name, holder.process);

    std::optional<Result<Text>> out;
    for (const std::string& name : names) {
        Result<Text> result = execute(command::withClient(command, name));
        if (!out || (result.ok() && !out->ok())) out = std::move(result);
    }
    return out ? *out : execute(command);
}

}  // namespace qs::net
