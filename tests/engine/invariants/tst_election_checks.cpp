// Tests invariants Z-20, elections, and Z-23, liveness (verification.md 2), on handwritten traces. The part of Z-20
// that compares votes with the disk is tested in tst_zab_epoch_checks.cpp.
#include <QTest>

#include "engine/invariants/properties.h"
#include "history.h"

namespace tst_election_checks {

using namespace qs;
using namespace qs::invariants;
using trace::MessageKind;
using trace::Phase;
using trace::Role;

namespace {

VirtualTime seconds(std::int64_t s) {
    return VirtualTime::ofMs(1000 * s);
}

struct TraceBuilder {
    History h;

    void role(int n, Role role, Phase phase, int leader, std::uint32_t epoch = 1) {
        h.add(n, trace::RoleChanged{role, phase, leader == 0 ? NodeId{} : node(leader), Epoch{epoch}, {}});
    }
    void startLooking(int n) { role(n, Role::Looking, Phase::Election, 0); }
    void votes(int n, int voteFor, std::uint32_t round) { h.add(n, trace::VoteChanged{node(voteFor), {}, {}, round}); }
    void receiveVote(int n, int from, int voteFor, std::uint32_t round, Role state = Role::Looking,
                     std::uint32_t epoch = 0) {
        trace::MessageSent sent{};
        sent.to = node(n);
        sent.channel = trace::Channel::Election;
        sent.kind = MessageKind::Notification;
        sent.content = trace::SentVote{{}, Epoch{epoch}, round, state, node(voteFor)};
        const auto id = h.add(from, sent);
        h.add(n, trace::MessageReceived{id, node(from), MessageKind::Notification, trace::Channel::Election}, id);
    }
    void command(const char* line) { h.add(0, trace::CommandIssued{trace::CommandSource::Scenario, h.text(line)}); }
    void tick() { h.add(1, trace::TimerFired{trace::TimerKind::LeaderTick}); }
    void startAll() {
        for (const int n : {1, 2, 3})
            h.add(n, trace::NodeStarted{1});
    }
    void serve(int n, int leader) {
        role(n, n == leader ? Role::Leading : Role::Following, Phase::Broadcast, leader);
        h.serving(n);
    }

    std::size_t electionViolations() const {
        return h.evaluate(makeElectionsChecker(Membership::ofSize(3, 0), {})).violations.size();
    }
    trace::Batch checkLiveness() const { return h.evaluate(makeLivenessChecker(Membership::ofSize(3, 0), {})); }
};

const VirtualTime Bound = TimeLimits().maxElectionTime();

}  // namespace

class TestElectionChecks : public QObject {
    Q_OBJECT
private slots:
    // --- Z-20: elections -------------------------------------------------------------------------------------------

    void acceptsLeaderWithQuorum() {
        TraceBuilder s;
        s.startLooking(3);
        s.votes(3, 3, 1);
        s.receiveVote(3, 1, 3, 1);
        s.role(3, Role::Leading, Phase::Discovery, 3);
        QCOMPARE(s.electionViolations(), std::size_t{0});
    }
    void flagsLeaderWithOnlyItsOwnVote() {
        TraceBuilder s;
        s.startLooking(3);
        s.votes(3, 3, 1);
        s.receiveVote(3, 1, 1, 1);
        s.role(3, Role::Leading, Phase::Discovery, 3);
        QCOMPARE(s.electionViolations(), std::size_t{1});
    }
    void votesFromDifferentEpochsDoNotFormQuorum() {
        TraceBuilder s;
        s.startLooking(3);
        s.votes(3, 3, 1);
        s.receiveVote(3, 1, 3, 1, Role::Looking, 5);
        s.role(3, Role::Leading, Phase::Discovery, 3);
        QCOMPARE(s.electionViolations(), std::size_t{1});
    }
    void votesFromPreviousElectionDoNotCount() {
        TraceBuilder s;
        s.startLooking(3);
        s.votes(3, 3, 1);
        s.receiveVote(3, 1, 3, 1);
        s.startLooking(3);
        s.votes(3, 3, 2);
        s.role(3, Role::Leading, Phase::Discovery, 3);
        QCOMPARE(s.electionViolations(), std::size_t{1});
    }
    void roundsMustIncrease() {
        TraceBuilder s;
        s.startLooking(1);
        s.votes(1, 1, 1);
        s.votes(1, 3, 4);
        s.startLooking(1);
        s.votes(1, 1, 5);
        QCOMPARE(s.electionViolations(), std::size_t{0});
        s.startLooking(1);
        s.votes(1, 1, 5);
        QCOMPARE(s.electionViolations(), std::size_t{1});
    }
    void joiningNodeAdoptsRoundOfEnsemble() {
        TraceBuilder s;
        s.startLooking(1);
        s.votes(1, 1, 9);
        s.receiveVote(1, 3, 3, 2, Role::Leading);
        s.role(1, Role::Following, Phase::Discovery, 3);
        s.startLooking(1);
        s.votes(1, 1, 3);
        QCOMPARE(s.electionViolations(), std::size_t{0});
    }
    void allowsDiscoveryUpToInitLimit() {
        TraceBuilder s;
        s.role(1, Role::Following, Phase::Discovery, 3);
        s.h.at(seconds(5));
        s.startLooking(1);
        QCOMPARE(s.electionViolations(), std::size_t{0});
    }
    void flagsDiscoveryBeyondInitLimit() {
        TraceBuilder s;
        s.role(1, Role::Following, Phase::Discovery, 3);
        s.h.at(seconds(6));
        s.tick();
        QCOMPARE(s.electionViolations(), std::size_t{1});
    }
    void exemptsFrozenNodeFromTimeLimit() {
        TraceBuilder s;
        s.role(1, Role::Following, Phase::Discovery, 3);
        s.h.add(1, trace::FaultChanged{FaultKind::Frozen, true, NodeId{1}});
        s.h.at(seconds(6));
        s.tick();
        QCOMPARE(s.electionViolations(), std::size_t{0});
    }

    void exemptsNodeWithHeldTimersFromTimeLimit() {
        TraceBuilder s;
        s.role(1, Role::Following, Phase::Discovery, 3);
        s.h.add(1, trace::FaultChanged{FaultKind::Timers, true, NodeId{1}});
        s.h.at(seconds(6));
        s.tick();
        s.h.add(1, trace::NodeKilled{});
        s.role(1, Role::Following, Phase::Discovery, 3);  // the hold also applies to the next process of node 1
        s.h.at(seconds(12));
        s.tick();
        QCOMPARE(s.electionViolations(), std::size_t{0});
        s.h.add(1, trace::FaultChanged{FaultKind::Timers, false, NodeId{1}});
        s.role(1, Role::Following, Phase::Discovery, 3);
        s.h.at(seconds(18));
        s.tick();
        QCOMPARE(s.electionViolations(), std::size_t{1});
    }

    // --- Z-23: liveness --------------------------------------------------------------------------------------------

    void livenessHoldsWhenCoreServes() {
        TraceBuilder s;
        s.startAll();
        for (const int n : {1, 2, 3})
            s.serve(n, 3);
        s.h.at(Bound + seconds(20));
        s.tick();
        const auto result = s.checkLiveness();
        QVERIFY(result.violations.empty());
        QVERIFY(result.checkerStatuses[0].exercisedCount > 0);
    }
    void suspendsLivenessWhileTimersAreHeld() {
        TraceBuilder s;
        s.startAll();
        for (const int n : {1, 2})
            s.h.add(n, trace::FaultChanged{FaultKind::Timers, true, NodeId::fromByte(std::uint8_t(n))});
        s.h.at(Bound + seconds(1));
        s.tick();
        QVERIFY(s.checkLiveness().violations.empty());
        for (const int n : {1, 2})
            s.h.add(n, trace::FaultChanged{FaultKind::Timers, false, NodeId::fromByte(std::uint8_t(n))});
        s.h.at(Bound + Bound + seconds(2));
        s.tick();
        QCOMPARE(s.checkLiveness().violations.size(), std::size_t{1});
    }
    void flagsNoLeaderAfterDeadline() {
        TraceBuilder s;
        s.startAll();
        s.h.at(Bound + seconds(1));
        s.tick();
        QCOMPARE(s.checkLiveness().violations.size(), std::size_t{1});
    }
    void allowsNoLeaderUntilDeadline() {
        TraceBuilder s;
        s.startAll();
        s.h.at(Bound);
        s.tick();
        QVERIFY(s.checkLiveness().violations.empty());
    }
    void everyFaultResetsDeadline() {
        TraceBuilder s;
        s.startAll();
        s.h.at(seconds(50));
        s.command("reset 1<->2");
        s.h.at(Bound + seconds(1));
        s.tick();
        QVERIFY(s.checkLiveness().violations.empty());
        s.command("client c1: create /x 1");  // a client request is not a fault
        s.h.at(Bound + seconds(51));
        s.tick();
        QCOMPARE(s.checkLiveness().violations.size(), std::size_t{1});
    }
    void flagsCoreNodeThatDoesNotServe() {
        TraceBuilder s;
        s.startAll();
        s.serve(3, 3);
        s.serve(2, 3);
        s.h.at(Bound + seconds(1));
        s.tick();
        QCOMPARE(s.checkLiveness().violations.size(), std::size_t{1});
    }
    void excludesCrashedNodesFromCore() {
        TraceBuilder s;
        s.startAll();
        s.serve(3, 3);
        s.serve(2, 3);
        s.h.add(1, trace::NodeKilled{1});
        s.h.at(Bound + seconds(1));
        s.h.add(2, trace::TimerFired{trace::TimerKind::LeaderTick});
        QVERIFY(s.checkLiveness().violations.empty());
    }
    void asymmetricPartitionSuspendsLiveness() {
        TraceBuilder s;
        s.startAll();
        for (const int n : {2, 3})
            s.h.add(0, trace::FaultChanged{FaultKind::Cut, true, node(n), node(1)});
        s.h.at(Bound + seconds(1));
        s.tick();
        const auto result = s.checkLiveness();
        QVERIFY(result.violations.empty());
        QCOMPARE(result.checkerStatuses[0].exercisedCount, 0U);
    }
    void isolatedMinorityDoesNotSuspendLiveness() {
        TraceBuilder s;
        s.startAll();
        for (const int n : {2, 3}) {
            s.h.add(0, trace::FaultChanged{FaultKind::Cut, true, node(n), node(1)});
            s.h.add(0, trace::FaultChanged{FaultKind::Cut, true, node(1), node(n)});
        }
        s.h.at(Bound + seconds(1));
        s.tick();
        QCOMPARE(s.checkLiveness().violations.size(), std::size_t{1});
    }
    /// Liveness is not guaranteed if the timeouts are too short for the message latency. A delayed vote is not evidence
    /// of high latency.
    void slowQuorumMessagesSuspendLiveness() {
        for (const trace::Channel channel : {trace::Channel::Quorum, trace::Channel::Election}) {
            TraceBuilder s;
            s.startAll();
            trace::MessageSent sent{};
            sent.to = node(2);
            sent.channel = channel;
            const auto id = s.h.add(1, sent);
            s.h.at(VirtualTime::ofMs(1500));
            s.h.add(2, trace::MessageReceived{id, node(1), {}, channel}, id);
            s.h.at(Bound + seconds(1));
            s.tick();
            QCOMPARE(s.checkLiveness().violations.size(), std::size_t{channel == trace::Channel::Election});
        }
    }
    void flagsNodeThatStopsServing() {
        TraceBuilder s;
        s.startAll();
        for (const int n : {1, 2, 3})
            s.serve(n, 3);
        s.h.at(Bound + VirtualTime::ofMs(500));
        s.tick();
        s.h.add(2, trace::ServingStopped{});
        s.h.at(Bound + seconds(3));
        s.tick();
        QCOMPARE(s.checkLiveness().violations.size(), std::size_t{1});
    }
    void flagsNodeThatDoesNotCatchUp() {
        TraceBuilder s;
        s.startAll();
        for (const int n : {1, 2, 3})
            s.serve(n, 3);
        const auto a = s.h.txn(1, 1, {});
        s.h.applied(3, a);
        s.h.applied(2, a);
        s.h.at(Bound + VirtualTime::ofMs(500));
        s.tick();
        s.h.at(Bound + seconds(3));
        s.tick();
        QCOMPARE(s.checkLiveness().violations.size(), std::size_t{1});
    }
    void flagsRequestWithoutResponse() {
        TraceBuilder s;
        s.startAll();
        for (const int n : {1, 2, 3})
            s.serve(n, 3);
        s.h.add(2, trace::ClientCall{ConnectionId{8}, SessionId{1}, 1, 1, {}});
        s.h.at(Bound + VirtualTime::ofMs(500));
        s.tick();
        s.h.at(Bound + seconds(3));
        s.tick();
        QCOMPARE(s.checkLiveness().violations.size(), std::size_t{1});
    }
};

QTEST_APPLESS_MAIN(TestElectionChecks)

}  // namespace tst_election_checks

#include "tst_election_checks.moc"
