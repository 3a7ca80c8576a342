// The horizontal axis of the timeline: converts records and moments to pixels and back, by virtual time or by seq, with
// zoom and scroll. Pixels count from the start of the run; the view shows a window of them.
#pragma once

#include <cstdint>

#include "app/model/store/record_store.h"

namespace qs::app {

enum class AxisMode { Time, Events };

class TimeAxis {
public:
    /// Pixels kept free to the right of the newest moment.
    static constexpr double EndMargin = 12;

    explicit TimeAxis(const RecordStore& records) : m_records(&records) {}

    AxisMode mode() const { return m_mode; }
    /// Changes the mode. The moment in the middle of the view stays there.
    void setMode(AxisMode mode);
    /// Sets the width of the view in pixels. Requires: width > 0.
    void setWidth(double width) { m_width = width; }
    double width() const { return m_width; }
    /// Sets the newest moment, which may be later than the last record.
    void setEnd(VirtualTime end) { m_end = end; }

    /// Pixels per microsecond (AxisMode::Time) or per record (AxisMode::Events).
    double scale() const { return m_scale; }
    /// Pixel of the run at the left edge of the view.
    double left() const { return m_left; }
    /// Width of the whole run in pixels.
    double length() const;

    /// Pixel of a record with this time and seq.
    double pixelOf(VirtualTime at, std::uint64_t seq) const;
    double pixelOf(const trace::Record& r) const { return pixelOf(r.at, r.seq); }
    /// Pixel of any moment. AxisMode::Events: pixel of the last record at or before the moment.
    double pixelOf(VirtualTime time) const;
    VirtualTime timeAt(double pixel) const;
    /// Seq of the first record at or after the pixel; number of records + 1: there is none.
    std::uint64_t firstAt(double pixel) const;

    /// Multiplies the scale by `factor`, within limits. The moment at pixel `x` of the view stays there.
    void zoom(double factor, double x);
    void scrollTo(double left);
    /// Scales the whole run to the width of the view.
    void fit();
    bool isAtEnd() const { return m_left >= length() + EndMargin - m_width - 1; }
    void scrollToEnd() { scrollTo(length() + EndMargin - m_width); }

private:
    double minScale() const;
    double maxScale() const { return m_mode == AxisMode::Time ? 2.0 : 80.0; }
    double units() const;

    const RecordStore* m_records;
    AxisMode m_mode = AxisMode::Time;
    double m_width = 1;
    double m_scale = 0.001;  ///< see scale(); at first one pixel per millisecond
    double m_left = 0;
    VirtualTime m_end;
};

}  // namespace qs::app
