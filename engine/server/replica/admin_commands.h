// The four-letter words, and the state that only they report. Source: ZooKeeper 3.8.0 NIOServerCnxn, server.command,
// ServerMetrics; zookeeper-protocol.md 8. The responses differ from ZooKeeper's as follows:
// - Lines are sorted by id and path, not in hash table order.
// - wchc omits sessions without data watches.
// - mntr omits metrics without a counterpart here: pipeline stages, the JVM and percentiles.
// - dump omits empty sets, and rounds the expiry of a connection up to a tick instead of a multiple of 10 s.
#pragma once

#include <list>

#include "engine/server/replica/process_environment.h"
#include "engine/server/replica/replication.h"

namespace qs::replica {

inline constexpr std::size_t FourLetterWordBytes = 4;

class AdminCommands {
public:
    explicit AdminCommands(VirtualTime now) : m_startedAt(now) {}

    /// Responds to a four-letter word and closes the connection.
    void handle(ClientConnection& c, StepContext& ctx);
    /// Returns the response to a four-letter word that needs information about the process.
    static std::string formatEnvironmentResponse(std::string_view word, const ProcessEnvironment& environment,
                                                 const ReplicaConfig& config, const ReplicationStatus& status);

    /// Returns the whole response to mntr.
    std::string monitor(const ProcessEnvironment& environment, const StepContext& ctx) const;
    const std::list<std::pair<Zxid, std::uint64_t>>& digests() const { return m_digests; }
    std::int64_t traceMask() const { return m_traceMask; }

    /// Updates the metrics from a trace event of the peer.
    void observe(const trace::EmittedEvent& emitted, VirtualTime now, ServerStatistics& statistics);
    void onServiceUp(VirtualTime now, ServerStatistics& statistics);

private:
    std::string execute(const ClientConnection& c, std::string_view word, StepContext& ctx);
    void respond(const ClientConnection& c, const std::string& word, StepContext& ctx);
    std::string digestLines() const;
    void onApplied(const trace::Applied& applied, const tree::Txn& txn, ServerStatistics& statistics);
    void onRoleChanged(trace::Role role, VirtualTime now, ServerStatistics& statistics);

    VirtualTime m_startedAt;
    std::optional<VirtualTime> m_lookingSince;  ///< start of the current election
    std::optional<VirtualTime> m_downSince;     ///< start of the first election since the peer last served
    /// Recent tree digests, reported by the `hash` four-letter word.
    std::list<std::pair<Zxid, std::uint64_t>> m_digests;
    /// The trace mask, which `stmk` sets and `gtmk` reports. It has no other effect. The default matches ZooKeeper's.
    std::int64_t m_traceMask = 306;
};

}  // namespace qs::replica
