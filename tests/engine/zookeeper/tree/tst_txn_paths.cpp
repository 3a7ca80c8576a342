// Tests which znodes a transaction affects.
#include <QTest>

#include "engine/zookeeper/tree/txn.h"

namespace tst_txn_paths {

using namespace qs::tree;

namespace {

CreateTxn create(const char* path) {
    CreateTxn out;
    out.path = path;
    return out;
}

}  // namespace

class TestTxnPaths : public QObject {
    Q_OBJECT
private slots:
    void multiAffectsPathsThatItModifies() {
        MultiTxn multi{{create("/a"), CheckTxn{"/seen", 1}, DeleteTxn{"/b/c", false}}};
        QCOMPARE(pathsOf(multi), (std::vector<std::string_view>{"/a", "/b/c"}));
        QVERIFY(affectsPath(multi, "/a"));
        QVERIFY(affectsPath(multi, "/b/*"));
        QVERIFY(!affectsPath(multi, "/seen"));
        QVERIFY(!affectsPath(multi, "/b"));
        multi.parts.emplace_back(ErrorTxn{ErrorCode::NoNode});
        QVERIFY(pathsOf(multi).empty());
    }
    void closeSessionAffectsItsEphemerals() {
        const CloseSessionTxn closed{{"/e", "/f"}};
        QVERIFY(affectsPath(closed, "/e"));
        QVERIFY(affectsPath(closed, "/f"));
        QVERIFY(!affectsPath(closed, "/g"));
    }
    void otherTypesAffectAtMostOnePath() {
        QVERIFY(affectsPath(create("/a"), "/a"));
        QVERIFY(affectsPath(ReconfigTxn{}, ConfigZnodePath));
        QVERIFY(affectsPath(create("/a"), "/*"));
        QVERIFY(!affectsPath(create("/"), "/*"));
        QVERIFY(pathsOf(CreateSessionTxn{}).empty());
        QVERIFY(pathsOf(ErrorTxn{}).empty());
    }
};

QTEST_GUILESS_MAIN(TestTxnPaths)

}  // namespace tst_txn_paths

#include "tst_txn_paths.moc"
