// The middle of the window: the main view with its row of buttons above it, and the column of panels beside both. If
// two diagrams or a lesson would become too narrow, the column overlays the main view.
#pragma once

#include <QWidget>

#include "app/gui/ui/frame/panel_column.h"
#include "app/gui/ui/frame/resize_grip.h"

class QScrollArea;

namespace qs::ui {

class FrameBody : public QWidget {
    Q_OBJECT
public:
    /// The panel column's default width in pixels, before font scaling. The size limits use the same unit.
    static constexpr int DefaultPanelWidth = 312;
    static constexpr int MinPanelWidth = 280;
    static constexpr int MaxPanelWidth = 640;
    static constexpr int MinHeight = 200;

    explicit FrameBody(QWidget* parent);

    PanelColumn& panelColumn() { return *m_column; }
    /// Returns the widget whose button reopens a hidden column.
    QWidget& columnOpener() { return *m_columnOpener; }
    /// Shows `view` as the main view and hides the previous one. In less space than `minSize`, the view scrolls.
    void setMainView(QWidget* view, QSize minSize);
    /// Hides the main view and the panels, and forgets the view, its row and the saved panel.
    void clear();
    /// Shows `row` above the main view, or no row if it is null. A wide row also extends above the panels.
    void setButtonRow(QWidget* row, bool isWide);
    /// Remembers which panel is open, so that it can be reopened later, and returns its name. While the panels are not
    /// offered, returns the name saved earlier. The name is empty if the user has hidden the column.
    QString saveOpenPanel();
    /// Opens the panel as soon as the panels are offered. An empty name leaves the column hidden.
    void restoreOpenPanel(const QString& name);
    /// Withdrawing the panels closes the column, and offering them reopens it. In between, code can still open a single
    /// panel.
    void setPanelsOffered(bool offered);
    /// Sets the unscaled width of the panel column, clamped to its limits.
    void setPanelWidth(int width);
    /// Sets how many diagrams the main view shows side by side. A panel that would cover one closes until it is gone.
    void setDiagramCount(int count);
    /// Sets the unscaled width of a column at the right edge of the main view, or 0 if there is none. If the panels do
    /// not fit beside the view, they cover exactly that column.
    void setViewColumnWidth(int width);
    int panelWidth() const { return m_panelWidth; }

    QSize minimumSizeHint() const override;

private:
    int minViewWidth() const;
    void updateLayout();
    /// Places the row, and the button that reopens the column, within `width`. Returns their height.
    int placeButtonRow(int width);
    void placeView(const QRect& area);
    void setViewScrolls(bool scrolls);
    void displaceCoveringPanel();

    QWidget* m_view = nullptr;
    QSize m_minViewSize;
    QScrollArea* m_scrollArea;  ///< Holds the view only while the view does not fit.
    QWidget* m_buttonRow = nullptr;
    QWidget* m_columnOpener;
    PanelColumn* m_column;
    ResizeGrip* m_grip;
    QString m_savedPanel;      ///< The panel to reopen when the panels are offered again.
    QString m_displacedPanel;  ///< The panel that was closed for a second diagram.
    bool m_offersPanels = true;
    bool m_isRowWide = false;
    int m_diagramCount = 1;
    int m_viewColumnWidth = 0;
    int m_panelWidth = DefaultPanelWidth;
};

}  // namespace qs::ui
