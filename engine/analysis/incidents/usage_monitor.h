// Watches how clients use the cluster. Reports Herd and Growth.
#pragma once

#include <set>
#include <tuple>

#include "engine/analysis/incidents/symptom_sink.h"

namespace qs::analysis {

class UsageMonitor {
public:
    /// Requires: `sessions` applies each record first.
    UsageMonitor(const ClientDirectory& sessions, SymptomSink& sink);

    void apply(const trace::Record& record, TableView tables);
    void check(VirtualTime now);
    /// Makes what the clients have now the baseline of their growth.
    void begin(VirtualTime now);
    /// Compares what each process has with the previous sample, and fills in the totals.
    void sample(Sample& sample);

private:
    /// The event that one change sends: the server's last zxid, the path and the type.
    using EventKey = std::tuple<Zxid, trace::TextRef, tree::WatchEventType>;
    struct Notified {
        VirtualTime firstAt;
        ClientProcess watcher;              ///< See Herd::watcher.
        std::set<SessionId> sessions = {};  ///< A persistent watch can get many events for one transaction.
    };
    /// A period in which one resource of a process has risen, and has not fallen back.
    struct Rise {
        std::int64_t baseline = 0;
        std::int64_t peak = 0;
        std::int64_t clusterBaseline = 0;  ///< For znodes, m_znodeBalance at the baseline.
        int risingSamples = 0;
        VirtualTime firstRiseAt;
        VirtualTime lastRiseAt;
        std::optional<Symptom> symptom;
    };
    struct Usage {
        ClientProcess client;
        std::map<Resource, std::int64_t> counts;  ///< For znodes, those it has created minus those it has deleted.
        std::map<Resource, Rise> rises;
    };

    void onFired(const trace::Record& record, const trace::WatchFired& fired, TableView tables);

    void countZnodes(const tree::Txn& txn);
    Usage* usageOf(SessionId session);
    /// Counts the sessions and watches of each process.
    void recount();
    void follow(Usage& usage, Resource resource, VirtualTime now);

    const ClientDirectory& m_sessions;
    SymptomSink& m_sink;

    std::map<EventKey, Notified> m_notified;
    Bursts<std::string, Herd> m_herds;
    std::map<std::string, Usage> m_usages;  ///< By ClientProcess::key().
    std::int64_t m_znodeBalance = 0;        ///< The znodes that anybody has created, minus those that were deleted.
    std::int64_t m_sampledZnodeBalance = 0;
};

}  // namespace qs::analysis
