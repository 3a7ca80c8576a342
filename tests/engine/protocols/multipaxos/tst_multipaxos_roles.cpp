// Tests the parts of a Multi-Paxos peer one by one: Acceptor, Proposer, Learner, Election and Forwarder.
#include <QTest>

#include "engine/protocols/multipaxos/peer.h"
#include "tests/engine/protocols/multipaxos/samples.h"

namespace tst_multipaxos_roles {

using namespace qs;
using namespace qs::multipaxos;
using namespace qs::multipaxos::samples;

using Slots = std::vector<Slot>;

/// A proposer of the ballot Third on server 3, with the acceptor of that server.
struct Candidate {
    explicit Candidate(std::size_t windowBytes = 1000) : proposer(configOf(Three, windowBytes), Third) {}

    /// Completes phase 1 with a promise from server 1 that reports `votes`.
    void recover(std::map<Slot, Vote> votes = {}) {
        proposer.onPromise(Three, {Third, 1, {}});
        proposer.onPromise(One, {Third, 1, std::move(votes)});
        proposer.recover(1, acceptor, out.step());
    }
    /// Lets a quorum accept the first open slot, and returns its entry.
    EntryPtr choose(Slot slot) {
        proposer.onPersisted(acceptor.lastPersistId());
        proposer.onAccepted(One, slot);
        const EntryPtr chosen = proposer.takeChosen().value().entry;
        proposer.proposeWaiting(acceptor, out.step());
        return chosen;
    }
    void establish() {
        recover();
        ReplicatedState state;
        execute(state, *choose(1));
        proposer.establish(state);
        out.clear();
    }
    /// Returns the slots of the ACCEPT messages to `node` since the last call.
    Slots takeAcceptsTo(NodeId node) {
        Slots sent;
        for (const Accept& each : out.sent<Accept>(node))
            sent.push_back(each.slot);
        out.clear();
        return sent;
    }

    Output out;
    Acceptor acceptor{DurableState{}};
    Proposer proposer;
};

std::vector<std::uint64_t> takeAll(Forwarder& forwarder, VirtualTime now = {}) {
    std::vector<std::uint64_t> numbers;
    while (const RequestPtr request = forwarder.takeNext(now))
        numbers.push_back(request->id.number);
    return numbers;
}

class TestMultiPaxosRoles : public QObject {
    Q_OBJECT

private slots:
    // --- Acceptor ---

    void acceptorSavesEachPromiseAndVoteOnce() {
        Output out;
        Acceptor acceptor{DurableState{}};
        for (int i = 0; i < 2; ++i) {
            acceptor.promise(First, out.step());
            acceptor.accept({First, 1, shared(NoOp{})}, out.step());
        }
        QCOMPARE(out.all<Persist>().size(), 2UZ);
        QCOMPARE(acceptor.lastPersistId(), std::uint64_t{2});
    }

    void voteRaisesPromiseAndReplacesOlderVote() {
        Output out;
        Acceptor acceptor{DurableState{}};
        acceptor.accept({First, 1, shared(NoOp{})}, out.step());
        acceptor.accept({Second, 1, shared(Leads{})}, out.step());
        QVERIFY(acceptor.promisedBallot() == Second);
        QVERIFY(acceptor.report(Third, 1).votes.at(1).ballot == Second);
        QVERIFY_THROWS_EXCEPTION(CheckFailed, acceptor.accept({First, 2, shared(NoOp{})}, out.step()));
        QVERIFY_THROWS_EXCEPTION(CheckFailed, acceptor.promise(First, out.step()));
    }

    void acceptorNeverReportsTrimmedSlotAsEmpty() {
        Acceptor acceptor(withVotes());
        acceptor.trim(6);
        QCOMPARE(acceptor.report(Second, 6).votes.size(), 3UZ);
        QVERIFY_THROWS_EXCEPTION(CheckFailed, acceptor.report(Second, 5));
    }

    void voteNamesOnlyOwnVotesAsChosen() {
        Output out;
        Acceptor acceptor(withVotes());
        acceptor.onFetched(5);
        acceptor.trim(7);
        acceptor.accept({Second, 9, shared(NoOp{})}, out.step());
        const ChosenVotes chosen = std::get<SaveVote>(out.all<Persist>().at(0).op).chosen;
        QCOMPARE(Slots({chosen.first, chosen.last}), Slots({5, 6}));
    }

    // --- Proposer ---

    void countsOnlyPromisesOfItsBallot() {
        Candidate candidate;
        candidate.proposer.onPromise(Three, {Third, 1, {}});
        candidate.proposer.onPromise(One, {Second, 1, {}});
        QVERIFY(!candidate.proposer.hasQuorum());
        QVERIFY_THROWS_EXCEPTION(CheckFailed, candidate.proposer.recover(1, candidate.acceptor, candidate.out.step()));

        candidate.proposer.onPromise(Two, {Third, 8, {}});
        QVERIFY(candidate.proposer.hasQuorum());
        QVERIFY(candidate.proposer.catchUpSource() == Two);
        QCOMPARE(candidate.proposer.firstReportedSlot(), Slot{8});
    }

    void recoveryAdoptsHighestVoteAndFillsGaps() {
        const EntryPtr older = shared(CleanUp{"/older"});
        const EntryPtr newer = shared(CleanUp{"/newer"});
        for (const bool isNewerFirst : {false, true}) {
            Candidate candidate;
            candidate.proposer.onPromise(Three,
                                         {Third, 1, {{2, isNewerFirst ? Vote{Second, newer} : Vote{First, older}}}});
            candidate.proposer.onPromise(One,
                                         {Third, 1, {{2, isNewerFirst ? Vote{First, older} : Vote{Second, newer}}}});
            candidate.proposer.recover(1, candidate.acceptor, candidate.out.step());
            QVERIFY(std::holds_alternative<NoOp>(candidate.choose(1)->command));
            QVERIFY(candidate.choose(2) == newer);
            QVERIFY(std::holds_alternative<Leads>(candidate.choose(3)->command));
        }
    }

    void recoveryStaysWithinWindow() {
        Candidate candidate;
        const EntryPtr large = shared(CleanUp{std::string(600, 'x')});
        candidate.recover({{1, {First, large}}, {2, {First, large}}, {4, {First, large}}, {5, {First, large}}});
        QCOMPARE(candidate.takeAcceptsTo(One), Slots({1, 2}));

        candidate.choose(1);
        QCOMPARE(candidate.takeAcceptsTo(One), Slots({3, 4}));

        candidate.choose(2);
        QVERIFY(std::holds_alternative<NoOp>(candidate.choose(3)->command));
        QVERIFY(candidate.choose(4) == large);
        QCOMPARE(candidate.takeAcceptsTo(One), Slots({5, 6}));
    }

    void ownVoteCountsOnlyWhenDurable() {
        Candidate candidate;
        candidate.recover();
        candidate.proposer.onAccepted(One, 1);
        candidate.proposer.onAccepted(One, 1);
        candidate.proposer.onPersisted(candidate.acceptor.lastPersistId() - 1);
        QVERIFY(!candidate.proposer.takeChosen());

        candidate.proposer.onPersisted(candidate.acceptor.lastPersistId());
        QVERIFY(candidate.proposer.takeChosen());
    }

    void proposesForwardedRequestsOnceAndInOrder() {
        Candidate candidate;
        candidate.establish();
        for (const std::uint64_t number : {2U, 1U, 1U, 4U})
            candidate.proposer.onForward(request({One, 1, number}), candidate.acceptor, candidate.out.step());
        QCOMPARE(candidate.takeAcceptsTo(Two), Slots({2, 3}));
        QCOMPARE(candidate.choose(2)->request()->id.number, std::uint64_t{1});
        QCOMPARE(candidate.proposer.lastReceived(One).number, std::uint64_t{2});
    }

    void resendsOnlyWhatIsLost() {
        Candidate candidate;
        candidate.establish();
        for (const std::int64_t ms : {10, 20, 30})
            candidate.proposer.propose(NoOp{}, candidate.acceptor, candidate.out.step(ms * 1ms));
        candidate.proposer.onAccepted(One, 2);
        candidate.out.clear();
        candidate.proposer.resend(One, VirtualTime::ofMs(25), candidate.out.step(100ms));
        QCOMPARE(candidate.takeAcceptsTo(One), Slots({3}));

        candidate.proposer.resend(One, VirtualTime::ofMs(90),
                                  candidate.out.step(110ms));  // Slot 3 may still be on its way.
        QCOMPARE(candidate.takeAcceptsTo(One), Slots());

        candidate.proposer.resend(One, VirtualTime::ofMs(105), candidate.out.step(120ms));
        QCOMPARE(candidate.takeAcceptsTo(One), Slots({3, 4}));
    }

    // --- Learner ---

    void learnerServesRetainedEntriesAndThenSnapshot() {
        Output out;
        Learner learner({}, 2);
        for (int i = 0; i < 4; ++i)
            learner.execute(shared(NoOp{}), {}, out.step());
        QCOMPARE(std::get<Entries>(learner.respondTo({3})).entries.size(), 2UZ);
        QCOMPARE(std::get<Snapshot>(learner.respondTo({2})).state->firstOpenSlot(), Slot{5});
    }

    void learnerLimitsBytesOfResponse() {
        Output out;
        Learner learner({}, 100);
        for (int i = 0; i < 4; ++i)
            learner.execute(shared(CleanUp{"/" + std::string(200'000, 'x')}), {}, out.step());
        QCOMPARE(std::get<Entries>(learner.respondTo({1})).entries.size(), 2UZ);
    }

    void snapshotReplacesRetainedEntriesAndNeverGoesBack() {
        Output out;
        Learner learner({}, 10);
        learner.execute(shared(NoOp{}), {}, out.step());
        learner.install(withSession(), out.step());
        QVERIFY(std::holds_alternative<Snapshot>(learner.respondTo({2})));
        QVERIFY_THROWS_EXCEPTION(CheckFailed, learner.install({}, out.step()));
    }

    // --- Election ---

    void ballotNeedsQuorumThatHearsCandidate() {
        Output out;
        Election election;
        election.onPreVote(One, {{}, 1, false}, {});
        election.update(configOf(Three), 1, {}, out.step());
        QVERIFY(out.all<protocols::SetTimer>().empty());

        election.onPreVote(One, {{}, 1, true}, {});
        election.update(configOf(Three), 1, {}, out.step());
        QVERIFY(out.all<protocols::SetTimer>().at(0).delay.us > 0);
        QVERIFY(!election.onBackoff(configOf(Three), 1, VirtualTime::ofMs(501)));  // The pre-vote has expired.
    }

    void bestCandidateDoesNotWaitForDisconnectedPeer() {
        Output out;
        Election election;
        election.onPreVote(One, {{}, 1, true}, {});
        election.update(configOf(Three), 1, NodeSet::of(Two), out.step());
        QCOMPARE(out.all<protocols::SetTimer>().at(0).delay.us, 0);
        QVERIFY(election.onBackoff(configOf(Three), 1, {}));
    }

    void laggingVoterWaitsForBetterCandidate() {
        Election election;
        election.onPreVote(One, {{}, 9, true}, {});
        QVERIFY(!election.onBackoff(configOf(Three), 1, {}));
        QVERIFY(election.onBackoff(configOf(Three), 1, {}));
    }

    // --- Forwarder ---

    void forwardsWithinWindow() {
        Forwarder forwarder(request({One, 1, 1})->encoded.size() + 1);
        for (std::uint64_t number = 1; number <= 5; ++number)
            forwarder.add(request({One, 1, number}));
        QVERIFY(takeAll(forwarder) == std::vector<std::uint64_t>({1, 2}));

        forwarder.onExecuted({One, 1, 1});
        QVERIFY(takeAll(forwarder) == std::vector<std::uint64_t>({3}));

        forwarder.restart();
        forwarder.onExecuted({One, 1, 2});
        QVERIFY(takeAll(forwarder) == std::vector<std::uint64_t>({3, 4}));
    }

    void forwardsAgainOnlyAfterLoss() {
        Forwarder forwarder(1000);
        for (std::uint64_t number = 1; number <= 3; ++number)
            forwarder.add(request({One, 1, number}));
        takeAll(forwarder, VirtualTime::ofMs(50));
        forwarder.onReport({One, 1, 1}, VirtualTime::ofMs(50));
        forwarder.onReport({One, 1, 3}, VirtualTime::ofMs(60));
        QVERIFY(takeAll(forwarder).empty());

        forwarder.onReport({One, 1, 1}, VirtualTime::ofMs(60));
        QVERIFY(takeAll(forwarder) == std::vector<std::uint64_t>({2, 3}));
    }
};

QTEST_APPLESS_MAIN(TestMultiPaxosRoles)

}  // namespace tst_multipaxos_roles

#include "tst_multipaxos_roles.moc"
