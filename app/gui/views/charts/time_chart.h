// The chart of all time series. Qt Charts draws the axes and the lines. This class adds the heading, the dots, the
// bands and the cursor, and lets the user zoom and pan.
#pragma once

#include <QChartView>

#include "app/gui/views/charts/chart_heading.h"
#include "engine/analysis/history/wall_clock.h"

class QCategoryAxis;
class QLineSeries;

namespace qs::views {

class TimeChart : public QChartView {
    Q_OBJECT
public:
    explicit TimeChart(QWidget* parent = nullptr);

    /// The time axis shows clock times if `clock` is real. Requires: the content's span is not empty.
    void setContent(const ChartContent& content, const analysis::WallClock& clock = analysis::WallClock());
    const ChartContent& content() const { return m_content; }
    /// Lets the user zoom and pan `window`, which must outlive the chart. Otherwise, the chart ignores all input.
    void control(TimeWindow& window);

    qreal xOf(VirtualTime time) const;
    QString toolTipAt(const QPoint& position) const;

    QSize sizeHint() const override { return minimumSize(); }

signals:
    void timeClicked(qs::VirtualTime time);
    void windowMoved();

protected:
    void resizeEvent(QResizeEvent* event) override;
    void drawBackground(QPainter* painter, const QRectF& rect) override;
    void drawForeground(QPainter* painter, const QRectF& rect) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    /// The x positions of the pointer while its left button is down.
    struct Drag {
        int from = 0;
        int to = 0;
    };

    void redraw();
    void fillSeries();
    void labelValueAxis();
    void labelTimeAxis();
    QString timeText(VirtualTime time, int decimals) const;
    /// Returns the position of a value on its axis.
    double positionOf(double value) const;
    VirtualTime timeAt(qreal x) const;
    QRectF areaOf(const ChartBand& band) const;
    void paintDots(QPainter& painter, const Theme& theme) const;
    void paintBandLabels(QPainter& painter, const Theme& theme) const;

    ChartContent m_content;
    analysis::WallClock m_clock;
    ChartHeading m_heading;
    QCategoryAxis* m_timeAxis;
    QCategoryAxis* m_valueAxis;
    /// The series are reused, because creating one costs more than filling it.
    QList<QLineSeries*> m_lines;
    TimeWindow* m_window = nullptr;
    std::optional<Drag> m_drag;
};

}  // namespace qs::views
