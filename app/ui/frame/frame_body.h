// The upper part of the window: the main view, the column of open panels and the rail (the sidebar of panel buttons).
// In a narrow window, the column overlays the main view.
#pragma once

#include <QWidget>

#include "app/ui/frame/grip.h"
#include "app/ui/frame/panel_column.h"
#include "app/ui/frame/rail.h"

namespace qs::app {

class FrameBody : public QWidget {
    Q_OBJECT
public:
    static constexpr int DefaultPanelWidth = 360;  ///< Unscaled pixels, as are the limits below.
    static constexpr int MinPanelWidth = 296;
    static constexpr int MaxPanelWidth = 640;
    static constexpr int MinHeight = 200;

    explicit FrameBody(QWidget* parent);

    PanelColumn& panelColumn() { return *m_column; }
    Rail& rail() { return *m_rail; }
    void setPanels(const QList<Panel>& panels);
    /// Shows `view` as the main view and hides the previous one.
    void setMainView(QWidget* view);
    /// Saves the list of open panels if the rail is visible. Returns the saved list.
    QStringList saveOpenPanels();
    /// Hiding the rail closes all panels. Showing it again reopens the saved ones.
    void setRailVisible(bool shown);
    /// Sets the unscaled width of the panel column, clamped to its limits.
    void setPanelWidth(int width);
    int panelWidth() const { return m_panelWidth; }

    QSize minimumSizeHint() const override;

protected:
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    void updateLayout();

    QWidget* m_view = nullptr;
    Rail* m_rail;
    PanelColumn* m_column;
    Grip* m_grip;
    QStringList m_savedPanels;  ///< See saveOpenPanels().
    int m_panelWidth = DefaultPanelWidth;
};

}  // namespace qs::app
