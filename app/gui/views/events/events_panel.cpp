#include "app/gui/views/events/events_panel.h"

#include "app/gui/ui/widgets/builders.h"
#include "app/gui/views/events/command_console.h"
#include "app/gui/views/events/event_list.h"

namespace qs::views {

EventsPanel::EventsPanel(const model::ViewContext& context, QWidget* messages)
    : m_list(new EventList(context.run.index.records(), context.run.eventLog, context.run.viewState, this)),
      m_console(new CommandConsole(context.run.index, context.sink, context.live, this)) {
    m_console->setRequestTracker(context.run.clients.requests);

    auto* log = new QWidget;
    ui::vbox(log, {0, 8, 0, 0}, {{m_list, 1}, m_console})->setSpacing(0);
    setDocumentMode(true);
    addTab(log, tr("Log"));
    addTab(messages, tr("Pending messages"));

    auto followDelivery = [this, &live = context.live, wasManual = false]() mutable {
        const bool isManual = live.speedSetting().manualDelivery;
        if (isManual && !wasManual) showMessages();
        wasManual = isManual;
    };
    followDelivery();
    connect(&context.live, &model::LiveStatus::playbackChanged, this, followDelivery);
}

}  // namespace qs::views

#include "moc_events_panel.cpp"
