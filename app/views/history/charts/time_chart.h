// A single chart: a heading with the legend and the latest values, above a plot.
#pragma once

#include <QWidget>

#include "app/views/history/charts/chart_content.h"

class QLineSeries;
class QSpacerItem;
class QValueAxis;
class QChart;

namespace qs::ui {
class WrappedLabel;
}

namespace qs::views {

class PlotView;

class TimeChart : public QWidget {
    Q_OBJECT
public:
    explicit TimeChart(const ChartDescriptor& descriptor, QWidget* parent = nullptr);
    explicit TimeChart(ChartKind kind, QWidget* parent = nullptr) : TimeChart(ChartText::descriptor(kind), parent) {}

    void setContent(const ChartContent& content, const QList<FaultBand>& faults, const TimeSpan& span);
    PlotView& plot() { return *m_view; }
    QString heading() const;
    /// Returns the heading's height in pixels at the current width.
    int headingHeight() const;
    /// Reserves `height` pixels for the heading, so that adjacent plots line up.
    void reserveHeadingHeight(int height);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void applyPalette();
    void syncSeries();
    void updateTimeAxis(const TimeSpan& span);
    void updateHeading();
    /// Returns the heading text. If `widest` is true, each number is replaced by the widest possible placeholder, for
    /// use in measuring.
    QString headingText(bool brief, bool widest) const;
    QString legend(bool brief, bool widest) const;

    const ChartDescriptor m_descriptor;
    ChartContent m_content;
    TimeSpan m_span{};
    ui::WrappedLabel* m_heading;
    /// Cache key for m_brief and m_maxHeadingHeight: the widest heading text and the chart size.
    std::pair<QString, QSize> m_layoutKey;
    bool m_brief = false;  ///< True if the heading uses short names.
    /// The height of the heading when all of its numbers have their maximum width. This height is reserved so that
    /// changing values do not shift the plot.
    int m_maxHeadingHeight = 0;
    QSpacerItem* m_gap;  ///< The space between the heading and the plot.
    QChart* m_chart;
    PlotView* m_view;
    QValueAxis* m_time;
    QValueAxis* m_value;
    QList<QLineSeries*> m_series;
};

}  // namespace qs::views
