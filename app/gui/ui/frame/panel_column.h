// The column next to the main view. Its tabs select the one panel that it shows, and it is hidden while no panel is
// open. A panel can also move to a separate window. Panels are created on first use and then reused.
#pragma once

#include <QHash>
#include <QList>
#include <QWidget>

#include "app/gui/ui/frame/panel.h"

class QVBoxLayout;

namespace qs::ui {

class FlatTabBar;
class PanelFrame;

class PanelColumn : public QWidget {
    Q_OBJECT
public:
    explicit PanelColumn(QWidget* parent);

    /// Adds a tab for each available panel. Requires: the column has no panels.
    void setPanels(const QList<Panel>& panels);
    /// Deletes all panels, also those in separate windows.
    void clear();
    /// Returns the available panels, in the order of their tabs.
    const QList<Panel>& panels() const { return m_tabbedPanels; }
    bool isAvailable(const QString& name) const { return tabOf(name) >= 0; }
    /// Returns the named panel, creating it if necessary. The panel must exist, but need not be available.
    QWidget* panel(const QString& name);
    /// Detaches the named panel so that the view of a tab can embed it. The column takes the panel back the next time
    /// the panel is opened in the column.
    QWidget* releasePanel(const QString& name);

    /// Returns the name of the panel in the column, or an empty string if the column is hidden.
    const QString& openPanel() const { return m_openPanel; }
    /// Shows the panel in the column, even if it has a separate window. If the previous panel had the focus, the new
    /// one gets it. Does nothing if the panel is unavailable.
    void open(const QString& name);
    /// Hides the column. If it had the focus, emits focusReleased().
    void closePanel();
    /// Opens the panel, or hides the column if the panel is already open.
    void toggle(const QString& name);
    /// Without its tabs, the column shows the title of the open panel and a close button.
    void setTabsShown(bool shown);
    /// Polls every panel for its badge count.
    void refreshBadges();

    /// Returns the checkable action that shows or hides the column.
    QAction* showAction() const { return m_showAction; }
    /// Returns the action that moves the open panel to a separate window.
    QAction* detachAction() const { return m_detachAction; }

signals:
    void openPanelChanged();
    /// Emitted when the user presses Esc in a panel or closes the panel that has focus.
    void focusReleased();
    /// Emitted when a panel has moved to a separate window.
    void windowOpened(QWidget* window);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    /// Returns the index of the panel's tab, or -1 if it has none.
    int tabOf(const QString& name) const;
    PanelFrame& ensureFrame(const QString& name);
    bool hasFocusIn(const QWidget* area) const;
    void setOpenPanel(const QString& name);
    void updateTabs();
    void focusOpenPanel();
    void detachOpenPanel();
    void showTabMenu(QPoint position);

    QList<Panel> m_allPanels;
    QList<Panel> m_tabbedPanels;
    QHash<QString, PanelFrame*> m_frames;
    QString m_openPanel;
    FlatTabBar* m_tabs;
    QWidget* m_closeButton;  ///< Visible only while the tabs are not shown.
    QVBoxLayout* m_layout;
    QAction* m_showAction;
    QAction* m_detachAction;
};

}  // namespace qs::ui
