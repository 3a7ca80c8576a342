// The work of a checkpoint, which is a copy of a Lab: it does not grow with the run. Every run makes the same number of
// allocations, so these have a limit.
#include <QTest>

#include "engine/simulation/simulator/lab.h"
#include "tests/support/allocations.h"

using namespace qs;

namespace {

/// Creates znodes with these numbers, one after the other.
void create(sim::Lab& lab, int from, int to) {
    for (int i = from; i < to; ++i) {
        const auto command = command::parse("client c: create /n" + std::to_string(i) + " data").value();
        if (!lab.execute(command, trace::CommandSource::Campaign).ok()) qFatal("command rejected");
        lab.runUntil(lab.now() + VirtualTime::ofMs(100));
        lab.takeBatch();
        lab.takeClientAnswers();
    }
}

std::uint64_t blocksOfCopy(const sim::Lab& lab) {
    const auto before = test::allocated;
    const sim::Lab copy(lab);
    return (test::allocated - before).blocks;
}

}  // namespace

class BenchLab : public QObject {
    Q_OBJECT
private slots:
    void aCheckpointOfALongRunIsAsCheap() {
        sim::Lab lab(sim::LabConfig{});
        lab.runUntil(VirtualTime::ofMs(3000));
        if (!lab.execute(command::parse("client c at all").value(), trace::CommandSource::Campaign).ok())
            qFatal("command rejected");
        create(lab, 0, 100);
        const std::uint64_t early = blocksOfCopy(lab);
        create(lab, 100, 2000);
        const std::uint64_t late = blocksOfCopy(lab);
        qInfo("blocks allocated for a copy: %d after 100 writes, %d after 2,000", int(early), int(late));
        QVERIFY(late < early + 100);
    }
};

QTEST_APPLESS_MAIN(BenchLab)

#include "bench_lab.moc"
