#include "app/gui/views/topology/topology_controls.h"

#include <QCursor>
#include <QPushButton>
#include <QtMath>

#include "app/gui/ui/style/flat_style.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/views/topology/card_layout.h"
#include "app/gui/views/topology/fault_actions.h"
#include "app/gui/views/topology/scene_painter.h"
#include "app/gui/views/topology/sites_dialog.h"
#include "app/gui/views/topology/topology_commands.h"
#include "app/model/text/site_text.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

// The following lengths are in pixels at a font scale of 1.
constexpr int CanvasButtonHeight = 26;
constexpr int CanvasButtonGap = 4;
constexpr qreal NodeHaloReach = 8;
constexpr QSizeF ClientSymbolSize(16, 16);

/// After Crash, Restart appears in the same place. The second click of a double-click must not undo the fault.
class SingleClickButton : public QPushButton {
public:
    using QPushButton::QPushButton;

protected:
    void mouseDoubleClickEvent(QMouseEvent*) override {}
};

/// The buttons are less tall than the style's, so that they fit between nodes.
QSizeF canvasButtonSize(const QPushButton* button) {
    const int height = ui::scaled(CanvasButtonHeight);
    const bool isMenuButton = button->text().isEmpty() || button->icon().isNull();
    return QSize(isMenuButton ? height : button->sizeHint().width(), height);
}

QRectF boxCenteredAt(QPointF center, QSizeF size) {
    return {center - QPointF(size.width(), size.height()) / 2, size};
}

QSizeF buttonRowSize(const QList<QPushButton*>& buttons) {
    const int gap = ui::scaled(CanvasButtonGap);
    QSizeF size(-gap, ui::scaled(CanvasButtonHeight));
    for (const QPushButton* button : buttons)
        size.rwidth() += canvasButtonSize(button).width() + gap;
    return size;
}

/// Returns the bounds of a node with its halo and its process label, in widget coordinates.
QRectF outerNodeBounds(const TopologyView& view, NodeId node) {
    const QRectF halo = nodeRect(view.nodeLayout(), node) + (QMarginsF() + NodeHaloReach);
    return view.camera().transform().mapRect(halo | processLabelBox(view.nodeLayout(), node));
}

/// Returns the boxes nearest to `node` that cover no node and, if possible, nothing of `content`.
std::vector<QRectF> freeBoxesAtNode(const TopologyView& view, NodeId node, QSizeF size,
                                    const std::vector<QRectF>& content) {
    std::vector<QRectF> nodes;
    for (const auto& [id, center] : view.nodeLayout().nodeCenters)
        nodes.push_back(outerNodeBounds(view, id));

    // The node's label is part of the anchor. A place beyond it is clearer than one beyond another node.
    NodeSet own;
    own.insert(node);
    QRectF anchor = outerNodeBounds(view, node);
    for (const QRectF& part : nodeObstacles(view.nodeLayout(), own))
        anchor |= view.camera().transform().mapRect(part);
    return nearestFreeBoxes(anchor, size, view.rect(), nodes, content);
}

/// Returns a box on the scissors in `gap`. The box is wider than the gap, so it moves to an end if a node or a client
/// is in the way.
QRectF partitionButtonBox(const TopologyView& view, const QRectF& gap, QSizeF size) {
    const TopologyLayout& layout = view.nodeLayout();
    std::vector<QRectF> obstacles;
    for (const PartitionSideRegion& side : layout.sides) {
        obstacles.push_back(side.tallyBox);
        for (const QRectF& part : nodeObstacles(layout, side.nodes))
            obstacles.push_back(part - (QMarginsF() + CanvasButtonGap));
    }
    for (const NodeItem& node : view.scene().nodes)
        for (std::size_t i = 0; i < std::min(node.clients.size(), MaxClientSymbols); ++i)
            obstacles.push_back(boxCenteredAt(clientSymbolCenter(layout, node, i), ClientSymbolSize));
    for (QRectF& box : obstacles)
        box = view.camera().transform().mapRect(box);

    const QRectF shown = view.camera().transform().mapRect(gap);
    const QRectF usual = boxCenteredAt(view.camera().toView(scissorsBox(gap, layout.scale).center()), size);
    const QRectF atBottom = usual.translated(0, shown.bottom() - usual.bottom());
    const QRectF atTop = usual.translated(0, shown.top() - usual.top());
    return boxWithMinOverlap({usual, atBottom, atTop}, view.rect(), obstacles);
}

/// Disables the button and shows `reason` as its tooltip, or enables the button if `reason` is empty.
void enableUnless(QPushButton* button, const QString& reason) {
    button->setEnabled(reason.isEmpty());
    button->setToolTip(reason);
}

/// Returns a box that overlaps the region of a site, is near its title, and covers no node or title. If possible, it
/// also covers nothing of `content` and no other region.
QRectF freeBoxAtSite(const TopologyView& view, std::size_t site, QSizeF size, std::vector<QRectF> content) {
    constexpr int CandidateStep = 8;
    const TopologyLayout& layout = view.nodeLayout();
    const QRectF title = view.camera().transform().mapRect(layout.sites[site].titleBox);
    std::vector<QRectF> forbidden{title};
    for (const auto& [id, center] : layout.nodeCenters)
        forbidden.push_back(outerNodeBounds(view, id));
    for (std::size_t other = 0; other < layout.sites.size(); ++other)
        if (other != site) content.push_back(view.siteBounds(other));

    // The center of the box stays within the width of the region. The box may also lie just above a low region.
    const QRect region = view.siteBounds(site).toRect() & view.rect();
    std::vector<QRectF> candidates;
    for (int y = region.top() - qCeil(size.height() / 2) - 2; y < region.bottom(); y += CandidateStep) {
        for (int x = region.left(); x <= region.right(); x += CandidateStep) {
            const QRectF box = boxWithMinOverlap({boxCenteredAt(QPointF(x, y), size)}, view.rect(), {});
            if (!overlapsAny(box, forbidden)) candidates.push_back(box);
        }
    }
    if (candidates.empty()) return nearestFreeBoxes(title, size, view.rect(), forbidden, content).front();

    std::ranges::stable_sort(candidates, {},
                             [&title](const QRectF& box) { return QLineF(box.center(), title.center()).length(); });
    return boxWithMinOverlap(candidates, view.rect(), content);
}

command::NodeSelection selectionOfSide(const PartitionSideRegion& side) {
    command::NodeSelection out;
    for (const NodeId node : side.nodes.nodes())
        out.set.push_back(command::NodeSelector::of(node));
    return out;
}

}  // namespace

TopologyControls::TopologyControls(TopologyView& view, const model::TraceIndex& index, model::CommandSink& sink)
    : m_view(view),
      m_index(index),
      m_sink(sink),
      m_crash(addButton(u"crashNode"_s, ui::lineIcon(ui::Icon::Fault), tr("Crash"))),
      m_restart(addButton(u"restartNode"_s, ui::lineIcon(ui::Icon::Resume), tr("Restart"))),
      m_isolate(addButton(u"isolateNode"_s, ui::lineIcon(ui::Icon::Partition), tr("Isolate"))),
      m_reconnect(addButton(u"reconnectNode"_s, ui::lineIcon(ui::Icon::Heal), tr("Reconnect"))),
      m_watch(addButton(u"watchNode"_s, ui::lineIcon(ui::Icon::Watch), tr("Watch"))),
      m_move(addButton(u"moveNode"_s, ui::lineIcon(ui::Icon::Forward), tr("Move to..."))),
      m_nodeMenu(addMenuButton(u"nodeMenu"_s, {}, tr("More actions for this node"), m_nodeRow)),
      m_failSite(addButton(u"failSite"_s, ui::lineIcon(ui::Icon::Fault), tr("Fail site"))),
      m_restartSite(addButton(u"restartSite"_s, ui::lineIcon(ui::Icon::Resume), tr("Restart site"))),
      m_cutOffSite(addButton(u"cutOffSite"_s, ui::lineIcon(ui::Icon::Partition), tr("Cut off site"))),
      m_reconnectSite(addButton(u"reconnectSite"_s, ui::lineIcon(ui::Icon::Heal), tr("Reconnect site"))),
      m_editSites(addButton(u"editSites"_s, ui::lineIcon(ui::Icon::Servers), tr("Sites..."))),
      m_cut(addButton(u"cutLink"_s, ui::lineIcon(ui::Icon::Partition), tr("Cut link"))),
      m_heals{addButton(u"healLink"_s, ui::lineIcon(ui::Icon::Heal), tr("Heal link"))},
      m_linkMenu(addMenuButton(u"linkMenu"_s, ui::lineIcon(ui::Icon::DropDown),
                               tr("Cut one direction, or delay messages"), m_linkRow)),
      m_partitionHeals{addButton(u"healPartition"_s, {}, tr("Heal"))},
      m_resetZoom(addButton(u"resetZoom"_s, ui::lineIcon(ui::Icon::Search), tr("Reset zoom"))) {
    m_nodeMenu->setText(u"···"_s);
    m_linkMenu->setProperty(ui::JoinedEdgesProperty, QVariant::fromValue(Qt::Edges(Qt::LeftEdge)));
    connect(m_watch, &QPushButton::clicked, this, [this] { watchCallback(m_nodeRow.item.first); });
    connect(m_move, &QPushButton::clicked, this,
            [this] { emit moveMenuRequested(m_nodeRow.item.first, m_move->mapToGlobal(m_move->rect().bottomLeft())); });
    connect(m_editSites, &QPushButton::clicked, this, [this] { editSites(m_index.shownState(), m_sink, &m_view); });
    connect(m_resetZoom, &QPushButton::clicked, &view, &TopologyView::resetZoom);
}

QPushButton* TopologyControls::addButton(const QString& name, const QIcon& icon, const QString& text) {
    auto* button = ui::named(new SingleClickButton(icon, text, &m_view), name);
    button->setFocusPolicy(Qt::TabFocus);  // After a click, the arrow keys still belong to the view.
    button->hide();
    connect(button, &QPushButton::clicked, this, [this, button] {
        if (m_commands.contains(button)) m_sink.submit(command::Command(m_commands.at(button)));
    });
    m_buttons << button;
    return button;
}

QPushButton* TopologyControls::addMenuButton(const QString& name, const QIcon& icon, const QString& description,
                                             const Row& row) {
    QPushButton* button = addButton(name, icon, {});
    button->setToolTip(description);
    button->setAccessibleName(description);
    connect(button, &QPushButton::clicked, this,
            [this, button, &row] { emit menuRequested(row.item, button->mapToGlobal(button->rect().bottomLeft())); });
    return button;
}

QPushButton* TopologyControls::unusedButton(QList<QPushButton*>& pool) {
    for (QPushButton* button : std::as_const(pool))
        if (!m_placed.contains(button)) return button;

    const QPushButton* first = pool.first();
    pool << addButton(first->objectName(), first->icon(), first->text());
    QWidget::setTabOrder(m_linkMenu, pool.last());
    return pool.last();
}

void TopologyControls::setCommand(QPushButton* button, const command::Command& command) {
    enableUnless(button, m_sink.disabledReason(command));
    m_commands.insert_or_assign(button, command);
}

void TopologyControls::showFor(NodeId node, DirectedLink link, std::optional<std::size_t> site,
                               const std::vector<QRectF>& content, std::vector<QRectF> obstacles) {
    m_placed.clear();
    m_boxes.clear();

    if (m_view.isZoomed())
        place(m_resetZoom, {QPointF(2, 2) * ui::scaled(CanvasButtonGap), canvasButtonSize(m_resetZoom)});
    if (!m_view.nodeLayout().isCompact) {
        for (const QRectF& gap : partitionGaps(m_view.nodeLayout()))
            obstacles.push_back(m_view.camera().transform().mapRect(gap));
        placeNodeButtons(node, content, obstacles);
        placeSiteButtons(site, content);
        obstacles.insert(obstacles.end(), content.begin(), content.end());
        obstacles.insert(obstacles.end(), m_boxes.begin(), m_boxes.end());
        placeLinkButtons(link, obstacles);
        placeOtherHealButtons();
        placePartitionButtons();
    }

    hideUnplacedButtons();
}

void TopologyControls::place(QPushButton* button, const QRectF& box) {
    button->setGeometry({box.topLeft().toPoint(), box.size().toSize()});
    button->show();
    m_placed << button;
    m_boxes.push_back(box);
}

void TopologyControls::hideUnplacedButtons() {
    for (QPushButton* button : std::as_const(m_buttons)) {
        if (m_placed.contains(button)) continue;

        if (button->hasFocus()) m_view.setFocus();
        button->hide();
    }
}

void TopologyControls::placeNodeButtons(NodeId node, const std::vector<QRectF>& content,
                                        const std::vector<QRectF>& obstacles) {
    if (!m_index.nodes().contains(node) || !m_view.nodeBounds(node).intersects(m_view.rect())) {
        m_nodeRow = {};
        return;
    }

    const DirectedLink item{node, {}};
    setCommand(m_crash, command::Kill{command::selectNode(node)});
    setCommand(m_restart, command::Restart{command::selectNode(node)});
    setCommand(m_isolate, cutCommand(item));
    setCommand(m_reconnect, healCommand(item));
    const QString reason = m_sink.disabledReason(command::ClientRequest{});
    m_watch->setEnabled(reason.isEmpty());
    m_watch->setToolTip(reason.isEmpty() ? tr("Set a watch through a client of this node") : reason);

    QList<QPushButton*> buttons{m_crash};
    if (m_index.nodes().size() > 1) buttons << (isIsolated(node, m_index.shownState()) ? m_reconnect : m_isolate);
    if (watchCallback) buttons << m_watch;
    if (m_view.nodeLayout().sites.size() > 1) {
        enableUnless(m_move, m_sink.disabledReason(command::SetSites{}));
        buttons << m_move;
    }
    buttons << m_nodeMenu;

    // Reserve space for both states, so that Restart appears where Crash was.
    QList<QPushButton*> whileDown = buttons;
    whileDown.first() = m_restart;
    whileDown.removeOne(m_watch);
    const QSizeF size = buttonRowSize(buttons).expandedTo(buttonRowSize(whileDown));
    if (!m_index.node(node).isAlive) buttons = whileDown;

    const QRectF anchor = m_view.nodeBounds(node);
    const bool isPlaced = m_nodeRow.item == item && m_nodeRow.anchor == anchor && m_nodeRow.box.width() >= size.width();
    // A client card or a tally may appear later. The buttons then give way, but not from under the pointer.
    const bool isPointedAt = m_view.underMouse() && m_nodeRow.box.contains(m_view.mapFromGlobal(QCursor::pos()));
    const bool givesWay = overlapsAny(m_nodeRow.box, content) && !isPointedAt;
    if (!isPlaced || givesWay) {
        // Leave the middle of each link to that link's buttons.
        std::vector<QRectF> avoided = obstacles;
        for (const LinkItem& link : m_view.scene().links)
            avoided.push_back(boxOnCutMark({link.from, link.to}));
        const std::vector<QRectF> candidates = freeBoxesAtNode(m_view, node, size, content);
        m_nodeRow = {item, anchor, boxWithMinOverlap(candidates, m_view.rect(), avoided)};
    }

    placeRow(buttons, m_nodeRow.box.topLeft());
}

void TopologyControls::placeSiteButtons(std::optional<std::size_t> site, const std::vector<QRectF>& content) {
    const bool isDrawn = site && *site < m_view.nodeLayout().sites.size();
    if (!isDrawn || !m_view.siteBounds(*site).intersects(m_view.rect())) {
        m_siteRow = {};
        return;
    }

    const Site shown = m_index.shownState().sites().list.at(*site);
    setCommand(m_failSite, command::Kill{selectionOf(shown)});
    setCommand(m_restartSite, command::Restart{selectionOf(shown)});
    setCommand(m_cutOffSite, cutOffCommand(shown));
    setCommand(m_reconnectSite, reconnectCommand(shown));
    enableUnless(m_editSites, m_sink.disabledReason(command::SetSites{}));

    const std::vector<NodeId> nodes = shown.nodes.nodes();
    const auto isAlive = [this](NodeId node) { return m_index.node(node).isAlive; };
    QList<QPushButton*> buttons;
    if (std::ranges::any_of(nodes, isAlive)) buttons << m_failSite;
    if (!std::ranges::all_of(nodes, isAlive)) buttons << m_restartSite;
    if (!nodes.empty() && nodes.size() < m_index.nodes().size())
        buttons << (model::isCutOff(shown, m_index.shownState()) ? m_reconnectSite : m_cutOffSite);
    buttons << m_editSites;

    // Reserve space for the longer texts, so that Restart site appears where Fail site was.
    QSizeF size = buttonRowSize(buttons);
    if (!nodes.empty()) size = size.expandedTo(buttonRowSize({m_restartSite, m_reconnectSite, m_editSites}));

    const QRectF anchor = m_view.siteBounds(*site);
    const bool isPlaced = m_siteRow.anchor == anchor && m_siteRow.box.width() >= size.width();
    if (!isPlaced || overlapsAnyNode(m_view.nodeLayout(), m_view.camera().toScene(m_siteRow.box)))
        m_siteRow = {{}, anchor, freeBoxAtSite(m_view, *site, size, content)};
    placeRow(buttons, m_siteRow.box.topLeft());
}

void TopologyControls::placeRow(const QList<QPushButton*>& buttons, QPointF corner) {
    for (QPushButton* button : buttons) {
        place(button, {corner, canvasButtonSize(button)});
        corner.rx() += button->width() + ui::scaled(CanvasButtonGap);
    }
}

/// Returns the usual box of a link's Cut link or Heal link button. `link` must have its lower node ID first.
QRectF TopologyControls::boxOnCutMark(DirectedLink link) const {
    const QPointF mark = cutMarkPosition(m_view.scene(), m_view.nodeLayout(), link);
    return boxCenteredAt(m_view.camera().toView(mark),
                         canvasButtonSize(m_cut).expandedTo(canvasButtonSize(m_heals.first())));
}

void TopologyControls::placeLinkButtons(DirectedLink link, const std::vector<QRectF>& obstacles) {
    const DirectedLink ends = std::minmax(link.first, link.second);
    const std::vector<LinkItem>& links = m_view.scene().links;
    const auto drawn = std::ranges::find(links, ends, [](const LinkItem& each) {
        return DirectedLink{each.from, each.to};
    });
    if (drawn == links.end()) {
        m_linkRow = {};
        return;
    }

    const QRectF anchor = boxOnCutMark(ends);
    const qreal menuWidth = canvasButtonSize(m_linkMenu).width();
    if (m_linkRow.item != ends || m_linkRow.anchor != anchor) {
        const QRectF usual = anchor.adjusted(0, 0, menuWidth, 0);
        const QPointF span = m_view.pointOnLink(ends, 1) - m_view.pointOnLink(ends, 0);
        std::vector<QRectF> candidates;
        for (const qreal down : {0, -1, 1})
            for (const qreal along : {0.0, -0.1, 0.1, -0.2, 0.2, -0.3, 0.3})
                candidates.push_back(usual.translated(span * along + QPointF(0, down * usual.height())));

        // Heal link is already visible, and must not move away from the approaching pointer.
        if (drawn->isCut()) candidates = {usual};
        m_linkRow = {ends, anchor, boxWithMinOverlap(candidates, m_view.rect(), obstacles)};
    }

    QPushButton* button = drawn->isCut() ? unusedButton(m_heals) : m_cut;
    setCommand(button, drawn->isCut() ? healCommand(ends) : cutCommand(ends));
    button->setProperty(ui::JoinedEdgesProperty, QVariant::fromValue(Qt::Edges(Qt::RightEdge)));
    place(button, m_linkRow.box.adjusted(0, 0, -menuWidth, 0));
    place(m_linkMenu, m_linkRow.box.adjusted(anchor.width(), 0, 0, 0));
}

/// A cut link without space for its button keeps its scissors, and gets the button when it is hovered.
void TopologyControls::placeOtherHealButtons() {
    for (const LinkItem& link : m_view.scene().links) {
        const DirectedLink ends{link.from, link.to};
        if (!link.isCut() || ends == m_linkRow.item) continue;
        if (!m_sink.disabledReason(healCommand(ends)).isEmpty()) continue;

        const QRectF box = boxOnCutMark(ends);
        const bool isCovering =
            overlapsAny(box, m_boxes) || overlapsAnyNode(m_view.nodeLayout(), m_view.camera().toScene(box));
        if (isCovering || !QRectF(m_view.rect()).contains(box)) continue;

        QPushButton* button = unusedButton(m_heals);
        setCommand(button, healCommand(ends));
        button->setProperty(ui::JoinedEdgesProperty, {});
        place(button, box);
    }
}

/// The cut links of a partition are not drawn. One button on the scissors between two sides heals all their links.
void TopologyControls::placePartitionButtons() {
    const TopologyLayout& layout = m_view.nodeLayout();
    for (const QRectF& gap : partitionGaps(layout)) {
        const auto isLeftOfGap = [&gap](const PartitionSideRegion& side) {
            return side.box.topRight() == gap.topLeft();
        };
        const auto left = std::ranges::find_if(layout.sides, isLeftOfGap);
        const command::Command heal =
            command::clear(FaultKind::Cut, selectionOfSide(*left), selectionOfSide(*std::next(left)), true);
        if (!m_sink.disabledReason(heal).isEmpty()) continue;

        QPushButton* button = unusedButton(m_partitionHeals);
        const QSizeF size(button->sizeHint().width(), ui::scaled(CanvasButtonHeight));
        const QRectF box = partitionButtonBox(m_view, gap, size);
        if (overlapsAny(box, m_boxes) || !m_view.camera().toScene(box).intersects(gap)) continue;

        setCommand(button, heal);
        place(button, box);
    }
}

}  // namespace qs::views

#include "moc_topology_controls.cpp"
