// Tests TreeDiff: classifying the differences between two trees, and navigating between them.
#include <QTest>

#include "app/gui/views/znodes/browser/tree_diff.h"

namespace tst_tree_diff {

using namespace qs;
using namespace qs::views;

namespace {

void apply(tree::Tree& tree, std::uint32_t counter, tree::TxnBody body) {
    tree::Txn txn;
    txn.zxid = Zxid::of(Epoch{1}, counter);
    txn.body = std::move(body);
    tree.apply(txn);
}

tree::CreateTxn create(const std::string& path, const std::string& data) {
    return {path, tree::Data(data), tree::openAcl(), tree::ZnodeKind::Persistent, 1};
}

}  // namespace

class TestTreeDiff : public QObject {
    Q_OBJECT

private slots:
    void equalTreesHaveNoDifferences() {
        tree::Tree left;
        apply(left, 1, create("/a", "x"));
        const tree::Tree right = left;
        QVERIFY(TreeDiff(left, right).differences().empty());
        QCOMPARE(TreeDiff(left, right).nextDifferenceIndex("/"), -1);
    }

    void classifiesEachKindOfDifference() {
        tree::Tree left;
        for (std::uint32_t i = 1; const char* path : {"/acl", "/data", "/same", "/stat"})
            apply(left, i++, create(path, "x"));
        tree::Tree right = left;
        apply(left, 5, create("/here", ""));
        apply(right, 5, create("/there", ""));
        apply(right, 6, create("/there/below", ""));
        apply(right, 7, tree::SetDataTxn{"/data", tree::Data("y"), 1});
        apply(right, 8, tree::SetDataTxn{"/stat", tree::Data("x"), 1});
        const auto closed = tree::makeAcl({{1, "world", "anyone"}});
        apply(right, 9, tree::SetAclTxn{"/acl", closed, 1});
        const TreeDiff diff(left, right);
        QCOMPARE(diff.differences().size(), 6UZ);
        QCOMPARE(diff.kindOf("/acl"), DifferenceKind::Acl);
        QCOMPARE(diff.kindOf("/data"), DifferenceKind::Data);
        QCOMPARE(diff.kindOf("/here"), DifferenceKind::OnlyLeft);
        QCOMPARE(diff.kindOf("/there"), DifferenceKind::OnlyRight);
        QCOMPARE(diff.kindOf("/there/below"), DifferenceKind::OnlyRight);
        QCOMPARE(diff.kindOf("/stat"), DifferenceKind::Stat);
        QCOMPARE(diff.kindOf("/same"), DifferenceKind::None);
        QCOMPARE(diff.kindOf("/"), DifferenceKind::None);  // only its children differ
        QCOMPARE(diff.differenceCountBelow("/"), 6);
        QCOMPARE(diff.differenceCountBelow("/there"), 1);
    }

    void navigationWrapsInRowOrder() {
        tree::Tree left;
        apply(left, 1, create("/a", ""));
        tree::Tree right = left;
        apply(left, 2, create("/a/z", ""));
        apply(left, 3, create("/a-b", ""));
        const TreeDiff diff(left, right);
        QCOMPARE(diff.differences().at(0).path, std::string("/a/z"));  // a child of /a, so it precedes /a-b
        QCOMPARE(diff.differences().at(1).path, std::string("/a-b"));
        QCOMPARE(diff.nextDifferenceIndex("/"), 0);
        QCOMPARE(diff.nextDifferenceIndex("/a"), 0);
        QCOMPARE(diff.nextDifferenceIndex("/a/z"), 1);
        QCOMPARE(diff.nextDifferenceIndex("/a-b"), 0);
        QCOMPARE(diff.previousDifferenceIndex("/a/z"), 1);
        QCOMPARE(diff.previousDifferenceIndex("/zookeeper"), 1);
    }

    void rowsAreInTreeOrder() {
        QVERIFY(pathLessInTreeOrder("/a", "/a/b"));
        QVERIFY(pathLessInTreeOrder("/a/b", "/a-b"));
        QVERIFY(!pathLessInTreeOrder("/a-b", "/a/b"));
        QVERIFY(pathLessInTreeOrder("/", "/a"));
    }
};

QTEST_MAIN(TestTreeDiff)

}  // namespace tst_tree_diff

#include "tst_tree_diff.moc"
