// Tests the charts of the metrics that servers report.
#include <QTest>

#include "app/views/history/charts/time_chart.h"
#include "app/workspaces/remote/server_charts.h"

namespace tst_server_charts {

using namespace qs;
using namespace qs::client;
using namespace qs::views;
using namespace qs::workspaces;
using namespace Qt::StringLiterals;

class TstServerCharts : public QObject {
    Q_OBJECT
private slots:
    /// A server that was temporarily unreachable appears once in the legend, with its latest value.
    void seriesWithGapHasOneLegendEntry() {
        ServerCharts charts({u"a:1"_s, u"b:1"_s});
        charts.resize(800, 500);
        charts.show();
        ServerReport report;
        report.znodeCount = 4'630;
        charts.addSample(0, report, 5);
        charts.addSample(1, report, 5);
        charts.addSample(0, std::nullopt, 10);
        report.znodeCount = 4'631;
        charts.addSample(0, report, 15);
        const QString heading = charts.findChild<TimeChart*>(u"chart_serverZnodes"_s)->heading();
        QCOMPARE(heading.count(u"a:1"_s), 1);
        QVERIFY2(heading.contains(u"4631"_s) && heading.contains(u"4630"_s), qPrintable(heading));
    }
};

QTEST_MAIN(TstServerCharts)

}  // namespace tst_server_charts

#include "tst_server_charts.moc"
