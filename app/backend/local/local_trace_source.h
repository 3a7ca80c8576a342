// Produces the trace of a local cluster. Merges the servers' records with those of commands and built-in clients,
// checks the invariants, finds the symptoms of incidents, and publishes the result in batches.
#pragma once

#include <QObject>
#include <functional>
#include <map>
#include <set>

#include "app/backend/local/data_loss_monitor.h"
#include "app/common/monotonic_clock.h"
#include "engine/invariants/checker.h"
#include "engine/server/control/trace_collector.h"

namespace qs::analysis {
class SymptomDetector;
}

namespace qs::backend {

class LocalTraceSource : public QObject {
    Q_OBJECT
public:
    using Sink = std::function<void(trace::BatchPtr)>;
    LocalTraceSource(const trace::EnsembleSettings& settings, Sink sink, QObject* parent);
    ~LocalTraceSource() override;

    /// Returns the ID of the record for the command that is being executed, as returned by write(), or 0 between
    /// commands.
    std::uint64_t cause() const { return m_cause; }
    void setCause(std::uint64_t cause) { m_cause = cause; }
    /// Records an event that no server reports. Returns the ID of the new record, which can be passed to setCause().
    std::uint64_t write(NodeId server, const trace::EmittedEvent& event);
    /// Returns the collector that merges the servers' records. Callers use it to attribute client actions to client
    /// names and commands.
    control::TraceCollector& collector() { return m_collector; }
    VirtualTime origin() const { return m_collector.origin(); }

    void onServerStarting(NodeId server);
    void onServerEnded(NodeId server, VirtualTime at, trace::ExitKind how) {
        m_servers[server].hasCrashed = how != trace::ExitKind::Shutdown;
        m_collector.onProcessExited(at, server, m_cause, how);
    }
    bool hasCrashed(NodeId server) { return m_servers[server].hasCrashed; }
    /// Adds trace data from the server's queue.
    void feed(NodeId server, std::string_view sections);
    /// Ignores the rest of the trace of the server's current process, and logs `message`.
    void endTrace(NodeId server, const Text& message);
    /// Returns true if so many of the server's records wait for those of other servers that reading should pause.
    bool isBacklogged(NodeId server) const;
    /// The last zxid in the server's history, according to the published records.
    Zxid lastZxid(NodeId server) { return m_servers[server].lastZxid; }
    /// The number of the server's client connections, according to the published records.
    int connectionCount(NodeId server) { return static_cast<int>(m_servers[server].connections.size()); }
    std::uint64_t violationCount() const { return m_violationCount; }
    /// Returns why the invariants are no longer checked, or an empty text.
    const Text& uncheckedReason() const { return m_suite.uncheckedReason(); }
    /// Makes the trace report it if the first leader lacks this write. Call it before the first publish().
    void inherit(const analysis::LastWrite& write) { m_losses = DataLossMonitor(write); }
    const DataLossMonitor& losses() const { return m_losses; }

    /// Passes all records up to the monotonic time `upTo` to the sink. Returns the monotonic time that it has reached,
    /// which is earlier if a server's records are still missing.
    VirtualTime publish(VirtualTime upTo);

signals:
    void rateMeasured(double recordsPerSecond);
    void messageLogged(const qs::Text& line);

private:
    struct Server {
        Zxid lastZxid;
        bool hasCrashed = false;
        std::set<ConnectionId> connections;
        bool hasTraceEnded = false;  ///< See endTrace().
    };

    void recordClockJump();
    void detectLoss(trace::Batch& batch);
    void trackServer(const trace::Record& record);
    void measureRate(std::size_t records);

    const Sink m_sink;
    control::TraceCollector m_collector;
    invariants::CheckerSuite m_suite;
    DataLossMonitor m_losses;
    const std::unique_ptr<analysis::SymptomDetector> m_symptoms;
    std::int64_t m_startUnixMs;  ///< The clock time of origin(), as last recorded.
    std::map<NodeId, Server> m_servers;
    std::uint64_t m_cause = 0;
    std::uint64_t m_violationCount = 0;
    VirtualTime m_rateSince = monotonicNow();
    std::size_t m_rateRecords = 0;
};

}  // namespace qs::backend
