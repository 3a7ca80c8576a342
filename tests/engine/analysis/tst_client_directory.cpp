// Tests the account of processes, sessions, connections and watches.
#include <QTest>
#include <ctime>

#include "engine/analysis/client_directory.h"
#include "engine/analysis/client_fault_history.h"
#include "engine/base/phrases.h"
#include "tests/support/fault_events.h"
#include "tests/support/handwritten_trace.h"

namespace tst_client_directory {

using namespace qs;
using namespace qs::analysis;
using tree::WatchKind;

namespace {

constexpr ConnectionId Connection{1};
constexpr SessionId Session{7};

/// Applies each record to a ClientDirectory at once. The records are one millisecond apart.
struct IndexedTrace : test::HandwrittenTrace {
    explicit IndexedTrace(Retention retention = Retention::History) : index(retention) {}

    void apply(const trace::Event& event) {
        pass(1ms);
        add(1, event);
        index.apply(records().back(), tables());
    }
    /// Unlike text(), returns a new reference on every call, even for the same path.
    trace::TextRef newText(const std::string& path) {
        trace::Batch batch;
        batch.texts = {path};
        m_tables.append(batch);
        return {static_cast<std::uint32_t>(m_tables.textCount() - 1)};
    }
    void open(ConnectionId connection, SessionId session = Session) {
        apply(trace::ClientConnected{connection, true});
        apply(trace::SessionOpened{connection, session, 4000, false});
    }
    void name(const command::NameClient& naming) {
        issue(naming, trace::CommandSource::ExternalClient);
        index.apply(records().back(), tables());
    }
    void expire(SessionId session) {
        const Zxid zxid = Zxid::of(Epoch{1}, static_cast<std::uint32_t>(session.value));
        apply(trace::SessionExpired{session});
        apply(trace::Committed{txn({session, 0, zxid, 0, tree::CloseSessionTxn{}}), zxid, 0});
    }

    ClientDirectory index;
};

/// Returns the CPU time to set and fire 20,000 watches that are spread evenly over `connections`.
std::clock_t timeForWatches(std::uint32_t connections) {
    IndexedTrace trace;
    for (std::uint32_t i = 1; i <= connections; ++i)
        trace.open(ConnectionId{i});
    std::vector<trace::WatchSet> watches;
    watches.reserve(20'000);
    for (std::uint32_t i = 0; i < 20'000; ++i)
        watches.push_back(
            {ConnectionId{1 + i % connections}, Session, WatchKind::DataWatch, trace.newText("/" + std::to_string(i))});

    const std::clock_t start = std::clock();
    for (const trace::WatchSet& watch : watches)
        trace.apply(watch);
    for (const trace::WatchSet& watch : watches)
        trace.apply(trace::WatchFired{watch.connection, Session, tree::WatchEventType::NodeDeleted, watch.path});
    return std::clock() - start;
}

}  // namespace

class TestClientDirectory : public QObject {
    Q_OBJECT

private slots:
    /// A linear scan per record makes the ratio several hundred.
    void costPerRecordDoesNotGrowWithWatchesOfConnection() { QVERIFY(timeForWatches(1) < 20 * timeForWatches(2000)); }

    void endsOnlyMatchingWatches() {
        IndexedTrace trace;
        trace.open(Connection);
        trace.apply(trace::WatchSet{Connection, Session, WatchKind::Persistent, trace.newText("/a")});
        trace.apply(trace::WatchSet{Connection, Session, WatchKind::DataWatch, trace.newText("/a")});
        trace.apply(trace::WatchSet{Connection, Session, WatchKind::DataWatch, trace.newText("/b")});
        trace.apply(trace::WatchFired{Connection, Session, tree::WatchEventType::NodeDeleted, trace.newText("/a")});
        const std::vector<WatchSpan>& watches = trace.index.connection(Connection)->watches;
        QVERIFY(watches[0].isSetAt(trace.now()));
        QVERIFY(!watches[1].isSetAt(trace.now()));

        trace.apply(trace::WatchRemoved{Connection, Session, tree::WatcherType::AnyWatches, trace.newText("/a")});
        QVERIFY(!watches[0].isSetAt(trace.now()));
        QVERIFY(watches[2].isSetAt(trace.now()));
    }

    void discardsWatchesAndClosedConnections() {
        IndexedTrace trace(Retention::Present);
        trace.open(Connection);
        trace.open(ConnectionId{2});
        trace.apply(trace::WatchSet{Connection, Session, WatchKind::DataWatch, trace.newText("/a")});
        trace.apply(trace::WatchFired{Connection, Session, tree::WatchEventType::NodeDeleted, trace.newText("/a")});
        QVERIFY(trace.index.connection(Connection)->watches.empty());
        QVERIFY(trace.index.watchEvents().empty());

        trace.apply(trace::ClientDisconnected{Connection, Session, {}});
        QVERIFY(!trace.index.connection(Connection));
        trace.apply(trace::SessionExpired{Session});
        QVERIFY(trace.index.expiredAt(Session).isNever());  // The expiry is not committed yet.
        trace.expire(Session);
        QVERIFY(trace.index.expiredAt(Session) == trace.now());
        trace.apply(trace::NodeKilled{});
        QVERIFY(!trace.index.connection(ConnectionId{2}));
    }

    void rejectionNotifiesOnlyExpiredClient() {
        IndexedTrace trace;
        const SessionId other{8};
        trace.open(Connection);
        trace.open(ConnectionId{2}, other);
        trace.expire(Session);
        trace.expire(other);

        trace.apply(trace::ClientConnected{ConnectionId{3}, true});
        trace.apply(
            trace::ClientDisconnected{ConnectionId{3}, Session, trace.text(makeText<Phrase::SessionExpired>())});
        QVERIFY(trace.index.session(Session).awareAt() == trace.now());
        QVERIFY(trace.index.session(other).awareAt().isNever());
    }

    /// The second process takes over the name, which says nothing about what the first one knows.
    void restartedProgramHasAnotherLabel() {
        IndexedTrace trace;
        const SessionId restarted{8};
        trace.open(Connection);
        trace.name({Connection, "load.py", 700, "load.py", 1});
        trace.expire(Session);
        trace.open(ConnectionId{2}, restarted);
        trace.name({ConnectionId{2}, "load.py", 701, "load.py", 27});

        QCOMPARE(trace.index.ownerOf(Session).label, "A");
        QCOMPARE(trace.index.ownerOf(restarted).label, "AA");
        QVERIFY(trace.index.ownerOf(Session).isCalled("A") && !trace.index.ownerOf(restarted).isCalled("A"));
        QVERIFY(trace.index.session(Session).awareAt().isNever());
    }

    /// A cut link delays a connection attempt until the client abandons it. After the link heals, the server sees that
    /// connection open and close.
    void abandonedAttemptDoesNotReplaceCurrentConnection() {
        IndexedTrace trace;
        trace.open(Connection);
        trace.open(ConnectionId{2});
        trace.apply(trace::ClientDisconnected{ConnectionId{2}, Session, {}});
        QVERIFY(trace.index.connectionOf(Session, trace.now())->id == Connection);
    }

    void cutLastsFromItsFirstRecordUntilItIsHealed() {
        test::HandwrittenTrace trace;
        ClientFaultHistory faults;
        for (const std::uint64_t nodes : {0b010U, 0b110U, 0U}) {
            trace.pass(100ms);
            trace.add(0, test::clientLinkEvent(trace.text("ada"), nodes, {}));
            faults.apply(trace.records().back(), trace.tables());
        }

        QVERIFY(!faults.faultAt("ada", 0).isActive());
        QVERIFY(faults.faultAt("ada", 1).isActive());
        QVERIFY(faults.cutTime("ada", NodeId{1}, VirtualTime::ofMs(250)) == VirtualTime::ofMs(100));
        QVERIFY(faults.cutTime("ada", NodeId{2}, VirtualTime::ofMs(250)) == VirtualTime::ofMs(200));
        QVERIFY(faults.cutTime("ada", NodeId{1}, VirtualTime::ofMs(300)).isNever());
    }
};

QTEST_APPLESS_MAIN(TestClientDirectory)

}  // namespace tst_client_directory

#include "tst_client_directory.moc"
