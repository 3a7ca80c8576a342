// The time band is an overview of the run on a linear axis. Faults are marks with shaded durations, leaders are bars,
// and writes are ticks. If a lock is displayed, its holders replace the leaders. Clicking seeks to a time, the wheel
// zooms, and the arrow keys move between marks. Double-clicking or pressing Enter requests the sequence diagram.
#pragma once

#include <optional>
#include <utility>
#include <vector>

#include "app/gui/ui/widgets/single_shot_timer.h"
#include "app/gui/ui/widgets/time_strip.h"
#include "app/gui/views/timeline/holder_bars.h"
#include "app/gui/views/timeline/time_band_geometry.h"
#include "app/gui/views/timeline/time_band_labels.h"
#include "app/gui/views/timeline/time_band_painter.h"
#include "app/model/index/trace_index.h"
#include "app/model/run/branch_state.h"
#include "app/model/store/view_state.h"

class QToolButton;

namespace qs::views {

class TimeBand : public ui::TimeStrip {
    Q_OBJECT
public:
    /// Determines the span of the axis.
    enum class RunKind : std::uint8_t {
        Free,       ///< Passes in real time between the user's actions.
        Scenario,   ///< Usually ends within seconds, or in basic Paxos within a fraction of a second.
        Recording,  ///< Never grows, so the axis ends with it.
    };

    TimeBand(const model::TraceIndex& index, model::ViewState& state);

    const TimeBandIndex& bandIndex() const { return m_band; }
    void setRunKind(RunKind kind);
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
    /// Returns the bars as they are painted.
    std::vector<BandBar> bars() const { return painter().bars(holderBars()); }
    /// Returns the visible part of the axis.
    TimeAxis axis() const;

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

private:
    struct Period {
        VirtualTime from;
        VirtualTime length;

        VirtualTime to() const { return from + length; }
    };

    TimeBandPainter painter() const;
    TimeBandLabels text() const { return {m_index, m_clients}; }
    VirtualTime end() const { return m_index.liveState().now(); }
    /// Returns the forks that are within the records in memory, in the order of time.
    std::vector<model::BranchFork> forks() const;
    /// Returns the period that an axis needs for the records in memory.
    Period fittingPeriod() const;
    void refresh();
    void resetZoom();
    /// Shows `period`, as far as the whole axis allows.
    void zoomTo(const Period& period);
    /// Zooms in by `steps` wheel steps. The time `anchor` stays in place.
    void zoomBy(double steps, VirtualTime anchor);
    void scrollToPlayhead();
    void seekToRecord(const Cursor& cursor);
    /// Returns the position of each mark and write, in order.
    std::vector<Cursor> stops() const;
    void seekToPreviousMark();
    void seekToNextMark();
    QString barToolTipAt(QPointF point) const;

    const model::TraceIndex& m_index;
    model::ViewState& m_state;
    TimeBandIndex m_band;
    QToolButton* m_resetZoom;  ///< Visible only while the band is zoomed in.
    RunKind m_runKind = RunKind::Free;
    Period m_whole;                      ///< The axis without zoom. It contains the records in memory.
    Period m_shown = m_whole;            ///< The visible part of m_whole.
    std::pair<int, int> m_movingPixels;  ///< Where refresh() last found the playhead and the end of the run.
    ui::SingleShotTimer m_idleRepaintTimer{this, [this] { update(); }};
    const model::ClientInfo* m_clients = nullptr;  ///< Provides the names of clients. May be null.
    const model::BranchState* m_branches = nullptr;
    bool m_showsHolders = false;
    bool m_showsFocus = false;  ///< True if the band received focus from the keyboard rather than the mouse.
    std::optional<Cursor> m_cursorBeforeClick;
};

}  // namespace qs::views
