// The Events panel: one page has the event list above the console, and the other has the pending messages.
#pragma once

#include <QTabWidget>

#include "app/model/run/view_context.h"

namespace qs::views {

class CommandConsole;
class EventList;

class EventsPanel : public QTabWidget {
    Q_OBJECT
public:
    /// Takes ownership of `messages`, the second page.
    EventsPanel(const model::ViewContext& context, QWidget* messages);

    void showLog() { setCurrentIndex(0); }
    void showMessages() { setCurrentIndex(1); }

    EventList& list() { return *m_list; }
    CommandConsole& console() { return *m_console; }

private:
    EventList* m_list;
    CommandConsole* m_console;
};

}  // namespace qs::views
