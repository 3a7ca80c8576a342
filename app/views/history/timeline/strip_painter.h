// Paints a vertical strip of the space-time diagram with everything that no longer changes: states, events, and the
// messages and faults that have ended. The caller caches the strips, so that scrolling paints only new ones.
#pragma once

#include <QFont>
#include <QPainter>
#include <QRectF>

#include "app/model/store/view_state.h"
#include "app/ui/style/theme.h"
#include "app/views/history/timeline/lane_layout.h"
#include "app/views/history/timeline/time_axis.h"
#include "app/views/history/timeline/timeline_index.h"

namespace qs::app {

/// A message as the diagram draws it.
struct MessageLine {
    std::uint64_t sent = 0;
    QLineF line;  ///< x: pixels from the start of the run; y: pixels of the LaneLayout
    bool ended = false;
    bool dropped = false;
};

class StripPainter {
public:
    StripPainter(const TimelineIndex& index, const ViewState& state, const TimeAxis& axis, const LaneLayout& layout,
                 const Theme& theme)
        : m_index(index), m_state(state), m_axis(axis), m_layout(layout), m_theme(theme) {}

    /// Paints the strip between two pixels of the run. Requires: x = 0 of the painter is the start of the run.
    void paint(QPainter& p, double left, double right) const;
    /// True if the strip has too many records to draw them one by one.
    bool isDense(double left, double right) const;
    /// The messages of shown kinds that cross the strip. The line of a message in flight ends at the newest moment.
    std::vector<MessageLine> messagesIn(double left, double right) const;
    MessageLine lineOf(std::uint64_t sent) const;
    void paintMessage(QPainter& p, const MessageLine& message) const;
    /// Paints what may still change: faults that no record has ended, and messages in flight.
    void paintUnfinished(QPainter& p, double left, double right) const;

    double pixelOf(std::uint64_t seq) const { return m_axis.pixelOf(m_index.records().at(seq)); }
    /// Pixel of the newest moment.
    double endPixel() const { return m_axis.length(); }
    double yOf(NodeId node) const { return m_layout.y[node ? m_index.laneOf(node) : 0]; }

private:
    void paintFaults(QPainter& p, double left, double right, bool finished) const;
    void paintFault(QPainter& p, const FaultSpan& fault, double left, double right) const;
    void paintStates(QPainter& p, double left, double right) const;
    void paintStateSpan(QPainter& p, const StateSpan& span, QRectF strip) const;
    void paintDensity(QPainter& p, double left, double right) const;
    void paintEvents(QPainter& p, double left, double right) const;
    void paintEvent(QPainter& p, const trace::Record& r) const;

    const TimelineIndex& m_index;
    const ViewState& m_state;
    const TimeAxis& m_axis;
    const LaneLayout& m_layout;
    const Theme& m_theme;
};

}  // namespace qs::app
