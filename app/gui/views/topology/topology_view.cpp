#include "app/gui/views/topology/topology_view.h"

#include <QEvent>
#include <QPainter>
#include <algorithm>

#include "app/gui/ui/style/fonts.h"

namespace qs::views {

namespace {

constexpr qreal ProjectorScale = 1.5;  ///< Makes the smallest text 18 pixels high.
constexpr int GlideMs = 300;

}  // namespace

TopologyView::TopologyView(QWidget* parent) : QWidget(parent) {
    setAttribute(Qt::WA_OpaquePaintEvent);
    setAccessibleName(tr("Topology"));

    m_animation.setStartValue(0.0);
    m_animation.setEndValue(1.0);
    m_animation.setDuration(GlideMs);
    m_animation.setEasingCurve(QEasingCurve::InOutCubic);
    connect(&m_animation, &QVariantAnimation::valueChanged, this, [this](const QVariant& done) {
        m_layout = done.toReal() < 1 ? interpolateLayouts(m_from, m_to, done.toReal()) : m_to;
        repaintAll();
    });
}

void TopologyView::setScene(TopologyScene scene, bool animate) {
    m_scene = std::move(scene);
    updateLayout(animate);
    update();
}

void TopologyView::reserve(Reservations reservations) {
    m_reservations = reservations;
    updateLayout(false);
}

void TopologyView::setTheme(const Theme& theme) {
    m_theme = theme;
    repaintAll();
}

void TopologyView::setEnlarged(bool on) {
    m_isEnlarged = on;
    updateLayout(false);
}

void TopologyView::setZoom(const Camera& zoom) {
    m_zoom = zoom;
    repaintAll();
}

bool TopologyView::isZoomed() const {
    return !qFuzzyCompare(m_zoom.scale, 1) || m_zoom.offset.manhattanLength() >= 1;
}

void TopologyView::updateLayout(bool animate) {
    LayoutRequest request{.size = contentsRect().size(),
                          .grouping = m_scene.grouping(),
                          .groups = m_scene.groups(),
                          .baseScale = std::max(ui::fontScale(), m_isEnlarged ? ProjectorScale : 1),
                          .hasChips = m_reservations.hasChips,
                          .hasFootnote = m_reservations.hasFootnote};
    if (request == m_request) return;

    m_animation.stop();
    m_request = std::move(request);
    m_to = computeLayout(m_request);

    const bool glides = animate && std::ranges::any_of(m_cache.scene().nodes, &NodeItem::alive);
    m_from = m_layout;
    m_layout = glides ? interpolateLayouts(m_from, m_to, 0) : m_to;
    repaintAll();
    if (glides) m_animation.start();
}

void TopologyView::repaintAll() {
    m_cache.invalidate();
    update();
}

void TopologyView::resizeEvent(QResizeEvent*) {
    updateLayout(false);
    repaintAll();
}

void TopologyView::changeEvent(QEvent* event) {
    if (event->type() == QEvent::FontChange) updateLayout(false);
    if (event->type() == QEvent::PaletteChange) repaintAll();
    QWidget::changeEvent(event);
}

void TopologyView::paintEvent(QPaintEvent*) {
    QPainter p(this);
    m_cache.paint(p, m_scene, m_layout, camera(), theme(), *this);
}

}  // namespace qs::views

#include "moc_topology_view.cpp"
