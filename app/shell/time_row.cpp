#include "app/shell/time_row.h"

#include <QHBoxLayout>

#include "app/views/history/timeline/time_band.h"
#include "app/views/history/timeline/timeline_panel.h"
#include "app/views/playback/time_controls.h"

namespace qs::app {

namespace {

constexpr int Margin = 16;
constexpr int Between = 24;  ///< from the buttons at the left to the timeline

void onSurface(QWidget& row) {
    row.setBackgroundRole(QPalette::Base);
    row.setAutoFillBackground(true);
}

}  // namespace

TimeRow::TimeRow(TimeControls* controls, TimeBand* band) {
    onSurface(*this);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(Margin, 0, 0, 0);
    row->setSpacing(Between);
    row->addWidget(controls, 0, Qt::AlignVCenter);
    row->addWidget(band, 1);
}

LanesRow::LanesRow(TimelinePanel* timeline) {
    onSurface(*this);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(Margin, 8, Margin, 8);
    row->setSpacing(Between);
    row->addWidget(timeline->tools(), 0, Qt::AlignTop);
    row->addWidget(timeline, 1);
}

}  // namespace qs::app
