#include "app/model/state/interval_index.h"

#include <algorithm>

#include "engine/base/containers.h"
#include "engine/base/overload.h"

namespace qs::model {

bool isCausedByRename(const trace::Record& r, const RecordStore& records) {
    return trace::commandAs<command::NameClient>(records.at(r.cause), records.tables()) != nullptr;
}

const command::Command* connectionResetOf(const trace::Record& r, const trace::Tables& tables) {
    const auto* issued = trace::as<trace::CommandIssued>(r);
    if (!issued || issued->source == trace::CommandSource::ExternalClient) return nullptr;

    const command::Command* command = tables.command(*issued);
    const bool resets = command && isOneOf<command::ResetClient, command::CloseClientConnection>(*command);
    return resets ? command : nullptr;
}

IntervalIndex::IntervalIndex(const RecordStore& records, const Membership& membership)
    : m_records(&records), m_roles(membership.allMembers()) {}

void IntervalIndex::apply(const trace::Record& r) {
    m_active.apply(r, m_records->tables());
    m_roles.apply(r);

    if (const auto* fault = trace::as<trace::FaultChanged>(r)) {
        applyFault(r, *fault);
    } else if (trace::as<trace::ServerRemoved>(r)) {
        endFaultsOfRemovedNode(r);
    } else if (trace::as<trace::NodeStarted>(r) && m_roles.contains(r.node)) {
        endFault(r, FaultKind::Dead, r.node);
    } else if (trace::as<trace::NodeKilled>(r) && m_roles.contains(r.node)) {
        // A dead process is not frozen. Faults of its machine, such as a slow disk, remain.
        endFault(r, FaultKind::Frozen, r.node);
        beginFault(r, FaultKind::Dead, r.node);
    }
}

void IntervalIndex::endFaultsOfRemovedNode(const trace::Record& r) {
    for (const auto& [location, history] : m_byLocation) {
        const auto [kind, from, to] = location;
        if (from == r.node || to == r.node) endFault(r, kind, from, to);
    }
}

void IntervalIndex::applyFault(const trace::Record& r, const trace::FaultChanged& e) {
    if (e.kind == FaultKind::ClientLink) {
        m_clientFaults.apply(r, m_records->tables());
        return;
    }

    const Fault fault = trace::toFault(e, m_records->tables());
    const FaultKind group = fault.type().group();
    const bool hasMarker = *typeOf(group).texts.marker != 0;
    if (!hasMarker) return;

    // A fault with a known end replaces the previous one.
    const bool hasKnownEnd = !fault.endTime().isNever();
    const bool isActive = m_active.has(group, e.from, e.to);
    if (!isActive || hasKnownEnd) endFault(r, group, e.from, e.to);
    if (isActive) beginFault(r, group, e.from, e.to, fault.endTime());
}

void IntervalIndex::beginFault(const trace::Record& r, FaultKind kind, NodeId from, NodeId to, VirtualTime until) {
    std::vector<std::size_t>& history = m_byLocation[{kind, from, to}];
    if (history.empty() || m_faults[history.back()].endSeq != 0) {
        history.push_back(m_faults.size());
        m_faults.push_back({kind, from, to, r.seq, 0, r.at, until});
    }

    // A scenario holds messages only to show them one at a time, which does not count as injecting a fault.
    FaultSpan& fault = m_faults[history.back()];
    const auto* issued = trace::as<trace::CommandIssued>(m_records->at(r.cause));
    const bool isStaged = kind == FaultKind::Hold && issued && issued->source == trace::CommandSource::Scenario;
    const bool isInjectedNow = fault.injectedSeq == 0 && !isStaged;
    if (isInjectedNow) fault.injectedSeq = r.seq;
    if (isInjectedNow || fault.beginSeq == r.seq) m_changedBy.emplace(r.seq, history.back());
}

void IntervalIndex::endFault(const trace::Record& r, FaultKind kind, NodeId from, NodeId to) {
    const std::vector<std::size_t>& history = m_byLocation[{kind, from, to}];
    if (history.empty() || m_faults[history.back()].endSeq != 0) return;

    FaultSpan& fault = m_faults[history.back()];
    fault.endSeq = r.seq;
    fault.endAt = r.at;
    m_changedBy.emplace(r.seq, history.back());
}

std::vector<FaultSpan> IntervalIndex::faultsChangedBy(std::uint64_t seq) const {
    std::vector<FaultSpan> out;
    for (auto [it, end] = m_changedBy.equal_range(seq); it != end; ++it)
        out.push_back(m_faults[it->second]);
    return out;
}

const FaultSpan* IntervalIndex::lastFault(FaultKind kind, NodeId from, NodeId to, std::uint64_t seq) const {
    auto* history = findValue(m_byLocation, {kind, from, to});
    if (!history) return nullptr;
    const auto later =
        std::ranges::upper_bound(*history, seq, {}, [this](std::size_t i) { return m_faults[i].beginSeq; });
    return later == history->begin() ? nullptr : &m_faults[*std::prev(later)];
}

bool IntervalIndex::isCut(NodeId from, NodeId to, std::uint64_t seq) const {
    const FaultSpan* cut = lastFault(FaultKind::Cut, from, to, seq);
    return cut && (cut->endSeq == 0 || cut->endSeq > seq);
}

}  // namespace qs::model
