// The horizontal axis of the timeline. Maps records and times to pixels and back, by virtual time or by sequence
// number, and handles zooming and scrolling. Pixel coordinates are relative to the start of the run.
#pragma once

#include <cstdint>

#include "app/model/store/record_store.h"

namespace qs::app {

enum class AxisMode { Time, Events };

class TimeAxis {
public:
    /// Margin to the right of the latest time, in pixels.
    static constexpr double EndMargin = 12;

    explicit TimeAxis(const RecordStore& records) : m_records(&records) {}

    AxisMode mode() const { return m_mode; }
    /// Changes the mode, keeping the time at the center of the view in place.
    void setMode(AxisMode mode);
    /// Sets the view width in pixels, which must be positive.
    void setWidth(double width) { m_width = width; }
    double width() const { return m_width; }
    /// Sets the latest time, which may be after the last record.
    void setEndTime(VirtualTime end) { m_end = end; }

    /// Pixels per microsecond (AxisMode::Time) or per record (AxisMode::Events).
    double scale() const { return m_scale; }
    /// Returns the position of the view's left edge, in pixels from the start of the run.
    double scrollPosition() const { return m_left; }
    /// Width of the whole run in pixels.
    double totalWidth() const;

    /// Returns the x coordinate of a record with this time and sequence number.
    double pixelOf(VirtualTime at, std::uint64_t seq) const;
    double pixelOf(const trace::Record& r) const { return pixelOf(r.at, r.seq); }
    /// Returns the x coordinate of `time`. In AxisMode::Events, uses the last record at or before that time.
    double pixelOf(VirtualTime time) const;
    VirtualTime timeAt(double pixel) const;
    /// Returns the sequence number of the first record at or after `pixel`, or the record count plus 1 if there is
    /// none.
    std::uint64_t firstSeqAt(double pixel) const;

    /// Multiplies the scale by `factor`, within limits, keeping the time at view coordinate `x` in place.
    void zoom(double factor, double x);
    void scrollTo(double left);
    /// Scales the whole run to the width of the view.
    void zoomToFit();
    bool isAtEnd() const { return m_left >= totalWidth() + EndMargin - m_width - 1; }
    void scrollToEnd() { scrollTo(totalWidth() + EndMargin - m_width); }

private:
    double minScale() const;
    double maxScale() const { return m_mode == AxisMode::Time ? 2.0 : 80.0; }
    double units() const;

    const RecordStore* m_records;
    AxisMode m_mode = AxisMode::Time;
    double m_width = 1;
    double m_scale = 0.001;  ///< The zoom level, as returned by scale(). Initially one pixel per millisecond.
    double m_left = 0;
    VirtualTime m_end;
};

}  // namespace qs::app
