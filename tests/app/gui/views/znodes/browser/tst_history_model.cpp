// Tests HistoryModel: which transactions it lists for a znode, and how it updates for a longer or earlier history.
#include <QAbstractItemModelTester>
#include <QSignalSpy>
#include <QTest>

#include "app/gui/views/znodes/browser/history_model.h"
#include "tests/support/small_ensemble.h"

namespace tst_history_model {

using namespace qs;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

void finish(const HistoryModel& model) {
    QTRY_VERIFY(!model.isScanning());
}

QStringList zxids(const HistoryModel& model) {
    QStringList out;
    for (int row = 0; row < model.rowCount(); ++row)
        out.append(model.index(row, HistoryModel::ZxidColumn).data().toString());
    return out;
}

}  // namespace

class TstHistoryModel : public QObject {
    Q_OBJECT

private slots:
    void listsChangesNewestFirst() {
        test::SmallEnsemble e;
        e.create("/a", "one");
        e.create("/b");
        e.set("/a", "two");
        e.create("/a/child");
        e.remove("/a/child");
        e.flush();
        HistoryModel model(e.index.tables());
        const QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
        model.setPathAndHead("/a", e.head());
        finish(model);
        QCOMPARE(zxids(model), (QStringList{u"1:3"_s, u"1:1"_s}));
        QCOMPARE(model.index(0, HistoryModel::Value).data().toString(), u"two"_s);
        QCOMPARE(model.index(1, HistoryModel::Change).data().toString(), u"created"_s);
        model.setIncludeChildren(true);
        finish(model);
        QCOMPARE(zxids(model), (QStringList{u"1:5"_s, u"1:4"_s, u"1:3"_s, u"1:1"_s}));
        QCOMPARE(model.rowOf(Zxid::of(Epoch{1}, 3)), 2);
    }

    void prependsNewChangesWithoutReset() {
        test::SmallEnsemble e;
        e.create("/a", "one");
        e.flush();
        HistoryModel model(e.index.tables());
        const QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
        model.setPathAndHead("/a", e.head());
        finish(model);
        QSignalSpy reset(&model, &QAbstractItemModel::modelReset);
        e.set("/a", "two");
        e.flush();
        model.setPathAndHead("/a", e.head());
        finish(model);
        QCOMPARE(zxids(model), (QStringList{u"1:2"_s, u"1:1"_s}));
        QCOMPARE(reset.size(), 0);
    }

    void earlierCursorOmitsLaterChanges() {
        test::SmallEnsemble e;
        e.create("/a", "one");
        const trace::TxnRef then = e.head();
        e.set("/a", "two");
        e.flush();
        HistoryModel model(e.index.tables());
        model.setPathAndHead("/a", e.head());
        finish(model);
        model.setPathAndHead("/a", then);
        finish(model);
        QCOMPARE(zxids(model), QStringList{u"1:1"_s});
    }

    void includesMultisAndClosedSessions() {
        test::SmallEnsemble e;
        e.run("client ada: multi create /a x; create /b y");
        e.run("client ada: multi create /c x; create /b y");  // fails atomically because /b exists
        e.apply(tree::CloseSessionTxn{{"/b"}}, e.sessionOf("ada"));
        e.flush();
        HistoryModel model(e.index.tables());
        model.setPathAndHead("/b", e.head());
        finish(model);
        QCOMPARE(model.rowCount(), 2);
        QVERIFY(model.index(0, HistoryModel::Change).data().toString().contains(u"session"_s));
        model.setPathAndHead("/c", e.head());
        finish(model);
        QCOMPARE(model.rowCount(), 0);
    }
};

QTEST_MAIN(TstHistoryModel)

}  // namespace tst_history_model

#include "tst_history_model.moc"
