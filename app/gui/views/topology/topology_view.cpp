#include "app/gui/views/topology/topology_view.h"

#include <QEvent>
#include <QPainter>
#include <algorithm>
#include <cmath>

#include "app/gui/ui/style/fonts.h"
#include "app/gui/views/topology/card_layout.h"
#include "app/gui/views/topology/compact_layout.h"
#include "app/gui/views/topology/paxos_layout.h"
#include "app/gui/views/topology/site_layout.h"

namespace qs::views {

namespace {

// A view that exceeds the base size scales the whole scene up.
constexpr QSizeF BaseSize(1004, 440);
constexpr QSizeF PaxosBaseSize(1004, 600);
constexpr QSizeF EnlargedBaseSize(850, 340);
constexpr QSizeF CompactBaseSize(610, 320);
constexpr qreal MinEnlargedScale = 1.5;
constexpr int AnimationMs = 300;

QSizeF minSceneSize(int nodeCount, bool hasRoles, bool hasSites) {
    if (hasRoles) return {760, 400};
    if (hasSites) return {840, 300};
    if (nodeCount <= 3) return {420, 250};
    if (nodeCount <= 6) return {560, 300};
    return {840, 330};
}

}  // namespace

TopologyView::TopologyView(Membership members, PaxosRules roles, QWidget* parent)
    : QWidget(parent), m_roles(roles), m_members(std::move(members)) {
    setAttribute(Qt::WA_OpaquePaintEvent);
    setAccessibleName(tr("Topology"));
    m_animation.setStartValue(0.0);
    m_animation.setEndValue(1.0);
    m_animation.setDuration(AnimationMs);
    m_animation.setEasingCurve(QEasingCurve::InOutCubic);
    connect(&m_animation, &QVariantAnimation::valueChanged, this, [this](const QVariant& done) {
        m_layout = interpolateLayouts(m_from, m_to, done.toReal());
        repaintAll();
    });
    TopologyView::relayout();
}

void TopologyView::setScene(TopologyScene scene, const Membership& members, bool animate) {
    m_scene = std::move(scene);
    updateLayout(members, animate);
    update();
}

void TopologyView::setCompact(bool hasClients) {
    m_isCompact = !hasRoles();
    m_hasClientLabels = hasClients;
    relayout();
}

void TopologyView::setTheme(const Theme& theme) {
    m_theme = theme;
    repaintAll();
}

void TopologyView::setCamera(const Camera& camera) {
    m_camera = camera;
    repaintAll();
}

bool TopologyView::isZoomed() const {
    return !qFuzzyCompare(m_camera.scale, m_fitScale) || m_camera.offset.manhattanLength() >= 1;
}

void TopologyView::setEnlarged(bool on) {
    if (std::exchange(m_isEnlarged, on) != on) relayout();
}

void TopologyView::reserveProcessLabels() {
    if (!std::exchange(m_hasProcessLabels, true)) relayout();
}

void TopologyView::relayout() {
    constexpr qreal Steps = 20;  // quantize the scale so that a small resize does not rescale the scene
    const auto scaleToFit = [area = QSizeF(contentsRect().size())](QSizeF scene) {
        return std::floor(std::min(area.width() / scene.width(), area.height() / scene.height()) * Steps) / Steps;
    };
    const QSizeF minSize = minSceneSize(m_members.allMembers().size(), hasRoles(), !m_sites.empty());
    const QSizeF baseSize = hasRoles() ? PaxosBaseSize : BaseSize;
    const qreal wanted = m_isEnlarged ? std::max(MinEnlargedScale, scaleToFit(EnlargedBaseSize))
                                      : std::max(ui::fontScale(), scaleToFit(baseSize));
    // A scene that does not fit shrinks, but not below the default font size.
    const qreal fit = m_isCompact ? std::max(1.0, scaleToFit(CompactBaseSize) / ui::fontScale())
                                  : std::clamp(scaleToFit(minSize), 1.0, wanted) / ui::fontScale();
    m_camera = {m_camera.scale * fit / m_fitScale, m_camera.offset};
    m_fitScale = fit;
    placeNodes(false);
}

void TopologyView::updateLayout(const Membership& members, bool animate) {
    std::vector<NodeSet> sides;
    sides.reserve(m_scene.sides.size());
    for (const PartitionSideItem& side : m_scene.sides)
        sides.push_back(side.nodes);
    std::vector<NodeSet> sites;
    std::ranges::transform(m_scene.sites, std::back_inserter(sites), &SiteItem::nodes);
    if (sides == m_sides && sites == m_sites && members == m_members) return;

    const bool changesMinSize = sites.empty() != m_sites.empty();
    m_members = members;
    m_sides = std::move(sides);
    m_sites = std::move(sites);
    if (changesMinSize) return relayout();

    placeNodes(animate && std::ranges::any_of(m_cache.scene().nodes, &NodeItem::alive));
}

/// Lays out the nodes for the current size and partition. If `animate` is true, they move smoothly to their new
/// positions.
void TopologyView::placeNodes(bool animate) {
    m_animation.stop();
    const qreal labelHeight = m_hasClientLabels ? QFontMetricsF(ui::uiFont(ui::FontSize::Small)).height() : 0;
    if (hasRoles()) {
        m_to = computePaxosLayout(m_roles, sceneSize(), ui::fontScale());
    } else if (m_isCompact) {
        m_to = computeCompactLayout(m_members, m_sides, sceneSize(), labelHeight, ui::fontScale());
    } else if (!m_sites.empty()) {
        m_to = computeSiteLayout(m_sites, m_sides, sceneSize(), ui::fontScale());
    } else {
        m_to = computeCardLayout(m_members, m_sides, sceneSize(), ui::fontScale(), m_hasProcessLabels);
    }
    m_from = animate ? m_layout : m_to;
    m_layout = animate ? interpolateLayouts(m_from, m_to, 0) : m_to;
    m_cards.reset();
    repaintAll();
    if (animate) m_animation.start();
}

void TopologyView::repaintAll() {
    m_cache.invalidate();
    update();
}

void TopologyView::resizeEvent(QResizeEvent*) {
    relayout();
}

void TopologyView::changeEvent(QEvent* event) {
    if (event->type() == QEvent::FontChange) relayout();
    if (event->type() == QEvent::PaletteChange) repaintAll();
    QWidget::changeEvent(event);
}

void TopologyView::paintEvent(QPaintEvent*) {
    QPainter p(this);
    m_cache.paint(p, m_scene, m_cards, m_layout, m_camera, theme(), *this);
}

}  // namespace qs::views

#include "moc_topology_view.cpp"
