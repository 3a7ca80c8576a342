// The upper part of the window: the main view, the column of open panels and the rail (the sidebar of panel buttons).
// If a diagram would become too narrow, the column overlays the main view.
#pragma once

#include <QWidget>

#include "app/gui/ui/frame/navigation_rail.h"
#include "app/gui/ui/frame/panel_column.h"
#include "app/gui/ui/frame/resize_grip.h"

namespace qs::ui {

class FrameBody : public QWidget {
    Q_OBJECT
public:
    /// The panel column's default width in pixels, before font scaling. The size limits use the same unit.
    static constexpr int DefaultPanelWidth = 380;
    static constexpr int MinPanelWidth = 280;
    static constexpr int MaxPanelWidth = 640;
    static constexpr int MinHeight = 200;

    explicit FrameBody(QWidget* parent);

    PanelColumn& panelColumn() { return *m_column; }
    NavigationRail& rail() { return *m_rail; }
    void setPanels(const QList<Panel>& panels);
    /// Shows `view` as the main view and hides the previous one.
    void setMainView(QWidget* view);
    /// Remembers which panels are open, so that they can be reopened later, and returns their names. While the sidebar
    /// is hidden, returns the names saved earlier.
    QStringList saveOpenPanels();
    /// Shows or hides the sidebar of panel buttons. Hiding the sidebar closes all panels, and showing it reopens them.
    void setRailVisible(bool shown);
    /// Sets the unscaled width of the panel column, clamped to its limits.
    void setPanelWidth(int width);
    /// Sets how many diagrams the main view shows side by side. Panels that would cover one close until it is gone.
    void setDiagramCount(int count);
    /// Sets the unscaled width of a column at the right edge of the main view, or 0 if there is none. If the panels do
    /// not fit beside the view, they cover exactly that column.
    void setViewColumnWidth(int width);
    int panelWidth() const { return m_panelWidth; }

    QSize minimumSizeHint() const override;

private:
    void updateLayout();
    void displaceCoveringPanels();

    QWidget* m_view = nullptr;
    NavigationRail* m_rail;
    PanelColumn* m_column;
    ResizeGrip* m_grip;
    QStringList m_savedPanels;      ///< The names of the panels to reopen when the sidebar is shown again.
    QStringList m_displacedPanels;  ///< The panels that were closed for a second diagram.
    int m_diagramCount = 1;
    int m_viewColumnWidth = 0;
    int m_panelWidth = DefaultPanelWidth;
};

}  // namespace qs::ui
