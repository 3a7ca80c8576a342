#include "app/gui/views/txn_log/log_grid.h"

#include <QContextMenuEvent>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QMenu>
#include <QMouseEvent>
#include <QScrollBar>
#include <QToolTip>
#include <QWheelEvent>
#include <algorithm>
#include <utility>

#include "app/common/slow_motion.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/views/common/catching_up.h"
#include "app/gui/views/txn_log/grid_painter.h"
#include "app/model/store/replay.h"
#include "app/model/text/role_text.h"

namespace qs::views {

namespace {

std::uint64_t subjectKeyOf(const LogContent& content, const model::TraceIndex& index, const model::ViewState& state) {
    const model::Replay* replay = state.replay();
    if (replay && replay->kind == model::Replay::Kind::Request)
        return content.keyOf(index.records().at(replay->proposalSeq));

    const std::uint64_t seq = index.shownState().seq();
    const model::Caption* caption = index.captions().unmergedCaptionAt(seq);
    if (!caption) return 0;

    // At a step between two captions, the caption bar describes the input of that step.
    const model::RecordStore& records = index.records();
    const trace::Record& input = records.at(records.startOfStep(seq));
    const bool isAtLaterStep = input.seq > caption->lastSeq && input.at == index.now();
    if (isAtLaterStep && !slow_motion::isHeartbeatOrTimerRecord(input)) {
        const auto* received = trace::as<trace::MessageReceived>(input);
        if (const std::uint64_t key = content.keyOf(received ? records.at(received->sent) : input)) return key;
    }
    return content.subjectOf(*caption);
}

}  // namespace

LogGrid::LogGrid(const model::TraceIndex& index, model::ViewState& state, QWidget* parent)
    : QAbstractScrollArea(parent), m_index(index), m_state(state), m_content(makeLogContent(index)) {
    setFocusPolicy(Qt::StrongFocus);
    setFrameShape(QFrame::NoFrame);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setAccessibleName(index.liveState().isLeaderless() ? title() : tr("Transaction log"));
    setAccessibleDescription(
        tr("Rows are nodes, and columns are transactions. Use the arrow keys to select a cell, Enter to go to its "
           "event, and + or - to zoom."));
    viewport()->setMouseTracking(true);
    viewport()->setAttribute(Qt::WA_OpaquePaintEvent);
    const auto rebuild = [this] {
        m_content = makeLogContent(m_index);
        m_layout.setContent(*m_content);
        if (!m_content->readNewRecords()) m_catchUpTimer.start();
        m_columnKey = 0;
        m_follow = true;
        updateMetrics();
    };
    connect(&index, &model::TraceIndex::restarted, this, rebuild);
    connect(&index, &model::TraceIndex::membershipChanged, this, rebuild);
    connect(&index, &model::TraceIndex::updated, this, &LogGrid::onUpdated);
    connect(&index, &model::TraceIndex::cursorChanged, this, &LogGrid::onCursorMoved);
    connect(&state, &model::ViewState::selectionChanged, this, &LogGrid::syncSelection);
    connect(&state, &model::ViewState::cursorChanged, this, [this] {
        // Returning to the current time deselects the cell that was selected at an earlier time.
        if (!m_state.cursor()) m_columnKey = 0;
    });
    updateMetrics();
    ui::onEvent(this, QEvent::Show, [this] { onUpdated(); });
    ui::onFontChange(this, [this] { updateMetrics(); });
    for (const auto type : {QEvent::FocusIn, QEvent::FocusOut})  // ~QWidget sends FocusOut, so do not capture `this`.
        ui::onEvent(this, type, [area = viewport()] { area->update(); });
}

QString LogGrid::title() const {
    if (m_index.liveState().isLeaderless()) return tr("Stored writes, in timestamp order");
    return m_index.settings().coverage.disk == trace::Evidence::Inferred ? tr("Logs (inferred)") : tr("Logs");
}

bool LogGrid::isFarBehind() const {
    return isCatchingUp() && m_content->lastActivitySeq() + MaxRecordsBehind < m_index.shownState().seq();
}

LogHeader LogGrid::header() const {
    const GridGeometry grid = gridGeometry();
    const bool showsColumns = isVisible() && !isFarBehind();
    return layOutHeader(title(), showsColumns ? visibleFrame(m_index, *m_content, grid) : LogFrame(), grid);
}

void LogGrid::paintEvent(QPaintEvent*) {
    const Theme theme = ui::themeOf(palette());
    QPainter p(viewport());
    m_showsPlaceholder = isFarBehind();
    if (m_showsPlaceholder) return paintCatchingUp(p, viewport()->rect(), theme);

    const GridGeometry grid = gridGeometry();
    const LogFrame frame = visibleFrame(m_index, *m_content, grid);
    const LogHeader newHeader = layOutHeader(title(), frame, grid);
    if (std::exchange(m_paintedHeader, newHeader) != newHeader) emit headerChanged();

    const GridPainter painter(m_index, *m_content, frame, grid, theme);
    painter.paintColumns(p);
    if (const auto subject = subjectColumn()) painter.paintSubject(p, *subject);
    if (const auto current = currentCell()) painter.paintCurrentCell(p, *current, hasFocus());
    painter.paintRowLabels(p, m_state.selectedNode());

    // A leader of basic Raft has no entry at first, and the rows then show its matchIndex and nextIndex.
    if (m_content->shownColumnCount() > 0 || m_index.settings().variant.isBasic()) return;

    p.setFont(ui::uiFont(ui::FontSize::Small));
    p.setPen(theme.mutedText);
    constexpr int TextInset = 8;
    p.drawText(grid.bodyRect().adjusted(TextInset, 0, -TextInset, 0), Qt::AlignCenter | Qt::TextWordWrap,
               m_index.settings().coverage.isFromLogs() ? tr("The servers' logs do not show transactions.")
                                                        : tr("No transactions yet. Each one will appear as a column."));
}

// --- Scrolling -----------------------------------------------------------------------------------------------------

void LogGrid::updateMetrics() {
    m_layout.updateMetrics();  // The width of the cells can depend on their number.
    m_layout.findSessionColumns();
    const GridGeometry grid = gridGeometry();
    horizontalScrollBar()->setRange(0, grid.maxScrollX());
    horizontalScrollBar()->setPageStep(std::max(1, grid.bodyRect().width()));
    horizontalScrollBar()->setSingleStep(std::max(16, grid.metrics.cellWidth));
    if (m_follow) followLatest();
    viewport()->update();
}

std::optional<std::size_t> LogGrid::subjectColumn() const {
    const auto column = m_content->columnOf(subjectKeyOf(*m_content, m_index, m_state));
    return column < m_content->shownColumnCount() ? column : std::nullopt;
}

int LogGrid::followedScrollX() const {
    const GridGeometry grid = gridGeometry();
    const int latest = grid.scrollToShowUpTo(m_content->shownColumnCount());
    const auto subject = subjectColumn();
    return subject ? std::min(latest, grid.offsetOf(*subject)) : latest;
}

void LogGrid::followLatest() {
    horizontalScrollBar()->setValue(followedScrollX());
    m_follow = true;
}

void LogGrid::zoomBy(int steps, int x) {
    const GridGeometry before = gridGeometry();
    if (!m_layout.zoomBy(steps)) return;

    const bool followed = m_follow;
    m_follow = false;
    updateMetrics();
    horizontalScrollBar()->setValue(scrollAfterZoom(before, gridGeometry(), x));
    if (followed) followLatest();
}

void LogGrid::scrollContentsBy(int, int) {
    m_follow = horizontalScrollBar()->value() >= followedScrollX();
    viewport()->update();
}

void LogGrid::resizeEvent(QResizeEvent* event) {
    QAbstractScrollArea::resizeEvent(event);
    updateMetrics();
}

// --- Cursor ---

/// A hidden grid catches up when it is shown.
void LogGrid::onUpdated() {
    if (!isVisible()) return;
    const std::uint64_t before = m_content->lastActivitySeq();
    if (!m_content->readNewRecords()) m_catchUpTimer.start();
    if (m_content->lastActivitySeq() == before && !std::exchange(m_showsPlaceholder, false)) return;
    updateMetrics();
}

void LogGrid::onCursorMoved() {
    if (m_follow || !m_index.isLive()) followLatest();
    viewport()->update();
}

/// If the selected record concerns a logged transaction, makes the corresponding cell current.
void LogGrid::syncSelection() {
    const quint64 seq = m_state.selectedRecord();
    viewport()->update();
    if (seq == 0 && !hasFocus()) m_columnKey = 0;
    if (!m_index.records().contains(seq)) return;
    const trace::Record& record = m_index.records().at(seq);
    const auto column = m_content->columnOf(m_content->keyOf(record));
    if (!column) return;
    const auto* acked = trace::as<trace::ProposalAcked>(record);
    const auto& replicas = m_content->replicas();
    const auto row = std::ranges::find(replicas, acked ? acked->by : record.node);
    if (row == replicas.end()) return;
    const GridCell cell{static_cast<std::size_t>(row - replicas.begin()), *column};
    if (cell != currentCell()) setCurrent(cell);
}

std::optional<GridCell> LogGrid::currentCell() const {
    const auto column = m_content->columnOf(m_columnKey);
    if (!column) return std::nullopt;
    return GridCell{m_row, *column};
}

// --- Mouse and keyboard --------------------------------------------------------------------------------------------

void LogGrid::setCurrent(GridCell cell) {
    m_row = cell.row;
    m_columnKey = m_content->keyOf(cell.column);
    horizontalScrollBar()->setValue(gridGeometry().scrollPositionFor(cell.column));
    setAccessibleDescription(m_content->details(cell).toolTip);
    viewport()->update();
}

void LogGrid::moveCurrent(int rows, int columns) {
    const auto cell = currentCell();
    if (!cell) {
        const std::size_t known = m_content->shownColumnCount();
        if (known != 0) setCurrent({0, known - 1});
    } else {
        const auto moved = [](std::size_t at, int by, std::size_t count) {
            const auto last = static_cast<qint64>(count) - 1;
            return static_cast<std::size_t>(std::clamp<qint64>(static_cast<qint64>(at) + by, 0, last));
        };
        setCurrent({moved(cell->row, rows, m_content->replicas().size()),
                    moved(cell->column, columns, m_content->columnCount())});
    }
    selectCurrent();
}

/// Selects the replica and the record of the current cell, in all views.
void LogGrid::selectCurrent() {
    const auto cell = currentCell();
    if (!cell) return;
    m_state.selectNode(m_content->replicas()[cell->row]);
    if (const std::uint64_t seq = m_content->details(*cell).recordSeq) m_state.selectRecord(seq);
}

void LogGrid::goTo(std::uint64_t seq) {
    if (seq == 0) return;
    m_state.selectRecord(seq);
    m_state.setCursor(Cursor{m_index.records().at(seq).at, seq});
}

void LogGrid::mousePressEvent(QMouseEvent* event) {
    const auto cell = gridGeometry().cellAt(event->position().toPoint());
    if (!cell) return;
    setCurrent(*cell);
    if (event->button() == Qt::LeftButton) selectCurrent();
}

void LogGrid::mouseDoubleClickEvent(QMouseEvent* event) {
    const auto cell = gridGeometry().cellAt(event->position().toPoint());
    if (cell) goTo(m_content->details(*cell).recordSeq);
}

/// The vertical wheel scrolls horizontally, because all rows fit in the view.
void LogGrid::wheelEvent(QWheelEvent* event) {
    const QPoint delta = event->angleDelta();
    if (event->modifiers().testFlag(Qt::ControlModifier)) {
        zoomBy(delta.y() > 0 ? 1 : -1, static_cast<int>(event->position().x()));
    } else if (delta.x() == 0) {
        horizontalScrollBar()->setValue(horizontalScrollBar()->value() - delta.y());
    } else {
        QAbstractScrollArea::wheelEvent(event);
    }
    event->accept();
}

void LogGrid::keyPressEvent(QKeyEvent* event) {
    const int middle = viewport()->width() / 2;
    switch (event->key()) {
        case Qt::Key_Left:
            return moveCurrent(0, -1);
        case Qt::Key_Right:
            return moveCurrent(0, 1);
        case Qt::Key_Up:
            return moveCurrent(-1, 0);
        case Qt::Key_Down:
            return moveCurrent(1, 0);
        case Qt::Key_Home:
            return horizontalScrollBar()->setValue(0);
        case Qt::Key_End:
            return followLatest();
        case Qt::Key_Plus:
        case Qt::Key_Equal:
            return zoomBy(1, middle);
        case Qt::Key_Minus:
            return zoomBy(-1, middle);
        case Qt::Key_Return:
        case Qt::Key_Enter:
            if (const auto cell = currentCell()) goTo(m_content->details(*cell).recordSeq);
            return;
        default:
            QAbstractScrollArea::keyPressEvent(event);
    }
}

void LogGrid::fillMenu(QMenu& menu, GridCell cell) {
    const LogCellDetails details = m_content->details(cell);
    menu.addSection(toButtonText(details.title));
    for (const LogHistoryLine& line : details.history)
        menu.addAction(toButtonText(tr("Go to: %1").arg(line.text)), this, [this, seq = line.seq] { goTo(seq); });
    menu.addSeparator();
    QAction* newest = menu.addAction(tr("Follow latest"), QKeySequence(Qt::Key_End), this, &LogGrid::followLatest);
    newest->setEnabled(!m_follow);
}

void LogGrid::contextMenuEvent(QContextMenuEvent* event) {
    const GridGeometry grid = gridGeometry();
    const bool byKey = event->reason() == QContextMenuEvent::Keyboard;
    const auto cell = byKey ? currentCell() : grid.cellAt(event->pos());
    if (!cell) return;
    setCurrent(*cell);
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    fillMenu(*menu, *cell);
    menu->popup(byKey ? viewport()->mapToGlobal(grid.cellRect(*cell).center()) : event->globalPos());
}

/// Describes a cell, or the node and the status of a row header. Returns an empty string elsewhere.
QString LogGrid::toolTipAt(QPoint point) const {
    const GridGeometry grid = gridGeometry();
    if (const auto cell = grid.cellAt(point)) return m_content->details(*cell).toolTip;

    const auto row = static_cast<std::size_t>(point.y() / grid.metrics.rowHeight);
    if (point.x() >= grid.metrics.rowHeaderWidth || row >= grid.rowCount) return {};

    const model::NodeState& node = m_index.node(m_content->replicas()[row]);
    const QString role = model::roleText(node, m_index.shownState().storeRules());
    const QString status = visibleFrame(m_index, *m_content, grid).rows[row].status;
    return (tr("Node %1: %2").arg(toQString(node.id), role) + u'\n' + status).trimmed();
}

bool LogGrid::viewportEvent(QEvent* event) {
    if (event->type() != QEvent::ToolTip) return QAbstractScrollArea::viewportEvent(event);

    const auto* help = static_cast<QHelpEvent*>(event);
    const GridGeometry grid = gridGeometry();
    const auto cell = grid.cellAt(help->pos());
    QToolTip::showText(help->globalPos(), toolTipAt(help->pos()), viewport(), cell ? grid.cellRect(*cell) : QRect());
    return true;
}

}  // namespace qs::views

#include "moc_log_grid.cpp"
