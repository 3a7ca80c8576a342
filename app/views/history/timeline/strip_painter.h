// Paints one vertical strip of the sequence diagram. A strip contains only content that can no longer change: node
// states, events, and messages and faults that have ended. The caller caches the strips, so scrolling paints only new
// ones.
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

/// The line that represents a message.
struct MessageLine {
    std::uint64_t sentSeq = 0;
    QLineF line;  ///< x is in pixels from the start of the run. y is in LaneLayout coordinates.
    bool hasEnded = false;
    bool isDropped = false;
};

class StripPainter {
public:
    StripPainter(const TimelineIndex& index, const ViewState& state, const TimeAxis& axis, const LaneLayout& layout,
                 const Theme& theme)
        : m_index(index), m_state(state), m_axis(axis), m_layout(layout), m_theme(theme) {}

    /// Paints the strip from `left` to `right`, in pixels from the start of the run. The painter's x origin must be the
    /// start of the run.
    void paint(QPainter& p, double left, double right) const;
    /// Returns true if the strip has too many records to draw individually.
    bool isDense(double left, double right) const;
    /// Returns the visible messages that cross the strip. The line of an in-flight message ends at the latest time.
    std::vector<MessageLine> messagesIn(double left, double right) const;
    MessageLine lineOf(std::uint64_t sent) const;
    void paintMessage(QPainter& p, const MessageLine& message) const;
    /// Paints active faults and in-flight messages, which cannot be cached because they still change.
    void paintActiveFaultsAndMessages(QPainter& p, double left, double right) const;

    double pixelOf(std::uint64_t seq) const { return m_axis.pixelOf(m_index.records().at(seq)); }
    /// Returns the x coordinate of the latest time.
    double endPixel() const { return m_axis.totalWidth(); }
    double yOf(NodeId node) const { return m_layout.laneCenters[node ? m_index.laneOf(node) : 0]; }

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
