// Tests for Recorder. A collector builds a trace from the recorder's output. The trace must match what the server's
// driver reported, and must not lose or repeat anything when a new stream starts.
#include <QTest>

#include "engine/server/control/trace_collector.h"
#include "engine/server/program/trace_recorder.h"
#include "tests/support/process_trace.h"

namespace tst_recorder {

using namespace qs;
using namespace qs::server;
using namespace qs::test;

namespace {

constexpr NodeId Self{1};
constexpr NodeId Peer{2};

/// Feeds the collector with everything that the recorder has written since the last call.
void transfer(TraceRecorder& recorder, control::TraceCollector& collector) {
    QCOMPARE(feed(collector, Self, recorder.takeSections()), QString());
}

}  // namespace

class TestRecorder : public QObject {
    Q_OBJECT
private slots:
    void streamRolloverPreservesTrace_data() {
        QTest::addColumn<int>("longest");
        QTest::newRow("single stream") << 1'000'000'000;
        QTest::newRow("new stream each time") << 1;
    }
    /// The merged trace does not depend on the number of streams, except that causes in an earlier stream are missing.
    void streamRolloverPreservesTrace() {
        QFETCH(int, longest);
        TraceRecorder recorder(Self, trace::EnsembleSettings{Membership::ofSize(3, 0)},
                               static_cast<std::size_t>(longest));
        control::TraceCollector collector({});
        recorder.onRecovered(storage::recover(storage::FileContentMap{}).value());
        transfer(recorder, collector);
        recorder.updateClock();
        recorder.onTimerSet({TimerKind::LeaderTimeout, VirtualTime::ofMs(10)});
        recorder.onEventEmitted({trace::ClientConnected{ConnectionId{7}, true}});
        transfer(recorder, collector);
        for (std::uint32_t i = 1; i <= 3; ++i) {
            recorder.updateClock();
            recorder.onPersistSubmitted(zab::Persist{i, zab::AppendTxn{txn(i)}});
            transfer(recorder, collector);  // no new stream starts while a persist is in flight
            recorder.updateClock();
            recorder.onPersistsDurable(i);
            recorder.onEventEmitted({trace::Committed{{}, txn(i)->zxid, 2}, txn(i)});
            transfer(recorder, collector);
        }
        recorder.updateClock();
        recorder.onPersistSubmitted(zab::Persist{4, zab::TruncateLog{txn(1)->zxid}});
        recorder.onPersistsDurable(4);
        recorder.onTimerSet({TimerKind::LeaderTimeout, VirtualTime::ofMs(10)});  // already running, so no new record
        recorder.onTimerFired(TimerKind::LeaderTimeout);
        recorder.onEventEmitted(
            {trace::ClientDisconnected{ConnectionId{7}, {}, {}}, nullptr, "the client closed the connection"});
        transfer(recorder, collector);
        const trace::Batch batch = collector.takeRecords(VirtualTime::never());
        QCOMPARE(all<trace::NodeStarted>(batch).size(), 1UZ);
        QCOMPARE(batch.txns.size(), 3UZ);
        for (std::uint32_t i = 0; i < 3; ++i)
            QCOMPARE(batch.txns[i].previous.index, i);
        const auto durable = all<trace::Persisted>(batch);
        QCOMPARE(durable.size(), 4UZ);
        for (std::uint32_t i = 0; i < 3; ++i)
            QCOMPARE(trace::as<trace::Persisted>(*durable[i])->txn.index, i + 1);
        QCOMPARE(trace::as<trace::Persisted>(*durable[3])->txn.index, std::uint32_t{1});
        QCOMPARE(all<trace::TimerSet>(batch).size(), 1UZ);
        QCOMPARE(all<trace::TimerFired>(batch).size(), 1UZ);
        QCOMPARE(trace::as<trace::ClientDisconnected>(*all<trace::ClientDisconnected>(batch).at(0))->connection.value,
                 std::uint32_t{1});
        QCOMPARE(batch.texts.size(), 1UZ);
    }

    void newStreamRepeatsLittleData_data() {
        QTest::addColumn<std::uint32_t>("committed");
        QTest::newRow("all but the last three") << std::uint32_t{57};
        QTest::newRow("nothing") << std::uint32_t{0};
    }
    /// Together, the transactions far exceed the stream size limit. The uncommitted ones can still be truncated.
    void newStreamRepeatsLittleData() {
        QFETCH(std::uint32_t, committed);
        constexpr std::size_t Size = 512 * 1024;
        constexpr std::uint32_t Count = 60;
        TraceRecorder recorder(Self, trace::EnsembleSettings{Membership::ofSize(3, 0)}, 10 * Size);
        control::TraceCollector collector({});
        recorder.onRecovered(storage::recover(storage::FileContentMap{}).value());
        std::size_t totalBytes = 0;
        const auto persist = [&](std::uint64_t id, const zab::DurableOp& op) {
            recorder.updateClock();
            recorder.onPersistSubmitted(zab::Persist{id, op});
            recorder.onPersistsDurable(id);
            const std::string sections = recorder.takeSections();
            totalBytes += sections.size();
            QCOMPARE(feed(collector, Self, sections), QString());
        };
        for (std::uint32_t i = 1; i <= Count; ++i) {
            tree::Txn large = *txn(i);
            large.body = tree::SetDataTxn{"/", tree::Data(std::string(Size, 'x'))};
            if (i <= committed) recorder.setCommittedZxid(large.zxid);
            persist(i, zab::AppendTxn{std::make_shared<const tree::Txn>(large)});
        }
        persist(Count + 1, zab::TruncateLog{txn(57)->zxid});
        QVERIFY(totalBytes < (committed > 0 ? 3 : 10) * Count * Size / 2);
        const trace::Batch batch = collector.takeRecords(VirtualTime::never());
        QCOMPARE(batch.txns.size(), std::size_t{Count});
        QCOMPARE(trace::as<trace::Persisted>(*all<trace::Persisted>(batch).back())->txn.index, std::uint32_t{57});
    }

    /// Later records refer to a queued vote by its seq in the stream, so no new stream starts until the vote is sent.
    void queuedVoteDefersRollover() {
        TraceRecorder recorder(Self, trace::EnsembleSettings{Membership::ofSize(3, 0)}, 1);
        control::TraceCollector collector({});
        recorder.onRecovered(storage::recover(storage::FileContentMap{}).value());
        recorder.updateClock();
        const std::uint64_t vote = recorder.onVoteSent(Peer, {}, true);
        transfer(recorder, collector);
        recorder.onElectionConnected(Peer, control::LinkName::of(Peer, 40'000));
        recorder.onVoteReleased(vote);
        transfer(recorder, collector);
        const trace::Batch batch = collector.takeRecords(VirtualTime::never());
        const auto sent = all<trace::MessageSent>(batch);
        const auto released = all<trace::MessageReleased>(batch);
        QCOMPARE(sent.size(), 1UZ);
        QCOMPARE(released.size(), 1UZ);
        QCOMPARE(trace::as<trace::MessageReleased>(*released[0])->sent, sent[0]->seq);
    }

    /// The peer has no gap. Its receipts must still be matched to the right messages afterward.
    void gapKeepsConnectionsAndEndsWithTheTree() {
        const trace::EnsembleSettings settings{Membership::ofSize(3, 0)};
        const auto link = control::LinkName::of(Peer, 40'000);
        TraceRecorder recorder(Self, settings, 1);
        TraceRecorder peer(Peer, settings);
        control::TraceCollector collector({});
        recorder.onConnectionOpened(Peer, 1, link);
        peer.onConnectionOpened(Self, 1, link);
        tree::Tree tree;
        const auto write = [&](std::uint32_t counter) {
            recorder.updateClock();
            recorder.onPersistSubmitted(zab::Persist{counter, zab::AppendTxn{txn(counter)}});
            recorder.onPacketSent(Peer, 1, zab::Commit{txn(counter)->zxid});
            recorder.onEventEmitted({trace::Applied{{}, txn(counter)->zxid}, txn(counter)});
            tree.apply(*txn(counter));
            peer.updateClock();
            peer.onReceived(Self, 1, MessageKind::Commit);
            transfer(recorder, collector);
        };
        const auto respond = [&recorder](std::int32_t xid) {
            recorder.onEventEmitted({trace::ClientReturn{ConnectionId{7}, {}, xid, 5, {}, {}}});
        };

        recorder.onEventEmitted({trace::ClientCall{ConnectionId{7}, {}, 1, 5, {}}});
        write(1);
        recorder.beginGap();
        recorder.onEventEmitted({trace::ClientCall{ConnectionId{7}, {}, 2, 5, {}}});
        recorder.onEventEmitted({trace::ClientConnected{ConnectionId{8}, true}});
        respond(1);
        respond(2);
        write(2);
        write(3);

        trace::Batch resumption = recorder.endGap();
        resumption.txns.front().treeAfterTxn = std::make_shared<const tree::Tree>(tree);
        std::string sections;
        trace::StreamWriter(sections, settings).write(resumption);
        QCOMPARE(feed(collector, Self, sections), QString());
        write(4);
        QCOMPARE(feed(collector, Peer, peer.takeSections()), QString());

        const trace::Batch batch = collector.takeRecords(VirtualTime::never());
        QCOMPARE(all<trace::TraceGap>(batch).size(), 2UZ);
        QCOMPARE(all<trace::ClientConnected>(batch).size(), 1UZ);
        QCOMPARE(all<trace::ClientCall>(batch).size(), 1UZ);
        QCOMPARE(all<trace::ClientReturn>(batch).size(), 1UZ);
        QCOMPARE(all<trace::MessageSent>(batch).size(), 2UZ);
        QCOMPARE(all<trace::MessageReceived>(batch).size(), 2UZ);
        QCOMPARE(all<trace::MessageReceived>(batch).back()->cause, all<trace::MessageSent>(batch).back()->seq);

        const trace::TxnRef last = trace::as<trace::Applied>(*all<trace::Applied>(batch).back())->txn;
        const trace::TreePtr& before = collector.tables().treeAfter(collector.tables().previous(last));
        QVERIFY(before);
        QVERIFY(before->find("/n3"));
    }

    /// A client's request is the cause of the work done for it. Requests that arrive together do not cause each other.
    void requestCausesItsEffects() {
        TraceRecorder recorder(Self, trace::EnsembleSettings{Membership::ofSize(3, 0)});
        control::TraceCollector collector({});
        recorder.onRecovered(storage::recover(storage::FileContentMap{}).value());
        recorder.updateClock();
        for (int xid = 1; xid <= 2; ++xid) {
            recorder.onEventEmitted({trace::ClientCall{ConnectionId{7}, SessionId{7}, xid, 5, {}}});
            recorder.onEventEmitted({trace::Notice{}});
        }
        transfer(recorder, collector);
        const trace::Batch batch = collector.takeRecords(VirtualTime::never());
        const auto calls = all<trace::ClientCall>(batch);
        const auto effects = all<trace::Notice>(batch);
        for (std::size_t i = 0; i < 2; ++i) {
            QCOMPARE(calls[i]->cause, std::uint64_t{0});
            QCOMPARE(effects[i]->cause, calls[i]->seq);
        }
    }

    /// All chunks of a snapshot count as one message, because they are delivered as one.
    void snapshotsAreSentOnce() {
        TraceRecorder recorder(Self, trace::EnsembleSettings{Membership::ofSize(3, 0)});
        control::TraceCollector collector({});
        recorder.onRecovered(storage::recover(storage::FileContentMap{}).value());
        recorder.updateClock();
        recorder.onConnectionOpened(Peer, 5, control::LinkName::of(Peer, 40'000));
        for (std::uint32_t piece = 1; piece <= 3; ++piece)
            recorder.onPacketSent(Peer, 5, zab::SnapData{{}, piece});
        recorder.onPacketSent(Peer, 6, zab::UpToDate{});  // no such connection
        transfer(recorder, collector);
        QCOMPARE(all<trace::MessageSent>(collector.takeRecords(VirtualTime::never())).size(), 1UZ);
    }
};

QTEST_APPLESS_MAIN(TestRecorder)

}  // namespace tst_recorder

#include "tst_recorder.moc"
