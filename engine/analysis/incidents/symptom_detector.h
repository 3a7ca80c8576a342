// Finds the symptoms in a trace, in one pass and with bounded memory. Each monitor watches one thing. The monitors see
// the records, and check four times per second for what has failed to happen.
#pragma once

#include "engine/analysis/incidents/command_monitor.h"
#include "engine/analysis/incidents/disk_monitor.h"
#include "engine/analysis/incidents/expiry_monitor.h"
#include "engine/analysis/incidents/failure_monitor.h"
#include "engine/analysis/incidents/holder_monitor.h"
#include "engine/analysis/incidents/join_monitor.h"
#include "engine/analysis/incidents/link_monitor.h"
#include "engine/analysis/incidents/request_monitor.h"
#include "engine/analysis/incidents/usage_monitor.h"

namespace qs::analysis {

class SymptomDetector final : public RecordConsumer {
public:
    /// The record `stopSeq` counts as a trace::ClusterStopping. Requires: hasIncidents(settings.protocol).
    explicit SymptomDetector(const trace::EnsembleSettings& settings, std::optional<std::uint64_t> stopSeq = {})
        : m_settings(withSlack(settings)), m_stopSeq(stopSeq) {}
    SymptomDetector(const SymptomDetector&) = delete;
    SymptomDetector& operator=(const SymptomDetector&) = delete;

    /// Optional at the start of a trace. What began before the checkpoint is reported as beginning with it.
    void restore(const trace::Checkpoint& checkpoint, TableView tables) override;
    void apply(const trace::Record& record, TableView tables) override;
    void advance(VirtualTime time, TableView tables) override;

    /// Returns what has been found or has changed since the last call.
    Observations take() { return m_sink.take(); }
    /// Applies the batch, and stores what take() returns in it, so that a recording keeps the symptoms.
    void annotate(trace::Batch& batch, TableView tables);

private:
    void check(VirtualTime now, TableView tables);
    void takeSample(VirtualTime now);
    void applyClockJump(const trace::Record& record);

    const trace::EnsembleSettings m_settings;
    const std::optional<std::uint64_t> m_stopSeq;
    SymptomSink m_sink;
    ClientDirectory m_sessions;
    ProcessMonitor m_processes{m_settings, m_sink};
    LinkMonitor m_links{m_settings, m_processes, m_sink};
    DiskMonitor m_disks{m_settings, m_processes, m_sink};
    EnsembleMonitor m_ensemble{m_settings, m_processes, m_sink};
    JoinMonitor m_joins{m_settings, m_processes, m_sink};
    RequestMonitor m_requests{m_sessions, m_ensemble, m_sink};
    ExpiryMonitor m_expiries{m_settings, m_sessions, m_processes, m_sink};
    FailureMonitor m_failures{m_settings, m_sessions, m_sink};
    UsageMonitor m_usage{m_sessions, m_sink};
    HolderMonitor m_holders{m_sessions, m_sink};
    CommandMonitor m_commands{m_sink};

    std::optional<Symptom> m_clockJump;
    Sample m_lastSample;
    VirtualTime m_nextCheck;
    VirtualTime m_nextSample = Sample::Interval;
    bool m_hasShutDown = false;
    std::shared_ptr<const std::string> m_carried;  ///< See trace::Batch::carriedSymptoms.
};

}  // namespace qs::analysis
