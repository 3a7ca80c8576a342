// Accumulates the state that scenario steps query, from the trace and the client responses.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "engine/analysis/program_sessions.h"
#include "engine/base/containers.h"
#include "engine/invariants/committed_order.h"
#include "engine/simulation/scenario/scenario.h"
#include "engine/simulation/scenario/stale_read_detector.h"
#include "engine/trace/record/checkpoint.h"

namespace qs::scenario {

class RunObserver {
public:
    void observe(const std::vector<trace::Record>& records, const trace::Tables& tables);
    void observe(std::vector<client::ResponseWithClientName> responses);
    /// Continues at a checkpoint, whose tables replace the earlier ones.
    void restore(const trace::Checkpoint& checkpoint, const trace::Tables& tables);
    void onRequestSent(const std::string& client) {
        ++m_pending[client];
        ++m_requestCounts[client];
        ++m_totalPendingRequestCount;
    }
    /// Records that the client was killed, so its pending requests will never receive a response.
    void onClientKilled(const std::string& client);
    /// Returns the number of pending requests from running clients.
    std::int64_t totalPendingRequestCount() const { return m_totalPendingRequestCount; }
    /// Returns true if the responses that no step has examined yet hold more than MaxResponseBytes of data.
    bool exceedsResponseLimit() const { return m_responseBytes > MaxResponseBytes; }
    static constexpr std::size_t MaxResponseBytes = 256UZ << 20U;
    /// Hides the response to the client's last request from the scenario's `expect` steps.
    void ignoreLastRequest(const std::string& client) { m_ignored.emplace(client, m_requestCounts[client]); }

    /// Forgets the events so far, such as writes, syncs and ballots. What describes the present state remains.
    void forgetPastEvents();

    /// Returns true if a committed transaction affects a znode that matches the pattern (see tree::matchesPattern()).
    /// This includes transactions that a new leader committed by establishing its epoch.
    bool hasCommittedPath(std::string_view pattern) const;
    /// An earlier write must not pass for the recovery of a program under test. hasCommittedPath() therefore forgets
    /// the checked paths at the next fault, and ephemeral znodes when their session ends.
    void onPathChecked(const std::string& pattern) {
        if (m_program.hasAppeared()) m_checkedPaths.insert(pattern);
    }
    const analysis::ProgramSessions& program() const { return m_program; }
    /// Returns the number of watch events for the path that servers have sent so far.
    int firedWatchCount(const std::string& path) const { return valueOrDefault(m_fired, path); }
    /// Returns the mode of the node's last sync, or nullopt if it has not synced since its last crash.
    std::optional<trace::SyncMode> lastSyncMode(NodeId node) const;
    /// Returns the epoch in which the node last started serving, or 0 if it never has.
    Epoch servingEpoch(NodeId node) const { return valueOrDefault(m_epochs, node); }
    /// Returns the client's responses that no `expect` step has consumed yet, oldest first.
    std::deque<client::ResponseWithClientName>& responses(const std::string& client);
    /// Returns the number of the client's pending requests.
    int pendingRequestCount(const std::string& client) const { return valueOrDefault(m_pending, client); }
    bool hasSentRequests(const std::string& client) const { return m_pending.contains(client); }
    /// Returns the transaction last proposed with this zxid, or 0 if there is none.
    trace::TxnRef proposedTxn(Zxid zxid) const { return valueOrDefault(m_proposed, zxid); }
    /// Returns the zxid that a message acknowledges, or 0 if the message is not an ACK. `sent` is the sequence number
    /// of the MessageSent record. The zxid is available until the first observe() call after the ACK is received.
    Zxid ackedZxid(std::uint64_t sent) const { return valueOrDefault(m_acks, sent); }
    bool hasSeenStaleRead() const { return m_staleReads.hasFoundOne(); }
    /// Returns the number of built-in clients that believe that they hold a lock or lead, without the killed ones.
    std::size_t holderCount() const { return m_holders.size(); }

    /// Returns true if a quorum of acceptors has accepted the value.
    bool isChosen(const std::string& value) const { return m_chosen.contains(value); }
    bool isAnyValueChosen() const { return !m_chosen.empty(); }
    /// Returns true if the node has learned the value since it last started.
    bool hasLearned(NodeId node, const std::string& value) const {
        auto* found = findValue(m_learned, node);
        return found && *found == value;
    }
    /// Returns the number of distinct Paxos ballots started. A ballot can start twice if its proposer crashed before
    /// persisting the round.
    std::uint64_t ballotCount() const { return m_ballots.size(); }

private:
    template <class Key, class Value>
    static Value valueOrDefault(const std::map<Key, Value>& map, const Key& key) {
        return valueOr(map, key);
    }
    void recordCommitted(trace::TxnRef txn, const trace::Tables& tables);
    void observeCommand(const command::Command& command);

    analysis::ProgramSessions m_program;
    StaleReadDetector m_staleReads;
    std::set<std::string> m_holders;
    std::set<std::string> m_checkedPaths;  ///< The patterns that steps have checked since the last fault.
    invariants::CommittedOrder m_order;
    std::set<std::string, std::less<>> m_committed;  ///< The paths affected by committed transactions.
    std::map<std::string, int> m_fired;
    std::map<NodeId, trace::SyncMode> m_sync;
    std::map<NodeId, Epoch> m_epochs;
    std::map<Zxid, trace::TxnRef> m_proposed;
    /// The zxid of each ACK, keyed by the sequence number of its MessageSent record.
    std::map<std::uint64_t, Zxid> m_acks;
    /// The keys of received ACKs. The next observe() call removes them from m_acks.
    std::vector<std::uint64_t> m_receivedAcks;
    std::map<std::string, std::deque<client::ResponseWithClientName>> m_responses;
    /// An upper bound on the data size of m_responses. The value is exact whenever it exceeds the limit.
    std::size_t m_responseBytes = 0;
    std::map<std::string, int> m_pending;
    /// For each killed client, the number of requests that were pending when it was killed.
    std::map<std::string, int> m_abandoned;
    std::int64_t m_totalPendingRequestCount = 0;
    std::map<std::string, std::uint64_t> m_requestCounts;  ///< Keyed by client.
    std::set<std::pair<std::string, std::uint64_t>> m_ignored;
    std::set<std::string> m_chosen;
    std::map<NodeId, std::string> m_learned;
    std::set<Ballot> m_ballots;
};

}  // namespace qs::scenario
