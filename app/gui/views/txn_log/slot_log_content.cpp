#include "app/gui/views/txn_log/slot_log_content.h"

#include <algorithm>
#include <array>

#include "app/common/slow_motion.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/text/slot_text.h"
#include "engine/base/containers.h"

namespace qs::views {

namespace {

/// Returns true if executing the slot resulted in an error. The Applied record after its execution has the result.
bool hasFailed(const model::SlotInfo& slot, const model::RecordStore& records) {
    const NodeId node = records.at(slot.firstExecutedSeq).node;
    for (std::uint64_t seq = slot.firstExecutedSeq; records.contains(seq); ++seq)
        if (const auto* applied = trace::as<trace::Applied>(records.at(seq)); applied && records.at(seq).node == node)
            return model::isErrorTxn(applied->txn, records.tables());
    return false;
}

}  // namespace

SlotLogContent::SlotLogContent(const model::TraceIndex& index)
    : m_index(index), m_replicas(index.membership().allMembers().nodes()) {}

QString SlotLogContent::stateName(CellState state) const {
    if (state == CellState::Logged) return tr("Accepted");
    if (state == CellState::Committed) return tr("Executed");
    if (state == CellState::Gap) return tr("Gap");
    return LogSnapshot::stateName(state);
}

/// ClusterState has the content, so this only finds out whether it may have changed.
bool SlotLogContent::readNewRecords() {
    const model::RecordStore& records = m_index.records();
    std::uint64_t seq = records.lastSeq();
    while (seq > m_lastRead && records.contains(seq) && slow_motion::isHeartbeatOrTimerRecord(records.at(seq)))
        --seq;
    if (seq > m_lastRead) m_lastActivity = seq;
    m_lastRead = records.lastSeq();
    return true;
}

// --- Columns -------------------------------------------------------------------------------------------------------

std::uint64_t SlotLogContent::firstSlot() const {
    constexpr std::uint64_t MaxColumns = 1'000'000;  // The width of the grid in pixels must fit into an int.
    const model::SlotState& log = *m_index.liveState().slotLog();
    return std::max({log.firstSlot(), log.lastSlot() - std::min(log.lastSlot(), MaxColumns), std::uint64_t{1}});
}

std::size_t SlotLogContent::columnsUpTo(std::uint64_t slot) const {
    return slot < firstSlot() ? 0 : slot - firstSlot() + 1;
}

bool SlotLogContent::isSessionColumn(std::size_t column) const {
    const auto& proposals = m_index.liveState().slotLog()->slot(keyOf(column)).proposals;
    return !proposals.empty() && std::ranges::all_of(proposals, [this](const model::SlotProposal& each) {
        return m_index.tables().text(each.label) == "createSession";
    });
}

std::optional<std::size_t> SlotLogContent::columnOf(std::uint64_t key) const {
    const std::size_t count = columnsUpTo(key);
    return count == 0 || count > columnCount() ? std::nullopt : std::optional(count - 1);
}

std::uint64_t SlotLogContent::keyOf(const trace::Record& record) const {
    if (const auto* proposed = trace::as<trace::SlotProposed>(record)) return proposed->slot;
    if (const auto* accepted = trace::as<trace::SlotAccepted>(record)) return accepted->slot;
    if (const auto* executed = trace::as<trace::SlotExecuted>(record)) return executed->slot;
    if (const auto* committed = trace::as<trace::Committed>(record)) return committed->zxid.value;
    if (const auto* appended = trace::as<trace::EntriesAppended>(record)) return appended->first;

    using enum MessageKind;
    constexpr std::array KindsWithEntry{Accept, Accepted, Chosen, Entries, Snapshot, AppendEntries, Appended};
    const auto* sent = trace::as<trace::MessageSent>(record);
    const bool namesEntry = sent && sent->slot() && std::ranges::contains(KindsWithEntry, sent->kind);
    return namesEntry ? sent->slot()->slot : 0;
}

// --- Cells ---------------------------------------------------------------------------------------------------------

SlotLogContent::Entry SlotLogContent::entryAt(NodeId node, std::uint64_t slot) const {
    const model::SlotState& log = shownLog();
    const model::SlotProposal* vote = log.voteOf(node, slot);
    if (slot <= log.node(node).lastExecutedSlot) {
        const model::SlotInfo& info = log.slot(slot);
        // All rows show the proposal that was chosen, even those of nodes that voted in another ballot or not at all.
        for (const model::SlotProposal& each : info.proposals)
            if (each.entry == info.entryExecutedBy(node) && each.proposedSeq < info.firstExecutedSeq) vote = &each;
        return {CellState::Committed, vote};
    }
    if (const model::SlotProposal* pending = log.pendingVoteOf(node, slot)) return {CellState::Unsynced, pending};
    if (vote) return {CellState::Logged, vote};
    return {slot < log.node(node).lastAcceptedSlot ? CellState::Gap : CellState::Absent};
}

QString SlotLogContent::cellText(std::uint64_t slot, CellState state, const model::SlotProposal& entry) const {
    const model::SlotInfo& info = shownLog().slot(slot);
    if (state == CellState::Committed && info.isSkipped) return tr("skipped");

    // Every copy of an entry has the same text, also on the nodes that have not executed it yet.
    const bool isExecuted = info.firstExecutedSeq != 0 && entry.entry == info.executedEntry && !info.isSkipped;
    if (isExecuted && hasFailed(info, m_index.records())) return tr("failed");
    return model::slotEntrySummary(entry.label, m_index.tables());
}

QString SlotLogContent::statusText(NodeId node) const {
    const model::SlotNodeState& state = shownLog().node(node);
    const std::uint64_t next = state.lastExecutedSlot + 1;
    if (!m_index.node(node).isAlive) return {};
    if (m_index.shownState().uncommittedProposalCount(node) > 0) {
        const model::SlotProposal* later = shownLog().slot(next + 1).proposalIn(model::ballotOf(m_index.node(node)));
        return later && m_index.membership().isQuorum(later->acknowledgedBy())
                   ? tr("Slot %1 chosen, %2 not yet").arg(next + 1).arg(next)
                   : tr("Slot %1 needs a quorum").arg(next);
    }
    if (state.lastAcceptedSlot < next) return {};
    return (entryAt(node, next).state == CellState::Gap ? tr("Execution stops before slot %1")
                                                        : tr("Waiting to learn slot %1"))
        .arg(next);
}

LogFrame SlotLogContent::frame(std::size_t first, std::size_t last, bool hasText) const {
    std::map<std::pair<NodeId, std::uint64_t>, Ballot> inFlight;
    for (const auto& [sent, flight] : m_index.inFlightMessages()) {
        const trace::SentSlot* content = flight.message.slot();
        if (content && flight.message.kind == MessageKind::Accept && !flight.isBlocked &&
            m_index.node(flight.message.to).isAlive)
            inFlight[{flight.message.to, content->slot}] = content->ballot;
    }
    LogFrame out;
    for (std::size_t column = first; column < std::min(last, shownColumnCount()) && hasText; ++column)
        out.headings.push_back({column, column + 1, tr("Slot %1").arg(keyOf(column)), QString::number(keyOf(column))});
    for (const NodeId node : m_replicas) {
        const model::SlotNodeState& state = shownLog().node(node);
        LogFrame::Row& row = out.rows.emplace_back(LogFrame::Row{.cells = {}, .status = statusText(node)});
        const std::uint64_t end = std::max(state.lastAcceptedSlot, state.lastExecutedSlot);
        if (end != 0 && first < last && end < keyOf(first)) row.endNote = tr("\u2190 Log ends at slot %1").arg(end);
        for (std::size_t column = first; column < last; ++column) {
            Entry entry = entryAt(node, keyOf(column));
            auto* arriving = findValue(inFlight, {node, keyOf(column)});
            if (arriving && (entry.state == CellState::Absent || entry.state == CellState::Gap))
                entry = {CellState::InFlight, shownLog().slot(keyOf(column)).proposalIn(*arriving)};
            LogFrame::Cell& cell = row.cells.emplace_back(LogFrame::Cell{entry.state});
            if (hasText && entry.proposal)
                cell = {entry.state, toQString(entry.proposal->ballot),
                        cellText(keyOf(column), entry.state, *entry.proposal)};
        }
    }
    return out;
}

LogCellDetails SlotLogContent::details(GridCell cell) const {
    const NodeId node = m_replicas[cell.row];
    const std::uint64_t slot = keyOf(cell.column);
    const model::SlotInfo& info = shownLog().slot(slot);
    const auto labelOf = [this](const model::SlotProposal& p) { return abbreviated(m_index.textOf(p.label), 80); };
    const Entry entry = entryAt(node, slot);
    LogCellDetails out;
    out.title = entry.proposal ? tr("Slot %1: %2").arg(slot).arg(labelOf(*entry.proposal)) : tr("Slot %1").arg(slot);
    const auto add = [&](std::uint64_t seq, const QString& what) {
        if (seq != 0) out.history.append({tr("%1 at %2").arg(what, toQString(m_index.records().at(seq).at)), seq});
    };
    for (const model::SlotProposal& each : info.proposals) {
        const QString ballot = toQString(each.ballot);
        add(each.proposedSeq, (each.adoptedFrom ? tr("%1 proposed again in ballot %2") : tr("%1 proposed in ballot %2"))
                                  .arg(labelOf(each), ballot));
        const std::uint64_t accepted = each.progressOn(node).acceptedSeq;
        add(accepted, tr("accepted by node %1 in ballot %2").arg(toQString(node), ballot));
        out.recordSeq = std::max(out.recordSeq, accepted);
    }
    add(info.firstExecutedSeq, info.isSkipped ? tr("chosen and skipped") : tr("chosen and executed"));
    std::ranges::stable_sort(out.history, {}, &LogHistoryLine::seq);
    QStringList lines{out.title, entry.state == CellState::Absent || entry.state == CellState::Gap
                                     ? tr("Node %1 has no vote in this slot.").arg(toQString(node))
                                     : tr("On node %1: %2").arg(toQString(node), stateName(entry.state))};
    for (const LogHistoryLine& line : out.history)
        lines << line.text;
    out.toolTip = lines.join(u'\n');
    return out;
}

}  // namespace qs::views
