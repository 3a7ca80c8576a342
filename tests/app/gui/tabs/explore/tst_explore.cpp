// Tests the text on the Explore tab while the simulator runs: client cards, the ACK counter of a write, and the status
// text next to the main buttons.
#include <QLabel>
#include <QTest>
#include <algorithm>

#include "app/gui/tabs/explore/zab_button_row.h"
#include "app/gui/views/topology/topology_scene.h"
#include "app/model/run/live_command_sink.h"
#include "tests/support/slow_motion_player.h"
#include "tests/support/writer_fixture.h"

namespace tst_explore {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace qs::tabs;
using namespace Qt::StringLiterals;

namespace {

struct Fixture : WriterFixture {
    using WriterFixture::WriterFixture;

    TopologyScene scene(bool isPaused = false) const {
        SceneInteractionState focus;
        focus.isPaused = isPaused;
        return buildScene(run.index, run.viewState, focus, run.clients.requests);
    }
    /// Returns each card as "client: response".
    QStringList cards(bool isPaused = false) const {
        QStringList out;
        for (const ClientCard& card : scene(isPaused).cards)
            out << card.title + u": "_s + card.responseText;
        return out;
    }
    NodeId minorityNode() const {
        return simulator.selectNodes(command::parseNodeSelection("minority").value()).front();
    }
};

}  // namespace

class TstExplore : public QObject {
    Q_OBJECT

private slots:
    /// The write appears before any virtual time has passed.
    void writeWhilePausedAppearsImmediately() {
        Fixture b;
        b.writer.writeNextValue();
        b.pass(0);
        QCOMPARE(b.cards(true), QStringList{u"you, not connected: pending (paused)"_s});
        b.pass(1000);
        QCOMPARE(b.cards(), QStringList{u"you, on node 1: written"_s});
        b.pass(10'000);
        QCOMPARE(b.cards(), QStringList());
        b.writer.writeNextValue();
        b.pass(0);
        QCOMPARE(b.cards(true), QStringList{u"you, on node 1: pending (paused)"_s});
        QCOMPARE(b.cards(), QStringList{u"you, on node 1: pending"_s});
    }

    /// The card stays for as long as the partition lasts, so that a class can discuss it. After healing, it disappears
    /// like any other card.
    void refusalStaysUntilClientIsServedAgain() {
        Fixture b(5);
        const QString where = u"client %1, on node %2: "_s;
        const NodeId node = b.minorityNode();
        const QString client = where.arg(QString::fromStdString(pinnedClientName(node, 1))).arg(node.value);
        b.executeCommand("cut minority<->majority");
        b.pass(5000);
        b.writer.writeNextValueToNode(node);
        b.pass(5000);
        QCOMPARE(b.cards(), QStringList{client + u"refused: no quorum"_s});
        b.pass(600'000);
        QCOMPARE(b.cards(), QStringList{client + u"refused: no quorum"_s});
        b.executeCommand("heal all");
        b.pass(6000);
        QCOMPARE(b.cards(), QStringList{client + u"was refused: no quorum"_s});
        b.pass(30'000);
        QCOMPARE(b.cards(), QStringList());
    }

    /// The client of a crashed node keeps its card while it reconnects. The outcome of the write remains unknown.
    void unknownOutcomeStaysUntilNextRequest() {
        Fixture b;
        b.writer.writeNextValue();
        b.pass(1000);
        b.writer.writeNextValue();
        b.pass(3);  // the request has arrived at node 1
        b.executeCommand("kill 1");
        b.pass(1);
        QCOMPARE(b.cards(), QStringList{u"you, not connected: outcome unknown"_s});
        b.pass(60'000);
        QCOMPARE(b.cards().size(), 1);
        QVERIFY2(b.cards().first().endsWith(u": outcome unknown"_s), qPrintable(b.cards().first()));
        QVERIFY(!b.cards().first().contains(u"not connected"_s));
        b.writer.writeNextValue();
        b.pass(1000);
        QVERIFY2(b.cards().first().endsWith(u": written"_s), qPrintable(b.cards().first()));
    }

    /// A frozen node keeps its connections open while the client fails over to another node.
    void clientOfFrozenNodeHasOneCard() {
        Fixture b;
        b.writer.writeNextValue();
        b.pass(1000);
        b.executeCommand("freeze 1");
        b.writer.writeNextValue();
        int maxConnections = 0;
        for (int i = 0; i < 60; ++i) {
            b.pass(500);
            QCOMPARE(clientsAt(b.run.index.liveState(), b.run.clients.requests).size(), std::size_t{1});
            maxConnections = std::max(maxConnections, static_cast<int>(b.run.index.clients().size()));
        }
        QCOMPARE(maxConnections, 2);
        QVERIFY(b.writer.defaultWriteNode() != NodeId{1});
    }

    /// The key lesson is that two of three nodes suffice. With identical nodes, the third ACK would follow too quickly
    /// to see that.
    void quorumOfFirstWriteIsVisible() {
        Fixture b;
        test::SlowMotionPlayer play{b.simulator};
        b.writer.writeNextValue();
        std::map<QString, qint64> since;  // wall-clock time at which each text first appeared
        const auto observe = [&] {
            const TopologyScene scene = b.scene();
            if (!scene.proposals.empty())
                since.emplace(scene.proposals.back().title + u", "_s + scene.proposals.back().ackCountText,
                              play.wallUs);
            return since.contains(u"1:2 committed, 3 of 3 ACKs, 2 required"_s);
        };
        play.secondsUntil(observe, [&b](const trace::Batch& batch) { b.run.append(batch); });
        QVERIFY(since.contains(u"1:2 proposed, 1 of 3 ACKs, 2 required"_s));
        QVERIFY(since.contains(u"1:2 committed, 2 of 3 ACKs, 2 required"_s));
        const qint64 seen =
            since[u"1:2 committed, 3 of 3 ACKs, 2 required"_s] - since[u"1:2 committed, 2 of 3 ACKs, 2 required"_s];
        QVERIFY2(seen >= 1'000'000, qPrintable(QString::number(seen)));
    }

    /// The counter shows how many ACKs the leader has received, both before and after the commit.
    void writeCounterAlwaysCountsAcks() {
        Fixture b(5);
        b.writer.writeNextValue();
        QStringList counters;
        for (int i = 0; i < 2000; ++i) {
            b.pass(1);
            const TopologyScene scene = b.scene();
            if (scene.proposals.empty()) continue;
            const ProposalItem& tally = scene.proposals.back();
            const auto acks = std::ranges::count_if(tally.voters, &TallyVoter::isAcknowledged);
            QCOMPARE(tally.ackCountText, u"%1 of 5 ACKs, 3 required"_s.arg(acks));
            if (counters.isEmpty() || counters.last() != tally.ackCountText) counters << tally.ackCountText;
        }
        QVERIFY(counters.size() > 3 && std::ranges::is_sorted(counters));
        QCOMPARE(counters.last(), u"5 of 5 ACKs, 3 required"_s);
    }

    void statusDescribesActiveFaults() {
        Fixture b(5);
        ZabButtonRow row(b.context, b.writer);
        const auto status = [&row, &b] {
            emit b.live.refreshRequested();
            QString out;
            for (const QLabel* label : row.findChildren<QLabel*>())
                out += label->text();
            return out;
        };
        b.executeCommand("kill 5");
        b.pass(10);
        QCOMPARE(status(), u"Node 5 crashed"_s);
        b.executeCommand("restart 5");
        b.executeCommand("cut 1,2<->3,4,5");
        b.pass(10);
        QCOMPARE(status(), u"Active: Partition 3 | 2"_s);
        b.executeCommand("heal 1<->3");  // no longer a clean partition
        b.pass(10);
        QCOMPARE(status(), u"2 active fault(s)"_s);
    }

    void historyStatusDescribesLiveRun() {
        Fixture b;
        ZabButtonRow row(b.context, b.writer);
        LiveCommandSink sink(b, b.run.index, b.run.viewState, b.live);
        const auto* status = row.findChild<QLabel*>();
        QVERIFY(status);
        b.run.index.seekToTime(VirtualTime::ofMs(1000));
        // This sink accepts commands even while viewing history.
        QVERIFY2(status->text().isEmpty(), qPrintable(status->text()));
        ZabButtonRow real(ViewContext{b.run, sink, b.live}, b.writer);
        const auto* realStatus = real.findChild<QLabel*>();
        QCOMPARE(realStatus->text(), u"Viewing history. The simulation is still running."_s);
        b.live.setSpeedSetting({true, true, 1});
        QCOMPARE(realStatus->text(), u"Viewing history. The simulation is paused."_s);
        b.live.setCapabilities({});
        QCOMPARE(realStatus->text(), u"Viewing history. The servers keep running."_s);
    }
};

QTEST_MAIN(TstExplore)

}  // namespace tst_explore

#include "tst_explore.moc"
