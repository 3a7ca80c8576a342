// Measures one frame of the topology view: 1280x800 pixels, nine nodes, 500 or 5,000 labeled messages in flight, and a
// scene that changes in every frame. Allocation counts are deterministic, so they have a limit. Times are only printed.
#include <QImage>
#include <QTest>
#include <algorithm>

#include "app/gui/views/topology/topology_canvas.h"
#include "tests/support/allocations.h"
#include "tests/support/cpu_clock.h"
#include "tests/support/handwritten_trace.h"

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using qs::test::cpuMs;

namespace {

trace::Batch busyEnsemble(const Membership& membership, int messages) {
    test::HandwrittenTrace trace;
    for (const NodeId node : membership.allMembers().nodes())
        trace.add(node, trace::NodeStarted{1});
    constexpr trace::MessageKind Kinds[] = {trace::MessageKind::Proposal, trace::MessageKind::Ack,
                                            trace::MessageKind::Commit, trace::MessageKind::Notification,
                                            trace::MessageKind::Diff};
    for (int i = 0; i < messages; ++i) {
        const int from = 1 + i % 9;
        const int to = 1 + (i + 1 + i / 9 % 8) % 9;
        const auto zxid = Zxid::of(Epoch{1}, static_cast<std::uint32_t>(i + 1));
        auto message = trace.message(to == from ? to % 9 + 1 : to, Kinds[i % 5], zxid,
                                     1ms * (messages + 2000 + i * 8000 / messages));
        if (auto* vote = std::get_if<trace::SentVote>(&message.content)) vote->voteFor = NodeId{3};
        trace.at(1ms * i).add(from, message);
    }
    for (const NodeId node : membership.allMembers().nodes())
        trace.at(1ms * messages)
            .add(node, trace::TimerSet{TimerKind::LeaderTimeout, VirtualTime::ofMs(messages + 5000)});
    return trace.takeBatch();
}

/// Returns a batch with one role change, which changes a node's label.
trace::Batch oneMoreRole(std::uint64_t seq, int i) {
    trace::Batch batch;
    const auto zxid = Zxid::of(Epoch{1}, static_cast<std::uint32_t>(i));
    batch.endTime = VirtualTime::ofMs(2000 + i);
    batch.records.push_back(
        {seq + 1, batch.endTime, 0, NodeId{static_cast<std::uint8_t>(1 + i % 9)},
         trace::RoleChanged{trace::Role::Following, trace::Phase::Broadcast, NodeId{1}, Epoch{1}, zxid}});
    return batch;
}

}  // namespace

class BenchCanvas : public QObject {
    Q_OBJECT
private slots:
    void frameStaysWithinAllocationLimit_data() {
        QTest::addColumn<int>("messages");
        QTest::addColumn<bool>("changes");
        QTest::addColumn<int>("maxAllocations");
        QTest::newRow("500 messages") << 500 << false << 300;
        QTest::newRow("500 messages, new state in every frame") << 500 << true << 900;
        QTest::newRow("5000 messages") << 5000 << false << 300;
    }
    void frameStaysWithinAllocationLimit() {
        QFETCH(int, messages);
        QFETCH(bool, changes);
        QFETCH(int, maxAllocations);
        const Membership membership = Membership::ofSize(9, 0);
        TraceIndex index({membership});
        ViewState state;
        ReadOnlySink sink;
        TopologyCanvas canvas(index, state, sink);
        canvas.resize(1280, 800);
        canvas.setTheme(darkTheme());
        index.append(busyEnsemble(membership, messages));
        if (index.inFlightMessages().size() != static_cast<std::size_t>(messages))
            qFatal("not all messages are in flight");

        QImage frame(1280, 800, QImage::Format_ARGB32_Premultiplied);
        std::vector<double> times;
        std::vector<std::uint64_t> allocations;
        for (int i = 0; i < 800; ++i) {
            canvas.setTime(VirtualTime::ofMs(std::max(messages, 2000 * changes) + i * 2));
            if (changes) index.append(oneMoreRole(index.records().lastSeq(), i));
            const auto allocated = test::allocated;
            const double begin = cpuMs();
            canvas.render(&frame);
            if (i < 50) continue;  // the first frames draw and cache the message labels
            times.push_back(cpuMs() - begin);
            allocations.push_back((test::allocated - allocated).blocks);
        }
        std::sort(times.begin(), times.end());
        std::sort(allocations.begin(), allocations.end());
        const auto p99 = allocations[allocations.size() * 99 / 100];
        qInfo("canvas 1280x800, 9 nodes, %s: median %.2f ms, 99th percentile %.2f ms; allocations %llu and %llu",
              QTest::currentDataTag(), times[times.size() / 2], times[times.size() * 99 / 100],
              static_cast<unsigned long long>(allocations[allocations.size() / 2]),
              static_cast<unsigned long long>(p99));
        QVERIFY2(p99 <= static_cast<std::uint64_t>(maxAllocations), "a frame exceeds the allocation limit");
    }
};

QTEST_MAIN(BenchCanvas)
#include "bench_canvas.moc"
