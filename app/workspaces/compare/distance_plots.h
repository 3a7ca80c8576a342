// Two plots that show how network distance affects one system: write latency against quorum round-trip time, and read
// staleness against write latency. Each point represents one server at one link delay. Lines connect the points of each
// server.
#pragma once

#include <QWidget>

#include "app/workspaces/compare/comparison_state.h"

namespace qs::workspaces {

class DistancePlots : public QWidget {
    Q_OBJECT
public:
    explicit DistancePlots(QWidget* parent = nullptr);

    /// Shows the system with the given index. All systems use the same axis ranges so that their plots are comparable.
    void showComparison(const ComparisonState& state, std::size_t system);
    /// Returns the rectangle for a point's label, above the point if it fits. `point` must be inside `plotArea`.
    static QRectF pointLabelRect(QPointF point, const QRectF& plotArea);

protected:
    void paintEvent(QPaintEvent* event) override;
    bool event(QEvent* event) override;

private:
    struct DataPoint {
        NodeId node;
        QPointF position;  ///< The point's x and y values, in milliseconds.
        QString text;
    };
    struct Plot {
        QString yTitle;
        QString xTitle;
        std::vector<DataPoint> points;
        QSizeF range;  ///< Maximum of each axis. Both axes start at 0.
    };
    static std::array<Plot, 2> plotsOf(const std::vector<compare::DistanceMetrics>& served);
    QRectF plotRect(std::size_t plot) const;
    static QPointF toPixel(QPointF point, const Plot& plot, const QRectF& plotArea);
    void paintAxes(QPainter& p, const Plot& plot, const QRectF& plotArea) const;
    void paintPoints(QPainter& p, const Plot& plot, const QRectF& plotArea) const;

    std::array<Plot, 2> m_plots;
    bool m_hasDistanceChanged = false;  ///< True if the link delays changed during the run.
};

}  // namespace qs::workspaces
