#include "app/gui/views/txn_log/version_grid.h"

#include <QPainter>
#include <algorithm>

#include "app/common/slow_motion.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/views/txn_log/grid_painter.h"
#include "app/model/store/txn_text.h"

namespace qs::views {

namespace {

// The following lengths are in pixels at a font scale of 1.
constexpr int VersionRowHeight = 21;
constexpr int VersionColumnWidth = 150;
constexpr int VersionRowHeaderWidth = 130;

}  // namespace

VersionGrid::VersionGrid(const model::TraceIndex& index, QWidget* parent) : QWidget(parent), m_index(index) {
    setAccessibleName(tr("Stored writes"));
    connect(&index, &model::TraceIndex::restarted, this, [this] {
        m_storeSeqs.clear();
        m_lastReadSeq = 0;
    });
    connect(&index, &model::TraceIndex::updated, this, &VersionGrid::readNewRecords);
    connect(&index, &model::TraceIndex::cursorChanged, this, qOverload<>(&QWidget::update));
    readNewRecords();
}

LogLegend VersionGrid::legend() {
    using enum CellState;
    return {{Committed, tr("Stored")}, {InFlight, LogSnapshot::stateName(InFlight)}, {Truncated, tr("Overwritten")}};
}

void VersionGrid::readNewRecords() {
    bool hasChanged = false;
    while (const trace::Record* record = m_index.records().after(m_lastReadSeq)) {
        m_lastReadSeq = record->seq;
        if (trace::as<trace::VersionStored>(*record)) m_storeSeqs.push_back(record->seq);
        hasChanged = hasChanged || !slow_motion::isHeartbeatOrTimerRecord(*record);
    }
    if (hasChanged) update();
}

std::vector<VersionGrid::Column> VersionGrid::columns(std::size_t maxCount) const {
    constexpr std::ptrdiff_t MaxLookback = 1000;
    const trace::Tables& tables = m_index.tables();
    const auto orderOf = [&tables](trace::TxnRef txn) { return std::pair(tables.txn(txn)->timeMs, tables.zxid(txn)); };
    const auto end = std::ranges::upper_bound(m_storeSeqs, m_index.shownState().seq());
    std::vector<Column> out;
    for (auto seq = end; seq != m_storeSeqs.begin() && end - seq < MaxLookback;) {
        const trace::Record& record = m_index.records().at(*--seq);
        const trace::TxnRef txn = std::get<trace::VersionStored>(record.event).txn;
        auto column = std::ranges::find(out, txn, &Column::txn);
        if (column == out.end() && out.size() == maxCount) continue;
        if (column == out.end()) column = out.insert(column, {txn, {}});
        // A node has no version at all once it has purged a tombstone or lost its disk.
        const auto* versions =
            m_index.node(record.node).versions.find(std::string(tree::pathOf(tables.txn(txn)->body)));
        if (!versions) continue;
        const bool isCurrent = std::ranges::count(*versions, txn, &model::StoredVersion::txn) > 0;
        const auto isNewer = [&](const model::StoredVersion& other) { return orderOf(other.txn) > orderOf(txn); };
        if (isCurrent || std::ranges::any_of(*versions, isNewer))
            column->cells[record.node] = isCurrent ? CellState::Committed : CellState::Truncated;
    }
    for (const auto& [sent, flight] : m_index.inFlightMessages()) {
        const auto column = std::ranges::find(out, flight.message.txn(), &Column::txn);
        if (column != out.end() && !flight.isBlocked) column->cells.try_emplace(flight.message.to, CellState::InFlight);
    }
    std::ranges::sort(out, {}, [&orderOf](const Column& each) { return orderOf(each.txn); });
    return out;
}

QSize VersionGrid::sizeHint() const {
    return {700, ui::scaled(VersionRowHeight) * (static_cast<int>(m_index.nodes().size()) + 1) + 4};
}

void VersionGrid::paintEvent(QPaintEvent*) {
    QPainter p(this);
    p.setRenderHint(QPainter::Antialiasing);
    const Theme theme = ui::themeOf(palette());
    p.fillRect(rect(), theme.surface);
    const int columnWidth = ui::scaled(VersionColumnWidth);
    int left = ui::scaled(VersionRowHeaderWidth);
    const std::vector<Column> shown = columns(static_cast<std::size_t>(std::max(1, (width() - left) / columnWidth)));

    // Nodes with equal cells share a row if there is no space for all rows.
    using Row = std::pair<std::vector<CellState>, NodeSet>;
    const bool merges = height() < sizeHint().height() * 4 / 5;
    std::vector<Row> rows;
    for (const auto& [id, node] : m_index.nodes()) {
        Row own;
        for (const Column& column : shown)
            own.first.push_back(column.cells.contains(id) ? column.cells.at(id) : CellState::Absent);
        const auto same = merges ? std::ranges::find(rows, own.first, &Row::first) : rows.end();
        (same == rows.end() ? rows.emplace_back(own) : *same).second.insert(id);
    }
    const qreal rowHeight =
        std::min<qreal>(ui::scaled(VersionRowHeight), (height() - 4.0) / static_cast<qreal>(rows.size() + 1));
    std::map<NodeId, qreal> tops;
    for (const auto& [cells, nodes] : rows) {
        const qreal top = rowHeight * static_cast<qreal>(tops.size() + 1);
        tops[nodes.nodes().front()] = top;
        ui::drawText(p, ui::uiFont(ui::FontSize::Small, true), theme.followerNode, QRectF(16, top, left, rowHeight),
                     Qt::AlignVCenter, mergedRowLabel(nodes));
    }
    p.setFont(ui::uiFont(ui::FontSize::Small));
    const auto write = [&p](const QRectF& box, const QString& text, const QColor& color) {
        p.setPen(color);
        p.drawText(box.adjusted(6, 0, 0, 0), Qt::AlignVCenter | Qt::TextDontClip,
                   ui::elideWords(text, p.font(), box.width() - 8, Qt::ElideMiddle));
    };
    for (const Column& column : shown) {
        const tree::Txn& txn = *m_index.tables().txn(column.txn);
        // The epoch field of a version's zxid holds the server that accepted the write.
        write(QRectF(left, 0, columnWidth, rowHeight),
              tr("%1, node %2").arg(model::TxnText::timestampText(txn)).arg(txn.zxid.epoch().value), theme.mutedText);
        for (const auto& [node, state] : column.cells) {
            if (!tops.contains(node)) continue;
            const QRectF cell(left + 0.5, tops.at(node) + 1.5, columnWidth - 6, rowHeight - 4);
            write(cell, model::TxnText::summarize(txn.body), paintCellFrame(p, state, cell, theme));
        }
        left += columnWidth;
    }
}

}  // namespace qs::views

#include "moc_version_grid.cpp"
