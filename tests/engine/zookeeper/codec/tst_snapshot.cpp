// Tests that a tree restored from a snapshot behaves like the original in all later transactions and scans.
#include <libdeflate.h>

#include <QTest>
#include <algorithm>

#include "engine/zookeeper/codec/jute.h"
#include "engine/zookeeper/codec/snapshot.h"
#include "engine/zookeeper/tree/acl.h"

namespace tst_snapshot {

using namespace qs;

namespace {

void writeTree(const tree::Tree& tree, codec::JuteWriter& w) {
    codec::TreeWriter pieces(tree);
    while (pieces.writeNextChunk(w)) {
    }
}

class History {
public:
    void apply(const tree::TxnBody& body) {
        tree::Txn txn;
        txn.session = SessionId{9};
        txn.zxid = Zxid{tree.lastZxid().value + 1};
        txn.timeMs = 1767225600000 + static_cast<std::int64_t>(txn.zxid.value);
        txn.body = body;
        tree.apply(txn);
    }
    void create(const std::string& path, tree::ZnodeKind kind = tree::ZnodeKind::Persistent,
                const std::string& data = "") {
        const tree::Znode* parent = tree.find(tree::parentPath(path));
        QVERIFY(parent);
        tree::CreateTxn body{path, tree::Data(data), tree::openAcl(), kind, parent->cversion + 1, 0};
        if (kind == tree::ZnodeKind::Ttl) body.ttlMs = 5000;
        apply(body);
    }
    tree::Tree tree;
};

History populated() {
    History history;
    history.apply(tree::CreateSessionTxn{4000});
    history.create("/a");
    history.create("/a/mine", tree::ZnodeKind::Ephemeral);
    history.create("/box", tree::ZnodeKind::Container);
    history.create("/box/child");
    history.create("/brief", tree::ZnodeKind::Ttl);
    history.create("/zookeeper/quota/a");
    history.create("/zookeeper/quota/a/zookeeper_limits", tree::ZnodeKind::Persistent, "count=5,bytes=-1");
    history.create("/zookeeper/quota/a/zookeeper_stats", tree::ZnodeKind::Persistent, "count=0,bytes=0");
    history.apply(tree::SetAclTxn{"/a", tree::makeAcl({{tree::AllPermissions, "digest", "u:h"}}), 1});
    history.apply(tree::DeleteTxn{"/box/child"});
    return history;
}

}  // namespace

class TestSnapshot : public QObject {
    Q_OBJECT

private slots:
    void restoresAllDerivedState() {
        const History before = populated();
        const auto read = codec::decodeSnapshot(codec::encodeSnapshot(before.tree), before.tree.lastZxid());
        QVERIFY(read.ok());
        QCOMPARE(read->digest(), before.tree.digest());
        QCOMPARE(read->size(), before.tree.size());
        QCOMPARE(read->approximateDataSize(), before.tree.approximateDataSize());
        QVERIFY(read->ephemeralsOf(SessionId{9}) == std::vector<std::string>{"/a/mine"});
        QCOMPARE(read->ephemeralCount(), before.tree.ephemeralCount());
        QCOMPARE(read->sessions().size(), 1UZ);
        QCOMPARE(read->find("/a")->childCount, 1);
        QVERIFY(*read->find("/a")->acl == *before.tree.find("/a")->acl);
        const std::int64_t later = 1767225600000 + 60000;
        QVERIFY(read->findExpired(later).paths == before.tree.findExpired(later).paths);
        QVERIFY((read->findExpired(later).paths == std::vector<std::string>{"/box", "/brief"}));
        QCOMPARE(QString::fromStdString(read->findQuotaRoot("/a/mine")), QString("/a"));
        QCOMPARE(read->quotaUsage("/a").znodeCount, before.tree.quotaUsage("/a").znodeCount);
    }

    /// Apache ZooKeeper writes the znodes in a different order.
    void acceptsZnodesInAnyOrder() {
        const History before = populated();
        std::vector<std::pair<std::string, tree::Znode>> znodes;
        before.tree.forEach([&](std::string_view path, const tree::Znode& node) { znodes.emplace_back(path, node); });
        std::ranges::reverse(znodes);
        tree::Tree::Builder parts;
        for (const auto& [path, node] : znodes)
            parts.add(path, node);
        const auto read = std::move(parts).build(before.tree.lastZxid());
        QVERIFY(read.ok());
        QCOMPARE(read->digest(), before.tree.digest());

        before.tree.forEach([&](std::string_view path, const tree::Znode& node) {
            if (read->find(path)->childCount != node.childCount) qFatal("wrong child count");
        });
    }

    /// ZooKeeper writes the ACL table before the znodes, and a znode may get a new ACL in between.
    void logSuppliesMissingAcl() {
        History history;
        const tree::CreateTxn creation{
            "/secret", tree::Data("x"), tree::makeAcl({{tree::AllPermissions, "digest", "u:h"}}), {}, 1, 0};
        history.apply(creation);
        codec::JuteWriter w;
        writeTree(history.tree, w);
        std::string bytes = w.take();
        constexpr std::size_t LastOfFirstKey = 15;  // after the two counts
        QCOMPARE(bytes[LastOfFirstKey], '\1');

        bytes[LastOfFirstKey] = '\7';
        codec::TreeReader reader(Zxid{}, true);
        codec::JuteReader r(bytes);
        while (!reader.done())
            QVERIFY2(reader.readItem(r), reader.error().c_str());
        History read;
        read.tree = reader.tree();
        const auto permitted = [&read](const tree::Identities& who) {
            return tree::permits(read.tree.find("/secret")->acl, tree::AclPermission::Read, who);
        };
        QVERIFY(!permitted({{"digest", "u:h"}}));
        QVERIFY(!permitted({}));

        read.apply(creation);
        QVERIFY(permitted({{"digest", "u:h"}}));
        QVERIFY(!permitted({}));
        QCOMPARE(read.tree.digest(), history.tree.digest());
    }

    void rejectsInvalidTree_data() {
        QTest::addColumn<QStringList>("paths");
        QTest::addColumn<QString>("error");
        QTest::newRow("no root") << QStringList{"/a"} << "the root znode is missing";
        QTest::newRow("empty") << QStringList{} << "the root znode is missing";
        QTest::newRow("duplicate") << QStringList{"/", "/a", "/b", "/a"} << "duplicate znode: /a";
        QTest::newRow("orphan") << QStringList{"/", "/a", "/b/c"} << "missing parent znode: /b";
        QTest::newRow("orphan between") << QStringList{"/", "/a", "/b/c", "/a/d"} << "missing parent znode: /b";
    }
    void rejectsInvalidTree() {
        QFETCH(QStringList, paths);
        QFETCH(QString, error);
        tree::Tree::Builder parts;
        for (const QString& path : paths)
            parts.add(path.toStdString(), *tree::Tree().find("/zookeeper"));
        QCOMPARE(QString::fromStdString(std::move(parts).build(Zxid{1}).error().message()), error);
    }

    void readsChunksOfAnySize() {
        History before = populated();
        before.create("/large", tree::ZnodeKind::Persistent, std::string(300'000, 'x'));
        before.create("/small");
        std::string file;
        QVERIFY(codec::writeSnapshot(before.tree, [&file](std::string_view piece) {
            file += piece;
            return true;
        }));
        for (const std::size_t size : {1U, 2U, 7U, 64U, 1000U, 1'000'000U}) {
            std::size_t at = 0;
            const auto read = codec::readSnapshot(
                [&](std::span<char> into) -> Result<std::size_t> {
                    const std::size_t count = file.copy(into.data(), std::min(size, into.size()), at);
                    at += count;
                    return count;
                },
                before.tree.lastZxid());
            QVERIFY(read.ok());
            QCOMPARE(read->digest(), before.tree.digest());
        }
        const auto broken = codec::readSnapshot(
            [](std::span<char>) -> Result<std::size_t> {
                return Error{"disk", "no"};
            },
            Zxid{1});
        QCOMPARE(broken.error().message(), std::string("disk: no"));
        QVERIFY(!codec::writeSnapshot(before.tree, [](std::string_view) { return false; }));
    }

    void writesLongAclsIncrementally() {
        constexpr std::size_t Long = 60'000;
        constexpr std::size_t Znodes = 100;
        History before = populated();
        for (std::size_t i = 0; i < Znodes; ++i) {
            const std::string path = "/" + std::to_string(i);
            before.create(path);
            before.apply(tree::SetAclTxn{path, tree::makeAcl({{31, "digest", std::string(Long - i, 'u') + ":x"}}), 1});
        }
        codec::TreeWriter pieces(before.tree);
        std::size_t collecting = 0;
        for (codec::JuteWriter w; pieces.writeNextChunk(w); w.take()) {
            QVERIFY(w.bytes().size() < codec::TreeWriter::TargetChunkBytes + Long + 1000);
            if (w.bytes().empty()) ++collecting;
        }
        QVERIFY(collecting >= Znodes * Long / (2 * codec::TreeWriter::TargetChunkBytes));
        const auto after = codec::decodeSnapshot(codec::encodeSnapshot(before.tree), before.tree.lastZxid());
        before.tree.forEach(
            [&](std::string_view path, const tree::Znode& node) { QVERIFY(*after->find(path)->acl == *node.acl); });
    }

    void writesLargeTreeIncrementally() {
        constexpr int Znodes = 3 * codec::TreeWriter::MaxZnodesPerStep;
        History before = populated();
        for (int i = 0; i < Znodes; ++i)
            before.create("/" + std::to_string(i), tree::ZnodeKind::Persistent, std::string(100, 'x'));
        codec::TreeWriter pieces(before.tree);
        std::string all;
        std::size_t steps = 1;
        for (codec::JuteWriter w; pieces.writeNextChunk(w); ++steps) {
            QVERIFY(w.bytes().size() < codec::TreeWriter::TargetChunkBytes + 1000);
            all += w.take();
        }
        QVERIFY(steps > 2 * Znodes / codec::TreeWriter::MaxZnodesPerStep);  // all znodes are visited twice

        codec::JuteWriter whole;
        writeTree(before.tree, whole);
        QVERIFY(whole.bytes().starts_with(all));

        codec::TreeReader reader(before.tree.lastZxid(), true);
        codec::JuteReader r(whole.bytes());
        while (!reader.done())
            QVERIFY2(reader.readItem(r), reader.error().c_str());
        QCOMPARE(reader.tree().digest(), before.tree.digest());
    }

    void keepsNameAllowedByOlderRelease() {
        History before;
        before.create("/a\x7f");
        const auto read = codec::decodeSnapshot(codec::encodeSnapshot(before.tree), before.tree.lastZxid());
        QVERIFY2(read.ok(), read ? "" : read.error().message().c_str());
        QVERIFY(read->find("/a\x7f"));
    }

    /// ZooKeeper 3.9 appends the last zxid and a third checksum, and omits the digest if digests are disabled.
    void acceptsTrailingLastZxid_data() {
        QTest::addColumn<int>("digestBytes");
        QTest::newRow("after the digest") << 0;
        QTest::newRow("without a digest") << 33;
    }
    void acceptsTrailingLastZxid() {
        QFETCH(int, digestBytes);
        const History before = populated();
        std::string file = codec::encodeSnapshot(before.tree);
        file.resize(file.size() - static_cast<std::size_t>(digestBytes));
        codec::JuteWriter zxid;
        zxid.write(before.tree.lastZxid());
        file += zxid.bytes();
        codec::JuteWriter checksum;
        checksum.writeInt64(libdeflate_adler32(1, file.data(), file.size()));
        checksum.write("/");
        file += checksum.bytes();
        const auto read = codec::decodeSnapshot(file, before.tree.lastZxid());
        QVERIFY2(read.ok(), read ? "" : read.error().message().c_str());
        QCOMPARE(read->digest(), before.tree.digest());
        QVERIFY(!codec::decodeSnapshot(file + "x", before.tree.lastZxid()).ok());

        file[file.size() - 14] ^= 1;
        QVERIFY(!codec::decodeSnapshot(file, before.tree.lastZxid()).ok());
    }

    void restoredTreeEvolvesLikeOriginal() {
        History before = populated();
        History after;
        after.tree = codec::decodeSnapshot(codec::encodeSnapshot(before.tree), before.tree.lastZxid()).value();
        for (History* h : {&before, &after}) {
            h->create("/a/more");
            h->apply(tree::CloseSessionTxn{{}});
            h->apply(tree::DeleteTxn{"/brief"});
        }
        QCOMPARE(after.tree.digest(), before.tree.digest());
        QCOMPARE(after.tree.quotaUsage("/a").znodeCount, before.tree.quotaUsage("/a").znodeCount);
        QVERIFY(!after.tree.find("/a/mine"));
    }
};

QTEST_APPLESS_MAIN(TestSnapshot)

}  // namespace tst_snapshot

#include "tst_snapshot.moc"
