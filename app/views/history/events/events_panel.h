// The Events panel: the event list above the console.
#pragma once

#include <QWidget>

#include "app/model/run/view_context.h"

namespace qs::app {

class CommandConsole;
class EventList;

class EventsPanel : public QWidget {
    Q_OBJECT
public:
    explicit EventsPanel(const ViewContext& context, QWidget* parent = nullptr);

    EventList& list() { return *m_list; }
    CommandConsole& console() { return *m_console; }

private:
    EventList* m_list;
    CommandConsole* m_console;
};

}  // namespace qs::app
