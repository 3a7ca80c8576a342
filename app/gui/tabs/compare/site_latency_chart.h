// A bar chart of the median latency that the client of each site sees while nothing fails. It has one bar for each
// deployment that serves the site.
#pragma once

#include <QChartView>
#include <span>

#include "engine/simulation/compare/deployment_text.h"

class QBarCategoryAxis;
class QBarSeries;
class QValueAxis;

namespace qs::tabs {

class SiteLatencyChart : public QChartView {
    Q_OBJECT
public:
    explicit SiteLatencyChart(QWidget* parent = nullptr);

    /// Returns the heading for a chart of this service.
    static QString titleOf(compare::Service service);

    void showResults(std::span<const compare::DeploymentResult> results, compare::Service service);

    QSize minimumSizeHint() const override { return {}; }
    QSize sizeHint() const override { return {}; }

protected:
    void drawForeground(QPainter* p, const QRectF& rect) override;

private:
    struct BarLabel {
        QPointF position;  ///< The top of the bar, in the units of the axes.
        QString letter;
        QString value;
    };

    void applyStyle();

    QBarSeries* m_series;
    QBarCategoryAxis* m_siteAxis;
    QValueAxis* m_timeAxis;
    std::vector<BarLabel> m_labels;
};

}  // namespace qs::tabs
