// The sequence diagram widget. Time runs from left to right, each replica and client has a lane, and messages are lines
// between lanes. Content that can no longer change is painted once into cached strips (see strip_painter.h). In-flight
// messages, the cursor and the selection are drawn on top.
#pragma once

#include <QAbstractScrollArea>
#include <QHash>
#include <QPixmap>

#include "app/model/clients/client_info.h"
#include "app/model/history/trace_index.h"
#include "app/model/store/view_state.h"
#include "app/ui/style/theme.h"
#include "app/views/history/timeline/strip_painter.h"
#include "app/views/history/timeline/time_axis.h"
#include "app/views/history/timeline/timeline_index.h"

namespace qs::app {

class TimelineView : public QAbstractScrollArea {
    Q_OBJECT
public:
    TimelineView(const TraceIndex& index, ViewState& state, QWidget* parent = nullptr);

    void setTheme(const Theme& theme);
    /// Enables labeling clients by name. `clients` must outlive the view.
    void setClients(const ClientInfo& clients);
    const TimeAxis& axis() const { return m_axis; }
    const TimelineIndex& timelineIndex() const { return m_timeline; }
    /// Returns true if the view scrolls automatically to the latest time.
    bool isFollowing() const { return m_follow; }
    void setFollowing(bool follow);
    void setAxisMode(AxisMode mode);
    void zoomBy(double factor);
    void zoomToFit();
    void scrollToPixel(double left);
    /// Scrolls the record into view. If the record is near the latest time, scrolls to the end instead and starts
    /// following the run.
    void scrollToRecord(quint64 seq);
    /// Selects the record that caused the selected one.
    void selectCause();
    /// Selects the first record caused by the selected one, skipping timers and hidden message types.
    void selectEffect();
    /// Selects the next (`step` = 1) or previous (-1) record on the same node, skipping timers and hidden message
    /// types. If nothing is selected, selects the last record before the left edge of the view.
    void selectNeighbor(int step);

    /// Returns the record at a viewport position, ignoring timers and hidden message types. For a message line, returns
    /// its MessageSent record. Returns 0 if there is no record or the area is too dense.
    quint64 recordAt(QPointF point) const;
    /// Position of the record in the viewport.
    QPointF pointOf(quint64 seq) const;

    /// The preferred size fits up to five replica lanes, and the minimum size fits three.
    QSize sizeHint() const override { return {700, heightFor(5)}; }
    QSize minimumSizeHint() const override { return {300, heightFor(3)}; }

signals:
    void axisChanged();

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    bool event(QEvent* event) override;
    bool viewportEvent(QEvent* event) override;
    void scrollContentsBy(int dx, int dy) override;
    void changeEvent(QEvent* event) override;

private:
    static constexpr int StripWidth = 256;

    /// Returns the height of the ruler, the command lane and up to `maxReplicas` replica lanes.
    int heightFor(int maxReplicas) const;
    void onUpdated();
    void loadNewRecords();
    void invalidateStrips();
    void invalidateStripsFrom(double pixel);
    void relayout();
    void axisMoved();
    StripPainter painter() const { return {m_timeline, m_state, m_axis, m_layout, m_theme}; }
    const QPixmap& strip(int number);
    double toRun(double x) const { return x - m_headerWidth + m_axis.scrollPosition(); }
    double toView(double pixel) const { return pixel - m_axis.scrollPosition() + m_headerWidth; }
    void moveCursor(double x);
    void select(quint64 seq);
    bool isDrawn(quint64 seq) const;
    QString recordToolTip(quint64 seq) const;
    QString laneToolTip(QPointF point) const;
    QString laneName(std::size_t at) const;
    void paintRuler(QPainter& p) const;
    void paintHeader(QPainter& p) const;
    void paintLabels(QPainter& p) const;
    void paintSelection(QPainter& p) const;
    void paintCursor(QPainter& p) const;

    const TraceIndex& m_index;
    ViewState& m_state;
    /// Provides the names of clients. If null, clients are labeled with numbers.
    const ClientInfo* m_clients = nullptr;
    TimelineIndex m_timeline;
    TimeAxis m_axis;
    LaneLayout m_layout;
    double m_headerWidth = 0;  ///< Width of the column of lane names.
    Theme m_theme = lightTheme();
    QHash<int, QPixmap> m_strips;
    bool m_follow = true;
    quint64 m_revealed = 0;  ///< Sequence number of the most recently selected record.
    bool m_scrubbing = false;
    /// The position under the mouse while panning, in pixels from the start of the run. Negative when not panning.
    double m_panFrom = -1;
};

}  // namespace qs::app
