// The upper part of the window: the picture, the column of open panels and the rail. In a narrow window the column lies
// over the picture.
#pragma once

#include <QWidget>

#include "app/ui/frame/grip.h"
#include "app/ui/frame/panel_column.h"
#include "app/ui/frame/rail.h"

namespace qs::app {

class FrameBody : public QWidget {
    Q_OBJECT
public:
    static constexpr int DefaultPanelWidth = 360;  ///< in pixels, to be scaled, like the next two
    static constexpr int MinPanelWidth = 280;
    static constexpr int MaxPanelWidth = 640;
    static constexpr int MinHeight = 200;

    explicit FrameBody(QWidget* parent);

    PanelColumn& panels() { return *m_column; }
    Rail& rail() { return *m_rail; }
    void setPanels(const QList<Panel>& panels);
    /// Shows this picture, and hides the one before it.
    void setView(QWidget* view);
    /// Notes the open panels, if the rail is shown. Returns the noted ones.
    QStringList saveOpenPanels();
    /// The panels close when the rail goes. The noted ones open when it comes back.
    void setRailVisible(bool shown);
    /// Width of the panels, not scaled; it is kept within its limits.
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
    QStringList m_savedPanels;  ///< see saveOpenPanels()
    int m_panelWidth = DefaultPanelWidth;
};

}  // namespace qs::app
