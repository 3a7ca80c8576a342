// Notes what the servers saw of a client whose session has expired. Reports Expiry.
#pragma once

#include <deque>

#include "engine/analysis/incidents/process_monitor.h"

namespace qs::analysis {

class ExpiryMonitor {
public:
    /// Requires: `sessions` and `processes` apply each record first.
    ExpiryMonitor(const trace::EnsembleSettings& settings, const ClientDirectory& sessions,
                  const ProcessMonitor& processes, SymptomSink& sink);

    void apply(const trace::Record& record, TableView tables);

private:
    /// A leader's decision to expire a session, which has not been committed yet.
    struct Decision {
        VirtualTime at;
        NodeId leader;
        bool isForced = false;
    };

    void onDecided(const trace::Record& record, SessionId session);
    void onExpired(const TracedSession& session, NodeId appliedBy);
    void onDisconnected(const trace::Record& record, const trace::ClientDisconnected& gone, Phrase reason);
    /// Adds the end of a connection to what is known about its session. `deadline` is the time of the expiry.
    void addEvidence(Expiry& expiry, VirtualTime deadline, const trace::Record& record, Phrase reason) const;

    const trace::EnsembleSettings& m_settings;
    const ClientDirectory& m_sessions;
    const ProcessMonitor& m_processes;
    SymptomSink& m_sink;
    std::map<NodeId, std::uint64_t> m_lastSessionTick;  ///< The record of each node's last check for expired sessions.
    std::map<SessionId, Decision> m_decisions;
    std::map<SessionId, Expiry> m_disconnected;  ///< The evidence so far for the open sessions without a connection.
    std::deque<Symptom> m_expiries;              ///< The latest ones whose clients have not returned.
};

}  // namespace qs::analysis
