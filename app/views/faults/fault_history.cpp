#include "app/views/faults/fault_history.h"

#include <QCoreApplication>
#include <algorithm>
#include <utility>

#include "app/model/state/interval_index.h"
#include "app/model/store/program_name.h"
#include "app/model/store/text.h"

namespace qs::app {

namespace {

constexpr std::size_t MaxEntries = 200;
constexpr std::size_t MaxRunningCommands = 64;

/// Returns true if this fault crashes the process on its next disk access.
bool isFatal(trace::DiskState fault) {
    using enum trace::DiskState;
    return fault == Full || fault == Failing || fault == NoFiles;
}

}  // namespace

QString labelForCommand(const QString& command) {
    static constexpr std::pair<const char*, const char*> ActionNames[] = {
        {"kill", QT_TRANSLATE_NOOP("FaultHistory", "crash")},
        {"poweroff", QT_TRANSLATE_NOOP("FaultHistory", "power off")},
        {"freeze", QT_TRANSLATE_NOOP("FaultHistory", "freeze")},
        {"cut", QT_TRANSLATE_NOOP("FaultHistory", "cut")},
        {"hold", QT_TRANSLATE_NOOP("FaultHistory", "hold")},
        {"delay", QT_TRANSLATE_NOOP("FaultHistory", "delay")},
        {"slow", QT_TRANSLATE_NOOP("FaultHistory", "slow down")},
        {"disk", QT_TRANSLATE_NOOP("FaultHistory", "disk fault")},
        {"restart", QT_TRANSLATE_NOOP("FaultHistory", "restart")},
        {"thaw", QT_TRANSLATE_NOOP("FaultHistory", "thaw")},
        {"heal", QT_TRANSLATE_NOOP("FaultHistory", "heal")}};
    const QString verb = command.section(u' ', 0, 0);
    const auto action =
        std::ranges::find_if(ActionNames, [&verb](const auto& each) { return verb == fromLatin1(each.first); });
    if (action == std::end(ActionNames)) return command;
    //: %1 is the name of the action, %2 is the command
    return QCoreApplication::translate("FaultHistory", "%1 (%2)")
        .arg(QCoreApplication::translate("FaultHistory", action->second), command);
}

FaultHistory::FaultHistory(CommandSink& sink, const RecordStore& records, const RequestTracker& requests,
                           QObject* parent)
    : QObject(parent), m_sink(sink), m_records(records), m_requests(requests) {}

void FaultHistory::submit(const command::Command& command) {
    submitEntry({command}, Kind::Do, {});
}

void FaultHistory::submitAll(const std::vector<command::Command>& commands) {
    submitEntry(commands, Kind::Do, {});
}

void FaultHistory::submitEntry(const std::vector<command::Command>& commands, Kind kind, const QString& name) {
    const quint64 click = ++m_clicks;
    for (const command::Command& each : commands) {
        m_pending.push_back({command::formatRedacted(each), click, kind, name});
        m_sink.submit(each);
    }
}

void FaultHistory::undo() {
    revertLast(m_undoStack, Kind::Undo);
}

void FaultHistory::redo() {
    revertLast(m_redoStack, Kind::Redo);
}

/// Reverts the newest history entry whose faults are still in effect. Entries with nothing left to revert, such as a
/// link stall that has ended, are skipped.
void FaultHistory::revertLast(std::deque<Entry>& entries, Kind kind) {
    while (!entries.empty()) {
        const Entry entry = std::move(entries.back());
        entries.pop_back();
        const auto commands = m_state.planRestoreCommands(entry.previousStates);
        submitEntry(commands, kind, entry.text);
        emit changed();
        if (!commands.empty()) return;
    }
}

/// Returns true if reverting the newest of `entries` would kill a node. Simulates revertLast() on a copy of the fault
/// state.
bool FaultHistory::wouldKillNode(const std::deque<Entry>& entries) const {
    const auto killsNode = [](const command::Command& each) {
        return std::holds_alternative<command::Kill>(each) || std::holds_alternative<command::PowerOff>(each) ||
               std::holds_alternative<command::Stop>(each);
    };
    FaultStateTracker state = m_state;
    for (auto entry = entries.rbegin(); entry != entries.rend(); ++entry)
        if (const auto commands = state.planRestoreCommands(entry->previousStates); !commands.empty())
            return std::ranges::any_of(commands, killsNode);
    return false;
}

void FaultHistory::clear() {
    m_recordsRead = m_lastDiskFailure = 0;
    m_pending.clear();
    m_running.clear();
    reconstruct(m_state);
    m_newName.clear();
    m_diskCrashCommands.clear();
    m_faultyDisks.clear();
    m_undoStack.clear();
    m_redoStack.clear();
    emit changed();
}

void FaultHistory::readNewRecords() {
    while (const trace::Record* record = m_records.after(m_recordsRead)) {
        m_recordsRead = record->seq;
        apply(*record);
    }
}

void FaultHistory::apply(const trace::Record& record) {
    const auto* issued = trace::as<trace::CommandIssued>(record);
    if (issued && issued->source == trace::CommandSource::User)
        beginCommand(record, m_records.tables().text(issued->text));
    if (const ClientRename* named = m_requests.renameAt(record.seq))
        renameClient(programNameOf(named->oldName), named->newName);
    const auto* link = trace::as<trace::ClientLinkChanged>(record);
    if (!link || !isCausedByRename(record, m_records)) return recordChanges(record);
    // A rename produces two records: one sets the faults under the new name, and one clears them under the old name.
    // Neither is an undoable change.
    const std::string& name = m_records.tables().text(link->client);
    if (m_newName.empty()) {
        m_newName = name;
    } else {
        renameClient(name, std::exchange(m_newName, {}));
    }
}

void FaultHistory::dropBefore(std::uint64_t seq) {
    m_running.erase(m_running.begin(), m_running.lower_bound(seq));
}

/// Finds the pending command for a CommandIssued record. Commands enter the trace in submission order, so any earlier
/// command that is still pending was rejected.
void FaultHistory::beginCommand(const trace::Record& record, const std::string& text) {
    RunningCommand running{++m_clicks, Kind::Do, QString::fromStdString(text)};
    for (std::size_t i = 0; i < m_pending.size(); ++i) {
        if (m_pending[i].text != text) continue;
        const PendingCommand& found = m_pending[i];
        running.clickId = found.clickId;
        running.kind = found.kind;
        if (!found.entryName.isEmpty()) running.text = found.entryName;
        m_pending.erase(m_pending.begin(), m_pending.begin() + static_cast<std::ptrdiff_t>(i) + 1);
        break;
    }
    m_running.emplace(record.seq, running);
    if (m_running.size() > MaxRunningCommands) dropBefore(m_running.begin()->first + 1);
}

void FaultHistory::recordChanges(const trace::Record& record) {
    const auto changes = m_state.apply(record, m_records.tables());
    // A membership change cannot be undone, and earlier entries may refer to a node that no longer exists.
    if (trace::as<trace::ServerRemoved>(record)) {
        m_undoStack.clear();
        m_redoStack.clear();
    }
    const auto isDiskCrash = [](const FaultSnapshot& change) {
        return change.target.kind == FaultTarget::Kind::DiskCrash;
    };
    const bool isArmed = std::ranges::any_of(changes, isDiskCrash);
    if (trace::as<trace::DiskFailed>(record)) m_lastDiskFailure = record.seq;
    if (trace::as<trace::NodeKilled>(record) && record.cause == m_lastDiskFailure && !isArmed)
        return recordDiskCrash(record.node);
    auto running = m_running.find(record.cause);
    if (isArmed) {
        // A crash on disk access can happen long after it was scheduled. Attribute the crash to the command that
        // scheduled it.
        if (running == m_running.end()) running = m_running.find(m_diskCrashCommands[record.node]);
        m_diskCrashCommands[record.node] = record.cause;
    }
    if (running == m_running.end()) return;
    const auto* disk = trace::as<trace::DiskChanged>(record);
    if (disk && isFatal(disk->state) && !changes.empty() && running->second.kind != Kind::Undo)
        m_faultyDisks.insert_or_assign(record.node,
                                       FaultyDisk{running->second.clickId, m_state.processSnapshot(record.node)});
    for (const FaultSnapshot& change : changes)
        push(running->second, change);
}

/// Adds a crash caused by a disk fault to the undo entry that injected the fault, so that one undo repairs the disk and
/// restarts the process. With a separate entry, the process would restart on the faulty disk and crash again.
void FaultHistory::recordDiskCrash(NodeId node) {
    const auto faulty = m_faultyDisks.find(node);
    if (faulty == m_faultyDisks.end()) return;
    const auto entry = std::ranges::find(m_undoStack, faulty->second.clickId, &Entry::clickId);
    if (entry != m_undoStack.end()) add(*entry, faulty->second.processState);
}

void FaultHistory::renameClient(const std::string& from, const std::string& to) {
    m_state.renameClient(from, to);
    for (auto* entries : {&m_undoStack, &m_redoStack})
        for (Entry& entry : *entries)
            for (FaultSnapshot& fault : entry.previousStates)
                app::renameClient(fault, from, to);
}

void FaultHistory::add(Entry& entry, const FaultSnapshot& change) {
    if (std::ranges::find(entry.previousStates, change.target, &FaultSnapshot::target) == entry.previousStates.end())
        entry.previousStates.push_back(change);
}

void FaultHistory::push(const RunningCommand& running, const FaultSnapshot& change) {
    auto& stack = running.kind == Kind::Undo ? m_redoStack : m_undoStack;
    if (stack.empty() || stack.back().clickId != running.clickId) {
        stack.push_back({running.clickId, running.text, {}});
        if (running.kind == Kind::Do) m_redoStack.clear();
        if (stack.size() > MaxEntries) stack.pop_front();
    }
    add(stack.back(), change);
    emit changed();
}

}  // namespace qs::app

#include "moc_fault_history.cpp"
