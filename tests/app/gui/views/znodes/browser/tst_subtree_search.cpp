// Tests subtree search: matching, the match limit, and cancellation.
#include <QAbstractItemModelTester>
#include <QTest>

#include "app/gui/views/znodes/browser/trace_znode_source.h"
#include "app/gui/views/znodes/browser/znode_search.h"
#include "tests/support/scripted_ensemble.h"
#include "tests/support/waiting.h"

namespace tst_subtree_search {

using namespace qs;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

/// A tree with a search in it.
struct SearchedTree : test::ScriptedEnsemble {
    TraceZnodeSource source;
    ZnodeSearch search{source};

    /// Searches the current tree to the end, and returns the paths of the matches.
    QStringList find(const std::string& root, const QString& words, bool includesData = false) {
        source.setTrees(tree());
        search.start(root, words, includesData);
        if (!test::eventually([this] { return !search.isRunning(); })) qFatal("the search never ended");

        QStringList out;
        for (int row = 0; row < search.rowCount(); ++row)
            out.append(search.index(row, 0).data().toString());
        return out;
    }
};

}  // namespace

class TestSubtreeSearch : public QObject {
    Q_OBJECT

private slots:
    void matchesNamesAndOptionallyData() {
        SearchedTree znodes;
        znodes.create("/a");
        znodes.create("/a/Needle");
        znodes.create("/a/other", "has a NEEDLE inside");
        znodes.create("/needle");

        const QAbstractItemModelTester tester(&znodes.search);
        QCOMPARE(znodes.find("/", u"needle"_s), (QStringList{u"/needle"_s, u"/a/Needle"_s}));
        QCOMPARE(znodes.find("/", u"a needle"_s), QStringList{u"/a/Needle"_s});
        QCOMPARE(znodes.find("/", u"needle"_s, true), (QStringList{u"/needle"_s, u"/a/Needle"_s, u"/a/other"_s}));
        QCOMPARE(znodes.find("/a", u"needle"_s), QStringList{u"/a/Needle"_s});
        znodes.search.clear();
        QCOMPARE(znodes.search.rowCount(), 0);
    }

    void termWithSlashMatchesPathSubstring() {
        SearchedTree znodes;
        for (const char* path : {"/svc", "/svc/pay", "/svc/pay/eu", "/pay"})
            znodes.create(path);

        for (const QString& text : {u"vc/pa"_s, u"/svc/"_s})
            QCOMPARE(znodes.find("/", text), QStringList{u"/svc/pay"_s});
    }

    void cancelKeepsResults() {
        SearchedTree znodes;
        for (int i = 0; i < 300; ++i) {
            const std::string folder = "/f" + std::to_string(1000 + i);
            znodes.create(folder);
            for (int j = 0; j < 60; ++j)
                znodes.create(folder + "/match" + std::to_string(j));
        }

        znodes.source.setTrees(znodes.tree());
        znodes.search.start("/", u"match"_s, true);
        EVENTUALLY_VERIFY(znodes.search.rowCount() > 0);
        znodes.search.cancel();
        const int found = znodes.search.rowCount();
        QVERIFY(!znodes.search.isRunning());
        QCoreApplication::processEvents();
        QCOMPARE(znodes.search.rowCount(), found);
    }

    void stopsAtMatchLimit() {
        SearchedTree znodes;
        for (int i = 0; i < ZnodeSearch::MaxMatches + 5; ++i)
            znodes.create("/n" + std::to_string(100000 + i));

        QCOMPARE(znodes.find("/", u"n"_s).size(), ZnodeSearch::MaxMatches);
    }
};

QTEST_MAIN(TestSubtreeSearch)

}  // namespace tst_subtree_search

#include "tst_subtree_search.moc"
