#include "app/backend/simulator/run_checkpoints.h"

namespace qs::backend {

namespace {

constexpr std::size_t MaxCheckpoints = 16;
constexpr std::size_t MaxTotalBytes = 32UZ << 20U;
/// The memory that a node and the checkers need for a transaction, without its path and data.
constexpr std::size_t BytesPerTxn = 256;
/// Larger checkpoints are further apart, so that copying takes only a small share of the simulation's time.
constexpr std::size_t CopiedBytesPerRecord = 256;

}  // namespace

void RunCheckpoints::update(SimulatorRun& run) {
    const std::uint64_t distance = run.lastSeq() - (m_entries.empty() ? 0 : m_entries.back().run.state.lastSeq);
    if (distance < m_intervalRecords) return;

    trace::Recorder::Mark mark = m_store.mark();
    // The paths and data that the nodes store have all passed through the command log.
    const std::size_t bytes = static_cast<std::size_t>(run.simulator().membership().allMembers().size()) *
                              (run.commandLog().mark().bytes + mark.defined.txns * BytesPerTxn);
    if (bytes > MaxTotalBytes || distance * CopiedBytesPerRecord < bytes) return;

    // No checkpoint is much larger than the newest one, because the run only grows.
    while (m_entries.size() >= MaxCheckpoints || (m_entries.size() + 1) * bytes > MaxTotalBytes)
        m_entries.pop_front();
    m_entries.push_back({run.checkpoint(), std::move(mark)});
}

const SimulatorRun::Checkpoint* RunCheckpoints::rewind(std::uint64_t endSeq) {
    while (!m_entries.empty() && m_entries.back().run.state.lastSeq >= endSeq)
        m_entries.pop_back();

    if (m_store.beginRun(m_entries.empty() ? nullptr : &m_entries.back().trace)) return &m_entries.back().run;
    m_entries.clear();
    return nullptr;
}

}  // namespace qs::backend
