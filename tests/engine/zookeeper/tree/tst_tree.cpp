#include <libdeflate.h>

#include <QTest>
#include <algorithm>
#include <limits>

#include "engine/zookeeper/tree/request.h"
#include "engine/zookeeper/tree/watch_table.h"
#include "tests/support/cpu_clock.h"

namespace tst_tree {

using namespace qs;
using namespace qs::tree;

namespace {

constexpr std::int64_t Session = 0x1000016bc2d0000;

Zxid zxid(std::uint32_t counter) {
    return Zxid::of(Epoch{1}, counter);
}

/// Turns requests into transactions as a leader does, and applies them to its tree.
struct Server {
    Tree tree;
    std::uint32_t counter = 0;
    Server() { run(CreateSessionRequest{4000}); }
    ApplyOutcome run(const WriteRequest& request, SessionId session = SessionId{Session}) {
        Txn txn;
        txn.session = session;
        txn.zxid = zxid(++counter);
        txn.timeMs = 1000 + counter;
        txn.body = prepareTxn(tree, {session, {}}, request);
        return tree.apply(txn);
    }
    ApplyOutcome create(const std::string& path, int flags = 0) {
        return run(CreateRequest{path, Data("d"), *openAcl(), flags});
    }
};

}  // namespace

class TestTree : public QObject {
    Q_OBJECT
private slots:
    void digestOfTheCapturedCreate() {
        Tree tree;
        QCOMPARE(tree.digest(), std::uint64_t{1371985504});

        Txn txn;  // the PROPOSAL captured from Apache ZooKeeper 3.8.0 (zookeeper-protocol.md 12)
        txn.session = SessionId{Session};
        txn.cxid = 1;
        txn.zxid = Zxid{0x100000008};
        txn.timeMs = 0x000001a2065a476e;
        txn.body = CreateTxn{"/t", Data("d"), openAcl(), ZnodeKind::Persistent, 1};
        tree.apply(txn);
        QCOMPARE(tree.digest(), std::uint64_t{0x15752b045});

        txn.zxid = Zxid{0x100000009};
        txn.body = DeleteTxn{"/t"};
        tree.apply(txn);
        QVERIFY(!tree.find("/t"));
    }

    void dataChecksumMatchesCrc32() {
        for (const std::size_t size : {0U, 1U, 16'383U, 16'384U, 16'385U, 1'000'003U}) {
            std::string bytes(size, '\0');
            for (std::size_t i = 0; i < size; ++i)
                bytes[i] = static_cast<char>(i * 7 + i / 256);
            const std::uint32_t before = libdeflate_crc32(0, "/path", 5);
            QCOMPARE(Data(bytes).extendCrc32(before), libdeflate_crc32(before, bytes.data(), size));
        }
        QCOMPARE(Data().extendCrc32(7), std::uint32_t{7});
    }

    /// Each new child changes its parent, and therefore the tree's digest.
    void createCostIsIndependentOfParentDataSize() {
        const auto fastest = [](const std::string& data) {
            double out = std::numeric_limits<double>::max();
            for (int times = 0; times < 3; ++times) {
                Server server;
                server.run(CreateRequest{"/a", Data(data), *openAcl()});
                const double begun = test::cpuMs();
                for (int i = 0; i < 1000; ++i)
                    server.create("/a/" + std::to_string(i));
                out = std::min(out, test::cpuMs() - begun);
            }
            return out;
        };
        QVERIFY(fastest(std::string(1'000'000, 'x')) < 5 * fastest("x"));
    }

    void copiesDoNotChange() {
        Server server;
        server.create("/a");
        const Tree copy = server.tree;
        server.create("/a/b");
        server.run(SetDataRequest{"/a", Data("new"), 0});
        QVERIFY(!copy.find("/a/b"));
        QCOMPARE(*copy.find("/a")->data, std::string("d"));
        QCOMPARE(copy.children("/").size(), 2UZ);
    }

    void versionsAndVisibleCversion() {
        Server server;
        server.create("/p");
        server.create("/p/a");
        server.create("/p/b");
        server.run(DeleteRequest{"/p/a", -1});
        const Stat stat = statOf(*server.tree.find("/p"));
        QCOMPARE(stat.cversion, 3);
        QCOMPARE(stat.numChildren, 1);
        QCOMPARE(stat.version, 0);

        server.run(SetDataRequest{"/p", Data("x"), 0});
        QCOMPARE(server.tree.find("/p")->version, 1);
        QVERIFY(server.run(SetDataRequest{"/p", Data("x"), 0}).code == ErrorCode::BadVersion);
    }

    void sequentialNamesCountCreationsOfAnyKind() {
        Server server;
        server.create("/p");
        QCOMPARE(server.create("/p/n-", 2).path, std::string("/p/n-0000000000"));
        server.create("/p/other");
        server.run(DeleteRequest{"/p/n-0000000000", -1});
        QCOMPARE(server.create("/p/n-", 2).path, std::string("/p/n-0000000002"));
        QCOMPARE(server.create("/p/", 2).path, std::string("/p/0000000003"));
    }

    void closeSessionDeletesEphemeralsInOneZxid() {
        Server server;
        server.create("/e1", 1);
        server.create("/e2", 1);
        QVERIFY(server.create("/e1/child").code == ErrorCode::NoChildrenForEphemerals);
        const ApplyOutcome closed = server.run(CloseSessionRequest{});
        QCOMPARE(closed.changes.size(), 2UZ);
        QCOMPARE(server.tree.children("/").size(), 1UZ);
        QVERIFY(server.create("/late", 1).code == ErrorCode::SessionExpired);
    }

    void validatesCreateInSameOrderAsZooKeeper_data() {
        QTest::addColumn<QString>("path");
        QTest::addColumn<int>("flags");
        QTest::addColumn<int>("code");
        QTest::newRow("flags first") << "nonsense" << 9 << -8;
        QTest::newRow("ttl without a ttl") << "/x" << 5 << -8;
        QTest::newRow("no slash") << "x" << 0 << -8;
        QTest::newRow("double slash is a missing parent") << "/t//x" << 0 << -101;
        QTest::newRow("missing parent") << "/missing/x" << 0 << -101;
        QTest::newRow("trailing slash") << "/t/" << 0 << -8;
        QTest::newRow("dot") << "/t/." << 0 << -8;
        QTest::newRow("exists") << "/t" << 0 << -110;
        QTest::newRow("fine") << "/t/ok" << 0 << 0;
    }
    void validatesCreateInSameOrderAsZooKeeper() {
        QFETCH(QString, path);
        QFETCH(int, flags);
        QFETCH(int, code);
        Server server;
        server.create("/t");
        QCOMPARE(static_cast<int>(server.create(path.toStdString(), flags).code), code);
    }

    /// Matches Apache ZooKeeper 3.8.0's response to a create of each path.
    void rejectsForbiddenPathCharacters() {
        for (const char* good : {"/a\xc3\xa9", "/a\xe3\x81\x82", "/a\xe0\xa0\x80", "/a\xef\xa4\x80", "/a\xef\xbb\xbf"})
            QVERIFY2(!validatePath(good), good);

        for (const char* bad : {"/a\x01", "/a\x7f", "/a\xc2\x80", "/a\xee\x80\x80", "/a\xef\xbf\xb0", "/a\x81",
                                "/a\xff", "/a\xe3\x81", "/a\xe3\x01\x02", "/a\xe3zz", "/a\xc3z",      // malformed
                                "/a\xc1\x81", "/a\xe0\x81\x81", "/a\xed\xa0\x80",                     // malformed
                                "/a\xf0\x9f\x98\x80", "/a\xf4\x8f\xbf\xbf", "/a\xf5\x80\x80\x80"}) {  // above U+FFFF
            QVERIFY2(validatePath(bad), QByteArray(bad).toHex().constData());
        }
    }

    void rejectsInvalidDeletes() {
        Server server;
        server.create("/t");
        server.create("/t/c");
        QVERIFY(server.run(DeleteRequest{"/zookeeper", -1}).code == ErrorCode::BadArguments);
        QVERIFY(server.run(DeleteRequest{"/t", 7}).code == ErrorCode::BadVersion);
        QVERIFY(server.run(DeleteRequest{"/t", -1}).code == ErrorCode::NotEmpty);
        QVERIFY(server.run(DeleteRequest{"/t/none", -1}).code == ErrorCode::NoNode);
    }

    void watchesFireOncePerTrigger() {
        const ConnectionId me{1};
        WatchTable w;
        w.add(me, WatchKind::DataWatch, "/x");
        w.add(me, WatchKind::ChildWatch, "/x");
        w.add(me, WatchKind::ChildWatch, "/");
        const auto fired = w.fire({ChangeKind::Deleted, "/x", openAcl(), openAcl()});
        QCOMPARE(fired.size(), 2UZ);
        QVERIFY(fired[0].type == WatchEventType::NodeDeleted);
        QVERIFY(fired[1].type == WatchEventType::NodeChildrenChanged);
        QCOMPARE(fired[1].path, std::string("/"));
        QVERIFY(w.fire({ChangeKind::Created, "/x", openAcl(), openAcl()}).empty());
        QCOMPARE(w.size(), 0UZ);
    }

    void setWatchesDetectsMissedEvents() {
        Server server;
        server.create("/x");
        const Zxid seen = server.tree.lastZxid();
        QVERIFY(!missedEvent(server.tree, WatchKind::DataWatch, "/x", seen));

        server.run(SetDataRequest{"/x", Data("2"), -1});
        QVERIFY(missedEvent(server.tree, WatchKind::DataWatch, "/x", seen) == WatchEventType::NodeDataChanged);
        QVERIFY(missedEvent(server.tree, WatchKind::ExistsWatch, "/x", seen) == WatchEventType::NodeCreated);

        server.create("/x/c");
        QVERIFY(missedEvent(server.tree, WatchKind::ChildWatch, "/x", seen) == WatchEventType::NodeChildrenChanged);
        QVERIFY(missedEvent(server.tree, WatchKind::ChildWatch, "/gone", seen) == WatchEventType::NodeDeleted);
    }
};

QTEST_APPLESS_MAIN(TestTree)

}  // namespace tst_tree

#include "tst_tree.moc"
