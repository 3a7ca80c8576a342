// Tests that fault captions are accurate when several faults overlap, using traces from the simulator.
#include <QRegularExpression>
#include <QTest>

#include "app/model/text/caption_text.h"
#include "app/model/text/partition_sides.h"
#include "app/model/text/role_text.h"
#include "app/model/text/write_availability_text.h"
#include "tests/support/runs.h"

namespace tst_fault_captions {

using namespace qs;
using namespace qs::model;
using namespace Qt::StringLiterals;

namespace {

struct FaultyEnsemble : test::SimulatedRun {
    using SimulatedRun::SimulatedRun;

    /// Executes the command and returns the last caption.
    CaptionText captionAfter(const char* command) {
        execute(command);
        return captionText(index.captions().captions().back(), index, {});
    }
    QString titleAfter(const char* command) { return captionAfter(command).title; }
    QString status() const { return writeAvailabilityText(index); }
};

simulator::SimulatorConfig storeWith(const StoreRules& rules) {
    simulator::SimulatorConfig out{.protocol = Protocol::Eventual};
    out.eventualSettings.rules = rules;
    return out;
}

}  // namespace

class TestFaultCaptions : public QObject {
    Q_OBJECT
private slots:
    void deposedLeaderIsPromisedNoCommit() {
        for (const Protocol protocol : {Protocol::Zab, Protocol::MultiPaxos, Protocol::Raft}) {
            FaultyEnsemble ensemble({.protocol = protocol});
            const NodeId deposed = ensemble.leader();
            const std::string id = toString(deposed);
            ensemble.executeEach({"client ada at " + id, "client ada: create /a 1"}, 100ms);

            // The leader sends its proposal, but hears of neither the election nor its successor.
            ensemble.executeEach({"hold all<->" + id, "client ada: set /a 2"}, 10ms);
            const Caption proposal = ensemble.index.captions().captions().back();
            const auto explanation = [&] { return captionText(proposal, ensemble.index, {}).explanation; };
            QVERIFY2(explanation().contains(u" once "), qPrintable(explanation()));

            ensemble.execute("freeze " + id);
            QVERIFY(ensemble.passUntil([&] { return ensemble.leader() && ensemble.leader() != deposed; }));
            ensemble.pass(100ms);
            QVERIFY2(explanation().contains(u"can get no quorum"), qPrintable(explanation()));
        }
    }

    void deposedLeaderThatCommitsAloneAcceptsWrites() {
        simulator::SimulatorConfig config = test::configWithout(Rule::ZabCommitQuorum);
        config.syncLimit = 16;
        FaultyEnsemble ensemble(config);

        // The restarted nodes elect a successor long before node 3 times out.
        ensemble.executeEach({"cut 3<->all", "kill 1", "kill 2", "restart 1", "restart 2"});
        QVERIFY(ensemble.passUntil([&] { return ensemble.leader() == NodeId{2}; }));
        ensemble.pass(100ms);
        QCOMPARE(ensemble.status(), u"Nodes 2 and 3 each act as the leader. Nodes 1, 2 and 3 accept writes."_s);
        ensemble.execute("freeze 2");
        QCOMPARE(ensemble.status(), u"Nodes 2 and 3 each act as the leader. Node 3 accepts writes."_s);
    }

    void clientOfDeposedLeaderIsNotToldThatItLeads() {
        FaultyEnsemble ensemble({.protocol = Protocol::Raft, .variant = ProtocolVariant::basic()});
        QVERIFY(ensemble.passUntil([&] { return ensemble.leader() != NodeId{}; }));
        const NodeId first = ensemble.leader();
        ensemble.execute("cut leader<->all");
        QVERIFY(ensemble.passUntil([&] { return ensemble.leader() != first; }));

        ensemble.execute("client ada at " + toString(first));
        const auto latest = [&]() -> const Caption& { return ensemble.index.captions().captions().back(); };
        QVERIFY(ensemble.passUntil([&] { return latest().is<caption::ClientAdded>(); }));
        QCOMPARE(captionText(latest(), ensemble.index, {}).summary,
                 u"Node %1 still believes that it leads."_s.arg(first.value));
    }

    void writesNeedQuorumOfProposedConfigurationToo() {
        FaultyEnsemble ensemble;
        ensemble.execute("remove-server 3");
        const auto isProposed = [&] {
            return ensemble.index.liveState().membershipTracker().configurationOf(NodeId{3}).proposed.has_value();
        };
        QVERIFY(ensemble.passUntil(isProposed));
        ensemble.execute("cut 1<->3");
        QVERIFY2(ensemble.status().endsWith(u"new configuration. Writes cannot commit."),
                 qPrintable(ensemble.status()));
    }

    void promisesNoWritesAfterViolation() {
        FaultyEnsemble ensemble(test::configWithout(Rule::ZabCommitQuorum));
        trace::Batch batch = ensemble.simulator.takeBatch();
        batch.violations.emplace_back().recordSeq = ensemble.index.records().lastSeq();
        ensemble.run.append(batch);
        QVERIFY2(ensemble.status().endsWith(u"is the leader. Writes may fail, because an invariant has been violated."),
                 qPrintable(ensemble.status()));
    }

    void leaderThatCommitsAloneNeedsOnlyItsDisk() {
        FaultyEnsemble ensemble(test::configWithout(Rule::ZabCommitQuorum));
        ensemble.executeEach({"cut 1->2", "cut 2->3"});
        QCOMPARE(ensemble.captionAfter("cut 3->1").summary, u"No new leader can be elected without a quorum."_s);

        ensemble.execute("delay all<->all 30s");
        QVERIFY2(ensemble.status().contains(u"still commits"), qPrintable(ensemble.status()));
        ensemble.execute("disk 3 hold");
        QVERIFY2(ensemble.status().contains(u"may stall"), qPrintable(ensemble.status()));
    }

    void leaderThatCommitsAloneWaitsForNoFollower() {
        FaultyEnsemble ensemble(test::configWithout(Rule::ZabCommitQuorum));
        ensemble.executeEach({"cut 1<->all", "kill 2", "restart 2"});
        QCOMPARE(ensemble.status(), u"Node 3 is the leader and accepts writes."_s);
        QVERIFY(partitionSides(ensemble.index.shownState()).front().status == SideStatus::HasQuorum);
    }

    void storeAcceptsWritesOnlyWhereWriteQuorumIsReachable() {
        FaultyEnsemble store(storeWith({.readQuorum = 2, .writeQuorum = 2}));
        QCOMPARE(store.captionAfter("cut 3<->all").explanation,
                 u"Nodes 1 and 2 accept writes. Each write needs 2 nodes."_s);
        QVERIFY(store.captionAfter("cut 1->2").explanation.startsWith(u"Writes are unavailable"));

        FaultyEnsemble strict(storeWith({.writeQuorum = 3}));
        QCOMPARE(strict.captionAfter("cut 2<->3").explanation, u"Node 1 accepts writes. Each write needs 3 nodes."_s);
    }

    void promisesNoWritesWhileDisksOrLinksAreBlocked() {
        for (const simulator::SimulatorConfig& config :
             {simulator::SimulatorConfig{}, simulator::SimulatorConfig{.protocol = Protocol::Raft},
              storeWith({.writeQuorum = 2})}) {
            for (const char* fault : {"disk all hold", "hold all<->all", "delay all<->all 30s"}) {
                FaultyEnsemble ensemble(config);
                ensemble.execute(fault);
                QVERIFY2(ensemble.status().contains(u"Writes may stall"), qPrintable(ensemble.status()));
            }
        }
    }

    void slowNodeMayStallOnlyLargeEnsemble() {
        for (const int voterCount : {3, 9}) {
            FaultyEnsemble ensemble({.voterCount = voterCount});
            ensemble.execute("slow 1 20ms");
            QCOMPARE(ensemble.status().contains(u"may stall"), voterCount == 9);
        }
    }

    void apStoreWritesDespiteBlockedLinks() {
        FaultyEnsemble store({.protocol = Protocol::Eventual});
        store.executeEach({"hold all<->all", "delay all<->all 30s"});
        QVERIFY2(!store.status().contains(u"stall"), qPrintable(store.status()));

        store.execute("disk all hold");
        QVERIFY2(store.status().contains(u"stall"), qPrintable(store.status()));
    }

    /// The crashed successor is no supporter, although a restart might make it one.
    void deposedLeaderAcceptsNoWritesAfterItsSuccessorCrashes() {
        FaultyEnsemble ensemble({.protocol = Protocol::Raft, .variant = ProtocolVariant::basic()});
        const NodeId deposed = ensemble.leader();
        ensemble.execute("cut leader<->all");
        QVERIFY(ensemble.passUntil([&] { return ensemble.leader() != deposed; }));
        ensemble.pass(100ms);
        ensemble.execute("heal all");
        const QString explanation = ensemble.captionAfter("kill leader").explanation;
        QVERIFY2(explanation.contains(u"can get no quorum"), qPrintable(explanation));
    }

    /// No time passes between the commands, as in a paused run.
    void captionOmitsLinkThatHasChangedAgain() {
        FaultyEnsemble ensemble({.voterCount = 5});
        ensemble.executeEach({"cut 1<->2", "heal 1<->2", "cut 3<->4"});
        QCOMPARE(ensemble.index.captions().captions().back().as<caption::LinksCut>()->links.size(), 2UZ);

        ensemble.executeEach({"cut 1<->2", "heal 3<->4"});
        QCOMPARE(ensemble.index.captions().captions().back().as<caption::LinksHealed>()->links.size(), 2UZ);
    }

    void linkRecoversOnlyWhenAllDelaysAreCleared() {
        FaultyEnsemble ensemble;
        ensemble.execute("delay 1->3 50ms");
        ensemble.execute("clog 1->3 9s");
        QCOMPARE(ensemble.titleAfter("clog 1->3 0ms"), u"One link fault cleared"_s);
        QCOMPARE(ensemble.titleAfter("delay 1->3 ok"), u"Link delay removed"_s);
    }

    void slowDisksDelayCommitsOnlyWithoutFastQuorum() {
        FaultyEnsemble ensemble;
        QCOMPARE(ensemble.captionAfter("disk 1 slow 20ms").explanation, u"Commits are not delayed."_s);
        QCOMPARE(ensemble.captionAfter("disk 2 slow 20ms").explanation,
                 u"The running nodes with fast disks are no quorum, so every decision is delayed."_s);
    }

    void slowNodesDelayCommitsOnlyWithoutFastQuorum() {
        FaultyEnsemble ensemble;
        QCOMPARE(ensemble.captionAfter("slow 1 5ms").explanation, u"Its clients are delayed, but commits are not."_s);
        QCOMPARE(ensemble.captionAfter("slow 2 5ms").explanation,
                 u"Every quorum includes a slow node, so every decision is delayed."_s);
        ensemble.execute("slow 1,2 ok");
        QCOMPARE(ensemble.captionAfter("slow leader 5ms").explanation,
                 u"It is the leader, so every write is delayed."_s);
    }

    void secondCutCompletesPartition() {
        FaultyEnsemble ensemble;
        QCOMPARE(ensemble.titleAfter("cut 1<->2"), u"Nodes 1 and 2 cannot reach each other"_s);

        ensemble.pass(100ms);
        QCOMPARE(ensemble.titleAfter("cut 1<->3"), u"Node 1 is isolated from 2 and 3"_s);
    }

    void crashOfLastNodeNamesItsSite() {
        FaultyEnsemble ensemble;
        ensemble.execute("sites East=1,2 West=3");
        QCOMPARE(ensemble.titleAfter("kill 1"), u"Node 1 crashed"_s);

        const CaptionText site = ensemble.captionAfter("kill 2");
        QCOMPARE(site.title, u"Site East is down"_s);
        QCOMPARE(site.summary, u"Nodes 1 and 2 are not running."_s);
        QCOMPARE(ensemble.captionAfter("poweroff 3").summary, u"Data not synced to disk is lost."_s);
    }

    void labelSaysHowNodeWentDown() {
        FaultyEnsemble ensemble;
        for (const char* each : {"kill 1", "poweroff 2", "stop 3"})
            ensemble.execute(each);
        QCOMPARE(roleText(ensemble.index.node(NodeId{1})), u"Crashed"_s);
        QCOMPARE(roleText(ensemble.index.node(NodeId{2})), u"Lost power"_s);
        QCOMPARE(roleText(ensemble.index.node(NodeId{3})), u"Stopped"_s);
    }

    void powerFailureStartsNoElectionAtFirst() {
        FaultyEnsemble ensemble;
        ensemble.execute("poweroff leader");
        ensemble.pass(100ms);
        QCOMPARE(ensemble.status(), u"Writes are unavailable until a node times out and wins an election."_s);
    }

    void healedLinkMayStillBeHeld() {
        FaultyEnsemble ensemble;
        ensemble.execute("hold 1->3");
        ensemble.execute("cut 1<->3");
        const CaptionText healed = ensemble.captionAfter("heal 1<->3");
        QCOMPARE(healed.title, u"One link fault cleared"_s);
        QCOMPARE(healed.summary, u"Another fault still blocks or delays messages on 1→3."_s);

        ensemble.execute("release 1->3");
        ensemble.execute("cut 1<->3");
        QCOMPARE(ensemble.titleAfter("heal 1<->3"), u"All links healed"_s);

        FaultyEnsemble paxos({.protocol = Protocol::Paxos});
        paxos.execute("hold P1->A1");
        paxos.execute("cut P1<->A1");
        QCOMPARE(paxos.captionAfter("heal P1<->A1").summary,
                 u"Another fault still blocks or delays messages on P1→A1."_s);
    }

    /// A client that is cut off from some nodes reconnects to another one.
    void clientKeepsSessionWhileServerIsReachable() {
        FaultyEnsemble ensemble;
        ensemble.execute("client a at 1");
        const CaptionText some = ensemble.captionAfter("cut client a at 2");
        QCOMPARE(some.title, u"Client a is partly isolated"_s);
        QVERIFY2(some.explanation.startsWith(u"To keep its session"_s), qPrintable(some.explanation));

        const CaptionText all = ensemble.captionAfter("cut client a");
        QCOMPARE(all.title, u"Client a is isolated"_s);
        QVERIFY2(all.explanation.contains(u"the session expires"_s), qPrintable(all.explanation));
    }

    /// Healing a client does not imply that the nodes it can reach are running.
    void healedClientMayHaveNoServer() {
        FaultyEnsemble ensemble;
        ensemble.execute("client a at 1");
        ensemble.execute("kill 1");
        ensemble.execute("cut client a");
        const CaptionText healed = ensemble.captionAfter("heal client a");
        QCOMPARE(healed.title, u"Client a's link is back to normal"_s);
        QVERIFY2(!healed.summary.contains(u"arrive"_s), qPrintable(healed.summary));
    }

    void renamingClientDoesNotRepeatFaultCaption() {
        FaultyEnsemble ensemble;
        ensemble.execute("conn 51 open 1");
        ensemble.execute("name conn 51 python3");
        QCOMPARE(ensemble.titleAfter("delay client python3 300ms"), u"Client python3 has a slow link"_s);
        QCOMPARE(ensemble.titleAfter("name conn 51 joe"), u"Client python3 has a slow link"_s);
    }

    void apStoreCaptionsAvoidZabTerms() {
        FaultyEnsemble ensemble({.protocol = Protocol::Eventual});
        ensemble.execute("client c at 1");
        for (const char* command :
             {"kill 2", "restart 2", "client a at 1", "cut client a", "heal client a", "freeze client a",
              "kill client a", "skew 1 3s", "slow 1 3ms", "disk all hold", "disk all ok", "hold timers 1", "cut 1->2",
              "heal 1->2", "delay 1->2 30ms", "hold 1->*", "client c: create /a", "client d at 3,1"})
            ensemble.execute(command);
        ensemble.pass(100ms);
        ensemble.execute("duplicate 1->3");
        ensemble.execute("drop 1->2");
        ensemble.execute("kill 3");
        ensemble.execute("disk 3 wipe");
        ensemble.pass(3s);  // client d moves to node 1

        static const QRegularExpression zabTerms(u"leader|leads|quorum|session|elect|decision|ZAB|agreement"_s,
                                                 QRegularExpression::CaseInsensitiveOption);
        int captionCount = 0;
        for (const Caption& caption : ensemble.index.captions().captions()) {
            ensemble.index.seekToRecord(caption.record.seq);
            const CaptionText text = captionText(caption, ensemble.index, {});
            const QString all = text.title + u". "_s + text.summary + u' ' + text.explanation;
            QVERIFY2(!all.contains(zabTerms), qPrintable(all));
            ++captionCount;
        }
        QVERIFY(captionCount >= 15);
    }

    void messagesResumeOnlyWhenAllFaultsAreCleared() {
        FaultyEnsemble ensemble;
        ensemble.execute("hold 1->3");
        ensemble.execute("cut 1->3");
        QCOMPARE(ensemble.titleAfter("release 1->3"), u"One link fault cleared"_s);

        ensemble.execute("heal 1->3");
        ensemble.execute("hold 1->3");
        QCOMPARE(ensemble.titleAfter("release 1->3"), u"Hold released"_s);
    }

    /// The other nodes can replace a frozen leader only if they form a quorum.
    void frozenLeaderIsNotReplacedWithoutQuorum() {
        FaultyEnsemble ensemble;
        QVERIFY(ensemble.leader() == NodeId{3});

        ensemble.execute("freeze 3");
        QVERIFY2(ensemble.status().contains(u"until it is replaced"_s), qPrintable(ensemble.status()));

        ensemble.execute("kill 1");
        QCOMPARE(ensemble.status(), u"Writes are unavailable with only 1 of 3 nodes (quorum is 2)."_s);

        ensemble.pass(10s);
        QCOMPARE(ensemble.status(), u"Writes are unavailable with only 1 of 3 nodes (quorum is 2)."_s);
    }
};

QTEST_GUILESS_MAIN(TestFaultCaptions)

}  // namespace tst_fault_captions

#include "tst_fault_captions.moc"
