// Watches for clients that keep failing. Reports Refusals and FailedRequests.
#pragma once

#include "engine/analysis/incidents/symptom_sink.h"
#include "engine/trace/record/ensemble_settings.h"

namespace qs::analysis {

class FailureMonitor {
public:
    /// Requires: `sessions` applies each record first.
    FailureMonitor(const trace::EnsembleSettings& settings, const ClientDirectory& sessions, SymptomSink& sink);

    /// Returns the events that apply() needs.
    static trace::EventTypeSet eventTypes();
    void apply(const trace::Record& record, TableView tables);
    void check(VirtualTime now);

private:
    /// The errors that a client has received since its last success.
    struct Streak {
        VirtualTime start;
        VirtualTime end = {};
        std::uint64_t count = 0;
        std::map<tree::ErrorCode, std::uint64_t> unreportedCounts = {};
    };

    /// The last client that an Apache server has disconnected. Only the server's log has the reason.
    struct TurnedAway {
        ClientProcess client;
        VirtualTime at;
        bool isAmbiguous = false;  ///< The server has just disconnected another program too.
    };

    void onResponse(const trace::Record& record, const trace::ClientReturn& response, TableView tables);
    void onDisconnected(const trace::Record& record, const trace::ClientDisconnected& gone, const Text& reason);
    void addRefusal(const trace::Record& record, const Text& reason, const ClientProcess& client);
    void addFailures(const TracedRequest& last, VirtualTime start, std::uint64_t count);

    const trace::EnsembleSettings& m_settings;
    const ClientDirectory& m_sessions;
    DroppedResponses m_dropped;
    std::map<std::string, Streak> m_streaks;  ///< By program.
    std::map<NodeId, TurnedAway> m_turnedAway;
    Bursts<std::pair<RefusalReason, std::string>, Refusals> m_refusals;
    Bursts<std::pair<tree::ErrorCode, std::string>, FailedRequests> m_failures;
};

}  // namespace qs::analysis
