// Watches what happens to the clients that hold locks, lead or are registered. Reports Disruption and Disconnects.
#pragma once

#include "engine/analysis/incidents/symptom_sink.h"
#include "engine/analysis/lock_tracker.h"

namespace qs::analysis {

/// Returns what the claim means to its client, if the client holds it.
Holding::Role roleOf(const Claim& claim);

class HolderMonitor {
public:
    /// Requires: `clients` applies each record first.
    HolderMonitor(const ClientDirectory& clients, SymptomSink& sink);

    void restore(const trace::Checkpoint& checkpoint, TableView tables) { m_locks.restore(checkpoint, tables); }
    void apply(const trace::Record& record, TableView tables);
    void check(VirtualTime now);

private:
    /// What has happened to one session lately. It becomes a symptom once it turns out to be more than routine.
    struct Episode {
        Symptom symptom;
        VirtualTime lastEventAt;
        bool isNotable = false;

        Disruption& detail() { return std::get<Disruption>(symptom.detail); }
        /// Whether the loss begins another episode.
        bool isUnrelatedTo(const Claim& lost, VirtualTime now) const;
    };

    /// Returns the session's episode, and begins one if there is none.
    Episode& episodeOf(SessionId session, VirtualTime now);
    void onDisconnected(const ConnectionSpan& connection, VirtualTime now);
    void onResumed(SessionId id, VirtualTime now);
    void onLost(const Claim& claim, VirtualTime now);
    void onAcquired(const Claim& claim, VirtualTime now);
    void onWatchFired(SessionId watcher, const std::string& path, VirtualTime now);
    /// Calls `change` for each recent loss of `path` that has no successor.
    void forEachVacancy(const std::string& path, VirtualTime now, auto change);
    /// Returns when the session has tried to get back what it had lost, or never().
    VirtualTime retryTime(SessionId session, const Holding& lost) const;
    void touch(Episode& episode, VirtualTime now);
    void reportChanges();

    const ClientDirectory& m_clients;
    SymptomSink& m_sink;
    LockTracker m_locks;
    Bursts<NodeId, Disconnects> m_disconnects;
    std::map<SessionId, Episode> m_episodes;
    /// The sessions that have lost something, by Holding::path and by its parent. An episode may have ended since.
    std::set<std::pair<std::string, SessionId>> m_vacancies;
    std::set<SessionId> m_touched;  ///< The episodes that the current record has changed.
};

}  // namespace qs::analysis
