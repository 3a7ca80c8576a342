#include "app/gui/views/txn_log/log_pane.h"

#include <QPainter>
#include <QToolButton>
#include <algorithm>
#include <utility>

#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/views/txn_log/version_grid.h"

namespace qs::views {

using namespace Qt::StringLiterals;

LogPane::LogPane(const model::TraceIndex& index, model::ViewState& state, QWidget* parent)
    : QWidget(parent),
      m_title(ui::makeToolButton(u"logTitle"_s, tr("Transaction log"), tr("Show or hide each node's writes"), this)),
      m_grid(index.liveState().isLeaderless() ? static_cast<QWidget*>(new VersionGrid(index, this))
                                              : new LogGrid(index, state, this)) {
    if (index.liveState().isLeaderless()) m_title->setText(VersionGrid::tr("Stored writes"));
    if (index.settings().coverage.disk == trace::Evidence::Inferred) m_title->setText(tr("Transaction log (inferred)"));
    m_title->setAutoRaise(true);
    m_title->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    QHBoxLayout* titleRow = ui::hbox({m_title, ui::Stretch{1}});
    titleRow->setContentsMargins(10, 0, 0, 0);
    ui::vbox(this, {0, 1, 0, 0}, {titleRow, {m_grid, 1}})->setSpacing(0);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);

    const auto refresh = [this, &state] {
        m_grid->setVisible(!state.isLogCollapsed());
        m_title->setIcon(ui::lineIcon(state.isLogCollapsed() ? ui::Icon::Forward : ui::Icon::DropDown));
        update();
    };
    connect(m_title, &QToolButton::clicked, &state, [&state] { state.setLogCollapsed(!state.isLogCollapsed()); });
    connect(&state, &model::ViewState::mainViewChanged, this, refresh);
    if (const auto* log = qobject_cast<const LogGrid*>(m_grid)) {
        ui::onEvent(log->viewport(), QEvent::Paint, [this, log] {
            const LogLegend legend = log->legend();
            if (std::exchange(m_lastLegend, legend) != legend) update(0, 0, width(), m_grid->y());
        });
    }
    refresh();
}

void LogPane::paintEvent(QPaintEvent*) {
    const Theme theme = ui::themeOf(palette());
    QPainter p(this);
    p.fillRect(rect(), theme.background);
    p.fillRect(0, 0, width(), 1, theme.border);
    QRect legend = m_title->geometry();
    legend.setLeft(legend.right() + ui::scaled(16));
    legend.setRight(width() - ui::scaled(16));
    if (!m_grid->isHidden()) paintLegend(p, legend);
}

/// Paints the legend at the right end of `area`. Omits the less important entries if the area is too narrow.
void LogPane::paintLegend(QPainter& p, QRect area) const {
    const Theme theme = ui::themeOf(palette());
    using enum CellState;
    p.setRenderHint(QPainter::Antialiasing);
    p.setFont(ui::uiFont(ui::FontSize::Small));
    const int symbolWidth = ui::scaled(26);
    const auto widthOf = [&](const QString& name) {
        return symbolWidth + p.fontMetrics().horizontalAdvance(name) + ui::scaled(12);
    };
    const auto* log = qobject_cast<const LogGrid*>(m_grid);
    LogLegend entries;
    int x = area.right();
    for (const auto& entry : log ? log->legend() : VersionGrid::legend()) {
        if (x - widthOf(entry.second) < area.left()) break;
        x -= widthOf(entry.second);
        entries.push_back(entry);
    }
    std::ranges::sort(entries, {}, [](const auto& entry) { return std::pair(entry.first == Absent, entry.first); });
    for (const auto& [state, name] : entries) {
        const QRectF symbol(x + 0.5, area.center().y() - ui::scaled(5) + 0.5, ui::scaled(20), ui::scaled(11));
        if (state == Absent) {
            paintCommitMark(p, symbol.adjusted(0, -3, -4, 3), theme);
        } else {
            paintCellFrame(p, state, symbol, theme,
                           log && log->content().isColoredByTerm() ? theme.mutedText : QColor());
        }
        p.setPen(theme.mutedText);
        p.drawText(QRect(x + symbolWidth, area.top(), widthOf(name), area.height()), Qt::AlignVCenter, name);
        x += widthOf(name);
    }
}

}  // namespace qs::views

#include "moc_log_pane.cpp"
