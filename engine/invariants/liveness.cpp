#include <fmt/ranges.h>

#include <deque>
#include <map>
#include <vector>

#include "engine/base/containers.h"
#include "engine/base/format.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/invariants/healthy_core.h"
#include "engine/invariants/history_tree.h"
#include "engine/invariants/properties.h"

namespace qs::invariants {

namespace {

/// Checks the healthy core (healthy_core.h) at deadlines after the last fault. At the first deadline,
/// TimeLimits::maxElectionTime(), all nodes in the core must be serving in the same epoch. Further deadlines follow
/// every syncLimit. At each one, every node must have kept serving, applied everything that the leader had applied at
/// the previous deadline, and responded to all requests received by then.
///
/// If the core converges with no outstanding requests before the first deadline, the invariant counts as evaluated
/// immediately. Nothing is guaranteed if messages or disks are too slow for initLimit or syncLimit.
class Liveness : public Checker {
public:
    Liveness(const Membership& membership, const TimeLimits& limits, std::string_view id)
        : Checker(id, "Liveness",
                  "Once a quorum is free of faults and of interference from other nodes, it elects a leader in bounded "
                  "time. The quorum's members converge, and every request gets a response."),
          m_faults(membership),
          m_limits(limits) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        if (r.at > m_due) verify(r, tables);
        const bool disturbed = m_faults.observe(r, tables);
        measureLatency(r);
        measureDisk(r);
        const bool moved = r.node && update(r);
        if (disturbed) {
            m_core = m_faults.nodes();
            m_pastFirstDeadline = false;
            m_maxLatency = m_maxWriteLatency = {};
            m_measured = 0;
            m_due = m_faults.lastFaultTime() + m_limits.maxElectionTime();
            m_done = m_core.empty();
        } else if (moved && !m_done && r.at >= m_faults.lastFaultTime() && isSettled()) {
            recordEvaluation(true);
            m_done = true;
        }
    }

private:
    struct Node {
        bool serving = false;
        bool leads = false;
        Epoch epoch;
        trace::TxnRef applied;
        std::map<ConnectionId, std::deque<VirtualTime>> pending;  ///< arrival times of the outstanding requests
    };

    /// Updates the state of the record's node. Returns true if isSettled() may have become true as a result.
    bool update(const trace::Record& r) {
        if (const auto* applied = trace::as<trace::Applied>(r)) {
            m_nodes[r.node].applied = applied->txn;
        } else if (const auto* reset = trace::as<trace::TreeReset>(r)) {
            m_nodes[r.node].applied = reset->txn;
        } else if (const auto* role = trace::as<trace::RoleChanged>(r)) {
            m_nodes[r.node].leads = role->role == trace::Role::Leading;
            // A replica with a request log keeps serving while its leader changes.
            if (traitsOf(role->phase).hasRequestLog) m_nodes[r.node].epoch = role->epoch;
        } else if (const auto* serving = trace::as<trace::ServingStarted>(r)) {
            m_nodes[r.node].serving = true;
            m_nodes[r.node].epoch = serving->epoch;
        } else if (trace::as<trace::ServingStopped>(r)) {
            m_nodes[r.node].serving = false;
            m_stoppedServing.insert(r.node);
            return false;
        } else if (trace::as<trace::NodeKilled>(r)) {
            m_nodes[r.node] = {};
            return false;
        } else if (const auto* call = trace::as<trace::ClientCall>(r)) {
            m_nodes[r.node].pending[call->connection].push_back(r.at);
            return false;
        } else if (const auto* response = trace::as<trace::ClientReturn>(r)) {
            onResponse(m_nodes[r.node].pending, response->connection);
        } else if (const auto* gone = trace::as<trace::ClientDisconnected>(r)) {
            onDisconnected(r, m_nodes[r.node].pending, gone->connection);
        } else {
            return false;
        }
        return true;
    }
    /// Measures message latency within the core, sampling one message at a time.
    void measureLatency(const trace::Record& r) {
        if (const auto* sent = trace::as<trace::MessageSent>(r)) {
            if (m_measured != 0 || sent->channel == trace::Channel::Election || r.at < m_faults.lastFaultTime()) return;
            if (!m_core.contains(r.node) || !m_core.contains(sent->to)) return;
            m_measured = r.seq;
            m_sentAt = r.at;
        } else if (const auto* received = trace::as<trace::MessageReceived>(r)) {
            if (received->sent != m_measured) return;
            m_maxLatency = std::max(m_maxLatency, r.at - m_sentAt);
            m_measured = 0;
        } else if (const auto* dropped = trace::as<trace::MessageDropped>(r)) {
            if (dropped->sent == m_measured) m_measured = 0;
        }
    }
    /// Measures disk latency in the healthy core, from the record that caused a write until the write is durable. If
    /// the causing record is no longer in m_times, the oldest time in m_times is used.
    void measureDisk(const trace::Record& r) {
        m_times.resize(TimeBufferSize);
        m_times[r.seq % TimeBufferSize] = r.at;
        const bool isWrite = isOneOf<trace::Persisted, trace::SlotAccepted, trace::BallotPromised>(r.event);
        if (!isWrite || r.cause == 0 || !m_core.contains(r.node)) return;
        const VirtualTime begun = m_times[(r.seq - r.cause < TimeBufferSize ? r.cause : r.seq + 1) % TimeBufferSize];
        if (begun >= m_faults.lastFaultTime()) m_maxWriteLatency = std::max(m_maxWriteLatency, r.at - begun);
    }
    /// Returns true if the timeouts are long enough for the measured latencies. Joining a leader takes eight sequential
    /// messages and two writes on each side. A ping waits up to half a tick and then makes a round trip. A request
    /// takes four messages and a write.
    bool canKeepLeader() const {
        const auto duration = [this](std::int64_t hops, std::int64_t writes) {
            return VirtualTime{m_maxLatency.us * hops + m_maxWriteLatency.us * writes};
        };
        return duration(8, 4) < m_limits.initTimeout() && duration(2, 0) + m_limits.tick < m_limits.syncTimeout() &&
               duration(4, 1) < m_limits.syncTimeout();
    }

    /// Returns true if a round trip between the core's sites is much shorter than the timeouts. Otherwise, votes can
    /// split again and again (Raft, section 5.6). The sampled messages may all have stayed within one site.
    bool areSitesClose() const {
        constexpr std::int64_t RoundTripsPerTimeout = 8;
        return 2 * m_faults.longestOneWayTime(m_core).us * RoundTripsPerTimeout < m_limits.syncTimeout().us;
    }

    static void onResponse(std::map<ConnectionId, std::deque<VirtualTime>>& pending, ConnectionId connection) {
        const auto it = pending.find(connection);
        if (it == pending.end()) return;
        it->second.pop_front();
        if (it->second.empty()) pending.erase(it);
    }

    /// A client that disconnects after waiting longer than syncLimit counts as having received no response.
    void onDisconnected(const trace::Record& r, std::map<ConnectionId, std::deque<VirtualTime>>& pending,
                        ConnectionId connection) {
        const auto it = pending.find(connection);
        if (it == pending.end()) return;
        if (it->second.front() + m_limits.syncTimeout() < r.at) m_gaveUp.insert(r.node);
        pending.erase(it);
    }

    bool isSettled() const {
        const Node* leader = leaderOfCore();
        if (!leader) return false;
        for (const NodeId n : m_core.nodes()) {
            auto* found = findValue(m_nodes, n);
            if (!found || !found->pending.empty() || found->applied != leader->applied) return false;
        }
        return true;
    }
    /// Returns the leader if it is in the core and all core nodes serve in its epoch, or null otherwise.
    const Node* leaderOfCore() const {
        const Node* leader = nullptr;
        for (const NodeId n : m_core.nodes()) {
            auto* found = findValue(m_nodes, n);
            if (!found || !found->serving) return nullptr;
            if (found->leads) leader = found;
        }
        if (!leader) return nullptr;
        for (const NodeId n : m_core.nodes())
            if (m_nodes.at(n).epoch != leader->epoch) return nullptr;
        return leader;
    }

    std::string coreText() const { return fmt::format("{}", fmt::join(m_core.nodes(), ",")); }

    void verify(const trace::Record& r, const trace::Tables& tables) {
        if (m_core.empty() || !canKeepLeader() || !areSitesClose()) {
            recordEvaluation(false);
            m_done = true;
            m_due = VirtualTime::never();
        } else if (m_pastFirstDeadline) {
            checkProgress(r, tables);
            startPeriod(leaderOfCore());
        } else {
            checkElected(r);
        }
    }
    /// Starts the period that ends at the next liveness deadline. If `leader` is null, no deadline is set, because the
    /// missing leader has already been reported as a violation.
    void startPeriod(const Node* leader) {
        m_previousDeadline = m_due;
        m_due = leader ? m_due + m_limits.syncTimeout() : VirtualTime::never();
        m_common = leader ? leader->applied : trace::TxnRef{};
        m_stoppedServing.clear();
        m_gaveUp.clear();
    }
    void checkElected(const trace::Record& r) {
        recordEvaluation(true);
        m_done = true;
        m_pastFirstDeadline = true;
        const Node* leader = leaderOfCore();
        if (!leader) {
            reportViolation(
                r, makeText<Phrase::NoCommonEpoch>(coreText(), m_faults.lastFaultTime(), m_limits.maxElectionTime()));
        }
        startPeriod(leader);
    }
    void checkProgress(const trace::Record& r, const trace::Tables& tables) {
        recordEvaluation(true);
        const VirtualTime since = m_faults.lastFaultTime();
        for (const NodeId n : m_core.nodes()) {
            const Node& node = m_nodes[n];
            if (m_stoppedServing.contains(n))
                return reportViolation(r, makeText<Phrase::StopsServing>(coreText(), since, n, m_previousDeadline));
            if (!isHistoryPrefix(m_common, node.applied, tables))
                return reportViolation(
                    r, makeText<Phrase::MissingCommittedTxns>(coreText(), since, n, m_previousDeadline));
            if (m_gaveUp.contains(n)) return reportViolation(r, makeText<Phrase::ClientTimedOut>(coreText(), since, n));
            for (const auto& [connection, pending] : node.pending) {
                if (pending.front() <= m_previousDeadline)
                    return reportViolation(
                        r, makeText<Phrase::RequestStillPending>(coreText(), since, n, pending.front()));
            }
        }
    }

    HealthyCore m_faults;
    TimeLimits m_limits;
    std::uint64_t m_measured = 0;   ///< sequence number of the sampled message's MessageSent record, or 0
    VirtualTime m_sentAt;           ///< time at which the sampled message was sent
    VirtualTime m_maxLatency;       ///< highest message latency since the last fault
    VirtualTime m_maxWriteLatency;  ///< highest disk write latency since the last fault
    static constexpr std::size_t TimeBufferSize = 4096;
    std::vector<VirtualTime> m_times;  ///< ring buffer of record times, indexed by sequence number
    std::map<NodeId, Node> m_nodes;
    NodeSet m_core;
    bool m_done = true;
    bool m_pastFirstDeadline = false;
    VirtualTime m_due = VirtualTime::never();  ///< next deadline
    VirtualTime m_previousDeadline;
    trace::TxnRef m_common;    ///< the leader's last applied transaction at the previous deadline
    NodeSet m_stoppedServing;  ///< nodes that have stopped serving since the previous deadline
    /// Nodes from which a client has disconnected since the previous deadline, after waiting longer than syncLimit for
    /// a reply.
    NodeSet m_gaveUp;
};

}  // namespace

std::unique_ptr<Checker> makeLivenessChecker(const Membership& membership, const TimeLimits& limits,
                                             std::string_view id) {
    return makeChecker<Liveness>(membership, limits, id);
}

}  // namespace qs::invariants
