#include "app/gui/tabs/learn/task_hint_overlay.h"

#include <QCoreApplication>
#include <QEvent>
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

namespace qs::tabs {

using views::TopologyCommands;

namespace {

constexpr int RingGap = 4;  ///< Space between a node and its highlight ring.
constexpr int HintHeight = 24;
constexpr int HintPadding = 10;

/// Returns the text of the node's button that issues the command, or an empty string if there is none.
QString nodeButtonFor(const command::Command& command) {
    if (std::holds_alternative<command::Kill>(command)) return TopologyCommands::tr("Crash");
    if (std::holds_alternative<command::Restart>(command)) return TopologyCommands::tr("Restart");
    return {};
}

/// Returns the text of the node's context menu item that issues the command, or an empty string if there is none.
QString menuItemFor(const command::Command& command, const trace::Tables& tables) {
    if (command::injects(command, FaultKind::Cut)) return QCoreApplication::translate("TopologyCanvas", "Isolate");
    if (command::clears(command, FaultKind::Cut)) return QCoreApplication::translate("TopologyCanvas", "Reconnect");
    if (command::injects(command, FaultKind::Frozen)) return QCoreApplication::translate("TopologyCanvas", "Freeze");
    if (command::clears(command, FaultKind::Frozen)) return QCoreApplication::translate("TopologyCanvas", "Thaw");
    if (std::holds_alternative<command::RemoveServer>(command)) return TopologyCommands::tr("Remove from ensemble");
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

QString buttonHint(const QString& button) {
    return TaskHintOverlay::tr("Click %1").arg(button);
}

QString menuHint(const QString& item) {
    return TaskHintOverlay::tr("Click ··· > %1").arg(item);
}

/// Returns the hint for a command that applies to one whole site, or nullopt for any other command.
std::optional<TaskHintContent> siteHintFor(const command::Command& command, const Sites& sites) {
    QString text;
    command::NodeSelection target;
    if (const auto* kill = std::get_if<command::Kill>(&command)) {
        text = buttonHint(TopologyCommands::tr("Fail site"));
        target = kill->nodes;
    } else if (const auto* restart = std::get_if<command::Restart>(&command)) {
        text = buttonHint(TopologyCommands::tr("Restart site"));
        target = restart->nodes;
    } else if (const auto* cut = std::get_if<command::SetFault>(&command); cut && cut->fault.kind == FaultKind::Cut) {
        text = menuHint(cut->fault.on ? TopologyCommands::tr("Cut off site") : TopologyCommands::tr("Reconnect site"));
        target = cut->from;
    }

    NodeSet nodes;
    for (const command::NodeSelector& each : target.set)
        if (each.node) nodes.insert(each.node);
    const auto site = std::ranges::find(sites.list, nodes, &Site::nodes);
    if (nodes.empty() || site == sites.list.end()) return std::nullopt;

    return TaskHintContent{views::SiteIndex{static_cast<std::size_t>(site - sites.list.begin())}, text};
}

QString nodeHintFor(const command::Command& command, const trace::Tables& tables) {
    if (const auto* deliver = std::get_if<command::Deliver>(&command); deliver && deliver->messages.kind)
        return TaskHintOverlay::tr("Double-click its %1").arg(views::messageName(*deliver->messages.kind));
    if (const QString button = nodeButtonFor(command); !button.isEmpty()) return buttonHint(button);

    const QString item = menuItemFor(command, tables);
    return item.isEmpty() ? QString() : menuHint(item);
}

}  // namespace

TaskHintContent hintForTask(const std::vector<std::string>& task, const trace::Tables& tables, const Sites& sites) {
    NodeId node;
    QString hint;
    for (const std::string& text : task) {
        const auto command = command::parse(text);
        if (!command) continue;
        if (const auto siteHint = siteHintFor(*command, sites); siteHint && !node) return *siteHint;

        if (!node) node = nodeFor(*command);
        if (hint.isEmpty()) hint = nodeHintFor(*command, tables);
    }
    return node && !hint.isEmpty() ? TaskHintContent{node, hint} : TaskHintContent();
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
    m_hint = hint;
    m_topologyView.suggestItem(hint.target);
    setVisible(!hint.text.isEmpty());
    if (isHidden()) m_topologyView.setOverlayRect({});
    update();
}

bool TaskHintOverlay::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize) resize(m_topologyView.size());
    // The cards glide when a partition forms or heals.
    if (event->type() == QEvent::Paint && isVisible() && ringRect() != m_paintedRing) update();
    return QWidget::eventFilter(watched, event);
}

QRectF TaskHintOverlay::ringRect() const {
    const views::TopologyLayout& layout = m_topologyView.currentLayout();
    if (const auto* node = std::get_if<NodeId>(&m_hint.target); node && layout.nodes.contains(*node))
        return views::inflated(m_topologyView.nodeBounds(*node), RingGap);

    const auto* site = std::get_if<views::SiteIndex>(&m_hint.target);
    if (!site || site->value >= m_topologyView.scene().sites.size()) return {};
    return m_topologyView.camera().toView(views::titleRowOf(layout.regions[site->value]));
}

/// The label of a card is at the end of the slot for its chips, where it covers no other card. Without chips, it is on
/// the right.
QRect TaskHintOverlay::labelRect() const {
    const QRect ring = ringRect().toAlignedRect();
    const int textWidth = QFontMetrics(ui::boldFont(ui::FontSize::Table)).horizontalAdvance(m_hint.text);
    QRect out(0, 0, textWidth + 2 * ui::scaled(HintPadding), ui::scaled(HintHeight));
    out.moveTopRight(ring.bottomRight());

    if (const auto* node = std::get_if<NodeId>(&m_hint.target)) {
        const views::NodePlace& place = m_topologyView.currentLayout().nodes.at(*node);
        if (place.chips.isEmpty()) {
            out.moveTopLeft(ring.topRight());
        } else {
            out.moveRight(qRound(m_topologyView.camera().toView(place.chips).right()));
            if (place.chips.top() < place.card.top()) out.moveBottom(ring.top());
        }
    }

    out.moveLeft(std::clamp(out.left(), 0, std::max(0, width() - out.width())));
    out.moveTop(std::clamp(out.top(), 0, std::max(0, height() - out.height())));
    return out;
}

void TaskHintOverlay::paintEvent(QPaintEvent*) {
    m_paintedRing = ringRect();
    if (m_paintedRing.isNull()) return;

    const QRect label = labelRect();
    m_topologyView.setOverlayRect(label);

    QPainter p(this);
    p.setRenderHint(QPainter::Antialiasing);
    const Theme theme = ui::themeOf(palette());
    ui::drawRoundedRect(p, QPen(theme.accent, 2.5), Qt::NoBrush, m_paintedRing, 10);
    ui::paintRoundedBox(p, label, theme.accent, theme.accent);
    ui::drawText(p, ui::boldFont(ui::FontSize::Table), theme.textOnAccent, label, Qt::AlignCenter, m_hint.text);
}

}  // namespace qs::tabs

#include "moc_task_hint_overlay.cpp"
