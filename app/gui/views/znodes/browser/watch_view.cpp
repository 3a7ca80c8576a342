#include "app/gui/views/znodes/browser/watch_view.h"

#include <QHeaderView>
#include <QMenu>
#include <QScrollBar>
#include <QTableView>
#include <QToolButton>
#include <algorithm>

#include "app/common/strings/plain_text.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/builders.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

/// A table without headers that shows a note while it is empty. Its first column is a path.
class WatchTable : public QTableView {
public:
    WatchTable(QAbstractItemModel& watches, const QString& title, const QString& emptyText)
        : m_title(new ui::Label(title)) {
        setAccessibleName(title);
        setModel(&watches);
        ui::setUpPlainTable(*this, SingleSelection);
        setSelectionBehavior(SelectRows);
        setTextElideMode(Qt::ElideLeft);  // Paths differ mostly at the end.
        setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
        setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
        horizontalHeader()->hide();
        applyFont();
        ui::onFontChange(this, [this] { applyFont(); });

        ui::Label* note = ui::muted(ui::wrappingLabel(emptyText, viewport()));
        note->setAlignment(Qt::AlignCenter);
        ui::vbox(viewport(), {8, 0, 8, 0}, {note});
        const auto refresh = [this, note] {
            note->setVisible(model()->rowCount() == 0);
            fitColumns();
        };
        connect(&watches, &QAbstractItemModel::rowsInserted, this, refresh);
        connect(&watches, &QAbstractItemModel::rowsRemoved, this, refresh);
        connect(&watches, &QAbstractItemModel::dataChanged, this, refresh);
        connect(&watches, &QAbstractItemModel::modelReset, this, refresh);
        connect(verticalScrollBar(), &QScrollBar::valueChanged, this, refresh);
    }

    /// Returns the heading, which the caller must add to a layout.
    ui::Label* title() const { return m_title; }

protected:
    void resizeEvent(QResizeEvent* event) override {
        QTableView::resizeEvent(event);
        fitColumns();
    }

private:
    void applyFont() {
        constexpr int RowHeight = 22;
        constexpr int MinVisibleRows = 2;
        m_title->setFont(ui::boldFont(ui::FontSize::Table));
        verticalHeader()->setMinimumSectionSize(ui::scaled(RowHeight));
        verticalHeader()->setDefaultSectionSize(ui::scaled(RowHeight));
        setMinimumHeight(MinVisibleRows * ui::scaled(RowHeight) + 2 * frameWidth());
    }

    /// Returns the width that the visible cells of a column need.
    int textWidth(int column) const {
        constexpr int CellMargins = 14;
        const int first = std::max(rowAt(0), 0);
        const int end = std::min(model()->rowCount(), first + height() / verticalHeader()->defaultSectionSize() + 1);
        int widest = 0;
        for (int row = first; row < end; ++row)
            widest = std::max(
                widest, fontMetrics().horizontalAdvance(abbreviated(model()->index(row, column).data().toString())));
        return widest + CellMargins;
    }

    /// Gives the paths up to a third of the width, and whatever remains. Drops a column that does not fit whole.
    void fitColumns() {
        const int pathWidth = std::min(textWidth(0), viewport()->width() / 3);
        int remaining = viewport()->width() - pathWidth;
        // Who watches matters more than the type of the watch or the time.
        for (const int column : {2, 1, 3}) {
            if (column >= model()->columnCount()) break;
            const int needed = textWidth(column);
            setColumnHidden(column, needed > remaining);
            if (needed > remaining) continue;

            setColumnWidth(column, needed);
            remaining -= needed;
        }
        setColumnWidth(0, pathWidth + remaining);
    }

    ui::Label* m_title;
};

}  // namespace

WatchView::WatchView(ActiveWatchModel& active, FiredWatchModel& fired, model::ViewState& state, QMenu& addMenu,
                     QWidget* parent)
    : QWidget(parent) {
    auto* add = ui::makeToolButton(u"addWatch"_s, tr("Add watch"), {}, this);
    add->setMenu(&addMenu);
    ui::openMenuOnPress(*add);
    const auto updateButton = [add, action = addMenu.menuAction()] {
        add->setEnabled(action->isEnabled());
        add->setToolTip(action->toolTip());
    };
    connect(addMenu.menuAction(), &QAction::changed, add, updateButton);
    updateButton();

    auto* activeTable = ui::named(
        new WatchTable(active, tr("Active watches"), tr("Select a znode and click Add watch.")), u"activeWatches"_s);
    auto* firedTable = ui::named(
        new WatchTable(fired, tr("Fired watches"), tr("A watch fires when its znode changes.")), u"firedWatches"_s);
    auto* column =
        ui::vbox(this, ui::NoMargins,
                 {ui::hbox({{activeTable->title(), 1}, add}), {activeTable, 1}, firedTable->title(), {firedTable, 1}});
    column->setSpacing(4);

    const auto shrinkIfEmpty = [column, activeTable, &fired] {
        constexpr int DominantStretch = 4;
        column->setStretchFactor(activeTable, fired.rowCount() == 0 ? DominantStretch : 1);
        column->activate();
    };
    connect(&fired, &QAbstractItemModel::rowsInserted, this, shrinkIfEmpty);
    connect(&fired, &QAbstractItemModel::rowsRemoved, this, shrinkIfEmpty);
    connect(&fired, &QAbstractItemModel::modelReset, this, shrinkIfEmpty);
    shrinkIfEmpty();

    connect(activeTable, &QTableView::activated, this,
            [&state, &active](const QModelIndex& row) { state.selectRecord(active.recordSeqAt(row.row())); });
    connect(firedTable, &QTableView::activated, this,
            [&state, &fired](const QModelIndex& row) { state.selectRecord(fired.eventAt(row.row()).seq); });
    for (const WatchTable* table : {activeTable, firedTable})
        connect(table, &QTableView::clicked, this, [this](const QModelIndex& row) {
            emit znodeClicked(row.siblingAtColumn(0).data().toString().toStdString());
        });
}

}  // namespace qs::views

#include "moc_watch_view.cpp"
