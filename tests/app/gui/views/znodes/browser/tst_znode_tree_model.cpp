// Tests that the rows of ZnodeTreeModel match the tree, and that an update inserts and removes only the changed rows.
#include <QAbstractItemModelTester>
#include <QPersistentModelIndex>
#include <QSignalSpy>
#include <QTest>
#include <QThreadPool>
#include <map>

#include "app/gui/views/znodes/browser/trace_znode_source.h"
#include "app/gui/views/znodes/browser/znode_tree_model.h"
#include "engine/base/rng.h"
#include "tests/support/waiting.h"

namespace tst_znode_tree_model {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

/// Modifies a tree using transactions with consecutive zxids.
class TreeBuilder {
public:
    void create(const std::string& path, const std::string& data = {}) {
        apply(tree::CreateTxn{path, tree::Data(data), tree::openAcl(), tree::ZnodeKind::Persistent, ++m_children});
    }
    void remove(const std::string& path) { apply(tree::DeleteTxn{path}); }
    void set(const std::string& path, const std::string& data, int version) {
        apply(tree::SetDataTxn{path, tree::Data(data), version});
    }
    const tree::Tree& tree() const { return m_tree; }

private:
    void apply(tree::TxnBody body) {
        tree::Txn txn;
        txn.zxid = Zxid::of(Epoch{1}, ++m_counter);
        txn.body = std::move(body);
        m_tree.apply(txn);
    }
    tree::Tree m_tree;
    std::uint32_t m_counter = 0;
    std::int32_t m_children = 0;
};

/// An asynchronous source. Like ClientZnodeSource, it updates a child count only when the model reads the listing.
class AsyncSource : public ZnodeSource {
public:
    /// Reports new children of `path`. `children` must be sorted.
    void deliver(const std::string& path, const std::vector<std::string>& children) {
        Page& page = m_unread[path] = {};
        for (const std::string& name : children)
            page.entries.push_back({name});
        emit childrenFetched(path);
    }

    bool isRemote() const override { return true; }
    std::optional<Entry> entry(const std::string& path) const override {
        return path == "/" ? std::optional(Entry{path}) : std::nullopt;
    }
    std::optional<Page> children(const std::string& path, const std::string&) override {
        const auto unread = m_unread.extract(path);
        if (!unread) return std::nullopt;
        m_counts[path] = static_cast<int>(unread.mapped().entries.size());
        return unread.mapped();
    }
    ZnodeWalk* startWalk(const std::string&, bool, QObject*) override { return nullptr; }
    QStringList columnTitles() const override { return {u"Children"_s}; }
    QVariant data(const std::string& path, int, int role) const override {
        return role == Qt::DisplayRole && m_counts.contains(path) ? m_counts.at(path) : QVariant();
    }

private:
    std::map<std::string, Page> m_unread;
    std::map<std::string, int> m_counts;
};

/// Checks the item model contract during a test. It does not fetch rows, because that would expand the whole tree.
struct Tester {
    explicit Tester(ZnodeTreeModel& model) : tester(&model) { tester.setUseFetchMore(false); }
    QAbstractItemModelTester tester;
};

/// Makes a few changes, or occasionally hundreds, to a three-level tree.
void changeAtRandom(TreeBuilder& builder, Rng& rng) {
    const auto below = [&rng](const std::string& path, unsigned names) {
        return path + "/" + std::to_string(rng.uniformBelow(names));
    };
    const auto changes = rng.withProbability(1, 10) ? 300 : rng.uniformBelow(6);
    for (std::uint64_t i = 0; i < changes; ++i) {
        std::string path = below("", 3);
        if (rng.withProbability(7, 8)) {
            path = below(path, 4);
            if (rng.withProbability(3, 4)) path = below(path, 40);
        }
        const auto* there = builder.tree().find(path);
        if (there && there->childCount == 0 && rng.withProbability(1, 2)) {
            builder.remove(path);
        } else if (there) {
            builder.set(path, std::to_string(rng.uniformBelow(1000)), there->version + 1);
        } else if (builder.tree().find(tree::parentPath(path))) {
            builder.create(path);
        }
    }
}

QStringList names(const ZnodeTreeModel& model, const QModelIndex& parent) {
    QStringList out;
    for (int row = 0; row < model.rowCount(parent); ++row) {
        out.append(model.index(row, 0, parent).data().toString());
    }
    return out;
}

}  // namespace

class TestZnodeTreeModel : public QObject {
    Q_OBJECT

    /// Compares the rows under `parent` with those of `wanted`, expanding the same rows in `wanted` as in `model`.
    static void sameRows(const ZnodeTreeModel& model, const QModelIndex& parent, ZnodeTreeModel& wanted,
                         const QModelIndex& wantedParent) {
        QCOMPARE(names(model, parent), names(wanted, wantedParent));
        for (int row = 0; row < model.rowCount(parent); ++row) {
            const QModelIndex here = model.index(row, 0, parent);
            const QModelIndex there = wanted.index(row, 0, wantedParent);
            QCOMPARE(model.hasChildren(here), wanted.hasChildren(there));
            QCOMPARE(here.data(ZnodeRow::Role).value<ZnodeRow>().value,
                     there.data(ZnodeRow::Role).value<ZnodeRow>().value);
            if (model.canFetchMore(here)) continue;
            wanted.fetchMore(there);
            sameRows(model, here, wanted, there);
        }
    }

    static void openSome(ZnodeTreeModel& model, const QModelIndex& parent, Rng& rng) {
        for (int row = 0; row < model.rowCount(parent); ++row) {
            const QModelIndex here = model.index(row, 0, parent);
            if (rng.withProbability(1, 20)) model.fetchMore(here);
            openSome(model, here, rng);
        }
    }

private slots:
    void startsWithRootAndFetchesOnDemand() {
        TraceZnodeSource source;
        ZnodeTreeModel model(source);
        const Tester tester(model);
        TreeBuilder builder;
        builder.create("/b");
        builder.create("/a");
        source.setTrees(builder.tree());
        QCOMPARE(names(model, {}), QStringList{u"/"_s});
        const QModelIndex root = model.index(0, 0);
        QVERIFY(model.hasChildren(root));
        QCOMPARE(model.rowCount(root), 0);

        model.fetchMore(root);
        QCOMPARE(names(model, root), (QStringList{u"a"_s, u"b"_s, u"zookeeper"_s}));
        QVERIFY(!model.hasChildren(model.index(0, 0, root)));
        QVERIFY(model.hasChildren(model.index(2, 0, root)));
    }

    void updateInsertsAndRemovesOnlyChangedRows() {
        TraceZnodeSource source;
        ZnodeTreeModel model(source);
        const Tester tester(model);
        TreeBuilder builder;
        for (const char* path : {"/a", "/c", "/e", "/c/x"})
            builder.create(path);
        source.setTrees(builder.tree());
        const QPersistentModelIndex inner(model.loadPath("/c/x"));
        const QPersistentModelIndex kept(model.loadPath("/e"));
        QSignalSpy inserted(&model, &QAbstractItemModel::rowsInserted);
        QSignalSpy removed(&model, &QAbstractItemModel::rowsRemoved);
        QSignalSpy reset(&model, &QAbstractItemModel::modelReset);
        builder.create("/b");
        builder.create("/d1");
        builder.create("/d2");
        builder.remove("/a");
        source.setTrees(builder.tree());
        QCOMPARE(names(model, model.index(0, 0)),
                 (QStringList{u"b"_s, u"c"_s, u"d1"_s, u"d2"_s, u"e"_s, u"zookeeper"_s}));
        QCOMPARE(inserted.size(), 2);  // b; d1 and d2
        QCOMPARE(removed.size(), 1);
        QCOMPARE(reset.size(), 0);
        QVERIFY(inner.isValid());
        QCOMPARE(model.pathOf(inner), std::string("/c/x"));
        QCOMPARE(kept.row(), 4);
    }

    void leafShowsItsFirstChild() {
        TraceZnodeSource source;
        ZnodeTreeModel model(source);
        const Tester tester(model);
        TreeBuilder builder;
        builder.create("/a");
        source.setTrees(builder.tree());
        const QPersistentModelIndex a(model.loadPath("/a"));
        QVERIFY(!model.hasChildren(a));

        builder.create("/a/one");
        source.setTrees(builder.tree());
        QVERIFY(model.hasChildren(a));
        QCOMPARE(names(model, a), QStringList{u"one"_s});
    }

    void collapsedRowLosesArrowWithLastChild() {
        TraceZnodeSource source;
        ZnodeTreeModel model(source);
        const Tester tester(model);
        TreeBuilder builder;
        builder.create("/a");
        builder.create("/a/one");
        source.setTrees(builder.tree());
        const QPersistentModelIndex a(model.loadPath("/a"));
        QVERIFY(model.hasChildren(a));

        builder.remove("/a/one");
        QSignalSpy layout(&model, &QAbstractItemModel::layoutChanged);
        source.setTrees(builder.tree());
        QVERIFY(!model.hasChildren(a));
        QCOMPARE(layout.size(), 1);
    }

    void emitsDataChangedOnlyForChangedRow() {
        TraceZnodeSource source;
        ZnodeTreeModel model(source);
        TreeBuilder builder;
        builder.create("/a", "old");
        builder.create("/b", "same");
        source.setTrees(builder.tree());
        const QModelIndex a = model.loadPath("/a");
        QSignalSpy changed(&model, &QAbstractItemModel::dataChanged);
        builder.set("/a", "new", 1);
        source.setTrees(builder.tree());
        QCOMPARE(changed.size(), 1);
        QCOMPARE(changed.first().first().toModelIndex(), a);
        QCOMPARE(a.data(ZnodeRow::Role).value<ZnodeRow>().value, u"\"new\""_s);
    }

    void unchangedTreeEmitsNothing() {
        TraceZnodeSource source;
        ZnodeTreeModel model(source);
        TreeBuilder builder;
        builder.create("/a");
        source.setTrees(builder.tree());
        QSignalSpy changed(&model, &QAbstractItemModel::dataChanged);
        source.setTrees(builder.tree());
        QCOMPARE(changed.size(), 0);
    }

    void rowsMatchFreshModelAfterRandomChanges_data() {
        QTest::addColumn<bool>("compares");
        QTest::newRow("one tree") << false;
        QTest::newRow("two trees") << true;
    }
    void rowsMatchFreshModelAfterRandomChanges() {
        QFETCH(bool, compares);
        TraceZnodeSource source;
        ZnodeTreeModel model(source);
        const Tester tester(model);
        TreeBuilder here;
        TreeBuilder there;
        Rng rng(11);
        for (int round = 0; round < 100; ++round) {
            changeAtRandom(here, rng);
            if (compares) changeAtRandom(there, rng);
            const auto other = compares ? std::optional(there.tree()) : std::nullopt;
            source.setTrees(here.tree(), other);
            openSome(model, {}, rng);
            TraceZnodeSource freshSource;
            ZnodeTreeModel fresh(freshSource);
            freshSource.setTrees(here.tree(), other);
            sameRows(model, {}, fresh, {});
            if (QTest::currentTestFailed()) return;
        }
    }

    void queueUpdateRemovesAndInsertsOneRangeEach() {
        constexpr int QueueLength = 1000;
        constexpr int Turnover = 50;
        TreeBuilder builder;
        // All numbers have five digits, so that the names sort in numerical order.
        const auto path = [](int number) { return "/item-" + std::to_string(10'000 + number); };
        for (int i = 0; i < QueueLength; ++i)
            builder.create(path(i));

        TraceZnodeSource source;
        ZnodeTreeModel model(source);
        const Tester tester(model);
        source.setTrees(builder.tree());
        model.fetchMore(model.index(0, 0));

        // The oldest items leave the queue, and as many new ones join it.
        for (int i = 0; i < Turnover; ++i) {
            builder.remove(path(i));
            builder.create(path(QueueLength + i));
        }
        const QSignalSpy removed(&model, &QAbstractItemModel::rowsRemoved);
        const QSignalSpy inserted(&model, &QAbstractItemModel::rowsInserted);
        source.setTrees(builder.tree());
        QCOMPARE(removed.size(), 1);
        QCOMPARE(inserted.size(), 1);
        QCOMPARE(model.loadPath(path(QueueLength + Turnover - 1)).row(), QueueLength - 1);
    }

    /// The names of the two trees alternate, so an exact update would remove 1,000 separate ranges. The model gives up
    /// after 200 ranges, and replaces the rest in bulk.
    void replacesRowsInBulkForDivergentTree() {
        TraceZnodeSource source;
        ZnodeTreeModel model(source);
        const Tester tester(model);
        TreeBuilder even;
        TreeBuilder odd;
        for (int i = 0; i < 2000; ++i) {
            (i % 2 ? odd : even).create("/n" + std::to_string(10000 + i));
        }
        source.setTrees(even.tree());
        model.fetchMore(model.index(0, 0));
        QSignalSpy removed(&model, &QAbstractItemModel::rowsRemoved);
        source.setTrees(odd.tree());
        QCOMPARE(model.rowCount(model.index(0, 0)), 1000 + 1);  // and /zookeeper
        QVERIFY2(removed.size() < 300, qPrintable(QString::number(removed.size())));
    }

    void updatesChildCountOfRowReplacedInBulk() {
        const auto siblings = [](int step) {
            std::vector<std::string> out;
            for (int i = 0; i < 1200; i += step)
                out.push_back("n" + std::to_string(10'000 + i));
            out.emplace_back("zz");
            return out;
        };
        AsyncSource source;
        ZnodeTreeModel model(source);
        model.fetchMore(model.indexOf("/"));
        source.deliver("/", siblings(2));
        model.fetchMore(model.indexOf("/zz"));
        source.deliver("/zz", {"a", "b"});
        QCOMPARE(model.indexOf("/zz").data().toInt(), 2);

        source.deliver("/", siblings(1));
        QVERIFY2(model.canFetchMore(model.indexOf("/zz")), "the bulk update did not replace the row");
        const QSignalSpy changed(&model, &QAbstractItemModel::dataChanged);
        source.deliver("/zz", {"a", "b", "c", "d", "e"});
        QCOMPARE(model.indexOf("/zz").data().toInt(), 5);
        QCOMPARE(model.rowCount(model.indexOf("/zz")), 5);
        QCOMPARE(changed.size(), 1);
    }

    void marksDifferencesBetweenTwoTrees() {
        TraceZnodeSource source;
        ZnodeTreeModel model(source);
        const Tester tester(model);
        TreeBuilder here;
        here.create("/both", "x");
        TreeBuilder there = here;
        here.create("/here");
        there.create("/there");
        there.create("/there/below");
        there.set("/both", "y", 1);
        source.setReplicaNames(u"1"_s, u"2"_s);
        source.setTrees(here.tree(), there.tree());
        const QModelIndex root = model.index(0, 0);
        model.fetchMore(root);
        QCOMPARE(names(model, root), (QStringList{u"both"_s, u"here"_s, u"there"_s, u"zookeeper"_s}));
        const auto mark = [&](const std::string& path) {
            return model.loadPath(path).data(ZnodeRow::Role).value<ZnodeRow>().badges.value(0).text;
        };
        QVERIFY(mark("/both").contains(u"data"_s));
        QVERIFY(mark("/here").contains(u"only on 1"_s));
        QVERIFY(mark("/there").contains(u"only on 2"_s));
        QVERIFY(mark("/").contains(u'4'));
        QCOMPARE(model.loadPath("/both").data(ZnodeRow::Role).value<ZnodeRow>().value, u"\"x\" | \"y\""_s);
        QVERIFY(model.loadPath("/there/below").isValid());

        source.setTrees(here.tree());
        QVERIFY(!model.loadPath("/there").isValid());
        QCOMPARE(mark("/both"), QString());
    }

    void pagesLargeTreesAndComparesInBackground() {
        constexpr int Count = TreeComparison::MaxSynchronousZnodes;
        const auto path = [](int number) { return "/" + std::to_string(100'000 + number); };
        TreeBuilder here;
        for (int i = 0; i < Count; i += 2)
            here.create(path(i), "x");
        TreeBuilder there = here;
        for (int i = 1; i < Count; i += 2)
            (i % 4 == 1 ? here : there).create(path(i));
        there.set(path(0), "y", 1);
        TraceZnodeSource source;
        ZnodeTreeModel model(source);
        source.setReplicaNames(u"1"_s, u"2"_s);
        source.setTrees(here.tree(), there.tree());
        model.fetchMore(model.index(0, 0));
        QCOMPARE(model.rowCount(model.index(0, 0)), int{ZnodeSource::MaxEntriesPerPage});
        QVERIFY(!source.comparison().hasResult());

        there.remove(path(0));  // while the first pair is being compared
        source.setTrees(here.tree(), there.tree());
        const QPersistentModelIndex data = model.loadPath(path(0));
        connect(&source.comparison(), &TreeComparison::changed, &model,
                [data] { QCOMPARE(data.data(ZnodeRow::Role).value<ZnodeRow>().value, u"\"x\""_s); });
        EVENTUALLY_COMPARE(source.comparison().diff().kindOf(path(0)), DifferenceKind::OnlyLeft);
        QCOMPARE(source.comparison().diff().differenceCountBelow("/"), Count / 2 + 1);
        EVENTUALLY_VERIFY(!model.isLoadingPages());
        QCOMPARE(model.rowCount(model.index(0, 0)), Count + 1);

        source.setReplicaNames(u"2"_s, u"1"_s);
        QVERIFY2(!source.comparison().hasResult(), "marks from a different pair of replicas must be discarded");
        source.setTrees(there.tree(), here.tree());
        source.setTrees(here.tree(), here.tree());
        QThreadPool::globalInstance()->waitForDone();
        QCoreApplication::processEvents();
        QVERIFY2(source.comparison().diff().differences().empty(), "a late result replaced a newer one");
    }

    /// The comparison thread holds the last copies of the trees, and is still freeing them when its result is consumed.
    void comparisonFinishesOnlyOnce() {
        TreeComparison comparison;
        const QSignalSpy changed(&comparison, &TreeComparison::changed);
        for (int round = 1; round <= 3; ++round) {
            std::optional<TreeBuilder> large(std::in_place);
            for (int i = 0; i < 100'000; ++i)
                large->create("/" + std::to_string(i));
            comparison.compare(large->tree(), tree::Tree());
            large.reset();
            comparison.clear();
            while (QThreadPool::globalInstance()->activeThreadCount() > 0)
                QCoreApplication::processEvents();
            QCoreApplication::processEvents();
        }
        QCOMPARE(changed.size(), 0);
    }

    void filtersChildrenOfOneZnode() {
        TraceZnodeSource source;
        ZnodeTreeModel model(source);
        const Tester tester(model);
        TreeBuilder builder;
        for (const char* path : {"/apple", "/apple/pie", "/banana", "/Apricot"})
            builder.create(path);
        source.setTrees(builder.tree());
        model.fetchMore(model.index(0, 0));
        model.setFilter("/", u"ap"_s);
        QCOMPARE(names(model, model.index(0, 0)), (QStringList{u"Apricot"_s, u"apple"_s}));
        QCOMPARE(model.filteredChildCount(), 2);
        QVERIFY(model.loadPath("/apple/pie").isValid());
        QVERIFY(!model.loadPath("/banana").isValid());

        builder.create("/grape");
        builder.create("/kiwi");
        source.setTrees(builder.tree());
        QCOMPARE(model.filteredChildCount(), 3);

        model.setFilter({}, {});
        QCOMPARE(model.rowCount(model.index(0, 0)), 6);
    }

    void pagesChildrenWhileTheyChange() {
        constexpr int Part = ZnodeSource::MaxEntriesPerPage;
        TraceZnodeSource source;
        ZnodeTreeModel model(source);
        TreeBuilder builder;
        const auto path = [](int number) { return "/" + std::to_string(100'000 + number); };
        for (int i = 0; i < Part * 5 / 2; ++i)
            builder.create(path(i));
        const auto children = [&builder](const QString& filter) {
            QStringList out;
            for (const std::string& name : builder.tree().children("/"))
                out << QString::fromStdString(name);
            return out.filter(filter);
        };
        source.setTrees(builder.tree());
        const QPersistentModelIndex top = model.index(0, 0);
        model.fetchMore(top);
        QCOMPARE(model.rowCount(top), Part);

        const QPersistentModelIndex chosen = model.loadPath(path(2 * Part + 777));
        for (int i = 0; i < 2 * Part; i += 11)
            builder.remove(path(i));
        source.setTrees(builder.tree());
        std::size_t round = 0;
        for (const QString& filter : {QString(), u"7"_s, QString()}) {
            model.setFilter("/", filter);
            builder.create("/0" + filter.toStdString() + std::string(++round, '-'));
            source.setTrees(builder.tree());
            EVENTUALLY_VERIFY(!model.isLoadingPages());
            QCOMPARE(names(model, top), children(filter));
            QCOMPARE(model.pathOf(chosen), path(2 * Part + 777));
        }
    }

    void clearRemovesAllRows() {
        TraceZnodeSource source;
        ZnodeTreeModel model(source);
        const Tester tester(model);
        TreeBuilder builder;
        source.setTrees(builder.tree());
        source.clear();
        QCOMPARE(model.rowCount(), 0);
        QVERIFY(!model.loadPath("/").isValid());
    }

    void expandsAndUpdatesHundredThousandChildren() {
        TraceZnodeSource source;
        ZnodeTreeModel model(source);
        TreeBuilder builder;
        for (int i = 0; i < 100'000; ++i)
            builder.create("/n" + std::to_string(1'000'000 + i));
        source.setTrees(builder.tree());
        model.fetchMore(model.index(0, 0));
        EVENTUALLY_COMPARE(model.rowCount(model.index(0, 0)), 100'001);  // including /zookeeper

        builder.create("/n1050000a");
        builder.remove("/n1000007");
        source.setTrees(builder.tree());
        QCOMPARE(model.rowCount(model.index(0, 0)), 100'001);
    }
};

QTEST_MAIN(TestZnodeTreeModel)

}  // namespace tst_znode_tree_model

#include "tst_znode_tree_model.moc"
