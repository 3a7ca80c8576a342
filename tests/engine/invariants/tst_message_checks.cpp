// Tests invariants Z-21 and Z-22 (verification.md 2) on handwritten traces. Each checker must accept correct traces and
// detect violations.
#include <QTest>

#include "engine/invariants/properties.h"
#include "tests/engine/invariants/checked_trace.h"

namespace tst_message_checks {

using namespace qs;
using namespace qs::invariants;
using namespace qs::test;
using trace::MessageKind;
using trace::RejectReason;
using trace::Role;

namespace {

/// Builds a trace of votes, and of messages on one connection between a learner and its leader. Node 3 is the leader.
struct MessageTrace : CheckedTrace {
    std::uint64_t send(int from, int to, MessageKind kind, Zxid zxid = {}) {
        trace::MessageSent sent{};
        sent.to = nodeId(to);
        sent.channel = trace::Channel::Quorum;
        sent.kind = kind;
        sent.connection = 7;
        sent.content = trace::SentPacket{zxid, {}, 0, {}};
        return add(from, sent);
    }
    std::uint64_t receive(int from, int to, MessageKind kind, std::uint64_t sent) {
        return add(to, trace::MessageReceived{sent, nodeId(from), kind, trace::Channel::Quorum}, sent);
    }
    std::uint64_t deliver(int from, int to, MessageKind kind, Zxid zxid = {}) {
        return receive(from, to, kind, send(from, to, kind, zxid));
    }
    std::uint64_t vote(int from, int to, Role state, int voteFor) {
        trace::MessageSent sent{};
        sent.to = nodeId(to);
        sent.channel = trace::Channel::Election;
        sent.kind = MessageKind::Notification;
        sent.content = trace::SentVote{{}, {}, 0, state, nodeId(voteFor)};
        const auto id = add(from, sent);
        return add(to, trace::MessageReceived{id, nodeId(from), MessageKind::Notification, trace::Channel::Election},
                   id);
    }
    void refuse(int n, int from, MessageKind kind, RejectReason reason, std::uint64_t received) {
        add(n, trace::PacketRejected{nodeId(from), kind, reason}, received);
    }
    void follows(int n) { add(n, trace::RoleChanged{Role::Following, trace::Phase::Discovery, nodeId(3), {}, {}}); }
    /// Synchronizes the learner, node 1, up to and including the packet `last`.
    void upTo(MessageKind last) {
        const std::pair<bool, MessageKind> steps[] = {
            {true, MessageKind::FollowerInfo}, {false, MessageKind::LeaderInfo}, {true, MessageKind::AckEpoch},
            {false, MessageKind::Diff},        {false, MessageKind::NewLeader},  {true, MessageKind::Ack},
            {false, MessageKind::UpToDate}};
        for (const auto& [up, kind] : steps) {
            const Zxid zxid = kind == MessageKind::Ack ? Zxid::of(Epoch{1}, 0) : Zxid{};
            deliver(up ? 1 : 3, up ? 3 : 1, kind, zxid);
            if (kind == last) return;
        }
    }
    /// Adds one more event on each node. The checker evaluates a received message only at the node's next event.
    void end() {
        for (const int n : {1, 2, 3})
            add(n, trace::TimerFired{trace::TimerKind::LeaderTick});
    }
    std::size_t legalityViolations() {
        end();
        return violationCount(makeMessageLegalityChecker(Membership::ofSize(3, 1)));
    }
    std::size_t fifoViolations() const { return violationCount(makeFifoChecker()); }
};

}  // namespace

class TestMessageChecks : public QObject {
    Q_OBJECT
private slots:
    // --- Z-21: message legality ------------------------------------------------------------------------------------

    void acceptsCompleteSync() {
        MessageTrace trace;
        trace.upTo(MessageKind::UpToDate);
        trace.deliver(1, 3, MessageKind::Ack, Zxid::of(Epoch{1}, 0));
        trace.deliver(3, 1, MessageKind::Proposal, Zxid::of(Epoch{1}, 1));
        trace.deliver(1, 3, MessageKind::Ack, Zxid::of(Epoch{1}, 1));
        trace.deliver(3, 1, MessageKind::Ping);
        QCOMPARE(trace.legalityViolations(), 0U);
        QVERIFY(trace.exercisedCount(makeMessageLegalityChecker(Membership::ofSize(3, 1))) >= 11);
    }
    void flagsSenderOfOutOfOrderPacket_data() {
        QTest::addColumn<MessageKind>("last");
        QTest::addColumn<bool>("up");
        QTest::addColumn<MessageKind>("kind");
        QTest::newRow("DIFF before a promise") << MessageKind::LeaderInfo << false << MessageKind::Diff;
        QTest::newRow("COMMIT before a sync") << MessageKind::AckEpoch << false << MessageKind::Commit;
        QTest::newRow("UPTODATE before the ack") << MessageKind::NewLeader << false << MessageKind::UpToDate;
        QTest::newRow("PING before UPTODATE") << MessageKind::Ack << false << MessageKind::Ping;
        QTest::newRow("a second LEADERINFO") << MessageKind::LeaderInfo << false << MessageKind::LeaderInfo;
        QTest::newRow("a second FOLLOWERINFO") << MessageKind::LeaderInfo << true << MessageKind::FollowerInfo;
        QTest::newRow("ACKEPOCH before LEADERINFO") << MessageKind::FollowerInfo << true << MessageKind::AckEpoch;
        QTest::newRow("REQUEST before UPTODATE") << MessageKind::Ack << true << MessageKind::Request;
        QTest::newRow("PROPOSAL from a learner") << MessageKind::UpToDate << true << MessageKind::Proposal;
        QTest::newRow("REQUEST from a leader") << MessageKind::UpToDate << false << MessageKind::Request;
    }
    void flagsSenderOfOutOfOrderPacket() {
        QFETCH(MessageKind, last);
        QFETCH(bool, up);
        QFETCH(MessageKind, kind);
        for (const bool isRefused : {false, true}) {
            MessageTrace trace;
            trace.upTo(last);
            const auto received = trace.deliver(up ? 1 : 3, up ? 3 : 1, kind);
            if (isRefused) trace.refuse(up ? 3 : 1, up ? 1 : 3, kind, RejectReason::OutOfOrder, received);
            QCOMPARE(trace.legalityViolations(), 1U);
        }
    }
    void flagsProposalAckBeforeNewLeaderAck() {
        MessageTrace trace;
        trace.upTo(MessageKind::NewLeader);
        trace.deliver(1, 3, MessageKind::Ack, Zxid::of(Epoch{1}, 1));
        QCOMPARE(trace.legalityViolations(), 1U);
    }
    void flagsRejectionOfLegalPacket() {
        MessageTrace trace;
        trace.upTo(MessageKind::Ack);
        const auto received = trace.deliver(3, 1, MessageKind::Commit, Zxid::of(Epoch{1}, 1));
        trace.refuse(1, 3, MessageKind::Commit, RejectReason::Inconsistent, received);
        QCOMPARE(trace.legalityViolations(), 1U);
    }
    void allowsRejectionOfLowEpoch() {
        MessageTrace trace;
        trace.upTo(MessageKind::FollowerInfo);
        trace.refuse(1, 3, MessageKind::LeaderInfo, RejectReason::LowEpoch,
                     trace.deliver(3, 1, MessageKind::LeaderInfo));
        QCOMPARE(trace.legalityViolations(), 0U);
    }
    void lookingNodeMustReceiveReply() {
        MessageTrace silent;
        silent.follows(1);
        silent.vote(2, 1, Role::Looking, 2);
        QCOMPARE(silent.legalityViolations(), 1U);

        MessageTrace answered;
        answered.follows(1);
        const auto received = answered.vote(2, 1, Role::Looking, 2);
        trace::MessageSent sent{};
        sent.to = nodeId(2);
        sent.channel = trace::Channel::Election;
        sent.kind = MessageKind::Notification;
        answered.add(1, sent, received);
        QCOMPARE(answered.legalityViolations(), 0U);
    }
    void irrelevantVotesMustBeRejected() {
        MessageTrace trace;
        trace.vote(4, 1, Role::Looking, 0);  // node 4 is an observer
        QCOMPARE(trace.legalityViolations(), 1U);
        MessageTrace settled;
        settled.follows(1);
        settled.vote(2, 1, Role::Following, 3);
        QCOMPARE(settled.legalityViolations(), 1U);
    }
    void stopsCheckingConnectionAfterMessageLoss() {
        MessageTrace trace;
        trace.upTo(MessageKind::FollowerInfo);
        trace.add(
            3, trace::MessageDropped{trace.send(3, 1, MessageKind::LeaderInfo), trace::DropReason::DroppedByCommand});
        trace.deliver(3, 1, MessageKind::Diff);
        QCOMPARE(trace.legalityViolations(), 0U);
    }

    // --- Z-22: first in, first out ---------------------------------------------------------------------------------

    void acceptsInOrderDelivery() {
        MessageTrace trace;
        const auto a = trace.send(3, 1, MessageKind::Proposal);
        const auto b = trace.send(3, 1, MessageKind::Commit);
        trace.receive(3, 1, MessageKind::Proposal, a);
        trace.receive(3, 1, MessageKind::Commit, b);
        QCOMPARE(trace.fifoViolations(), 0U);
        QCOMPARE(trace.exercisedCount(makeFifoChecker()), 2U);
    }
    void flagsReordering() {
        MessageTrace trace;
        const auto a = trace.send(3, 1, MessageKind::Proposal);
        const auto b = trace.send(3, 1, MessageKind::Commit);
        trace.receive(3, 1, MessageKind::Commit, b);
        trace.receive(3, 1, MessageKind::Proposal, a);
        QCOMPARE(trace.fifoViolations(), 1U);
    }
    void flagsDuplicateDelivery() {
        MessageTrace trace;
        const auto a = trace.send(3, 1, MessageKind::Proposal);
        trace.receive(3, 1, MessageKind::Proposal, a);
        trace.receive(3, 1, MessageKind::Proposal, a);
        QCOMPARE(trace.fifoViolations(), 1U);
    }
    /// The trace names a sender that did not send the message. This happens only in a corrupt trace file.
    void flagsWrongSender() {
        MessageTrace trace;
        const auto a = trace.send(3, 1, MessageKind::Proposal);
        trace.receive(2, 1, MessageKind::Proposal, a);
        QCOMPARE(trace.fifoViolations(), 1U);
    }
    void flagsDeliveryAfterClose() {
        MessageTrace trace;
        const auto a = trace.send(3, 1, MessageKind::Proposal);
        trace.add(1, trace::ConnectionClosed{nodeId(3), trace::Channel::Quorum, 7});
        trace.receive(3, 1, MessageKind::Proposal, a);
        QCOMPARE(trace.fifoViolations(), 1U);
    }
    void allowsDeliveryAfterSenderCloses() {
        MessageTrace trace;
        const auto a = trace.send(3, 1, MessageKind::Proposal);
        const auto b = trace.send(3, 1, MessageKind::Commit);
        trace.add(3, trace::ConnectionClosed{nodeId(1), trace::Channel::Quorum, 7});
        trace.receive(3, 1, MessageKind::Proposal, a);
        trace.add(1, trace::ConnectionClosed{nodeId(3), trace::Channel::Quorum, 7});
        trace.add(1, trace::MessageDropped{b, trace::DropReason::ConnectionBroken});
        QCOMPARE(trace.fifoViolations(), 0U);
    }
    void lossOnLiveConnectionIsOutOfModel() {
        MessageTrace trace;
        const auto a = trace.send(3, 1, MessageKind::Proposal);
        const auto b = trace.send(3, 1, MessageKind::Commit);
        trace.add(3, trace::MessageDropped{a, trace::DropReason::DroppedByCommand});
        trace.receive(3, 1, MessageKind::Commit, b);
        CheckerSuite suite(trace::EnsembleSettings{Membership::ofSize(3, 0)});
        const trace::Batch batch = trace.feed(suite);
        const auto found = std::ranges::find(batch.violations, "Z-22", &trace::Violation::checkerId);
        QVERIFY(found != batch.violations.end());
        const auto text = QString::fromStdString(found->text.english);
        QVERIFY2(text.endsWith(")"), qPrintable(text));
        QVERIFY2(text.contains("(outside the fault model: "), qPrintable(text));
        QVERIFY2(text.count("outside the fault model") == 1, qPrintable(text));
    }
};

QTEST_APPLESS_MAIN(TestMessageChecks)

}  // namespace tst_message_checks

#include "tst_message_checks.moc"
