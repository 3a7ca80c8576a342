#include "app/gui/views/topology/topology_input_handler.h"

#include <QApplication>
#include <QKeyEvent>
#include <QMenu>
#include <QToolTip>
#include <algorithm>
#include <utility>

#include "app/gui/views/topology/fault_actions.h"
#include "app/gui/views/topology/site_layout.h"
#include "app/gui/views/topology/topology_canvas.h"
#include "app/model/text/site_text.h"

namespace qs::views {

namespace {

constexpr int PanStep = 40;
constexpr int TipDurationMs = 10'000;
constexpr int TipRefreshMs = 250;

}  // namespace

TopologyInputHandler::TopologyInputHandler(TopologyCanvas& canvas, const model::TraceIndex& index,
                                           model::ViewState& state, const TopologyCommands& commands)
    : m_canvas(canvas),
      m_index(index),
      m_state(state),
      m_commands(commands),
      m_focused(index.nodes().begin()->first, NodeId{}) {
    canvas.installEventFilter(this);
    connect(&index, &model::TraceIndex::membershipChanged, this, [this] {
        const auto isGone = [this](NodeId node) { return node && !m_index.nodes().contains(node); };
        if (isGone(m_focused.first) || isGone(m_focused.second)) m_focused = {m_index.nodes().begin()->first, {}};
        m_hovered = {};
        if (isGone(m_state.selectedNode())) m_state.selectNode({});
    });
    commands.addShortcuts(canvas, [this] { return m_focused; });
    connect(&m_tipTimer, &QTimer::timeout, this, &TopologyInputHandler::refreshTip);
    // When another view selects a node, make that node the target of keyboard commands.
    connect(&state, &model::ViewState::selectionChanged, this, [this] {
        if (const NodeId selected = m_state.selectedNode(); m_index.nodes().contains(selected)) {
            m_focused = {selected, {}};
            m_selectedSite.reset();
        }
        emit changed();
    });
}

bool TopologyInputHandler::eventFilter(QObject*, QEvent* event) {
    if (event->isInputEvent() && !m_canvas.isEnabled()) return false;
    switch (event->type()) {
        case QEvent::MouseButtonPress:
        case QEvent::MouseButtonDblClick:
            mousePress(*static_cast<QMouseEvent*>(event));
            return true;
        case QEvent::MouseMove:
            mouseMove(static_cast<QMouseEvent*>(event)->position());
            return true;
        case QEvent::MouseButtonRelease:
            mouseRelease();
            return true;
        case QEvent::Leave:
            setHovered({});
            return false;
        case QEvent::Wheel: {
            auto* wheel = static_cast<QWheelEvent*>(event);
            m_canvas.zoomBy(wheel->angleDelta().y() / qreal{QWheelEvent::DefaultDeltasPerStep}, wheel->position());
            wheel->accept();
            return true;
        }
        case QEvent::KeyPress:
            return keyPress(*static_cast<QKeyEvent*>(event));
        case QEvent::ContextMenu:
            openMenu(*static_cast<QContextMenuEvent*>(event));
            return true;
        case QEvent::ToolTip: {
            const auto* help = static_cast<QHelpEvent*>(event);
            // Empty text hides the tooltip.
            QToolTip::showText(help->globalPos(), m_canvas.toolTipFor(help->pos()), &m_canvas);
            return true;
        }
        case QEvent::FocusIn: {
            const Qt::FocusReason reason = static_cast<QFocusEvent*>(event)->reason();
            if (reason == Qt::TabFocusReason || reason == Qt::BacktabFocusReason) m_isFocusVisible = true;
            [[fallthrough]];
        }
        case QEvent::FocusOut:
            emit changed();
            return false;
        default:
            return false;
    }
}

void TopologyInputHandler::setFocused(DirectedLink item) {
    m_focused = item;
    m_selectedSite.reset();
    m_state.selectNode(item.second ? NodeId{} : item.first);
    m_canvas.setAccessibleDescription(m_canvas.toolTipFor(item));
    emit changed();
    m_canvas.updateControls();
}

void TopologyInputHandler::setHovered(DirectedLink item) {
    if (std::exchange(m_hovered, item) == item) return;

    emit changed();
    m_canvas.updateControls();
}

void TopologyInputHandler::clearSelection() {
    m_focused.second = {};
    m_selectedSite.reset();
    m_state.selectNode({});
    m_state.selectRecord(0);
    emit changed();
}

/// Handles a click. Clicking a message or proposal selects its trace record, and clicking a client selects its node.
void TopologyInputHandler::mousePress(const QMouseEvent& event) {
    m_canvas.setFocus(Qt::MouseFocusReason);
    m_isFocusVisible = false;
    emit changed();
    endDrag();
    Drag drag{event.position(), m_canvas.camera().offset};
    if (event.button() == Qt::MiddleButton) {
        if (m_canvas.isZoomed()) m_drag = drag;
        return;
    }
    const bool isLeft = event.button() == Qt::LeftButton;
    const TopologyCanvas::HitTestResult hit = m_canvas.hitTest(event.position());

    if (hit.message) {
        m_state.selectRecord(hit.message->sentSeq);
        if (isLeft && event.type() == QEvent::MouseButtonDblClick) m_commands.deliverMessage(*hit.message);
    } else if (hit.proposal) {
        m_state.selectRecord(m_index.records().proposalSeqOf(hit.proposal->txn));
    } else if (hit.client) {
        setFocused({hit.client->node, {}});
    } else if (const auto item = hit.nodeOrLink()) {
        setFocused(*item);
        drag.node = item->first;
        if (isLeft && hit.node && !hit.card && m_commands.canMoveNodes()) m_drag = drag;
    } else {
        clearSelection();
        if (isLeft) m_drag = drag;
    }
}

void TopologyInputHandler::mouseMove(QPointF position) {
    m_canvas.hoverAt(position);
    if (!m_drag) return setHovered(m_canvas.hoverTargetAt(position));

    const QPointF offset = position - m_drag->origin;
    m_drag->moved = m_drag->moved || offset.manhattanLength() >= QApplication::startDragDistance();
    if (!m_drag->moved) return;

    if (m_drag->node) {
        dragNodeTo(position);
    } else if (m_canvas.isZoomed()) {
        m_canvas.setCamera({m_canvas.camera().scale, m_drag->shift + offset});
    } else if (!m_canvas.nodeLayout().isCompact) {
        m_stroke = {m_drag->origin, position};
        emit changed();
    }
}

void TopologyInputHandler::dragNodeTo(QPointF position) {
    std::optional<std::size_t> site = siteAt(m_canvas.nodeLayout(), m_canvas.camera().toScene(position));
    if (site && m_canvas.nodeLayout().sites[*site].nodes.contains(m_drag->node)) site.reset();

    m_canvas.setCursor(Qt::ClosedHandCursor);
    if (std::exchange(m_dropSite, site) != site) emit changed();
}

/// A drag cuts links or moves a node. A click on the background of a region selects its site.
void TopologyInputHandler::mouseRelease() {
    if (!m_drag) return;

    const Drag drag = *m_drag;
    const std::vector<DirectedLink> links = crossedLinks();
    const std::optional<std::size_t> target = m_dropSite;
    endDrag();

    m_commands.cutLinks(links);
    const bool canDrop = target && *target < m_index.shownState().sites().list.size();
    if (canDrop && m_index.nodes().contains(drag.node)) m_commands.moveNode(drag.node, *target);
    if (drag.moved || drag.node) return;

    m_selectedSite = siteAt(m_canvas.nodeLayout(), m_canvas.camera().toScene(drag.origin));
    if (!m_selectedSite) return;

    emit changed();
    m_canvas.updateControls();
}

void TopologyInputHandler::deselectSite() {
    if (std::exchange(m_selectedSite, std::nullopt)) emit changed();
}

void TopologyInputHandler::endDrag() {
    if (m_drag && m_drag->node) m_canvas.unsetCursor();
    m_drag.reset();
    if (std::exchange(m_dropSite, std::nullopt)) emit changed();
    if (!std::exchange(m_stroke, {}).isNull()) emit changed();
}

std::vector<DirectedLink> TopologyInputHandler::crossedLinks() const {
    if (m_stroke.isNull()) return {};

    const QLineF stroke = m_canvas.camera().transform().inverted().map(m_stroke);
    std::vector<DirectedLink> links = linksCrossedBy(m_canvas.nodeLayout(), stroke);
    std::erase_if(links, [this](DirectedLink link) {
        const auto [a, b] = link;
        const bool isAlreadyCut = m_index.isLinkCut(a, b) && m_index.isLinkCut(b, a);
        return isAlreadyCut || !canCommunicate(a, b, m_index.settings().paxosRules);
    });
    return links;
}

bool TopologyInputHandler::keyPress(const QKeyEvent& event) {
    const int key = event.key();
    // Ignore modifier keys and Tab, which may be meant for another view (for example, Alt+Left).
    for (const int other :
         {Qt::Key_Alt, Qt::Key_AltGr, Qt::Key_Control, Qt::Key_Shift, Qt::Key_Meta, Qt::Key_Tab, Qt::Key_Backtab})
        if (key == other) return false;
    if (!std::exchange(m_isFocusVisible, true)) emit changed();
    const QPoint direction((key == Qt::Key_Right) - (key == Qt::Key_Left), (key == Qt::Key_Down) - (key == Qt::Key_Up));
    if (key == Qt::Key_Return || key == Qt::Key_Enter) {
        openTip();
    } else if (key == Qt::Key_Escape) {
        endDrag();
        clearSelection();
    } else if (direction.isNull()) {
        return false;
    } else if (event.modifiers().testFlag(Qt::ShiftModifier)) {
        if (m_canvas.isZoomed())
            m_canvas.setCamera({m_canvas.camera().scale, m_canvas.camera().offset - direction * PanStep});
    } else {
        m_hovered = {};  // The buttons follow the keyboard until the pointer moves again.
        moveFocus(direction);
    }
    return true;
}

void TopologyInputHandler::moveFocus(QPoint direction) {
    std::vector<NodeId> stops = m_index.membership().allMembers().nodes();
    const bool isVertical = direction.y() != 0;
    if (isVertical) {  // Up and Down cycle through the node itself and then each of its links.
        std::erase_if(stops, [this](NodeId peer) {
            return peer == m_focused.first || !canCommunicate(m_focused.first, peer, m_index.settings().paxosRules);
        });
        stops.insert(stops.begin(), NodeId{});
    }
    const auto current = std::ranges::find(stops, isVertical ? m_focused.second : m_focused.first) - stops.begin();
    const NodeId next =
        stops.begin()[(current + direction.x() + direction.y() + std::ssize(stops)) % std::ssize(stops)];
    setFocused(isVertical ? DirectedLink{m_focused.first, next} : DirectedLink{next, {}});
}

/// Opens the tooltip of the focused item. The tooltip stays up to date until it times out.
void TopologyInputHandler::openTip() {
    const QPoint position =
        (m_focused.second ? m_canvas.pointOnLink(m_focused, 0.5) : m_canvas.nodePosition(m_focused.first)).toPoint();
    m_tip = {position, m_canvas.toolTipFor(position), QDeadlineTimer(TipDurationMs)};
    QToolTip::showText(m_canvas.mapToGlobal(position), m_tip.text, &m_canvas, {}, TipDurationMs);
    m_tipTimer.start(TipRefreshMs);
}

void TopologyInputHandler::refreshTip() {
    const auto remainingMs = static_cast<int>(m_tip.deadline.remainingTime());
    const bool isOpen = QToolTip::isVisible() && QToolTip::text() == m_tip.text;
    if (!isOpen || remainingMs <= 0) return m_tipTimer.stop();
    m_tip.text = m_canvas.toolTipFor(m_tip.position);
    QToolTip::showText(m_canvas.mapToGlobal(m_tip.position), m_tip.text, &m_canvas, {}, remainingMs);
}

void TopologyInputHandler::openItemMenu(DirectedLink item, QPoint globalPosition) {
    setFocused(item);

    auto* menu = new QMenu(&m_canvas);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    m_commands.fillItemMenu(*menu, item);
    menu->popup(globalPosition);
}

void TopologyInputHandler::openMoveMenu(NodeId node, QPoint globalPosition) {
    auto* menu = new QMenu(&m_canvas);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    m_commands.fillMoveMenu(*menu, node);
    menu->popup(globalPosition);
}

void TopologyInputHandler::openMenu(const QContextMenuEvent& event) {
    if (event.reason() == QContextMenuEvent::Keyboard)
        return openItemMenu(m_focused, m_canvas.mapToGlobal(m_canvas.nodePosition(m_focused.first).toPoint()));

    const TopologyCanvas::HitTestResult hit = m_canvas.hitTest(event.pos());
    auto* menu = new QMenu(&m_canvas);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    if (const auto client = m_commands.clientMenuCallback ? m_canvas.clientOf(hit) : std::nullopt) {
        m_commands.fillClientMenu(*menu, *client);
    } else if (hit.message && trace::isLossy(hit.message->message.channel)) {
        m_commands.fillMessageMenu(*menu, *hit.message);
    } else if (const auto item = hit.nodeOrLink()) {
        setFocused(*item);
        m_commands.fillItemMenu(*menu, m_focused);
    } else {
        const Sites sites = m_index.shownState().sites();
        const std::optional<std::size_t> site = siteAt(m_canvas.nodeLayout(), m_canvas.camera().toScene(event.pos()));
        if (site && *site < sites.list.size()) {
            addMenuTitle(*menu, TopologyCommands::tr("Site %1").arg(model::siteName(sites.list[*site])));
            m_commands.fillSiteMenu(*menu, sites.list[*site]);
            menu->addSeparator();
        }
        m_commands.fillBackgroundMenu(*menu);
        menu->addActions(m_canvas.viewActions());
    }
    menu->popup(event.globalPos());
}

}  // namespace qs::views

#include "moc_topology_input_handler.cpp"
