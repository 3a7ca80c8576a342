// Tests the watch index of ClientIndex, and the mode in which it discards history.
#include <QTest>
#include <ctime>

#include "engine/analysis/client_index.h"
#include "tests/support/handwritten_trace.h"

namespace tst_client_index {

using namespace qs;
using namespace qs::analysis;
using tree::WatchKind;

namespace {

constexpr ConnectionId Connection{1};
constexpr SessionId Session{7};

/// Applies each record to a ClientIndex at once. The records are one millisecond apart.
struct IndexedTrace : test::HandwrittenTrace {
    explicit IndexedTrace(ClientIndex::HistoryPolicy history = ClientIndex::HistoryPolicy::Keep)
        : index(tables(), history) {}

    void apply(const trace::Event& event) {
        pass(1ms);
        add(1, event);
        index.apply(records().back());
    }
    /// Unlike text(), returns a new reference on every call, even for the same path.
    trace::TextRef newText(const std::string& path) {
        trace::Batch batch;
        batch.texts = {path};
        m_tables.append(batch);
        return {static_cast<std::uint32_t>(m_tables.textCount() - 1)};
    }
    void open(ConnectionId connection) {
        apply(trace::ClientConnected{connection, true});
        apply(trace::SessionOpened{connection, Session, 4000, false});
    }

    ClientIndex index;
};

/// Returns the CPU time to set and fire 20,000 watches that are spread evenly over `connections`.
std::clock_t timeForWatches(std::uint32_t connections) {
    IndexedTrace trace;
    for (std::uint32_t i = 1; i <= connections; ++i)
        trace.open(ConnectionId{i});
    std::vector<trace::WatchSet> watches;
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

class TestClientIndex : public QObject {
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
        IndexedTrace trace(ClientIndex::HistoryPolicy::Discard);
        trace.open(Connection);
        trace.open(ConnectionId{2});
        trace.apply(trace::WatchSet{Connection, Session, WatchKind::DataWatch, trace.newText("/a")});
        trace.apply(trace::WatchFired{Connection, Session, tree::WatchEventType::NodeDeleted, trace.newText("/a")});
        QVERIFY(trace.index.connection(Connection)->watches.empty());
        QVERIFY(trace.index.watchEvents().empty());

        trace.apply(trace::ClientDisconnected{Connection, Session, {}});
        QVERIFY(!trace.index.connection(Connection));
        trace.apply(trace::SessionExpired{Session});
        QVERIFY(!trace.index.connection(ConnectionId{2})->hasSessionExpired);
        const Zxid zxid = Zxid::of(Epoch{1}, 1);
        trace.apply(trace::Committed{trace.txn({Session, 0, zxid, 0, tree::CloseSessionTxn{}}), zxid, 0});
        QVERIFY(trace.index.connection(ConnectionId{2})->hasSessionExpired);
        QVERIFY(trace.index.expiredSessions().empty());
        trace.apply(trace::NodeKilled{});
        QVERIFY(!trace.index.connection(ConnectionId{2}));
        QVERIFY(!trace.index.connectionOf(Session, trace.now()));
    }
};

QTEST_APPLESS_MAIN(TestClientIndex)

}  // namespace tst_client_index

#include "tst_client_index.moc"
