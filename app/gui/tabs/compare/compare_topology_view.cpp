#include "app/gui/tabs/compare/compare_topology_view.h"

#include <QContextMenuEvent>
#include <QFocusEvent>
#include <QMenu>
#include <algorithm>
#include <chrono>

#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/ui/style/value_mark.h"
#include "app/gui/ui/widgets/tooltip_refresh.h"
#include "app/gui/views/topology/label_placement.h"
#include "app/model/store/command_sink.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

constexpr int SampleFrameMs = 25;
constexpr int ValueHeight = 26;
constexpr int MinValueWidth = 150;  ///< Keeps the label's width stable as the register value changes.
constexpr int ValueMargin = 12;     ///< Space around the text of a value label, and below the label.
constexpr VirtualTime AddedLinkDelay = VirtualTime::ofMs(100);  ///< The delay offered in a link's context menu.

}  // namespace

CompareTopologyView::CompareTopologyView(QWidget* parent) : TopologyView(parent) {
    setObjectName(u"comparedPicture"_s);
    setFocusPolicy(Qt::TabFocus);
    setAccessibleName(tr("Nodes"));

    // A strip at the bottom has the values and the status.
    ui::followFont(this, [this] { setContentsMargins(0, 0, 0, ui::scaled(ValueHeight + ValueMargin / 2)); });
    reserve({.hasChips = false, .hasFootnote = false});

    m_frameTimer.setObjectName(u"sampleTimer"_s);
    m_frameTimer.setInterval(SampleFrameMs);
    connect(&m_frameTimer, &QTimer::timeout, this, [this] {
        m_sample.advance(std::chrono::milliseconds(m_frameClock.restart()));
        updateSample();
    });
    ui::onToolTip(this, [this](QPoint position) { return toolTipAt(position); });
}

void CompareTopologyView::showSystem(const SystemState& system, bool animate) {
    m_faultActions = system.faultActions;
    m_animates = animate;
    showScene(system);

    m_sample.offer(system.sample);
    updateSample();
}

void CompareTopologyView::showScene(const SystemState& system) {
    const std::optional<model::ConnectivitySummary>& reach = system.connectivity;
    const QString status = reach ? tr("%1. %2").arg(reach->title, reach->quorumSummary) : system.statusText;
    if (system.scene == m_scene && status == m_status && system.lastReadValues == m_values) return;

    m_status = status;
    m_values = system.lastReadValues;
    setScene(system.scene, m_animates);
    setAccessibleDescription(accessibleText());
    ui::refreshToolTip(*this);
}

void CompareTopologyView::setSpeed(const SpeedSettings& speed) {
    m_sample.setSpeed(speed);
    updateSample();
}

void CompareTopologyView::stopSample() {
    m_sample.stop();
    updateSample();
}

void CompareTopologyView::updateSample() {
    const std::vector<SampleLayer::Label> before = m_sample.labels();
    m_sample.place(currentLayout(), m_animates);

    const auto haveSameLook = [](const SampleLayer::Label& a, const SampleLayer::Label& b) {
        return a.sentSeq == b.sentSeq && a.box == b.box;
    };
    if (!std::ranges::equal(before, m_sample.labels(), haveSameLook)) {
        for (const auto* labels : {&before, &m_sample.labels()})
            for (const SampleLayer::Label& label : *labels)
                update(camera().toView(views::inflated(label.box, views::PillGap)).toAlignedRect());
    }

    if (!m_sample.isPlaying()) return m_frameTimer.stop();
    if (m_frameTimer.isActive()) return;

    m_frameClock.start();
    m_frameTimer.start();
}

QString CompareTopologyView::accessibleText() const {
    const QStringList out = toStringList(m_scene.sides, &views::RegionItem::title);
    return out.isEmpty() ? m_status : out.join(u'\n');
}

/// Without a partition, the label is at the right end, and the status takes the rest of the strip. Sides that share one
/// ring also share the strip equally.
QRectF CompareTopologyView::valueArea(std::size_t side) const {
    const QRectF strip(0, contentsRect().bottom() + ValueMargin / 4.0, width(), ui::scaled(ValueHeight));
    if (m_scene.sides.empty())
        return strip.adjusted(strip.width() - ui::scaled(MinValueWidth + 2 * ValueMargin), 0, 0, 0);

    if (!m_scene.regions().empty())
        return {regionBounds(side).left(), strip.top(), regionBounds(side).width(), strip.height()};
    const qreal share = strip.width() / static_cast<qreal>(m_scene.sides.size());
    return {share * static_cast<qreal>(side), strip.top(), share, strip.height()};
}

QString CompareTopologyView::toolTipAt(QPoint position) const {
    const QPointF point = camera().toScene(position);
    if (views::nodeAt(currentLayout(), point) || views::linkAt(m_scene, currentLayout(), point))
        return tr("Right-click to inject a fault into both systems.");

    for (std::size_t side = 0; side < m_values.size(); ++side)
        if (m_values[side] && valueArea(side).contains(position))
            return valueText(side) + u"\n\n"_s +
                   tr("The value of this key as last read by a client on this side. Writes are numbered, so a higher "
                      "number means a later write.");
    return {};
}

QString CompareTopologyView::valueText(std::size_t side) const {
    const std::optional<QStringList>& values = m_values[side];
    if (values && !values->isEmpty()) return tr("last read %1").arg(values->join(u" | "_s));
    const bool isRefused = !m_scene.sides.empty() && m_scene.sides[side].status == model::SideStatus::NoQuorum;
    return isRefused ? tr("refused") : tr("no response");
}

/// Paints the register value read on one partition side. Equal values get the same marker, which shows at a glance
/// whether the sides agree.
void CompareTopologyView::paintValue(QPainter& p, std::size_t side, const Theme& theme) const {
    if (!m_values[side]) return;

    const qreal labelHeight = ui::scaled(ValueHeight);
    const QPointF middle = valueArea(side).center();
    const QFont font = ui::boldFont(ui::FontSize::Body);
    ui::PaxosValueLabel line(theme);
    if (m_values[side]->isEmpty()) {
        line.add(valueText(side), font, theme.statusError).paintCentered(p, middle);
        return;
    }

    const auto same = std::ranges::find(m_values, m_values[side]);
    const auto number = static_cast<int>(same - m_values.begin());
    line.add(ui::IndexedPaxosValue{{}, number}, font).add(valueText(side), font, ui::valueColor(number, theme));

    const qreal minWidth = std::min<qreal>(ui::scaled(MinValueWidth), valueArea(side).width() - 2 * ValueMargin);
    const qreal labelWidth = std::max(line.width() + ui::scaled(ValueMargin), minWidth);
    ui::drawRoundedRect(p, QPen(ui::valueColor(number, theme), 1.5), theme.surface,
                        QRectF(middle - QPointF(labelWidth, labelHeight) / 2, QSizeF(labelWidth, labelHeight)), 6);
    line.paintCentered(p, middle);
}

void CompareTopologyView::paintEvent(QPaintEvent* event) {
    TopologyView::paintEvent(event);

    QPainter p(this);
    p.setRenderHint(QPainter::Antialiasing);
    const Theme theme = TopologyView::theme();

    p.setTransform(camera().transform());
    m_sample.paint(p, currentLayout(), theme);
    p.resetTransform();

    if (hasFocus() && m_showsFocusRing) {
        ui::drawRoundedRect(p, QPen(theme.accent, 2), Qt::NoBrush, QRectF(rect()).adjusted(1, 1, -1, -1), 6);
    }

    // A frame of the sample leaves the strip as it is.
    if (event->rect().bottom() < contentsRect().bottom()) return;

    for (std::size_t side = 0; side < m_values.size(); ++side)
        paintValue(p, side, theme);
    if (!m_scene.sides.empty()) return;

    const QRectF status(ValueMargin, contentsRect().bottom(), valueArea(0).left() - ValueMargin,
                        ui::scaled(ValueHeight));
    ui::drawText(p, ui::uiFont(ui::FontSize::Small), theme.mutedText, status,
                 Qt::AlignVCenter | Qt::TextWordWrap | Qt::TextDontClip, m_status);
}

void CompareTopologyView::addFaultAction(QMenu& menu, const views::FaultMenuItem& item) {
    const QString command = model::commandText(item.command);
    QAction* action =
        menu.addAction(ui::lineIcon(item.icon), item.text, this, [this, command] { emit faultRequested(command); });
    action->setToolTip(command);
    action->setEnabled(item.isEnabled);
}

void CompareTopologyView::fillMenu(QMenu& menu, NodeId node) {
    for (const views::FaultMenuItem& item : m_faultActions.at(node))
        addFaultAction(menu, item);
}

void CompareTopologyView::fillMenu(QMenu& menu, views::DirectedLink link) {
    const command::NodeSelection one = command::selectNode(link.first);
    const command::NodeSelection other = command::selectNode(link.second);
    const auto item = std::ranges::find(m_scene.links, link, &views::LinkItem::ends);
    const bool isCut = item != m_scene.links.end() && item->isCut();
    const bool isDelayed = item != m_scene.links.end() && item->hasNonCutFault();

    if (isCut) {
        addFaultAction(menu, {ui::Icon::Heal, tr("Heal"), command::clear(FaultKind::Cut, one, other, true)});
    } else {
        addFaultAction(menu, {ui::Icon::Partition, tr("Cut"), command::inject(FaultKind::Cut, one, other, true)});
    }

    addFaultAction(menu,
                   {ui::Icon::Slow, isDelayed ? tr("Remove delay") : tr("Delay by 100 ms each way"),
                    command::inject(FaultKind::Delay, one, other, true).withAmount(isDelayed ? 0 : AddedLinkDelay.us)});
}

/// Opens the context menu for the node or link under the mouse pointer. A menu opened from the keyboard has one submenu
/// per node instead.
void CompareTopologyView::contextMenuEvent(QContextMenuEvent* event) {
    const bool byKey = event->reason() == QContextMenuEvent::Keyboard;
    const QPointF point = camera().toScene(event->pos());
    const auto node = views::nodeAt(currentLayout(), point);
    const auto link = views::linkAt(m_scene, currentLayout(), point);
    if (m_faultActions.empty() || (!byKey && !node && !link)) return event->ignore();

    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setToolTipsVisible(true);

    if (byKey) {
        for (const views::NodeItem& each : m_scene.nodes)
            fillMenu(*menu->addMenu(tr("Node &%1").arg(each.name)), each.id);
    } else if (node) {
        views::addMenuTitle(*menu, tr("Node %1 (both systems)").arg(toQString(*node)));
        fillMenu(*menu, *node);
    } else {
        views::addMenuTitle(*menu,
                            tr("Link %1 ↔ %2 (both systems)").arg(toQString(link->first), toQString(link->second)));
        fillMenu(*menu, *link);
    }

    menu->popup(byKey ? mapToGlobal(rect().center()) : event->globalPos());
}

void CompareTopologyView::focusInEvent(QFocusEvent* event) {
    m_showsFocusRing = event->reason() == Qt::TabFocusReason || event->reason() == Qt::BacktabFocusReason;
    QWidget::focusInEvent(event);
}

}  // namespace qs::tabs

#include "moc_compare_topology_view.cpp"
