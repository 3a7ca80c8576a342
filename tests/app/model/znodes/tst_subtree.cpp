// Tests subtree operations: the requests that delete or import a subtree, and the export file format.
#include <QTest>

#include "app/model/znodes/subtree_file.h"
#include "tests/support/small_ensemble.h"

namespace tst_subtree {

using namespace qs;
using namespace qs::app;

namespace {

std::string text(const command::ClientRequest& request) {
    return command::format(request);
}

SubtreeFile read(const QByteArray& bytes) {
    const auto file = parseSubtree(bytes);
    if (!file) qFatal("%s", file.error().message().c_str());
    return *file;
}

QByteArray fileWith(const QByteArray& znodes) {
    return "{\"format\":\"quorumscope-znodes\",\"version\":1,\"root\":\"/a\",\"zxid\":\"1:2\",\n\"znodes\":[" + znodes +
           "]}";
}

}  // namespace

class TstSubtree : public QObject {
    Q_OBJECT

private slots:
    void deletesChildrenFirstInOneMulti() {
        test::SmallEnsemble e;
        for (const char* path : {"/a", "/a/b", "/a/b/c", "/a/d", "/e"})
            e.create(path);
        e.set("/a/d", "x");
        const WritePlan plan = planDeletion(e.tree(), {"/a"});
        QCOMPARE(plan.deleteCount, 4);
        QVERIFY(plan.isAtomic());
        QCOMPARE(text(plan.requests[0]),
                 std::string("client you: multi delete /a/d 1; delete /a/b/c 0; delete /a/b 0; delete /a 0"));
        QCOMPARE(text(planDeletion(e.tree(), {"/e"}).requests[0]), std::string("client you: delete /e 0"));
    }

    void deletesOverlappingSelectionOnce() {
        test::SmallEnsemble e;
        for (const char* path : {"/a", "/a/b", "/a-c", "/d", "/e"})
            e.create(path);
        const WritePlan plan = planDeletion(e.tree(), {"/d", "/a/b", "/a-c", "/a"});
        QCOMPARE(plan.deleteCount, 4);
        QCOMPARE(text(plan.requests[0]),
                 std::string("client you: multi delete /d 0; delete /a-c 0; delete /a/b 0; delete /a 0"));
    }

    void splitsLargeDeleteIntoSeveralMultis() {
        test::SmallEnsemble e;
        e.create("/a");
        for (int i = 0; i < 1200; ++i)
            e.create("/a/n" + std::to_string(i));
        const WritePlan plan = planDeletion(e.tree(), {"/a"});
        QCOMPARE(plan.deleteCount, 1201);
        QCOMPARE(plan.requests.size(), std::size_t{3});
        QCOMPARE(plan.requests.back().parts.back().path, std::string("/a"));
    }

    void fileRoundTripsDataKindAndAcl() {
        test::SmallEnsemble e;
        std::string all;
        for (int i = 0; i < 256; ++i)
            all.push_back(static_cast<char>(i));
        e.create("/a", "text \xe9\xaa\x8c");
        e.create("/a/binary", all);
        e.create("/a/box", "", tree::ZnodeKind::Container);
        e.create("/a/ttl", "", tree::ZnodeKind::Ttl);
        e.apply(tree::CreateTxn{"/a/null", nullptr, tree::openAcl(), tree::ZnodeKind::Persistent, 4});
        const auto acl = tree::makeAcl({{1, "world", "anyone"}});
        e.apply(tree::SetAclTxn{"/a", acl, 1});
        const SubtreeFile before{"/a", Zxid::of(Epoch{1}, 7), subtreeOf(e.tree(), "/a")};
        const SubtreeFile after = read(serializeSubtree(before));
        QCOMPARE(after.rootPath, before.rootPath);
        QVERIFY(after.zxid == before.zxid);
        QCOMPARE(after.znodes.size(), before.znodes.size());
        for (std::size_t i = 0; i < after.znodes.size(); ++i) {
            const SubtreeZnode& a = after.znodes[i];
            const SubtreeZnode& b = before.znodes[i];
            QCOMPARE(a.path, b.path);
            QCOMPARE(bool(a.data), bool(b.data));
            QVERIFY(!a.data || *a.data == *b.data);
            QVERIFY(*a.acl == *b.acl);
            QCOMPARE(int(a.kind), int(b.kind));
            QCOMPARE(a.ttlMs, b.ttlMs);
        }
    }

    void importSkipsExistingZnodesUnlessOverwriting() {
        test::SmallEnsemble e;
        e.create("/a", "old");
        const auto file =
            read(fileWith("{\"path\":\"\",\"data\":{\"text\":\"new\"}},"
                          "{\"path\":\"/e\",\"data\":null,\"kind\":\"ephemeral\"},"
                          "{\"path\":\"/r\",\"data\":null,\"acl\":\"world:anyone:r\"},"
                          "{\"path\":\"/p\",\"data\":{\"base64\":\"AP8=\"}}"));
        const WritePlan kept = planCreation(file.znodes, "/a", e.tree(), {});
        QCOMPARE(kept.createCount, 2);
        QCOMPARE(kept.skippedCount, 2);
        QCOMPARE(kept.requests.size(), std::size_t{2});
        QCOMPARE(text(kept.requests[0]), std::string("client you: create /a/r \"\" world:anyone:r"));
        QCOMPARE(text(kept.requests[1]), std::string("client you: multi create /a/p \"\\x00\\xff\""));
        const WritePlan all = planCreation(file.znodes, "/a", e.tree(), {true, EphemeralPolicy::MakePersistent});
        QCOMPARE(all.updateCount, 1);
        QCOMPARE(all.createCount, 3);
        QCOMPARE(all.requests[0].parts[0].version, 0);
    }

    void rejectsInvalidFileWithLocation_data() {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QByteArray>("location");
        QTest::newRow("invalid JSON") << QByteArray("{\n\n\"a\"") << QByteArray("line 3");
        QTest::newRow("another format") << QByteArray("{}") << QByteArray("line 1");
        QTest::newRow("no znodes") << fileWith("") << QByteArray("znodes");
        QTest::newRow("root not first") << fileWith("{\"path\":\"/x\"}") << QByteArray("znodes[0]");
        QTest::newRow("orphan") << fileWith("{\"path\":\"\"},{\"path\":\"/x/y\"}") << QByteArray("znodes[1]");
        QTest::newRow("duplicate path") << fileWith("{\"path\":\"\"},{\"path\":\"/x\"},{\"path\":\"/x\"}")
                                        << QByteArray("znodes[2]");
        QTest::newRow("bad path") << fileWith("{\"path\":\"\"},{\"path\":\"//x\"}") << QByteArray("znodes[1]");
        QTest::newRow("bad base64") << fileWith("{\"path\":\"\",\"data\":{\"base64\":\"?\"}}")
                                    << QByteArray("znodes[0]");
        QTest::newRow("bad acl") << fileWith("{\"path\":\"\",\"acl\":\"me\"}") << QByteArray("znodes[0]");
        QTest::newRow("bad kind") << fileWith("{\"path\":\"\",\"kind\":\"odd\"}") << QByteArray("znodes[0]");
        QTest::newRow("no ttl") << fileWith("{\"path\":\"\",\"kind\":\"ttl\"}") << QByteArray("znodes[0]");
        QByteArray many = "{\"path\":\"\"}";
        for (int i = 0; i < 3000; ++i)
            many += ",{\"path\":\"/" + QByteArray::number(i) + "\"}";
        QTest::newRow("long root") << fileWith(many).replace("/a", "/" + QByteArray(30'000, 'a')) << QByteArray("root");
        QTest::newRow("not an object") << fileWith("7") << QByteArray("znodes[0]");
    }
    void rejectsInvalidFileWithLocation() {
        QFETCH(QByteArray, bytes);
        QFETCH(QByteArray, location);
        const auto file = parseSubtree(bytes);
        QVERIFY(!file);
        QCOMPARE(QByteArray::fromStdString(file.error().location.english), location);
    }
};

QTEST_MAIN(TstSubtree)

}  // namespace tst_subtree

#include "tst_subtree.moc"
