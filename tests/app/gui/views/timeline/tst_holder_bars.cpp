// Tests the lock holder bars of the timeline.
#include <QTest>

#include "app/gui/views/timeline/holder_bars.h"
#include "tests/support/runs.h"

namespace tst_holder_bars {

using namespace qs;
using namespace qs::views;
using namespace Qt::StringLiterals;

class TestHolderBars : public QObject {
    Q_OBJECT

private slots:
    void unawareHolderOverlapsNextHolder() {
        test::SimulatedRun ensemble;
        for (const std::string name : {"zoe", "yan"}) {
            ensemble.execute("client " + name + " at 1");
            ensemble.execute("client " + name + ": create -e -s /x-lock-");
            ensemble.pass(1s);
        }
        ensemble.execute("cut client zoe");
        ensemble.pass(30s);
        const auto bars = [&](const std::string& path) {
            return lockHolderBarsOf(path, ensemble.index, ensemble.run.clients);
        };

        const std::vector<LockHolderBar> whileIsolated = bars("/");
        QCOMPARE(whileIsolated.size(), 3UZ);
        QCOMPARE(whileIsolated[1].label, u"zoe may be unaware of loss"_s);
        QVERIFY(!whileIsolated[0].isStale);
        QVERIFY(whileIsolated[1].isStale);
        QVERIFY(!whileIsolated[2].isStale);
        QVERIFY(whileIsolated[1].lane == whileIsolated[0].lane);
        QVERIFY(whileIsolated[2].lane != whileIsolated[1].lane);
        QCOMPARE(whileIsolated[1].to.us, whileIsolated[2].to.us);

        ensemble.execute("heal all");
        ensemble.pass(30s);
        const std::vector<LockHolderBar> afterHeal = bars("/");
        QCOMPARE(afterHeal.size(), 3UZ);
        QVERIFY(afterHeal[1].isStale);
        QVERIFY(afterHeal[1].to < afterHeal[2].to);
        QVERIFY(bars("/other").empty());
    }

    /// A built-in client records its own view, so nothing has to be inferred from its connection.
    void builtInHolderIsUnawareOnlyWhileItBelieves_data() {
        QTest::addColumn<QString>("fault");
        QTest::addColumn<bool>("isUnaware");
        QTest::newRow("frozen") << u"freeze holder"_s << true;
        QTest::newRow("crashed") << u"kill holder"_s << false;
    }
    void builtInHolderIsUnawareOnlyWhileItBelieves() {
        QFETCH(QString, fault);
        QFETCH(bool, isUnaware);
        test::SimulatedRun ensemble;
        ensemble.execute("recipe lock /lock clients=2");
        ensemble.pass(500ms);
        ensemble.execute(fault.toStdString());
        ensemble.pass(30s);

        const std::vector<LockHolderBar> bars = lockHolderBarsOf("/lock", ensemble.index, ensemble.run.clients);
        QVERIFY(bars.size() >= 2);
        QVERIFY(bars.front().holderName != bars.back().holderName);
        QCOMPARE(std::ranges::count(bars, true, &LockHolderBar::isStale), isUnaware ? 1 : 0);
        QCOMPARE(bars[1].isStale && bars[1].to == ensemble.index.now(), isUnaware);
    }
};

QTEST_GUILESS_MAIN(TestHolderBars)

}  // namespace tst_holder_bars

#include "tst_holder_bars.moc"
