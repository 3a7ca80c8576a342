#include "app/model/history/activity_history.h"

#include <algorithm>

#include "engine/base/check.h"

namespace qs::model {

namespace {

ServiceState serviceOf(const analysis::NodeSpan& node, bool readOnly, Protocol protocol) {
    if (!node.isAlive) return ServiceState::Down;
    if (node.isFrozen) return ServiceState::Frozen;
    // A proposer, acceptor or learner needs no leader to respond.
    if (node.isServing || traitsOf(protocol).hasRoles) return ServiceState::Serving;
    return readOnly ? ServiceState::ReadOnly : ServiceState::NotServing;
}

}  // namespace

void ActivityBucket::merge(const ActivityBucket& later) {
    QS_CHECK(end() == later.begin && nodes.size() == later.nodes.size());
    width = width + later.width;
    commitCount += later.commitCount;
    electionCount += later.electionCount;
    writeLatency.merge(later.writeLatency);
    outstandingProposalCount = std::max(outstandingProposalCount, later.outstandingProposalCount);
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        nodes[i].lagTxnCount = std::max(nodes[i].lagTxnCount, later.nodes[i].lagTxnCount);
        nodes[i].inFlightMessageCount = std::max(nodes[i].inFlightMessageCount, later.nodes[i].inFlightMessageCount);
    }
}

ActivityHistory::ActivityHistory(const Membership& membership, const RecordStore& records,
                                 const IntervalIndex& intervals, const analysis::ClientIndex& clients,
                                 const ClusterState& stateBefore)
    : m_records(&records),
      m_begin{records.checkpoint().time.us / BucketWidth.us * BucketWidth.us},
      m_intervals(&intervals),
      m_clients(&clients),
      m_before(&stateBefore),
      m_nodes(membership.allMembers().nodes()),
      m_applied(m_nodes.size()),
      m_levels(m_nodes.size()) {
    for (std::size_t i = 0; i < m_nodes.size(); ++i) {
        m_indexOf[m_nodes[i]] = i;
        m_outages.open({ServiceState::Down, m_nodes[i], {}}, {});
    }
}

void ActivityHistory::apply(const trace::Record& r) {
    if (trace::establishesLeader(r)) ++ensureBucket(r.at).electionCount;
    if (trace::as<trace::Committed>(r) && r.seq >= m_records->firstSeq()) ++ensureBucket(r.at).commitCount;
    applyToNodes(r);
    applyToBands(r);
    applyToQueues(r);
    applyToLags(r);

    const auto* response = trace::as<trace::ClientReturn>(r);
    const analysis::ReceivedRequest* request = response ? m_clients->pendingRequests().find(*response) : nullptr;
    if (request && request->isWrite) ensureBucket(r.at).writeLatency.add((r.at - request->receivedAt).us);
}

void ActivityHistory::applyToNodes(const trace::Record& r) {
    if (trace::as<trace::ServerAdded>(r) && std::ranges::count(m_nodes, r.node) == 0) {
        m_indexOf[r.node] = m_nodes.size();
        m_nodes.push_back(r.node);
        m_applied.emplace_back();
        m_levels.emplace_back();
        std::ranges::for_each(m_old, [](ActivityBucket& bucket) { bucket.nodes.emplace_back(); });
        std::ranges::for_each(m_recent, [](ActivityBucket& bucket) { bucket.nodes.emplace_back(); });
        m_outages.open({ServiceState::Absent, r.node, {}}, {});
        m_outages.close({ServiceState::Absent, r.node, {}}, r.at);
        m_outages.open({ServiceState::Down, r.node, {}}, r.at);
    } else if (trace::as<trace::ServerRemoved>(r) && m_indexOf.contains(r.node)) {
        for (const auto& [seq, flight] : m_before->inFlightMessages())
            if (flight.from == r.node && !trace::isHeartbeat(flight.message.kind))
                adjustInFlight(r.at, flight.message.to, -1);
        m_levels[m_indexOf.extract(r.node).mapped()] = {};
        m_outages.close({ServiceState::Down, r.node, {}}, r.at);
        m_outages.open({ServiceState::Absent, r.node, {}}, r.at);
    }
}

void ActivityHistory::applyToBands(const trace::Record& r) {
    for (const FaultSpan& fault : m_intervals->faultsChangedBy(r.seq)) {
        if (fault.beginSeq == r.seq) m_faults.open({fault.kind, fault.from, fault.to}, r.at, fault.endAt);
        if (fault.endSeq == r.seq) m_faults.close({fault.kind, fault.from, fault.to}, r.at);
    }
    if (!m_indexOf.contains(r.node)) return;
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

void ActivityHistory::advance(VirtualTime time) {
    ensureBucket(time);
}

// --- Buckets -------------------------------------------------------------------------------------------------------

VirtualTime ActivityHistory::end() const {
    return m_recent.empty() ? m_begin : m_recent.back().end();
}

/// Returns the bucket that contains time `at`. Missing buckets are appended and initialized with the current metric
/// values. Requires: `at` does not precede the last bucket.
ActivityBucket& ActivityHistory::ensureBucket(VirtualTime at) {
    while (m_recent.empty() || m_recent.back().end() <= at) {
        ActivityBucket next;
        next.begin = end();
        next.width = BucketWidth;
        next.outstandingProposalCount = m_outstanding;
        next.nodes = m_levels;
        m_recent.push_back(std::move(next));
        if (m_recent.size() > MaxRecentBuckets) archiveOldestBucket();
    }
    return m_recent.back();
}

void ActivityHistory::archiveOldestBucket() {
    if (!m_old.empty() && m_old.back().width < m_oldWidth) {
        m_old.back().merge(m_recent.front());
    } else {
        m_old.push_back(std::move(m_recent.front()));
    }
    m_recent.pop_front();
    if (m_old.size() < MaxOldBuckets || m_old.back().width < m_oldWidth) return;
    std::vector<ActivityBucket> wider;
    wider.reserve(MaxOldBuckets);
    for (std::size_t i = 0; i < m_old.size(); ++i) {
        if (i % 2 == 0) {
            wider.push_back(std::move(m_old[i]));
        } else {
            wider.back().merge(m_old[i]);
        }
    }
    m_old = std::move(wider);
    m_oldWidth = m_oldWidth + m_oldWidth;
}

std::vector<ActivityBucket> ActivityHistory::bucketsBetween(VirtualTime from, VirtualTime to, VirtualTime minWidth,
                                                            int maxCount) const {
    QS_CHECK(maxCount > 0);
    VirtualTime step = BucketWidth;
    while (step < minWidth || (to - from).us / step.us >= maxCount)
        step = step + step;
    std::vector<ActivityBucket> out;
    const auto append = [&](const ActivityBucket& bucket) {
        if (bucket.end() <= from || bucket.begin >= to) return;
        if (!out.empty() && out.back().begin.us / step.us == bucket.begin.us / step.us) {
            out.back().merge(bucket);
        } else {
            out.push_back(bucket);
        }
    };
    // Round `from` down to a bucket boundary so that the first bucket is complete.
    from = VirtualTime{std::max<std::int64_t>(from.us, 0) / step.us * step.us};
    std::for_each(m_old.begin(), m_old.end(), append);
    std::for_each(m_recent.begin(), m_recent.end(), append);
    return out;
}

std::int64_t ActivityHistory::electionCountBefore(VirtualTime time) const {
    std::int64_t count = 0;
    const auto add = [&](const ActivityBucket& bucket) { count += bucket.begin < time ? bucket.electionCount : 0; };
    std::for_each(m_old.begin(), m_old.end(), add);
    std::for_each(m_recent.begin(), m_recent.end(), add);
    return count;
}

// --- Queues --------------------------------------------------------------------------------------------------------

void ActivityHistory::applyToQueues(const trace::Record& r) {
    const auto ended = [&](std::uint64_t sent) {
        const auto it = m_before->inFlightMessages().find(sent);
        if (it == m_before->inFlightMessages().end() || trace::isHeartbeat(it->second.message.kind)) return;
        adjustInFlight(r.at, it->second.message.to, -1);
    };
    if (const auto* sent = trace::as<trace::MessageSent>(r)) {
        if (!trace::isHeartbeat(sent->kind)) adjustInFlight(r.at, sent->to, 1);
    } else if (const auto* received = trace::as<trace::MessageReceived>(r)) {
        ended(received->sent);
    } else if (const auto* dropped = trace::as<trace::MessageDropped>(r)) {
        ended(dropped->sent);
    } else if (trace::as<trace::Proposed>(r) || trace::as<trace::SlotProposed>(r)) {
        setOutstanding(r.at, r.node, m_outstandingByLeader[r.node] + 1);
    } else if (trace::as<trace::Committed>(r)) {
        setOutstanding(r.at, r.node, std::max(m_outstandingByLeader[r.node] - 1, 0));
    } else if (const auto* role = trace::as<trace::RoleChanged>(r)) {
        if (role->role != trace::Role::Leading) setOutstanding(r.at, r.node, 0);
    } else if (trace::as<trace::NodeKilled>(r) || trace::as<trace::TraceGap>(r)) {
        setOutstanding(r.at, r.node, 0);
    }
}

void ActivityHistory::adjustInFlight(VirtualTime at, NodeId to, int delta) {
    const auto it = m_indexOf.find(to);
    if (it == m_indexOf.end()) return;
    ActivityBucket& bucket = ensureBucket(at);
    std::int32_t& level = m_levels[it->second].inFlightMessageCount;
    level += delta;
    std::int32_t& highest = bucket.nodes[it->second].inFlightMessageCount;
    highest = std::max(highest, level);
}

/// Sets the number of outstanding proposals for `leader`. A former leader has none, because its successor commits or
/// discards them.
void ActivityHistory::setOutstanding(VirtualTime at, NodeId leader, int open) {
    ActivityBucket& bucket = ensureBucket(at);
    m_outstandingByLeader[leader] = open;
    m_outstanding = 0;
    for (const auto& [node, count] : m_outstandingByLeader)
        m_outstanding += count;
    bucket.outstandingProposalCount = std::max(bucket.outstandingProposalCount, m_outstanding);
}

// --- Lag -----------------------------------------------------------------------------------------------------------

void ActivityHistory::applyToLags(const trace::Record& r) {
    const auto decided = [&](trace::TxnRef txn) {
        m_decided = std::max(m_decided, m_records->positionOf(txn));
        setLags(r.at);
    };
    const auto setApplied = [&](trace::TxnRef txn) {
        const auto it = m_indexOf.find(r.node);
        if (it == m_indexOf.end()) return;
        m_applied[it->second] = m_records->positionOf(txn);
        setLags(r.at);
    };
    if (const auto* committed = trace::as<trace::Committed>(r)) decided(committed->txn);
    if (const auto* established = trace::as<trace::EpochEstablished>(r)) decided(established->txn);
    if (const auto* applied = trace::as<trace::Applied>(r)) setApplied(applied->txn);
    if (const auto* reset = trace::as<trace::TreeReset>(r)) setApplied(reset->txn);
}

void ActivityHistory::restore(const trace::Checkpoint& checkpoint) {
    for (const auto& [node, log] : checkpoint.logs) {
        if (m_indexOf.contains(node))
            m_applied[m_indexOf.at(node)] =
                m_records->positionOf(log.lastAppliedTxn ? log.lastAppliedTxn : log.lastCommittedTxn);
        m_decided = std::max(m_decided, m_records->positionOf(log.lastCommittedTxn));
    }
    m_recent.clear();  // The retained records have distorted the peaks of the first bucket.
    std::ranges::for_each(m_levels, [](NodeActivity& level) { level.lagTxnCount = 0; });
    setLags(checkpoint.time);
}

void ActivityHistory::setLags(VirtualTime at) {
    ActivityBucket& bucket = ensureBucket(at);
    for (const auto& [node, i] : m_indexOf) {
        // The difference can be negative, because a replica may have applied transactions from its log that no leader
        // has committed yet.
        const std::int64_t missing = m_decided - m_applied[i];
        m_levels[i].lagTxnCount = static_cast<std::int32_t>(std::max<std::int64_t>(missing, 0));
        bucket.nodes[i].lagTxnCount = std::max(bucket.nodes[i].lagTxnCount, m_levels[i].lagTxnCount);
    }
}

}  // namespace qs::model
