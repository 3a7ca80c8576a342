// Tests the state that TraceIndex derives from records, live and in history, and the command sink and event list on it.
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
#include "tests/support/scripted_run.h"
#include "tests/support/sliced_work.h"
#include "tests/support/state_summary.h"
#include "tests/support/timers.h"
#include "tests/support/waiting.h"

namespace tst_trace_index {

using namespace qs;
using namespace qs::model;
using test::Time;

namespace {

const auto Z1 = Zxid::of(Epoch{1}, 1);
const auto Z2 = Zxid::of(Epoch{1}, 2);

/// A handwritten trace in an event list that has no index and no clients.
struct ListedEvents : test::HandwrittenTrace {
    RecordStore store;
    EventLogModel model{store};

    void flush() {
        store.append(takeBatch());
        model.readNewRecords();
        test::finishSlicedWork();
    }
    void showAllRecords() {
        model.setShowAllRecords(true);
        test::finishSlicedWork();
    }
    void filter(const char* words) {
        model.setFilter(QString::fromLatin1(words));
        test::finishSlicedWork();
    }
    QString cell(int row, int column = EventLogModel::Description) const {
        return model.index(row, column).data().toString();
    }
};

/// Returns a run of many small batches with messages, commits, cut links, restarts and tree resets. Their periods are
/// primes, so that they occur in many combinations.
std::vector<trace::Batch> longRun(int transactions) {
    std::vector<trace::Batch> out;
    test::HandwrittenTrace trace;
    std::deque<std::uint64_t> inFlight;
    trace.add(1, trace::RoleChanged{trace::Role::Leading, trace::Phase::Broadcast, NodeId{1}, Epoch{1}, {}});
    for (int i = 1; i <= transactions; ++i) {
        trace.pass((1 + i % 7) * 1ms);
        const auto zxid = Zxid::of(Epoch{1}, static_cast<std::uint32_t>(i));
        const auto txn = trace.createTxn(zxid, "/n" + std::to_string(i));

        trace.add(1, trace::Proposed{txn, zxid});
        inFlight.push_back(
            trace.add(1, trace.message(2, trace::MessageKind::Proposal, zxid, trace.now() + Time(10ms))));
        trace.add(2 + i % 2, trace::TimerSet{trace::TimerKind::LeaderTick, trace.now() + Time(500ms)});
        trace.add(2, trace::TxnLogged{txn, zxid});
        trace.add(1, trace::ProposalAcked{NodeId{2}, zxid});
        if (i % 5 != 0) trace.add(1, trace::Committed{txn, zxid, test::AckedByNodes1And2});
        trace.add(1 + i % 3, trace::Applied{txn, zxid});

        if (i % 11 == 0) trace.add(3, trace::TreeReset{{txn.index / 2}, {}});
        const bool isCut = i % 2 == 0;
        if (i % 13 < 2) trace.add(0, trace::FaultChanged{FaultKind::Cut, isCut, NodeId{1}, NodeId{3}});
        if (i % 3 == 0) trace.add(1, trace::MessageHeld{inFlight.back()});
        if (inFlight.size() > 4) {
            trace.add(2, trace::MessageReceived{inFlight.front(), NodeId{1}, trace::MessageKind::Proposal, {}});
            inFlight.pop_front();
        }
        if (i % 97 == 0) trace.add(3, trace::NodeKilled{1});
        if (i % 97 == 1) trace.add(3, trace::NodeStarted{2});
        out.push_back(trace.takeBatch());
    }
    return out;
}

}  // namespace

class TestTraceIndex : public QObject {
    Q_OBJECT
private slots:
    /// A read-only replica expires the sessions of its own clients, just as a leader does for the ensemble.
    void sessionTimerRunsInReadOnlyMode() {
        test::HandwrittenRun trace;
        const auto runsAfter = [&](const trace::Event& event) {
            trace.add(1, event);
            trace.flush();
            return isTimerActiveInRole(trace::TimerKind::SessionTick, trace.index.node(NodeId{1}));
        };
        QVERIFY(!runsAfter(trace::RoleChanged{trace::Role::Looking, trace::Phase::Election, {}, {}, {}}));
        QVERIFY(runsAfter(trace::ReadOnlyChanged{true, {}}));
        QVERIFY(!runsAfter(trace::ReadOnlyChanged{false, {}}));
    }

    void tracksMessagesFromSendToReceive() {
        test::HandwrittenRun trace;
        const auto sent = trace.at(10ms).add(1, trace.message(2, trace::MessageKind::Ack, Z1, 20ms));
        trace.flush();
        QCOMPARE(trace.index.inFlightMessages().size(), 1UZ);
        QCOMPARE(trace.index.inFlightMessages().at(sent).progressAt(Time(15ms)), 0.5);

        // The cut stops the message after 6 of its 10 ms.
        trace.at(16ms).add(1, trace::FaultChanged{FaultKind::Cut, true, NodeId{1}, NodeId{2}});
        trace.at(16ms).add(1, trace::MessageHeld{sent});
        trace.flush();
        QVERIFY(trace.index.isLinkCut(NodeId{1}, NodeId{2}));
        QVERIFY(!trace.index.isLinkCut(NodeId{2}, NodeId{1}));
        QCOMPARE(trace.index.inFlightMessages().at(sent).progressAt(Time(900ms)), 0.6);

        // The message continues from there. Halfway to its new arrival time, it has covered half of the rest.
        trace.at(1s).add(1, trace::MessageReleased{sent, Time(1010ms)});
        trace.flush();
        QCOMPARE(trace.index.inFlightMessages().at(sent).progressAt(Time(1005ms)), 0.8);

        trace.at(1010ms).add(2, trace::MessageReceived{sent, NodeId{1}, trace::MessageKind::Ack, {}});
        trace.flush();
        QVERIFY(trace.index.inFlightMessages().empty());
    }

    void treesFollowTheirHistory() {
        test::HandwrittenRun trace;
        const auto t1 = trace.createTxn(Z1, "/a");
        const auto t2 = trace.createTxn(Z2, "/b");
        trace.add(1, trace::TreeReset{{}, {}});
        trace.add(1, trace::Applied{t1, Z1});
        trace.add(1, trace::Applied{t2, Z2});
        trace.flush();
        QVERIFY(trace.index.node(NodeId{1}).tree.find("/b"));

        trace.add(1, trace::TreeReset{t1, Z1});
        trace.add(2, trace::TreeReset{t2, Z2});
        trace.flush();
        QVERIFY(trace.index.node(NodeId{1}).tree.find("/a"));
        QVERIFY(!trace.index.node(NodeId{1}).tree.find("/b"));
        QVERIFY(trace.index.node(NodeId{2}).tree.find("/b"));
    }

    void tracksProposalUntilSuperseded() {
        test::HandwrittenRun trace;
        const auto proposals = [&] { return trace.index.shownState().zab().proposals(); };
        const auto txn = trace.createTxn(Z1, "/a");
        trace.add(1, trace::RoleChanged{trace::Role::Leading, trace::Phase::Broadcast, NodeId{1}, Epoch{1}, {}});
        trace.add(1, trace::Proposed{txn, Z1});
        trace.add(2, trace::TxnLogged{txn, Z1});
        trace.add(1, trace::ProposalAcked{NodeId{2}, Z1});
        trace.flush();
        QCOMPARE(proposals().size(), 1UZ);
        QVERIFY(proposals().front().ackedBy.contains(NodeId{2}));
        QVERIFY(!proposals().front().isCommitted);

        trace.at(5ms).add(1, trace::Committed{txn, Z1, test::AckedByNodes1And2});
        trace.flush();
        QVERIFY(proposals().front().isCommitted);

        trace.at(5s).add(1, trace::TimerFired{});
        trace.flush();
        QCOMPARE(proposals().size(), 1UZ);  // the newest proposal stays visible

        const auto next = trace.createTxn(Z2, "/b");
        trace.at(5s).add(1, trace::Proposed{next, Z2});
        trace.flush();
        QCOMPARE(proposals().size(), 2UZ);  // the caption still counts its ACKs

        trace.at(5005ms).add(1, trace::Committed{next, Z2, test::AckedByNodes1And2});
        trace.flush();
        QCOMPARE(proposals().size(), 1UZ);
        QVERIFY(proposals().front().txn == next);

        trace.at(5010ms).add(1, trace::RoleChanged{trace::Role::Looking, trace::Phase::Election, {}, Epoch{1}, {}});
        trace.at(9s).add(1, trace::TimerFired{});
        trace.flush();
        QVERIFY(proposals().empty());
        QCOMPARE(trace.index.activity().commits().stretches({{}, trace.index.now()}).first().first().y(), 1.0);
    }

    void statusDescribesWriteAvailability() {
        test::HandwrittenRun trace;
        QCOMPARE(writeAvailabilityText(trace.index),
                 QStringLiteral("Writes are unavailable with only 0 of 3 nodes (quorum is 2)."));

        for (int node = 1; node <= 3; ++node) {
            trace.add(node, trace::NodeStarted{1});
            trace.add(node, trace::RoleChanged{trace::Role::Looking, trace::Phase::Election, {}, {}, {}});
        }
        trace.flush();
        QCOMPARE(writeAvailabilityText(trace.index), QStringLiteral("Writes are unavailable during leader election."));

        trace.add(3, trace::RoleChanged{trace::Role::Leading, trace::Phase::Broadcast, NodeId{3}, Epoch{1}, {}});
        trace.add(3, trace::ServingStarted{Epoch{1}, {}, {}});
        trace.flush();
        QCOMPARE(writeAvailabilityText(trace.index),
                 QStringLiteral("Node 3 is elected and is synchronizing its followers."));

        trace.add(1, trace::RoleChanged{trace::Role::Following, trace::Phase::Broadcast, NodeId{3}, Epoch{1}, {}});
        trace.add(1, trace::ServingStarted{Epoch{1}, {}, {}});
        trace.flush();
        QCOMPARE(writeAvailabilityText(trace.index),
                 QStringLiteral("Node 3 is the leader. Nodes 1 and 3 accept writes."));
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
        batch.records = {{1, {}, 0, NodeId{1}, trace::FaultChanged{FaultKind::Frozen, true, NodeId{1}}},
                         {2, Time(3ms), 1, NodeId{1}, trace::FaultChanged{FaultKind::Frozen, false, NodeId{1}}},
                         {3, Time(3ms), 2, NodeId{1}, trace::FaultChanged{FaultKind::Frozen, false, NodeId{1}}},
                         {4, Time(5ms), 1, NodeId{1}, trace::FaultChanged{FaultKind::Frozen, false, NodeId{1}}}};
        records.append(batch);
        QCOMPARE(records.lastSeqAt(Time(3ms)), std::uint64_t{3});
        QCOMPARE(records.lastSeqAt(Time(4ms)), std::uint64_t{3});
        QCOMPARE(records.lastSeqAt(Time(-1ms)), std::uint64_t{0});
    }

    void rejectsCommandsWhileViewingHistory() {
        test::ViewedRun target;
        for (const trace::Batch& batch : longRun(3))
            target.index.append(batch);
        LiveCommandSink sink(target, target.index, target.viewState, target.live);
        QSignalSpy refused(&sink, &LiveCommandSink::commandRejected);
        target.index.seekToRecord(5);
        sink.submit(command::HealAll{});
        QCOMPARE(target.submitted.size(), 0);
        QCOMPARE(refused.count(), 1);

        target.index.goLive();
        sink.submit(command::HealAll{});
        QCOMPARE(target.submitted.size(), 1);
    }

    /// A different node may be the leader after the first click of a double click.
    void doubleClickCrashesOnlyOneLeader() {
        const auto restoreInterval = test::extendDoubleClickInterval();
        test::ViewedRun target;
        LiveCommandSink sink(target, target.index, target.viewState, target.live);
        const command::Command kill = command::Kill{{command::NodeSelector::leader()}};
        const command::Command cut = command::parse("cut minority<->majority").value();
        for (int i = 0; i < 2; ++i) {
            sink.submit(kill);
            sink.submit(command::HealAll{});
        }
        QCOMPARE(target.submitted.join(u','), QStringLiteral("kill leader,heal all,heal all"));

        target.submitted.clear();
        sink.submitAll({cut});
        sink.submitAll({command::HealAll{}, cut});
        QCOMPARE(target.submitted.join(u','), QStringLiteral("cut minority<->majority"));

        sink.submit(kill);
        QApplication::setDoubleClickInterval(0);
        const auto acceptsAnotherClick = [&] {
            sink.submit(kill);
            return target.submitted.size() > 2;
        };
        QVERIFY(test::eventually(acceptsAnotherClick));
        QCOMPARE(target.submitted.join(u','), QStringLiteral("cut minority<->majority,kill leader,kill leader"));
    }

    void eventListHidesRoutineEventsByDefault() {
        ListedEvents events;
        QAbstractItemModelTester tester(&events.model);
        events.add(1, trace::NodeKilled{1});
        events.add(1, trace::TimerFired{trace::TimerKind::LeaderTick});
        events.flush();
        QCOMPARE(events.model.rowCount(), 1);

        events.showAllRecords();
        QCOMPARE(events.model.rowCount(), 2);
        events.filter("CRASHED");
        QCOMPARE(events.model.rowCount(), 1);
        QCOMPARE(events.cell(0), QStringLiteral("crashed"));
        QCOMPARE(events.cell(0, EventLogModel::Node), QStringLiteral("1"));
        QCOMPARE(events.cell(0, EventLogModel::Type), QStringLiteral("NodeKilled"));
        QCOMPARE(events.model.rowOf(1), 0);
        QCOMPARE(events.model.rowOf(2), -1);
    }

    /// Events use the same client name as the topology view, so filtering by that name finds all of its activity.
    void eventsNameTheirClient() {
        test::ScriptedRun ensemble;
        ensemble.execute("client ada: create /a x");
        ensemble.execute("client bob: create /b x");
        ensemble.settle();

        EventLogModel& events = ensemble.run.eventLog;
        events.setFilter(QStringLiteral("client ada"));
        test::finishSlicedWork();
        QStringList rows;
        for (int row = 0; row < events.rowCount(); ++row)
            rows << events.index(row, EventLogModel::Description).data().toString();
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
        ListedEvents events;
        QAbstractItemModelTester tester(&events.model, QAbstractItemModelTester::FailureReportingMode::Fatal);
        std::uint32_t connection = 0;
        const auto end = [&](int node, int times, SessionId session = {}) {
            for (int i = 0; i < times; ++i)
                events.add(node, trace::ClientDisconnected{ConnectionId{++connection}, session, {}});
            events.flush();
        };
        end(4, 1);
        const QString alone = events.cell(0);
        end(4, 19);
        QCOMPARE(events.model.rowCount(), 1);
        QCOMPARE(events.cell(0), alone + QStringLiteral(" (and 19 more)"));

        end(5, 1);                   // another node
        end(4, 2, SessionId{0x77});  // sessions that lose their connections
        QCOMPARE(events.model.rowCount(), 4);

        events.add(4, trace::SessionOpened{ConnectionId{99}, SessionId{0x78}, 4000, false});
        end(4, 3);
        QCOMPARE(events.model.rowCount(), 6);

        events.filter("connection 7 ");
        QCOMPARE(events.model.rowCount(), 1);  // filtering still finds a collapsed connection
        events.filter("");
        QCOMPARE(events.model.rowCount(), 6);

        events.showAllRecords();
        QCOMPARE(events.model.rowCount(), 27);
    }

    /// A partition is a single fault, so creating or healing it takes one row.
    void collapsesLinksOfOneCommandIntoOneRow() {
        ListedEvents events;
        const auto change = [&](bool hasCause, bool isCut) {
            const std::uint64_t command = events.add(1, trace::TimerFired{trace::TimerKind::LeaderTick});
            for (const auto& [from, to] : {std::pair(1, 3), std::pair(3, 1), std::pair(2, 3), std::pair(3, 2)})
                events.add(0, trace::FaultChanged{FaultKind::Cut, isCut, test::nodeId(from), test::nodeId(to)},
                           hasCause ? command : 0);
            events.flush();
        };
        change(true, true);
        QCOMPARE(events.model.rowCount(), 1);
        QCOMPARE(events.cell(0), QStringLiteral("link 1->3 cut (and 3 more)"));

        change(true, false);
        QCOMPARE(events.model.rowCount(), 2);
        change(false, true);
        QCOMPARE(events.model.rowCount(), 6);

        events.showAllRecords();
        QCOMPARE(events.model.rowCount(), 15);
    }

    /// The run is too long to read in one time slice. readUpTo() reads up to a given record immediately, and the model
    /// reads the rest in later event loop iterations.
    void longRunsAreReadInSlices() {
        ListedEvents events;
        QAbstractItemModelTester tester(&events.model, QAbstractItemModelTester::FailureReportingMode::Fatal);
        events.model.setShowAllRecords(true);
        constexpr int Many = 200'000;
        for (int i = 0; i < Many; ++i)
            events.add(1, trace::FaultChanged{FaultKind::Frozen, true, NodeId{1}});
        events.store.append(events.takeBatch());
        events.model.readUpTo(Many / 2);
        QCOMPARE(events.model.rowCount(), Many / 2);
        QCOMPARE(events.model.rowOf(Many / 2), Many / 2 - 1);

        events.model.setFilter(QStringLiteral("matches no record"));
        QCOMPARE(events.model.rowCount(), 0);
        events.filter("");
        QCOMPARE(events.model.rowCount(), Many);
    }
};

QTEST_MAIN(TestTraceIndex)

}  // namespace tst_trace_index

#include "tst_trace_index.moc"
