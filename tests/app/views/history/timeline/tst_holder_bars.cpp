// Tests the bars of the holders of a lock whose clients tell nothing of what they take for true.
#include <QTest>

#include "app/views/history/timeline/holder_bars.h"
#include "tests/support/run_fixture.h"

namespace tst_holder_bars {

using namespace qs;
using namespace qs::app;
using namespace Qt::StringLiterals;

class TstHolderBars : public QObject {
    Q_OBJECT

private slots:
    void the_bar_of_a_holder_that_is_not_told_lies_beside_that_of_the_next() {
        RunFixture b;
        for (const std::string name : {"zoe", "yan"}) {
            b.executeCommand("client " + name + " at 1");
            b.executeCommand("client " + name + ": create -e -s /x-lock-");
            b.pass(1000);
        }
        b.executeCommand("cut client zoe");
        b.pass(30'000);
        BandIndex band(b.run.index.records(), b.run.index.intervals(), b.run.index.membership());
        const auto bars = [&](const std::string& path) {
            band.readNewRecords();
            return holderBarsOf(path, band, b.run.index, b.run.clients);
        };
        const std::vector<HolderBar> untold = bars("/");
        QCOMPARE(untold.size(), std::size_t{3});
        QCOMPARE(untold[1].label, u"zoe may be unaware"_s);
        QVERIFY(!untold[0].isStale && untold[1].isStale && !untold[2].isStale);
        QVERIFY(untold[1].lane == untold[0].lane && untold[2].lane != untold[1].lane);
        QCOMPARE(untold[1].right, untold[2].right);
        b.executeCommand("heal all");
        b.pass(30'000);
        const std::vector<HolderBar> told = bars("/");
        QCOMPARE(told.size(), std::size_t{3});
        QVERIFY(told[1].isStale && told[1].right < told[2].right);
        QVERIFY(bars("/other").empty());
    }
};

QTEST_GUILESS_MAIN(TstHolderBars)

}  // namespace tst_holder_bars

#include "tst_holder_bars.moc"
