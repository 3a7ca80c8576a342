#include "engine/analysis/incidents/command_monitor.h"

#include "engine/trace/command/command.h"

namespace qs::analysis {

namespace {

/// Whether the command has its effect at once, and starts nothing that another command has to end.
bool isInstantFault(const command::Command& given) {
    using namespace command;
    if (const auto* action = std::get_if<ClientAction>(&given)) return action->kind == ClientAction::Kind::Kill;

    return isOneOf<Kill, Stop, PowerOff, DiskFault, Drop, Reset, ResetClient, ExpireSession, FireTimer, DropResponse,
                   Inject, AddServer, RemoveServer>(given);
}

}  // namespace

trace::EventTypeSet CommandMonitor::eventTypes() {
    using namespace trace;
    return EventTypeSet::of<CommandIssued, FaultChanged, ClientChanged, NodeKilled>();
}

void CommandMonitor::apply(const trace::Record& record, TableView tables) {
    if (const auto* issued = trace::as<trace::CommandIssued>(record)) {
        const command::Command* command = tables.command(*issued);
        if (command && issued->source != trace::CommandSource::ExternalClient)
            onCommand(record, *command, tables.text(issued->text).english);
    } else if (const auto* fault = trace::as<trace::FaultChanged>(record)) {
        const NodeId from = fault->from ? fault->from : record.node;
        const bool isOn = fault->kind == FaultKind::ClientLink ? fault->clientFault().isActive() : fault->on;
        onFault(record, {fault->kind, from, fault->to, tables.text(fault->text).english}, isOn);
    } else if (const auto* client = trace::as<trace::ClientChanged>(record)) {
        const bool isFrozen = client->state == trace::ClientProcessState::Frozen;
        onFault(record, {FaultKind::Frozen, {}, {}, tables.text(client->client).english}, isFrozen);
    } else if (trace::as<trace::NodeKilled>(record)) {
        onFault(record, {FaultKind::Frozen, record.node, {}, {}}, false);
    }
}

void CommandMonitor::onCommand(const trace::Record& record, const command::Command& command, const std::string& text) {
    using namespace command;
    if (drivesBuiltInClient(command) || isOneOf<NameClient>(command)) return;

    m_commandSeq = record.seq;
    m_command = text;
    if (!isInstantFault(command)) return;

    const bool targetsClient = isOneOf<ClientAction, ResetClient, ExpireSession, DropResponse, Inject>(command);
    m_sink.report({.start = record.at, .end = record.at, .detail = FaultCommand{text, targetsClient}});
}

void CommandMonitor::onFault(const trace::Record& record, const Target& target, bool isOn) {
    // Clearing a group, such as the faults of a disk, ends its parts.
    const auto isReplaced = [&](Target each) {
        FaultKind& kind = std::get<FaultKind>(each);
        if (!isOn && typeOf(kind).partOf == std::get<FaultKind>(target)) kind = std::get<FaultKind>(target);
        return each == target;
    };
    finish(isReplaced, record.at);

    // The supervisor also records a freeze that it has merely noticed.
    const bool isInjected = record.cause != 0 && record.cause == m_commandSeq;
    if (!isOn || !isInjected) return;

    const bool targetsClient = !std::get<1>(target);  // The fault has no node.
    m_sink.begin(m_active[target], {}, record.at, FaultCommand{m_command, targetsClient});
    const auto* fault = trace::as<trace::FaultChanged>(record);
    const VirtualTime end =
        fault ? Fault{.kind = fault->kind, .amount = fault->amount}.endTime() : VirtualTime::never();
    if (!end.isNever()) finish(isReplaced, end);
}

void CommandMonitor::finish(const std::function<bool(const Target&)>& isOver, VirtualTime at) {
    for (auto& [target, symptom] : m_active)
        if (isOver(target)) m_sink.finish(symptom, at);
    std::erase_if(m_active, [](const auto& each) { return !each.second; });
}

}  // namespace qs::analysis
