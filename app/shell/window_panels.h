// Creates the panels of the main window on demand and connects them to each other and to the run.
#pragma once

#include <QObject>

#include "app/model/run/view_context.h"
#include "app/shell/window_info.h"
#include "app/ui/frame/window_frame.h"

namespace qs::app {

class EventsPanel;
class ZnodePanel;

class WindowPanels : public QObject {
    Q_OBJECT
public:
    /// Adds the panels to `frame`, which takes ownership of this object. `info` and `context` must outlive the panels.
    WindowPanels(const WindowInfo& info, const ViewContext& context, WindowFrame& frame);

    // znodePanel() and eventsPanel() create their panel on first use.
    ZnodePanel& znodePanel();
    EventsPanel& eventsPanel();
    /// Opens the Events panel at its log, and returns the panel.
    EventsPanel& openEventLog();
    /// Copies the user's unsaved text input from the panels in `previous`, which are about to be deleted.
    void takeUnsavedTextFrom(WindowPanels& previous);

signals:
    /// Emitted when the ability to undo a challenge move changes.
    void canUndoMoveChanged(bool canUndo);

private:
    /// Returns the panels in sidebar order.
    QList<Panel> describePanels();
    QWidget* makeZnodes();
    QWidget* makeMessages();
    QWidget* makeCharts();
    QWidget* makeInvariants();
    /// Opens the panel, switching to the Explore tab first if the current workspace has no sidebar.
    void reveal(const QString& name);
    bool hasRail() const { return m_frame.currentWorkspace().hasRail; }
    bool hasRoles() const { return traitsOf(m_index.settings().protocol).hasRoles; }

    const WindowInfo& m_info;
    const ViewContext& m_context;
    TraceIndex& m_index;
    ViewState& m_state;
    LiveStatus& m_live;
    WindowFrame& m_frame;
    PanelColumn& m_column;
};

}  // namespace qs::app
