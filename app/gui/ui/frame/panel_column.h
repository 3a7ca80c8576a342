// The column next to the main view that holds one open panel, or two stacked panels. A panel can also float in a
// separate window. Panels are created on first use and then reused.
#pragma once

#include <QList>
#include <QWidget>

#include "app/gui/ui/frame/panel.h"

class QSplitter;

namespace qs::ui {

class PanelFrame;

class PanelColumn : public QWidget {
    Q_OBJECT
public:
    explicit PanelColumn(QWidget* parent);

    void setPanels(const QList<Panel>& panels) { m_panels = panels; }
    const QList<Panel>& panels() const { return m_panels; }

    /// Returns the named panel, creating it if necessary. The name must be valid.
    QWidget* panel(const QString& name);
    /// Detaches the named panel so that the view of a tab can embed it. The column takes the panel back the next time
    /// the panel is opened in the column.
    QWidget* releasePanel(const QString& name);
    /// Returns true if the named panel exists and is enabled.
    bool isAvailable(const QString& name) const;
    /// Returns true if the panel has been created.
    bool isCreated(const QString& name) const { return frameOf(name) != nullptr; }
    /// Opens the panel in place of any others and, if `focus` is true, focuses it. Does nothing if the panel is
    /// unavailable.
    void open(const QString& name, bool focus = false);
    /// Handles a click on a panel's sidebar button. Normally, the panel replaces all open panels, or closes if it is
    /// the only one open. If `stacked` is true, the panel opens below the top panel, or closes if it is already open.
    void toggle(const QString& name, bool stacked = false);
    void closeAll();
    /// Shows exactly these panels in the column. Floating panels stay floating unless they are listed. If the focused
    /// panel is closed, focus moves to a newly opened panel. If no panel remains open, emits focusReleased().
    void setOpenPanels(const QStringList& names);
    /// Names of the panels in the column, from top to bottom.
    QStringList openPanels() const;

signals:
    void openPanelsChanged();
    /// Emitted when the user presses Esc in a panel or closes the panel that has focus.
    void focusReleased();
    /// Emitted when a panel has moved to a separate window.
    void windowOpened(QWidget* window);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QStringList openPanelsExcept(const QString& name) const;
    PanelFrame* frameOf(const QString& name) const;
    PanelFrame* ensureFrame(const QString& name);
    void distributeHeight();
    bool closesFocusedPanel(const QStringList& names) const;
    void focusPanel(const QString& name);

    QList<Panel> m_panels;
    QList<PanelFrame*> m_frames;
    QSplitter* m_split;
};

}  // namespace qs::ui
