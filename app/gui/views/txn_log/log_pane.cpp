#include "app/gui/views/txn_log/log_pane.h"

#include <QPainter>
#include <QToolButton>
#include <algorithm>

#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/builders.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

// The following lengths are in pixels at a font scale of 1.
constexpr int LogHeaderHeight = 22;  ///< It includes the border above it.
constexpr int UsualLogHeight = 122;  ///< It fits five rows, and leaves the topology 40 % of a window of 1280x720.

/// The pane may exceed its usual height in a large window, and gets less in a small one.
constexpr qreal LogShareOfLargeView = 0.22;
constexpr qreal LogShareOfSmallView = 0.34;

}  // namespace

int LogPane::heightFor(int nodeCount, int sharedHeight) {
    const int limit = std::clamp(ui::scaled(UsualLogHeight), qRound(sharedHeight * LogShareOfLargeView),
                                 qRound(sharedHeight * LogShareOfSmallView));
    const int header = ui::scaled(LogHeaderHeight);
    return header + LogGridLayout::heightFor(nodeCount, limit - header);
}

LogPane::LogPane(const model::TraceIndex& index, model::ViewState& state, QWidget* parent)
    : QWidget(parent),
      m_index(index),
      m_state(state),
      m_toggle(ui::makeToolButton(u"logTitle"_s, tr("Logs"), tr("Show or hide each node's writes"), this)),
      m_grid(new LogGrid(index, state, this)) {
    m_toggle->setAutoRaise(true);
    m_toggle->setToolButtonStyle(Qt::ToolButtonIconOnly);
    m_toggle->move(0, 1);
    ui::vbox(this, ui::NoMargins, {{m_grid, 1}});

    // A pane that is not on the screen is drawn for a picture, which needs no button.
    ui::onEvent(this, QEvent::Show, [this] { m_toggle->setHidden(window()->testAttribute(Qt::WA_DontShowOnScreen)); });

    connect(m_toggle, &QToolButton::clicked, &state, [&state] { state.setLogCollapsed(!state.isLogCollapsed()); });
    connect(&state, &model::ViewState::mainViewChanged, this, &LogPane::refresh);
    connect(&index, &model::TraceIndex::membershipChanged, this, &LogPane::refresh);
    connect(m_grid, &LogGrid::headerChanged, this, [this] { update(0, 0, width(), m_grid->y()); });
    ui::followFont(this, [this] { refresh(); });
}

void LogPane::setSharedHeight(int height) {
    m_sharedHeight = height;
    refresh();
}

void LogPane::refresh() {
    const bool isCollapsed = m_state.isLogCollapsed();
    const int header = ui::scaled(LogHeaderHeight);

    layout()->setContentsMargins(0, header, 0, 0);
    m_toggle->setFixedSize(2 * (header - 1), header - 1);
    m_toggle->setIcon(ui::lineIcon(isCollapsed ? ui::Icon::Forward : ui::Icon::DropDown));
    m_grid->setVisible(!isCollapsed);
    setFixedHeight(isCollapsed ? header : heightFor(m_index.membership().allMembers().size(), m_sharedHeight));
    update();
}

void LogPane::paintEvent(QPaintEvent*) {
    const Theme theme = ui::themeOf(palette());
    QPainter p(this);
    p.fillRect(rect(), theme.surface);
    p.fillRect(0, 0, width(), 1, theme.border);

    const QRect header(0, m_toggle->y(), width(), m_toggle->height());
    paintLogHeader(p, m_grid->header(), m_grid->content(), header, theme);
}

}  // namespace qs::views

#include "moc_log_pane.cpp"
