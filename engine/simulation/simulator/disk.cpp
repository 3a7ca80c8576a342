#include "engine/simulation/simulator/disk.h"

#include "engine/base/phrases.h"

namespace qs::sim {

using storage::creates;
using storage::grows;
using storage::isSync;

// --- Start and end of a process ------------------------------------------------------------------------------------

std::optional<Durable> Disk::start(NodeId node, const tree::Tree& fresh, Journal& journal) {
    m_failure = {};
    const auto repairs = m_storage.read(m_files.read(), fresh);
    if (!repairs) {
        m_failure.text = say<Phrase::DiskUnreadable>();
        m_failure.unreadable = true;
        return std::nullopt;
    }
    for (const storage::Step& step : *repairs)
        if (!carryOut(step.op)) return std::nullopt;
    return m_storage.open(node, std::exchange(m_damaged, false), journal);
}

std::string Disk::problem() const {
    return m_damaged ? m_storage.problemOf(m_files.read()) : std::string();
}

std::uint64_t Disk::bytes() const {
    std::uint64_t out = 0;
    for (const auto& [name, bytes] : m_files.read())
        out += bytes.size();
    return out;
}

void Disk::crash() {
    m_storage.close();
    m_steps.clear();
    m_syncing = false;
    m_death.reset();
}

void Disk::losePower(Rng& rng) {
    crash();
    m_files.losePower(rng);
    m_damaged = m_damaged || m_lied;
    m_lied = false;
}

// --- Work ----------------------------------------------------------------------------------------------------------

bool Disk::busyWithMoreThanSessions() const {
    return m_syncing && !m_storage.opensSessionsOnly();
}

Disk::Work Disk::advance(const Journal& journal) {
    if (m_syncing || !m_storage.isOpen()) return Work::None;
    for (;;) {
        if (const auto cause = m_storage.waitingSince(); cause && m_steps.empty()) {
            m_workCause = *cause;
            for (storage::Step& step : m_storage.write(journal))
                m_steps.push_back(std::move(step));
        }
        if (m_steps.empty()) return Work::None;
        if (isSync(m_steps.front().op)) {
            m_syncing = true;
            return Work::Started;
        }
        QS_CHECK(m_steps.front().durable == 0);
        if (m_faults.has(trace::DiskState::Short) && !writeHalf()) return Work::Failed;
        if (!carryOut(m_steps.front().op)) return Work::Failed;
        m_steps.pop_front();
    }
}

/// If the next operation is an append, writes the first half of its bytes and leaves the second half to it, since
/// write(2) may take fewer bytes than it was given. Returns false if the process must end.
bool Disk::writeHalf() {
    auto* append = std::get_if<storage::Append>(&m_steps.front().op);
    if (!append || append->bytes.size() < 2) return true;
    const storage::Append half{append->name, append->bytes.substr(0, append->bytes.size() / 2)};
    append->bytes.erase(0, half.bytes.size());
    return carryOut(half);
}

bool Disk::finish(NodeId node, Journal& journal, std::uint64_t& durable) {
    QS_CHECK(m_syncing);
    m_syncing = false;
    const storage::Step step = std::move(m_steps.front());
    m_steps.pop_front();
    if (!carryOut(step.op)) return false;
    durable = m_storage.finish(node, step.durable, journal);
    return true;
}

void Disk::tidy(NodeId node, const Process& process, std::size_t snapCount, Journal& journal) {
    if (!m_steps.empty()) return;
    const std::uint64_t begun = m_storage.tidy(node, process, snapCount, journal, m_steps);
    if (begun != 0) m_workCause = begun;
}

// --- Faults --------------------------------------------------------------------------------------------------------

bool Disk::fail(Text text, bool power) {
    m_failure = {std::move(text), power};
    return false;
}
bool Disk::failOfItself(Text text) {
    m_failure = {std::move(text), false, false, true};
    return false;
}

std::uint64_t Disk::giveUp(bool goOn) {
    const std::uint64_t lost = m_storage.lastOrdered();
    m_storage.close();
    m_steps.clear();
    m_syncing = false;
    if (!goOn) return lost;
    const auto repairs = m_storage.read(m_files.read());
    if (!repairs) return lost;
    for (const storage::Step& step : *repairs)
        m_files.carryOut(step.op);
    m_storage.openAgain();
    return lost;
}

bool Disk::carryOut(const storage::FileOp& op) {
    if (m_death && m_death->operations-- == 0)
        return m_death->power ? fail(say<Phrase::PowerLostAtDisk>(), true) : fail(say<Phrase::DiesAtDisk>());
    if (m_faults.has(trace::DiskState::Full) && grows(op)) {
        // A full disk still takes a part of the bytes before it reports the error.
        if (const auto* append = std::get_if<storage::Append>(&op))
            m_files.carryOut(storage::Append{append->name, append->bytes.substr(0, append->bytes.size() / 2)});
        return failOfItself(say<Phrase::DiskFull>());
    }
    if (m_faults.has(trace::DiskState::NoFiles) && creates(op)) return failOfItself(say<Phrase::DiskOutOfFiles>());
    if (m_faults.has(trace::DiskState::Failing) && isSync(op)) return failOfItself(say<Phrase::DiskSyncFails>());
    if (m_faults.has(trace::DiskState::Lying) && isSync(op)) {
        m_lied = true;
        return true;
    }
    m_files.carryOut(op);
    return true;
}

void Disk::change(trace::DiskChanged what) {
    m_faults.change(what);
    if (!m_faults.any()) m_death.reset();
}

}  // namespace qs::sim
