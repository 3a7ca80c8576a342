// Tests that fault captions are accurate when several faults overlap, using traces from the simulator.
#include <QRegularExpression>
#include <QTest>

#include "app/model/index/trace_index.h"
#include "app/model/text/caption_text.h"
#include "app/model/text/role_text.h"
#include "app/model/text/write_availability_text.h"
#include "engine/simulation/simulator/simulator.h"

namespace tst_fault_captions {

using namespace qs;
using namespace qs::model;
using namespace Qt::StringLiterals;

namespace {

struct Fixture {
    simulator::Simulator simulator;
    TraceIndex index{simulator.ensembleSettings()};
    analysis::RequestTracker requests;

    explicit Fixture(Protocol protocol = Protocol::Zab) : simulator(configOf(protocol)) { pass(3000); }
    static simulator::SimulatorConfig configOf(Protocol protocol) {
        simulator::SimulatorConfig out;
        out.protocol = protocol;
        return out;
    }
    void pass(int millis) {
        simulator.runUntil(simulator.now() + VirtualTime::ofMs(millis));
        index.append(simulator.takeBatch());
    }
    /// Executes the command and returns the resulting caption.
    CaptionText execute(const char* command) {
        const auto done = simulator.execute(command::parse(command).value(), trace::CommandSource::User);
        if (!done) qFatal("%s: %s", command, done.error().message().c_str());
        index.append(simulator.takeBatch());
        const auto& captions = index.captions().captions();
        return captions.empty() ? CaptionText() : captionText(captions.back(), index, requests);
    }
    QString title(const char* command) { return execute(command).title; }
    QString status() const { return writeAvailabilityText(index.shownState()); }
};

}  // namespace

class TstFaultCaptions : public QObject {
    Q_OBJECT
private slots:
    void linkRecoversOnlyWhenAllDelaysAreCleared() {
        Fixture b;
        b.title("delay 1->3 50ms");
        b.title("clog 1->3 9s");
        QCOMPARE(b.title("clog 1->3 0ms"), u"One link fault cleared"_s);
        QCOMPARE(b.title("delay 1->3 ok"), u"Link delay removed"_s);
    }

    void slowDisksDelayCommitsOnlyWithoutFastQuorum() {
        Fixture b;
        QCOMPARE(b.execute("disk 1 slow 20ms").explanation, u"Commits are not delayed."_s);
        QCOMPARE(b.execute("disk 2 slow 20ms").explanation,
                 u"The running nodes with fast disks are no quorum, so every decision is delayed."_s);
    }

    void slowNodesDelayCommitsOnlyWithoutFastQuorum() {
        Fixture b;
        QCOMPARE(b.execute("slow 1 5ms").explanation, u"Its clients are delayed, but commits are not."_s);
        QCOMPARE(b.execute("slow 2 5ms").explanation,
                 u"Every quorum includes a slow node, so every decision is delayed."_s);
        b.execute("slow 1,2 ok");
        QCOMPARE(b.execute("slow leader 5ms").explanation, u"It is the leader, so every write is delayed."_s);
    }

    void secondCutCompletesPartition() {
        Fixture b;
        QCOMPARE(b.title("cut 1<->2"), u"Nodes 1 and 2 cannot reach each other"_s);
        b.pass(100);
        QCOMPARE(b.title("cut 1<->3"), u"Node 1 is isolated from 2 and 3"_s);
    }

    void crashOfLastNodeNamesItsSite() {
        Fixture b;
        b.execute("sites East=1,2 West=3");
        QCOMPARE(b.title("kill 1"), u"Node 1 crashed"_s);
        const CaptionText site = b.execute("kill 2");
        QCOMPARE(site.title, u"Site East is down"_s);
        QCOMPARE(site.summary, u"Nodes 1 and 2 are not running."_s);
        QCOMPARE(b.execute("poweroff 3").summary, u"Data not synced to disk is lost."_s);
    }

    void labelSaysHowNodeWentDown() {
        Fixture b;
        for (const char* each : {"kill 1", "poweroff 2", "stop 3"})
            b.execute(each);
        QCOMPARE(roleText(b.index.node(NodeId{1})), u"Crashed"_s);
        QCOMPARE(roleText(b.index.node(NodeId{2})), u"Lost power"_s);
        QCOMPARE(roleText(b.index.node(NodeId{3})), u"Stopped"_s);
    }

    void powerFailureStartsNoElectionAtFirst() {
        Fixture b;
        b.execute("poweroff leader");
        b.pass(100);
        QCOMPARE(b.status(), u"Writes are unavailable until a node times out and wins an election."_s);
    }

    void healedLinkMayStillBeHeld() {
        Fixture b;
        b.execute("hold 1->3");
        b.execute("cut 1<->3");
        const CaptionText healed = b.execute("heal 1<->3");
        QCOMPARE(healed.title, u"One link fault cleared"_s);
        QCOMPARE(healed.summary, u"Another fault still blocks or delays messages on 1→3."_s);
        b.execute("release 1->3");
        b.execute("cut 1<->3");
        QCOMPARE(b.title("heal 1<->3"), u"All links healed"_s);

        Fixture paxos(Protocol::Paxos);
        paxos.execute("hold P1->A1");
        paxos.execute("cut P1<->A1");
        QCOMPARE(paxos.execute("heal P1<->A1").summary, u"Another fault still blocks or delays messages on P1→A1."_s);
    }

    /// A client that is cut off from some nodes reconnects to another one.
    void clientKeepsSessionWhileServerIsReachable() {
        Fixture b;
        b.execute("client a at 1");
        const CaptionText some = b.execute("cut client a at 2");
        QCOMPARE(some.title, u"Client a is partly isolated"_s);
        QVERIFY2(some.explanation.startsWith(u"To keep its session"_s), qPrintable(some.explanation));
        const CaptionText all = b.execute("cut client a");
        QCOMPARE(all.title, u"Client a is isolated"_s);
        QVERIFY2(all.explanation.contains(u"the session expires"_s), qPrintable(all.explanation));
    }

    /// Healing a client does not imply that the nodes it can reach are running.
    void healedClientMayHaveNoServer() {
        Fixture b;
        b.execute("client a at 1");
        b.execute("kill 1");
        b.execute("cut client a");
        const CaptionText healed = b.execute("heal client a");
        QCOMPARE(healed.title, u"Client a's link is back to normal"_s);
        QVERIFY2(!healed.summary.contains(u"arrive"_s), qPrintable(healed.summary));
    }

    void renamingClientDoesNotRepeatFaultCaption() {
        Fixture b;
        b.execute("conn 51 open 1");
        b.execute("name conn 51 python3");
        QCOMPARE(b.title("delay client python3 300ms"), u"Client python3 has a slow link"_s);
        QCOMPARE(b.title("name conn 51 joe"), u"Client python3 has a slow link"_s);
    }

    void apStoreCaptionsAvoidZabTerms() {
        Fixture b(Protocol::Eventual);
        b.execute("client c at 1");
        for (const char* command :
             {"kill 2", "restart 2", "client a at 1", "cut client a", "heal client a", "freeze client a",
              "kill client a", "skew 1 3s", "slow 1 3ms", "disk all hold", "disk all ok", "hold timers 1", "cut 1->2",
              "heal 1->2", "delay 1->2 30ms", "hold 1->*", "client c: create /a", "client d at 3,1"})
            b.execute(command);
        b.pass(100);
        b.execute("duplicate 1->3");
        b.execute("drop 1->2");
        b.execute("kill 3");
        b.execute("disk 3 wipe");
        b.pass(3000);  // client d moves to node 1
        static const QRegularExpression zabTerms(u"leader|leads|quorum|session|elect|decision|ZAB|agreement"_s,
                                                 QRegularExpression::CaseInsensitiveOption);
        int read = 0;
        for (const Caption& caption : b.index.captions().captions()) {
            b.index.seekToRecord(caption.record.seq);
            const CaptionText text = captionText(caption, b.index, b.requests);
            const QString all = text.title + u". "_s + text.summary + u' ' + text.explanation;
            QVERIFY2(!all.contains(zabTerms), qPrintable(all));
            ++read;
        }
        QVERIFY(read >= 15);
    }

    void messagesResumeOnlyWhenAllFaultsAreCleared() {
        Fixture b;
        b.title("hold 1->3");
        b.title("cut 1->3");
        QCOMPARE(b.title("release 1->3"), u"One link fault cleared"_s);
        b.title("heal 1->3");
        b.title("hold 1->3");
        QCOMPARE(b.title("release 1->3"), u"Hold released"_s);
    }

    /// The other nodes can replace a frozen leader only if they form a quorum.
    void frozenLeaderIsNotReplacedWithoutQuorum() {
        Fixture b;
        QVERIFY(b.simulator.leader() == NodeId{3});
        b.title("freeze 3");
        QVERIFY2(b.status().contains(u"until it is replaced"_s), qPrintable(b.status()));
        b.title("kill 1");
        QCOMPARE(b.status(), u"Writes are unavailable with only 1 of 3 nodes (quorum is 2)."_s);
        b.pass(10'000);
        QCOMPARE(b.status(), u"Writes are unavailable with only 1 of 3 nodes (quorum is 2)."_s);
    }
};

QTEST_GUILESS_MAIN(TstFaultCaptions)

}  // namespace tst_fault_captions

#include "tst_fault_captions.moc"
