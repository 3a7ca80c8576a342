#include "app/gui/views/znodes/browser/watch_view.h"

#include <QHeaderView>
#include <QMenu>
#include <QTableView>
#include <QToolButton>
#include <algorithm>

#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/widgets/builders.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

constexpr int MaxMeasuredRows = 50;

}  // namespace

WatchView::WatchView(WatchModel& watches, model::ViewState& state, QMenu& addMenu, QWidget* parent)
    : QWidget(parent),
      m_watches(watches),
      m_heading(ui::makeToolButton(u"watchHeading"_s, {}, {}, this)),
      m_add(ui::makeToolButton(u"addWatch"_s, tr("Add"), {}, this)),
      m_list(ui::named(new QTableView(this), u"watchList"_s)) {
    for (QToolButton* button : {m_heading, m_add}) {
        button->setAutoRaise(true);
        button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    }

    m_add->setIcon(ui::lineIcon(ui::Icon::Add));
    m_add->setAccessibleName(tr("Add watch"));
    m_add->setMenu(&addMenu);
    ui::openMenuOnPress(*m_add);
    const auto updateButton = [this, action = addMenu.menuAction()] {
        m_add->setEnabled(action->isEnabled());
        m_add->setToolTip(action->toolTip());
    };
    connect(addMenu.menuAction(), &QAction::changed, this, updateButton);
    updateButton();

    m_list->setAccessibleName(tr("Watches"));
    m_list->setModel(&watches);
    ui::setUpPlainTable(*m_list, QTableView::SingleSelection);
    m_list->setSelectionBehavior(QTableView::SelectRows);
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->setTextElideMode(Qt::ElideMiddle);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->horizontalHeader()->hide();
    m_list->horizontalHeader()->setSectionResizeMode(WatchModel::Path, QHeaderView::Stretch);
    m_list->horizontalHeader()->setResizeContentsPrecision(MaxMeasuredRows);

    auto* note = ui::muted(ui::wrappingLabel(tr("Watches notify clients of changes."), this));
    ui::vbox(m_list->viewport(), {6, 0, 6, 0}, {{note, 0, Qt::AlignTop}});

    auto* line = new QFrame(this);
    line->setFrameStyle(QFrame::HLine | QFrame::Plain);
    line->setForegroundRole(QPalette::Mid);
    auto* content = ui::vbox(nullptr, {8, 0, 8, 4}, {ui::hbox({m_heading, ui::Stretch{1}, m_add}), m_list});
    ui::vbox(this, ui::NoMargins, {line, content})->setSpacing(2);

    connect(m_heading, &QToolButton::clicked, this, [this] {
        m_list->setVisible(m_list->isHidden());
        updateHeading();
    });
    connect(&watches, &WatchModel::refreshed, this, [this, note](const QModelIndex& newest) {
        note->setVisible(m_watches.rowCount() == 0);
        fitClientColumn();
        updateHeading();

        const bool isBrowsing = m_list->underMouse() || m_list->hasFocus();
        if (newest.isValid() && !isBrowsing) m_list->scrollTo(newest);
    });
    connect(m_list, &QTableView::activated, this,
            [this, &state](const QModelIndex& row) { state.selectRecord(m_watches.rowAt(row)->lastSeq); });
    connect(m_list, &QTableView::clicked, this,
            [this](const QModelIndex& row) { emit znodeClicked(m_watches.pathOf(*m_watches.rowAt(row))); });
}

/// The column of the states has a fixed width, so that nothing moves when a watch changes its state.
void WatchView::fitTo(QSize panel) {
    constexpr int RowHeight = 26;
    constexpr int StatusWidth = 120;
    constexpr int PanelHeightPerRow = 140;
    constexpr int MaxVisibleRows = 8;

    const int rowHeight = ui::scaled(RowHeight);
    m_visibleRows = std::clamp(panel.height() / ui::scaled(PanelHeightPerRow), 1, MaxVisibleRows);
    m_list->verticalHeader()->setDefaultSectionSize(rowHeight);
    m_list->setMinimumHeight(rowHeight);
    m_list->setMaximumHeight(m_visibleRows * rowHeight);
    m_list->setColumnWidth(WatchModel::Status, ui::scaled(StatusWidth));
    m_maxClientWidth = panel.width() / 4;
    fitClientColumn();

    m_heading->setFont(ui::boldFont(ui::FontSize::Table));
    updateHeading();
}

/// Short client names leave more room for the paths.
void WatchView::fitClientColumn() {
    const QAbstractItemView& list = *m_list;  // QTableView makes sizeHintForColumn() protected.
    const int needed = list.sizeHintForColumn(WatchModel::Client) + 2;
    m_list->setColumnWidth(WatchModel::Client, std::min(needed, m_maxClientWidth));
}

/// The heading counts the watches if some are out of sight.
void WatchView::updateHeading() {
    const bool isCollapsed = m_list->isHidden();
    m_heading->setIcon(ui::lineIcon(isCollapsed ? ui::Icon::Forward : ui::Icon::DropDown));
    m_heading->setToolTip(isCollapsed ? tr("Show the watches") : tr("Hide the watches"));

    const int listed = m_watches.rowCount();
    if (m_watches.hasForgottenWatches()) {
        m_heading->setText(tr("Watches (%1+)").arg(listed));
        m_heading->setToolTip(tr("Watches that fired earlier are listed only in the Events panel."));
    } else if (isCollapsed || listed > m_visibleRows) {
        m_heading->setText(tr("Watches (%1)").arg(listed));
    } else {
        m_heading->setText(tr("Watches"));
    }
}

}  // namespace qs::views

#include "moc_watch_view.cpp"
