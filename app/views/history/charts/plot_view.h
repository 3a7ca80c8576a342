// The plot area of a chart. Draws fault bands behind the Qt Charts curves, and lanes, markers and the cursor in front.
// Emits signals when the user selects a time or a range, zooms or pans.
#pragma once

#include <QChartView>
#include <functional>
#include <optional>

#include "app/views/history/charts/chart_content.h"

namespace qs::views {

/// An interval of overlapping or adjacent faults, in virtual seconds.
struct FaultInterval {
    double begin = 0;
    double end = 0;
    QList<FaultBand> faults;
};
QList<FaultInterval> mergeFaultBands(QList<FaultBand> bands);
/// Returns a short description of the faults. Links cut by a single command, such as a partition, count as one fault.
QString faultSummary(const QList<FaultBand>& faults);

class PlotView : public QChartView {
    Q_OBJECT
public:
    explicit PlotView(QChart* chart, QWidget* parent = nullptr);

    /// Applies the zooming and panning of this view to `range`, and emits windowMoved(). `now` returns the latest time.
    void control(TimeWindow& range, const std::function<VirtualTime()>& now);
    /// Sets the virtual seconds at the left and the right edge of the plot.
    void setSpan(double from, double to);
    void setContent(const ChartContent& content, const QList<FaultBand>& faults, const QString& placeholder);
    /// Draws a vertical line at the cursor time. Pass nullopt in live mode to hide the line.
    void setCursorTime(std::optional<double> second);

    double timeInSecondsAt(const QPoint& inViewport) const;
    double xOf(double second) const;

    static constexpr double ZoomStep = 0.7;  ///< Zoom factor per key press or wheel notch.

signals:
    void timeClicked(double second);
    void rangeSelected(double from, double to);
    void zoomRequested(double factor, double anchor);
    void panRequested(double fraction);
    void zoomResetRequested();
    void windowMoved();

protected:
    void drawBackground(QPainter* p, const QRectF& rect) override;
    void drawForeground(QPainter* p, const QRectF& rect) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    bool viewportEvent(QEvent* event) override;

private:
    double faultLabelHeight() const;
    void paintFaults(QPainter& p, const QRectF& plot) const;
    void paintLanes(QPainter& p, const QRectF& plot) const;
    void paintDrag(QPainter& p, const QRectF& plot) const;
    QString toolTipAtTime(double second) const;

    double m_from = 0;
    double m_to = 1;
    ChartContent m_content;
    QList<FaultInterval> m_faults;
    QString m_placeholder;
    std::optional<double> m_cursorTime;
    std::optional<int> m_pressedAt;  ///< The x position of the left-button press, or nullopt if the button is up.
    int m_draggedTo = 0;
};

}  // namespace qs::views
