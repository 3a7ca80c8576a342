// Measures each server's fsyncs. Reports SlowDisk. The trace has no record for the start of an fsync. It starts when
// its first write has been submitted and the previous fsync has ended.
#pragma once

#include <deque>

#include "engine/analysis/incidents/delay_series.h"
#include "engine/analysis/incidents/process_monitor.h"

namespace qs::analysis {

class DiskMonitor {
public:
    /// Requires: `processes` applies each record first.
    DiskMonitor(const ProcessMonitor& processes, SymptomSink& sink);

    void apply(const trace::Record& record);
    void check(VirtualTime now);
    /// Returns the longest fsync of each server since the last call.
    std::vector<Sample::Fsync> takeFsyncTimes();

private:
    struct Disk {
        VirtualTime lastFsyncEnd;
        /// The first write that has been submitted since then, or never().
        VirtualTime waitingSince = VirtualTime::never();
        int acceptCount = 0;  ///< The number of Multi-Paxos proposals that have arrived since the node's last answer.
        VirtualTime usual;
        std::optional<VirtualTime> longestInSample;
        DelaySeries delays;
    };
    /// The first record of a millisecond.
    struct Timestamp {
        std::uint64_t seq = 0;
        VirtualTime at;
    };

    void onDurable(const trace::Record& record);
    void onProposalTraffic(const trace::Record& record);
    /// Returns the time of a recent record, or never() if it is unknown.
    VirtualTime timeOf(std::uint64_t seq) const;
    SlowDisk& addSlowFsync(NodeId node, VirtualTime start, VirtualTime end, VirtualTime now);

    const ProcessMonitor& m_processes;
    std::map<NodeId, Disk> m_disks;
    std::deque<Timestamp> m_timestamps;
    Bursts<NodeId, SlowDisk> m_slowDisks;
};

}  // namespace qs::analysis
