// Tests subtree search: matching, the match limit, and cancellation.
#include <QAbstractItemModelTester>
#include <QElapsedTimer>
#include <QTest>

#include "app/gui/views/znodes/browser/trace_znode_source.h"
#include "app/gui/views/znodes/browser/znode_search.h"
#include "tests/support/small_ensemble.h"

namespace tst_subtree_search {

using namespace qs;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

QStringList paths(const ZnodeSearch& search) {
    QStringList out;
    for (int row = 0; row < search.rowCount(); ++row)
        out.append(search.index(row, 0).data().toString());
    return out;
}

}  // namespace

class TstSubtreeSearch : public QObject {
    Q_OBJECT

private slots:
    void matchesNamesAndOptionallyData_data() {
        test::SmallEnsemble e;
        e.create("/a");
        e.create("/a/Needle");
        e.create("/a/other", "has a NEEDLE inside");
        e.create("/needle");
        TraceZnodeSource source;
        source.setTrees(e.tree());
        ZnodeSearch search(source);
        const QAbstractItemModelTester tester(&search, QAbstractItemModelTester::FailureReportingMode::QtTest);
        search.start("/", u"needle"_s, false);
        QTRY_VERIFY(!search.isRunning());
        QCOMPARE(paths(search), (QStringList{u"/needle"_s, u"/a/Needle"_s}));
        search.start("/", u"a needle"_s, false);
        QTRY_VERIFY(!search.isRunning());
        QCOMPARE(paths(search), QStringList{u"/a/Needle"_s});
        search.start("/", u"needle"_s, true);
        QTRY_VERIFY(!search.isRunning());
        QCOMPARE(paths(search), (QStringList{u"/needle"_s, u"/a/Needle"_s, u"/a/other"_s}));
        search.start("/a", u"needle"_s, false);
        QTRY_VERIFY(!search.isRunning());
        QCOMPARE(paths(search), QStringList{u"/a/Needle"_s});
        search.clear();
        QCOMPARE(search.rowCount(), 0);
    }

    void termWithSlashMatchesPathSubstring() {
        test::SmallEnsemble e;
        for (const char* path : {"/svc", "/svc/pay", "/svc/pay/eu", "/pay"})
            e.create(path);
        TraceZnodeSource source;
        source.setTrees(e.tree());
        ZnodeSearch search(source);
        for (const QString& text : {u"vc/pa"_s, u"/svc/"_s}) {
            search.start("/", text, false);
            QTRY_VERIFY(!search.isRunning());
            QCOMPARE(paths(search), QStringList{u"/svc/pay"_s});
        }
    }

    void cancelKeepsResults() {
        test::SmallEnsemble e;
        for (int i = 0; i < 300; ++i) {
            const std::string folder = "/f" + std::to_string(1000 + i);
            e.create(folder);
            for (int j = 0; j < 60; ++j)
                e.create(folder + "/match" + std::to_string(j));
        }
        TraceZnodeSource source;
        source.setTrees(e.tree());
        ZnodeSearch search(source);
        search.start("/", u"match"_s, true);
        QTRY_VERIFY(search.rowCount() > 0);
        search.cancel();
        const int found = search.rowCount();
        QVERIFY(!search.isRunning());
        QCoreApplication::processEvents();
        QCOMPARE(search.rowCount(), found);
    }

    void stopsAtMatchLimit() {
        test::SmallEnsemble e;
        for (int i = 0; i < ZnodeSearch::MaxMatches + 5; ++i)
            e.create("/n" + std::to_string(100000 + i));
        TraceZnodeSource source;
        source.setTrees(e.tree());
        ZnodeSearch search(source);
        search.start("/", u"n"_s, false);
        QTRY_VERIFY(!search.isRunning());
        QCOMPARE(search.rowCount(), ZnodeSearch::MaxMatches);
    }
};

QTEST_MAIN(TstSubtreeSearch)

}  // namespace tst_subtree_search

#include "tst_subtree_search.moc"
