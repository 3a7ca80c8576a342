// Tests ProcessMonitor: parsing /proc/PID/stat, and measuring the CPU time and memory of a process.
#include <QCoreApplication>
#include <QTest>
#include <chrono>

#include "app/backend/local/process_monitor.h"

namespace tst_process_monitor {

using namespace qs;
using namespace qs::backend;

namespace {

/// Spins until the process has used `time` of additional CPU time.
void burn(std::chrono::milliseconds time) {
    const auto spent = [] { return std::chrono::milliseconds(std::clock() * 1000 / CLOCKS_PER_SEC); };
    for (const auto end = spent() + time; spent() < end;) {
    }
}

}  // namespace

class TestProcessMonitor : public QObject {
    Q_OBJECT
private slots:
    void parsesProcessNameWithParentheses() {
        const char* stat =
            "4711 (a) 1 2 (x) S 1 4711 4711 0 -1 4194560 2517 0 3 0 120 34 0 0 20 0 4 0 8841 23011328 2211 "
            "18446744073709551615 1 1 0 0 0 0 0 4096 17663 0 0 0 17 1 0 0 0 0 0\n";
        const auto read = ProcessCounters::parse(stat);
        QVERIFY(read);
        QVERIFY(*read == (ProcessCounters{154, 2211}));
    }

    void rejectsMalformedStatFile() {
        for (const char* text : {"", "4711 (a", "4711 (a)", "4711 (a) S 1 2 3",
                                 "4711 (a) S 1 4711 4711 0 -1 4194560 "
                                 "2517 0 3 0 many 34 0 0 20 0 4 0 8841 23011328 2211 1"})
            QVERIFY2(!ProcessCounters::parse(text), text);
    }

    void measuresCurrentProcess() {
        ProcessMonitor monitor;
        const qint64 self = QCoreApplication::applicationPid();
        const auto first = monitor.sample(self);
        QVERIFY(first);
        QCOMPARE(first->cpuCores, 0.0);
        QVERIFY(first->residentBytes > (qint64{1} << 20));
        burn(std::chrono::milliseconds(60));
        const auto second = monitor.sample(self);
        QVERIFY(second);
        QVERIFY(second->cpuCores > 0);
        const QString coresText = QString::number(second->cpuCores);
        // This thread used at most one core between the two calls. Other threads of the process may add some.
        QVERIFY2(second->cpuCores < 2, qPrintable(coresText));
    }

    void resetsBaselineForDifferentProcess() {
        ProcessMonitor monitor;
        QVERIFY(monitor.sample(QCoreApplication::applicationPid()));
        const auto other = monitor.sample(1);
        QVERIFY(other);
        QCOMPARE(other->cpuCores, 0.0);
    }

    void returnsNothingForMissingProcess() { QVERIFY(!ProcessMonitor().sample(0)); }
};

QTEST_GUILESS_MAIN(TestProcessMonitor)

}  // namespace tst_process_monitor

#include "tst_process_monitor.moc"
