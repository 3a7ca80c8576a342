// Tests subtree operations: the requests that delete or import a subtree, and the export file format.
#include <QTest>

#include "app/model/znodes/subtree_import.h"
#include "engine/client/session/command_adapter.h"
#include "engine/zookeeper/tree/acl.h"
#include "tests/support/scripted_ensemble.h"

namespace tst_subtree {

using namespace qs;
using namespace qs::model;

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

/// Plans an import to /a through the GUI's client.
SubtreeImport importOf(const QByteArray& znodes, const tree::Tree& tree, bool overwrites = false) {
    return {std::make_shared<SubtreeFile>(read(fileWith(znodes))), tree, {"/a", {.isTraced = true}, overwrites}};
}

/// Runs the import against a session without an identity, and returns the commands that succeeded.
QStringList runAnonymously(SubtreeImport& copy) {
    QStringList out;
    while (const auto request = copy.nextRequest()) {
        const bool usesAuth = std::ranges::count(request->acl, "auth", &tree::Acl::scheme) > 0;
        if (!usesAuth) out << QString::fromStdString(text(commandOf(*request))).section(u' ', 2);
        copy.handleResult(usesAuth ? tree::ErrorCode::InvalidAcl : tree::ErrorCode::Ok);
    }
    return out;
}

using Causes = std::vector<std::pair<std::string, CopyDifference::Cause>>;

Causes causesOf(const SubtreeImport& copy) {
    Causes out;
    for (const auto& [key, difference] : copy.plan().differences)
        out.emplace_back(difference.path, difference.cause);
    return out;
}

}  // namespace

class TestSubtree : public QObject {
    Q_OBJECT

private slots:
    void deletesChildrenFirstInOneMulti() {
        test::ScriptedEnsemble ensemble;
        for (const char* path : {"/a", "/a/b", "/a/b/c", "/a/d", "/e"})
            ensemble.create(path);
        ensemble.set("/a/d", "x");
        const WritePlan plan = planDeletion(ensemble.tree(), {"/a"});
        QCOMPARE(plan.deleteCount, 4);
        QVERIFY(plan.isAtomic());
        QCOMPARE(text(plan.requests[0]),
                 std::string("client you: multi delete /a/d 1; delete /a/b/c 0; delete /a/b 0; delete /a 0"));
        QCOMPARE(text(planDeletion(ensemble.tree(), {"/e"}).requests[0]), std::string("client you: delete /e 0"));
    }

    void deletesOverlappingSelectionOnce() {
        test::ScriptedEnsemble ensemble;
        for (const char* path : {"/a", "/a/b", "/a-c", "/d", "/e"})
            ensemble.create(path);
        const WritePlan plan = planDeletion(ensemble.tree(), {"/d", "/a/b", "/a-c", "/a"});
        QCOMPARE(plan.deleteCount, 4);
        QCOMPARE(text(plan.requests[0]),
                 std::string("client you: multi delete /d 0; delete /a-c 0; delete /a/b 0; delete /a 0"));
    }

    void splitsLargeDeleteIntoSeveralMultis() {
        test::ScriptedEnsemble ensemble;
        ensemble.create("/a");
        for (int i = 0; i < 1200; ++i)
            ensemble.create("/a/n" + std::to_string(i));
        const WritePlan plan = planDeletion(ensemble.tree(), {"/a"});
        QCOMPARE(plan.deleteCount, 1201);
        QCOMPARE(plan.requests.size(), 3UZ);
        QCOMPARE(plan.requests.back().parts.back().path, std::string("/a"));
    }

    void fileRoundTripsDataKindAndAcl() {
        test::ScriptedEnsemble ensemble;
        std::string all;
        for (int i = 0; i < 256; ++i)
            all.push_back(static_cast<char>(i));
        ensemble.create("/a", "text \xe9\xaa\x8c");
        ensemble.create("/a/binary", all);
        ensemble.create("/a/box", "", tree::ZnodeKind::Container);
        ensemble.create("/a/ttl", "", tree::ZnodeKind::Ttl);
        ensemble.apply(tree::CreateTxn{"/a/null", nullptr, tree::openAcl(), tree::ZnodeKind::Persistent, 4});
        const auto acl = tree::makeAcl({{1, "sasl", "bob:r,world:anyone"}});
        ensemble.apply(tree::SetAclTxn{"/a", acl, 1});
        const SubtreeFile before = exportSubtree(ensemble.tree(), "/a", {.isTraced = true}).value();
        const SubtreeFile after = read(serializeSubtree(before).value());
        QCOMPARE(after.rootPath, before.rootPath);
        QVERIFY(after.zxid == before.zxid);
        QCOMPARE(after.znodes.size(), before.znodes.size());

        for (std::size_t i = 0; i < after.znodes.size(); ++i) {
            const SubtreeZnode& copy = after.znodes[i];
            const SubtreeZnode& original = before.znodes[i];
            QCOMPARE(copy.path, original.path);
            QCOMPARE(bool(copy.data), bool(original.data));
            QVERIFY(!copy.data || *copy.data == *original.data);
            QVERIFY(*copy.acl == *original.acl);
            QCOMPARE(int(copy.kind), int(original.kind));
            QCOMPARE(copy.ttlMs, original.ttlMs);
            QCOMPARE(copy.sequence, original.sequence);
        }
    }

    void exportCountsChildrenCreatedDuringTheWalk() {
        tree::Znode znode;
        znode.acl = tree::openAcl();
        tree::Tree::Builder builder;
        builder.add("/", znode);
        builder.add("/a", znode);
        znode.czxid = Zxid::of(Epoch{1}, 1);
        builder.add("/a/item-0000000007", znode);
        QCOMPARE(exportSubtree(std::move(builder).build({}).value(), "/a", {})->znodes[0].sequence, 8U);
    }

    void importSkipsExistingZnodesUnlessOverwriting() {
        using enum CopyDifference::Cause;
        test::ScriptedEnsemble ensemble;
        ensemble.create("/a", "old");
        const QByteArray znodes =
            "{\"path\":\"\",\"data\":{\"text\":\"new\"}},"
            "{\"path\":\"/e\",\"data\":{\"text\":\"\"},\"kind\":\"ephemeral\"},"
            "{\"path\":\"/r\",\"data\":null,\"acl\":\"world:anyone:r\"},"
            "{\"path\":\"/p\",\"data\":{\"base64\":\"AP8=\"}}";

        SubtreeImport kept = importOf(znodes, ensemble.tree());
        QCOMPARE(runAnonymously(kept).join(u'|').toStdString(),
                 std::string("create /a/r \"\" world:anyone:r|multi create /a/p \"\\x00\\xff\""));
        QVERIFY(causesOf(kept) == Causes({{"/a", NotOverwritten}, {"/a/e", EphemeralSource}, {"/a/r", NullInCommand}}));

        SubtreeImport all = importOf(znodes, ensemble.tree(), true);
        QCOMPARE(all.nextRequest()->operations[0].version, 0);
        all.handleResult(tree::ErrorCode::Ok);
        runAnonymously(all);
        QCOMPARE(all.updatedCount(), 1);
        QCOMPARE(all.createdCount(), 2);
        QVERIFY(causesOf(all) == Causes({{"/a/e", EphemeralSource}, {"/a/r", NullInCommand}}));
    }

    void anonymousImportUnlocksOnlyPublicZnodes() {
        const QByteArray child = ",{\"path\":\"/b\",\"data\":{\"text\":\"y\"}}";
        SubtreeImport open =
            importOf("{\"path\":\"\",\"data\":{\"text\":\"x\"},\"acl\":\"world:anyone:r\"}" + child, {});
        const QStringList commands = runAnonymously(open);
        QCOMPARE(commands.size(), 3);
        QVERIFY(commands.first().contains(u"world:anyone:cdrwa"));
        QVERIFY(commands.last().endsWith(u"/a world:anyone:r 0"));
        QVERIFY(causesOf(open).empty());

        SubtreeImport secret =
            importOf("{\"path\":\"\",\"data\":{\"text\":\"x\"},\"acl\":\"digest:me:hash:r\"}" + child, {});
        QVERIFY(!runAnonymously(secret).join(u'|').contains(u"world"));
    }

    void anonymousImportKeepsSecretOutOfOpenZnode() {
        using enum CopyDifference::Cause;
        test::ScriptedEnsemble ensemble;
        ensemble.create("/a", "old");
        SubtreeImport copy =
            importOf("{\"path\":\"\",\"data\":{\"text\":\"x\"},\"acl\":\"digest:me:hash:r\"}", ensemble.tree(), true);
        QCOMPARE(runAnonymously(copy), QStringList());
        QVERIFY(causesOf(copy) == Causes({{"/a", WouldExposeNewData}, {"/a", WouldExposeOldData}}));
    }

    void commandKeepsIdThatLooksLikeTwoEntries() {
        SubtreeImport copy =
            importOf("{\"path\":\"\",\"acl\":[{\"scheme\":\"sasl\",\"id\":\"bob:r,world:anyone\",\"perms\":1}]}", {});
        const std::optional<client::Request> create = copy.nextRequest();
        QVERIFY(create);

        const auto recorded = command::parse(text(commandOf(*create)));
        const std::vector<tree::Acl> expected{{1, "sasl", "bob:r,world:anyone"}};
        QVERIFY(client::requestOf(std::get<command::ClientRequest>(*recorded)).acl == expected);
    }

    void malformedAclOfCommandIsNotOpen() {
        command::ClientRequest create;
        create.verb = command::ClientVerb::Create;
        create.acl = "x509:CN=kafka";
        const std::vector<tree::Acl> sent = client::requestOf(create).acl;
        QVERIFY(!tree::permits(tree::makeAcl(sent), tree::AclPermission::Read, {}));
    }

    void importListsPermissionBitsThatCommandWouldLose() {
        SubtreeImport copy =
            importOf("{\"path\":\"\",\"acl\":[{\"scheme\":\"sasl\",\"id\":\"bob\",\"perms\":65}]}", {});
        QCOMPARE(runAnonymously(copy), QStringList());
        QVERIFY(causesOf(copy) == Causes({{"/a", CopyDifference::Cause::AclInCommand}}));
    }

    void fileWithoutCounterContinuesAfterLastItem() {
        const QByteArray items = "{\"path\":\"/item-0000000007\"},{\"path\":\"/time-1700000000\"}";
        QCOMPARE(read(fileWith("{\"path\":\"\"}," + items)).znodes.front().sequence, 8U);
        QCOMPARE(read(fileWith("{\"path\":\"\",\"sequence\":2}," + items)).znodes.front().sequence, 2U);
    }

    void namesBothVersionsOfNewerFile() {
        const auto file = parseSubtree(fileWith("{\"path\":\"\",\"new\":1}").replace(":1,", ":2,\"new\":1,"));
        QVERIFY(!file);
        const std::string message = file.error().message();
        QVERIFY2(message.contains("version 2") && message.contains("version 1"), message.c_str());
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
        QTest::newRow("bad sequence") << fileWith("{\"path\":\"\",\"sequence\":-1}") << QByteArray("znodes[0]");
        QTest::newRow("bad kind") << fileWith("{\"path\":\"\",\"kind\":\"odd\"}") << QByteArray("znodes[0]");
        QTest::newRow("no ttl") << fileWith("{\"path\":\"\",\"kind\":\"ttl\"}") << QByteArray("znodes[0]");
        QByteArray many = "{\"path\":\"\"}";
        for (int i = 0; i < 3000; ++i)
            many += ",{\"path\":\"/" + QByteArray::number(i) + "\"}";
        QTest::newRow("long root") << fileWith(many).replace("/a", "/" + QByteArray(30'000, 'a')) << QByteArray("root");
        const auto addChild = [](const char* name, const QByteArray& members,
                                 const QByteArray& location = "znodes[1]") {
            QTest::newRow(name) << fileWith("{\"path\":\"\"},{\"path\":\"/x\"," + members + "}") << location;
        };
        addChild("unknown key", "\"ACL\":\"world:anyone:r\"");
        addChild("duplicate key", "\"acl\":\"ip:10.0.0.1:r\",\"\\u0061cl\":\"world:anyone:r\"");
        addChild("unknown key in data", "\"data\":{\"text\":\"x\",\"acl\":\"world:anyone:r\"}");
        addChild("duplicate key in data", "\"data\":{\"text\":\"x\",\"text\":\"y\"}", "znodes[1].data");
        addChild("text and base64", "\"data\":{\"text\":\"x\",\"base64\":\"\"}");
        addChild("unknown key in entry", "\"acl\":[{\"scheme\":\"a\",\"id\":\"b\",\"perms\":1,\"deny\":true}]");
        addChild("fractional perms", "\"acl\":[{\"scheme\":\"a\",\"id\":\"b\",\"perms\":1.5}]");
        addChild("null acl", "\"acl\":null");
        addChild("ttl as text", "\"ttlMs\":\"5s\"");
        const auto addOuter = [](const char* name, const QByteArray& member, const QByteArray& location) {
            QTest::newRow(name) << fileWith("{\"path\":\"\"}").insert(1, member + ",") << location;
        };
        addOuter("unknown outer key", "\"acl\":\"world:anyone:r\"", "top level");
        addOuter("duplicate outer key", "\"znodes\":[]", "top level");
        addOuter("hasKinds as text", "\"hasKinds\":\"false\"", "hasKinds");
        addOuter("unreadable as text", "\"unreadable\":\"/x\"", "unreadable");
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

QTEST_MAIN(TestSubtree)

}  // namespace tst_subtree

#include "tst_subtree.moc"
