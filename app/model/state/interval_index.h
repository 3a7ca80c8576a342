// The intervals of a run: when each fault was active, and when each node had which role. Queries take a sequence
// number, so a view that reads the trace later can look up the state at any record without tracking it again.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "app/model/store/projection.h"
#include "app/model/store/record_store.h"
#include "engine/base/membership.h"
#include "engine/trace/command/command.h"

namespace qs::app {

enum class FaultKind : std::uint8_t { Cut, Hold, Delay, Clog, Dead, Frozen, Slow, Disk, Clock };

/// An interval during which a node or link fault was active.
struct FaultSpan {
    FaultKind kind;
    NodeId from;                 ///< The faulty node, or the sender of the faulty link.
    NodeId to;                   ///< The receiver of the faulty link, or null for a node fault.
    std::uint64_t beginSeq = 0;  ///< The record that began the fault.
    /// The record that ended the fault, or 0. A stall also ends at `endAt` without such a record.
    std::uint64_t endSeq = 0;
    VirtualTime beginAt;
    VirtualTime endAt = VirtualTime::never();
    /// The record from which the user sees this span as a fault. It normally equals `beginSeq`. If a scenario holds
    /// messages only to present them one at a time, it is 0 until a non-scenario command changes the holds on the link.
    std::uint64_t injectedSeq = 0;
};

/// The state of a node from the record `seq` until its next span begins.
struct NodeSpan {
    std::uint64_t seq = 0;
    VirtualTime from;
    trace::Role role = trace::Role::Down;
    trace::Phase phase = trace::Phase::None;
    Epoch epoch;
    bool alive = false;
    bool frozen = false;
    bool serving = false;
    bool operator==(const NodeSpan&) const = default;
};

/// The faults between a client and the nodes.
struct ClientLinkFault {
    NodeSet cutFrom;
    VirtualTime delay;
    bool isActive() const { return !cutFrom.empty() || delay.us != 0; }
    bool operator==(const ClientLinkFault&) const = default;
};

class IntervalIndex final : public Projection {
public:
    IntervalIndex(const RecordStore& records, const Membership& membership);

    void apply(const trace::Record& r) override;

    /// Returns all node and link faults, ordered by `beginSeq`.
    const std::vector<FaultSpan>& faults() const { return m_faults; }
    /// Returns the faults whose `beginSeq`, `injectedSeq` or `endSeq` is `seq`, in the order in which that record
    /// changed them.
    std::vector<FaultSpan> faultsChangedBy(std::uint64_t seq) const;
    /// Returns the last fault of this kind and location that began at or before record `seq`, or nullptr. The fault may
    /// have ended.
    const FaultSpan* lastFault(FaultKind kind, NodeId from, NodeId to, std::uint64_t seq) const;
    bool isCut(NodeId from, NodeId to, std::uint64_t seq) const;

    /// Returns the spans of a member of the ensemble, in order. The first one starts with the run.
    const std::vector<NodeSpan>& spans(NodeId node) const { return m_nodes.at(node); }
    /// Returns the state of a member after the record `seq`.
    const NodeSpan& spanAt(NodeId node, std::uint64_t seq) const;
    /// Returns the last time up to `t` at which a leader started serving, or never() if none had.
    VirtualTime lastLeaderStartTime(VirtualTime t) const;

    /// Returns the client's link faults just after record `seq`. `client` is the name that the client had at that
    /// point.
    ClientLinkFault clientFault(const std::string& client, std::uint64_t seq) const;
    /// Returns when the client's link to `node` was cut, or never() if it is not cut at `t`.
    VirtualTime clientLinkCutTime(const std::string& client, NodeId node, VirtualTime t) const;

private:
    struct ClientChange {
        std::uint64_t seq = 0;
        VirtualTime at;
        ClientLinkFault fault;
    };

    void applyToNode(const trace::Record& r, std::vector<NodeSpan>& spans);
    void applyToLinks(const trace::Record& r);
    /// Begins or ends a fault. `until` is the end of a new fault, if it is known in advance.
    void setFault(const trace::Record& r, FaultKind kind, NodeId from, NodeId to, bool active,
                  VirtualTime until = VirtualTime::never());

    const RecordStore& m_records;
    std::vector<FaultSpan> m_faults;
    /// Indices into m_faults by kind and location, ascending. Only the last one of each can be active.
    std::map<std::tuple<FaultKind, NodeId, NodeId>, std::vector<std::size_t>> m_byLocation;
    std::multimap<std::uint64_t, std::size_t> m_changedBy;  ///< Indices into m_faults by record.
    std::map<std::pair<NodeId, NodeId>, int> m_holds;       ///< The number of holds on each link.
    std::map<NodeId, std::vector<NodeSpan>> m_nodes;
    std::vector<VirtualTime> m_leaderStarts;
    std::map<std::string, std::vector<ClientChange>> m_clients;
};

/// Returns whether a `name` command caused the record. That command moves the faults of a client to its new name.
bool isCausedByRename(const trace::Record& r, const RecordStore& records);

/// Returns the ResetClient or CloseClientConnection command in the record. Returns nullopt for any other record, or if
/// an external client closed its own connection.
std::optional<command::Command> connectionResetOf(const trace::Record& r, const trace::Tables& tables);

}  // namespace qs::app
