// The timeline panel: the sequence diagram above a description of the selected event and the overview strip. The owner
// positions the panel's toolbar.
#pragma once

#include <QWidget>

#include "app/model/history/trace_index.h"
#include "app/model/store/view_state.h"
#include "app/ui/style/icons.h"
#include "app/ui/style/theme.h"

class QLabel;
class QMenu;
class QToolButton;

namespace qs::app {

class ClientInfo;
class OverviewStrip;
class TimelineView;

class TimelinePanel : public QWidget {
    Q_OBJECT
public:
    TimelinePanel(const TraceIndex& index, ViewState& state, QWidget* parent = nullptr);

    void setTheme(const Theme& theme);
    /// Enables labeling clients by name. `clients` must outlive the panel.
    void setClients(const ClientInfo& clients);
    void toggleAxisMode();
    /// Returns the toolbar for the axis, zoom, message filter and causality. The caller adds it to a layout.
    QWidget* toolBar() const { return m_tools; }
    TimelineView& view() { return *m_view; }

private:
    void makeTools();
    QToolButton* addTool(const QString& name, const QString& text, const QString& tip);
    QToolButton* addTool(const QString& name, Icon icon, const QString& tip);
    QMenu* makeMessagesMenu();
    void refresh();
    void showSelected();

    const TraceIndex& m_index;
    ViewState& m_state;
    const ClientInfo* m_clients = nullptr;
    TimelineView* m_view;
    OverviewStrip* m_overview;
    QWidget* m_tools;
    QToolButton* m_byTime;
    QToolButton* m_byEvents;
    QToolButton* m_follow;
    QToolButton* m_cause;
    QToolButton* m_effect;
    QLabel* m_selected;
};

}  // namespace qs::app
