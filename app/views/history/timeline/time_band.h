// The time band: the story of the run in two lines. Above stand the writes that were decided and the faults, below the
// nodes that led or, where a lock is shown, the clients that held it. A click goes to that moment, the arrow keys go
// from mark to mark. A double click, or Enter, asks for all lanes. The band is painted when the story goes on, not when
// time does.
#pragma once

#include <optional>

#include "app/model/history/trace_index.h"
#include "app/model/store/view_state.h"
#include "app/ui/widgets/time_strip.h"
#include "app/views/history/timeline/band_geometry.h"
#include "app/views/history/timeline/band_text.h"
#include "app/views/history/timeline/holder_bars.h"

namespace qs::app {

class TimeBand : public TimeStrip {
    Q_OBJECT
public:
    TimeBand(const TraceIndex& index, ViewState& state, QWidget* parent = nullptr);

    const BandIndex& band() const { return m_band; }
    /// Lets the band call clients by their present names. Requires: `clients` outlive the band.
    void setClients(const ClientInfo& clients) { m_clients = &clients; }
    /// Lets the band show the clients that held the selected lock, in place of the nodes that led. Requires:
    /// setClients().
    void setShowHolders(bool on);
    /// The words beside the symbol of a mark.
    QString labelOf(const BandEvent& bandEvent, bool isBrief = false) const {
        return text().markLabel(bandEvent, isBrief);
    }
    /// The bars of the holders, in the order of their tokens; empty: the band shows none.
    std::vector<HolderBar> holders() const;
    /// Horizontal position of the moment in the widget; may lie outside of it.
    double pixelOf(VirtualTime time) const { return bandGeometry().toView(m_band.positionOf(time, end())); }

signals:
    void diagramRequested();

protected:
    void seek(double x) override;
    QString toolTipAt(QPointF point) const override;
    void paintEvent(QPaintEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;

private:
    BandGeometry bandGeometry() const;
    BandText text() const { return {m_index, m_clients}; }
    VirtualTime end() const { return m_index.live().now(); }
    void readRecords();
    void ensureCursorVisible();
    void scrollTo(double scrollOffset);
    void seekToEvent(const BandEvent& bandEvent);
    void seekByMarks(int marks);

    const TraceIndex& m_index;
    ViewState& m_state;
    BandIndex m_band;
    double m_scrollOffset = 0;  ///< distance in places between the present and the right end of what is shown
    const ClientInfo* m_clients = nullptr;  ///< null: not known
    bool m_showsHolders = false;
    std::size_t m_stamp = 0;    ///< changes when names, or the bars of other programs, have to be painted again
    bool m_showsFocus = false;  ///< the keyboard came here by a key, not by a click
    std::optional<Cursor> m_cursorBeforeClick;  ///< the cursor before the last click
};

}  // namespace qs::app
