// Keeps recent copies of a simulation, so that a branch replays only the commands since the nearest one. Checkpoints
// only save time: a branch that starts before the oldest one is replayed from the start of the run.
#pragma once

#include <deque>

#include "app/backend/api/trace_store.h"
#include "app/backend/simulator/simulator_run.h"

namespace qs::backend {

class RunCheckpoints {
public:
    /// Replaying this many records takes about 30 ms.
    static constexpr std::uint64_t DefaultIntervalRecords = 4096;

    /// `store` receives the trace of the run, and must outlive this object.
    explicit RunCheckpoints(TraceStore& store, std::uint64_t intervalRecords = DefaultIntervalRecords)
        : m_store(store), m_intervalRecords(intervalRecords) {}

    /// Takes a checkpoint if one is due. Requires: the store has the whole trace of `run`.
    void update(SimulatorRun& run);
    /// Begins a new run in the store, and returns the newest checkpoint before the record `endSeq`. Returns null if the
    /// new run must be replayed from its start. The result is valid until the next call.
    const SimulatorRun::Checkpoint* rewind(std::uint64_t endSeq);

private:
    struct Entry {
        SimulatorRun::Checkpoint run;
        trace::Recorder::Mark trace;
    };

    TraceStore& m_store;
    const std::uint64_t m_intervalRecords;
    std::deque<Entry> m_entries;  ///< oldest first
};

}  // namespace qs::backend
