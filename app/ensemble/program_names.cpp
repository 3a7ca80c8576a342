#include "app/ensemble/program_names.h"

#include <algorithm>

namespace qs::app {

std::string ProgramNames::choose(const PeerProgram& program, const UseOf& useOf) {
    std::string name = earlierName(program.process, useOf);
    if (name.empty()) {
        const std::string wanted = program.name.empty() ? "client" : program.name;
        int& count = m_counts.try_emplace(wanted, 1).first->second;
        if (program.process != 0) count = 1;  // the second program of a name has its number again after a restart
        name = wanted;
        while (!isFree(name, useOf(name)) || (name != wanted && runsAs(name)))
            name = wanted + "-" + std::to_string(++count);
    }
    give(name, program.process);
    std::erase_if(m_holders,
                  [&](const auto& each) { return !useOf(each.first).isHeld && !m_runs(each.second.process); });
    return name;
}

void ProgramNames::give(const std::string& name, qint64 process) {
    m_holders.erase(name);
    if (process != 0) m_holders.emplace(name, Holder{process, ++m_given});
}

/// The newest name of the process that is cut off, else the newest that no client has now; empty: there is none.
std::string ProgramNames::earlierName(qint64 process, const UseOf& useOf) const {
    std::string out;
    std::pair<bool, std::uint64_t> best;
    for (const auto& [name, holder] : m_holders) {
        if (holder.process != process) continue;
        const command::NameUse use = useOf(name);
        const std::pair rank{!use.fault.cutFrom.empty(), holder.since};
        if (use.isOwn || (use.isHeld && !rank.first) || rank < best) continue;
        out = name;
        best = rank;
    }
    return out;
}

/// Whether a process that has not had the name may get it. A program that is started anew inherits name and faults.
bool ProgramNames::isFree(const std::string& name, const command::NameUse& use) const {
    if (use.isOwn) return false;
    const auto holder = m_holders.find(name);
    if (holder == m_holders.end()) return !use.isHeld;
    return (!use.isHeld && !use.fault.any()) || !m_runs(holder->second.process);
}

/// Whether the process that has had the name last still runs.
bool ProgramNames::runsAs(const std::string& name) const {
    const auto holder = m_holders.find(name);
    return holder != m_holders.end() && m_runs(holder->second.process);
}

}  // namespace qs::app
