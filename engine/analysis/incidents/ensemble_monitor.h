// Watches whether the ensemble has a serving leader, and whether each member keeps up with it. Reports Outage, Lag,
// HeldRole, Reconfiguration and DataLoss.
#pragma once

#include <deque>

#include "engine/analysis/incidents/process_monitor.h"
#include "engine/trace/record/membership_tracker.h"

namespace qs::analysis {

class EnsembleMonitor {
public:
    /// Requires: `processes` applies each record first.
    EnsembleMonitor(const trace::EnsembleSettings& settings, ProcessMonitor& processes, SymptomSink& sink);

    /// Applies a record of a checkpoint. The changes that led to that state are not reported.
    void restore(const trace::Record& record, TableView tables);
    /// Call it once, before the first apply().
    void begin(const trace::Checkpoint& checkpoint);
    /// Returns the events that apply() needs.
    static trace::EventTypeSet eventTypes();
    void apply(const trace::Record& record, TableView tables);
    void check(VirtualTime now);

    /// Returns the serving leader, or else the last one, or None.
    NodeId lastLeader() const { return m_lastLeader; }

private:
    struct Member {
        trace::Role role = trace::Role::Down;
        NodeId leader;
        std::uint32_t term = 0;
        bool isServing = false;
        bool hasServed = false;
        Zxid applied;
        Lag rejoin;  ///< How the member has caught up since it last stopped serving.
        std::optional<Symptom> lag;
        std::optional<Symptom> heldRole;
    };
    /// The highest applied zxid at a check.
    struct Progress {
        VirtualTime at;
        Zxid zxid;
    };

    /// Returns true if the record can change who leads or serves.
    bool updateMember(const trace::Record& record, TableView tables);
    void updateMembership(const trace::Record& record);
    NodeId servingLeader(VirtualTime now) const;
    void updateLeader(VirtualTime now);
    void updateHeldRole(NodeId node, VirtualTime now);
    void updateLag(NodeId node, VirtualTime now);
    /// Returns since when the member has been behind, or nullopt if it is not.
    std::optional<VirtualTime> behindSince(NodeId node, VirtualTime now) const;

    const trace::EnsembleSettings& m_settings;
    ProcessMonitor& m_processes;
    SymptomSink& m_sink;
    trace::MembershipTracker m_membership;
    std::array<Member, NodeId::MaxTraceableId + 1> m_members;
    NodeId m_leader;
    NodeId m_lastLeader;
    std::uint64_t m_highestRank = 0;  ///< Of the leaders so far.
    bool m_isEpochExhausted = false;
    std::optional<Symptom> m_outage;
    VirtualTime m_startTime;
    bool m_isStartingUp = true;  ///< It is too early to expect a leader, or that every member serves.
    Zxid m_highestApplied;
    std::deque<Progress> m_progress;  ///< Oldest first. Only the first entry is older than the maximum lag.
};

}  // namespace qs::analysis
