#include "app/views/messages/inbox_panel.h"

#include <QCheckBox>

#include "app/ui/style/event_watcher.h"
#include "app/ui/widgets/builders.h"

namespace qs::app {

InboxPanel::InboxPanel(const TraceIndex& index, const ViewState& view, LiveStatus& live, InboxModel::Grouping grouping,
                       QWidget* parent)
    : QWidget(parent),
      m_model(index, view, grouping),
      m_manualDelivery(
          named(new QCheckBox(tr("&Manual delivery: hold every message"), this), QStringLiteral("inboxByHand"))),
      m_column(vbox(this, {16, 8, 16, 8}, {m_manualDelivery})) {
    constexpr int RefreshIntervalMs = 100;
    connect(&index, &TraceIndex::updated, this, [this] {
        if (isVisible()) m_refreshTimer.startIfIdle(RefreshIntervalMs);
    });
    connect(&index, &TraceIndex::cursorChanged, this, &InboxPanel::refreshNow);
    connect(&view, &ViewState::messageFilterChanged, this, &InboxPanel::refreshNow);
    connect(&live, &LiveStatus::refreshRequested, this, &InboxPanel::refreshNow);
    connect(&live, &LiveStatus::playbackChanged, this, &InboxPanel::refreshControls);
    connect(m_manualDelivery, &QCheckBox::clicked, &live, &LiveStatus::manualDeliveryRequested);
    onEvent(this, QEvent::Show, [this] { refreshNow(); });
}

void InboxPanel::refreshNow() {
    m_model.refresh();
    refreshControls();
}

}  // namespace qs::app

#include "moc_inbox_panel.cpp"
