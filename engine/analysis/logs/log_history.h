// What the logs of Apache ZooKeeper's servers show. examineLogs() takes the place of the SymptomDetector, which needs
// every message and timer. A log shows less, so the end of a log or a quiet period is never a symptom by itself.
#pragma once

#include "engine/analysis/client_directory.h"
#include "engine/analysis/incidents/incident_log.h"
#include "engine/analysis/logs/server_logs.h"

namespace qs::analysis {

struct LogHistory {
    ServerLogs logs;
    /// The members are those that the logs mention. Limits that they do not mention have the values of zoo_sample.cfg.
    trace::EnsembleSettings settings = {};
    bool hasLoggedLimits = false;  ///< The logs have tickTime, initLimit and syncLimit.
    std::string version = {};      ///< The last one that a server has logged, or empty.
    std::vector<Symptom> symptoms = {};
    /// The sessions that the logs mention. They have no connections and no requests.
    std::map<SessionId, TracedSession> sessions = {};
    /// When all servers were restarted one at a time and without an error. The brief outages of that time are no
    /// symptoms.
    std::vector<Period> rollingRestarts = {};
    std::vector<Citation> unwitnessedRestarts = {};  ///< The starts of servers whose exits no log shows.
    bool isStandalone = false;
    bool showsService = false;  ///< At some time, one of the servers was serving.
    /// The warnings and errors that belong to no symptom, and are not known to be harmless.
    WarningList otherWarnings = {};

    std::optional<TracedSession> findSession(SessionId id) const;
    /// Returns the session from this address that ended last, preferably by an expiry, or a null ID.
    SessionId findLastSessionAt(const std::string& address) const;
    trace::RecordingHeader header() const { return {settings, logs.startUnixMs}; }
    WallClock wallClock() const {
        return logs.hasDates ? WallClock(logs.startUnixMs) : WallClock::ofLines(LogStream::UndatedLineTime);
    }
    IncidentLog incidentLog() const { return {header(), wallClock(), symptoms, logs.end}; }
};

LogHistory examineLogs(ServerLogs logs);

}  // namespace qs::analysis
