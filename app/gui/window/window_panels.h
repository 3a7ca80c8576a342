// Creates the panels of the main window on demand and connects them to each other and to the run.
#pragma once

#include <QObject>

#include "app/gui/ui/frame/window_frame.h"
#include "app/model/run/view_context.h"

namespace qs::views {
class EventsPanel;
class ZnodePanel;
}  // namespace qs::views

namespace qs::window {

class WindowPanels : public QObject {
    Q_OBJECT
public:
    /// Adds the panels to `frame`. `context` must outlive the panels.
    WindowPanels(const model::ViewContext& context, ui::WindowFrame& frame, QObject* parent);

    // znodePanel() and eventsPanel() create their panel on first use.
    views::ZnodePanel& znodePanel();
    views::EventsPanel& eventsPanel();
    /// Opens the Events panel at its log, and returns the panel.
    views::EventsPanel& openEventLog();
    /// Opens or closes the Rules panel. This also works without the tabs of the panels, in a lesson and in presenter
    /// mode.
    void toggleRules();

signals:
    /// Requests the list of sessions, after a panel has selected a client.
    void sessionListRequested();

private:
    /// Returns the panels in the order of their tabs.
    QList<ui::Panel> describePanels();
    QWidget* makeZnodes();
    QWidget* makeRules();
    /// Opens the panel, switching to the Explore tab first if the current tab has no panels.
    void reveal(const QString& name);

    const model::ViewContext& m_context;
    model::TraceIndex& m_index;
    model::ViewState& m_state;
    model::LiveStatus& m_live;
    ui::WindowFrame& m_frame;
    ui::PanelColumn& m_column;
};

}  // namespace qs::window
