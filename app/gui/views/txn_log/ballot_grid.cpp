#include "app/gui/views/txn_log/ballot_grid.h"

#include <QHeaderView>
#include <QTableView>

#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/wrapped_label.h"

namespace qs::views {

using namespace Qt::StringLiterals;

BallotGrid::BallotGrid(const model::TraceIndex& index, model::ViewState& state, QWidget* parent)
    : QWidget(parent),
      m_table(index),
      m_description(ui::muted(new ui::WrappedLabel(this))),
      m_view(new QTableView(this)) {
    m_view->setObjectName(u"ballotGrid"_s);
    m_view->setAccessibleName(tr("Acceptor votes by ballot"));
    m_view->setModel(&m_table);
    m_view->setFrameShape(QFrame::NoFrame);
    m_view->setSelectionMode(QAbstractItemView::SingleSelection);
    m_view->setTabKeyNavigation(false);
    m_view->setHorizontalScrollMode(QAbstractItemView::ScrollPerPixel);
    m_view->horizontalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_view->horizontalHeader()->setMinimumSectionSize(ui::scaled(72));
    m_view->horizontalHeader()->setHighlightSections(false);
    m_view->verticalHeader()->setHighlightSections(false);
    setFocusProxy(m_view);
    ui::vbox(this, {16, 8, 16, 16}, {m_description, {m_view, 1}});
    connect(&index, &model::TraceIndex::restarted, this, [this] { m_table.refresh(); });
    connect(&index, &model::TraceIndex::updated, this, [this] {
        if (isVisible()) refresh();
    });
    connect(&index, &model::TraceIndex::cursorChanged, this, &BallotGrid::refresh);
    connect(m_view, &QTableView::activated, this, [this, &index, &state](const QModelIndex& cell) {
        const std::uint64_t record = m_table.recordSeqOf(cell);
        if (record == 0) return;
        state.selectRecord(record);
        state.setCursor(Cursor{index.records().at(record).at, record});
    });
    refresh();
    m_table.setTheme(ui::themeOf(palette()));
    ui::onEvent(this, QEvent::PaletteChange, [this] { m_table.setTheme(ui::themeOf(palette())); });
    ui::onEvent(this, QEvent::Show, [this] { refresh(); });
}

/// Reloads the table and scrolls to any ballot that has just started.
void BallotGrid::refresh() {
    const int before = m_table.columnCount();
    m_table.refresh();
    const int count = m_table.columnCount();
    m_description->setWrappedText(count == 0
                                      ? tr("No ballots yet. Each ballot will be a column, and each acceptor a row.")
                                      : tr("Rows are acceptors, and columns are ballots."));
    m_view->setVisible(count > 0);
    if (count > before) m_view->scrollTo(m_table.index(0, count - 1));
}

}  // namespace qs::views

#include "moc_ballot_grid.cpp"
