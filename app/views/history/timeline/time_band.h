// The time band summarizes a run in two rows. The upper row shows committed writes and faults. The lower row shows the
// leaders, or the lock holders if a lock is displayed. Clicking seeks to a time, and the arrow keys move between marks.
// Double-clicking or pressing Enter requests the sequence diagram. The band repaints when events occur, not whenever
// time advances.
#pragma once

#include <optional>

#include "app/model/history/trace_index.h"
#include "app/model/run/branch_state.h"
#include "app/model/store/view_state.h"
#include "app/ui/widgets/time_strip.h"
#include "app/views/history/timeline/holder_bars.h"
#include "app/views/history/timeline/time_band_geometry.h"
#include "app/views/history/timeline/time_band_labels.h"

namespace qs::app {

class TimeBand : public TimeStrip {
    Q_OBJECT
public:
    TimeBand(const TraceIndex& index, ViewState& state, QWidget* parent = nullptr);

    const TimeBandIndex& bandIndex() const { return m_band; }
    /// Labels clients with their current names from `clients`, which must outlive this widget.
    void setClients(const ClientInfo& clients) { m_clients = &clients; }
    /// Marks the forks of the current branch. `branches` must outlive this widget.
    void setBranches(const BranchState& branches);
    /// Shows the holders of the selected lock instead of the leaders. Call setClients() first.
    void setShowLockHolders(bool on);
    /// Returns the label of a mark.
    QString labelOf(const TimeBandEvent& bandEvent, bool isBrief = false) const {
        return text().markLabel(bandEvent, isBrief);
    }
    /// Returns the lock holder bars, sorted by fencing token. Empty if none are shown.
    std::vector<LockHolderBar> holderBars() const;
    /// Returns the x coordinate of `time`, which may be outside the widget.
    double pixelOf(VirtualTime time) const { return bandGeometry().toWidgetX(m_band.positionOf(time, end())); }

signals:
    void diagramRequested();

protected:
    void seek(double x) override;
    QString toolTipAt(QPointF point) const override;
    void paintEvent(QPaintEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;

private:
    TimeBandGeometry bandGeometry() const;
    TimeBandLabels text() const { return {m_index, m_clients}; }
    VirtualTime end() const { return m_index.liveState().now(); }
    /// Returns the forks that are within the records in memory.
    std::vector<BranchFork> forks() const;
    void readRecords();
    void ensureCursorVisible();
    void scrollTo(double scrollOffset);
    void seekToEvent(const TimeBandEvent& bandEvent);
    void seekByMarks(int marks);

    const TraceIndex& m_index;
    ViewState& m_state;
    TimeBandIndex m_band;
    /// Distance from the current time to the right edge of the view, in unscaled pixels.
    double m_scrollOffset = 0;
    const ClientInfo* m_clients = nullptr;  ///< Provides the names of clients. May be null.
    const BranchState* m_branches = nullptr;
    bool m_showsHolders = false;
    /// A value that changes when a client name or an external client's lock bar changes. Used to detect the need for a
    /// repaint.
    std::size_t m_stamp = 0;
    bool m_showsFocus = false;  ///< True if the band received focus from the keyboard rather than the mouse.
    std::optional<Cursor> m_cursorBeforeClick;
};

}  // namespace qs::app
