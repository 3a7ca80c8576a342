// Measures the main window on a running simulation: startup time, idle CPU time, the cost of a frame, memory, and the
// longest event loop iteration at full speed, while saving a large value, and with 300,000 children. Memory and the
// number of records processed per iteration have a limit. Times are only printed.
#include <time.h>

#include <QAbstractButton>
#include <QElapsedTimer>
#include <QFile>
#include <QTest>
#include <QThread>
#include <QTimer>
#include <QTreeView>
#include <algorithm>
#include <utility>

#include "app/common/strings/language_manager.h"
#include "app/gui/ui/frame/panel_column.h"
#include "app/gui/ui/frame/window_frame.h"
#include "app/gui/views/znodes/browser/znode_panel.h"
#include "app/gui/views/znodes/editor/znode_editor.h"
#include "app/gui/window/live_session.h"
#include "app/gui/window/theme_manager.h"
#include "engine/simulation/scenario/scenario.h"
#include "tests/support/allocations.h"
#include "tests/support/cpu_clock.h"
#include "tests/support/debug_pages.h"
#include "tests/support/memory.h"
#include "tests/support/temporary_settings.h"
#include "tests/support/waiting.h"

using namespace qs;
using namespace qs::backend;
using namespace qs::model;
using namespace qs::window;
using namespace qs::ui;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

/// Returns the milliseconds since this process started, with a resolution of 10 ms.
double msSinceStart() {
    QFile file(u"/proc/self/stat"_s);
    if (!file.open(QIODevice::ReadOnly)) qFatal("no /proc");
    const QByteArray afterName = file.readAll().split(')').last();
    constexpr int StartTime = 20;  // index of starttime, field 22 in proc(5), counted after the name in field 2
    const double ticks = afterName.split(' ').at(StartTime).toDouble();
    timespec now{};
    clock_gettime(CLOCK_BOOTTIME, &now);
    return 1000.0 * static_cast<double>(now.tv_sec) + static_cast<double>(now.tv_nsec) / 1e6 -
           1000.0 * ticks / static_cast<double>(sysconf(_SC_CLK_TCK));
}

class FirstPaint : public QObject {
public:
    double ms = 0;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override {
        if (event->type() == QEvent::Paint && ms == 0) ms = msSinceStart();
        return QObject::eventFilter(watched, event);
    }
};

/// Counts the frames of a window, each of which repaints all of its dirty widgets.
class FrameCounter : public QObject {
public:
    explicit FrameCounter(QWidget& window) { window.installEventFilter(this); }
    int frames = 0;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override {
        if (event->type() == QEvent::UpdateRequest) ++frames;
        return QObject::eventFilter(watched, event);
    }
};

/// Runs the event loop. Unlike QTest::qWait(), this does not poll.
void runEventLoop(int millis) {
    QEventLoop loop;
    QTimer::singleShot(millis, &loop, &QEventLoop::quit);
    loop.exec();
}

/// Returns a scenario that creates 1,000 znodes of 20 bytes, then updates 400 of them 100 times each.
scenario::Scenario busyRun() {
    std::string text = "ensemble zab replicas=3 seed=7\nexpect leader within 5s as A\nclient ada at all\n";
    const auto node = [](int i) { return "/znode-" + std::to_string(1000 + i); };
    for (int i = 0; i < 1000; ++i)
        text += "client ada: create " + node(i) + " \"twenty bytes of data\"\n" + (i % 20 == 0 ? "wait 50ms\n" : "");
    for (int i = 0; i < 400; ++i)
        text += "repeat 100 client ada: set " + node(i * 7 % 1000) + " \"twenty bytes in place\"\nwait 500ms\n";
    return scenario::parse(text, "busy").value();
}

/// Worst-case cost of an event loop iteration, in thread CPU time and allocated bytes.
struct LoopCost {
    double longestMs = 0;
    double maxBytes = 0;
};

/// Measures `action` as the first iteration, then runs the event loop until `isDone` returns true.
LoopCost measureLoop(const std::function<void()>& action, const std::function<bool()>& isDone) {
    LoopCost out;
    const auto measure = [&out](const std::function<void()>& iteration) {
        const auto before = test::allocated;
        const double begin = test::cpuMs();
        iteration();
        const double ms = test::cpuMs() - begin;
        out = {std::max(out.longestMs, ms),
               std::max(out.maxBytes, static_cast<double>((test::allocated - before).bytes))};
    };
    measure(action);
    for (const QDeadlineTimer end(60'000); !isDone() && !end.hasExpired(); QThread::msleep(1))
        measure([] { QCoreApplication::processEvents(); });
    return out;
}

std::function<bool()> after(int millis) {
    return [end = QDeadlineTimer(millis)] { return end.hasExpired(); };
}

/// Returns options for a real-time simulation of `steps`, which may use the client ada.
SimulatorBackendOptions optionsFor(const std::string& steps, int replicas = 3) {
    const std::string begin = "ensemble zab replicas=" + std::to_string(replicas) +
                              " seed=7\nexpect leader within 5s as A\nclient ada at all\n";
    SimulatorBackendOptions out;
    out.clientPort = 0;
    out.scenario = scenario::parse(begin + steps, "steps").value();
    out.speed = SpeedSettings{false, Pace::Fixed, 1};
    return out;
}

const tree::Znode* atLeader(const LiveSession& session, const std::string& path) {
    const TraceIndex& index = session.run().index;
    return index.leader() ? index.node(index.leader()).tree.find(path) : nullptr;
}

/// Adds data rows for showZnode(): the Explore tab with each of `panels` beside a detached Znodes panel, and the Debug
/// tab.
void addLayoutRows(std::initializer_list<const char*> panels) {
    QTest::addColumn<QString>("tab");
    QTest::addColumn<QString>("panel");
    for (const char* panel : panels)
        QTest::newRow(panel) << u"explore"_s << QString::fromLatin1(panel);
    QTest::newRow("debug") << u"debug"_s << QString();
}

ZnodePanel& showZnode(LiveSession& session, const std::string& path) {
    QFETCH(QString, tab);
    QFETCH(QString, panel);
    WindowFrame& frame = session.window().frame();
    frame.open(tab);
    if (tab == u"debug") test::openDebugPage(session.window(), "showPrograms");
    if (!panel.isEmpty()) {
        frame.panelColumn().open(u"znodes"_s);
        frame.panelColumn().detachAction()->trigger();
        frame.panelColumn().open(panel);
    }
    auto& out = *session.window().findChild<ZnodePanel*>();
    out.findChild<QAbstractButton*>(u"znodeEdit"_s)->click();
    out.refreshNow();
    out.revealZnode(path);
    return out;
}

}  // namespace

class BenchWindow : public QObject {
    Q_OBJECT

private slots:
    void startAndIdle() {
        SimulatorBackendOptions simulator;
        simulator.clientPort = 0;
        simulator.speed =
            qs::SpeedSettings{false, qs::Pace::Fixed, 1};  // in slow motion, an election takes ten seconds
        FirstPaint paint;
        qApp->installEventFilter(&paint);
        LiveSession session(simulator, m_window);
        m_window.show();
        EVENTUALLY_VERIFY(paint.ms > 0);
        qApp->removeEventFilter(&paint);
        EVENTUALLY_VERIFY(session.run().index.leader());
        const double leaderMs = msSinceStart();
        QTest::qWait(5000);
        const double idle = test::residentMb();
        qInfo("process start to first paint %.0f ms, to leader shown %.0f ms; idle %.0f MB", paint.ms, leaderMs, idle);
        QVERIFY2(idle < 80, "an idle window must use less than 80 MB");
    }

    void idleCpuTime_data() {
        QTest::addColumn<bool>("isSlowMotion");
        QTest::newRow("slow motion") << true;
        QTest::newRow("real time") << false;
    }
    /// Measures all threads, with a leader and no clients.
    void idleCpuTime() {
        QFETCH(bool, isSlowMotion);
        constexpr int Millis = 10'000;
        SimulatorBackendOptions simulator;
        simulator.clientPort = 0;
        if (!isSlowMotion) simulator.speed = SpeedSettings{false, Pace::Fixed, 1};
        LiveSession session(simulator, m_window);
        m_window.show();
        EVENTUALLY_VERIFY(session.run().index.leader());
        runEventLoop(isSlowMotion ? 15'000 : 3000);  // lets the followers synchronize and the animations end
        const FrameCounter counter(session.window());
        const std::clock_t before = std::clock();
        runEventLoop(Millis);
        const double cpuMs = 1000.0 * static_cast<double>(std::clock() - before) / CLOCKS_PER_SEC;
        qInfo("%.2f %% of a core, %d frames in %d s", 100 * cpuMs / Millis, counter.frames, Millis / 1000);
    }

    void fiveNodesUnderLoad_data() {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<bool>("isSlowMotion");
        for (const QSize size : {QSize(1280, 720), QSize(1920, 1080)}) {
            QTest::addRow("%dx%d, slow motion", size.width(), size.height()) << size << true;
            QTest::addRow("%dx%d, real time", size.width(), size.height()) << size << false;
        }
    }
    /// Divides all the CPU time of the GUI thread by the number of frames, at 100 writes per second.
    void fiveNodesUnderLoad() {
        QFETCH(QSize, size);
        QFETCH(bool, isSlowMotion);
        std::string steps = "client ada: create /counter \"\"\n";
        for (int i = 0; i < 3000; ++i)
            steps += "client ada: set /counter \"" + std::to_string(i) + "\"\nwait 10ms\n";
        SimulatorBackendOptions simulator = optionsFor(steps, 5);
        if (isSlowMotion) simulator.speed = SimulatorBackendOptions().speed;
        LiveSession session(simulator, m_window);
        m_window.show();
        session.window().resize(size);
        QTRY_VERIFY_WITH_TIMEOUT(atLeader(session, "/counter"), 120'000);
        const auto measureFrameMs = [&session](const QString& panel) {
            session.window().frame().panelColumn().closePanel();
            session.window().frame().panelColumn().open(panel);
            runEventLoop(1000);
            const FrameCounter counter(session.window());
            const double before = test::cpuMs();
            runEventLoop(5000);
            return std::pair((test::cpuMs() - before) / counter.frames, counter.frames);
        };
        const auto [closedMs, closedFrames] = measureFrameMs({});
        const auto [openMs, openFrames] = measureFrameMs(u"znodes"_s);
        QVERIFY(closedFrames > 0 && openFrames > 0);
        qInfo("%.2f ms CPU per frame, %d frames in 5 s; with the tree open %.2f ms (%.2f times), %d frames", closedMs,
              closedFrames, openMs, openMs / closedMs, openFrames);
    }

    void millionRecordsAtFullSpeed() {
        constexpr std::uint64_t Records = 1'000'000;
        SimulatorBackendOptions simulator;
        simulator.clientPort = 0;
        simulator.scenario = busyRun();
        simulator.speed = SpeedSettings{false, Pace::Fixed, 1000};
        LiveSession session(simulator, m_window);
        m_window.show();
        QElapsedTimer sinceIteration;
        double cpuAtIteration = 0;
        double longestCpu = 0;
        qint64 longestNs = 0;
        std::uint64_t seenAtIteration = 0;
        std::uint64_t maxAtOnce = 0;
        qint64 iterations = 0;
        QTimer everyIteration;
        connect(&everyIteration, &QTimer::timeout, this, [&] {
            if (sinceIteration.isValid()) longestNs = std::max(longestNs, sinceIteration.nsecsElapsed());
            const double cpu = test::cpuMs();
            longestCpu = std::max(longestCpu, cpu - std::exchange(cpuAtIteration, cpu));
            const std::uint64_t size = session.run().index.records().lastSeq();
            maxAtOnce = std::max(maxAtOnce, size - std::exchange(seenAtIteration, size));
            sinceIteration.start();
            ++iterations;
        });
        QTest::qWait(1000);  // waits for startup to finish
        QElapsedTimer run;
        run.start();
        const std::uint64_t before = session.run().index.records().lastSeq();
        cpuAtIteration = test::cpuMs();
        seenAtIteration = before;
        everyIteration.start(0);
        while (session.run().index.records().lastSeq() < Records && run.elapsed() < 120'000)
            QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
        everyIteration.stop();
        const auto seen = session.run().index.records().lastSeq();
        const double rate = static_cast<double>(seen - before) * 1000 / static_cast<double>(run.elapsed());
        const double full = test::residentMb();
        qInfo(
            "%llu records, %.0f per second: longest event loop iteration %.1f ms (%.1f ms CPU); %lld iterations with "
            "at most %llu records each; %.0f MB",
            static_cast<unsigned long long>(seen), rate, static_cast<double>(longestNs) / 1e6, longestCpu,
            static_cast<long long>(iterations), static_cast<unsigned long long>(maxAtOnce), full);
        QVERIFY(seen >= Records);
        QVERIFY(session.run().index.liveState().leader());
        // The backend pauses while nine batches are queued for the GUI. A batch has about 10,000 records.
        QVERIFY2(maxAtOnce <= 150'000, "the backend runs too far ahead of the GUI");
        QVERIFY2(full < 250, "one million records must use less than 250 MB");
    }

    void savingLargeValue_data() { addLayoutRows({"faults", "events", "charts", "rules"}); }
    /// A written value appears in many views besides the editor. None of them may process the whole value on every
    /// frame.
    void savingLargeValue() {
        constexpr std::size_t ValueBytes = 900 * 1024;
        std::string value;
        while (value.size() < ValueBytes)
            value += "订单 of the day, with a port and more in its line\\n";
        LiveSession session(optionsFor("client ada: create /large \"" + value + "\"\n"), m_window);
        m_window.show();
        EVENTUALLY_VERIFY(atLeader(session, "/large"));
        auto* editor = showZnode(session, "/large").findChild<ZnodeEditor*>();
        editor->editBytesWithConfirmation(std::string(ValueBytes, 'x'));
        QTest::qWait(1000);

        const LoopCost saving =
            measureLoop([editor] { editor->save(); }, [&] { return editor->unsavedPaths().empty(); });
        QCOMPARE(atLeader(session, "/large")->version, 1);
        const LoopCost notifying = measureLoop([] {}, after(500));
        test::largestBlock = 0;
        const LoopCost later = measureLoop([&] { session.window().update(); }, after(500));
        qInfo("longest iteration while saving %.1f ms CPU, just after %.1f ms, later %.1f ms with %.2f MB allocated",
              saving.longestMs, notifying.longestMs, later.longestMs, later.maxBytes / 1e6);
        // The total says little, because the charts alone allocate between 1 and 2 MB in small blocks.
        qInfo("largest block %zu bytes", test::largestBlock);
        QVERIFY2(test::largestBlock < ValueBytes / 2, "a frame must not copy or convert the whole value");
    }

    void navigatingManyChildren_data() { addLayoutRows({"events"}); }
    void navigatingManyChildren() {
        constexpr int Children = 300'000;
        constexpr int AtOnce = 100;
        std::string steps = "client ada: create /folder \"\"\n";
        std::string multi = "client ada: multi create -s /folder/订单- \"v\"";
        for (int i = 1; i < AtOnce; ++i)
            multi += "; create -s /folder/订单- \"v\"";
        for (int i = 0; i < Children / AtOnce; i += 10)
            steps += "repeat 10 " + multi + "\nwait 10ms\n";
        for (int i = 0; i < 6000; ++i)  // 500 writes per second
            steps += "repeat 5 client ada: create -s /folder/新- \"v\"\nwait 10ms\n";
        LiveSession session(optionsFor(steps), m_window);
        m_window.show();
        const auto children = [&session] {
            const tree::Znode* folder = atLeader(session, "/folder");
            return folder ? folder->childCount : 0;
        };
        QTRY_VERIFY_WITH_TIMEOUT(children() >= Children, 300'000);
        auto* view = showZnode(session, "/folder").findChild<QTreeView*>(u"znodeTree"_s);
        QTest::qWait(1000);
        const auto before = children();
        double longestMs = 0;
        using enum Qt::Key;
        for (const Qt::Key key : {Key_Right, Key_Down, Key_PageDown, Key_End, Key_PageUp, Key_Up, Key_Home})
            longestMs = std::max(longestMs, measureLoop([&] { QTest::keyClick(view, key); }, after(400)).longestMs);
        qInfo("longest iteration %.1f ms CPU, during %d writes", longestMs, static_cast<int>(children() - before));
        QVERIFY(children() > before);
    }

    void navigatingWithManySessions_data() { addLayoutRows({"faults"}); }
    void navigatingWithManySessions() {
        constexpr int Sessions = 1000;
        std::string steps = "client ada: create /folder \"\"\nwait 1s\n";
        for (int i = 0; i < Sessions; ++i) {
            const std::string client = "client c" + std::to_string(i);
            steps += client + " at all\n" + client + ": create -e -s /folder/e- \"v\"\nwait 1ms\n";
        }
        for (int i = 0; i < 6000; ++i)
            steps += "client ada: set /folder \"v\"\nwait 10ms\n";
        LiveSession session(optionsFor(steps), m_window);
        m_window.show();
        QTRY_VERIFY_WITH_TIMEOUT(atLeader(session, "/folder") && atLeader(session, "/folder")->childCount == Sessions,
                                 300'000);
        auto* view = showZnode(session, "/folder").findChild<QTreeView*>(u"znodeTree"_s);
        QTest::qWait(1000);
        const LoopCost cost = measureLoop([view] { QTest::keyClick(view, Qt::Key_Right); }, after(3000));
        qInfo("longest iteration %.1f ms CPU", cost.longestMs);
    }

private:
    test::TemporarySettings m_settings;
    ThemeManager m_theme;
    LanguageManager m_language{u"en"_s};
    MainWindow m_window{m_theme, m_language};
};

QTEST_MAIN(BenchWindow)
#include "bench_window.moc"
