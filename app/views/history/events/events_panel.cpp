#include "app/views/history/events/events_panel.h"

#include "app/ui/widgets/builders.h"
#include "app/views/history/events/command_console.h"
#include "app/views/history/events/event_list.h"

namespace qs::app {

EventsPanel::EventsPanel(const ViewContext& context, QWidget* parent)
    : QWidget(parent),
      m_list(new EventList(context.run.index.records(), context.run.eventLog, context.run.viewState, this)),
      m_console(new CommandConsole(context.run.index, context.sink, context.live, this)) {
    m_console->setRequestTracker(context.run.clients.requests);
    vbox(this, NoMargins, {{m_list, 1}, m_console})->setSpacing(0);
}

}  // namespace qs::app

#include "moc_events_panel.cpp"
