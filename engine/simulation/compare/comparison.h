// Two to four systems under one clock, with one list of commands and one workload. They share nothing else: the trace
// of each is that of the same system run alone.
#pragma once

#include <map>
#include <memory>

#include "engine/invariants/checker.h"
#include "engine/invariants/read_only_servers.h"
#include "engine/simulation/compare/distance.h"
#include "engine/simulation/compare/metrics.h"
#include "engine/simulation/compare/plan.h"
#include "engine/simulation/scenario/scenario.h"

namespace qs::compare {

/// One of the systems, with what its clients have seen.
class System {
public:
    explicit System(const SystemPlan& plan);

    /// Executes the command now. If the system cannot do it at this moment, rejections() says so.
    void execute(const TimedCommand& entry);
    /// Handles all events up to and including `until`. Does nothing if that is not after simulator().now().
    void runUntil(VirtualTime until);

    const SystemPlan& plan() const { return m_plan; }
    const sim::Simulator& simulator() const { return m_simulator; }
    const History& history() const { return m_history; }
    const Lineage& lineage() const { return m_lineage; }
    const std::vector<trace::CheckerStatus>& checks() const { return m_checks; }
    /// The first violation that a check has found; nullopt: none.
    const std::optional<trace::Violation>& firstViolation() const { return m_firstViolation; }
    /// All cuts that divided the servers, in the order of their times.
    const std::vector<Partition>& partitions() const { return m_partitions; }
    /// Time of the last command that was not for a client: of a fault or its end, as a rule. 0: there was none.
    VirtualTime changedAt() const { return m_changedAt; }
    /// How far the servers were from their quorums; the first entry is that of the start.
    const std::vector<QuorumDistances>& distances() const { return m_distances.all(); }
    /// Number of writes that are at risk now, or were so when a cut ended.
    std::size_t atRisk() const;
    struct Rejection {
        VirtualTime at;
        std::string command;
        Text reason;
    };
    const std::vector<Rejection>& rejections() const { return m_rejections; }
    /// Trace records since the last call, with the findings of the checks.
    trace::Batch takeBatch();
    /// The run so far as a scenario, which gives the same trace. `until`: an earlier moment at which it ends.
    scenario::Scenario toScenario(VirtualTime until = VirtualTime::never()) const;

private:
    bool submit(const command::Command& command, const std::string& text);
    bool submitRequest(command::ClientVerb verb, const command::ClientRequest& like);
    std::string currentReader(NodeId node, const std::string& reader);
    void submitReadyWrites();
    void processResponses();
    void collect();
    void recordStoppedServers();
    void updatePartitions();
    Writes atRiskWith(const std::vector<NodeSet>& sides) const { return compare::atRisk(m_history, m_lineage, sides); }

    SystemPlan m_plan;
    sim::Simulator m_simulator;
    check::Suite m_suite;
    std::vector<trace::CheckerStatus> m_checks;
    std::optional<trace::Violation> m_firstViolation;
    Lineage m_lineage;
    History m_history;
    std::map<std::string, std::uint64_t> m_requestCounts;  ///< number of requests, by client
    std::map<std::string, command::ClientStart> m_clients;
    check::ReadOnlyServers m_readOnly;
    std::map<NodeId, std::string>
        m_readOnlyClients;  ///< clients in the place of readers, at servers that are or were read-only
    std::map<std::pair<std::string, std::uint64_t>, std::size_t> m_inFlight;  ///< operations without an answer
    /// Commands of the writes whose clients read first, by operation. An operation of m_inFlight that is here waits for
    /// that.
    std::map<std::size_t, std::string> m_deferredWrites;
    std::vector<std::size_t> m_readyWrites;  ///< of those, the operations whose reads were answered at this instant
    std::vector<std::pair<VirtualTime, std::string>> m_commands;
    std::vector<Rejection> m_rejections;
    std::vector<Partition> m_partitions;
    VirtualTime m_changedAt;
    DistanceTracker m_distances;
    Writes m_previouslyAtRisk;  ///< when a cut ended
    trace::Batch m_pending;
};

/// metricsByDistance() of the whole run so far.
inline std::vector<DistanceMetrics> metricsByDistance(const System& system) {
    return metricsByDistance(system.history(), system.distances(), system.partitions());
}

class Comparison {
public:
    explicit Comparison(const Plan& plan);

    /// Gives the commands that are due up to and including `until`, and lets all systems run up to then.
    void runUntil(VirtualTime until);
    /// Like runUntil(), but advances by at most one second. Between slices, the caller can take the trace or cancel.
    void runSlice(VirtualTime until) { runUntil(std::min(until, m_now + VirtualTime::ofMs(1000))); }
    /// Describes the memory limit that a system has exceeded, or returns nullopt. Check this between slices.
    std::optional<std::string> exceededLimit() const;
    /// Adds a command for all systems to the plan, and gives it if it is due. Requires: order.at >= now().
    void add(const TimedCommand& entry);
    /// Takes back the commands of the plan that are not due yet. Requires: the load has begun.
    void dropFutureCommands();
    VirtualTime now() const { return m_now; }
    /// The plan, with all commands that were added.
    const Plan& plan() const { return m_plan; }
    std::vector<System>& systems() { return m_systems; }
    const std::vector<System>& systems() const { return m_systems; }

private:
    Plan m_plan;
    std::multimap<VirtualTime, TimedCommand>
        m_scheduled;  ///< pending orders; those with equal times keep their insertion order
    VirtualTime m_now;
    std::vector<System> m_systems;
};

}  // namespace qs::compare
