#include "app/gui/tabs/start/start_simulation.h"

#include <QApplication>
#include <QMouseEvent>
#include <QPainter>
#include <QStyle>

#include "app/gui/ui/style/theme.h"

namespace qs::tabs {

namespace {

constexpr QSize StartSceneSize(700, 290);
constexpr int StartFrameMs = 25;
constexpr VirtualTime WriteInterval = VirtualTime::ofMs(1000);

}  // namespace

StartSimulation::StartSimulation(QWidget* parent) : QWidget(parent) {
    setAccessibleName(tr("Simulation of three nodes"));
    setToolTip(tr("Click a node to crash or restart it"));
    setCursor(Qt::PointingHandCursor);

    connect(&m_timer, &QTimer::timeout, this, [this] { advance(1000 * m_frameTime.restart()); });
    restart();
}

void StartSimulation::restart() {
    m_simulator = simulator::Simulator(simulator::SimulatorConfig());
    m_picture.emplace(m_simulator.ensembleSettings());
    m_version = 1;
    m_nextWrite = {};

    skipAhead();
    execute("client writer at 1,2,3");
    execute("client writer: create /config v1");
    skipAhead();
}

void StartSimulation::execute(const std::string& line) {
    // A command that is impossible at the moment changes nothing.
    (void)m_simulator.execute(command::parse(line).value(), trace::CommandSource::Scenario);
}

void StartSimulation::write() {
    m_nextWrite = m_simulator.now() + WriteInterval;
    if (m_simulator.leader() && m_simulator.pendingClientRequestCount() == 0)
        execute("client writer: set /config v" + std::to_string(++m_version));
}

void StartSimulation::skipAhead() {
    m_simulator.runUntil(m_simulator.now() + VirtualTime::ofMs(3000));
    publish();
}

void StartSimulation::publish() {
    if (index().records().lastSeq() > MaxRecords) return restart();

    (void)m_simulator.takeClientResponses();
    m_picture->run.append(m_simulator.takeBatch());
    update();
}

void StartSimulation::advance(qint64 wallUs) {
    m_idleUs += wallUs;
    // Let the messages arrive first, so that the paused picture does not look stuck.
    if (m_idleUs >= MaxIdleUs && !m_simulator.activity().isActive()) return m_timer.stop();

    if (m_simulator.now() >= m_nextWrite) write();
    m_clock.addBudget(wallUs);

    // Advance from event to event, because each event can change the speed.
    for (;;) {
        const VirtualTime now = m_simulator.now();
        m_clock.updateSpeed(m_simulator.activity(), now);
        const VirtualTime end = m_clock.budgetEndTime(now);
        if (end == now) break;

        m_simulator.runUntil(std::min(end, m_simulator.nextEventAt().value_or(end)));
        m_clock.spendBudget(m_simulator.now() - now);
    }

    publish();
}

void StartSimulation::setReducedMotion(bool reduced) {
    m_reducedMotion = reduced;
    wake();
}

void StartSimulation::wake() {
    m_idleUs = 0;
    if (m_reducedMotion || !isVisible()) return m_timer.stop();
    if (isRunning()) return;

    m_frameTime.start();
    m_timer.start(StartFrameMs);
}

bool StartSimulation::eventFilter(QObject*, QEvent* event) {
    if (event->isInputEvent()) wake();
    return false;
}

void StartSimulation::showEvent(QShowEvent*) {
    qApp->installEventFilter(this);
    wake();
}

void StartSimulation::hideEvent(QHideEvent*) {
    qApp->removeEventFilter(this);
    m_timer.stop();
}

QRect StartSimulation::pictureRect() const {
    return QStyle::alignedRect(Qt::LeftToRight, Qt::AlignCenter, StartSceneSize.scaled(size(), Qt::KeepAspectRatio),
                               rect());
}

QRectF StartSimulation::nodeBounds(NodeId node) const {
    const QRectF area = pictureRect();
    const qreal scale = area.width() / m_picture->canvas.width();
    return QTransform::fromScale(scale, scale).mapRect(m_picture->canvas.nodeBounds(node)).translated(area.topLeft());
}

void StartSimulation::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton) return;

    for (const NodeId node : m_simulator.membership().voters.nodes()) {
        if (!nodeBounds(node).contains(event->position())) continue;

        execute((m_simulator.isAlive(node) ? "kill " : "restart ") + std::to_string(node.value));
        if (m_reducedMotion) return skipAhead();
        return publish();
    }
}

void StartSimulation::paintEvent(QPaintEvent*) {
    const QRect area = pictureRect();
    if (area.isEmpty()) return;

    QImage image = m_picture->draw(StartSceneSize, area.width() * devicePixelRatioF(), ui::themeOf(palette()));
    image.setDevicePixelRatio(devicePixelRatioF());
    QPainter(this).drawImage(area.topLeft(), image);
}

}  // namespace qs::tabs

#include "moc_start_simulation.cpp"
