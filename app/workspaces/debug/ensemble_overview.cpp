#include "app/workspaces/debug/ensemble_overview.h"

#include <QContextMenuEvent>
#include <QHelpEvent>
#include <QMenu>
#include <QMouseEvent>
#include <QPainter>
#include <QToolTip>
#include <algorithm>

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

}  // namespace

EnsembleOverview::EnsembleOverview(const ViewContext& context, QWidget* parent) : QWidget(parent), m_context(context) {
    setObjectName(QStringLiteral("ensembleSketch"));
    setAccessibleName(tr("Ensemble"));
    connect(&context.run.viewState, &ViewState::selectionChanged, this, &EnsembleOverview::refresh);
    // Repaints the selection highlight.
    connect(&context.run.viewState, &ViewState::selectionChanged, this, qOverload<>(&QWidget::update));
    refresh();
}

void EnsembleOverview::refresh() {
    const TraceIndex& index = m_context.run.index;
    TopologyScene scene = buildScene(index, m_context.run.viewState, {});
    std::map<NodeId, std::vector<std::string>> clients;
    for (const PlacedClient& client : clientsAt(index.shownState(), m_context.run.clients.requests))
        if (!client.name.empty() && client.connection) clients[client.node].push_back(client.name);
    const auto sameSides = [](const PartitionSideItem& a, const PartitionSideItem& b) { return a.nodes == b.nodes; };
    const bool isLayoutUnchanged = std::ranges::equal(scene.sides, m_scene.sides, sameSides) && clients == m_clients;
    if (isLayoutUnchanged && scene == m_scene) return;
    m_scene = std::move(scene);
    m_clients = std::move(clients);
    if (!isLayoutUnchanged || m_layout.nodeCenters.empty()) relayout();
    update();
}

void EnsembleOverview::relayout() {
    std::vector<NodeSet> sides;
    for (const PartitionSideItem& side : m_scene.sides)
        sides.push_back(side.nodes);
    const qreal labels = sides.empty() ? LabelFraction : 1;  // partition sides need the space for their titles
    m_layout = computeLayout(m_context.run.index.membership(), sides, size(), labels * fontScale());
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
    const qreal offset = m_layout.nodeRadius + scaled(NameGap);
    const qreal line = metrics.height();
    const qreal beside = side == LabelSide::Right  ? width() - center.x() - offset
                         : side == LabelSide::Left ? center.x() - offset
                                                   : width();
    const qreal maxWidth = std::min<qreal>(beside - NameGap / 2.0, scaled(MaxNameWidth));
    const int count = static_cast<int>(clients.size());
    const int lines = std::min(count, MaxNames);
    qreal top = side == LabelSide::Below   ? center.y() + offset
                : side == LabelSide::Above ? center.y() - offset - line * lines - m_layout.nodeRadius * 0.7
                                           : center.y() - line * lines / 2;
    for (int i = 0; i < lines; ++i, top += line) {
        const bool isOverflow = i + 1 == MaxNames && count > MaxNames;
        const std::string& client = clients[static_cast<std::size_t>(i)];
        const QString text = isOverflow ? tr("and %n more", nullptr, count - i)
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
    paintPartitionSides(p, m_scene, m_layout, theme);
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
