// Tests HistoryModel: which transactions it lists for a znode, and how it updates for a longer or earlier history.
#include <QAbstractItemModelTester>
#include <QSignalSpy>
#include <QTest>

#include "app/gui/views/znodes/browser/history_model.h"
#include "tests/support/scripted_ensemble.h"
#include "tests/support/waiting.h"

namespace tst_history_model {

using namespace qs;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

/// An ensemble with the history of one of its znodes.
struct ZnodeHistory : test::ScriptedEnsemble {
    HistoryModel model{tables()};
    QAbstractItemModelTester tester{&model};

    /// Waits for the end of the scan, and returns the zxids of the rows.
    QStringList zxids() const {
        if (!test::eventually([this] { return !model.isScanning(); })) qFatal("the scan never ended");

        QStringList out;
        for (int row = 0; row < model.rowCount(); ++row)
            out.append(model.index(row, HistoryModel::ZxidColumn).data().toString());
        return out;
    }
    /// Lists the changes of `path` up to the last transaction, and returns their zxids.
    QStringList list(const std::string& path) {
        model.setPathAndHead(path, head());
        return zxids();
    }
};

}  // namespace

class TestHistoryModel : public QObject {
    Q_OBJECT

private slots:
    void listsChangesNewestFirst() {
        ZnodeHistory history;
        history.create("/a", "one");
        history.create("/b");
        history.set("/a", "two");
        history.create("/a/child");
        history.remove("/a/child");
        QCOMPARE(history.list("/a"), (QStringList{u"1:3"_s, u"1:1"_s}));
        QCOMPARE(history.model.index(0, HistoryModel::Value).data().toString(), u"two"_s);
        QCOMPARE(history.model.index(1, HistoryModel::Change).data().toString(), u"created"_s);

        history.model.setIncludeChildren(true);
        QCOMPARE(history.zxids(), (QStringList{u"1:5"_s, u"1:4"_s, u"1:3"_s, u"1:1"_s}));
        QCOMPARE(history.model.rowOf(Zxid::of(Epoch{1}, 3)), 2);
    }

    void prependsNewChangesWithoutReset() {
        ZnodeHistory history;
        history.create("/a", "one");
        history.list("/a");
        QSignalSpy reset(&history.model, &QAbstractItemModel::modelReset);
        history.set("/a", "two");
        QCOMPARE(history.list("/a"), (QStringList{u"1:2"_s, u"1:1"_s}));
        QCOMPARE(reset.size(), 0);
    }

    void earlierCursorOmitsLaterChanges() {
        ZnodeHistory history;
        history.create("/a", "one");
        const trace::TxnRef then = history.head();
        history.set("/a", "two");
        history.list("/a");
        history.model.setPathAndHead("/a", then);
        QCOMPARE(history.zxids(), QStringList{u"1:1"_s});
    }

    void includesMultisAndClosedSessions() {
        ZnodeHistory history;
        history.execute("client ada: multi create /a x; create /b y");
        history.execute("client ada: multi create /c x; create /b y");  // fails atomically because /b exists
        history.apply(tree::CloseSessionTxn{{"/b"}}, history.sessionOf("ada"));
        QCOMPARE(history.list("/b").size(), 2);
        QVERIFY(history.model.index(0, HistoryModel::Change).data().toString().contains(u"session"_s));
        QCOMPARE(history.list("/c").size(), 0);
    }
};

QTEST_MAIN(TestHistoryModel)

}  // namespace tst_history_model

#include "tst_history_model.moc"
