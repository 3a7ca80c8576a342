// The plot of one chart: the curves of Qt Charts, with fault bands behind them, and lanes, marks and the shown moment
// in front. Mouse and keys select a moment or a span, zoom and pan; the view reports that with signals.
#pragma once

#include <QChartView>
#include <optional>

#include "app/ui/style/theme.h"
#include "app/views/history/charts/chart_content.h"

namespace qs::app {

/// A period of faults that overlap or touch, in virtual seconds.
struct FaultInterval {
    double begin = 0;
    double end = 0;
    QList<FaultBand> faults;
};
QList<FaultInterval> mergeFaultBands(QList<FaultBand> bands);
/// The faults in a few words. Links that were cut by one command, as in a split, are one fault.
QString faultSummary(const QList<FaultBand>& faults);

class PlotView : public QChartView {
    Q_OBJECT
public:
    explicit PlotView(QChart* chart, QWidget* parent = nullptr);

    void setTheme(const Theme& theme);
    /// Sets the virtual seconds at the left and the right edge of the plot.
    void setSpan(double from, double to);
    void setContent(const ChartContent& content, const QList<FaultBand>& faults, const QString& placeholder);
    /// Marks the shown moment with a vertical line. None: no line, because the newest moment is shown.
    void setCursorTime(std::optional<double> second);

    double secondAt(const QPoint& inViewport) const;
    double xOf(double second) const;

    static constexpr double ZoomStep = 0.7;  ///< factor by which a key press or a notch of the wheel changes the span

signals:
    void clicked(double second);
    void selected(double from, double to);
    void zoomed(double factor, double anchor);
    void panned(double fraction);
    void resetRequested();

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

    Theme m_theme = lightTheme();
    double m_from = 0;
    double m_to = 1;
    ChartContent m_content;
    QList<FaultInterval> m_faults;
    QString m_placeholder;
    std::optional<double> m_cursorTime;
    std::optional<int> m_pressedAt;  ///< x at which the left button was pressed; none: the button is up
    int m_draggedTo = 0;
};

}  // namespace qs::app
