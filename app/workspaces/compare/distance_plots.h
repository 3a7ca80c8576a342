// Two plots of what distance costs one system: the time of a write against the round trip to a quorum, and the age of
// old reads against the time of a write. Each mark is a server at one distance; those of one server are joined.
#pragma once

#include <QWidget>

#include "app/workspaces/compare/comparison_state.h"

namespace qs::app {

class DistancePlots : public QWidget {
    Q_OBJECT
public:
    explicit DistancePlots(QWidget* parent = nullptr);

    /// Shows the system of that number. The axes suit all systems, so that plots beside each other compare.
    void showComparison(const ComparisonState& state, std::size_t system);
    /// Place of the name of a mark, in pixels: above it, or where there is room. Requires: the mark is within `room`.
    static QRectF pointLabelRect(QPointF point, const QRectF& plotArea);

protected:
    void paintEvent(QPaintEvent* event) override;
    bool event(QEvent* event) override;

private:
    struct DataPoint {
        NodeId node;
        QPointF at;  ///< in milliseconds
        QString text;
    };
    struct Plot {
        QString yTitle;  ///< name of the vertical axis
        QString xTitle;  ///< name of the horizontal axis
        std::vector<DataPoint> points;
        QSizeF range;  ///< the axes begin at 0 and end here
    };
    static std::array<Plot, 2> plotsOf(const std::vector<compare::DistanceMetrics>& served);
    QRectF plotRect(std::size_t plot) const;
    static QPointF toPixel(QPointF point, const Plot& plot, const QRectF& plotArea);
    void paintAxes(QPainter& p, const Plot& plot, const QRectF& plotArea) const;
    void paintPoints(QPainter& p, const Plot& plot, const QRectF& plotArea) const;

    std::array<Plot, 2> m_plots;
    bool m_hasDistanceChanged = false;  ///< the nodes were at more than one distance from each other
};

}  // namespace qs::app
