// One test for each rule of figures 2 and 13 of the Raft paper, and for each extension in raft/README.md. The ensemble
// has three voters. The election timeout is 1 s, and a leader steps down after 2 s without a quorum.
#include <QTest>
#include <set>

#include "tests/engine/protocols/raft/node.h"

namespace tst_raft_rules {

using namespace qs;
using namespace qs::raft;
using namespace qs::raft::samples;
using raft::Term;
using trace::Phase;

constexpr ProtocolVariant WithExtensions = ProtocolVariant();

/// Names an entry.
struct Position {
    Index index = 0;
    Term term = 0;
};

/// Returns an AppendEntries with one entry for each of the `terms`, or a heartbeat if there are none.
AppendEntries appendAfter(Position prev, Term leaderTerm, const Terms& terms = {}, Index leaderCommit = 0) {
    AppendEntries out{.term = leaderTerm,
                      .prevLogIndex = prev.index,
                      .prevLogTerm = prev.term,
                      .leaderCommit = leaderCommit,
                      .isHeartbeat = terms.empty()};
    for (const Term term : terms)
        out.entries.push_back(noOp(term));
    return out;
}

AppendEntriesReply matchesUpTo(Index index, Term term) {
    return {.term = term, .success = true, .index = index};
}

RequestVote requestVote(Term term, Position last) {
    return {.term = term, .lastLogIndex = last.index, .lastLogTerm = last.term};
}

RequestVote requestPreVote(Term term, Position last) {
    return {.term = term, .lastLogIndex = last.index, .lastLogTerm = last.term, .isPreVote = true};
}

InstallSnapshot snapshotOf(const Terms& terms, Term leaderTerm) {
    return {std::make_shared<const ReplicatedState>(withSnapshot(terms).snapshot), toBallot(leaderTerm)};
}

Forward forwarded(std::uint64_t number) {
    return {multipaxos::samples::request({Two, 1, number})};
}

template <class Type>
Type first(const Messages& messages) {
    return std::get<Type>(messages.at(0));
}

bool isGranted(const Messages& replies) {
    return first<RequestVoteReply>(replies).voteGranted;
}

bool isAccepted(const Messages& replies) {
    return first<AppendEntriesReply>(replies).success;
}

/// Returns a message that the wire format allows, but that no correct server need ever send.
Message arbitraryMessage(Rng& rng, Term currentTerm) {
    const auto upTo = [&rng](std::int64_t max) { return static_cast<std::uint32_t>(rng.uniformBetween(0, max)); };
    const auto flag = [&] { return upTo(1) == 1; };
    const std::array nearbyTerms{currentTerm, currentTerm, currentTerm, currentTerm + 1, upTo(currentTerm)};
    const Term term = std::max<Term>(1, nearbyTerms.at(upTo(4)));
    const Term entryTerm = std::max<Term>(1, upTo(term));
    const Position position{.index = upTo(8), .term = upTo(entryTerm)};
    const Terms entries(upTo(3), entryTerm);
    switch (upTo(7)) {
        case 0:
            return RequestVote{term, position.index, upTo(term), flag()};
        case 1:
        case 2:
            return RequestVoteReply{term, upTo(3) > 0, flag()};
        case 3:
            return appendAfter(position, term, entries, upTo(8));
        case 4:
            return snapshotOf(Terms(position.index + 1, entryTerm), term);
        case 5:
            return forwarded(upTo(3));
        default:
            return AppendEntriesReply{term, flag(), position.index, position.term, upTo(8)};
    }
}

class TestRaftRules : public QObject {
    Q_OBJECT
private slots:
    // --- Persistent state ---

    void voteIsDurableBeforeItIsSent() {
        Node voter(Two, {});
        voter.isDiskStalled = true;
        QVERIFY(voter.receive(One, requestVote(1, {})).empty());
        QVERIFY(isGranted(voter.resumeDisk(One)));
        QCOMPARE(voter.disk.vote.currentTerm, 1U);
        QVERIFY(voter.disk.vote.votedFor == One);
    }

    void voteSurvivesARestart() {
        Node voter(Two, {});
        voter.receive(One, requestVote(1, {}));
        Node restarted(Two, voter.disk);
        QVERIFY(!isGranted(restarted.receive(Three, requestVote(1, {}))));
    }

    void entriesAreDurableBeforeTheyAreAcknowledged() {
        Node follower(Two, withLog({1}));
        follower.receive(One, appendAfter({1, 1}, 1));
        follower.isDiskStalled = true;
        QVERIFY(follower.receive(One, appendAfter({1, 1}, 1, {1})).empty());
        QVERIFY(isAccepted(follower.resumeDisk(One)));
    }

    // --- The receiver of AppendEntries ---

    void appendEntriesRejectsAnEarlierTerm() {
        Node follower(Two, withLog({1, 2}));
        const auto reply = first<AppendEntriesReply>(follower.receive(One, appendAfter({1, 1}, 1, {1})));
        QVERIFY(!reply.success);
        QCOMPARE(reply.term, 2U);
        QCOMPARE(follower.terms(), (Terms{1, 2}));
        QVERIFY(!follower.peer.leaderId());
        QVERIFY(!follower.electionTimeout());
    }

    void appendEntriesRejectsAMissingPreviousEntry() {
        Node follower(Two, withLog({1}));
        const auto reply = first<AppendEntriesReply>(follower.receive(One, appendAfter({3, 1}, 1, {1})));
        QVERIFY(!reply.success);
        QCOMPARE(reply.conflictTerm, 0U);
        QCOMPARE(reply.conflictIndex, 2U);
        QCOMPARE(follower.terms(), (Terms{1}));
    }

    void appendEntriesRejectsAPreviousEntryOfAnotherTerm() {
        Node follower(Two, withLog({1, 2, 2}));
        const auto reply = first<AppendEntriesReply>(follower.receive(One, appendAfter({3, 3}, 3, {3})));
        QVERIFY(!reply.success);
        QCOMPARE(reply.conflictTerm, 2U);
        QCOMPARE(reply.conflictIndex, 2U);
        QCOMPARE(follower.terms(), (Terms{1, 2, 2}));
    }

    void appendEntriesDeletesAConflictingEntryAndAllThatFollow() {
        Node follower(Two, withLog({1, 2, 2, 2}));
        QVERIFY(isAccepted(follower.receive(One, appendAfter({1, 1}, 3, {3}))));
        QCOMPARE(follower.terms(), (Terms{1, 3}));
    }

    void appendEntriesAppendsOnlyNewEntries() {
        Node follower(Two, withLog({1, 1}));
        const auto reply = first<AppendEntriesReply>(follower.receive(One, appendAfter({1, 1}, 1, {1, 1})));
        QVERIFY(reply.success);
        QCOMPARE(reply.index, 3U);
        QCOMPARE(follower.terms(), (Terms{1, 1, 1}));
    }

    void appendEntriesCommitsUpToLeaderCommitOrTheLastNewEntry() {
        Node follower(Two, withLog({1, 1, 1, 1}));
        follower.receive(One, appendAfter({3, 1}, 2, {}, 1));
        QCOMPARE(follower.commitIndex(), Index{1});
        follower.receive(One, appendAfter({2, 1}, 2, {}, 4));
        QCOMPARE(follower.commitIndex(), Index{2});
    }

    void commitIndexNeverDecreases() {
        Node follower(Two, withLog({1, 1}));
        follower.receive(One, appendAfter({2, 1}, 1, {}, 2));
        follower.receive(Three, appendAfter({2, 1}, 2, {}, 1));
        QCOMPARE(follower.commitIndex(), Index{2});
    }

    // --- The receiver of RequestVote ---

    void requestVoteRejectsAnEarlierTerm() {
        Node voter(Two, withLog({3}));
        const auto reply = first<RequestVoteReply>(voter.receive(One, requestVote(2, {9, 3})));
        QVERIFY(!reply.voteGranted);
        QCOMPARE(reply.term, 3U);
    }

    void requestVoteGrantsOneVotePerTerm() {
        Node voter(Two, {});
        QVERIFY(isGranted(voter.receive(One, requestVote(1, {}))));
        QVERIFY(!isGranted(voter.receive(Three, requestVote(1, {}))));
        QVERIFY(isGranted(voter.receive(One, requestVote(1, {}))));
        QVERIFY(isGranted(voter.receive(Three, requestVote(2, {}))));
    }

    void requestVoteRequiresALogThatIsAsUpToDate() {
        const auto votesFor = [](Position last) {
            return isGranted(Node(Two, withLog({1, 2, 2})).receive(One, requestVote(4, last)));
        };
        QVERIFY(votesFor({.index = 3, .term = 2}));
        QVERIFY(votesFor({.index = 2, .term = 3}));
        QVERIFY(!votesFor({.index = 2, .term = 2}));
        QVERIFY(!votesFor({.index = 9, .term = 1}));
    }

    // --- All servers ---

    void committedEntriesAreAppliedInOrder() {
        Node follower(Two, withLog({1, 1, 2, 2}));
        follower.receive(One, appendAfter({4, 2}, 2, {}, 3));
        std::vector<Index> applied;
        for (const Consensus::Effect& effect : follower.effects) {
            const auto* emitted = std::get_if<protocols::Emit>(&effect);
            if (!emitted) continue;
            if (const auto* event = std::get_if<trace::SlotExecuted>(&emitted->event.event))
                applied.push_back(event->slot);
        }
        QCOMPARE(applied, (std::vector<Index>{1, 2, 3}));
    }

    void higherTermInAnyMessageMakesALeaderAFollower() {
        const Messages messages{requestVote(5, {}), RequestVoteReply{.term = 5}, appendAfter({}, 5),
                                AppendEntriesReply{.term = 5}, snapshotOf({5}, 5)};
        for (const Message& message : messages) {
            Node leader(One, {});
            leader.win();
            leader.receive(Two, message);
            QVERIFY(!leader.isLeader());
            QVERIFY(leader.electionTimeout());
            QCOMPARE(leader.disk.vote.currentTerm, 5U);
            QVERIFY(!leader.disk.vote.votedFor);
        }
    }

    // --- Followers ---

    void onlyALeaderOrAGrantedVotePostponesTheElection() {
        Node follower(Two, withLog({1}));
        QVERIFY(!isGranted(follower.receive(One, requestVote(2, {}))));
        QVERIFY(!follower.electionTimeout());
        QVERIFY(isGranted(follower.receive(Three, requestVote(2, {1, 1}))));
        QVERIFY(follower.electionTimeout());
        for (const std::int64_t nowMs : {100, 350}) {
            follower.now = VirtualTime::ofMs(nowMs);
            follower.receive(Three, appendAfter({1, 1}, 2));
            QVERIFY(follower.electionTimeout());
        }
    }

    void electionTimeoutsAreRandom() {
        Node candidate(One, {});
        std::set<VirtualTime> timeouts;
        for (int i = 0; i < 10; ++i) {
            candidate.fire(TimerKind::Election);
            timeouts.insert(candidate.electionTimeout().value());
        }
        QVERIFY(timeouts.size() > 1);
        QVERIFY(timeouts.begin()->ms() >= 1000);
        QVERIFY(timeouts.rbegin()->ms() <= 1500);
    }

    // --- Candidates ---

    void candidateStartsATermVotesForItselfAndAsksAllVoters() {
        Node candidate(One, withLog({1, 2}));
        candidate.fire(TimerKind::Election);
        QCOMPARE(candidate.disk.vote.currentTerm, 3U);
        QVERIFY(candidate.disk.vote.votedFor == One);
        QVERIFY(candidate.electionTimeout());
        for (const NodeId voter : {Two, Three}) {
            const auto request = first<RequestVote>(candidate.sentTo(voter));
            QCOMPARE(request.term, 3U);
            QCOMPARE(request.lastLogIndex, 2U);
            QCOMPARE(request.lastLogTerm, 2U);
            QVERIFY(!request.isPreVote);
        }
    }

    void candidateWinsWithAMajorityOfDistinctVoters() {
        Config config = configOf(One);
        config.membership = Membership::ofSize(5, 0);
        config.variant = ProtocolVariant::basic();
        Node candidate(config, {});
        candidate.fire(TimerKind::Election);
        const RequestVoteReply vote{.term = 1, .voteGranted = true};
        candidate.receive(Two, vote);
        candidate.receive(Two, vote);
        QVERIFY(!candidate.isLeader());
        candidate.receive(Three, vote);
        QVERIFY(candidate.isLeader());
    }

    void candidateFollowsTheLeaderOfItsTerm() {
        Node candidate(One, {});
        candidate.fire(TimerKind::Election);
        QVERIFY(isAccepted(candidate.receive(Two, appendAfter({}, 1))));
        candidate.receive(Three, RequestVoteReply{.term = 1, .voteGranted = true});
        QVERIFY(candidate.peer.leaderId() == Two);
    }

    void candidateStartsAnotherElectionAndIgnoresEarlierVotes() {
        Node candidate(One, {});
        candidate.fire(TimerKind::Election);
        QCOMPARE(first<RequestVote>(candidate.fire(TimerKind::Election, Two)).term, Term{2});
        candidate.receive(Two, RequestVoteReply{.term = 1, .voteGranted = true});
        QVERIFY(!candidate.isLeader());
    }

    // --- Leaders ---

    void leaderKeepsItsLogAndStartsItsTermWithANoOp() {
        Node leader(One, withLog({1, 2}));
        const auto message = first<AppendEntries>(leader.win());
        QCOMPARE(leader.terms(), (Terms{1, 2, 3}));
        QCOMPARE(message.prevLogIndex, 2U);
        QCOMPARE(message.prevLogTerm, 2U);
        QCOMPARE(labelOf(*message.entries.at(0)), std::string("no-op"));
    }

    void leaderSendsHeartbeatsToAllFollowers() {
        Node leader(One, {});
        leader.win();
        leader.fire(TimerKind::Heartbeat);
        for (const NodeId follower : {Two, Three}) {
            const auto heartbeat = first<AppendEntries>(leader.sentTo(follower));
            QVERIFY(heartbeat.isHeartbeat);
            QVERIFY(heartbeat.entries.empty());
            QCOMPARE(heartbeat.term, 1U);
        }
    }

    void leaderAppendsACommandAndAppliesItOnceAMajorityHasIt() {
        Node leader(One, {});
        leader.win();
        leader.receive(Two, matchesUpTo(1, 1));
        const auto message = first<AppendEntries>(leader.receive(Two, forwarded(1)));
        QCOMPARE(message.prevLogIndex, 1U);
        QVERIFY(message.entries.at(0)->request());
        QCOMPARE(leader.commitIndex(), Index{1});
        leader.receive(Two, matchesUpTo(2, 1));
        QCOMPARE(leader.peer.state().lastRequestOf(Two).number, std::uint64_t{1});
    }

    void leaderRetriesFromAnEarlierEntryAfterARejection() {
        Node leader(One, withLog({1, 1, 3, 3}));
        leader.win();
        const AppendEntriesReply rejection{.term = 4, .index = 4, .conflictTerm = 2, .conflictIndex = 3};
        QCOMPARE(first<AppendEntries>(leader.receive(Two, rejection)).prevLogIndex, Index{2});
        QVERIFY(leader.receive(Two, rejection).empty());
    }

    void leaderKeepsItsProgressAfterALateSuccess() {
        Node leader(One, withLog({1}));
        leader.win();
        leader.receive(Two, matchesUpTo(2, 2));
        leader.receive(Two, matchesUpTo(1, 2));
        QCOMPARE(first<AppendEntries>(leader.fire(TimerKind::Heartbeat, Two)).prevLogIndex, Index{2});
    }

    void leaderCountsReplicasOnlyForItsOwnTerm() {
        Node leader(One, withLog({1}));
        leader.win();
        leader.receive(Two, matchesUpTo(1, 2));
        QCOMPARE(leader.commitIndex(), Index{0});
        leader.receive(Two, matchesUpTo(2, 2));
        QCOMPARE(leader.commitIndex(), Index{2});
    }

    // --- Snapshots. tst_raft.cpp tests which entries a follower keeps. ---

    void leaderSendsASnapshotInsteadOfDiscardedEntries() {
        Node leader(One, withSnapshot({1, 1, 1}));
        leader.win();
        const Messages sent = leader.receive(Two, AppendEntriesReply{.term = 2, .index = 3, .conflictIndex = 1});
        QCOMPARE(lastIncludedIndex(*first<InstallSnapshot>(sent).state), Index{3});
        QCOMPARE(first<AppendEntries>(leader.receive(Two, matchesUpTo(3, 2))).prevLogIndex, Index{3});
    }

    void installSnapshotRejectsAnEarlierTerm() {
        Node follower(Two, withLog({2}));
        QVERIFY(!isAccepted(follower.receive(One, snapshotOf({1, 1}, 1))));
        QCOMPARE(follower.commitIndex(), Index{0});
    }

    void installSnapshotIgnoresAnOlderSnapshot() {
        Node follower(Two, withSnapshot({1, 1, 1}));
        QVERIFY(isAccepted(follower.receive(One, snapshotOf({1}, 1))));
        QCOMPARE(follower.commitIndex(), Index{3});
    }

    void snapshotIsDurableBeforeItIsAcknowledged() {
        Node follower(Two, withLog({1}));
        follower.receive(One, appendAfter({1, 1}, 1));
        follower.isDiskStalled = true;
        QVERIFY(follower.receive(One, snapshotOf({1, 1, 1}, 1)).empty());
        QVERIFY(isAccepted(follower.resumeDisk(One)));
        QCOMPARE(lastIncludedIndex(follower.disk.snapshot), Index{3});
    }

    // --- Extensions ---

    void preVoteRaisesTheTermOnlyWithAMajority() {
        Node node(One, withLog({1}), WithExtensions);
        const auto request = first<RequestVote>(node.fire(TimerKind::Election, Two));
        QVERIFY(request.isPreVote);
        QCOMPARE(request.term, 2U);
        node.receive(Two, RequestVoteReply{.term = 1, .voteGranted = false, .isPreVote = true});
        QCOMPARE(node.peer.currentTerm(), Term{1});
        node.receive(Three, RequestVoteReply{.term = 2, .voteGranted = true, .isPreVote = true});
        QCOMPARE(node.peer.currentTerm(), 2U);
        QVERIFY(node.peer.phase() == Phase::Candidate);
    }

    void followerWithALiveLeaderRefusesVotesAndPreVotes() {
        Node follower(Two, withLog({1}), WithExtensions);
        follower.receive(One, appendAfter({1, 1}, 1));
        follower.now = VirtualTime::ofMs(999);
        QVERIFY(!isGranted(follower.receive(Three, requestPreVote(2, {1, 1}))));
        QVERIFY(!isGranted(follower.receive(Three, requestVote(2, {1, 1}))));
        QCOMPARE(follower.peer.currentTerm(), Term{1});
        follower.now = VirtualTime::ofMs(1000);
        QVERIFY(isGranted(follower.receive(Three, requestPreVote(2, {1, 1}))));
        QVERIFY(isGranted(follower.receive(Three, requestVote(2, {1, 1}))));
    }

    void checkQuorumDeposesALeaderWithoutReplies() {
        for (const ProtocolVariant variant : {WithExtensions, ProtocolVariant::without({Rule::RaftCheckQuorum})}) {
            Node leader(One, {}, variant);
            leader.win();
            leader.now = VirtualTime::ofMs(1000);
            leader.receive(Two, matchesUpTo(1, 1));
            leader.now = VirtualTime::ofMs(2999);
            leader.fire(TimerKind::Heartbeat);
            QVERIFY(leader.isLeader());
            leader.now = VirtualTime::ofMs(3000);
            leader.fire(TimerKind::Heartbeat);
            QCOMPARE(leader.isLeader(), variant.isOff(Rule::RaftCheckQuorum));
        }
    }

    void leaderSendsWhileItWritesAndCountsItselfAfterward() {
        Node leader(One, {});
        leader.win();
        leader.receive(Two, matchesUpTo(1, 1));
        leader.isDiskStalled = true;
        QCOMPARE(first<AppendEntries>(leader.receive(Two, forwarded(1))).entries.size(), 1UZ);
        leader.receive(Two, matchesUpTo(2, 1));
        QCOMPARE(leader.commitIndex(), Index{1});
        leader.resumeDisk();
        QCOMPARE(leader.commitIndex(), Index{2});
    }

    void newCommitIndexIsAnnouncedAtOnceAndNeedsNoReply() {
        Node leader(One, {});
        Node follower(Two, {});
        const Message acknowledgment = follower.receive(One, leader.win().at(0)).at(0);
        const Message announcement = leader.receive(Two, acknowledgment).at(0);
        QVERIFY(follower.receive(One, announcement).empty());
        QCOMPARE(follower.commitIndex(), Index{1});
    }

    void forwardedRequestsAreAppendedOnceAndInOrder() {
        Node leader(One, {});
        leader.win();
        leader.receive(Two, matchesUpTo(1, 1));
        for (const std::uint64_t number : {2U, 1U, 1U, 2U})
            leader.receive(Two, forwarded(number));
        QCOMPARE(leader.disk.log.lastIndex(), Index{3});
        QCOMPARE(leader.disk.log.at(2)->request()->id.number, std::uint64_t{1});
    }

    void observerNeitherCampaignsNorCounts() {
        constexpr NodeId Observer{4};
        Config config = configOf(Observer);
        config.membership = Membership::ofSize(3, 1);
        QVERIFY(Node(config, {}).fire(TimerKind::Election, One).empty());

        config.self = One;
        Node leader(config, {});
        leader.win();
        QCOMPARE(first<AppendEntries>(leader.sentTo(Observer)).entries.size(), 1UZ);
        leader.receive(Observer, matchesUpTo(1, 1));
        QCOMPARE(leader.commitIndex(), Index{0});
    }

    void serverProcessCampaignsEarlyWhenItsLeaderDisconnects() {
        Config config = configOf(Two);
        config.isProduction = true;
        Node follower(config, {});
        follower.receive(One, appendAfter({}, 1));
        follower.feed(protocols::ConnectionDown{Three});
        QVERIFY(!follower.electionTimeout());
        follower.feed(protocols::ConnectionDown{One});
        QVERIFY(follower.electionTimeout().value() < config.heartbeatInterval());
    }

    // --- Assertions. A failed one throws, which fails the test. ---

    void bugOfFigure8FailsNoAssertion() {
        Node leader(One, withLog({1}), ProtocolVariant::without({Rule::RaftCurrentTerm}));
        leader.win();
        leader.receive(Two, matchesUpTo(1, 2));
        QCOMPARE(leader.commitIndex(), Index{1});
    }

    void leaderThatContradictsACommittedEntryFailsNoAssertion() {
        Node follower(Two, withLog({1, 1, 1}));
        follower.receive(One, appendAfter({3, 1}, 1, {}, 3));
        QVERIFY(isAccepted(follower.receive(Three, appendAfter({1, 1}, 2, {2}))));
        QCOMPARE(follower.terms(), (Terms{1, 2}));
        QCOMPARE(follower.commitIndex(), Index{3});
    }

    void arbitraryMessagesFailNoAssertion() {
        const std::vector<ProtocolVariant> variants{WithExtensions, ProtocolVariant::basic(),
                                                    ProtocolVariant::without({Rule::RaftPreVote}),
                                                    ProtocolVariant::without({Rule::RaftCheckQuorum})};
        for (std::uint64_t seed = 0; seed < 500; ++seed) {
            Rng rng(seed);
            Config config = configOf(One);
            config.variant = variants[seed % variants.size()];
            config.retainedEntryCount = seed % 7;
            Node node(config, withLog({1, 1, 2}));
            for (int i = 0; i < 100; ++i) {
                node.now = node.now + VirtualTime::ofMs(rng.uniformBetween(0, 300));
                node.isDiskStalled = rng.uniformBetween(0, 3) == 0;
                if (rng.uniformBetween(0, 3) == 0) node.fire(TimerKind::Heartbeat);
                if (rng.uniformBetween(0, 5) == 0 && !node.isLeader()) node.fire(TimerKind::Election);

                const NodeId sender = rng.uniformBetween(0, 1) == 0 ? Two : Three;
                node.receive(sender, arbitraryMessage(rng, node.peer.currentTerm()));
            }
        }
    }
};

QTEST_APPLESS_MAIN(TestRaftRules)

}  // namespace tst_raft_rules

#include "tst_raft_rules.moc"
