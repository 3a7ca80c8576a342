#include "app/workspaces/compare/site_map_editor.h"

#include <QApplication>
#include <QMenu>
#include <QMouseEvent>
#include <QRegularExpression>
#include <QSpinBox>
#include <algorithm>

#include "app/ui/style/event_watcher.h"
#include "app/ui/style/fonts.h"
#include "app/ui/style/painting.h"
#include "app/ui/style/theme.h"
#include "app/ui/widgets/builders.h"

namespace qs::workspaces {

using namespace Qt::StringLiterals;

namespace {

/// A field for a time in milliseconds. The unit is part of the text, so that the user can also type "1.5 s".
class RoundTripField : public QSpinBox {
public:
    using QSpinBox::QSpinBox;

protected:
    QString textFromValue(int timeMs) const override { return u"%1 ms"_s.arg(timeMs); }
    int valueFromText(const QString& text) const override { return millisecondsIn(text).value_or(value()); }

    /// No keystroke is rejected or removed, because the remaining ones would mean another time.
    QValidator::State validate(QString& text, int&) const override {
        return millisecondsIn(text) ? QValidator::Acceptable : QValidator::Intermediate;
    }
    void fixup(QString&) const override {}

private:
    /// Returns nullopt if the text is not a time within the field's range.
    std::optional<int> millisecondsIn(const QString& text) const {
        static const QRegularExpression pattern(uR"(^(\d+(?:\.\d+)?) *(ms|s)?$)"_s);
        const QRegularExpressionMatch match = pattern.match(text.trimmed());
        if (!match.hasMatch()) return std::nullopt;

        const double timeMs = match.captured(1).toDouble() * (match.captured(2) == u"s" ? 1000 : 1);
        if (timeMs < minimum() || timeMs > maximum()) return std::nullopt;
        return qRound(timeMs);
    }
};

}  // namespace

SiteMapEditor::SiteMapEditor(QWidget* parent) : SiteMap(parent) {
    setObjectName(u"siteMap"_s);
    setFocusPolicy(Qt::TabFocus);
    setMouseTracking(true);
    setToolTip(
        tr("Drag a server to another site, or click it to move it, remove it or make it the leader. With the "
           "keyboard, select a server with the arrow keys and press Enter."));

    addRoundTripField(0, 1);
    addRoundTripField(0, 2);
    addRoundTripField(1, 2);
    ui::onEvent(this, QEvent::Resize, [this] { placeRoundTripFields(); });
    ui::onEvent(this, QEvent::LayoutRequest, [this] { placeRoundTripFields(); });
}

void SiteMapEditor::addRoundTripField(std::size_t first, std::size_t second) {
    const std::size_t pair = Sites::pairOf(first, second);
    auto* field = ui::named(new RoundTripField(this), u"roundTrip%1"_s.arg(pair));
    field->setRange(1, static_cast<int>(Sites::MaxRoundTrip.ms()));
    field->setSingleStep(10);
    field->setButtonSymbols(QAbstractSpinBox::NoButtons);
    field->setAlignment(Qt::AlignCenter);
    field->setKeyboardTracking(false);
    field->setAccessibleName(tr("Round-trip time between %1 and %2").arg(siteTitle(first), siteTitle(second)));
    field->setToolTip(field->accessibleName());
    m_roundTripFields[pair] = field;

    connect(field, &QSpinBox::valueChanged, this, [this, pair](int timeMs) {
        compare::Deployment changed = deployment();
        changed.roundTrips[pair] = VirtualTime::ofMs(timeMs);
        emit changeRequested(changed);
    });
}

void SiteMapEditor::placeRoundTripFields() {
    const SiteMapLayout layout = mapLayout();
    for (std::size_t pair = 0; pair < m_roundTripFields.size(); ++pair) {
        QRect box({}, QSize(ui::scaled(82), ui::scaled(26)));
        box.moveCenter(layout.roundTripCenters[pair].toPoint());
        m_roundTripFields[pair]->setGeometry(box);
    }
}

void SiteMapEditor::setDeployment(const compare::Deployment& deployment) {
    SiteMap::setDeployment(deployment);
    setCurrentIndex(m_currentIndex);

    for (std::size_t pair = 0; pair < m_roundTripFields.size(); ++pair) {
        QSpinBox& field = *m_roundTripFields[pair];
        const auto timeMs = static_cast<int>(deployment.roundTrips[pair].ms());
        const QSignalBlocker blocker(field);
        // Setting the same value would discard what the user is typing.
        if (field.value() != timeMs) field.setValue(timeMs);
    }
}

PlacedServer SiteMapEditor::currentServer() const {
    return serversOf(deployment()).at(m_currentIndex);
}

void SiteMapEditor::setCurrentIndex(std::size_t index) {
    m_currentIndex = std::min(index, serversOf(deployment()).size() - 1);
    update();
}

void SiteMapEditor::setCurrentServer(PlacedServer server) {
    const std::vector<PlacedServer> servers = serversOf(deployment());
    const auto found = std::ranges::find(servers, server);
    if (found != servers.end()) setCurrentIndex(static_cast<std::size_t>(found - servers.begin()));
}

void SiteMapEditor::moveServer(PlacedServer server, std::size_t site) {
    emit changeRequested(withServerMoved(deployment(), server, site));
    setCurrentServer({site, server.kind});
}

void SiteMapEditor::showServerMenu() {
    const PlacedServer server = currentServer();
    auto* menu = ui::named(new QMenu(this), u"serverMenu"_s);
    menu->setAttribute(Qt::WA_DeleteOnClose);

    for (std::size_t site = 0; site < Sites::MaxCount; ++site) {
        if (site == server.site) continue;

        menu->addAction(tr("Move to %1").arg(siteTitle(site)), this, [this, server, site] { moveServer(server, site); })
            ->setObjectName(u"moveToSite%1"_s.arg(site));
    }
    menu->addSeparator();

    const bool canLeadElsewhere = traitsOf(deployment().protocol).hasLeader &&
                                  server.kind == PlacedServer::Kind::Voter && server.site != deployment().leaderSite;
    if (canLeadElsewhere) {
        compare::Deployment changed = deployment();
        changed.leaderSite = server.site;
        menu->addAction(tr("Make leader"), this, [this, changed] { emit changeRequested(changed); })
            ->setObjectName(u"makeLeader"_s);
    }

    menu->addAction(tr("Remove"), this, [this, server] { emit changeRequested(withoutServer(deployment(), server)); })
        ->setObjectName(u"removeServer"_s);
    menu->popup(mapToGlobal(mapLayout().servers.at(m_currentIndex).bottomLeft().toPoint()));
}

void SiteMapEditor::mousePressEvent(QMouseEvent* event) {
    const std::optional<std::size_t> index = mapLayout().serverAt(event->position());
    if (!index || event->button() != Qt::LeftButton) return;

    setCurrentIndex(*index);
    m_pressPosition = event->position();
}

void SiteMapEditor::mouseMoveEvent(QMouseEvent* event) {
    if (!m_pressPosition) {
        setCursor(mapLayout().serverAt(event->position()) ? Qt::OpenHandCursor : Qt::ArrowCursor);
        return;
    }

    const bool hasMoved = (event->position() - *m_pressPosition).manhattanLength() >= QApplication::startDragDistance();
    if (!hasMoved && !m_dragPosition) return;

    m_dragPosition = event->position();
    update();
}

void SiteMapEditor::mouseReleaseEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton || !std::exchange(m_pressPosition, std::nullopt)) return;
    if (!std::exchange(m_dragPosition, std::nullopt)) return showServerMenu();

    update();
    if (const std::optional<std::size_t> site = mapLayout().siteAt(event->position()))
        moveServer(currentServer(), *site);
}

void SiteMapEditor::contextMenuEvent(QContextMenuEvent* event) {
    if (m_pressPosition) return;

    if (event->reason() == QContextMenuEvent::Mouse) {
        const std::optional<std::size_t> index = mapLayout().serverAt(event->pos());
        if (!index) return;
        setCurrentIndex(*index);
    }
    showServerMenu();
}

void SiteMapEditor::keyPressEvent(QKeyEvent* event) {
    // A round-trip field passes on the keys that it has handled, such as Enter.
    if (focusWidget() && focusWidget() != this) return event->ignore();

    const std::size_t count = serversOf(deployment()).size();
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
            return showServerMenu();
        case Qt::Key_Delete:
            emit changeRequested(withoutServer(deployment(), currentServer()));
            return;
        default:
            SiteMap::keyPressEvent(event);
    }
}

void SiteMapEditor::paintEvent(QPaintEvent*) {
    QPainter p(this);
    p.setRenderHint(QPainter::Antialiasing);
    paintSites(p, tr("Drag a server here"));

    SiteMapLayout layout = mapLayout();
    const QPen highlight(ui::themeOf(palette()).accent, 2);
    QRectF& current = layout.servers.at(m_currentIndex);
    if (m_dragPosition) {
        current.moveCenter(*m_dragPosition);
        if (const std::optional<std::size_t> target = layout.siteAt(*m_dragPosition))
            ui::drawRoundedRect(p, highlight, Qt::NoBrush, layout.sites[*target], ui::scaled(8));
    }

    const std::vector<PlacedServer> servers = serversOf(deployment());
    for (std::size_t i = 0; i < servers.size(); ++i)
        if (i != m_currentIndex) paintServer(p, servers[i].kind, layout.servers[i]);
    paintServer(p, currentServer().kind, current);
    if (hasFocus()) ui::drawRoundedRect(p, highlight, Qt::NoBrush, current.adjusted(-3, -3, 3, 3), ui::scaled(6));
}

}  // namespace qs::workspaces

#include "moc_site_map_editor.cpp"
