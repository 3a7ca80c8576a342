// Measures the latency of requests. Reports SlowRequests.
#pragma once

#include <deque>

#include "engine/analysis/incidents/ensemble_monitor.h"

namespace qs::analysis {

class RequestMonitor {
public:
    /// Requires: `sessions` and `ensemble` apply each record first.
    RequestMonitor(const ClientDirectory& sessions, const EnsembleMonitor& ensemble, SymptomSink& sink);

    void apply(const trace::Record& record, TableView tables);
    void check(VirtualTime now, TableView tables);
    /// Fills in the requests that have ended since the last call.
    void addLatenciesTo(Sample& sample);

private:
    /// What the servers had committed up to a check.
    struct Throughput {
        VirtualTime at;
        std::uint64_t txnCount = 0;
        std::uint64_t byteCount = 0;
    };

    void remember(const trace::Record& record);
    void growRing();
    void onEnded(const ReceivedRequest& request, const trace::Record& end, TableView tables);
    static bool isSideEffect(const ReceivedRequest& request, VirtualTime latency, const SlowRequests& slow);
    /// Makes the request the slowest of its symptom.
    void setSlowest(SlowRequests& slow, TracedRequest request);

    const ClientDirectory& m_sessions;
    const EnsembleMonitor& m_ensemble;
    /// The records since the oldest pending request, as far as they fit. They give its critical path. Record `seq` is
    /// at `seq % size()`, and the size is a power of two.
    std::vector<trace::Record> m_records = std::vector<trace::Record>(1);
    std::uint64_t m_firstSeq = 0;  ///< The first record in m_records, or 0 if there is none.
    std::uint64_t m_lastSeq = 0;
    Throughput m_committed;
    std::deque<Throughput> m_throughput;
    std::vector<VirtualTime> m_latencies;
    Bursts<std::monostate, SlowRequests> m_slowRequests;
    VirtualTime m_explainedLatency;  ///< The latency of the request from which the current bottleneck comes.
};

}  // namespace qs::analysis
