#include "app/gui/views/topology/topology_controls.h"

#include <QPushButton>
#include <algorithm>

#include "app/gui/ui/style/flat_style.h"
#include "app/gui/ui/widgets/builders.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

// The following lengths are in scene coordinates.
constexpr qreal StageButtonHeight = 20;
constexpr qreal StageButtonPadding = 8;
constexpr qreal StageButtonMargin = 3;

/// After Crash, Restart appears in the same place. The second click of a double-click must not undo the fault.
class SingleClickButton : public QPushButton {
public:
    using QPushButton::QPushButton;

protected:
    void mouseDoubleClickEvent(QMouseEvent*) override {}
};

}  // namespace

TopologyControls::TopologyControls(TopologyView& view, const TopologyCommands& commands, model::CommandSink& sink)
    : m_view(view),
      m_commands(commands),
      m_sink(sink),
      m_action(addButton({}, {})),
      m_menu(addButton(u"itemMenu"_s, u"···"_s)),
      m_resetZoom(addButton(u"resetZoom"_s, tr("Reset zoom"))) {
    connect(m_action, &QPushButton::clicked, this, [this] {
        if (const std::optional<MainAction> action = m_commands.mainActionOf(m_item)) m_sink.submit(action->command);
    });
    connect(m_menu, &QPushButton::clicked, this,
            [this] { emit menuRequested(StageItem(m_item), m_menu->mapToGlobal(m_menu->rect().bottomLeft())); });
    connect(m_resetZoom, &QPushButton::clicked, &view, [&view] { view.setZoom({}); });
}

QPushButton* TopologyControls::addButton(const QString& name, const QString& text) {
    auto* button = ui::named(new SingleClickButton(text, &m_view), name);
    button->setFocusPolicy(Qt::TabFocus);  // After a click, the arrow keys still belong to the view.
    button->hide();
    return button;
}

void TopologyControls::showFor(const StageItem& item) {
    // The buttons grow with the cards, but remain easy to hit on small ones.
    const qreal scale = std::max(1.0, m_view.camera().scale);
    const QFont font = stageFont(qRound(StageTextSize * scale));
    const auto sizeOf = [&](QPushButton* button) {
        button->setFont(font);
        const qreal textWidth = QFontMetricsF(font).horizontalAdvance(button->text());
        return QSizeF(textWidth + 2 * StageButtonPadding * scale, StageButtonHeight * scale);
    };
    place(m_resetZoom, {QPointF(8, 8), sizeOf(m_resetZoom)}, m_view.isZoomed());

    const std::optional<MainAction> action = m_commands.mainActionOf(item);
    if (action) {
        const QString reason = m_sink.disabledReason(action->command);
        m_action->setObjectName(action->objectName);
        m_action->setText(action->text);
        m_action->setAccessibleName(tr("%1 (%2)").arg(action->text, m_commands.titleOf(item)));
        ui::setAvailability(*m_action, reason);
    }

    const bool hasMenu = !std::holds_alternative<PartitionGap>(item);
    const QSizeF actionSize = action ? sizeOf(m_action) : QSizeF(0, 0);
    const QSizeF menuSize = sizeOf(m_menu);
    const qreal menuSpace = hasMenu ? menuSize.width() : 0;
    m_box = boxFor(item, {actionSize.width() + menuSpace, menuSize.height()});
    m_item = m_box.isNull() ? StageItem() : item;

    m_menu->setAccessibleName(tr("More actions (%1)").arg(m_commands.titleOf(m_item)));
    m_action->setProperty(ui::JoinedEdgesProperty, QVariant::fromValue(hasMenu ? Qt::RightEdge : Qt::Edges()));
    m_menu->setProperty(ui::JoinedEdgesProperty, QVariant::fromValue(action ? Qt::LeftEdge : Qt::Edges()));
    place(m_action, {m_box.topLeft(), actionSize}, action && !m_box.isNull());
    place(m_menu, {m_box.topRight() - QPointF(menuSize.width(), 0), menuSize}, hasMenu && !m_box.isNull());
}

bool TopologyControls::isVisible() const {
    return !m_box.isNull() || m_resetZoom->isVisible();
}

QRectF TopologyControls::boxFor(const StageItem& item, QSizeF size) const {
    const TopologyLayout& layout = m_view.currentLayout();
    const TopologyScene& scene = m_view.scene();
    const Camera camera = m_view.camera();
    const auto atRightOf = [&](const QRectF& row) {
        const QPointF end = camera.toView(QPointF(row.right() - StageButtonMargin, row.center().y()));
        return boxAround(end - QPointF(size.width() / 2, 0), size);
    };

    QRectF out;
    if (const auto* node = std::get_if<NodeId>(&item); node && layout.nodes.contains(*node)) {
        const QRectF& card = layout.card(*node);
        out = atRightOf({card.topLeft(), QSizeF(card.width(), CardHeaderHeight)});
        if (layout.detail != CardDetail::Full) {
            // The number and the value of a small card must stay visible, and so must its chips.
            const QRectF& chips = layout.nodes.at(*node).chips;
            const bool areChipsAbove = !chips.isEmpty() && chips.top() < card.top();
            out.moveTop(areChipsAbove ? camera.toView(card).bottom() : camera.toView(card).top() - out.height());
        }
    } else if (const auto* link = std::get_if<DirectedLink>(&item); link && scene.hasLink(*link)) {
        out = boxAround(camera.toView(linkAnchor(layout, std::minmax(link->first, link->second))), size);
    } else if (const auto* site = std::get_if<SiteIndex>(&item); site && site->value < scene.sites.size()) {
        out = atRightOf(titleRowOf(layout.regions[site->value]).adjusted(0, 0, -4, 0));
    } else if (const auto* gap = std::get_if<PartitionGap>(&item); gap && scene.grouping() == Grouping::Partition) {
        if (gap->leftSide + 1 < layout.regions.size())
            out = boxAround(camera.toView(boxOf(layout, *gap).center()), size);
    }

    if (!out.intersects(m_view.rect())) return {};
    out.moveTop(std::max(0.0, out.top()));
    return out;
}

void TopologyControls::place(QPushButton* button, const QRectF& box, bool isVisible) {
    if (isVisible) button->setGeometry({box.topLeft().toPoint(), box.bottomRight().toPoint() - QPoint(1, 1)});
    if (!isVisible && button->hasFocus()) m_view.setFocus();
    button->setVisible(isVisible);
}

}  // namespace qs::views

#include "moc_topology_controls.cpp"
