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
    DiskMonitor(const trace::EnsembleSettings& settings, const ProcessMonitor& processes, SymptomSink& sink);

    /// Returns the events that apply() needs.
    static trace::EventTypeSet eventTypes();
    void apply(const trace::Record& record);
    void check(VirtualTime now);
    /// Returns the longest fsync of each server since the last call.
    std::vector<Sample::Fsync> takeFsyncTimes();

private:
    /// A write that is not durable yet. `position` is its zxid or slot.
    struct Write {
        std::uint64_t position = 0;
        VirtualTime at;
    };
    /// A received message whose receiver may write to its disk, without a record for that write.
    struct Trigger {
        std::uint64_t seq = 0;
        VirtualTime at;
    };
    struct Disk {
        VirtualTime lastFsyncEnd;
        std::deque<Write> writes;      ///< Oldest first.
        std::deque<Trigger> triggers;  ///< Oldest first.
        /// When a Multi-Paxos acceptor received the first proposal since its last answer or fsync, or never().
        VirtualTime unansweredSince = VirtualTime::never();
        VirtualTime usual;
        std::optional<VirtualTime> longestInSample;
        DelaySeries delays;
    };

    /// A proxy sees only that an acknowledgment is late, which a stall explains just as well.
    bool seesFsyncs() const { return m_settings.coverage.disk == trace::Evidence::Recorded; }
    void onReceived(const trace::Record& record, MessageKind kind);
    void onDurable(const trace::Record& record);
    /// Forgets the writes that the record has made durable. Returns when the first was submitted, or never().
    static VirtualTime takeSubmission(Disk& disk, const trace::Record& record);
    SlowDisk& addSlowFsync(NodeId node, VirtualTime start, VirtualTime end, VirtualTime now);

    const trace::EnsembleSettings& m_settings;
    const ProcessMonitor& m_processes;
    std::map<NodeId, Disk> m_disks;
    Bursts<NodeId, SlowDisk> m_slowDisks;
};

}  // namespace qs::analysis
