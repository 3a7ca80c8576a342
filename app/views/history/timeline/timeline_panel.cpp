#include "app/views/history/timeline/timeline_panel.h"

#include <QHBoxLayout>
#include <QMenu>
#include <QToolButton>
#include <QVBoxLayout>

#include "app/model/store/text.h"
#include "app/model/text/record_text.h"
#include "app/ui/widgets/elided_label.h"
#include "app/views/history/timeline/overview_strip.h"
#include "app/views/history/timeline/timeline_view.h"

namespace qs::app {

using namespace Qt::StringLiterals;

TimelinePanel::TimelinePanel(const TraceIndex& index, ViewState& state, QWidget* parent)
    : QWidget(parent),
      m_index(index),
      m_state(state),
      m_view(new TimelineView(index, state, this)),
      m_overview(new OverviewStrip(index, *m_view, this)),
      m_tools(new QWidget(this)),
      m_selected(new ElidedLabel(this)) {
    m_selected->setObjectName(u"timelineSelected"_s);
    m_selected->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_selected->setForegroundRole(QPalette::PlaceholderText);
    makeTools();
    auto* foot = new QHBoxLayout;
    foot->setSpacing(12);
    foot->addWidget(m_selected, 1);
    foot->addWidget(m_overview, 1);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(4);
    column->addWidget(m_view, 1);
    column->addLayout(foot);
    connect(m_view, &TimelineView::axisChanged, this, &TimelinePanel::refresh);
    connect(&m_state, &ViewState::selectionChanged, this, &TimelinePanel::showSelected);
    setFocusProxy(m_view);
    refresh();
    showSelected();
}

void TimelinePanel::makeTools() {
    m_byTime = addTool(u"timelineByTime"_s, tr("Time"), tr("Space events by virtual time"));
    m_byEvents = addTool(u"timelineByEvents"_s, tr("Events"), tr("Space events evenly, regardless of time"));
    auto* out = addTool(u"timelineZoomOut"_s, tr("−"), tr("Zoom out (- or Ctrl+wheel)"));
    out->setAccessibleName(tr("Zoom out"));
    auto* in = addTool(u"timelineZoomIn"_s, tr("+"), tr("Zoom in (+ or Ctrl+wheel)"));
    in->setAccessibleName(tr("Zoom in"));
    auto* all = addTool(u"timelineFit"_s, tr("All"), tr("Fit whole run"));
    m_follow = addTool(u"timelineFollow"_s, tr("Follow"), tr("Keep the latest events in view (End)"));
    auto* messages = addTool(u"timelineMessages"_s, tr("Messages"), tr("Choose which message types to show"));
    messages->setPopupMode(QToolButton::InstantPopup);
    messages->setMenu(makeMessagesMenu());
    m_cause = addTool(u"timelineCause"_s, Icon::Cause, tr("Go to the cause of the selected event (Ctrl+Left)"));
    m_effect = addTool(u"timelineEffect"_s, Icon::Effect, tr("Go to the effect of the selected event (Ctrl+Right)"));
    for (auto* toggle : {m_byTime, m_byEvents, m_follow})
        toggle->setCheckable(true);
    auto* rows = new QVBoxLayout(m_tools);
    rows->setContentsMargins(0, 0, 0, 0);
    rows->setSpacing(2);
    for (const QList<QToolButton*>& buttons :
         {QList<QToolButton*>{m_byTime, m_byEvents, out, in, all}, {m_follow, messages, m_cause, m_effect}}) {
        auto* row = new QHBoxLayout;
        row->setSpacing(2);
        for (QToolButton* button : buttons)
            row->addWidget(button);
        row->addStretch();
        rows->addLayout(row);
    }
    connect(m_byTime, &QToolButton::clicked, m_view, [this] { m_view->setAxisMode(AxisMode::Time); });
    connect(m_byEvents, &QToolButton::clicked, m_view, [this] { m_view->setAxisMode(AxisMode::Events); });
    connect(out, &QToolButton::clicked, m_view, [this] { m_view->zoomBy(0.5); });
    connect(in, &QToolButton::clicked, m_view, [this] { m_view->zoomBy(2); });
    connect(all, &QToolButton::clicked, m_view, &TimelineView::zoomToFit);
    connect(m_follow, &QToolButton::clicked, m_view, &TimelineView::setFollowing);
    connect(m_cause, &QToolButton::clicked, m_view, &TimelineView::selectCause);
    connect(m_effect, &QToolButton::clicked, m_view, &TimelineView::selectEffect);
}

QToolButton* TimelinePanel::addTool(const QString& name, const QString& text, const QString& tip) {
    auto* button = new QToolButton(m_tools);
    button->setObjectName(name);
    button->setText(text);
    button->setToolTip(tip);
    button->setAutoRaise(true);
    button->setFocusPolicy(Qt::TabFocus);
    return button;
}

QToolButton* TimelinePanel::addTool(const QString& name, Icon icon, const QString& tip) {
    QToolButton* button = addTool(name, QString(), tip);
    button->setIcon(lineIcon(icon));
    button->setIconSize({16, 16});
    button->setAccessibleName(tip);
    return button;
}

QMenu* TimelinePanel::makeMessagesMenu() {
    auto* menu = new QMenu(this);
    for (int i = 0; i <= static_cast<int>(LastMessageKind); ++i) {
        const auto kind = static_cast<MessageKind>(i);
        QAction* action = menu->addAction(fromLatin1(toString(kind)));
        action->setCheckable(true);
        action->setChecked(m_state.isMessageKindShown(kind));
        connect(action, &QAction::toggled, this, [this, kind](bool on) { m_state.setMessageKindShown(kind, on); });
        connect(&m_state, &ViewState::messageFilterChanged, action,
                [this, kind, action] { action->setChecked(m_state.isMessageKindShown(kind)); });
    }
    return menu;
}

void TimelinePanel::setTheme(const Theme& theme) {
    m_view->setTheme(theme);
    m_overview->setTheme(theme);
}

void TimelinePanel::setClients(const ClientInfo& clients) {
    m_clients = &clients;
    m_view->setClients(clients);
    showSelected();
}

void TimelinePanel::toggleAxisMode() {
    m_view->setAxisMode(m_view->axis().mode() == AxisMode::Time ? AxisMode::Events : AxisMode::Time);
}

void TimelinePanel::refresh() {
    m_byTime->setChecked(m_view->axis().mode() == AxisMode::Time);
    m_byEvents->setChecked(m_view->axis().mode() == AxisMode::Events);
    m_follow->setChecked(m_view->isFollowing());
}

void TimelinePanel::showSelected() {
    const RecordStore& records = m_index.records();
    const quint64 seq = m_state.selectedRecord();
    const bool any = records.contains(seq);
    m_cause->setEnabled(any && records.at(seq).cause != 0);
    m_effect->setEnabled(any && !records.effectsOf(seq).empty());
    const QString text = any ? RecordText::describeLine(records.at(seq), records.tables(), m_clients)
                             : tr("Click an event to see what caused it.");
    m_selected->setText(text);
}

}  // namespace qs::app

#include "moc_timeline_panel.cpp"
