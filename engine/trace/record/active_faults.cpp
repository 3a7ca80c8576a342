#include "engine/trace/record/active_faults.h"

#include <algorithm>
#include <tuple>

namespace qs::trace {

namespace {

bool hasMessageFilter(const Fault& fault) {
    return fault.type().parameter.type == FaultParameter::Type::Messages;
}

bool precedes(const Fault& a, const Fault& b) {
    if (a.kind != b.kind) return a.kind < b.kind;
    return !hasMessageFilter(a) && std::tie(a.from, a.to, a.text) < std::tie(b.from, b.to, b.text);
}

}  // namespace

EmittedEvent toEvent(const Fault& fault) {
    EmittedEvent out{FaultChanged{fault.kind, fault.on, fault.from, fault.to, fault.amount, fault.detail}};
    if (!fault.text.empty()) out.text = fault.text;
    return out;
}

Fault toFault(const FaultChanged& event, const Tables& tables) {
    return {event.kind, event.on, event.from, event.to, event.amount, event.detail, tables.text(event.text)};
}

void ActiveFaults::apply(const Fault& fault, bool isFromScenario) {
    int partCount = 0;
    for (const FaultType& type : allFaultTypes()) {
        if (type.partOf != fault.kind) continue;
        const std::int64_t amount = ++partCount == 1 ? fault.amount : fault.detail;
        const bool on = fault.on && amount != type.parameter.neutral;
        apply({type.kind, on, fault.from, fault.to, amount, 0, fault.text}, isFromScenario);
    }
    if (partCount > 0) return;
    if (const ActiveFault* before = find(fault)) m_faults.erase(m_faults.begin() + (before - m_faults.data()));
    if (fault.kind == FaultKind::Cut) m_cuts.erase({fault.from, fault.to});
    if (!fault.on) return;
    m_faults.insert(std::upper_bound(m_faults.begin(), m_faults.end(), fault, precedes), {fault, isFromScenario});
    if (fault.kind == FaultKind::Cut) m_cuts.insert({fault.from, fault.to});
}

void ActiveFaults::apply(const Record& record, const Tables& tables) {
    if (const auto* changed = as<FaultChanged>(record)) {
        apply(toFault(*changed, tables), record.cause != 0 && record.cause == m_scenarioCommand);
    } else if (const auto* issued = as<CommandIssued>(record)) {
        m_scenarioCommand = issued->source == CommandSource::Scenario ? record.seq : 0;
    } else if (as<NodeKilled>(record)) {
        apply({FaultKind::Frozen, false, record.node});
    } else if (as<ServerRemoved>(record)) {
        removeNode(record.node);
    }
}

void ActiveFaults::advance(VirtualTime now) {
    std::erase_if(m_faults, [now](const Fault& each) { return each.endTime() <= now; });
}

void ActiveFaults::removeNode(NodeId node) {
    std::erase_if(m_faults, [node](const Fault& each) { return each.from == node || each.to == node; });
    std::erase_if(m_cuts, [node](const Link& each) { return each.first == node || each.second == node; });
}

std::span<const ActiveFault> ActiveFaults::of(FaultKind kind) const {
    const auto found = std::ranges::equal_range(m_faults, kind, {}, &Fault::kind);
    return {found.begin(), found.end()};
}

const ActiveFault* ActiveFaults::find(FaultKind kind, NodeId from, NodeId to) const {
    for (const ActiveFault& each : m_faults)
        if (each.from == from && each.to == to && (each.kind == kind || each.type().partOf == kind)) return &each;
    return nullptr;
}

const ActiveFault* ActiveFaults::find(const Fault& fault) const {
    for (const ActiveFault& each : of(fault.kind)) {
        if (each.from != fault.from || each.to != fault.to || each.text != fault.text) continue;
        if (!hasMessageFilter(fault) || (each.amount == fault.amount && each.detail == fault.detail)) return &each;
    }
    return nullptr;
}

std::int64_t ActiveFaults::amountOf(FaultKind kind, NodeId node) const {
    const ActiveFault* found = find(kind, node);
    return found ? found->amount : typeOf(kind).parameter.neutral;
}

FaultImpact ActiveFaults::impactOn(NodeId from, NodeId to) const {
    FaultImpact out = FaultImpact::None;
    for (const ActiveFault& each : m_faults)
        if (each.from == from && each.to == to) out = std::max(out, each.type().impact);
    return out;
}

ClientFault ActiveFaults::ofClient(std::string_view name) const {
    ClientFault out;
    for (const Fault& each : of(FaultKind::ClientCut))
        if (each.text == name) out.unreachableNodes = each.clientFault().unreachableNodes;
    for (const Fault& each : of(FaultKind::ClientDelay))
        if (each.text == name) out.delay = each.asTime();
    return out;
}

}  // namespace qs::trace
