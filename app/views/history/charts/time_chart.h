// One chart: a heading with the legend and the newest values, and the plot below it.
#pragma once

#include <QWidget>

#include "app/ui/style/theme.h"
#include "app/views/history/charts/chart_content.h"

class QLineSeries;
class QSpacerItem;
class QValueAxis;
class QChart;

namespace qs::app {

class PlotView;
class WrappedLabel;

class TimeChart : public QWidget {
    Q_OBJECT
public:
    explicit TimeChart(const ChartDescriptor& descriptor, QWidget* parent = nullptr);
    explicit TimeChart(ChartKind kind, QWidget* parent = nullptr) : TimeChart(ChartText::descriptor(kind), parent) {}

    void setTheme(const Theme& theme);
    void setContent(const ChartContent& content, const QList<FaultBand>& faults, const TimeSpan& span);
    PlotView& plot() { return *m_view; }
    QString heading() const;
    /// Height that the heading needs at the present width, in pixels.
    int headingHeight() const;
    /// Starts the plot below a heading of `height` pixels, so that the plots of neighbouring charts are aligned.
    void reserveHeadingHeight(int height);

protected:
    void changeEvent(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void applyPalette();
    void syncSeries();
    void updateTimeAxis(const TimeSpan& span);
    void updateHeading();
    /// `widest`: every number stands in its widest form.
    QString headingText(bool brief, bool widest) const;
    QString legend(bool brief, bool widest) const;

    const ChartDescriptor m_descriptor;
    Theme m_theme = lightTheme();
    ChartContent m_content;
    TimeSpan m_span{};
    WrappedLabel* m_heading;
    std::pair<QString, QSize> m_layoutKey;  ///< widest heading and size of the chart for which the next two were chosen
    bool m_brief = false;                   ///< the heading has the short names
    int m_maxHeadingHeight = 0;             ///< height of the widest heading, so that no number moves the plot
    QSpacerItem* m_gap;                     ///< space between heading and plot
    QChart* m_chart;
    PlotView* m_view;
    QValueAxis* m_time;
    QValueAxis* m_value;
    QList<QLineSeries*> m_series;
};

}  // namespace qs::app
