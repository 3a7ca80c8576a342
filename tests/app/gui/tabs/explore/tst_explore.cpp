// Tests the text on the Explore tab while the simulator runs: client cards, the ACK counter of a write, and the status
// text next to the main buttons.
#include <QLabel>
#include <QTest>
#include <algorithm>

#include "app/gui/tabs/explore/zab_button_row.h"
#include "app/gui/views/tally/tally.h"
#include "app/model/clients/placed_clients.h"
#include "app/model/run/live_command_sink.h"
#include "tests/support/run_with_writer.h"
#include "tests/support/runs.h"
#include "tests/support/scenes.h"
#include "tests/support/slow_motion_player.h"
#include "tests/support/widgets.h"

namespace tst_explore {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace qs::tabs;
using namespace Qt::StringLiterals;
using test::Time;

namespace {

/// Returns each chip that shows an event, as "client: event" in its shortest wording.
QStringList eventsOf(const test::ViewedRun& viewed) {
    QStringList out;
    for (const NodeItem& node : test::sceneOf(viewed).nodes)
        for (const ClientChip& chip : node.clients.chips)
            if (!chip.event.isEmpty()) out << chip.name + u": "_s + chip.event.last();
    return out;
}

}  // namespace

class TestExplore : public QObject {
    Q_OBJECT

private slots:
    /// The write appears before any virtual time has passed.
    void writeWhilePausedAppearsImmediately() {
        test::RunWithWriter ensemble;
        ensemble.writer.writeNextValue();
        ensemble.pass(0ms);
        QCOMPARE(eventsOf(ensemble), QStringList{u"you: create"_s});

        ensemble.pass(1s);
        QCOMPARE(eventsOf(ensemble), QStringList{u"you: written"_s});

        ensemble.pass(10s);
        QCOMPARE(eventsOf(ensemble), QStringList());

        ensemble.writer.writeNextValue();
        ensemble.pass(0ms);
        QCOMPARE(eventsOf(ensemble), QStringList{u"you: set"_s});
    }

    /// The refusal stays for as long as the partition lasts, so that a class can discuss it.
    void refusalStaysUntilClientIsServedAgain() {
        test::RunWithWriter ensemble({.voterCount = 5});
        const NodeId node = ensemble.node("minority");
        const QString client = QString::fromStdString(pinnedClientName(node, 1));
        ensemble.execute("cut minority<->majority");
        ensemble.pass(5s);
        ensemble.writer.writeNextValueToNode(node);
        ensemble.pass(5s);
        QCOMPARE(eventsOf(ensemble), QStringList{client + u": refused"_s});

        ensemble.pass(600s);
        QCOMPARE(eventsOf(ensemble), QStringList{client + u": refused"_s});

        ensemble.execute("heal all");
        ensemble.pass(6s);
        QCOMPARE(eventsOf(ensemble), QStringList());
    }

    /// The client of a crashed node keeps its chip while it reconnects. The outcome of the write remains unknown.
    void unknownOutcomeStaysUntilNextRequest() {
        test::RunWithWriter ensemble;
        ensemble.writer.writeNextValue();
        ensemble.pass(1s);
        ensemble.writer.writeNextValue();
        ensemble.pass(3ms);  // the request has arrived at node 1
        ensemble.execute("kill 1");
        ensemble.pass(1ms);
        QCOMPARE(eventsOf(ensemble), QStringList{u"you: unknown"_s});

        ensemble.pass(60s);
        const ClientChip reconnected = test::chipOf("you", ensemble);
        QVERIFY(reconnected.isConnected && reconnected.state == ClientChip::State::Uncertain);

        ensemble.writer.writeNextValue();
        ensemble.pass(1s);
        QVERIFY2(eventsOf(ensemble).first().endsWith(u": written"_s), qPrintable(eventsOf(ensemble).first()));
    }

    /// A frozen node keeps its connections open while the client fails over to another node.
    void clientOfFrozenNodeHasOneChip() {
        test::RunWithWriter ensemble;
        ensemble.writer.writeNextValue();
        ensemble.pass(1s);
        ensemble.execute("freeze 1");
        ensemble.writer.writeNextValue();
        int maxConnections = 0;
        for (int i = 0; i < 60; ++i) {
            ensemble.pass(500ms);
            QCOMPARE(clientsAt(ensemble.index.liveState(), ensemble.run.clients.requests).size(), 1UZ);
            maxConnections = std::max(maxConnections, static_cast<int>(ensemble.index.clients().size()));
        }
        QCOMPARE(maxConnections, 2);
        QVERIFY(ensemble.writer.defaultWriteNode() != NodeId{1});
    }

    /// The key lesson is that two of three nodes suffice. With identical nodes, the third ACK would follow too quickly
    /// to see that.
    void quorumOfFirstWriteIsVisible() {
        test::RunWithWriter ensemble;
        test::SlowMotionPlayer play{ensemble.simulator};
        ensemble.writer.writeNextValue();
        std::map<QString, qint64> since;  // wall-clock time at which each text first appeared
        const auto observe = [&] {
            for (const Tally& tally : talliesOf(ensemble.index, ensemble.viewState))
                since.emplace(tally.title + u", "_s + tally.verdict, play.wallUs);
            return since.contains(u"1:2 committed, 3 of 3 ACKs, 2 required"_s);
        };

        play.secondsUntil(observe, [&ensemble](const trace::Batch& batch) { ensemble.run.append(batch); });
        QVERIFY(since.contains(u"1:2 proposed, 1 of 3 ACKs, 2 required"_s));
        QVERIFY(since.contains(u"1:2 committed, 2 of 3 ACKs, 2 required"_s));
        const qint64 seen =
            since[u"1:2 committed, 3 of 3 ACKs, 2 required"_s] - since[u"1:2 committed, 2 of 3 ACKs, 2 required"_s];
        QVERIFY2(seen >= 1'000'000, qPrintable(QString::number(seen)));
    }

    /// The counter shows how many ACKs the leader has received, both before and after the commit.
    void writeCounterAlwaysCountsAcks() {
        test::RunWithWriter ensemble({.voterCount = 5});
        ensemble.writer.writeNextValue();
        QStringList counters;
        for (int i = 0; i < 2000; ++i) {
            ensemble.pass(1ms);
            for (const Tally& tally : talliesOf(ensemble.index, ensemble.viewState)) {
                const auto acks = std::ranges::count_if(tally.voters, &TallyVoter::isAcknowledged);
                QCOMPARE(tally.verdict, u"%1 of 5 ACKs, 3 required"_s.arg(acks));
                if (counters.isEmpty() || counters.last() != tally.verdict) counters << tally.verdict;
            }
        }
        QVERIFY(counters.size() > 3);
        QVERIFY(std::ranges::is_sorted(counters));
        QCOMPARE(counters.last(), u"5 of 5 ACKs, 3 required"_s);
    }

    void statusDescribesActiveFaults() {
        test::RunWithWriter ensemble({.voterCount = 5});
        ZabButtonRow row(ensemble.context, ensemble.writer);
        const auto status = [&row, &ensemble] {
            emit ensemble.live.refreshRequested();
            QString out;
            for (const QLabel* label : row.findChildren<QLabel*>())
                out += label->text();
            return out;
        };

        ensemble.execute("kill 5");
        ensemble.pass(10ms);
        QCOMPARE(status(), u"Node 5 crashed"_s);

        ensemble.execute("restart 5");
        ensemble.execute("cut 1,2<->3,4,5");
        ensemble.pass(10ms);
        QCOMPARE(status(), u"Active: Partition 3 | 2"_s);

        ensemble.execute("heal 1<->3");  // no longer a clean partition
        ensemble.pass(10ms);
        QCOMPARE(status(), u"2 active fault(s)"_s);
    }

    void crashIsDisabledWhenWholeStoreIsDown() {
        test::RunWithWriter store({.protocol = Protocol::Eventual});
        ZabButtonRow row(store.context, store.writer);
        QVERIFY(test::child(row, "largeCrash").isEnabled());

        store.execute("kill all");
        emit store.live.refreshRequested();
        QVERIFY(!test::child(row, "largeCrash").isEnabled());
    }

    void writeMenuOffersAddedNode() {
        test::RunWithWriter ensemble;
        ZabButtonRow row(ensemble.context, ensemble.writer);
        const QMenu& menu = test::child<QMenu>(test::child(row, "largeWrite"));
        const qsizetype itemCount = menu.actions().size();

        ensemble.execute("add-server");
        ensemble.pass(3s);
        QCOMPARE(menu.actions().size(), itemCount + 1);
    }

    void historyStatusDescribesLiveRun() {
        test::RunWithWriter ensemble;
        ZabButtonRow row(ensemble.context, ensemble.writer);
        LiveCommandSink sink(ensemble, ensemble.index, ensemble.viewState, ensemble.live);
        const auto& status = test::child<QLabel>(row);
        ensemble.index.seekToTime(Time(1s));
        // This sink accepts commands even while viewing history.
        QVERIFY2(status.text().isEmpty(), qPrintable(status.text()));

        ZabButtonRow real(ViewContext{ensemble.run, sink, ensemble.live}, ensemble.writer);
        const auto& realStatus = test::child<QLabel>(real);
        QCOMPARE(realStatus.text(), u"Viewing history. The simulation is still running."_s);

        ensemble.live.setSpeedSetting({true, Pace::Auto, 1});
        QCOMPARE(realStatus.text(), u"Viewing history. The simulation is paused."_s);

        ensemble.live.setCapabilities({});
        QCOMPARE(realStatus.text(), u"Viewing history. The servers keep running."_s);
    }
};

QTEST_MAIN(TestExplore)

}  // namespace tst_explore

#include "tst_explore.moc"
