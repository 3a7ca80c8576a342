#include "tests/walker/walk.h"

#include <QApplication>
#include <QRegularExpression>

#include "app/backend/simulator/simulator_backend.h"
#include "app/gui/views/playback/caption_controller.h"
#include "app/gui/views/topology/topology_canvas.h"
#include "tests/walker/manual_clock.h"
#include "tests/walker/starts.h"

namespace qs::walker {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// Longer than a headline stays, and than a node needs to notice a silent fault.
constexpr auto QuietTime = 3s;
constexpr auto MaxSettleTime = 20s;
/// The time after every action, in which its commands reach the backend and their results return.
constexpr auto ResponseTime = 200ms;

QString withoutNumbers(QString name) {
    static const QRegularExpression numbers(uR"( #\d+$|\d+)"_s);
    return name.remove(numbers).simplified();
}

}  // namespace

QString Step::text() const {
    return (isHurried ? u"quickly "_s : QString()) + (device == Device::Pointer ? u"click "_s : u"press "_s) + control;
}

Step Step::parse(QString text) {
    const bool isHurried = text.startsWith(u"quickly ");
    if (isHurried) text = text.section(u' ', 1);
    return {.control = text.section(u' ', 1),
            .device = text.startsWith(u"press ") ? Device::Keyboard : Device::Pointer,
            .isHurried = isHurried};
}

Walk::Walk(const QString& start, Coverage& coverage) : m_usesProcesses(usesProcesses(start)), m_coverage(coverage) {
    if (!m_usesProcesses) manual_clock::stopAtFullMinute();
    QCursor::setPos(0, 0);

    m_app.emplace();
    openStart(start, *m_app, m_lockstep);
    test::showWindow(*m_app->window().window(), {1280, 720});
    m_checker.emplace(*m_app);
    settle();
    rest();
}

Walk::~Walk() {
    while (QWidget* popup = QApplication::activePopupWidget())
        popup->hide();
    m_checker.reset();
    if (m_usesProcesses) removeClusters();
    m_app.reset();
    m_lockstep.drain();
}

void Walk::findControls() {
    // A link in the window can lead to a tab whose own controls are left out.
    const QString tab = m_app->frame().currentTab().name;
    if (tab == u"compare" || tab == u"debug" || tab == u"clusters") m_app->openTab("explore");

    // There is no window manager to activate the window behind a dialog that has closed.
    QWidget& front = frontWindow(m_app->window());
    if (front.windowType() != Qt::Popup && !front.isActiveWindow()) front.activateWindow();
    m_lockstep.drain();

    m_controls = controlsOf(m_app->window(), m_usesProcesses, m_coverage.excluded);
}

Step Walk::randomStep(Rng& rng) {
    findControls();
    int total = 0;
    for (const Control& control : m_controls) {
        total += control.weight;
        m_coverage.offered.insert(withoutNumbers(control.name));
    }

    std::int64_t draw = rng.uniformBetween(0, total - 1);
    auto chosen = m_controls.begin();
    for (; draw >= chosen->weight; ++chosen)
        draw -= chosen->weight;

    const Device device = rng.withProbability(1, 3) ? Device::Keyboard : Device::Pointer;
    return {.control = chosen->name, .device = device, .isHurried = rng.withProbability(1, 4)};
}

bool Walk::reach(const Step& step) {
    constexpr int MaxOpenWindows = 4;
    for (int i = 0; i < MaxOpenWindows; ++i) {
        findControls();
        if (std::ranges::contains(m_controls, step.control, &Control::name)) return true;

        QWidget& front = frontWindow(m_app->window());
        if (&front == m_app->window().window()) break;
        front.close();
    }
    return false;
}

std::optional<Finding> Walk::take(const Step& step) {
    const Control control = *std::ranges::find(m_controls, step.control, &Control::name);
    ++m_coverage.actionCount;
    m_coverage.used.insert(withoutNumbers(control.name));

    m_checker->begin(control);
    control.use(step.device);
    m_lockstep.drain();
    m_checker->followRun();

    for (auto passed = 0ms; passed < ResponseTime; passed += Lockstep::FrameTime)
        passFrame();
    if (!step.isHurried && m_checker->hasAffectedRun()) settle();

    // A slow machine delays real processes, and slow motion delays the simulator. Only a lasting fault counts.
    const auto timeout = m_usesProcesses ? std::chrono::milliseconds(test::TimeoutMs) : MaxSettleTime;
    const auto isReplaying = [this] { return m_app->branches().mode() == model::BranchState::Mode::Replaying; };
    for (auto passed = 0ms; passed < timeout && (isReplaying() || m_checker->check()); passed += Lockstep::FrameTime)
        passFrame();
    if (auto finding = m_checker->check()) return finding;
    m_checker->end();

    rest();
    backend::SimulatorBackend* backend = m_lockstep.simulator();
    if (!backend || !backend->run() || isReplaying()) return std::nullopt;
    return findFalseClaim(*m_app, *backend->run());
}

void Walk::passFrame() {
    m_lockstep.passFrame();
    m_checker->followRun();
}

void Walk::settle() {
    const auto progress = [this] {
        const auto& captions = m_app->index().captions().captions();
        return std::pair(captions.empty() ? 0 : captions.back().record.seq,
                         m_app->window().runViews().captionController().captionText().title);
    };

    auto latest = progress();
    auto quiet = 0ms;
    for (auto passed = 0ms; passed < MaxSettleTime && quiet < QuietTime; passed += Lockstep::FrameTime) {
        passFrame();
        const auto previous = std::exchange(latest, progress());
        quiet = previous == latest ? quiet + Lockstep::FrameTime : 0ms;
    }
}

void Walk::rest() {
    m_lockstep.rest();
    m_checker->followRun();

    // A stage updates its scene and its buttons when it is painted.
    for (views::TopologyCanvas* stage : m_app->window().findChildren<views::TopologyCanvas*>())
        if (stage->isVisible()) stage->grab({0, 0, 1, 1});
    m_lockstep.drain();
}

bool Walk::isExhausted() {
    constexpr std::uint64_t MaxRecords = 100'000;
    return m_app->run().newestSeq() > MaxRecords;
}

QString Walk::describeWindow() {
    const views::CaptionController& captions = m_app->window().runViews().captionController();
    const auto& [title, description, explanation] = captions.captionText();
    const QString time = QString::number(m_app->index().now().ms()) + u" ms:"_s;
    return QStringList{time, title, description, explanation, captions.notice()}.join(u' ').simplified();
}

}  // namespace qs::walker
