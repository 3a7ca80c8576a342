// Finds the sessions that the logs mention, and which of them have expired.
#pragma once

#include "engine/analysis/client_directory.h"
#include "engine/analysis/logs/log_evidence.h"

namespace qs::analysis {

struct LoggedSessions {
    std::map<SessionId, TracedSession> sessions;  ///< They have no connections and no requests.
    std::vector<Symptom> expiries;
};

/// `outages` has the ensemble's Outage symptoms, and may have others.
LoggedSessions findSessions(const LogEvidence& evidence, const std::vector<Symptom>& outages);

}  // namespace qs::analysis
