#include <QAbstractItemModelTester>
#include <QApplication>
#include <QSignalSpy>
#include <QTest>
#include <deque>

#include "app/model/index/activity_history.h"
#include "app/model/index/trace_index.h"
#include "app/model/run/event_log_model.h"
#include "app/model/run/live_command_sink.h"
#include "app/model/run/run.h"
#include "app/model/state/role_timers.h"
#include "app/model/text/write_availability_text.h"
#include "tests/support/batches.h"
#include "tests/support/sliced_work.h"
#include "tests/support/small_ensemble.h"
#include "tests/support/state_summary.h"
#include "tests/support/timers.h"

namespace tst_trace_index {

using namespace qs;
using namespace qs::model;

namespace {
const auto Z1 = Zxid::of(Epoch{1}, 1);
const auto Z2 = Zxid::of(Epoch{1}, 2);

QString sentence(const TraceIndex& index) {
    return writeAvailabilityText(index.shownState());
}

/// Returns a run of many small batches with messages, commits, cut links, restarts and tree resets.
std::vector<trace::Batch> longRun(int transactions) {
    std::vector<trace::Batch> out;
    test::Batches b;
    std::deque<std::uint64_t> inFlight;
    VirtualTime at;
    b.add(at, 1, trace::RoleChanged{trace::Role::Leading, trace::Phase::Broadcast, NodeId{1}, Epoch{1}, {}});
    for (int i = 1; i <= transactions; ++i) {
        at = at + VirtualTime::ofMs(1 + i % 7);
        const auto zxid = Zxid::of(Epoch{1}, static_cast<std::uint32_t>(i));
        const auto txn = b.create(zxid, "/n" + std::to_string(i));
        b.add(at, 1, trace::Proposed{txn, zxid});
        inFlight.push_back(b.add(at, 1, b.message(2, trace::MessageKind::Proposal, zxid, at + VirtualTime::ofMs(10))));
        b.add(at, 2 + i % 2, trace::TimerSet{trace::TimerKind::LeaderTick, at + VirtualTime::ofMs(500)});
        b.add(at, 2, trace::TxnLogged{txn, zxid});
        b.add(at, 1, trace::ProposalAcked{NodeId{2}, zxid});
        if (i % 5 != 0) b.add(at, 1, trace::Committed{txn, zxid, 6});
        b.add(at, 1 + i % 3, trace::Applied{txn, zxid});
        if (i % 11 == 0) b.add(at, 3, trace::TreeReset{{txn.index / 2}, {}});
        const bool isCut = i % 2 == 0;
        if (i % 13 < 2) b.add(at, 0, trace::FaultChanged{FaultKind::Cut, isCut, NodeId{1}, NodeId{3}});
        if (i % 3 == 0) b.add(at, 1, trace::MessageHeld{inFlight.back()});
        if (inFlight.size() > 4) {
            b.add(at, 2, trace::MessageReceived{inFlight.front(), NodeId{1}, trace::MessageKind::Proposal, {}});
            inFlight.pop_front();
        }
        if (i % 97 == 0) b.add(at, 3, trace::NodeKilled{1});
        if (i % 97 == 1) b.add(at, 3, trace::NodeStarted{2});
        out.push_back(b.take());
    }
    return out;
}
}  // namespace

class TestTraceIndex : public QObject {
    Q_OBJECT
private slots:
    /// A read-only replica expires the sessions of its own clients, just as a leader does for the ensemble.
    void sessionTimerRunsInReadOnlyMode() {
        TraceIndex index{trace::EnsembleSettings{Membership::ofSize(3, 0)}};
        test::Batches b;
        const auto runsAfter = [&](const trace::Event& event) {
            b.add({}, 1, event);
            index.append(b.take());
            return isTimerActiveInRole(trace::TimerKind::SessionTick, index.node(NodeId{1}));
        };
        QVERIFY(!runsAfter(trace::RoleChanged{trace::Role::Looking, trace::Phase::Election, {}, {}, {}}));
        QVERIFY(runsAfter(trace::ReadOnlyChanged{true, {}}));
        QVERIFY(!runsAfter(trace::ReadOnlyChanged{false, {}}));
    }

    void tracksMessagesFromSendToReceive() {
        TraceIndex index({Membership::ofSize(3, 0)});
        test::Batches b;
        const auto sent =
            b.add(VirtualTime::ofMs(10), 1, b.message(2, trace::MessageKind::Ack, Z1, VirtualTime::ofMs(20)));
        index.append(b.take());
        QCOMPARE(index.inFlightMessages().size(), std::size_t{1});
        QCOMPARE(index.inFlightMessages().at(sent).progressAt(VirtualTime::ofMs(15)), 0.5);
        b.add(VirtualTime::ofMs(16), 1, trace::FaultChanged{FaultKind::Cut, true, NodeId{1}, NodeId{2}});
        b.add(VirtualTime::ofMs(16), 1, trace::MessageHeld{sent});
        index.append(b.take());
        QVERIFY(index.isLinkCut(NodeId{1}, NodeId{2}));
        QVERIFY(!index.isLinkCut(NodeId{2}, NodeId{1}));
        QCOMPARE(index.inFlightMessages().at(sent).progressAt(VirtualTime::ofMs(900)), 0.6);
        b.add(VirtualTime::ofMs(1000), 1, trace::MessageReleased{sent, VirtualTime::ofMs(1010)});
        index.append(b.take());
        QCOMPARE(index.inFlightMessages().at(sent).progressAt(VirtualTime::ofMs(1005)), 0.8);
        b.add(VirtualTime::ofMs(1010), 2, trace::MessageReceived{sent, NodeId{1}, trace::MessageKind::Ack, {}});
        index.append(b.take());
        QVERIFY(index.inFlightMessages().empty());
    }

    void treesFollowTheirHistory() {
        TraceIndex index({Membership::ofSize(3, 0)});
        test::Batches b;
        const auto t1 = b.create(Z1, "/a");
        const auto t2 = b.create(Z2, "/b");
        b.add({}, 1, trace::TreeReset{{}, {}});
        b.add({}, 1, trace::Applied{t1, Z1});
        b.add({}, 1, trace::Applied{t2, Z2});
        index.append(b.take());
        QVERIFY(index.node(NodeId{1}).tree.find("/b"));
        b.add({}, 1, trace::TreeReset{t1, Z1});
        b.add({}, 2, trace::TreeReset{t2, Z2});
        index.append(b.take());
        QVERIFY(index.node(NodeId{1}).tree.find("/a"));
        QVERIFY(!index.node(NodeId{1}).tree.find("/b"));
        QVERIFY(index.node(NodeId{2}).tree.find("/b"));
    }

    void tracksProposalUntilSuperseded() {
        TraceIndex index({Membership::ofSize(3, 0)});
        test::Batches b;
        const auto txn = b.create(Z1, "/a");
        b.add({}, 1, trace::RoleChanged{trace::Role::Leading, trace::Phase::Broadcast, NodeId{1}, Epoch{1}, {}});
        b.add({}, 1, trace::Proposed{txn, Z1});
        b.add({}, 2, trace::TxnLogged{txn, Z1});
        b.add({}, 1, trace::ProposalAcked{NodeId{2}, Z1});
        index.append(b.take());
        QCOMPARE(index.shownState().zab().proposals().size(), std::size_t{1});
        QVERIFY(index.shownState().zab().proposals().front().ackedBy.contains(NodeId{2}));
        QVERIFY(!index.shownState().zab().proposals().front().isCommitted);
        b.add(VirtualTime::ofMs(5), 1, trace::Committed{txn, Z1, 6});
        index.append(b.take());
        QVERIFY(index.shownState().zab().proposals().front().isCommitted);
        b.add(VirtualTime::ofMs(5000), 1, trace::TimerFired{});
        index.append(b.take());
        QCOMPARE(index.shownState().zab().proposals().size(), std::size_t{1});  // the newest proposal stays visible
        const auto next = b.create(Z2, "/b");
        b.add(VirtualTime::ofMs(5000), 1, trace::Proposed{next, Z2});
        index.append(b.take());
        QCOMPARE(index.shownState().zab().proposals().size(), std::size_t{2});  // the caption still counts its ACKs
        b.add(VirtualTime::ofMs(5005), 1, trace::Committed{next, Z2, 6});
        index.append(b.take());
        QCOMPARE(index.shownState().zab().proposals().size(), std::size_t{1});
        QVERIFY(index.shownState().zab().proposals().front().txn == next);
        b.add(VirtualTime::ofMs(5010), 1,
              trace::RoleChanged{trace::Role::Looking, trace::Phase::Election, {}, Epoch{1}, {}});
        b.add(VirtualTime::ofMs(9000), 1, trace::TimerFired{});
        index.append(b.take());
        QVERIFY(index.shownState().zab().proposals().empty());
        QCOMPARE(index.activity().commits().stretches({{}, index.now()}).first().first().y(), 1.0);
    }

    void statusDescribesWriteAvailability() {
        TraceIndex index({Membership::ofSize(3, 0)});
        QCOMPARE(sentence(index), QStringLiteral("Writes are unavailable with only 0 of 3 nodes (quorum is 2)."));
        test::Batches b;
        for (int n = 1; n <= 3; ++n) {
            b.add({}, n, trace::NodeStarted{1});
            b.add({}, n, trace::RoleChanged{trace::Role::Looking, trace::Phase::Election, {}, {}, {}});
        }
        index.append(b.take());
        QCOMPARE(sentence(index), QStringLiteral("Writes are unavailable during leader election."));
        b.add({}, 3, trace::RoleChanged{trace::Role::Leading, trace::Phase::Broadcast, NodeId{3}, Epoch{1}, {}});
        b.add({}, 3, trace::ServingStarted{Epoch{1}, {}, {}});
        index.append(b.take());
        QCOMPARE(sentence(index), QStringLiteral("Node 3 is elected and is synchronizing its followers."));
        b.add({}, 1, trace::RoleChanged{trace::Role::Following, trace::Phase::Broadcast, NodeId{3}, Epoch{1}, {}});
        b.add({}, 1, trace::ServingStarted{Epoch{1}, {}, {}});
        index.append(b.take());
        QCOMPARE(sentence(index), QStringLiteral("Node 3 is the leader. Nodes 1 and 3 accept writes."));
    }

    void historyMatchesEarlierLiveState() {
        const auto run = longRun(1500);
        TraceIndex index({Membership::ofSize(3, 0)});
        std::map<std::uint64_t, QString> summaries;  // state after each batch, keyed by the seq of its last record
        for (const trace::Batch& batch : run) {
            index.append(batch);
            summaries.emplace(index.shownState().seq(), test::summaryOf(index.shownState()));
        }
        QVERIFY(index.records().lastSeq() > 3 * 4096);
        QVERIFY(index.isLive());
        QSignalSpy moved(&index, &TraceIndex::cursorChanged);
        std::uint64_t jump = 1;
        for (int i = 0; i < 300; ++i) {
            jump = jump * 6364136223846793005u + 1442695040888963407u;
            const auto it = std::next(summaries.begin(), static_cast<std::ptrdiff_t>((jump >> 33) % summaries.size()));
            const VirtualTime time = index.records().at(it->first).at;
            if (it->first == index.records().lastSeq()) continue;
            if (i % 2 == 0) {
                index.seekToRecord(it->first);
            } else {
                index.seekToTime(time);
            }
            QVERIFY(!index.isLive());
            QCOMPARE(test::summaryOf(index.shownState()), it->second);
        }
        QVERIFY(moved.count() > 200);
        index.goLive();
        QCOMPARE(test::summaryOf(index.shownState()), std::prev(summaries.end())->second);
    }

    void findsRecordsByCauseAndTime() {
        RecordStore records;
        trace::Batch batch;
        batch.records = {
            {1, {}, 0, NodeId{1}, trace::FaultChanged{FaultKind::Frozen, true, NodeId{1}}},
            {2, VirtualTime::ofMs(3), 1, NodeId{1}, trace::FaultChanged{FaultKind::Frozen, false, NodeId{1}}},
            {3, VirtualTime::ofMs(3), 2, NodeId{1}, trace::FaultChanged{FaultKind::Frozen, false, NodeId{1}}},
            {4, VirtualTime::ofMs(5), 1, NodeId{1}, trace::FaultChanged{FaultKind::Frozen, false, NodeId{1}}}};
        records.append(batch);
        QCOMPARE(records.lastSeqAt(VirtualTime::ofMs(3)), std::uint64_t{3});
        QCOMPARE(records.lastSeqAt(VirtualTime::ofMs(4)), std::uint64_t{3});
        QCOMPARE(records.lastSeqAt(VirtualTime::ofMs(-1)), std::uint64_t{0});
    }

    void rejectsCommandsWhileViewingHistory() {
        struct Sink : CommandSink {
            void submit(const command::Command&) override { ++received; }
            int received = 0;
        } target;
        TraceIndex index({Membership::ofSize(3, 0)});
        for (const trace::Batch& batch : longRun(3))
            index.append(batch);
        LiveStatus status;
        ViewState state;
        LiveCommandSink sink(target, index, state, status);
        QSignalSpy refused(&sink, &LiveCommandSink::commandRejected);
        index.seekToRecord(5);
        sink.submit(command::HealAll{});
        QCOMPARE(target.received, 0);
        QCOMPARE(refused.count(), 1);
        index.goLive();
        sink.submit(command::HealAll{});
        QCOMPARE(target.received, 1);
    }

    /// A different node may be the leader after the first click of a double click.
    void doubleClickCrashesOnlyOneLeader() {
        const auto restoreInterval = test::extendDoubleClickInterval();
        struct Sink : CommandSink {
            void submit(const command::Command& command) override { received << commandText(command); }
            QStringList received;
        } target;
        TraceIndex index({Membership::ofSize(3, 0)});
        LiveStatus status;
        ViewState state;
        LiveCommandSink sink(target, index, state, status);
        const command::Command kill = command::Kill{{command::NodeSelector::leader()}};
        const command::Command cut = command::parse("cut minority<->majority").value();
        for (int i = 0; i < 2; ++i) {
            sink.submit(kill);
            sink.submit(command::HealAll{});
        }
        QCOMPARE(target.received.join(u','), QStringLiteral("kill leader,heal all,heal all"));
        target.received.clear();
        sink.submitAll({cut});
        sink.submitAll({command::HealAll{}, cut});
        QCOMPARE(target.received.join(u','), QStringLiteral("cut minority<->majority"));
        sink.submit(kill);
        QApplication::setDoubleClickInterval(0);
        const auto acceptsAnotherClick = [&] {
            sink.submit(kill);
            return target.received.size() > 2;
        };
        QVERIFY(QTest::qWaitFor(acceptsAnotherClick));
        QCOMPARE(target.received.join(u','), QStringLiteral("cut minority<->majority,kill leader,kill leader"));
    }

    void eventListHidesRoutineEventsByDefault() {
        RecordStore records;
        EventLogModel model(records);
        QAbstractItemModelTester tester(&model);
        test::Batches b;
        b.add({}, 1, trace::NodeKilled{1});
        b.add({}, 1, trace::TimerFired{trace::TimerKind::LeaderTick});
        records.append(b.take());
        model.readNewRecords();
        test::finishSlicedWork();
        QCOMPARE(model.rowCount(), 1);
        model.setShowAllRecords(true);
        test::finishSlicedWork();
        QCOMPARE(model.rowCount(), 2);
        model.setFilter(QStringLiteral("CRASHED"));
        test::finishSlicedWork();
        QCOMPARE(model.rowCount(), 1);
        QCOMPARE(model.data(model.index(0, EventLogModel::Description)).toString(), QStringLiteral("crashed"));
        QCOMPARE(model.index(0, EventLogModel::Node).data().toString(), QStringLiteral("1"));
        QCOMPARE(model.index(0, EventLogModel::Type).data().toString(), QStringLiteral("NodeKilled"));
        QCOMPARE(model.rowOf(1), 0);
        QCOMPARE(model.rowOf(2), -1);
    }

    /// Events use the same client name as the topology view, so filtering by that name finds all of its activity.
    void eventsNameTheirClient() {
        test::SmallEnsemble ensemble;
        Run run(trace::EnsembleSettings{Membership::ofSize(3, 0)});
        ensemble.observer = [&run](const trace::Batch& batch) { run.append(batch); };
        for (const char* text : {"client ada: create /a x", "client bob: create /b x"})
            ensemble.run(text);
        ensemble.settle();
        run.eventLog.setFilter(QStringLiteral("client ada"));
        test::finishSlicedWork();
        QStringList rows;
        for (int row = 0; row < run.eventLog.rowCount(); ++row)
            rows << run.eventLog.index(row, EventLogModel::Description).data().toString();
        const auto has = [&rows](const char* text) {
            return std::ranges::any_of(rows, [text](const QString& row) { return row.endsWith(QLatin1String(text)); });
        };
        QVERIFY2(has("client ada requested create2 /a"), qPrintable(rows.join(u'\n')));
        QVERIFY(has("proposed 1:2 create /a (1 byte), for client ada"));
        QVERIFY(has("session of client ada opened (timeout 4000 ms)"));
        QVERIFY(!rows.join(u' ').contains(QStringLiteral("bob")));
    }

    /// A client that cannot get a session retries for minutes. All other events keep their own rows.
    void collapsesFailedConnectionsIntoOneRow() {
        RecordStore records;
        EventLogModel model(records);
        QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::Fatal);
        test::Batches b;
        std::uint32_t connection = 0;
        const auto end = [&](int node, int times, SessionId session = {}) {
            for (int i = 0; i < times; ++i)
                b.add({}, node, trace::ClientDisconnected{ConnectionId{++connection}, session, {}});
            records.append(b.take());
            model.readNewRecords();
            test::finishSlicedWork();
        };
        const auto text = [&model](int row) { return model.index(row, EventLogModel::Description).data().toString(); };
        end(4, 1);
        const QString alone = text(0);
        end(4, 19);
        QCOMPARE(model.rowCount(), 1);
        QCOMPARE(text(0), alone + QStringLiteral(" (and 19 more)"));
        end(5, 1);                   // another node
        end(4, 2, SessionId{0x77});  // sessions that lose their connections
        QCOMPARE(model.rowCount(), 4);
        b.add({}, 4, trace::SessionOpened{ConnectionId{99}, SessionId{0x78}, 4000, false});
        end(4, 3);
        QCOMPARE(model.rowCount(), 6);
        model.setFilter(QStringLiteral("connection 7 "));
        test::finishSlicedWork();
        QCOMPARE(model.rowCount(), 1);  // filtering still finds a collapsed connection
        model.setFilter({});
        test::finishSlicedWork();
        QCOMPARE(model.rowCount(), 6);
        model.setShowAllRecords(true);
        test::finishSlicedWork();
        QCOMPARE(model.rowCount(), 27);
    }

    /// A partition is a single fault, so creating or healing it takes one row.
    void collapsesLinksOfOneCommandIntoOneRow() {
        RecordStore records;
        EventLogModel model(records);
        test::Batches b;
        const auto change = [&](bool hasCause, bool isCut) {
            const std::uint64_t command = b.add({}, 1, trace::TimerFired{trace::TimerKind::LeaderTick});
            for (const auto& [from, to] : {std::pair(1, 3), std::pair(3, 1), std::pair(2, 3), std::pair(3, 2)})
                b.add({}, 0,
                      trace::FaultChanged{FaultKind::Cut, isCut, NodeId{std::uint8_t(from)}, NodeId{std::uint8_t(to)}},
                      hasCause ? command : 0);
            records.append(b.take());
            model.readNewRecords();
            test::finishSlicedWork();
        };
        change(true, true);
        QCOMPARE(model.rowCount(), 1);
        QCOMPARE(model.index(0, EventLogModel::Description).data().toString(),
                 QStringLiteral("link 1->3 cut (and 3 more)"));
        change(true, false);
        QCOMPARE(model.rowCount(), 2);
        change(false, true);
        QCOMPARE(model.rowCount(), 6);
        model.setShowAllRecords(true);
        test::finishSlicedWork();
        QCOMPARE(model.rowCount(), 15);
    }

    /// The run is too long to read in one time slice. readUpTo() reads up to a given record immediately, and the model
    /// reads the rest in later event loop iterations.
    void longRunsAreReadInSlices() {
        RecordStore records;
        EventLogModel model(records);
        QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::Fatal);
        model.setShowAllRecords(true);
        test::Batches b;
        constexpr int Many = 200'000;
        for (int i = 0; i < Many; ++i)
            b.add({}, 1, trace::FaultChanged{FaultKind::Frozen, true, NodeId{1}});
        records.append(b.take());
        model.readUpTo(Many / 2);
        QCOMPARE(model.rowCount(), Many / 2);
        QCOMPARE(model.rowOf(Many / 2), Many / 2 - 1);
        model.setFilter(QStringLiteral("matches no record"));
        QCOMPARE(model.rowCount(), 0);
        model.setFilter({});
        test::finishSlicedWork();
        QCOMPARE(model.rowCount(), Many);
    }
};

QTEST_MAIN(TestTraceIndex)

}  // namespace tst_trace_index

#include "tst_trace_index.moc"
