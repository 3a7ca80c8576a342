// The space-time diagram as a widget: time runs from left to right, each replica and client has a lane, and messages
// are lines between lanes. The parts that no longer change are painted once, into cached strips (strip_painter.h);
// messages in flight, cursor and selection are drawn over them.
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
    /// Sets the clients of the run, so that each has its name here. Requires: `clients` outlives the view.
    void setClients(const ClientInfo& clients);
    const TimeAxis& axis() const { return m_axis; }
    const TimelineIndex& timeline() const { return m_timeline; }
    /// True if the view scrolls with the newest moment.
    bool isFollowing() const { return m_follow; }
    void setFollow(bool follow);
    void setAxisMode(AxisMode mode);
    void zoomBy(double factor);
    void fit();
    void scrollToPixel(double left);
    /// Scrolls to the record if it is not in view. If the record lies close to the newest moment, scrolls to that
    /// moment instead, and follows the run from then on.
    void reveal(quint64 seq);
    /// Selects the record that caused the selected one.
    void selectCause();
    /// Selects the first record that the selected one caused, except timers and messages of hidden kinds.
    void selectEffect();
    /// Selects the next (`by` 1) or previous (-1) record of the selected record's node, with the same exceptions.
    /// Without a selected record: selects the last record before the left edge of the view.
    void selectNeighbor(int step);

    /// The record at this point of the viewport, except timers and messages of hidden kinds; 0: none, or too many to
    /// tell them apart. On the line of a message: its MessageSent record.
    quint64 recordAt(QPointF point) const;
    /// Position of the record in the viewport.
    QPointF pointOf(quint64 seq) const;

    /// Room for the lanes of up to five replicas; the least size has room for three.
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

    /// Height of the ruler, the lane of commands and the lanes of all replicas, but of `most` at most.
    int heightFor(int maxReplicas) const;
    void onUpdated();
    void loadNewRecords();
    void invalidateStrips();
    void invalidateStripsFrom(double pixel);
    void relayout();
    void axisMoved();
    StripPainter painter() const { return {m_timeline, m_state, m_axis, m_layout, m_theme}; }
    const QPixmap& strip(int number);
    double toRun(double x) const { return x - m_headerWidth + m_axis.left(); }
    double toView(double pixel) const { return pixel - m_axis.left() + m_headerWidth; }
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
    const ClientInfo* m_clients = nullptr;  ///< null: clients have numbers
    TimelineIndex m_timeline;
    TimeAxis m_axis;
    LaneLayout m_layout;
    double m_headerWidth = 0;  ///< width of the column with the names of the lanes
    Theme m_theme = lightTheme();
    QHash<int, QPixmap> m_strips;
    bool m_follow = true;
    quint64 m_revealed = 0;  ///< the record that was selected last
    bool m_scrubbing = false;
    double m_panFrom = -1;  ///< pixel of the run that panning keeps under the mouse; < 0: no panning
};

}  // namespace qs::app
