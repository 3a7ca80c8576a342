#include "app/views/faults/fault_state_tracker.h"

#include <algorithm>
#include <set>

#include "app/views/messages/inbox.h"

namespace qs::app {

using Kind = FaultTarget::Kind;

namespace {

command::DiskFault diskCommand(NodeId node, const trace::DiskChanged& disk) {
    using Disk = command::DiskFault::Kind;
    const auto kind = [&] {
        switch (disk.state) {
            case trace::DiskState::Ok:
                return Disk::Ok;
            case trace::DiskState::Full:
                return Disk::Full;
            case trace::DiskState::Failing:
                return Disk::Failing;
            case trace::DiskState::Lying:
                return Disk::IgnoresFsync;
            case trace::DiskState::Slow:
                return Disk::Slow;
            case trace::DiskState::Held:
                return Disk::Hold;
            case trace::DiskState::NoFiles:
                return Disk::NoFileDescriptors;
            case trace::DiskState::Short:
                return Disk::ShortWrites;
        }
        return Disk::Ok;
    }();
    return {command::selectNode(node), kind, kind == Disk::Slow ? disk.factor : 0, {}};
}

/// If `fault` is a Clog command, replaces its end time with the remaining duration.
command::Command withTimeLeft(command::Command fault, VirtualTime now) {
    if (auto* clog = std::get_if<command::Clog>(&fault)) clog->duration = std::max(clog->duration - now, VirtualTime{});
    return fault;
}

/// Merges two commands that differ only in link direction by making `existing` bidirectional. Returns true on success.
template <class L>
bool mergeLinkCommand(const command::Command& added, command::Command& existing) {
    const auto* forward = std::get_if<L>(&added);
    const auto* back = std::get_if<L>(&existing);
    if (!forward || !back || back->bidirectional || forward->from != back->to || forward->to != back->from)
        return false;
    existing = L{forward->from, forward->to, true};
    return true;
}

/// Merges two commands for the same client by adding the nodes of `added` to `existing`. Returns true on success.
template <class C>
bool mergeClientCommand(const command::Command& added, command::Command& existing) {
    const auto* one = std::get_if<C>(&added);
    auto* other = std::get_if<C>(&existing);
    if (!one || !other || one->client != other->client) return false;
    other->nodes.set.insert(other->nodes.set.end(), one->nodes.set.begin(), one->nodes.set.end());
    return true;
}

bool mergeCommand(const command::Command& added, command::Command& existing) {
    return mergeLinkCommand<command::Heal>(added, existing) || mergeLinkCommand<command::Cut>(added, existing) ||
           mergeClientCommand<command::CutClient>(added, existing) ||
           mergeClientCommand<command::HealClient>(added, existing);
}

bool isDiskTarget(const FaultTarget& target, NodeId node) {
    return (target.kind == Kind::Disk || target.kind == Kind::DiskCrash) && target.node == node;
}

/// Returns true if `state` describes a crashed client, which no command can restart.
bool isDeadClient(const command::Command& state) {
    const auto* act = std::get_if<command::ClientAction>(&state);
    return act && act->kind == command::ClientAction::Kind::Kill;
}

bool isAlive(const command::Command& process) {
    return std::holds_alternative<command::Restart>(process) || std::holds_alternative<command::Freeze>(process);
}

/// Appends the commands that move a process from state `now` to state `wanted`.
void appendTransition(const command::Command& now, const command::Command& wanted, NodeId node,
                      std::vector<command::Command>& out) {
    const command::NodeSelection only = command::selectNode(node);
    if (!isAlive(wanted)) {
        // A node that is already down must be restarted before it can be stopped in the requested way (kill or
        // power-off).
        if (!isAlive(now)) out.push_back(command::Restart{only});
        out.push_back(wanted);
        return;
    }
    if (!isAlive(now)) out.push_back(command::Restart{only});
    if (std::holds_alternative<command::Freeze>(wanted)) {
        out.push_back(wanted);
    } else if (std::holds_alternative<command::Freeze>(now)) {
        out.push_back(command::Thaw{only});
    }
}

}  // namespace

void FaultStateTracker::onNode(const trace::Record& r, Changes& out) const {
    const command::NodeSelection node = command::selectNode(r.node);
    const command::DiskFault diskOk{node, command::DiskFault::Kind::Ok, 0, {}};
    const auto process = [&](command::Command fault) {
        out.push_back({{Kind::Process, r.node}, {std::move(fault), command::Restart{node}}});
    };
    const auto clearDiskCrash = [&] { out.push_back({{Kind::DiskCrash, r.node}, {diskOk, diskOk}}); };
    if (const auto* killed = trace::as<trace::NodeKilled>(r)) {
        process(killed->how == trace::ExitKind::PowerFailure ? command::Command(command::PowerOff{node})
                : killed->how == trace::ExitKind::Shutdown   ? command::Command(command::Stop{node})
                                                             : command::Kill{node});
        clearDiskCrash();
    } else if (trace::as<trace::NodeStarted>(r) || trace::as<trace::NodeThawed>(r)) {
        process(command::Restart{node});
    } else if (trace::as<trace::NodeFrozen>(r)) {
        process(command::Freeze{node});
    } else if (const auto* disk = trace::as<trace::DiskChanged>(r)) {
        if (disk->state != trace::DiskState::Ok) {
            const std::string detail(toString(disk->state));
            out.push_back({{Kind::Disk, r.node, {}, detail}, {diskCommand(r.node, *disk), diskOk}});
            return;
        }
        for (const auto& [target, fault] : m_faults)
            if (isDiskTarget(target, r.node)) out.push_back({target, {diskOk, diskOk}});
    } else if (trace::as<trace::Notice>(r) && m_diskCrashCommand && r.cause == m_diskCrashSeq) {
        command::DiskFault crash = *m_diskCrashCommand;
        crash.nodes = node;
        out.push_back({{Kind::DiskCrash, r.node}, {crash, diskOk}});
    } else if (const auto* slowed = trace::as<trace::NodeSlowed>(r)) {
        out.push_back({{Kind::Slowdown, r.node}, {command::Slow{node, slowed->cost}, command::Slow{node, {}}}});
    } else if (const auto* clock = trace::as<trace::ClockChanged>(r)) {
        out.push_back({{Kind::Skew, r.node}, {command::Skew{node, clock->offset}, command::Skew{node, {}}}});
        out.push_back({{Kind::Drift, r.node}, {command::Drift{node, clock->perMille}, command::Drift{node, 1000}}});
    } else if (const auto* timers = trace::as<trace::TimersHeld>(r)) {
        const command::ReleaseTimers free{node};
        out.push_back(
            {{Kind::Timers, r.node}, {timers->on ? command::Command(command::HoldTimers{node}) : free, free}});
    }
}

void FaultStateTracker::onLink(const trace::Record& r, const trace::Tables& tables, Changes& out) const {
    using command::selectNode;
    if (const auto* link = trace::as<trace::LinkChanged>(r)) {
        const command::Heal up{selectNode(link->from), selectNode(link->to), false};
        const command::Cut cut{selectNode(link->from), selectNode(link->to), false};
        const bool isCut = link->state == trace::LinkState::Cut;
        out.push_back({{Kind::Cut, link->from, link->to}, {isCut ? command::Command(cut) : up, up}});
    } else if (const auto* hold = trace::as<trace::HoldChanged>(r)) {
        const command::MessageSelector messages = selectorOf(*hold, tables);
        const command::Release free{messages};
        out.push_back({{Kind::Hold, hold->from, hold->to, command::format(command::Hold{messages})},
                       {hold->on ? command::Command(command::Hold{messages}) : free, free}});
    } else if (const auto* delay = trace::as<trace::LinkDelayed>(r)) {
        const auto by = [&](VirtualTime mean, command::LatencyDistribution spread) {
            return command::Delay{selectNode(delay->from), selectNode(delay->to), false, mean, spread};
        };
        out.push_back({{Kind::Delay, delay->from, delay->to},
                       {by(delay->by, delay->by.us == 0 ? command::LatencyDistribution::None : delay->distribution),
                        by({}, command::LatencyDistribution::None)}});
    } else if (const auto* clog = trace::as<trace::LinkClogged>(r)) {
        const auto until = [&](VirtualTime time) {
            return command::Clog{selectNode(clog->from), selectNode(clog->to), false, time};
        };
        out.push_back({{Kind::Clog, clog->from, clog->to}, {until(clog->until), until({})}});
    }
}

void FaultStateTracker::onClient(const trace::ClientChanged& changed, const trace::Tables& tables, Changes& out) {
    using enum command::ClientAction::Kind;
    const std::string& name = tables.text(changed.client);
    const auto kind = changed.state == trace::ClientProcessState::Running  ? Thaw
                      : changed.state == trace::ClientProcessState::Frozen ? Freeze
                                                                           : Kill;
    out.push_back(
        {{Kind::Client, {}, {}, name}, {command::ClientAction{kind, name}, command::ClientAction{Thaw, name}}});
}

void FaultStateTracker::onClientLink(const trace::ClientLinkChanged& changed, const trace::Tables& tables,
                                     Changes& out) const {
    const std::string& name = tables.text(changed.client);
    const NodeSet cut{changed.cutFrom};
    for (const auto& [target, fault] : m_faults) {
        if (target.kind != Kind::ClientCut || target.qualifier != name || cut.contains(target.node)) continue;
        const command::HealClient healed{name, command::selectNode(target.node)};
        out.push_back({target, {healed, healed}});
    }
    for (const NodeId node : cut.nodes())
        out.push_back({{Kind::ClientCut, node, {}, name},
                       {command::CutClient{name, command::selectNode(node)},
                        command::HealClient{name, command::selectNode(node)}}});
    out.push_back({{Kind::ClientDelay, {}, {}, name},
                   {command::DelayClient{name, changed.delay}, command::DelayClient{name, {}}}});
}

command::Command FaultStateTracker::currentFault(const FaultTarget& target, const command::Command& none) const {
    const auto it = m_faults.find(target);
    return withTimeLeft(it == m_faults.end() ? none : it->second, m_now);
}

FaultSnapshot FaultStateTracker::processSnapshot(NodeId node) const {
    const FaultTarget target{Kind::Process, node};
    return {target, currentFault(target, command::Restart{command::selectNode(node)})};
}

void renameClient(FaultSnapshot& fault, const std::string& from, const std::string& to) {
    const bool isOfClient = fault.target.kind == Kind::ClientCut || fault.target.kind == Kind::ClientDelay;
    if (!isOfClient || fault.target.qualifier != from) return;
    fault.target.qualifier = to;
    std::visit(
        [&](auto& command) {
            if constexpr (requires { command.client = to; }) command.client = to;
        },
        fault.restoreCommand);
}

void FaultStateTracker::renameClient(const std::string& from, const std::string& to) {
    for (auto* known : {&m_faults, &m_assumed}) {
        std::map<FaultTarget, command::Command> renamed;
        for (const auto& [target, fault] : *known) {
            FaultSnapshot each{target, fault};
            app::renameClient(each, from, to);
            renamed.insert_or_assign(each.target, each.restoreCommand);
        }
        *known = std::move(renamed);
    }
}

std::vector<FaultSnapshot> FaultStateTracker::apply(const trace::Record& r, const trace::Tables& tables) {
    m_now = r.at;
    if (const auto* issued = trace::as<trace::CommandIssued>(r)) {
        m_diskCrashCommand.reset();
        m_diskCrashSeq = r.seq;
        const std::string& text = tables.text(issued->text);
        if (!text.starts_with("disk ")) return {};
        if (const auto command = command::parse(text)) m_diskCrashCommand = std::get<command::DiskFault>(*command);
        return {};
    }
    Changes changes;
    if (r.node) {
        onNode(r, changes);
    } else if (const auto* client = trace::as<trace::ClientChanged>(r)) {
        onClient(*client, tables, changes);
    } else if (const auto* link = trace::as<trace::ClientLinkChanged>(r)) {
        onClientLink(*link, tables, changes);
    } else {
        onLink(r, tables, changes);
    }
    std::vector<FaultSnapshot> out;
    for (auto& [target, change] : changes) {
        m_assumed.erase(target);
        command::Command before = currentFault(target, change.clearCommand);
        if (before != withTimeLeft(change.injectCommand, m_now) && !isDeadClient(change.injectCommand))
            out.push_back({target, std::move(before)});
        m_faults.insert_or_assign(target, std::move(change.injectCommand));
    }
    return out;
}

/// Appends the commands that restore the disk's faults. The only way to clear a disk fault is `disk N ok`, which clears
/// all of them, so faults that must remain are injected again. Commands that schedule a crash on disk access are
/// appended to `crashes` instead of `out`.
void FaultStateTracker::restoreDisk(NodeId node, const std::vector<FaultSnapshot>& wanted, Commands& out,
                                    Commands& crashes) const {
    const command::Command none = command::DiskFault{command::selectNode(node), command::DiskFault::Kind::Ok, 0, {}};
    std::map<FaultTarget, command::Command> now;
    for (const auto* known : {&m_faults, &m_assumed})
        for (const auto& [target, fault] : *known)
            if (isDiskTarget(target, node)) now.insert_or_assign(target, fault);
    auto then = now;
    for (const FaultSnapshot& each : wanted)
        if (isDiskTarget(each.target, node)) then.insert_or_assign(each.target, each.restoreCommand);
    const bool ends =
        std::ranges::any_of(now, [&](const auto& each) { return each.second != none && then[each.first] == none; });
    if (ends) out.push_back(none);
    for (const auto& [target, fault] : then) {
        const auto before = now.find(target);
        const bool stays = !ends && before != now.end() && before->second == fault;
        if (fault != none && !stays) (target.kind == Kind::DiskCrash ? crashes : out).push_back(fault);
    }
}

std::vector<command::Command> FaultStateTracker::planRestoreCommands(const std::vector<FaultSnapshot>& wanted) {
    Commands out;
    Commands starts;  // restarts run after every command that could affect startup
    // Run after the restarts, because a crash on disk access can be scheduled only for a running process.
    Commands crashes;
    std::set<NodeId> disks;  // nodes whose disks are restored
    for (auto it = wanted.rbegin(); it != wanted.rend(); ++it) {
        const auto& [target, fault] = *it;
        const auto assumed = m_assumed.find(target);
        const command::Command now = assumed == m_assumed.end() ? currentFault(target, fault) : assumed->second;
        if (now == fault || isDeadClient(currentFault(target, fault))) continue;
        if (target.kind == Kind::Process) {
            appendTransition(now, fault, target.node, isAlive(now) ? out : starts);
        } else if (isDiskTarget(target, target.node)) {
            if (disks.insert(target.node).second) restoreDisk(target.node, wanted, out, crashes);
        } else if (out.empty() || !mergeCommand(fault, out.back())) {
            out.push_back(fault);
        }
    }
    for (const auto& [target, fault] : wanted)
        m_assumed.insert_or_assign(target, fault);
    out.insert(out.end(), starts.begin(), starts.end());
    out.insert(out.end(), crashes.begin(), crashes.end());
    return out;
}

}  // namespace qs::app
