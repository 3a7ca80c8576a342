// Facts that the trace of a running scenario and the answers to its clients have shown so far, in the form in which the
// steps need them.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "engine/invariants/committed_order.h"
#include "engine/simulation/scenario/scenario.h"

namespace qs::scenario {

class RunObserver {
public:
    void observe(const std::vector<trace::Record>& records, const trace::Tables& tables);
    void observe(std::vector<client::NamedResponse> responses);
    void onRequestSent(const std::string& client) {
        ++m_pending[client];
        ++m_requestCounts[client];
        ++m_totalPending;
    }
    /// Records that the client was killed, so its pending requests will never receive a response.
    void onClientKilled(const std::string& client);
    /// The number of requests of running clients that have no response yet.
    std::int64_t totalPending() const { return m_totalPending; }
    /// Returns true if the data in the responses that no step has examined exceeds MaxResponseBytes.
    bool holdsTooMuchData() const { return m_responseBytes > MaxResponseBytes; }
    static constexpr std::size_t MaxResponseBytes = std::size_t{256} << 20U;
    /// No step examines the answer to the last request of the client.
    void ignoreLastRequest(const std::string& client) { m_ignored.emplace(client, m_requestCounts[client]); }

    /// Whether a leader has committed a transaction about a znode that the pattern names (tree::matchesPattern()). That
    /// may be a transaction of an earlier leader, which the new one committed with its epoch.
    bool committed(std::string_view pattern) const;
    /// Number of watch events about the path that servers have sent since the start.
    int fired(const std::string& path) const { return valueOrDefault(m_fired, path); }
    /// Mode that a leader last chose to synchronize the node; nullopt: none since the node last died.
    std::optional<trace::SyncMode> sync(NodeId node) const;
    /// Epoch in which the node last began to serve; 0 if it never did.
    Epoch epoch(NodeId node) const { return valueOrDefault(m_epochs, node); }
    /// Answers to the client that no step has examined, oldest first. Steps remove those they examine.
    std::deque<client::NamedResponse>& responses(const std::string& client) { return m_responses[client]; }
    /// Number of the client's requests without an answer.
    int pending(const std::string& client) const { return valueOrDefault(m_pending, client); }
    /// Whether the client has submitted a request.
    bool hasSentRequests(const std::string& client) const { return m_pending.contains(client); }
    /// The transaction last proposed with this zxid; 0 if there is none.
    trace::TxnRef proposed(Zxid zxid) const { return valueOrDefault(m_proposed, zxid); }
    /// The zxid that an ACK acknowledges, by the seq of its MessageSent record; 0: it is none. Known until the records
    /// after those of its receipt are taken.
    Zxid ack(std::uint64_t sent) const { return valueOrDefault(m_acks, sent); }
    /// Whether a quorum of Paxos has accepted the value.
    bool isChosen(const std::string& value) const { return m_chosen.contains(value); }
    bool isAnyChosen() const { return !m_chosen.empty(); }
    /// Whether the running process of the node knows that the value is chosen.
    bool hasLearned(NodeId node, const std::string& value) const {
        const auto it = m_learned.find(node);
        return it != m_learned.end() && it->second == value;
    }
    /// Number of different ballots that proposers of Paxos have begun. One whose round was not on disk when its
    /// proposer died may begin twice.
    std::uint64_t ballots() const { return m_ballots.size(); }

private:
    template <class Key, class Value>
    static Value valueOrDefault(const std::map<Key, Value>& map, const Key& key) {
        const auto it = map.find(key);
        return it == map.end() ? Value{} : it->second;
    }
    void recordCommitted(trace::TxnRef txn, const trace::Tables& tables);

    check::CommittedOrder m_order;
    std::set<std::string, std::less<>> m_committed;  ///< paths
    std::map<std::string, int> m_fired;
    std::map<NodeId, trace::SyncMode> m_sync;
    std::map<NodeId, Epoch> m_epochs;
    std::map<Zxid, trace::TxnRef> m_proposed;
    std::map<std::uint64_t, Zxid> m_acks;       ///< by seq of the MessageSent record; until ack() forgets it
    std::vector<std::uint64_t> m_receivedAcks;  ///< their keys in m_acks
    std::map<std::string, std::deque<client::NamedResponse>> m_responses;
    std::size_t m_responseBytes = 0;  ///< An upper bound for the data in m_responses. Exact if it exceeds the limit.
    std::map<std::string, int> m_pending;
    std::map<std::string, int> m_abandoned;  ///< The part of m_pending that was pending when the client was killed.
    std::int64_t m_totalPending = 0;
    std::map<std::string, std::uint64_t> m_requestCounts;  ///< number of all requests, by client
    std::set<std::pair<std::string, std::uint64_t>> m_ignored;
    std::set<std::string> m_chosen;
    std::map<NodeId, std::string> m_learned;
    std::set<Ballot> m_ballots;
};

}  // namespace qs::scenario
