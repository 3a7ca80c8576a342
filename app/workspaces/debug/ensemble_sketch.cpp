#include "app/workspaces/debug/ensemble_sketch.h"

#include <QContextMenuEvent>
#include <QHelpEvent>
#include <QMenu>
#include <QMouseEvent>
#include <QPainter>
#include <QToolTip>
#include <algorithm>

#include "app/ui/style/icons.h"
#include "app/ui/style/type.h"
#include "app/views/topology/fault_acts.h"
#include "app/views/topology/scene_painter.h"
#include "app/views/topology/scene_text.h"

namespace qs::app {

namespace {

constexpr int NameGap = 8;   ///< between a node and the names of its clients
constexpr int MaxNames = 2;  ///< names beside a node; further ones are counted
constexpr int MaxNameWidth = 110;
/// Room beside a node, as part of the room for its label in the large picture. With all of it no ring would fit.
constexpr qreal LabelPart = 0.55;

}  // namespace

EnsembleSketch::EnsembleSketch(const Context& context, QWidget* parent) : QWidget(parent), m_context(context) {
    setObjectName(QStringLiteral("ensembleSketch"));
    setAccessibleName(tr("Ensemble"));
    connect(&context.run.state, &ViewState::changed, this, &EnsembleSketch::refresh);
    connect(&context.run.state, &ViewState::changed, this, qOverload<>(&QWidget::update));  // the mark of the client
    refresh();
}

void EnsembleSketch::refresh() {
    const TraceIndex& index = m_context.run.index;
    Scene scene = sceneOf(index, m_context.run.state, {});
    std::map<NodeId, std::vector<std::string>> clients;
    for (const PlacedClient& client : clientsAt(index.shown(), m_context.run.clients.requests))
        if (!client.name.empty() && client.connection) clients[client.node].push_back(client.name);
    const auto sameSides = [](const SideItem& a, const SideItem& b) { return a.nodes == b.nodes; };
    const bool stays = std::ranges::equal(scene.sides, m_scene.sides, sameSides) && clients == m_clients;
    if (stays && scene == m_scene) return;
    m_scene = std::move(scene);
    m_clients = std::move(clients);
    if (!stays || m_layout.centers.empty()) relayout();
    update();
}

void EnsembleSketch::relayout() {
    std::vector<NodeSet> sides;
    for (const SideItem& side : m_scene.sides)
        sides.push_back(side.nodes);
    const qreal labels = sides.empty() ? LabelPart : 1;  // islands need the room for their titles
    m_layout = layoutOf(m_context.run.index.membership(), sides, size(), labels * typeScale());
    m_layout.scale = typeScale();
    m_names.clear();
    for (const auto& [node, clients] : m_clients)
        layoutClientLabels(node, clients);
}

/// Puts the names where the node has its label in the large picture, one below the other.
void EnsembleSketch::layoutClientLabels(NodeId node, const std::vector<std::string>& clients) {
    const QFontMetricsF metrics(typeFont(Type::Small, true));
    const QPointF center = m_layout.centers.at(node);
    const LabelSide side = m_layout.labels.at(node);
    const qreal away = m_layout.nodeRadius + scaled(NameGap);
    const qreal line = metrics.height();
    const qreal beside = side == LabelSide::Right  ? width() - center.x() - away
                         : side == LabelSide::Left ? center.x() - away
                                                   : width();
    const qreal room = std::min<qreal>(beside - NameGap / 2.0, scaled(MaxNameWidth));
    const int count = static_cast<int>(clients.size());
    const int lines = std::min(count, MaxNames);
    qreal top = side == LabelSide::Below   ? center.y() + away
                : side == LabelSide::Above ? center.y() - away - line * lines - m_layout.nodeRadius * 0.7
                                           : center.y() - line * lines / 2;
    for (int i = 0; i < lines; ++i, top += line) {
        const bool isRest = i + 1 == MaxNames && count > MaxNames;
        const std::string& client = clients[static_cast<std::size_t>(i)];
        const QString text = isRest ? tr("and %n more", nullptr, count - i)
                                    : metrics.elidedText(listedName(client), Qt::ElideMiddle, room);
        const qreal width = metrics.horizontalAdvance(text) + 2;
        const qreal left = side == LabelSide::Right  ? center.x() + away
                           : side == LabelSide::Left ? center.x() - away - width
                                                     : center.x() - width / 2;
        m_names.push_back({isRest ? std::string() : client, text, QRectF(left, top, width, line)});
    }
}

const EnsembleSketch::Name* EnsembleSketch::nameAt(QPointF point) const {
    const auto found = std::ranges::find_if(m_names, [point](const Name& name) { return name.box.contains(point); });
    return found == m_names.end() || found->client.empty() ? nullptr : &*found;
}

void EnsembleSketch::paintEvent(QPaintEvent*) {
    const Theme theme = themeOf(palette());
    QPainter p(this);
    p.fillRect(rect(), theme.surface);
    p.setRenderHint(QPainter::Antialiasing);
    paintSides(p, m_scene, m_layout, theme);
    paintLinks(p, m_scene, m_layout, theme);
    for (const NodeItem& node : m_scene.nodes)
        paintDisc(p, node, m_layout, theme, groundOf(m_scene, node.id, theme));
    for (const Name& name : m_names) {
        const bool isChosen = !name.client.empty() && name.client == m_context.run.state.selectedClient();
        if (isChosen) {
            p.setPen(Qt::NoPen);
            p.setBrush(theme.clientSoft);
            p.drawRoundedRect(name.box.adjusted(-4, 0, 4, 0), 4, 4);
        }
        p.setFont(typeFont(Type::Small, isChosen));
        p.setPen(name.client.empty() ? theme.muted : theme.request);
        p.drawText(name.box, Qt::AlignCenter | Qt::TextDontClip, name.text);
    }
}

void EnsembleSketch::mousePressEvent(QMouseEvent* event) {
    if (const Name* name = nameAt(event->position())) return m_context.run.state.selectClient(name->client);
    const auto node = nodeAt(m_layout, event->position());
    m_context.run.state.selectNode(node.value_or(NodeId{}));
}

void EnsembleSketch::contextMenuEvent(QContextMenuEvent* event) {
    const auto node = nodeAt(m_layout, event->pos());
    if (!node) return event->ignore();
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setToolTipsVisible(true);
    addMenuTitle(*menu, tr("Node %1").arg(node->value));
    const TraceIndex& index = m_context.run.index;
    for (const FaultAct& act : faultActsOf(index.node(*node), index.shown())) {
        const QString why = m_context.sink.whyNot(act.command);
        QAction* action =
            menu->addAction(lineIcon(act.icon), act.text, this, [this, act] { m_context.sink.submit(act.command); });
        action->setEnabled(act.isPossible && why.isEmpty());
        action->setToolTip(why.isEmpty() ? commandText(act.command) : why);
    }
    menu->popup(event->globalPos());
}

bool EnsembleSketch::event(QEvent* event) {
    if (event->type() != QEvent::ToolTip) return QWidget::event(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    const auto node = nodeAt(m_layout, help->pos());
    const TraceIndex& index = m_context.run.index;
    QToolTip::showText(help->globalPos(), node ? SceneText::explain(index.node(*node), index, index.now()) : QString(),
                       this);
    return true;
}

void EnsembleSketch::resizeEvent(QResizeEvent*) {
    relayout();
}

void EnsembleSketch::changeEvent(QEvent* event) {
    QWidget::changeEvent(event);
    if (event->type() == QEvent::FontChange) relayout();
}

}  // namespace qs::app

#include "moc_ensemble_sketch.cpp"
