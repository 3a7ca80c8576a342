// Compares the history with which a leader begins to serve to the cluster's last write, at the start of a run and after
// a server has lost its files. The checkers cannot do that, because they see only one run.
// A single server that lacks data is no loss, so only the leader is examined.
#pragma once

#include "engine/analysis/history/last_write.h"

namespace qs::backend {

class DataLossMonitor {
public:
    /// `inherited` is the last write of the earlier runs.
    explicit DataLossMonitor(const analysis::LastWrite& inherited = {});

    /// Applies the next record. If it shows that the last write is lost, returns the text of a Notice, which the
    /// caller must add to the trace.
    std::optional<Text> apply(const trace::Record& record, const trace::Tables& tables);
    /// Whether the record is such a Notice.
    static bool reportsLoss(const trace::Record& record, const trace::Tables& tables);

    /// Returns true while the trace may still report a loss, unless it has a gap that may hide the leader's start.
    bool isUndecided() const { return m_state != State::Tracking && !m_hasGap; }
    /// Returns the write that the next run must have. A lost write remains the last one until the trace reports it.
    const analysis::LastWrite& lastWrite() const { return m_lastWrite; }

private:
    enum class State : std::uint8_t { AwaitingLeader, AwaitingNotice, Tracking };

    std::optional<Text> onLeaderServing(const trace::ServingStarted& serving, const trace::Tables& tables);

    State m_state = State::Tracking;
    analysis::LastWrite m_lastWrite;
    analysis::LastWrite m_survivingWrite;  ///< In AwaitingNotice, the last write that the leader has.
    NodeSet m_leading;
    NodeSet m_serving;
    bool m_hasGap = false;
    bool m_hasLostDisk = false;  ///< The files of a server have been deleted or replaced during this run.
};

}  // namespace qs::backend
