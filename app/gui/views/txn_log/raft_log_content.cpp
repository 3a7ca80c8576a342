#include "app/gui/views/txn_log/raft_log_content.h"

#include <algorithm>

#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/text/raft_presenter.h"
#include "app/model/text/slot_text.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

/// Whether the node's row shows the lost entry. The row of the leader that committed it always does, so that the entry
/// remains visible after its last copy is gone.
bool showsLostEntry(NodeId node, std::uint64_t logIndex, const model::SlotProposal& lost,
                    const model::TraceIndex& index) {
    const std::uint64_t commitSeq = index.shownState().slotLog()->slot(logIndex).firstExecutedSeq;
    const bool hasCommitted = index.records().contains(commitSeq) && index.records().at(commitSeq).node == node;
    return hasCommitted || index.shownState().raft().node(node).log.termAt(logIndex) == lost.ballot.round();
}

/// Returns the leader whose matchIndex and nextIndex the node's row shows. A node that follows no running leader gets
/// those of the newest one.
NodeId leaderOfRow(NodeId node, NodeId newestLeader, const model::TraceIndex& index) {
    if (index.node(node).role == trace::Role::Leading) return node;

    const NodeId followed = index.node(node).leader;
    return followed && index.node(followed).role == trace::Role::Leading ? followed : newestLeader;
}

}  // namespace

QString RaftLogContent::stateName(CellState state) const {
    return state == CellState::Truncated ? tr("Committed, then lost") : LogSnapshot::stateName(state);
}

CellState RaftLogContent::stateAt(NodeId node, std::uint64_t index) const {
    const model::RaftNodeState& state = m_index.shownState().raft().node(node);
    if (index <= shownLog().node(node).lastExecutedSlot) return CellState::Committed;
    if (index > state.log.lastIndex()) return CellState::Absent;
    const std::uint32_t term = state.log.termAt(index);
    return term == 0 || state.disk.log.covers(index, term) ? CellState::Logged : CellState::Unsynced;
}

const model::SlotProposal* RaftLogContent::entryOf(NodeId node, std::uint64_t index) const {
    const model::SlotInfo& info = shownLog().slot(index);
    if (const std::uint32_t term = m_index.shownState().raft().node(node).log.termAt(index))
        return info.proposalIn(Ballot::of(term, {}), node);
    // A snapshot has the committed entries.
    const auto found = std::ranges::find(info.proposals, info.executedEntry, &model::SlotProposal::entry);
    return found != info.proposals.end() && stateAt(node, index) == CellState::Committed ? &*found : nullptr;
}

std::uint64_t RaftLogContent::subjectOf(const model::Caption& caption) const {
    const model::RaftState& raft = m_index.shownState().raft();
    const auto* changed = trace::as<trace::RoleChanged>(caption.record);
    if (changed && changed->role == trace::Role::Leading) return raft.node(caption.record.node).noOpIndex;

    // The caption of a rejection goes on to report how far the leader has repaired the log.
    const auto* sent = trace::as<trace::MessageSent>(caption.record);
    if (sent && sent->kind == MessageKind::Rejected)
        return raft.node(sent->to).progressOf(caption.record.node).matchIndex;
    return keyOf(caption.record);
}

LogFrame RaftLogContent::frame(std::size_t first, std::size_t last, bool hasText) const {
    const model::RaftState& raft = m_index.shownState().raft();
    const NodeId leader = m_index.shownState().actingLeader(m_index.membership().voters);
    std::map<NodeId, trace::SentSlot> inFlight;
    for (const auto& [sent, flight] : m_index.inFlightMessages()) {
        const trace::MessageSent& m = flight.message;
        if (m.kind == MessageKind::AppendEntries && m.slot()->count > 0 && flight.from == leader && !flight.isBlocked &&
            m_index.node(m.to).isAlive)
            inFlight[m.to] = *m.slot();
    }
    LogFrame out;
    for (std::size_t column = first; column < std::min(last, shownColumnCount()) && hasText; ++column) {
        const std::uint64_t index = keyOf(column);
        const QString number = QString::number(index);

        // The figures of the paper have many narrow columns, whose headings must leave room for the legend.
        const bool isBareNumber = column > first && m_index.settings().variant.isBasic();
        QString label = isBareNumber ? number : tr("Index %1").arg(index);
        if (model::lostEntryAt(index, m_index)) label = tr("%1: lost", "an index of the log").arg(label);
        out.headings.push_back({column, column + 1, label, number});
    }
    for (const NodeId node : replicas()) {
        const std::uint64_t commitIndex = shownLog().node(node).lastExecutedSlot;
        LogFrame::Row& row = out.rows.emplace_back();
        const NodeId ownLeader = leaderOfRow(node, leader, m_index);
        const trace::FollowerProgressed p = raft.node(ownLeader).progressOf(node);
        if (ownLeader == node && m_index.node(node).term < m_index.node(leader).term) {
            row.status = tr("still believes that it leads term %1").arg(m_index.node(node).term);
            row.shortStatus = tr("stale leader");
        } else if (ownLeader && ownLeader != node && p.nextIndex != 0) {
            row.status = u"\u25cf matchIndex %1  \u25b2 nextIndex %2"_s.arg(p.matchIndex).arg(p.nextIndex);
            row.shortStatus = u"\u25cf match %1  \u25b2 next %2"_s.arg(p.matchIndex).arg(p.nextIndex);
            row.matchColumn = columnOf(p.matchIndex);
            if (p.nextIndex >= keyOf(0)) row.nextColumn = p.nextIndex - keyOf(0);
        }
        const std::uint64_t end = std::max(raft.node(node).log.lastIndex(), commitIndex);
        if (end != 0 && first < last && end < keyOf(first)) row.endNote = tr("\u2190 Log ends at index %1").arg(end);
        const trace::SentSlot& arriving = inFlight[node];
        for (std::uint64_t index = keyOf(first); index < keyOf(last); ++index) {
            const bool isArriving = index > end && index <= arriving.slot && index + arriving.count > arriving.slot;
            LogFrame::Cell& cell =
                row.cells.emplace_back(LogFrame::Cell{isArriving ? CellState::InFlight : stateAt(node, index)});
            const model::SlotProposal* entry = entryOf(isArriving ? leader : node, index);
            if (entry && hasText) cell = {cell.state, toQString(entry->ballot), cellText(index, cell.state, *entry)};
            if (entry && hasText && m_index.tables().text(entry->label).ends_with("Session") &&
                !cell.content.contains(u'/') && cell.content == model::slotEntrySummary(entry->label, m_index.tables()))
                cell.content = tr("session");
            if (entry) cell.term = entry->ballot.round();

            const model::SlotProposal* lost = model::lostEntryAt(index, m_index);
            if (!lost || !showsLostEntry(node, index, *lost, m_index)) continue;

            QString terms = toQString(lost->ballot);
            if (entry && entry != lost) terms += u'\u2192' + toQString(entry->ballot);
            cell = {CellState::Truncated, terms, model::slotEntrySummary(lost->label, m_index.tables())};
        }
    }
    return out;
}

LogCellDetails RaftLogContent::details(GridCell cell) const {
    const NodeId node = replicas()[cell.row];
    const std::uint64_t index = keyOf(cell.column);
    const model::SlotInfo& info = shownLog().slot(index);
    LogCellDetails out;
    out.title = tr("Index %1").arg(index);
    if (const model::SlotProposal* entry = entryOf(node, index)) {
        out.title = tr("Index %1, term %2: %3")
                        .arg(index)
                        .arg(toQString(entry->ballot), abbreviated(m_index.textOf(entry->label), 80));
        out.recordSeq = entry->progressOn(node).acceptedSeq;
        const std::pair<std::uint64_t, QString> steps[] = {
            {entry->proposedSeq, tr("appended by the leader")},
            {out.recordSeq, tr("persisted by node %1").arg(node.value)},
            {entry->entry == info.executedEntry ? info.firstExecutedSeq : 0, tr("committed")}};
        for (const auto& [seq, what] : steps)
            if (seq != 0) out.history.append({tr("%1 at %2").arg(what, toQString(m_index.records().at(seq).at)), seq});
        std::ranges::sort(out.history, {}, &LogHistoryLine::seq);
    }
    QStringList lines{out.title};
    if (stateAt(node, index) == CellState::Absent) lines << tr("Node %1 has no entry at this index.").arg(node.value);
    if (const model::SlotProposal* lost = model::lostEntryAt(index, m_index))
        lines << tr("The committed entry of term %1 was overwritten: %2")
                     .arg(toQString(lost->ballot), model::slotEntrySummary(lost->label, m_index.tables()));
    for (const LogHistoryLine& line : out.history)
        lines << line.text;
    out.toolTip = lines.join(u'\n');
    return out;
}

}  // namespace qs::views
