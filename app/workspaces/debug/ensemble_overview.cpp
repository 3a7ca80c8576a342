#include "app/workspaces/debug/ensemble_overview.h"

#include <QContextMenuEvent>
#include <QHelpEvent>
#include <QMenu>
#include <QMouseEvent>
#include <QPainter>
#include <QToolTip>
#include <algorithm>

#include "app/ui/style/flat_style.h"
#include "app/ui/style/fonts.h"
#include "app/ui/style/icons.h"
#include "app/views/topology/fault_actions.h"
#include "app/views/topology/scene_painter.h"
#include "app/views/topology/topology_text.h"

namespace qs::app {

namespace {

constexpr int NameGap = 8;   ///< Space between a node and its client labels.
constexpr int MaxNames = 2;  ///< Maximum number of labels per node. Additional clients are shown as a count.
constexpr int MaxNameWidth = 110;
/// The space reserved for labels, as a fraction of that in the main topology view. At full size, the ring of nodes
/// would not fit.
constexpr qreal LabelFraction = 0.55;

/// Arranges each side of a partition as one row of nodes, with client labels below them. The view is too narrow for
/// sides next to each other.
TopologyLayout stackedLayout(const std::vector<PartitionSideItem>& sides, QSizeF size) {
    constexpr qreal Gap = 4;
    const qreal rowHeight = (size.height() - Gap) / static_cast<qreal>(sides.size());
    const qreal line = QFontMetricsF(uiFont(FontSize::Small)).height();
    TopologyLayout out;
    out.nodeRadius = std::clamp<qreal>((rowHeight - 2 * line - 4 * Gap) / 2.6, 6, scaled(18));
    for (const PartitionSideItem& side : sides) {
        const QRectF box(Gap, Gap + rowHeight * static_cast<qreal>(out.sides.size()), size.width() - 2 * Gap,
                         rowHeight - Gap);
        const qreal step = box.width() / side.nodes.size();
        out.nodeRadius = std::min(out.nodeRadius, step * 0.4);
        QPointF center(box.left() + step / 2, box.center().y() + Gap / 2);
        for (const NodeId node : side.nodes.nodes()) {
            out.nodeCenters[node] = center;
            out.labelSides[node] = LabelSide::Below;
            center.rx() += step;
        }
        out.sides.push_back({side.nodes, box, box.center()});
    }
    return out;
}

void paintStackedSides(QPainter& p, const TopologyScene& scene, const TopologyLayout& layout, const Theme& theme) {
    p.setFont(uiFont(FontSize::Small, true));
    for (std::size_t i = 0; i < scene.sides.size(); ++i) {
        const QRect box = layout.sides[i].box.toRect();
        paintRoundedBox(p, box, nodeBackgroundColor(scene, scene.sides[i].nodes.nodes().front(), theme), theme.border);
        const QRect title = box.adjusted(8, 2, -8, 0);
        p.setPen(theme.text);
        if (box.height() > 3 * p.fontMetrics().height())
            p.drawText(title, Qt::AlignTop,
                       p.fontMetrics().elidedText(scene.sides[i].title, Qt::ElideRight, title.width()));
    }
}

}  // namespace

EnsembleOverview::EnsembleOverview(const ViewContext& context, QWidget* parent) : QWidget(parent), m_context(context) {
    setObjectName(QStringLiteral("ensembleSketch"));
    setAccessibleName(tr("Ensemble"));
    connect(&context.run.viewState, &ViewState::selectionChanged, this, &EnsembleOverview::refresh);
    connect(&context.run.index, &TraceIndex::membershipChanged, this, &EnsembleOverview::refresh);
    // Repaints the selection highlight.
    connect(&context.run.viewState, &ViewState::selectionChanged, this, qOverload<>(&QWidget::update));
    refresh();
}

void EnsembleOverview::refresh() {
    const TraceIndex& index = m_context.run.index;
    TopologyScene scene = buildScene(index, m_context.run.viewState, {});
    // The nodes of a side are in one row, where the links between them would overlap and look like a chain.
    if (!scene.sides.empty())
        std::erase_if(scene.links, [](const LinkItem& link) { return !link.isCut() && !link.hasNonCutFault(); });
    std::map<NodeId, std::vector<std::string>> clients;
    for (const PlacedClient& client : clientsAt(index.shownState(), m_context.run.clients.requests))
        if (!client.name.empty() && client.connection) clients[client.node].push_back(client.name);
    const auto sameSides = [](const PartitionSideItem& a, const PartitionSideItem& b) { return a.nodes == b.nodes; };
    const auto sameNode = [](const NodeItem& a, const NodeItem& b) { return a.id == b.id && a.isVoter == b.isVoter; };
    const bool isLayoutUnchanged = std::ranges::equal(scene.sides, m_scene.sides, sameSides) &&
                                   std::ranges::equal(scene.nodes, m_scene.nodes, sameNode) && clients == m_clients;
    if (isLayoutUnchanged && scene == m_scene) return;
    m_scene = std::move(scene);
    m_clients = std::move(clients);
    if (!isLayoutUnchanged || m_layout.nodeCenters.empty()) relayout();
    update();
}

void EnsembleOverview::relayout() {
    m_layout = m_scene.sides.empty()
                   ? computeLayout(m_context.run.index.membership(), {}, size(), LabelFraction * fontScale())
                   : stackedLayout(m_scene.sides, size());
    m_layout.scale = fontScale();
    m_names.clear();
    for (const auto& [node, clients] : m_clients)
        layoutClientLabels(node, clients);
}

/// Stacks a node's client labels at the position where the main topology view shows the node's own label.
void EnsembleOverview::layoutClientLabels(NodeId node, const std::vector<std::string>& clients) {
    const QFontMetricsF metrics(uiFont(FontSize::Small, true));
    const QPointF center = m_layout.nodeCenters.at(node);
    const LabelSide side = m_layout.labelSides.at(node);
    const bool isStacked = !m_scene.sides.empty();
    const int maxLines = isStacked ? 1 : MaxNames;
    const qreal offset = m_layout.nodeRadius + (isStacked ? 2 : scaled(NameGap));
    const qreal line = metrics.height();
    const qreal beside = side == LabelSide::Right  ? width() - center.x() - offset
                         : side == LabelSide::Left ? center.x() - offset
                         : isStacked               ? width() / m_layout.sideOf(node).nodes.size()
                                                   : width();
    const qreal maxWidth = std::min<qreal>(beside - NameGap / 2.0, scaled(MaxNameWidth));
    const int count = static_cast<int>(clients.size());
    const int lines = std::min(count, maxLines);
    qreal top = side == LabelSide::Below   ? center.y() + offset
                : side == LabelSide::Above ? center.y() - offset - line * lines - m_layout.nodeRadius * 0.7
                                           : center.y() - line * lines / 2;
    for (int i = 0; i < lines; ++i, top += line) {
        const bool isOverflow = i + 1 == maxLines && count > maxLines;
        const std::string& client = clients[static_cast<std::size_t>(i)];
        const QString text = isOverflow
                                 ? (i == 0 ? tr("%n client(s)", nullptr, count) : tr("and %n more", nullptr, count - i))
                                 : metrics.elidedText(clientListName(client), Qt::ElideMiddle, maxWidth);
        const qreal width = metrics.horizontalAdvance(text) + 2;
        const qreal left = side == LabelSide::Right  ? center.x() + offset
                           : side == LabelSide::Left ? center.x() - offset - width
                                                     : center.x() - width / 2;
        m_names.push_back({isOverflow ? std::string() : client, text, QRectF(left, top, width, line)});
    }
}

const EnsembleOverview::ClientLabel* EnsembleOverview::clientLabelAt(QPointF point) const {
    const auto found =
        std::ranges::find_if(m_names, [point](const ClientLabel& name) { return name.box.contains(point); });
    return found == m_names.end() || found->clientName.empty() ? nullptr : &*found;
}

void EnsembleOverview::paintEvent(QPaintEvent*) {
    const Theme theme = themeOf(palette());
    QPainter p(this);
    p.fillRect(rect(), theme.surface);
    p.setRenderHint(QPainter::Antialiasing);
    paintStackedSides(p, m_scene, m_layout, theme);
    paintLinks(p, m_scene, m_layout, theme);
    for (const NodeItem& node : m_scene.nodes)
        paintNodeCircle(p, node, m_layout, theme, nodeBackgroundColor(m_scene, node.id, theme));
    for (const ClientLabel& name : m_names) {
        const bool isSelected = !name.clientName.empty() && name.clientName == m_context.run.viewState.selectedClient();
        if (isSelected) {
            p.setPen(Qt::NoPen);
            p.setBrush(theme.clientTint);
            p.drawRoundedRect(name.box.adjusted(-4, 0, 4, 0), 4, 4);
        }
        p.setFont(uiFont(FontSize::Small, isSelected));
        p.setPen(name.clientName.empty() ? theme.mutedText : theme.request);
        p.drawText(name.box, Qt::AlignCenter | Qt::TextDontClip, name.text);
    }
}

void EnsembleOverview::mousePressEvent(QMouseEvent* event) {
    if (const ClientLabel* name = clientLabelAt(event->position()))
        return m_context.run.viewState.selectClient(name->clientName);
    const auto node = nodeAt(m_layout, event->position());
    m_context.run.viewState.selectNode(node.value_or(NodeId{}));
}

void EnsembleOverview::contextMenuEvent(QContextMenuEvent* event) {
    const auto node = nodeAt(m_layout, event->pos());
    if (!node) return event->ignore();
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setToolTipsVisible(true);
    addMenuTitle(*menu, tr("Node %1").arg(node->value));
    const TraceIndex& index = m_context.run.index;
    for (const FaultMenuItem& act : faultMenuItems(index.node(*node), index.shownState())) {
        const QString why = m_context.sink.disabledReason(act.command);
        QAction* action =
            menu->addAction(lineIcon(act.icon), act.text, this, [this, act] { m_context.sink.submit(act.command); });
        action->setEnabled(act.isEnabled && why.isEmpty());
        action->setToolTip(why.isEmpty() ? commandText(act.command) : why);
    }
    menu->popup(event->globalPos());
}

bool EnsembleOverview::event(QEvent* event) {
    if (event->type() != QEvent::ToolTip) return QWidget::event(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    const auto node = nodeAt(m_layout, help->pos());
    const TraceIndex& index = m_context.run.index;
    QToolTip::showText(help->globalPos(),
                       node ? TopologyText::toolTip(index.node(*node), index, index.now()) : QString(), this);
    return true;
}

void EnsembleOverview::resizeEvent(QResizeEvent*) {
    relayout();
}

void EnsembleOverview::changeEvent(QEvent* event) {
    QWidget::changeEvent(event);
    if (event->type() == QEvent::FontChange) relayout();
}

}  // namespace qs::app

#include "moc_ensemble_overview.cpp"
