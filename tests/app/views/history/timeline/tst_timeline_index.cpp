#include <QTest>

#include "app/views/history/timeline/timeline_index.h"
#include "tests/support/batches.h"
#include "tests/support/indexed_records.h"

namespace tst_timeline_index {

using namespace qs;
using namespace qs::app;

class TestTimelineIndex : public QObject {
    Q_OBJECT
private slots:
    void messagesEndWhenReceivedOrDropped() {
        test::IndexedRecords records;
        TimelineIndex timeline(records, records.intervals, Membership::ofSize(3, 0));
        test::Batches b;
        const auto one = b.add({}, 1, b.message(2, MessageKind::Ack, {}, VirtualTime::ofMs(9)));
        const auto two = b.add({}, 1, b.message(3, MessageKind::Ack, {}, VirtualTime::ofMs(9)));
        records.append(b.take());
        timeline.readNewRecords();
        QCOMPARE(timeline.inFlightMessages(), (std::vector<std::uint32_t>{1, 2}));
        const auto got = b.add(VirtualTime::ofMs(9), 2, trace::MessageReceived{one, NodeId{1}, MessageKind::Ack, {}});
        const auto lost =
            b.add(VirtualTime::ofMs(9), 3, trace::MessageDropped{two, trace::DropReason::DroppedByCommand});
        records.append(b.take());
        QCOMPARE(timeline.readNewRecords(), one);  // the first record that changed: message `one` has ended
        QCOMPARE(timeline.messageEndSeq(one), got);
        QCOMPARE(timeline.messageEndSeq(two), lost);
        QVERIFY(timeline.inFlightMessages().empty());
    }

    void tracksInFlightMessagesPerChunk() {
        test::IndexedRecords records;
        TimelineIndex timeline(records, records.intervals, Membership::ofSize(3, 0));
        test::Batches b;
        const auto held = b.add({}, 1, b.message(2, MessageKind::Ack, {}, VirtualTime::never()));
        while (b.add({}, 1, trace::NodeFrozen{}) < 3 * TimelineIndex::RecordsPerChunk) {
        }
        b.add({}, 2, trace::MessageReceived{held, NodeId{1}, MessageKind::Ack, {}});
        records.append(b.take());
        timeline.readNewRecords();
        QVERIFY(timeline.inFlightAtChunkOf(5).empty());
        QCOMPARE(timeline.inFlightAtChunkOf(2 * TimelineIndex::RecordsPerChunk + 7),
                 std::vector<std::uint32_t>{static_cast<std::uint32_t>(held)});
    }

    /// In a local cluster, a session is named only after it has opened.
    void sessionsOfOneClientShareLane() {
        test::IndexedRecords records;
        TimelineIndex timeline(records, records.intervals, Membership::ofSize(3, 0));
        std::map<SessionId, std::string> names;
        timeline.setProgramLookup([&names](SessionId session) { return names[session]; });
        test::Batches b;
        constexpr std::uint32_t Sessions = 40;
        for (std::uint32_t i = 1; i <= Sessions; ++i) {
            b.add({}, 1, trace::SessionOpened{ConnectionId{i}, SessionId{i}, 4000, false});
            while (b.add({}, 1, trace::ClientCall{ConnectionId{i}, SessionId{i}, 1, 4, {}}) %
                       TimelineIndex::RecordsPerBlock !=
                   0) {
            }
            records.append(b.take());
            timeline.readNewRecords();
            names[SessionId{i}] = i % 2 == 0 ? "bob" : "ann";
            timeline.readNewRecords();
            QCOMPARE(timeline.laneOf(records.at(records.size())), std::size_t{5 - i % 2});
        }
        QCOMPARE(timeline.lanes().size(), std::size_t{6});
        QCOMPARE(timeline.categoryCountsBefore(5, records.size() + 1)[static_cast<std::size_t>(RecordCategory::Client)],
                 static_cast<std::uint32_t>(Sessions / 2 * (TimelineIndex::RecordsPerBlock - 1)));
    }

    void recordsStatesAndFaultsAsIntervals() {
        test::IndexedRecords records;
        TimelineIndex timeline(records, records.intervals, Membership::ofSize(3, 0));
        test::Batches b;
        b.add(VirtualTime::ofMs(1), 2, trace::NodeStarted{1});
        b.add(VirtualTime::ofMs(2), 2, trace::RoleChanged{trace::Role::Looking, trace::Phase::Election, {}, {}, {}});
        b.add(VirtualTime::ofMs(3), 2, trace::NodeFrozen{});
        b.add(VirtualTime::ofMs(4), 2, trace::NodeThawed{});
        b.add(VirtualTime::ofMs(5), 0, trace::LinkChanged{NodeId{1}, NodeId{2}, trace::LinkState::Cut});
        b.add(VirtualTime::ofMs(6), 2, trace::NodeKilled{1});
        records.append(b.take());
        timeline.readNewRecords();
        const auto& stretches = timeline.stateSpans(NodeId{2});
        QCOMPARE(stretches.size(), std::size_t{6});
        QVERIFY(stretches[3].isFrozen);
        QVERIFY(!stretches[4].isFrozen);
        QVERIFY(!stretches[5].isAlive);
        QCOMPARE(timeline.faults().size(), std::size_t{3});
        QCOMPARE(timeline.faults()[0].endAt.ms(), 4);
        QCOMPARE(timeline.faults()[1].endSeq, std::uint64_t{0});
        b.add(VirtualTime::ofMs(9), 0, trace::LinkChanged{NodeId{1}, NodeId{2}, trace::LinkState::Up});
        records.append(b.take());
        QCOMPARE(timeline.readNewRecords(), std::uint64_t{5});
        QCOMPARE(timeline.faults()[1].endAt.ms(), 9);
        QCOMPARE(timeline.faults()[2].endSeq, std::uint64_t{0});
    }

    /// categoryCountsBefore() sums whole blocks. The result must equal a record-by-record count.
    void countsMatchReferenceImplementation() {
        test::IndexedRecords records;
        TimelineIndex timeline(records, records.intervals, Membership::ofSize(3, 0));
        test::Batches b;
        for (int i = 0; i < 5000; ++i) {
            if (i % 3 == 0) {
                b.add({}, 1 + i % 2, trace::Committed{});
            } else {
                b.add({}, 1 + i % 3, b.message(2, i % 5 == 0 ? MessageKind::Ping : MessageKind::Ack, {}, {}));
            }
        }
        records.append(b.take());
        timeline.readNewRecords();
        constexpr auto Message = static_cast<std::size_t>(RecordCategory::Message);
        constexpr auto Transaction = static_cast<std::size_t>(RecordCategory::Transaction);
        for (const std::uint64_t end : {1u, 65u, 129u, 3201u, 4993u}) {
            CategoryCounts want{};
            for (std::uint64_t seq = 1; seq < end; ++seq) {
                const trace::Record& r = records.at(seq);
                if (r.node != NodeId{2}) continue;
                const auto* sent = trace::as<trace::MessageSent>(r);
                if (sent && sent->kind == MessageKind::Ack) ++want[Message];
                if (!sent) ++want[Transaction];
            }
            QCOMPARE(timeline.categoryCountsBefore(timeline.laneOf(NodeId{2}), end), want);
        }
    }

    void sessionsHaveLanes() {
        test::IndexedRecords records;
        TimelineIndex timeline(records, records.intervals, Membership::ofSize(3, 0));
        test::Batches b;
        b.add({}, 1, trace::SessionOpened{ConnectionId{7}, SessionId{77}, 4000, false});
        const auto call = b.add({}, 1, trace::ClientCall{ConnectionId{7}, SessionId{77}, 1, 1, {}});
        b.add({}, 2, trace::SessionOpened{ConnectionId{8}, SessionId{77}, 4000, true});
        records.append(b.take());
        timeline.readNewRecords();
        QCOMPARE(timeline.lanes().size(), std::size_t{5});
        QCOMPARE(timeline.laneOf(records.at(call)), std::size_t{4});
        for (int i = 0; i < 40; ++i)
            b.add({}, 1, trace::SessionOpened{ConnectionId{100u + i}, SessionId{1000 + i}, 4000, false});
        records.append(b.take());
        timeline.readNewRecords();
        QCOMPARE(timeline.lanes().size(), std::size_t{4 + 16});
        QVERIFY(!timeline.lanes().back().session);  // the last lane holds all further sessions
    }
};

QTEST_MAIN(TestTimelineIndex)

}  // namespace tst_timeline_index

#include "tst_timeline_index.moc"
