// Measures the time from a change on the "Data centers" page until its table is full. The target is 2 s. Times are only
// printed.
#include <QElapsedTimer>
#include <QTest>

#include "app/gui/tabs/compare/deployment_comparison.h"
#include "app/gui/tabs/compare/deployments_page.h"
#include "tests/support/waiting.h"

using namespace qs;
using namespace qs::tabs;

class BenchDeployments : public QObject {
    Q_OBJECT

private slots:
    void fillingTheTable_data() {
        QTest::addColumn<QString>("deployment");
        for (const char* text : {"zab 1+1+1", "zab 3+3+3", "multipaxos 3+3+3", "raft 3+3+3", "eventual 3+3+3",
                                 "zab 3+3+3 round-trips=10s,10s,10s"})
            QTest::newRow(text) << QString::fromLatin1(text);
    }

    void fillingTheTable() {
        QFETCH(QString, deployment);
        model::LiveStatus live;
        DeploymentComparison comparison;
        DeploymentsPage page(comparison, live);
        page.resize(1280, 610);
        page.show();
        const auto isComplete = [&comparison] { return comparison.isComplete(); };
        QVERIFY(test::eventually(isComplete));

        QElapsedTimer timer;
        timer.start();
        comparison.setDeployment(0, compare::parseDeployment(deployment.toStdString()).value());
        QVERIFY(test::eventually(isComplete));
        page.repaint();
        qInfo("the table is full after %lld ms", timer.elapsed());
    }
};

QTEST_MAIN(BenchDeployments)
#include "bench_deployments.moc"
