#include "app/gui/views/txn_log/ballot_table.h"

#include <QPixmap>
#include <algorithm>

#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/style/fonts.h"
#include "app/model/text/paxos_text.h"

namespace qs::views {

BallotTable::BallotTable(const model::TraceIndex& index, QObject* parent)
    : QAbstractTableModel(parent), m_index(index), m_acceptors(index.settings().paxosRules.acceptors.nodes()) {
    refresh();
}

std::vector<BallotTable::Column> BallotTable::currentColumns() const {
    const model::PaxosState& paxos = m_index.shownState().paxos();
    std::vector<Column> out;
    for (const auto& [ballot, votes] : paxos.ballots())
        out.push_back({ballot, votes, votes.value.index != 0 && paxos.rules().isQuorum(votes.acceptedBy)});
    return out;
}

void BallotTable::refresh() {
    std::vector<Column> now = currentColumns();
    if (now == m_columns) return;
    const bool isSame = std::ranges::equal(now, m_columns, {}, &Column::ballot, &Column::ballot);
    if (!isSame) beginResetModel();
    m_columns = std::move(now);
    if (!isSame) return endResetModel();
    emit dataChanged(index(0, 0), index(rowCount() - 1, columnCount() - 1));
    emit headerDataChanged(Qt::Horizontal, 0, columnCount() - 1);
}

void BallotTable::setTheme(const Theme& theme) {
    beginResetModel();
    m_theme = theme;
    endResetModel();
}

std::uint64_t BallotTable::recordSeqOf(const QModelIndex& cell) const {
    const model::RecordStore& records = m_index.records();
    const Ballot ballot = at(cell.column()).ballot;
    std::uint64_t promised = 0;
    for (std::uint64_t seq = m_index.shownState().seq(); seq >= records.firstSeq(); --seq) {
        const trace::Record& record = records.at(seq);
        const auto* begun = trace::as<trace::BallotStarted>(record);
        if (begun && begun->ballot == ballot) break;
        if (record.node != acceptorOf(cell.row())) continue;
        const auto* accepted = trace::as<trace::ValueAccepted>(record);
        if (accepted && accepted->ballot == ballot) return seq;
        const auto* promise = trace::as<trace::BallotPromised>(record);
        if (promise && promise->ballot == ballot) promised = seq;
    }
    return promised;
}

int BallotTable::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_acceptors.size());
}

int BallotTable::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_columns.size());
}

ui::IndexedPaxosValue BallotTable::valueOf(const Column& column) const {
    if (column.votes.value.index == 0) return {};
    return {m_index.textOf(column.votes.value), m_index.shownState().paxos().indexOf(column.votes.value)};
}

QVariant BallotTable::valueIcon(const Column& column) const {
    const int side = ui::scaled(14);
    QPixmap out(2 * side, 2 * side);  // Render at twice the size, so that the pixmap stays sharp at 200% scaling.
    out.setDevicePixelRatio(2);
    out.fill(Qt::transparent);
    QPainter p(&out);
    p.setRenderHint(QPainter::Antialiasing);
    const int number = valueOf(column).index;
    ui::paintValueMarker(p, number, QPointF(side, side) / 2, side * 0.36, ui::valueColor(number, m_theme));
    return out;
}

QString BallotTable::cellText(const Column& column, NodeId acceptor) const {
    if (column.votes.acceptedBy.contains(acceptor)) return valueOf(column).name;
    return column.votes.promisedBy.contains(acceptor) ? tr("promised") : QString();
}

QString BallotTable::toolTipFor(const Column& column) const {
    const QString proposer = model::nodePhrase(column.ballot.proposer(), m_index.tables());
    const ui::IndexedPaxosValue value = valueOf(column);
    if (!value) return tr("Ballot %1 from %2 has no value yet.").arg(toQString(column.ballot), proposer);
    return (column.isChosen ? tr("Ballot %1 from %2: a quorum has accepted %3.")
                            : tr("Ballot %1 from %2: %3 has not been accepted by a quorum."))
        .arg(toQString(column.ballot), proposer, value.name);
}

QVariant BallotTable::data(const QModelIndex& cell, int role) const {
    if (!cell.isValid()) return {};
    const Column& column = at(cell.column());
    const NodeId acceptor = acceptorOf(cell.row());
    const bool hasAccepted = column.votes.acceptedBy.contains(acceptor);
    switch (role) {
        case Qt::DisplayRole:
            return cellText(column, acceptor);
        case Qt::ToolTipRole:
            return toolTipFor(column);
        case Qt::DecorationRole:
            return hasAccepted ? valueIcon(column) : QVariant();
        case Qt::ForegroundRole:
            return hasAccepted ? ui::valueColor(valueOf(column).index, m_theme) : m_theme.mutedText;
        case Qt::BackgroundRole:
            return hasAccepted && column.isChosen ? ui::valueFill(valueOf(column).index, m_theme) : QVariant();
        default:
            return {};
    }
}

QVariant BallotTable::headerData(int section, Qt::Orientation orientation, int role) const {
    const int count = orientation == Qt::Vertical ? rowCount() : columnCount();
    if (section < 0 || section >= count) return {};
    if (orientation == Qt::Vertical) return role == Qt::DisplayRole ? m_index.nameOf(acceptorOf(section)) : QVariant();
    const Column& column = at(section);
    if (role == Qt::DisplayRole)
        return column.isChosen ? tr("%1 chosen", "a ballot").arg(toQString(column.ballot)) : toQString(column.ballot);
    return role == Qt::ToolTipRole ? toolTipFor(column) : QVariant();
}

}  // namespace qs::views

#include "moc_ballot_table.cpp"
