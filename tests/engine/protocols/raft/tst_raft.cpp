// Tests Raft on the examples of the paper and on corner cases, and tests its formats. tst_raft_rules.cpp tests each
// rule alone. Scenarios and the fuzzer test whole ensembles.
#include <QTest>

#include "engine/protocols/common/record_log.h"
#include "tests/engine/protocols/raft/node.h"

namespace tst_raft {

using namespace qs;
using namespace qs::raft;
using namespace qs::raft::samples;

class TestRaft : public QObject {
    Q_OBJECT
private slots:
    void repairsTheLogsOfFigure7() {
        const std::tuple<Terms, bool, int> followers[] = {{{1, 1, 1, 4, 4, 5, 5, 6, 6}, true, 1},
                                                          {{1, 1, 1, 4}, true, 1},
                                                          {{1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6}, false, 0},
                                                          {{1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7}, false, 0},
                                                          {{1, 1, 1, 4, 4, 4, 4}, true, 2},
                                                          {{1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3}, true, 2}};
        for (const auto& [terms, grantsVote, expectedRejections] : followers) {
            DurableState durable = withLog({1, 1, 1, 4, 4, 5, 5, 6, 6, 6});
            durable.vote.currentTerm = 7;
            Node leader(One, durable);
            Node follower(Two, withLog(terms));
            QCOMPARE(std::get<RequestVoteReply>(follower.receive(One, RequestVote{8, 10, 6}).at(0)).voteGranted,
                     grantsVote);
            int rejections = 0;
            for (std::vector<Message> sent = leader.win(); !sent.empty();) {
                const std::vector<Message> replies = follower.receive(One, sent.at(0));
                sent.erase(sent.begin());
                if (replies.empty()) continue;
                const auto& reply = std::get<AppendEntriesReply>(replies.front());
                if (!reply.success) ++rejections;
                std::ranges::move(leader.receive(Two, reply), std::back_inserter(sent));
                // Figure 8: no old entry is committed before the no-op.
                QCOMPARE(leader.commitIndex(), Index{reply.success && reply.index == 11 ? 11U : 0U});
            }
            QCOMPARE(rejections, expectedRejections);
            QCOMPARE(follower.terms(), leader.terms());
            QCOMPARE(follower.commitIndex(), Index{11});
        }
    }

    void lateAppendEntriesNeitherRemovesNorCommitsLaterEntries() {
        Node follower(Two, withLog({1, 1, 1}));
        follower.receive(One, AppendEntries{2, 1, 1, 3, false, {}, {noOp(1)}});
        QCOMPARE(follower.terms(), (Terms{1, 1, 1}));
        QCOMPARE(follower.commitIndex(), Index{2});
    }

    void pipelinesUpToTheWindowAndResendsAfterALoss() {
        Node leader(One, {});
        leader.win();
        leader.receive(Two, AppendEntriesReply{1, true, 1});
        Index sent = 1;
        std::size_t bytes = 0;
        for (std::uint64_t number = 1; number <= 100; ++number) {
            for (const Message& message :
                 leader.receive(Two, Forward{multipaxos::samples::request({Two, 1, number})})) {
                const auto& batch = std::get<AppendEntries>(message);
                QCOMPARE(batch.prevLogIndex, sent);
                sent += batch.entries.size();
                bytes += batch.entries.size() * batch.entries.at(0)->size();
            }
        }
        QVERIFY(sent > 4);
        QVERIFY(bytes <= leader.peer.config().windowBytes);
        const AppendEntriesReply heartbeat{.term = 1, .success = true, .index = 1, .echo = VirtualTime::ofMs(250)};
        QCOMPARE(std::get<AppendEntries>(leader.receive(Two, heartbeat).at(0)).prevLogIndex, Index{1});
    }

    void replyFromAnEarlierTermCommitsNothing() {
        Node leader(One, withLog({1}));
        leader.win();
        leader.receive(Two, AppendEntriesReply{1, true, 2});
        QCOMPARE(leader.commitIndex(), Index{0});
    }

    void denialFromAnEarlierTermDoesNotEndTheRetries() {
        Node candidate(One, withLog({1}));
        candidate.feed(protocols::TimerFired{TimerKind::Election}, {});
        candidate.receive(Two, RequestVoteReply{1, false});
        QCOMPARE(candidate.feed(protocols::TimerFired{TimerKind::Heartbeat}, Two).size(), 1UZ);
    }

    void preVoteChangesNoState() {
        Node voter(Two, withLog({1}));
        QVERIFY(std::get<RequestVoteReply>(voter.receive(One, RequestVote{5, 1, 1, true}).at(0)).voteGranted);
        QCOMPARE(voter.disk.vote.currentTerm, 1U);
        QVERIFY(!voter.disk.vote.votedFor);
    }

    void snapshotKeepsOnlyALogThatContinuesIt() {
        const InstallSnapshot message{std::make_shared<const ReplicatedState>(withSnapshot({1, 2}).snapshot),
                                      toBallot(3)};
        const std::tuple<Terms, Terms, Index> cases[] = {
            {{1, 2, 2}, {1, 2, 2}, 2}, {{1, 1, 1}, {}, 2}, {{1, 4}, {1, 4}, 0}};
        for (const auto& [before, after, commitIndex] : cases) {
            Node follower(Two, withLog(before));
            follower.receive(One, message);
            QCOMPARE(follower.terms(), after);
            QCOMPARE(follower.commitIndex(), commitIndex);
        }
    }

    /// The crash has left the new snapshot beside the old log, to which the next process appends.
    void recoveryDropsEntriesThatConflictWithTheSnapshot() {
        const ReplicatedState snapshot = withSnapshot({1, 2}).snapshot;
        std::string file = encodeLog(withLog({1, 1, 1, 1}), "owner");
        QCOMPARE(decodeLog(file, snapshot, "owner").value().state.log.lastIndex(), Index{2});
        const Persist next{1, SaveEntry{3, 2, 2, noOp(2)}};
        file += protocols::encodeRecordBatch(encodeRecords({&next, 1}));
        const DurableState state = decodeLog(file, snapshot, "owner").value().state;
        QCOMPARE(state.log.lastIndex(), 3U);
        QCOMPARE(state.log.lastTerm(), 2U);
        QCOMPARE(state.vote.currentTerm, 2U);
    }

    void everyChangedByteOfALogIsDetected() {
        const std::string file = encodeLog(withLog({1, 2}), "owner");
        QVERIFY(decodeLog(file, {}, "owner"));
        QVERIFY(!decodeLog(file, {}, "another"));
        for (std::size_t i = 0; i < file.size(); ++i) {
            std::string damaged = file;
            damaged[i] ^= 1;
            QVERIFY(!decodeLog(damaged, {}, "owner"));
        }
    }

    void messagesRoundTripUnlessTruncated() {
        for (const Message& message : messages()) {
            const std::string frame = encodeFrame(message);
            const std::string_view payload = protocols::decodeRecordBatch(frame);
            QCOMPARE(encodeFrame(decodeMessage({One, payload}).value()), frame);
            for (std::size_t size = 0; size < payload.size(); ++size)
                QVERIFY(!decodeMessage({One, payload.substr(0, size)}));
        }
        const std::string fromTheFuture = encodeFrame(AppendEntries{2, 0, 0, 0, false, {}, {noOp(3)}});
        QVERIFY(!decodeMessage({One, protocols::decodeRecordBatch(fromTheFuture)}));
    }
};

QTEST_APPLESS_MAIN(TestRaft)

}  // namespace tst_raft

#include "tst_raft.moc"
