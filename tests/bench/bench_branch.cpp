// Measures how long it takes to branch near the end of a ten-minute run: from the request until the window has painted
// the new branch. The target is 200 ms. The figures are informative, and never fail the test.
#include <QApplication>
#include <QElapsedTimer>
#include <algorithm>
#include <cstdio>

#include "tests/support/windows.h"

namespace {

using namespace qs;
using namespace qs::window;

constexpr int RunSeconds = 600;

/// Returns a run with a write at the given interval, and a leader crash every two minutes.
scenario::Scenario tenMinuteRun(int nodeCount, int writeIntervalSeconds) {
    std::string text =
        "ensemble zab replicas=" + std::to_string(nodeCount) + "\nat 1s client c at all\nclient c: create /a\n";
    for (int second = 2; second <= RunSeconds; ++second) {
        text += "at " + std::to_string(second) + "s\n";
        if (second % writeIntervalSeconds == 0) text += "client c: set /a " + std::to_string(second) + "\n";
        if (second % 120 == 61) text += "kill leader\nafter 500ms restart all\n";
    }
    return scenario::parse(text, {}).value();
}

void measure(int nodeCount, int writeIntervalSeconds) {
    test::LiveWindow app;
    app.open(withScenario(app.options, {tenMinuteRun(nodeCount, writeIntervalSeconds), true}));
    // This wait does not poll, because the delay would be part of the measurement.
    const auto waitUntilReady = [&app] {
        while (!app.isReady())
            QApplication::processEvents(QEventLoop::WaitForMoreEvents);
        QApplication::processEvents();
    };
    waitUntilReady();

    std::vector<qint64> times;
    for (int i = 1; i <= 7; ++i) {
        app.seek(1s * RunSeconds - 1ms * i);
        QApplication::processEvents();
        QElapsedTimer timer;
        timer.start();
        emit app.branches().forkRequested(false);
        waitUntilReady();
        times.push_back(timer.elapsed());
    }

    std::ranges::sort(times);
    std::printf("%d nodes, a write every %d s, %llu records: median %lld ms, maximum %lld ms\n", nodeCount,
                writeIntervalSeconds, static_cast<unsigned long long>(app.run().newestSeq()), times[times.size() / 2],
                times.back());
}

}  // namespace

int main(int argc, char** argv) {
    const QApplication application(argc, argv);
    measure(3, 10);
    measure(3, 1);
    measure(5, 1);
}
