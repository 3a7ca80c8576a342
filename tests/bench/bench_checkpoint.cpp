// Verifies that the cost of a checkpoint (a copy of the simulator) does not grow with the length of the run. Allocation
// counts are deterministic, so they have a limit.
#include <QTest>

#include "engine/simulation/simulator/simulator.h"
#include "tests/support/allocations.h"

using namespace qs;

namespace {

/// Creates the znodes numbered from `from` up to but excluding `to`, one at a time.
void create(simulator::Simulator& simulator, int from, int to) {
    for (int i = from; i < to; ++i) {
        const auto command = command::parse("client c: create /n" + std::to_string(i) + " data").value();
        if (!simulator.execute(command, trace::CommandSource::Campaign).ok()) qFatal("command rejected");
        simulator.runUntil(simulator.now() + VirtualTime::ofMs(100));
        simulator.takeBatch();
        simulator.takeClientResponses();
    }
}

std::uint64_t allocationsPerCopy(const simulator::Simulator& simulator) {
    const auto before = test::allocated;
    const simulator::Simulator copy(simulator);
    return (test::allocated - before).blocks;
}

}  // namespace

class BenchCheckpoint : public QObject {
    Q_OBJECT
private slots:
    void checkpointCostDoesNotGrowWithRunLength() {
        simulator::Simulator simulator(simulator::SimulatorConfig{});
        simulator.runUntil(VirtualTime::ofMs(3000));
        if (!simulator.execute(command::parse("client c at all").value(), trace::CommandSource::Campaign).ok())
            qFatal("command rejected");
        create(simulator, 0, 100);
        const std::uint64_t early = allocationsPerCopy(simulator);
        create(simulator, 100, 2000);
        const std::uint64_t late = allocationsPerCopy(simulator);
        qInfo("blocks allocated for a copy: %d after 100 writes, %d after 2,000", int(early), int(late));
        QVERIFY(late < early + 100);
    }
};

QTEST_APPLESS_MAIN(BenchCheckpoint)

#include "bench_checkpoint.moc"
