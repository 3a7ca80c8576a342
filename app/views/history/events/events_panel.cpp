#include "app/views/history/events/events_panel.h"

#include <QVBoxLayout>

#include "app/views/history/events/command_console.h"
#include "app/views/history/events/event_list.h"

namespace qs::app {

EventsPanel::EventsPanel(const ViewContext& context, QWidget* parent)
    : QWidget(parent),
      m_list(new EventList(context.run.index.records(), context.run.eventLog, context.run.viewState, this)),
      m_console(new CommandConsole(context.run.index, context.sink, context.live, this)) {
    m_console->setRequestTracker(context.run.clients.requests);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(m_list, 1);
    column->addWidget(m_console);
}

}  // namespace qs::app

#include "moc_events_panel.cpp"
