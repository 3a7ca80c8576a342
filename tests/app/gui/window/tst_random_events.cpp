// Sends thousands of random clicks, key presses and wheel events to each tab while an ensemble is running. No
// event may crash or block the GUI. The test steps the simulator between events.
//
// An event's random numbers depend only on the seed and the event number. The printed seed therefore reproduces a run,
// and omitting an event does not affect the random numbers of the others.
//
// Environment variables:
// - QS_UI_SEED: the seed (default 1).
// - QS_UI_EVENTS: the number of events per tab (default 5000).
// - QS_UI_KEEP: a file that lists the only event numbers to play, one per line. shrink_events.py uses it to minimize a
//   failure.
#include <QAbstractItemView>
#include <QApplication>
#include <QDialog>
#include <QDir>
#include <QFile>
#include <QFileDialog>
#include <QMenu>
#include <QMessageBox>
#include <QTemporaryDir>
#include <QTest>
#include <QTimer>
#include <QWheelEvent>
#include <cstdio>
#include <cstdlib>
#include <exception>

#include "app/backend/simulator/scenario_file.h"
#include "app/common/built_in_scenarios.h"
#include "app/gui/ui/widgets/file_dialog.h"
#include "app/gui/views/playback/playback_controller.h"
#include "engine/base/rng.h"
#include "engine/invariants/checker.h"
#include "tests/support/cpu_clock.h"
#include "tests/support/windows.h"

namespace tst_random_events {

using namespace qs;
using namespace qs::backend;
using namespace qs::model;
using namespace qs::window;
using namespace qs::ui;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

/// An event that uses this much CPU time counts as a hang. The limit leaves ample margin for busy machines and
/// sanitizers. The test prints the longest time it measured.
constexpr double MaxEventCpuMs = 10'000;

/// A window whose simulator executes the GUI's commands. The invariant checkers add their records to the trace.
class CheckedWindow : public test::SimulatedWindow {
public:
    explicit CheckedWindow(const WindowInfo& info) : SimulatedWindow({.observerCount = 1}, info) {
        submit("client ada at 1,2,3");
        submit("client ada: create /work");
        pass(1500ms);

        // A step button processes one simulator event, and every run-until goal is met immediately.
        PlaybackController* playback = &window().playbackController();
        const auto step = [this] { simulator.step(); };
        QObject::connect(playback, &PlaybackController::stepEventRequested, step);
        QObject::connect(playback, &PlaybackController::stepMessageRequested, step);
        QObject::connect(playback, &PlaybackController::runUntilRequested, playback,
                         &PlaybackController::handleGoalReached, Qt::QueuedConnection);
    }

    /// Ignores rejections, because random input also kills a node twice.
    void submit(const command::Command& command) override {
        (void)simulator.execute(command, trace::CommandSource::User);
    }
    void submit(const std::string& line) { submit(command::parse(line).value()); }

    /// Generates load. Every 400 events, restarts crashed nodes and heals all links, because an unavailable ensemble
    /// exercises little of the GUI.
    void generateLoad(std::uint64_t number) {
        if (number % 400 == 0) {
            submit("restart all");
            submit("heal all");
        }
        if (number % 25 == 0) submit("client ada: set /work \"" + std::to_string(number) + "\"");
    }

    void flush() override {
        trace::Batch batch = simulator.takeBatch();
        m_suite.observe(batch, simulator.tables());
        simulator.takeClientResponses();
        simulator.takeClientOutput();
        window().runViews().appendBatch(batch);
    }

private:
    invariants::CheckerSuite m_suite{simulator.ensembleSettings()};
};

class Monkey {
public:
    Monkey(MainWindow& window, std::uint64_t seed) : m_window(window), m_seed(seed) {
        m_closer.setInterval(0);
        // m_closer does not send the keys itself. A key may open a dialog with its own event loop, and a QTimer does
        // not fire again until its slot has returned.
        QObject::connect(&m_closer, &QTimer::timeout, [this] { QTimer::singleShot(0, [this] { playInPopup(); }); });
        m_closer.start();
    }

    /// Returns to `tab` if the last event switched to another one. Periodically leaves presenter mode.
    void stayIn(const QString& tab, std::uint64_t number) {
        if (number % MaxPresenterModeEvents == 0) m_window.presenterMode().setPresenting(false);
        m_window.openPage(tab);
    }

    /// Returns a description of the last event.
    const QString& played() const { return m_played; }

    void play(std::uint64_t number) {
        m_rng = Rng(m_seed * 1'000'003 + number);
        m_popupKeys = 0;
        if (m_rng.withProbability(1, 12)) return triggerEntry();
        QWidget* widget = pickWidget();
        if (!widget) return;
        const QPoint at = pickPoint(*widget);
        const auto what = m_rng.uniformBelow(10);
        m_played = QStringLiteral("mouse or key %1 at %2,%3 of a %4 '%5'")
                       .arg(what)
                       .arg(at.x())
                       .arg(at.y())
                       .arg(QString::fromLatin1(widget->metaObject()->className()), widget->objectName());
        switch (what) {
            case 0:
            case 1:
            case 2:
            case 3:
                return QTest::mouseClick(widget, Qt::LeftButton, pickModifiers(), at);
            case 4:
                return QTest::mouseDClick(widget, Qt::LeftButton, {}, at);
            case 5:
                return drag(*widget, at);
            case 6:
                return contextMenu(*widget, at);
            case 7:
                return turnWheel(*widget, at);
            default:
                return typeKey(*widget);
        }
    }

private:
    static constexpr std::uint64_t MaxPresenterModeEvents = 250;

    /// Sends the next key to an open menu or dialog, or closes it after five keys. m_closer calls this repeatedly until
    /// the popup has closed.
    void playInPopup() {
        QWidget* popup = QApplication::activePopupWidget();
        if (!popup) popup = QApplication::activeModalWidget();
        if (!popup) return;
        constexpr Qt::Key Keys[] = {Qt::Key_Down, Qt::Key_Up, Qt::Key_Right, Qt::Key_Return, Qt::Key_Tab, Qt::Key_A};
        if (++m_popupKeys < 6) {
            QWidget* focus = popup->focusWidget() ? popup->focusWidget() : popup;
            const Qt::Key key = Keys[m_rng.uniformBelow(std::size(Keys))];
            // Tab could navigate to other folders on the machine, where Qt blocks forever if it reads a named pipe.
            if (key != Qt::Key_Tab || !qobject_cast<QFileDialog*>(popup)) QTest::keyClick(focus, key);
        } else if (auto* box = qobject_cast<QMessageBox*>(popup); box && box->button(QMessageBox::Discard)) {
            box->button(QMessageBox::Discard)->click();  // closing the box would return to the dialog
        } else {
            popup->close();
        }
    }

    void triggerEntry() {
        QList<QAction*> entries;
        for (QMenu* menu : m_window.frame().mainMenu().findChildren<QMenu*>()) {
            if (!canOpen(*menu)) continue;
            for (QAction* action : menu->actions()) {
                const bool quits = action->shortcut() == QKeySequence(QKeySequence::Quit);
                if (!action->menu() && !action->isSeparator() && action->isEnabled() && !quits) entries.append(action);
            }
        }

        QAction* entry =
            entries.at(static_cast<qsizetype>(m_rng.uniformBelow(static_cast<std::uint64_t>(entries.size()))));
        m_played = QStringLiteral("menu entry '%1'").arg(entry->text());
        entry->trigger();
    }

    /// Returns whether the menu and all its parent menus are enabled.
    static bool canOpen(const QMenu& menu) {
        const auto* parentMenu = qobject_cast<QMenu*>(menu.parentWidget());
        return menu.menuAction()->isEnabled() && (!parentMenu || canOpen(*parentMenu));
    }

    QWidget* pickWidget() {
        QList<QWidget*> all;
        for (QWidget* each : m_window.findChildren<QWidget*>()) {
            if (each->isVisible() && each->width() > 2 && each->height() > 2 && !each->isWindow()) all.append(each);
        }
        if (all.isEmpty()) return nullptr;
        return all.at(static_cast<qsizetype>(m_rng.uniformBelow(static_cast<std::uint64_t>(all.size()))));
    }

    QPoint pickPoint(const QWidget& widget) {
        const auto x = static_cast<int>(m_rng.uniformBelow(static_cast<std::uint64_t>(widget.width())));
        const auto y = static_cast<int>(m_rng.uniformBelow(static_cast<std::uint64_t>(widget.height())));
        return {x, y};
    }

    Qt::KeyboardModifiers pickModifiers() {
        if (m_rng.withProbability(1, 6)) return Qt::ControlModifier;
        return m_rng.withProbability(1, 6) ? Qt::ShiftModifier : Qt::NoModifier;
    }

    void drag(QWidget& widget, QPoint from) {
        const QPoint to = pickPoint(widget);
        QTest::mousePress(&widget, Qt::LeftButton, {}, from);
        QTest::mouseMove(&widget, (from + to) / 2);
        QTest::mouseMove(&widget, to);
        QTest::mouseRelease(&widget, Qt::LeftButton, {}, to);
    }

    void contextMenu(QWidget& widget, QPoint at) {
        QContextMenuEvent event(QContextMenuEvent::Mouse, at, widget.mapToGlobal(at));
        QApplication::sendEvent(&widget, &event);
    }

    void turnWheel(QWidget& widget, QPoint at) {
        const int turn = m_rng.withProbability(1, 2) ? 120 : -120;
        QWheelEvent event(at, widget.mapToGlobal(at), {}, {0, turn}, Qt::NoButton, pickModifiers(), Qt::NoScrollPhase,
                          false);
        QApplication::sendEvent(&widget, &event);
    }

    void typeKey(QWidget& widget) {
        constexpr Qt::Key Keys[] = {Qt::Key_Left,  Qt::Key_Right, Qt::Key_Up,     Qt::Key_Down,  Qt::Key_Return,
                                    Qt::Key_Space, Qt::Key_Tab,   Qt::Key_Escape, Qt::Key_Home,  Qt::Key_End,
                                    Qt::Key_K,     Qt::Key_H,     Qt::Key_X,      Qt::Key_F,     Qt::Key_Delete,
                                    Qt::Key_Plus,  Qt::Key_Minus, Qt::Key_S,      Qt::Key_Z,     Qt::Key_F10,
                                    Qt::Key_F6,    Qt::Key_F7,    Qt::Key_F9,     Qt::Key_PageUp};
        const Qt::Key key = Keys[m_rng.uniformBelow(std::size(Keys))];
        QTest::keyClick(&widget, key, pickModifiers());
    }

    MainWindow& m_window;
    std::uint64_t m_seed;
    Rng m_rng{0};
    QTimer m_closer;
    int m_popupKeys = 0;
    QString m_played;
};

/// The current event, for reporting uncaught exceptions.
std::string currentEvent;

[[noreturn]] void reportEventAndAbort() {
    try {
        if (std::current_exception()) std::rethrow_exception(std::current_exception());
    } catch (const std::exception& e) {
        std::fprintf(stderr, "uncaught exception \"%s\" at %s\n", e.what(), currentEvent.c_str());
    }
    std::abort();
}

/// Suppresses the offscreen platform's many warnings about unsupported functions.
class QuietPlatform {
public:
    QuietPlatform() { s_previous = qInstallMessageHandler(&handleMessage); }
    ~QuietPlatform() { qInstallMessageHandler(s_previous); }
    Q_DISABLE_COPY_MOVE(QuietPlatform)

private:
    static void handleMessage(QtMsgType type, const QMessageLogContext& context, const QString& text) {
        if (!text.startsWith(u"This plugin does not support")) s_previous(type, context, text);
    }
    static inline QtMessageHandler s_previous = nullptr;
};

std::vector<std::uint64_t> eventsToPlay() {
    std::vector<std::uint64_t> out;
    QFile keep(qEnvironmentVariable("QS_UI_KEEP"));
    if (!keep.fileName().isEmpty() && keep.open(QIODevice::ReadOnly)) {
        for (const QByteArray& line : keep.readAll().split('\n')) {
            if (!line.isEmpty()) out.push_back(line.toULongLong());
        }
        return out;
    }
    const int count = qEnvironmentVariableIsSet("QS_UI_EVENTS") ? qEnvironmentVariableIntValue("QS_UI_EVENTS") : 5000;
    for (int i = 1; i <= count; ++i)
        out.push_back(static_cast<std::uint64_t>(i));
    return out;
}

}  // namespace

class TestRandomEvents : public QObject {
    Q_OBJECT
private:
    /// Returns a lesson that advances as soon as the student asks it to.
    static std::shared_ptr<LessonState> selfAdvancingLesson() {
        using Stage = LessonPosition::Stage;
        const auto file = builtInScenarioFile(u"minority_partition"_s);
        const auto scenario = readScenario(file);
        auto lesson = std::make_shared<LessonState>(Lesson{file, scenario->name, scenario::lessonPages(*scenario)});
        LessonState* state = lesson.get();
        const auto advance = [state] {
            const LessonPosition& position = state->position();
            const bool isLast = position.pageNumber == state->lesson().pages.size();
            switch (position.stage) {
                case Stage::Question:
                    return state->setPosition({position.pageNumber, Stage::Task, {"kill 1"}});
                case Stage::Task:
                    return state->setPosition({position.pageNumber, Stage::Explanation});
                default:
                    return state->setPosition(isLast ? LessonPosition{1, Stage::Question}
                                                     : LessonPosition{position.pageNumber + 1, Stage::Question});
            }
        };
        connect(state, &LessonState::continueRequested, state, advance);
        connect(state, &LessonState::taskRequested, state, advance);
        lesson->setPosition({1, Stage::Question});
        return lesson;
    }

private slots:
    void survivesRandomEvents_data() {
        QTest::addColumn<QString>("tab");
        for (const char* name : {"start", "learn", "explore", "compare", "recipes", "debug"})
            QTest::newRow(name) << QString::fromLatin1(name);
    }
    void survivesRandomEvents() {
        QFETCH(QString, tab);
        QTemporaryDir home;  // for files that the random input saves
        WindowInfo info;
        if (tab == u"learn") info.lesson = selfAdvancingLesson();
        CheckedWindow app(info);
        MainWindow& window = app.window();
        QVERIFY(QDir::setCurrent(home.path()));

        rememberFolderOf(home.filePath(QStringLiteral("file")));
        const auto seed = static_cast<std::uint64_t>(
            qEnvironmentVariableIsSet("QS_UI_SEED") ? qEnvironmentVariableIntValue("QS_UI_SEED") : 1);

        const QuietPlatform quiet;
        std::set_terminate(&reportEventAndAbort);
        Monkey monkey(window, seed);
        double longest = 0;
        for (const std::uint64_t number : eventsToPlay()) {
            // After a crash, the last line of output names the event that caused it.
            if (qEnvironmentVariableIsSet("QS_UI_KEEP")) qInfo("event %llu", static_cast<unsigned long long>(number));
            currentEvent = "event " + std::to_string(number) + " of seed " + std::to_string(seed);
            monkey.stayIn(tab, number);

            const double startMs = test::cpuMs();
            monkey.play(number);
            // A user cannot reach the window while a menu or a modal dialog is open.
            do {
                QApplication::processEvents();
            } while ((QApplication::activePopupWidget() || QApplication::activeModalWidget()) &&
                     test::cpuMs() - startMs < MaxEventCpuMs);
            QApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);

            app.generateLoad(number);
            app.pass(20ms);
            app.live.setDisplayTime(app.index.liveState().now());
            if (!window.isVisible()) window.show();

            const double elapsedMs = test::cpuMs() - startMs;
            longest = std::max(longest, elapsedMs);
            QVERIFY2(elapsedMs < MaxEventCpuMs, qPrintable(QStringLiteral("seed %1: event %2, %3, took %4 ms of CPU")
                                                               .arg(seed)
                                                               .arg(number)
                                                               .arg(monkey.played())
                                                               .arg(elapsedMs)));
        }

        qInfo("seed %llu: the longest event took %.0f ms of CPU; %llu records at the end",
              static_cast<unsigned long long>(seed), longest,
              static_cast<unsigned long long>(app.index.records().lastSeq()));
    }
};

QTEST_MAIN(TestRandomEvents)

}  // namespace tst_random_events

#include "tst_random_events.moc"
