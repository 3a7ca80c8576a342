// A minimap of the whole run that shows event density and the range visible in the timeline. Clicking or dragging
// scrolls the timeline.
#pragma once

#include <QMouseEvent>
#include <QWidget>

#include "app/views/history/timeline/timeline_view.h"

namespace qs::app {

class OverviewStrip : public QWidget {
    Q_OBJECT
public:
    OverviewStrip(const TraceIndex& index, TimelineView& view, QWidget* parent = nullptr);

    void setTheme(const Theme& theme);
    QSize sizeHint() const override { return {400, 18}; }

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override { goTo(event->position().x()); }
    void mouseMoveEvent(QMouseEvent* event) override { goTo(event->position().x()); }

private:
    void goTo(double x);

    const TraceIndex& m_index;
    TimelineView& m_view;
    Theme m_theme = lightTheme();
};

}  // namespace qs::app
