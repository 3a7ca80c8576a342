#include "app/views/history/txn_log/log_pane.h"

#include <QBoxLayout>
#include <QPainter>
#include <QToolButton>
#include <algorithm>

#include "app/ui/style/fonts.h"
#include "app/ui/style/icons.h"
#include "app/ui/widgets/builders.h"
#include "app/views/history/txn_log/slot_log_content.h"
#include "app/views/history/txn_log/version_grid.h"

namespace qs::app {

using namespace Qt::StringLiterals;

LogPane::LogPane(const TraceIndex& index, ViewState& state, QWidget* parent)
    : QWidget(parent),
      m_title(makeToolButton(u"logTitle"_s, tr("Transaction log"), tr("Show or hide each node's writes"), this)),
      m_isStore(index.liveState().isLeaderless()),
      m_hasSlots(index.liveState().slotLog() != nullptr),
      m_grid(m_isStore ? static_cast<QWidget*>(new VersionGrid(index, this)) : new LogGrid(index, state, this)) {
    if (m_isStore) m_title->setText(VersionGrid::tr("Stored writes"));
    if (index.settings().coverage.disk == trace::Evidence::Inferred) m_title->setText(tr("Transaction log (inferred)"));
    m_title->setAutoRaise(true);
    m_title->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_title->setFocusPolicy(Qt::TabFocus);
    QHBoxLayout* titleRow = hbox({m_title, Spacer{1}});
    titleRow->setContentsMargins(10, 0, 0, 0);
    vbox(this, {0, 1, 0, 0}, {titleRow, {m_grid, 1}})->setSpacing(0);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);

    const auto refresh = [this, &state] {
        m_grid->setVisible(!state.isLogCollapsed());
        m_title->setIcon(lineIcon(state.isLogCollapsed() ? Icon::Forward : Icon::DropDown));
        update();
    };
    connect(m_title, &QToolButton::clicked, &state, [&state] { state.setLogCollapsed(!state.isLogCollapsed()); });
    connect(&state, &ViewState::mainViewChanged, this, refresh);
    refresh();
}

void LogPane::setTheme(const Theme& theme) {
    m_theme = theme;
    if (auto* log = qobject_cast<LogGrid*>(m_grid)) log->setTheme(theme);
    update();
}

void LogPane::paintEvent(QPaintEvent*) {
    QPainter p(this);
    p.fillRect(rect(), m_theme.background);
    p.fillRect(0, 0, width(), 1, m_theme.border);
    QRect legend = m_title->geometry();
    legend.setLeft(legend.right() + scaled(16));
    legend.setRight(width() - scaled(16));
    if (!m_grid->isHidden()) paintLegend(p, legend);
}

/// Paints the legend at the right end of `area`. Omits the less important entries if the area is too narrow.
void LogPane::paintLegend(QPainter& p, QRect area) const {
    using enum CellState;
    p.setRenderHint(QPainter::Antialiasing);
    p.setFont(uiFont(FontSize::Small));
    const int symbolWidth = scaled(26);
    // Absent stands for the commit mark.
    const auto nameOf = [this](CellState state) {
        return m_isStore         ? VersionGrid::stateName(state)
               : m_hasSlots      ? SlotLogContent::stateName(state)
               : state == Absent ? tr("Commit point")
                                 : LogSnapshot::stateName(state);
    };
    const auto widthOf = [&](CellState state) {
        return symbolWidth + p.fontMetrics().horizontalAdvance(nameOf(state)) + scaled(12);
    };
    std::vector<CellState> entries;
    int x = area.right();
    for (const CellState state : {Committed, Logged, InFlight, Gap, Truncated, Absent, Unsynced}) {
        if (state == Gap && !m_hasSlots) continue;
        if (m_isStore && (state == Logged || state == Absent || state == Unsynced)) continue;
        if (x - widthOf(state) < area.left()) break;
        x -= widthOf(state);
        entries.push_back(state);
    }
    std::ranges::sort(entries, {}, [](CellState state) { return std::pair(state == Absent, state); });
    for (const CellState state : entries) {
        const QRectF symbol(x + 0.5, area.center().y() - scaled(5) + 0.5, scaled(20), scaled(11));
        if (state == Absent) {
            paintCommitMark(p, symbol.adjusted(0, -3, -4, 3), m_theme);
        } else {
            paintCellFrame(p, state, symbol, m_theme);
        }
        p.setPen(m_theme.mutedText);
        p.drawText(QRect(x + symbolWidth, area.top(), widthOf(state), area.height()), Qt::AlignVCenter, nameOf(state));
        x += widthOf(state);
    }
}

}  // namespace qs::app

#include "moc_log_pane.cpp"
