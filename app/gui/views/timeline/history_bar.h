// An overview of all the history that a run still has. It appears above the time band once the history no longer fits
// in memory. It shows the commit rate, elections and faults, and frames the part that the other views
// show. Clicking or dragging moves the cursor.
#pragma once

#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/single_shot_timer.h"
#include "app/gui/ui/widgets/time_strip.h"
#include "app/gui/views/timeline/time_axis.h"
#include "app/model/index/trace_index.h"
#include "app/model/store/view_state.h"

namespace qs::views {

class HistoryBar : public ui::TimeStrip {
    Q_OBJECT
public:
    HistoryBar(const model::TraceIndex& index, model::ViewState& state, QWidget* parent = nullptr);

    /// Returns the text at the left end, which says where the history begins.
    QString startLabel() const;
    /// Returns the x coordinate of `time`.
    double pixelOf(VirtualTime time) const;
    QSize sizeHint() const override;

protected:
    void seek(double x) override;
    QString toolTipAt(QPointF point) const override;
    void paintEvent(QPaintEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void refresh();
    QRectF barRect() const;
    TimeAxis axis() const;
    void seekToTime(VirtualTime time);
    void paintActivity(QPainter& p, const Theme& theme) const;

    const model::TraceIndex& m_index;
    model::ViewState& m_state;
    ui::SingleShotTimer m_repaintTimer{this, [this] { update(); }};  ///< Limits the repaints while the history grows.
};

}  // namespace qs::views
