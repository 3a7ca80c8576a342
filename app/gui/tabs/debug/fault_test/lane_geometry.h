// Lays out the lanes of a run, and describes them as text. Times are shown in seconds since the fault.
#pragma once

#include <QRectF>
#include <QString>
#include <optional>
#include <vector>

#include "app/testing/test_run/lanes.h"

namespace qs::tabs {

/// All coordinates are in pixels. All texts use FontSize::Small.
struct LaneGeometry {
    struct Label {
        QString text;
        QRectF box;
    };
    struct Row {
        Label title;
        QRectF box;  ///< The whole lane, including its title.
    };
    struct Bar {
        testing::LaneSpan::Kind kind = testing::LaneSpan::Kind::Connected;
        QRectF box;
        QString description;
        std::vector<QRectF> labelAreas = {};  ///< Inside the bar, and the free space after and before it.
    };
    struct Mark {
        qreal x = 0;
        Label label;
    };
    struct LegendEntry {
        std::optional<testing::LaneSpan::Kind> kind;  ///< Unset for `twoLeaders`.
        QRectF sample;
        Label label;
    };

    QRectF plot;  ///< The area from the start to the end of the lanes.
    qreal height = 0;
    std::vector<Row> rows;
    std::vector<Bar> bars;  ///< In the order of painting.
    std::vector<Mark> ticks;
    std::optional<Mark> fault;
    std::optional<Mark> violation;
    std::optional<QRectF> twoLeaders;
    std::vector<LegendEntry> legend;

    /// Returns the description of the topmost bar at `point`, or an empty string.
    QString descriptionAt(QPointF point) const;
};

LaneGeometry layOutLanes(const testing::Lanes& lanes, qreal width);

/// Returns everything that the drawing shows, with one line for each instance.
QString describeLanes(const testing::Lanes& lanes);

}  // namespace qs::tabs
