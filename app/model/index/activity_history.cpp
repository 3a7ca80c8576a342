#include "app/model/index/activity_history.h"

#include <algorithm>
#include <utility>

#include "engine/base/containers.h"
#include "engine/base/overload.h"

namespace qs::model {

namespace {

ServiceState serviceOf(const analysis::NodeSpan& node, bool isReadOnly, Protocol protocol) {
    if (!node.isAlive) return ServiceState::Down;
    if (node.isFrozen) return ServiceState::Frozen;
    // A proposer, acceptor or learner needs no leader to respond.
    if (node.isServing || traitsOf(protocol).hasRoles) return ServiceState::Serving;
    return isReadOnly ? ServiceState::ReadOnly : ServiceState::NotServing;
}

}  // namespace

ActivityHistory::ActivityHistory(const Membership& membership, const RecordStore& records,
                                 const IntervalIndex& intervals, const analysis::ClientDirectory& clients,
                                 const ClusterState& stateBefore)
    : m_records(&records),
      m_intervals(&intervals),
      m_clients(&clients),
      m_before(&stateBefore),
      m_begin(records.checkpoint().time) {
    for (TimeSeries* series : {&m_commits, &m_elections, &m_pendingProposals})
        series->add(m_begin, 0);
    for (const NodeId node : membership.allMembers().nodes())
        addNode(node, {});
}

void ActivityHistory::apply(const trace::Record& r) {
    advance(r.at);
    applyToNodes(r);
    applyToBands(r);
    applyToQueues(r);
    applyToLags(r);

    if (trace::establishesLeader(r)) m_elections.add(r.at, m_elections.current() + 1);
    if (trace::as<trace::Committed>(r)) m_commits.add(r.at, 1);

    const auto* response = trace::as<trace::ClientReturn>(r);
    const analysis::ReceivedRequest* request = response ? m_clients->pendingRequests().find(*response) : nullptr;
    if (request && request->isWrite) m_latencies.push_back(r.at - request->receivedAt);
}

void ActivityHistory::restore(const trace::Checkpoint& checkpoint) {
    for (const auto& [id, log] : checkpoint.logs) {
        if (NodeActivity* node = findNode(id))
            node->appliedPosition =
                m_records->positionOf(log.lastAppliedTxn ? log.lastAppliedTxn : log.lastCommittedTxn);
        m_committedPosition = std::max(m_committedPosition, m_records->positionOf(log.lastCommittedTxn));
    }
    setLags(m_begin);

    // The retained records are only an excerpt of what happened before the checkpoint.
    for (TimeSeries* series : {&m_commits, &m_elections, &m_pendingProposals})
        series->restart(m_begin);
    for (auto& [id, node] : m_nodes) {
        node.lag.restart(m_begin);
        node.inFlightMessages.restart(m_begin);
    }
    m_writeLatency = {};
    m_latencies.clear();
}

void ActivityHistory::advance(VirtualTime time) {
    if (time < m_secondStart + TimeSeries::OneSecond) return;

    if (!m_latencies.empty()) {
        std::ranges::sort(m_latencies);
        const auto percentile = [this](std::size_t percent) {
            return m_latencies[(m_latencies.size() * percent - 1) / 100];
        };
        m_writeLatency.add(m_secondStart, {percentile(50), percentile(99), m_latencies.back()});
        m_latencies.clear();
    }
    m_secondStart = VirtualTime{time.us - time.us % TimeSeries::OneSecond.us};
}

// --- Nodes and faults ----------------------------------------------------------------------------------------------

NodeActivity* ActivityHistory::findNode(NodeId node) {
    auto* found = findValue(m_nodes, node);
    if (!found || found->isRemoved) return nullptr;
    return found;
}

void ActivityHistory::addNode(NodeId node, VirtualTime at) {
    m_nodes[node].lag.add(at, 0);
    m_nodes[node].inFlightMessages.add(at, 0);

    m_outages.open({ServiceState::Absent, node, {}}, {});
    m_outages.close({ServiceState::Absent, node, {}}, at);
    m_outages.open({ServiceState::Down, node, {}}, at);
}

void ActivityHistory::applyToNodes(const trace::Record& r) {
    if (trace::as<trace::ServerAdded>(r) && !m_nodes.contains(r.node)) addNode(r.node, r.at);

    NodeActivity* removed = trace::as<trace::ServerRemoved>(r) ? findNode(r.node) : nullptr;
    if (!removed) return;

    for (const auto& [seq, flight] : m_before->inFlightMessages())
        if (flight.from == r.node && !trace::isHeartbeat(flight.message.kind))
            adjustInFlight(r.at, flight.message.to, -1);

    removed->isRemoved = true;
    removed->lag.add(r.at, TimeSeries::Unknown);
    removed->inFlightMessages.add(r.at, TimeSeries::Unknown);
    m_outages.close({ServiceState::Down, r.node, {}}, r.at);
    m_outages.open({ServiceState::Absent, r.node, {}}, r.at);
}

void ActivityHistory::applyToBands(const trace::Record& r) {
    for (const FaultSpan& fault : m_intervals->faultsChangedBy(r.seq)) {
        if (fault.beginSeq == r.seq) m_faults.open({fault.kind, fault.from, fault.to}, r.at, fault.endAt);
        if (fault.endSeq == r.seq) m_faults.close({fault.kind, fault.from, fault.to}, r.at);
    }
    if (!findNode(r.node)) return;

    const analysis::NodeSpan& node = m_intervals->roles().spans(r.node).back();
    const auto* readOnly = trace::as<trace::ReadOnlyChanged>(r);
    if (node.seq != r.seq && !readOnly) return;

    const bool wasReadOnly = m_before->node(r.node).isReadOnly;
    const ServiceState was =
        serviceOf(m_intervals->roles().spanAt(r.node, r.seq - 1), wasReadOnly, m_before->protocol());
    const ServiceState now = serviceOf(node, readOnly ? readOnly->on : wasReadOnly, m_before->protocol());
    if (now == was) return;

    m_outages.close({was, r.node, {}}, r.at);
    if (now != ServiceState::Serving) m_outages.open({now, r.node, {}}, r.at);
}

// --- Queues --------------------------------------------------------------------------------------------------------

void ActivityHistory::applyToQueues(const trace::Record& r) {
    const auto endFlight = [&](std::uint64_t sent) {
        auto* found = findValue(m_before->inFlightMessages(), sent);
        if (!found || trace::isHeartbeat(found->message.kind)) return;
        adjustInFlight(r.at, found->message.to, -1);
    };

    if (const auto* sent = trace::as<trace::MessageSent>(r)) {
        if (!trace::isHeartbeat(sent->kind)) adjustInFlight(r.at, sent->to, 1);
    } else if (const auto* received = trace::as<trace::MessageReceived>(r)) {
        endFlight(received->sent);
    } else if (const auto* dropped = trace::as<trace::MessageDropped>(r)) {
        endFlight(dropped->sent);
    } else if (isOneOf<trace::Proposed, trace::SlotProposed>(r.event)) {
        setPending(r.at, r.node, m_pendingByLeader[r.node] + 1);
    } else if (trace::as<trace::Committed>(r)) {
        setPending(r.at, r.node, std::max(m_pendingByLeader[r.node] - 1, 0));
    } else if (const auto* role = trace::as<trace::RoleChanged>(r)) {
        if (role->role != trace::Role::Leading) setPending(r.at, r.node, 0);
    } else if (isOneOf<trace::NodeKilled, trace::TraceGap>(r.event)) {
        setPending(r.at, r.node, 0);
    }
}

void ActivityHistory::adjustInFlight(VirtualTime at, NodeId to, int delta) {
    if (NodeActivity* node = findNode(to)) node->inFlightMessages.add(at, node->inFlightMessages.current() + delta);
}

/// Sets the number of pending proposals of `leader`. A former leader has none, because its successor commits or
/// discards them.
void ActivityHistory::setPending(VirtualTime at, NodeId leader, int count) {
    const int previous = std::exchange(m_pendingByLeader[leader], count);
    m_pendingProposals.add(at, m_pendingProposals.current() + count - previous);
}

// --- Lag -----------------------------------------------------------------------------------------------------------

void ActivityHistory::applyToLags(const trace::Record& r) {
    const auto setCommitted = [&](trace::TxnRef txn) {
        m_committedPosition = std::max(m_committedPosition, m_records->positionOf(txn));
        setLags(r.at);
    };
    const auto setApplied = [&](trace::TxnRef txn) {
        if (NodeActivity* node = findNode(r.node)) node->appliedPosition = m_records->positionOf(txn);
        setLags(r.at);
    };

    if (const auto* committed = trace::as<trace::Committed>(r)) setCommitted(committed->txn);
    if (const auto* established = trace::as<trace::EpochEstablished>(r)) setCommitted(established->txn);
    if (const auto* applied = trace::as<trace::Applied>(r)) setApplied(applied->txn);
    if (const auto* reset = trace::as<trace::TreeReset>(r)) setApplied(reset->txn);
}

void ActivityHistory::setLags(VirtualTime at) {
    for (auto& [id, node] : m_nodes) {
        // The difference can be negative, because a replica may have applied transactions from its log that no leader
        // has committed yet.
        const auto missing = static_cast<double>(m_committedPosition - node.appliedPosition);
        if (!node.isRemoved) node.lag.add(at, std::max(missing, 0.0));
    }
}

}  // namespace qs::model
