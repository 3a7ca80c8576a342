// Tests what RunObserver forgets when a run begins on a cluster that is already running.
#include <QTest>

#include "engine/simulation/scenario/run_observer.h"

namespace tst_run_observer {

using namespace qs;

class TestRunObserver : public QObject {
    Q_OBJECT
private slots:
    void forgetsPastEventsButNotPresentState() {
        scenario::RunObserver observer;
        const trace::Tables tables;
        const NodeId node{1};
        const auto observe = [&](const trace::Event& event) {
            trace::Record record;
            record.node = node;
            record.event = event;
            observer.observe({record}, tables);
        };
        trace::ServingStarted serving{};
        serving.epoch = Epoch{2};

        observe(trace::BallotStarted{Ballot::of(1, node)});
        observe(trace::SyncChosen{node, trace::SyncMode::Diff, {}, 0});
        observe(serving);
        QCOMPARE(observer.ballotCount(), 1U);
        QVERIFY(observer.lastSyncMode(node));

        observer.forgetPastEvents();
        observe(trace::BallotStarted{Ballot::of(2, node)});
        QCOMPARE(observer.ballotCount(), 1U);
        QVERIFY(!observer.lastSyncMode(node));
        QVERIFY(observer.servingEpoch(node) == serving.epoch);
    }
};

QTEST_APPLESS_MAIN(TestRunObserver)

}  // namespace tst_run_observer

#include "tst_run_observer.moc"
