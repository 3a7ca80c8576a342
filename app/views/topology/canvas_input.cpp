// Mouse and keyboard input of the topology canvas: selecting, zooming, and moving the picture and the focus.
#include <QApplication>
#include <QKeyEvent>
#include <QToolTip>
#include <algorithm>

#include "app/model/run/arrival.h"
#include "app/views/topology/scene_words.h"
#include "app/views/topology/topology_canvas.h"

namespace qs::app {

namespace {

constexpr int PanStep = 40;
constexpr int TipMs = 10'000;   ///< time for which the tool tip of the Return key is open
constexpr int RetellMs = 250;   ///< time after which its text is brought up to date
constexpr int WheelStep = 120;  ///< one notch of the mouse wheel, in eighths of a degree

/// Whether the key does nothing by itself, but begins a shortcut such as Alt+Left, which may belong to another view.
bool isModifier(int key) {
    return key == Qt::Key_Alt || key == Qt::Key_AltGr || key == Qt::Key_Control || key == Qt::Key_Shift ||
           key == Qt::Key_Meta;
}

}  // namespace

// --- Mouse ---------------------------------------------------------------------------------------------------------

void TopologyCanvas::focusOn(DirectedLink item) {
    m_focus = item;
    m_sceneIsOld = true;
    m_state.selectNode(item.second ? NodeId{} : item.first);
    setAccessibleDescription(item.second ? SceneWords::explain(item, m_index)
                                         : SceneWords::explain(m_index.node(item.first), m_index, m_moment));
    update();
}

/// Selects the pressed item: for a message or proposal its trace record, for a client its node. A press on the
/// background clears the selection.
void TopologyCanvas::press(const Hit& hit) {
    if (hit.flight) {
        m_state.selectRecord(hit.flight->sent);
    } else if (hit.proposal) {
        m_state.selectRecord(m_index.records().proposedAt(hit.proposal->txn));
    } else if (hit.client) {
        focusOn({hit.client->node, {}});
    } else if (hit.node) {
        focusOn({*hit.node, {}});
    } else if (hit.link) {
        focusOn(*hit.link);
    } else {
        m_focus.second = {};  // a link stays highlighted as long as it has the focus
        m_state.selectNode({});
        m_state.selectRecord(0);
    }
}

void TopologyCanvas::mousePressEvent(QMouseEvent* event) {
    setFocus(Qt::MouseFocusReason);
    m_focusShown = false;
    m_sceneIsOld = true;
    update();
    const Hit hit = hitAt(event->position());
    if (event->button() == Qt::MiddleButton) {
        m_drag = Drag{event->position(), m_camera.shift};
        return;
    }
    press(hit);
    if (event->button() != Qt::LeftButton) return;
    if (event->type() == QEvent::MouseButtonDblClick && hit.flight && m_index.isLive()) {
        const command::Command arrival = arrivalOf(hit.flight->from, hit.flight->message, hit.flight->sent);
        if (m_sink.whyNot(arrival).isEmpty()) submit(arrival);
        return;
    }
    const bool background = !hit.flight && !hit.client && !hit.proposal && !hit.node && !hit.link;
    if (background) m_drag = Drag{event->position(), m_camera.shift};
}

/// Shows the links of the item under the mouse.
void TopologyCanvas::hover(DirectedLink item) {
    if (item == m_hovered) return;
    m_hovered = item;
    m_sceneIsOld = true;
    update();
}

void TopologyCanvas::leaveEvent(QEvent* event) {
    hover({});
    QWidget::leaveEvent(event);
}

void TopologyCanvas::mouseMoveEvent(QMouseEvent* event) {
    if (!m_drag) {
        const Hit hit = hitAt(event->position());
        hover(hit.node ? DirectedLink{*hit.node, {}} : hit.link.value_or(DirectedLink{}));
        return;
    }
    const QPointF by = event->position() - m_drag->from;
    m_drag->moved = m_drag->moved || by.manhattanLength() >= QApplication::startDragDistance();
    if (m_drag->moved) setCamera({m_camera.scale, m_drag->shift + by});
}

void TopologyCanvas::mouseReleaseEvent(QMouseEvent*) {
    m_drag.reset();
}

void TopologyCanvas::wheelEvent(QWheelEvent* event) {
    zoomBy(event->angleDelta().y() / static_cast<qreal>(WheelStep), event->position());
    event->accept();
}

// --- Keyboard ------------------------------------------------------------------------------------------------------

void TopologyCanvas::stepNode(int by) {
    const auto nodes = m_index.membership().all().nodes();
    const auto it = std::find(nodes.begin(), nodes.end(), m_focus.first);
    const auto count = static_cast<int>(nodes.size());
    const int next = (static_cast<int>(it - nodes.begin()) + by + count) % count;
    focusOn({nodes[static_cast<std::size_t>(next)], {}});
}

/// Moves the focus through the links that start at the focused node. The node itself is one of the stops.
void TopologyCanvas::stepLink(int by) {
    std::vector<NodeId> ends{NodeId{}};
    for (const NodeId n : m_index.membership().all().nodes()) {
        if (n != m_focus.first) ends.push_back(n);
    }
    const auto it = std::find(ends.begin(), ends.end(), m_focus.second);
    const auto count = static_cast<int>(ends.size());
    const int next = (static_cast<int>(it - ends.begin()) + by + count) % count;
    focusOn({m_focus.first, ends[static_cast<std::size_t>(next)]});
}

/// Opens the tool tip of the focused item. It follows the present and closes by itself.
void TopologyCanvas::tellFocused() {
    const QPoint at = (m_focus.second ? pointOf(m_focus, 0.5) : pointOf(m_focus.first)).toPoint();
    m_told = {at, explain(at), QDeadlineTimer(TipMs)};
    QToolTip::showText(mapToGlobal(at), m_told.text, this, {}, TipMs);
    m_retell.start(RetellMs);
}

void TopologyCanvas::retell() {
    const auto left = static_cast<int>(m_told.until.remainingTime());
    const bool isOpen = QToolTip::isVisible() && QToolTip::text() == m_told.text;
    if (!isOpen || left <= 0) return m_retell.stop();
    m_told.text = explain(m_told.at);
    QToolTip::showText(mapToGlobal(m_told.at), m_told.text, this, {}, left);
}

void TopologyCanvas::keyPressEvent(QKeyEvent* event) {
    if (isModifier(event->key())) return QWidget::keyPressEvent(event);
    m_focusShown = true;
    m_sceneIsOld = true;
    const bool pans = event->modifiers().testFlag(Qt::ShiftModifier);
    const auto arrow = [&](QPointF direction, auto step, int by) {
        if (pans) {
            setCamera({m_camera.scale, m_camera.shift - direction * PanStep});
        } else {
            (this->*step)(by);
        }
    };
    switch (event->key()) {
        case Qt::Key_Right:
            return arrow({1, 0}, &TopologyCanvas::stepNode, +1);
        case Qt::Key_Left:
            return arrow({-1, 0}, &TopologyCanvas::stepNode, -1);
        case Qt::Key_Down:
            return arrow({0, 1}, &TopologyCanvas::stepLink, +1);
        case Qt::Key_Up:
            return arrow({0, -1}, &TopologyCanvas::stepLink, -1);
        case Qt::Key_Return:
        case Qt::Key_Enter:
            return tellFocused();
        case Qt::Key_Escape:
            m_state.selectNode({});
            m_state.selectRecord(0);
            return;
        default:
            QWidget::keyPressEvent(event);
    }
}

void TopologyCanvas::focusInEvent(QFocusEvent* event) {
    if (event->reason() == Qt::TabFocusReason || event->reason() == Qt::BacktabFocusReason) m_focusShown = true;
    m_sceneIsOld = true;
    QWidget::focusInEvent(event);
}

void TopologyCanvas::focusOutEvent(QFocusEvent* event) {
    m_sceneIsOld = true;
    QWidget::focusOutEvent(event);
}

}  // namespace qs::app
