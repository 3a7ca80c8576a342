// The time band is an overview of the whole run. Faults are markers with shaded durations, leaders are bars, and writes
// are ticks. If a lock is displayed, its holders replace the leaders. Clicking seeks to a time, the wheel zooms, and
// the arrow keys move between marks. Double-clicking or pressing Enter requests the sequence diagram.
#pragma once

#include <optional>

#include "app/gui/ui/widgets/time_strip.h"
#include "app/gui/views/timeline/holder_bars.h"
#include "app/gui/views/timeline/time_band_geometry.h"
#include "app/gui/views/timeline/time_band_labels.h"
#include "app/model/index/trace_index.h"
#include "app/model/run/branch_state.h"
#include "app/model/store/view_state.h"

class QToolButton;

namespace qs::views {

class TimeBand : public ui::TimeStrip {
    Q_OBJECT
public:
    TimeBand(const model::TraceIndex& index, model::ViewState& state, QWidget* parent = nullptr);

    const TimeBandIndex& bandIndex() const { return m_band; }
    /// Labels clients with their current names from `clients`, which must outlive this widget.
    void setClients(const model::ClientInfo& clients) { m_clients = &clients; }
    /// Marks the forks of the current branch. `branches` must outlive this widget.
    void setBranches(const model::BranchState& branches);
    /// Shows the holders of the selected lock instead of the leaders. Call setClients() first.
    void setShowLockHolders(bool on);
    /// Returns the label of a mark.
    QString labelOf(const TimeBandEvent& bandEvent, bool isBrief = false) const {
        return text().markLabel(bandEvent, isBrief);
    }
    /// Returns the lock holder bars, sorted by fencing token. Empty if none are shown.
    std::vector<LockHolderBar> holderBars() const;
    TimeBandGeometry bandGeometry() const;
    /// Returns the x coordinate of `time`, which may be outside the widget.
    double pixelOf(VirtualTime time) const { return bandGeometry().pixelOf(time); }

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
    TimeBandLabels text() const { return {m_index, m_clients}; }
    VirtualTime end() const { return m_index.liveState().now(); }
    /// Returns the forks that are within the records in memory.
    std::vector<model::BranchFork> forks() const;
    void readRecords();
    void ensureCursorVisible();
    void scrollBy(double pixels);
    /// Zooms in by `steps` wheel steps. The time at `x` stays in place.
    void zoomBy(double steps, double x);
    double runWidth() const;
    void seekToEvent(const TimeBandEvent& bandEvent);
    void seekByMarks(int marks);

    const model::TraceIndex& m_index;
    model::ViewState& m_state;
    TimeBandIndex m_band;
    QToolButton* m_resetZoom;                      ///< Visible only while the band is zoomed in.
    double m_zoom = 1;                             ///< The width of the run as a multiple of the visible width.
    double m_firstShown = 0;                       ///< The fraction of the run that is hidden on the left.
    const model::ClientInfo* m_clients = nullptr;  ///< Provides the names of clients. May be null.
    const model::BranchState* m_branches = nullptr;
    bool m_showsHolders = false;
    /// A value that changes when a client name changes or positions shift. Used to detect the need for a
    /// repaint.
    std::size_t m_stamp = 0;
    bool m_showsFocus = false;  ///< True if the band received focus from the keyboard rather than the mouse.
    std::optional<Cursor> m_cursorBeforeClick;
};

}  // namespace qs::views
