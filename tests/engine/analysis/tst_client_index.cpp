// Tests the watch index of ClientIndex, and the mode in which it discards history.
#include <QTest>
#include <ctime>

#include "engine/analysis/client_index.h"

namespace tst_client_index {

using namespace qs;
using namespace qs::analysis;
using tree::WatchKind;

namespace {

constexpr ConnectionId Connection{1};
constexpr SessionId Session{7};

struct Fixture {
    explicit Fixture(ClientIndex::HistoryPolicy history = ClientIndex::HistoryPolicy::Keep) : index(tables, history) {}

    void apply(const trace::Event& event) {
        now = now + VirtualTime::ofMs(1);
        index.apply({++seq, now, 0, NodeId{1}, event});
    }
    /// Returns a new reference on every call, even for the same path.
    trace::TextRef text(const std::string& path) {
        tables.append({Text(path)}, {});
        return {static_cast<std::uint32_t>(tables.textCount() - 1)};
    }
    void open(ConnectionId connection) {
        apply(trace::ClientConnected{connection, true});
        apply(trace::SessionOpened{connection, Session, 4000, false});
    }

    trace::Tables tables;
    ClientIndex index;
    std::uint64_t seq = 0;
    VirtualTime now;
};

/// Returns the CPU time to set and fire 20,000 watches that are spread evenly over `connections`.
std::clock_t timeForWatches(std::uint32_t connections) {
    Fixture f;
    for (std::uint32_t i = 1; i <= connections; ++i)
        f.open(ConnectionId{i});
    std::vector<trace::WatchSet> watches;
    for (std::uint32_t i = 0; i < 20'000; ++i)
        watches.push_back(
            {ConnectionId{1 + i % connections}, Session, WatchKind::DataWatch, f.text("/" + std::to_string(i))});
    const std::clock_t start = std::clock();
    for (const trace::WatchSet& watch : watches)
        f.apply(watch);
    for (const trace::WatchSet& watch : watches)
        f.apply(trace::WatchFired{watch.connection, Session, tree::WatchEventType::NodeDeleted, watch.path});
    return std::clock() - start;
}

}  // namespace

class TstClientIndex : public QObject {
    Q_OBJECT

private slots:
    /// A linear scan per record makes the ratio several hundred.
    void costPerRecordDoesNotGrowWithWatchesOfConnection() { QVERIFY(timeForWatches(1) < 20 * timeForWatches(2000)); }

    void endsOnlyMatchingWatches() {
        Fixture f;
        f.open(Connection);
        f.apply(trace::WatchSet{Connection, Session, WatchKind::Persistent, f.text("/a")});
        f.apply(trace::WatchSet{Connection, Session, WatchKind::DataWatch, f.text("/a")});
        f.apply(trace::WatchSet{Connection, Session, WatchKind::DataWatch, f.text("/b")});
        f.apply(trace::WatchFired{Connection, Session, tree::WatchEventType::NodeDeleted, f.text("/a")});
        const std::vector<WatchSpan>& watches = f.index.connection(Connection)->watches;
        QVERIFY(watches[0].isSetAt(f.now));
        QVERIFY(!watches[1].isSetAt(f.now));
        f.apply(trace::WatchRemoved{Connection, Session, tree::WatcherType::AnyWatches, f.text("/a")});
        QVERIFY(!watches[0].isSetAt(f.now));
        QVERIFY(watches[2].isSetAt(f.now));
    }

    void discardsWatchesAndClosedConnections() {
        Fixture f(ClientIndex::HistoryPolicy::Discard);
        f.open(Connection);
        f.open(ConnectionId{2});
        f.apply(trace::WatchSet{Connection, Session, WatchKind::DataWatch, f.text("/a")});
        f.apply(trace::WatchFired{Connection, Session, tree::WatchEventType::NodeDeleted, f.text("/a")});
        QVERIFY(f.index.connection(Connection)->watches.empty());
        QVERIFY(f.index.watchEvents().empty());

        f.apply(trace::ClientDisconnected{Connection, Session, {}});
        QVERIFY(!f.index.connection(Connection));
        f.apply(trace::SessionExpired{Session});
        QVERIFY(!f.index.connection(ConnectionId{2})->hasSessionExpired);
        const auto close = std::make_shared<tree::Txn>();
        close->session = Session;
        close->zxid = Zxid::of(Epoch{1}, 1);
        close->body = tree::CloseSessionTxn{};
        f.tables.append({}, {{close, {}}});
        f.apply(trace::Committed{trace::TxnRef{1}, close->zxid, 0});
        QVERIFY(f.index.connection(ConnectionId{2})->hasSessionExpired);
        QVERIFY(f.index.expiredSessions().empty());
        f.apply(trace::NodeKilled{});
        QVERIFY(!f.index.connection(ConnectionId{2}));
        QVERIFY(!f.index.connectionOf(Session, f.now));
    }
};

QTEST_APPLESS_MAIN(TstClientIndex)

}  // namespace tst_client_index

#include "tst_client_index.moc"
