#include "app/gui/tabs/learn/task_hint_overlay.h"

#include <QEvent>
#include <QPushButton>
#include <algorithm>

#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/style/flat_style.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/views/common/message_style.h"
#include "app/gui/views/playback/proposal_controller.h"
#include "app/gui/views/playback/quick_write_controller.h"
#include "app/gui/views/topology/topology_canvas.h"
#include "app/model/text/paxos_text.h"
#include "app/model/text/site_text.h"

namespace qs::tabs {

namespace {

constexpr int RingGap = 7;  ///< Space between a node and its highlight ring.
constexpr int HintHeight = 30;
constexpr int HintPadding = 14;

/// Returns the text of the selected node's button that issues the command, or an empty string if there is none.
QString nodeButtonFor(const command::Command& command) {
    if (std::holds_alternative<command::Kill>(command)) return views::TopologyControls::tr("Crash");
    if (std::holds_alternative<command::Restart>(command)) return views::TopologyControls::tr("Restart");
    if (command::injects(command, FaultKind::Cut)) return views::TopologyControls::tr("Isolate");
    if (command::clears(command, FaultKind::Cut)) return views::TopologyControls::tr("Reconnect");
    return {};
}

/// Returns the text of the node's context menu item that issues the command, or an empty string if there is none.
QString menuItemFor(const command::Command& command, const trace::Tables& tables) {
    if (command::injects(command, FaultKind::Frozen)) return views::TopologyCanvas::tr("Freeze");
    if (command::clears(command, FaultKind::Frozen)) return views::TopologyCanvas::tr("Thaw");
    if (std::holds_alternative<command::RemoveServer>(command))
        return views::TopologyCanvas::tr("Remove from ensemble");
    if (const auto* request = std::get_if<command::ClientRequest>(&command))
        return request->verb == command::ClientVerb::Get ? views::QuickWriteController::tr("Read here")
                                                         : views::QuickWriteController::tr("Write here");
    if (const auto* propose = std::get_if<command::Propose>(&command))
        return views::ProposalController::tr("Propose %1 at %2")
            .arg(toQString(propose->value), model::nodeDisplayName(propose->nodes.set[0].node, tables));
    return {};
}

/// Returns the node whose context menu issues the command. For a request, this is the client's node.
NodeId nodeFor(const command::Command& command) {
    const auto first = [](const command::NodeSelection& nodes) {
        return nodes.set.empty() ? NodeId() : nodes.set[0].node;
    };
    return std::visit(
        [&](const auto& each) {
            if constexpr (requires { each.nodes.set; }) return first(each.nodes);
            if constexpr (requires { each.messages.to; }) return first(each.messages.to);
            if constexpr (requires { each.from.set; }) return first(each.from);
            return NodeId();
        },
        command);
}

/// Returns the hint for a command that one button of a site issues, or nullopt for any other command.
std::optional<TaskHintContent> siteHintFor(const command::Command& command, const Sites& sites) {
    QString button;
    command::NodeSelection target;
    if (const auto* kill = std::get_if<command::Kill>(&command)) {
        button = views::TopologyControls::tr("Fail site");
        target = kill->nodes;
    } else if (const auto* restart = std::get_if<command::Restart>(&command)) {
        button = views::TopologyControls::tr("Restart site");
        target = restart->nodes;
    } else if (const auto* cut = std::get_if<command::SetFault>(&command); cut && cut->fault.kind == FaultKind::Cut) {
        button =
            cut->fault.on ? views::TopologyControls::tr("Cut off site") : views::TopologyControls::tr("Reconnect site");
        target = cut->from;
    }

    NodeSet nodes;
    for (const command::NodeSelector& each : target.set)
        if (each.node) nodes.insert(each.node);
    const auto site = std::ranges::find(sites.list, nodes, &Site::nodes);
    if (nodes.empty() || site == sites.list.end()) return std::nullopt;

    return TaskHintContent{.node = nodes.nodes().front(),
                           .text = TaskHintOverlay::tr("Click %1, then %2").arg(model::siteName(*site), button),
                           .textWhenSelected = TaskHintOverlay::tr("Click %1").arg(button),
                           .site = sites.find(site->name),
                           .siteButton = button};
}

}  // namespace

TaskHintContent hintForTask(const std::vector<std::string>& task, const trace::Tables& tables, const Sites& sites) {
    TaskHintContent hint;
    for (const std::string& text : task) {
        const auto command = command::parse(text);
        if (!command) continue;
        if (const auto siteHint = siteHintFor(*command, sites); siteHint && !hint.node) return *siteHint;

        if (!hint.node) hint.node = nodeFor(*command);
        if (const auto* deliver = std::get_if<command::Deliver>(&*command);
            deliver && deliver->messages.kind && hint.text.isEmpty())
            hint.text = TaskHintOverlay::tr("Double-click its %1").arg(views::messageName(*deliver->messages.kind));
        const QString button = nodeButtonFor(*command);
        if (hint.text.isEmpty() && !button.isEmpty()) {
            hint.text = TaskHintOverlay::tr("Click the node, then %1").arg(button);
            hint.textWhenSelected = TaskHintOverlay::tr("Click %1").arg(button);
        }
        const QString entry = menuItemFor(*command, tables);
        if (hint.text.isEmpty() && !entry.isEmpty()) {
            hint.text = TaskHintOverlay::tr("Click the node, then ··· > %1").arg(entry);
            hint.textWhenSelected = TaskHintOverlay::tr("Click ··· > %1").arg(entry);
        }
    }
    return hint;
}

TaskHintOverlay::TaskHintOverlay(views::TopologyCanvas& topologyView)
    : QWidget(&topologyView), m_topologyView(topologyView) {
    setObjectName(QStringLiteral("taskHint"));
    setAttribute(Qt::WA_TransparentForMouseEvents);
    setFocusPolicy(Qt::NoFocus);
    resize(topologyView.size());
    topologyView.installEventFilter(this);
    lower();  // The hint must not cover the buttons that it names.
    hide();
}

void TaskHintOverlay::setHint(const TaskHintContent& hint) {
    // The buttons of an earlier task's site have the same names as those that the new hint asks for.
    if (hint.site && hint.site != m_hint.site) m_topologyView.deselectSite();

    m_hint = hint;
    setVisible(hint.node && !hint.text.isEmpty());
    if (isHidden()) m_topologyView.setOverlayRect({});
    update();
}

bool TaskHintOverlay::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize) resize(m_topologyView.size());

    // Reposition the hint when the topology view repaints, because nodes move during partitions and client cards appear
    // and disappear.
    if (event->type() == QEvent::Paint && isVisible()) {
        const bool hasMoved =
            m_topologyView.nodePosition(m_hint.node) != m_paintedCenter || labelRect() != m_paintedLabelRect;
        if (hasMoved) update();
    }
    return QWidget::eventFilter(watched, event);
}

bool TaskHintOverlay::pointsAtSite() const {
    return m_hint.site && *m_hint.site < m_topologyView.nodeLayout().sites.size();
}

QRectF TaskHintOverlay::ringRect() const {
    if (pointsAtSite())
        return m_topologyView.camera().transform().mapRect(m_topologyView.nodeLayout().sites[*m_hint.site].titleBox);

    const qreal gap = ui::scaled(RingGap);
    return m_topologyView.nodeBounds(m_hint.node).adjusted(-gap, -gap, gap, gap);
}

QRectF TaskHintOverlay::labelAnchor() const {
    if (!pointsAtSite() || labelText() != m_hint.textWhenSelected) return ringRect();

    for (const QPushButton* button : m_topologyView.findChildren<QPushButton*>())
        if (button->isVisible() && button->text() == m_hint.siteButton) return button->geometry();
    return ringRect();
}

QString TaskHintOverlay::labelText() const {
    const std::vector<views::NodeItem>& nodes = m_topologyView.scene().nodes;
    const auto node = std::ranges::find(nodes, m_hint.node, &views::NodeItem::id);
    bool isSelected = node != nodes.end() && node->isSelected;
    if (pointsAtSite()) isSelected = m_topologyView.scene().sites[*m_hint.site].isHighlighted;
    return isSelected && !m_hint.textWhenSelected.isEmpty() ? m_hint.textWhenSelected : m_hint.text;
}

QRect TaskHintOverlay::labelRect() const {
    const int textWidth = QFontMetrics(ui::boldFont(ui::FontSize::Body)).horizontalAdvance(labelText());
    const QSize size(textWidth + 2 * ui::scaled(HintPadding), ui::scaled(HintHeight));
    return {m_topologyView.freeBoxNear(labelAnchor(), size).topLeft().toPoint(), size};
}

void TaskHintOverlay::paintEvent(QPaintEvent*) {
    QPainter p(this);
    p.setRenderHint(QPainter::Antialiasing);
    const Theme theme = ui::themeOf(palette());

    m_paintedCenter = m_topologyView.nodePosition(m_hint.node);
    m_paintedLabelRect = labelRect();
    m_topologyView.setOverlayRect(m_paintedLabelRect);

    p.setPen(QPen(theme.accent, 2.5));
    const QRectF ring = ringRect();
    const bool isCard = ring.width() > ring.height() + 1;
    const qreal radius = isCard ? 2 * ui::scaled(RingGap) : ring.height() / 2;
    p.drawRoundedRect(ring, radius, radius);

    ui::paintRoundedBox(p, m_paintedLabelRect, theme.accent, theme.accent);
    ui::drawText(p, ui::boldFont(ui::FontSize::Body), theme.textOnAccent, m_paintedLabelRect, Qt::AlignCenter,
                 labelText());
}

}  // namespace qs::tabs

#include "moc_task_hint_overlay.cpp"
