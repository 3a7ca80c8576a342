// Measures the sequence diagram (1200x400 pixels) on a run of one million records: indexing, and a redraw at any
// position. Allocation counts are deterministic, so they have a limit. Times are only printed.
#include <QScrollBar>
#include <QTest>
#include <algorithm>

#include "app/gui/views/sequence/sequence_diagram.h"
#include "app/model/run/run.h"
#include "tests/support/allocations.h"
#include "tests/support/cpu_clock.h"
#include "tests/support/handwritten_trace.h"
#include "tests/support/waiting.h"

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using qs::test::cpuMs;

namespace {

constexpr std::uint64_t Records = 1'000'000;

/// Returns a synthetic trace of five replicas: bursts of writes that are proposed, acknowledged and committed, with an
/// occasional election.
trace::Batch longRun() {
    test::HandwrittenTrace trace;
    trace.startNodes(5);

    VirtualTime start;
    for (std::uint32_t i = 1; trace.records().size() < Records; ++i) {
        start = start + test::Time(i % 100 == 0 ? 400ms : 3ms);
        const VirtualTime arrival = start + test::Time(2ms);
        const auto zxid = Zxid::of(Epoch{1 + i / 5000}, i);
        trace.at(start);
        if (i % 5000 == 1) {
            for (int node = 1; node <= 5; ++node) {
                const auto role = node == 3 ? trace::Role::Leading : trace::Role::Following;
                trace.add(node, trace::RoleChanged{trace::Role::Looking, trace::Phase::Election, {}, {}, {}});
                trace.add(node, trace::RoleChanged{role, trace::Phase::Broadcast, NodeId{3}, zxid.epoch(), zxid});
            }
        }

        const trace::TxnRef txn = trace.createTxn(zxid, "/znode");
        trace.add(3, trace::Proposed{txn, zxid});
        for (const int to : {1, 2, 4, 5}) {
            const auto sent = trace.at(start).add(3, trace.message(to, MessageKind::Proposal, zxid, arrival));
            trace.at(arrival).add(to, trace::MessageReceived{sent, NodeId{3}, MessageKind::Proposal, {}});
            const auto ack = trace.add(to, trace.message(3, MessageKind::Ack, zxid, {}));
            trace.add(3, trace::MessageReceived{ack, test::nodeId(to), MessageKind::Ack, {}});
        }
        trace.add(3, trace::Committed{txn, zxid, 62});
    }
    return trace.takeBatch();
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
        EVENTUALLY_VERIFY(diagram.sequenceIndex().rows().back().seq == run.index.records().lastSeq());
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
