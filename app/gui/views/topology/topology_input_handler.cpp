#include "app/gui/views/topology/topology_input_handler.h"

#include <QApplication>
#include <QKeyEvent>
#include <QMenu>
#include <QToolTip>
#include <QtMath>
#include <algorithm>
#include <utility>

#include "app/gui/views/topology/topology_canvas.h"

namespace qs::views {

namespace {

constexpr int PanStep = 40;
constexpr int TipDurationMs = 10'000;
constexpr int TipRefreshMs = 250;
/// A tooltip closes once the pointer has moved this far, so that it is never in the way to a button.
constexpr int TipReach = 4;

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
    connect(&m_tipTimer, &QTimer::timeout, this, [this] {
        const bool isOpen = QToolTip::isVisible() && QToolTip::text() == m_tip.text;
        if (!isOpen || m_tip.deadline.hasExpired()) return m_tipTimer.stop();
        showKeyboardTip();
    });
    // When another view selects a node, make that node the target of keyboard commands.
    connect(&state, &model::ViewState::selectionChanged, this, [this] {
        if (const NodeId selected = m_state.selectedNode(); m_index.nodes().contains(selected))
            m_focused = {selected, {}};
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
            // The buttons stay while their menu is open.
            if (!QApplication::activePopupWidget()) setHovered({});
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
            openContextMenu(*static_cast<QContextMenuEvent*>(event));
            return true;
        case QEvent::ToolTip: {
            const QPoint position = static_cast<QHelpEvent*>(event)->pos();
            showTip(position, m_canvas.toolTipFor(position), QRect(position, position) + (QMargins() + TipReach), -1);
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

StageItem TopologyInputHandler::focus() const {
    return m_focused.second ? StageItem(m_focused) : StageItem(m_focused.first);
}

StageItem TopologyInputHandler::visibleFocus() const {
    // The Tab key moves the focus on to the buttons of the item.
    const bool hasKeyboard = m_canvas.hasFocus() || m_canvas.isAncestorOf(QApplication::focusWidget());
    const bool isShown = m_isFocusVisible ? hasKeyboard : static_cast<bool>(m_focused.second);
    return isShown ? focus() : StageItem();
}

QPoint TopologyInputHandler::focusPosition() const {
    return (m_focused.second ? m_canvas.pointOnLink(m_focused, 0.5) : m_canvas.nodePosition(m_focused.first)).toPoint();
}

void TopologyInputHandler::setFocused(DirectedLink item) {
    m_focused = item;
    m_state.selectNode(item.second ? NodeId{} : item.first);
    m_canvas.setAccessibleDescription(m_canvas.toolTipFor(focus()));
    emit changed();
    m_canvas.updateControls();
}

void TopologyInputHandler::setHovered(const StageItem& item) {
    if (std::exchange(m_hovered, item) == item) return;

    emit changed();
    m_canvas.updateControls();
}

void TopologyInputHandler::clearSelection() {
    m_focused.second = {};
    m_state.selectNode({});
    m_state.selectRecord(0);
    m_state.selectClient({});
    emit changed();
}

void TopologyInputHandler::mousePress(const QMouseEvent& event) {
    m_canvas.setFocus(Qt::MouseFocusReason);
    m_isFocusVisible = false;
    endDrag();
    mouseMove(event.position());  // A touch screen has not hovered before.
    emit changed();

    Drag drag{event.position(), m_canvas.zoom().offset};
    if (event.button() == Qt::MiddleButton) {
        if (m_canvas.isZoomed()) m_drag = drag;
        return;
    }

    const bool isLeft = event.button() == Qt::LeftButton;
    const TopologyCanvas::HitTestResult hit = m_canvas.hitTest(event.position());
    if (hit.message) {
        m_state.selectRecord(hit.message->sentSeq);
        if (isLeft && event.type() == QEvent::MouseButtonDblClick) m_commands.deliverMessage(*hit.message);
    } else if (hit.chip) {
        clearSelection();
        m_state.selectClient(hit.chip->client);
    } else if (const auto* node = std::get_if<NodeId>(&hit.item)) {
        setFocused({*node, {}});
        drag.node = *node;
        if (isLeft && m_commands.canMoveNodes()) m_drag = drag;
    } else if (const auto* link = std::get_if<DirectedLink>(&hit.item)) {
        setFocused(*link);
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

    setHovered({});
    if (m_drag->node) {
        dragNodeTo(position);
    } else if (m_canvas.isZoomed()) {
        m_canvas.setZoom({m_canvas.zoom().scale, m_drag->shift + offset});
    } else {
        m_stroke = {m_drag->origin, position};
        emit changed();
    }
}

void TopologyInputHandler::dragNodeTo(QPointF position) {
    const std::vector<RegionItem>& sites = m_canvas.scene().sites;
    std::optional<std::size_t> site =
        indexOfBoxAt(m_canvas.currentLayout().regions, m_canvas.camera().toScene(position));
    if (site && (*site >= sites.size() || sites[*site].nodes.contains(m_drag->node))) site.reset();

    m_canvas.setCursor(Qt::ClosedHandCursor);
    if (std::exchange(m_dropSite, site) != site) emit changed();
}

/// A drag cuts links or moves a node.
void TopologyInputHandler::mouseRelease() {
    if (!m_drag) return;

    const NodeId node = m_drag->node;
    const std::vector<DirectedLink> links = crossedLinks();
    const std::optional<std::size_t> target = m_dropSite;
    endDrag();

    m_commands.cutLinks(links);
    const bool canDrop = target && *target < m_index.shownState().sites().list.size();
    if (canDrop && m_index.nodes().contains(node)) m_commands.moveNode(node, *target);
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
    const TopologyLayout& layout = m_canvas.currentLayout();

    std::vector<DirectedLink> out;
    for (const auto& [a, one] : layout.nodes) {
        for (const auto& [b, other] : layout.nodes) {
            if (b <= a || !canCommunicate(a, b, m_index.settings().paxosRules)) continue;
            if (m_index.isLinkCut(a, b) && m_index.isLinkCut(b, a)) continue;
            if (stroke.intersects(linkLine(layout, {a, b})) == QLineF::BoundedIntersection) out.emplace_back(a, b);
        }
    }
    return out;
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
        m_tip.deadline.setRemainingTime(TipDurationMs);
        m_tipTimer.start(TipRefreshMs);
        showKeyboardTip();
    } else if (key == Qt::Key_Escape) {
        endDrag();
        clearSelection();
    } else if (direction.isNull()) {
        return false;
    } else if (event.modifiers().testFlag(Qt::ShiftModifier)) {
        if (m_canvas.isZoomed())
            m_canvas.setZoom({m_canvas.zoom().scale, m_canvas.zoom().offset - direction * PanStep});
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

/// Shows the tooltip below the buttons. Empty text hides it.
void TopologyInputHandler::showTip(QPoint position, const QString& text, const QRect& area, int durationMs) {
    position.setY(std::max(position.y(), qCeil(m_canvas.controlsBox().bottom())));
    QToolTip::showText(m_canvas.mapToGlobal(position), text, &m_canvas, area, durationMs);
}

void TopologyInputHandler::showKeyboardTip() {
    m_tip.text = m_canvas.toolTipFor(focus());
    showTip(focusPosition(), m_tip.text, {}, static_cast<int>(m_tip.deadline.remainingTime()));
}

QMenu& TopologyInputHandler::createMenu() {
    auto* menu = new QMenu(&m_canvas);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setToolTipsVisible(true);
    connect(menu, &QMenu::aboutToHide, this, [this] { setHovered({}); });
    return *menu;
}

void TopologyInputHandler::openItemMenu(const StageItem& item, QPoint globalPosition) {
    QMenu& menu = createMenu();
    m_commands.fillItemMenu(menu, item);

    const bool isBackground = !std::holds_alternative<NodeId>(item) && !std::holds_alternative<DirectedLink>(item);
    if (isBackground) menu.addActions(m_canvas.viewActions());
    menu.popup(globalPosition);
}

void TopologyInputHandler::openContextMenu(const QContextMenuEvent& event) {
    if (event.reason() == QContextMenuEvent::Keyboard)
        return openItemMenu(focus(), m_canvas.mapToGlobal(focusPosition()));

    const TopologyCanvas::HitTestResult hit = m_canvas.hitTest(event.pos());
    const bool hasClientMenu = hit.chip && !hit.chip->client.empty() && m_commands.clientMenuCallback;
    const bool hasMessageMenu = hit.message && trace::isLossy(hit.message->message.channel);
    if (!hasClientMenu && !hasMessageMenu) return openItemMenu(hit.item, event.globalPos());

    QMenu& menu = createMenu();
    if (hasClientMenu) m_commands.fillClientMenu(menu, {hit.chip->client, hit.chip->externalConnection});
    if (hasMessageMenu) m_commands.fillMessageMenu(menu, *hit.message);
    menu.popup(event.globalPos());
}

}  // namespace qs::views

#include "moc_topology_input_handler.cpp"
