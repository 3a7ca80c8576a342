// Draws one lane for each instance of a run, with when it led, its session and its fault.
#pragma once

#include <QWidget>

#include "app/gui/tabs/debug/fault_test/lane_geometry.h"

namespace qs::tabs {

class LaneView : public QWidget {
    Q_OBJECT
public:
    LaneView();

    void setLanes(testing::Lanes lanes);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void layOut();

    testing::Lanes m_lanes;
    LaneGeometry m_geometry;
};

}  // namespace qs::tabs
