#include "app/gui/views/topology/site_map_editor.h"

#include <QApplication>
#include <QMenu>
#include <QMouseEvent>
#include <QSpinBox>
#include <algorithm>

#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/builders.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

constexpr double MicrosecondsPerMs = 1000;

/// A field for a time, whose value is in microseconds. The unit is part of the text, so that the user can also type
/// "1.5 s". A number without a unit is in milliseconds.
class RoundTripField : public QSpinBox {
public:
    using QSpinBox::QSpinBox;

protected:
    QString textFromValue(int timeUs) const override {
        return u"%1 ms"_s.arg(timeUs / MicrosecondsPerMs, 0, 'f', QLocale::FloatingPointShortest);
    }
    int valueFromText(const QString& text) const override { return microsecondsIn(text).value_or(value()); }

    /// No keystroke is rejected or removed, because the remaining ones would mean another time.
    QValidator::State validate(QString& text, int&) const override {
        return microsecondsIn(text) ? QValidator::Acceptable : QValidator::Intermediate;
    }
    void fixup(QString&) const override {}

private:
    /// Returns nullopt if the text is not a time within the field's range.
    std::optional<int> microsecondsIn(const QString& text) const {
        const std::string typed = text.simplified().toStdString();
        const VirtualTime max{maximum()};
        std::optional<VirtualTime> time = parseDuration(typed, max);
        if (!time) time = parseDuration(typed + "ms", max);
        if (!time) return std::nullopt;
        return static_cast<int>(time->us);
    }
};

}  // namespace

SiteMapEditor::SiteMapEditor(QWidget* parent) : SiteMap(parent) {
    setObjectName(u"siteMap"_s);
    setFocusPolicy(Qt::TabFocus);
    setMouseTracking(true);
    setToolTip(
        tr("Drag a node to another site, or click it to open its menu. With the keyboard, select a node with the arrow "
           "keys and press Enter."));

    for (std::size_t pair = 0; pair < m_roundTripFields.size(); ++pair)
        addRoundTripField(pair);
    ui::onEvent(this, QEvent::Resize, [this] { placeRoundTripFields(); });
    ui::onEvent(this, QEvent::LayoutRequest, [this] { placeRoundTripFields(); });
}

void SiteMapEditor::addRoundTripField(std::size_t pair) {
    auto* field = ui::named(new RoundTripField(this), u"roundTrip%1"_s.arg(pair));
    field->setRange(0, static_cast<int>(Sites::MaxRoundTrip.us));
    field->setSingleStep(static_cast<int>(VirtualTime::ofMs(10).us));
    field->setButtonSymbols(QAbstractSpinBox::NoButtons);
    field->setAlignment(Qt::AlignCenter);
    field->setKeyboardTracking(false);
    m_roundTripFields[pair] = field;

    connect(field, &QSpinBox::valueChanged, this,
            [this, pair](int timeUs) { emit roundTripRequested(pair, VirtualTime{timeUs}); });
}

void SiteMapEditor::placeRoundTripFields() {
    const std::vector<QPointF> centers = mapLayout().roundTripCenters;
    for (std::size_t pair = 0; pair < m_roundTripFields.size(); ++pair) {
        const bool isShown = pair < centers.size();
        m_roundTripFields[pair]->setVisible(isShown);
        if (!isShown) continue;

        QRect box({}, QSize(ui::scaled(82), ui::scaled(26)));
        box.moveCenter(centers[pair].toPoint());
        m_roundTripFields[pair]->setGeometry(box);
    }
}

void SiteMapEditor::setPlacement(const Placement& placement) {
    SiteMap::setPlacement(placement);
    setCurrentIndex(m_currentIndex);
    placeRoundTripFields();

    for (std::size_t second = 1; second < placement.sites.size(); ++second) {
        for (std::size_t first = 0; first < second; ++first) {
            const std::size_t pair = Sites::pairOf(first, second);
            QSpinBox& field = *m_roundTripFields[pair];
            field.setAccessibleName(tr("Round-trip time between %1 and %2")
                                        .arg(placement.sites[first].title, placement.sites[second].title));
            field.setToolTip(field.accessibleName());

            // Setting the same value would discard what the user is typing.
            const auto timeUs = static_cast<int>(placement.roundTrips[pair].us);
            const QSignalBlocker blocker(field);
            if (field.value() != timeUs) field.setValue(timeUs);
        }
    }
}

PlacedNode SiteMapEditor::currentNode() const {
    return placement().nodes.at(m_currentIndex);
}

void SiteMapEditor::setCurrentIndex(std::size_t index) {
    m_currentIndex = std::min(index, placement().nodes.size() - 1);
    update();
}

void SiteMapEditor::moveNode(PlacedNode node, std::size_t site) {
    emit moveRequested(node, site);

    node.site = site;
    const std::vector<PlacedNode>& nodes = placement().nodes;
    const auto moved = std::ranges::find(nodes, node);
    if (moved != nodes.end()) setCurrentIndex(static_cast<std::size_t>(moved - nodes.begin()));
}

void SiteMapEditor::showNodeMenu() {
    const PlacedNode node = currentNode();
    auto* menu = ui::named(new QMenu(this), u"placedNodeMenu"_s);
    menu->setAttribute(Qt::WA_DeleteOnClose);

    for (std::size_t site = 0; site < placement().sites.size(); ++site) {
        const QString text = tr("Move to %1").arg(placement().sites[site].title);
        QAction* action = menu->addAction(text, this, [this, node, site] { moveNode(node, site); });
        action->setObjectName(u"moveToSite%1"_s.arg(site));
        action->setEnabled(site != node.site);
    }

    emit menuAboutToShow(menu, node);
    menu->popup(mapToGlobal(mapLayout().nodes.at(m_currentIndex).bottomLeft().toPoint()));
}

void SiteMapEditor::mousePressEvent(QMouseEvent* event) {
    const std::optional<std::size_t> index = mapLayout().nodeAt(event->position());
    if (!index || event->button() != Qt::LeftButton) return;

    setCurrentIndex(*index);
    m_pressPosition = event->position();
}

void SiteMapEditor::mouseMoveEvent(QMouseEvent* event) {
    if (!m_pressPosition) {
        setCursor(mapLayout().nodeAt(event->position()) ? Qt::OpenHandCursor : Qt::ArrowCursor);
        return;
    }

    const bool hasMoved = (event->position() - *m_pressPosition).manhattanLength() >= QApplication::startDragDistance();
    if (!hasMoved && !m_dragPosition) return;

    m_dragPosition = event->position();
    update();
}

void SiteMapEditor::mouseReleaseEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton || !std::exchange(m_pressPosition, std::nullopt)) return;
    if (!std::exchange(m_dragPosition, std::nullopt)) return showNodeMenu();

    update();
    if (const std::optional<std::size_t> site = mapLayout().siteAt(event->position())) moveNode(currentNode(), *site);
}

void SiteMapEditor::contextMenuEvent(QContextMenuEvent* event) {
    if (m_pressPosition || placement().nodes.empty()) return;

    if (event->reason() == QContextMenuEvent::Mouse) {
        const std::optional<std::size_t> index = mapLayout().nodeAt(event->pos());
        if (!index) return;
        setCurrentIndex(*index);
    }
    showNodeMenu();
}

void SiteMapEditor::keyPressEvent(QKeyEvent* event) {
    // A round-trip field passes on the keys that it has handled, such as Enter.
    if (focusWidget() && focusWidget() != this) return event->ignore();

    const std::size_t count = placement().nodes.size();
    if (count == 0) return event->ignore();

    switch (event->key()) {
        case Qt::Key_Right:
        case Qt::Key_Down:
            return setCurrentIndex((m_currentIndex + 1) % count);
        case Qt::Key_Left:
        case Qt::Key_Up:
            return setCurrentIndex((m_currentIndex + count - 1) % count);
        case Qt::Key_Return:
        case Qt::Key_Enter:
        case Qt::Key_Space:
            return showNodeMenu();
        case Qt::Key_Delete:
            emit removeRequested(currentNode());
            return;
        default:
            SiteMap::keyPressEvent(event);
    }
}

void SiteMapEditor::paintEvent(QPaintEvent*) {
    QPainter p(this);
    p.setRenderHint(QPainter::Antialiasing);
    paintSites(p, tr("Drag a node here"));
    if (placement().nodes.empty()) return;

    SiteMapLayout layout = mapLayout();
    const QPen highlight(ui::themeOf(palette()).accent, 2);
    QRectF& current = layout.nodes.at(m_currentIndex);
    if (m_dragPosition) {
        current.moveCenter(*m_dragPosition);
        if (const std::optional<std::size_t> target = layout.siteAt(*m_dragPosition))
            ui::drawRoundedRect(p, highlight, Qt::NoBrush, layout.sites[*target], ui::scaled(8));
    }

    for (std::size_t i = 0; i < layout.nodes.size(); ++i)
        if (i != m_currentIndex) paintNode(p, placement().nodes[i], layout.nodes[i]);
    paintNode(p, currentNode(), current);
    if (hasFocus()) ui::drawRoundedRect(p, highlight, Qt::NoBrush, current.adjusted(-3, -3, 3, 3), ui::scaled(6));
}

}  // namespace qs::views

#include "moc_site_map_editor.cpp"
