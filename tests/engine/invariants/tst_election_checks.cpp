// Tests invariants Z-20, elections, and Z-23, liveness (verification.md 2), on handwritten traces. The part of Z-20
// that compares votes with the disk is tested in tst_zab_epoch_checks.cpp.
#include <QTest>

#include "engine/invariants/properties.h"
#include "tests/engine/invariants/checked_trace.h"

namespace tst_election_checks {

using namespace qs;
using namespace qs::invariants;
using namespace qs::test;
using trace::MessageKind;
using trace::Phase;
using trace::Role;

namespace {

/// The trace of three voters.
struct ElectionTrace : CheckedTrace {
    void role(int n, Role role, Phase phase, int leader, std::uint32_t epoch = 1) {
        add(n, trace::RoleChanged{role, phase, nodeId(leader), Epoch{epoch}, {}});
    }
    void startLooking(int n) { role(n, Role::Looking, Phase::Election, 0); }
    void votes(int n, int voteFor, std::uint32_t round) { add(n, trace::VoteChanged{nodeId(voteFor), {}, {}, round}); }
    void receiveVote(int n, int from, int voteFor, std::uint32_t round, Role state = Role::Looking,
                     std::uint32_t epoch = 0) {
        trace::MessageSent sent{};
        sent.to = nodeId(n);
        sent.channel = trace::Channel::Election;
        sent.kind = MessageKind::Notification;
        sent.content = trace::SentVote{{}, Epoch{epoch}, round, state, nodeId(voteFor)};
        const auto id = add(from, sent);
        add(n, trace::MessageReceived{id, nodeId(from), MessageKind::Notification, trace::Channel::Election}, id);
    }
    /// Adds a record at `moment`, because a checker notices that time has passed only at a record.
    void tickAt(Time moment) { at(moment).add(1, trace::TimerFired{trace::TimerKind::LeaderTick}); }
    void serve(int n, int leader) {
        role(n, n == leader ? Role::Leading : Role::Following, Phase::Broadcast, leader);
        serving(n);
    }
    /// Starts all nodes, which then serve with node 3 as their leader.
    void startServing() {
        startNodes();
        for (const int n : {1, 2, 3})
            serve(n, 3);
    }

    std::size_t electionViolations() const {
        return violationCount(makeElectionsChecker(Membership::ofSize(3, 0), {}));
    }
    trace::Batch checkLiveness() const { return evaluate(makeLivenessChecker(Membership::ofSize(3, 0), {})); }
};

const std::chrono::microseconds Bound(TimeLimits().maxElectionTime().us);

}  // namespace

class TestElectionChecks : public QObject {
    Q_OBJECT
private slots:
    // --- Z-20: elections -------------------------------------------------------------------------------------------

    void acceptsLeaderWithQuorum() {
        ElectionTrace trace;
        trace.startLooking(3);
        trace.votes(3, 3, 1);
        trace.receiveVote(3, 1, 3, 1);
        trace.role(3, Role::Leading, Phase::Discovery, 3);
        QCOMPARE(trace.electionViolations(), 0U);
    }
    void flagsLeaderWithOnlyItsOwnVote() {
        ElectionTrace trace;
        trace.startLooking(3);
        trace.votes(3, 3, 1);
        trace.receiveVote(3, 1, 1, 1);
        trace.role(3, Role::Leading, Phase::Discovery, 3);
        QCOMPARE(trace.electionViolations(), 1U);
    }
    void votesFromDifferentEpochsDoNotFormQuorum() {
        ElectionTrace trace;
        trace.startLooking(3);
        trace.votes(3, 3, 1);
        trace.receiveVote(3, 1, 3, 1, Role::Looking, 5);
        trace.role(3, Role::Leading, Phase::Discovery, 3);
        QCOMPARE(trace.electionViolations(), 1U);
    }
    void votesFromPreviousElectionDoNotCount() {
        ElectionTrace trace;
        trace.startLooking(3);
        trace.votes(3, 3, 1);
        trace.receiveVote(3, 1, 3, 1);
        trace.startLooking(3);
        trace.votes(3, 3, 2);
        trace.role(3, Role::Leading, Phase::Discovery, 3);
        QCOMPARE(trace.electionViolations(), 1U);
    }
    void roundsMustIncrease() {
        ElectionTrace trace;
        trace.startLooking(1);
        trace.votes(1, 1, 1);
        trace.votes(1, 3, 4);
        trace.startLooking(1);
        trace.votes(1, 1, 5);
        QCOMPARE(trace.electionViolations(), 0U);

        trace.startLooking(1);
        trace.votes(1, 1, 5);
        QCOMPARE(trace.electionViolations(), 1U);
    }
    void joiningNodeAdoptsRoundOfEnsemble() {
        ElectionTrace trace;
        trace.startLooking(1);
        trace.votes(1, 1, 9);
        trace.receiveVote(1, 3, 3, 2, Role::Leading);
        trace.role(1, Role::Following, Phase::Discovery, 3);
        trace.startLooking(1);
        trace.votes(1, 1, 3);
        QCOMPARE(trace.electionViolations(), 0U);
    }
    void allowsDiscoveryUpToInitLimit() {
        ElectionTrace trace;
        trace.role(1, Role::Following, Phase::Discovery, 3);
        trace.at(5s);
        trace.startLooking(1);
        QCOMPARE(trace.electionViolations(), 0U);
    }
    void flagsDiscoveryBeyondInitLimit() {
        ElectionTrace trace;
        trace.role(1, Role::Following, Phase::Discovery, 3);
        trace.tickAt(6s);
        QCOMPARE(trace.electionViolations(), 1U);
    }
    void exemptsFrozenNodeFromTimeLimit() {
        ElectionTrace trace;
        trace.role(1, Role::Following, Phase::Discovery, 3);
        trace.add(1, trace::FaultChanged{FaultKind::Frozen, true, NodeId{1}});
        trace.tickAt(6s);
        QCOMPARE(trace.electionViolations(), 0U);
    }

    void exemptsNodeWithHeldTimersFromTimeLimit() {
        ElectionTrace trace;
        trace.role(1, Role::Following, Phase::Discovery, 3);
        trace.add(1, trace::FaultChanged{FaultKind::Timers, true, NodeId{1}});
        trace.tickAt(6s);
        trace.add(1, trace::NodeKilled{});
        trace.role(1, Role::Following, Phase::Discovery, 3);  // the hold also applies to the next process of node 1
        trace.tickAt(12s);
        QCOMPARE(trace.electionViolations(), 0U);

        trace.add(1, trace::FaultChanged{FaultKind::Timers, false, NodeId{1}});
        trace.role(1, Role::Following, Phase::Discovery, 3);
        trace.tickAt(18s);
        QCOMPARE(trace.electionViolations(), 1U);
    }

    // --- Z-23: liveness --------------------------------------------------------------------------------------------

    void livenessHoldsWhenCoreServes() {
        ElectionTrace trace;
        trace.startServing();
        trace.tickAt(Bound + 20s);
        const auto result = trace.checkLiveness();
        QVERIFY(result.violations.empty());
        QVERIFY(result.checkerStatuses[0].exercisedCount > 0);
    }
    void suspendsLivenessWhileTimersAreHeld() {
        ElectionTrace trace;
        trace.startNodes();
        for (const int n : {1, 2})
            trace.add(n, trace::FaultChanged{FaultKind::Timers, true, nodeId(n)});
        trace.tickAt(Bound + 1s);
        QVERIFY(trace.checkLiveness().violations.empty());

        for (const int n : {1, 2})
            trace.add(n, trace::FaultChanged{FaultKind::Timers, false, nodeId(n)});
        trace.tickAt(Bound + Bound + 2s);
        QCOMPARE(trace.checkLiveness().violations.size(), 1U);
    }
    void flagsNoLeaderAfterDeadline() {
        ElectionTrace trace;
        trace.startNodes();
        trace.tickAt(Bound + 1s);
        QCOMPARE(trace.checkLiveness().violations.size(), 1U);
    }
    void allowsNoLeaderUntilDeadline() {
        ElectionTrace trace;
        trace.startNodes();
        trace.tickAt(Bound);
        QVERIFY(trace.checkLiveness().violations.empty());
    }
    void everyFaultResetsDeadline() {
        ElectionTrace trace;
        trace.startNodes();
        trace.at(50s);
        trace.issue("reset 1<->2");
        trace.tickAt(Bound + 1s);
        QVERIFY(trace.checkLiveness().violations.empty());

        trace.issue("client c1: create /x 1");  // a client request is not a fault
        trace.tickAt(Bound + 51s);
        QCOMPARE(trace.checkLiveness().violations.size(), 1U);
    }
    void flagsCoreNodeThatDoesNotServe() {
        ElectionTrace trace;
        trace.startNodes();
        trace.serve(3, 3);
        trace.serve(2, 3);
        trace.tickAt(Bound + 1s);
        QCOMPARE(trace.checkLiveness().violations.size(), 1U);
    }
    void excludesCrashedNodesFromCore() {
        ElectionTrace trace;
        trace.startNodes();
        trace.serve(3, 3);
        trace.serve(2, 3);
        trace.add(1, trace::NodeKilled{1});
        trace.at(Bound + 1s);
        trace.add(2, trace::TimerFired{trace::TimerKind::LeaderTick});
        QVERIFY(trace.checkLiveness().violations.empty());
    }
    void asymmetricPartitionSuspendsLiveness() {
        ElectionTrace trace;
        trace.startNodes();
        for (const int n : {2, 3})
            trace.add(0, trace::FaultChanged{FaultKind::Cut, true, nodeId(n), nodeId(1)});
        trace.tickAt(Bound + 1s);
        const auto result = trace.checkLiveness();
        QVERIFY(result.violations.empty());
        QCOMPARE(result.checkerStatuses[0].exercisedCount, 0U);
    }
    void isolatedMinorityDoesNotSuspendLiveness() {
        ElectionTrace trace;
        trace.startNodes();
        for (const int n : {2, 3}) {
            trace.add(0, trace::FaultChanged{FaultKind::Cut, true, nodeId(n), nodeId(1)});
            trace.add(0, trace::FaultChanged{FaultKind::Cut, true, nodeId(1), nodeId(n)});
        }
        trace.tickAt(Bound + 1s);
        QCOMPARE(trace.checkLiveness().violations.size(), 1U);
    }
    /// Liveness is not guaranteed if the timeouts are too short for the message latency. A delayed vote is not evidence
    /// of high latency.
    void slowQuorumMessagesSuspendLiveness() {
        for (const trace::Channel channel : {trace::Channel::Quorum, trace::Channel::Election}) {
            ElectionTrace trace;
            trace.startNodes();
            trace::MessageSent sent{};
            sent.to = nodeId(2);
            sent.channel = channel;
            const auto id = trace.add(1, sent);
            trace.at(1500ms);
            trace.add(2, trace::MessageReceived{id, nodeId(1), {}, channel}, id);
            trace.tickAt(Bound + 1s);
            QCOMPARE(trace.checkLiveness().violations.size(), std::size_t{channel == trace::Channel::Election});
        }
    }
    void flagsNodeThatStopsServing() {
        ElectionTrace trace;
        trace.startServing();
        trace.tickAt(Bound + 500ms);
        trace.add(2, trace::ServingStopped{});
        trace.tickAt(Bound + 3s);
        QCOMPARE(trace.checkLiveness().violations.size(), 1U);
    }
    void flagsNodeThatDoesNotCatchUp() {
        ElectionTrace trace;
        trace.startServing();
        const auto a = trace.txn(1, 1, {});
        trace.applied(3, a);
        trace.applied(2, a);
        trace.tickAt(Bound + 500ms);
        trace.tickAt(Bound + 3s);
        QCOMPARE(trace.checkLiveness().violations.size(), 1U);
    }
    void flagsRequestWithoutResponse() {
        ElectionTrace trace;
        trace.startServing();
        trace.add(2, trace::ClientCall{ConnectionId{8}, SessionId{1}, 1, 1, {}});
        trace.tickAt(Bound + 500ms);
        trace.tickAt(Bound + 3s);
        QCOMPARE(trace.checkLiveness().violations.size(), 1U);
    }
};

QTEST_APPLESS_MAIN(TestElectionChecks)

}  // namespace tst_election_checks

#include "tst_election_checks.moc"
