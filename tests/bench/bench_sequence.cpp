// Measures the sequence diagram (1200x400 pixels) on a run of one million records: indexing, and a redraw at any
// position. Allocation counts are deterministic, so they have a limit. Times are only printed.
#include <QScrollBar>
#include <QTest>
#include <algorithm>

#include "app/gui/views/sequence/sequence_diagram.h"
#include "app/model/run/run.h"
#include "tests/support/allocations.h"
#include "tests/support/batches.h"
#include "tests/support/cpu_clock.h"

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using qs::test::cpuMs;

namespace {

constexpr std::uint64_t Records = 1'000'000;

/// Returns a synthetic trace of five replicas: bursts of writes that are proposed, acknowledged and committed, with an
/// occasional election.
trace::Batch longRun() {
    test::Batches b;
    for (int n = 1; n <= 5; ++n)
        b.add({}, n, trace::NodeStarted{1});
    VirtualTime at;
    std::uint64_t last = 5;
    for (std::uint32_t i = 1; last < Records; ++i) {
        at = at + VirtualTime::ofMs(i % 100 == 0 ? 400 : 3);
        const auto zxid = Zxid::of(Epoch{1 + i / 5000}, i);
        if (i % 5000 == 1) {
            for (int n = 1; n <= 5; ++n) {
                const auto role = n == 3 ? trace::Role::Leading : trace::Role::Following;
                b.add(at, n, trace::RoleChanged{trace::Role::Looking, trace::Phase::Election, {}, {}, {}});
                b.add(at, n, trace::RoleChanged{role, trace::Phase::Broadcast, NodeId{3}, zxid.epoch(), zxid});
            }
        }
        const trace::TxnRef txn = b.create(zxid, "/znode");
        b.add(at, 3, trace::Proposed{txn, zxid});
        for (const int to : {1, 2, 4, 5}) {
            const auto sent = b.add(at, 3, b.message(to, MessageKind::Proposal, zxid, at + VirtualTime::ofMs(2)));
            b.add(at + VirtualTime::ofMs(2), to, trace::MessageReceived{sent, NodeId{3}, MessageKind::Proposal, {}});
            const auto ack = b.add(at + VirtualTime::ofMs(2), to, b.message(3, MessageKind::Ack, zxid, {}));
            last = b.add(at + VirtualTime::ofMs(2), 3,
                         trace::MessageReceived{ack, NodeId{static_cast<std::uint8_t>(to)}, MessageKind::Ack, {}});
        }
        b.add(at + VirtualTime::ofMs(2), 3, trace::Committed{txn, zxid, 62});
    }
    return b.take();
}

template <class T>
T percentile(std::vector<T> values, std::size_t of) {
    std::sort(values.begin(), values.end());
    return values[std::min(values.size() - 1, values.size() * of / 100)];
}

}  // namespace

class BenchSequence : public QObject {
    Q_OBJECT
private slots:
    void redraw() {
        constexpr std::uint64_t MaxAllocations = 5000;
        Run run(trace::EnsembleSettings{Membership::ofSize(5, 0)});
        run.append(longRun());
        SequenceDiagram diagram(run.index, run.clients, run.viewState);
        diagram.resize(1200, 400);
        double begin = cpuMs();
        diagram.show();
        QTRY_VERIFY_WITH_TIMEOUT(diagram.sequenceIndex().rows().back().seq == run.index.records().lastSeq(), 60'000);
        qInfo("sequence diagram: %zu rows indexed in %.0f ms", diagram.sequenceIndex().rows().size(), cpuMs() - begin);

        QImage frame(1200, 400, QImage::Format_ARGB32_Premultiplied);
        diagram.viewport()->render(&frame);  // loads the fonts before the first measurement
        std::vector<double> ms;
        std::vector<std::uint64_t> allocations;
        for (int i = 0; i <= 200; ++i) {
            diagram.verticalScrollBar()->setValue(diagram.verticalScrollBar()->maximum() / 200 * i);
            const auto before = test::allocated;
            begin = cpuMs();
            diagram.viewport()->render(&frame);
            ms.push_back(cpuMs() - begin);
            allocations.push_back((test::allocated - before).blocks);
        }
        qInfo("sequence diagram 1200x400, a million records: median %.2f ms, worst %.2f ms; allocations %llu",
              percentile(ms, 50), percentile(ms, 100), static_cast<unsigned long long>(percentile(allocations, 100)));
        QVERIFY2(percentile(allocations, 100) <= MaxAllocations, "a frame exceeds the allocation limit");
    }
};

QTEST_MAIN(BenchSequence)
#include "bench_sequence.moc"
