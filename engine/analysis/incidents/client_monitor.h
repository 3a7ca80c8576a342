// Watches what happens to clients. Reports Expiry and Refusals.
#pragma once

#include <deque>

#include "engine/analysis/incidents/process_monitor.h"

namespace qs::analysis {

class ClientMonitor {
public:
    /// Requires: `sessions` and `processes` apply each record first.
    ClientMonitor(const trace::EnsembleSettings& settings, const SessionDirectory& sessions,
                  const ProcessMonitor& processes, SymptomSink& sink);

    /// Returns the events that apply() needs.
    static trace::EventTypeSet eventTypes();
    void apply(const trace::Record& record, TableView tables);
    void check(VirtualTime now) { m_refusals.flush(now); }

private:
    /// A leader's decision to expire a session, which has not been committed yet.
    struct Decision {
        VirtualTime at;
        NodeId leader;
        bool isForced = false;
    };

    void onDecided(const trace::Record& record, SessionId session);
    void onExpired(const TracedSession& session, NodeId appliedBy);
    void onReturned(SessionId session, VirtualTime at);
    void onRefused(const trace::Record& record, const Text& reason, SessionId session);

    const trace::EnsembleSettings& m_settings;
    const SessionDirectory& m_sessions;
    const ProcessMonitor& m_processes;
    SymptomSink& m_sink;
    std::map<NodeId, std::uint64_t> m_lastSessionTick;  ///< The record of each node's last check for expired sessions.
    std::map<SessionId, Decision> m_decisions;
    std::deque<Symptom> m_expiries;  ///< The latest ones whose clients have not returned.
    SessionId m_lastCaller;          ///< The session of the last request.
    Bursts<std::pair<RefusalReason, std::string>, Refusals> m_refusals;
};

}  // namespace qs::analysis
