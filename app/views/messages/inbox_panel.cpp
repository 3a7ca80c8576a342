#include "app/views/messages/inbox_panel.h"

#include <QCheckBox>

#include "app/ui/style/event_watcher.h"
#include "app/ui/widgets/builders.h"

namespace qs::views {

InboxPanel::InboxPanel(const model::TraceIndex& index, const model::ViewState& view, model::LiveStatus& live,
                       InboxModel::Grouping grouping, QWidget* parent)
    : QWidget(parent),
      m_model(index, view, grouping),
      m_manualDelivery(
          ui::named(new QCheckBox(tr("&Manual delivery: hold every message"), this), QStringLiteral("inboxByHand"))),
      m_column(ui::vbox(this, {16, 8, 16, 8}, {m_manualDelivery})) {
    constexpr int RefreshIntervalMs = 100;
    connect(&index, &model::TraceIndex::updated, this, [this] {
        if (isVisible()) m_refreshTimer.startIfIdle(RefreshIntervalMs);
    });
    connect(&index, &model::TraceIndex::cursorChanged, this, &InboxPanel::refreshNow);
    connect(&view, &model::ViewState::messageFilterChanged, this, &InboxPanel::refreshNow);
    connect(&live, &model::LiveStatus::refreshRequested, this, &InboxPanel::refreshNow);
    connect(&live, &model::LiveStatus::playbackChanged, this, &InboxPanel::refreshControls);
    connect(m_manualDelivery, &QCheckBox::clicked, &live, &model::LiveStatus::manualDeliveryRequested);
    ui::onEvent(this, QEvent::Show, [this] { refreshNow(); });
}

void InboxPanel::refreshNow() {
    m_model.refresh();
    refreshControls();
}

}  // namespace qs::views

#include "moc_inbox_panel.cpp"
