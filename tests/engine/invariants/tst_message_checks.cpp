// Tests invariants Z-21 and Z-22 (verification.md 2) on handwritten traces. Each checker must accept correct traces and
// detect violations.
#include <QTest>

#include "engine/invariants/properties.h"
#include "history.h"

namespace tst_message_checks {

using namespace qs;
using namespace qs::invariants;
using trace::MessageKind;
using trace::RejectReason;
using trace::Role;

namespace {

/// Builds a trace of votes, and of messages on one connection between a learner and its leader. Node 3 is the leader.
struct TraceBuilder {
    History h;

    std::uint64_t send(int from, int to, MessageKind kind, Zxid zxid = {}) {
        trace::MessageSent sent{};
        sent.to = node(to);
        sent.channel = trace::Channel::Quorum;
        sent.kind = kind;
        sent.connection = 7;
        sent.content = trace::SentPacket{zxid, {}, 0, {}};
        return h.add(from, sent);
    }
    std::uint64_t receive(int from, int to, MessageKind kind, std::uint64_t sent) {
        return h.add(to, trace::MessageReceived{sent, node(from), kind, trace::Channel::Quorum}, sent);
    }
    std::uint64_t deliver(int from, int to, MessageKind kind, Zxid zxid = {}) {
        return receive(from, to, kind, send(from, to, kind, zxid));
    }
    std::uint64_t vote(int from, int to, Role state, int voteFor) {
        trace::MessageSent sent{};
        sent.to = node(to);
        sent.channel = trace::Channel::Election;
        sent.kind = MessageKind::Notification;
        sent.content = trace::SentVote{{}, {}, 0, state, voteFor == 0 ? NodeId{} : node(voteFor)};
        const auto id = h.add(from, sent);
        return h.add(to, trace::MessageReceived{id, node(from), MessageKind::Notification, trace::Channel::Election},
                     id);
    }
    void refuse(int n, int from, MessageKind kind, RejectReason reason, std::uint64_t received) {
        h.add(n, trace::PacketRejected{node(from), kind, reason}, received);
    }
    void follows(int n) { h.add(n, trace::RoleChanged{Role::Following, trace::Phase::Discovery, node(3), {}, {}}); }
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
            h.add(n, trace::TimerFired{trace::TimerKind::LeaderTick});
    }
    std::size_t legalityViolations() {
        end();
        return h.evaluate(makeMessageLegalityChecker(Membership::ofSize(3, 1))).violations.size();
    }
    std::size_t fifoViolations() const { return h.evaluate(makeFifoChecker()).violations.size(); }
};

}  // namespace

class TestMessageChecks : public QObject {
    Q_OBJECT
private slots:
    // --- Z-21: message legality ------------------------------------------------------------------------------------

    void acceptsCompleteSync() {
        TraceBuilder t;
        t.upTo(MessageKind::UpToDate);
        t.deliver(1, 3, MessageKind::Ack, Zxid::of(Epoch{1}, 0));
        t.deliver(3, 1, MessageKind::Proposal, Zxid::of(Epoch{1}, 1));
        t.deliver(1, 3, MessageKind::Ack, Zxid::of(Epoch{1}, 1));
        t.deliver(3, 1, MessageKind::Ping);
        QCOMPARE(t.legalityViolations(), std::size_t{0});
        QVERIFY(t.h.evaluate(makeMessageLegalityChecker(Membership::ofSize(3, 1))).checkerStatuses[0].exercisedCount >=
                11);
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
            TraceBuilder t;
            t.upTo(last);
            const auto received = t.deliver(up ? 1 : 3, up ? 3 : 1, kind);
            if (isRefused) t.refuse(up ? 3 : 1, up ? 1 : 3, kind, RejectReason::OutOfOrder, received);
            QCOMPARE(t.legalityViolations(), std::size_t{1});
        }
    }
    void flagsProposalAckBeforeNewLeaderAck() {
        TraceBuilder t;
        t.upTo(MessageKind::NewLeader);
        t.deliver(1, 3, MessageKind::Ack, Zxid::of(Epoch{1}, 1));
        QCOMPARE(t.legalityViolations(), std::size_t{1});
    }
    void flagsRejectionOfLegalPacket() {
        TraceBuilder t;
        t.upTo(MessageKind::Ack);
        const auto received = t.deliver(3, 1, MessageKind::Commit, Zxid::of(Epoch{1}, 1));
        t.refuse(1, 3, MessageKind::Commit, RejectReason::Inconsistent, received);
        QCOMPARE(t.legalityViolations(), std::size_t{1});
    }
    void allowsRejectionOfLowEpoch() {
        TraceBuilder t;
        t.upTo(MessageKind::FollowerInfo);
        t.refuse(1, 3, MessageKind::LeaderInfo, RejectReason::LowEpoch, t.deliver(3, 1, MessageKind::LeaderInfo));
        QCOMPARE(t.legalityViolations(), std::size_t{0});
    }
    void lookingNodeMustReceiveReply() {
        TraceBuilder silent;
        silent.follows(1);
        silent.vote(2, 1, Role::Looking, 2);
        QCOMPARE(silent.legalityViolations(), std::size_t{1});
        TraceBuilder answered;
        answered.follows(1);
        const auto received = answered.vote(2, 1, Role::Looking, 2);
        trace::MessageSent sent{};
        sent.to = node(2);
        sent.channel = trace::Channel::Election;
        sent.kind = MessageKind::Notification;
        answered.h.add(1, sent, received);
        QCOMPARE(answered.legalityViolations(), std::size_t{0});
    }
    void irrelevantVotesMustBeRejected() {
        TraceBuilder t;
        t.vote(4, 1, Role::Looking, 0);  // node 4 is an observer
        QCOMPARE(t.legalityViolations(), std::size_t{1});
        TraceBuilder settled;
        settled.follows(1);
        settled.vote(2, 1, Role::Following, 3);
        QCOMPARE(settled.legalityViolations(), std::size_t{1});
    }
    void stopsCheckingConnectionAfterMessageLoss() {
        TraceBuilder t;
        t.upTo(MessageKind::FollowerInfo);
        t.h.add(3, trace::MessageDropped{t.send(3, 1, MessageKind::LeaderInfo), trace::DropReason::DroppedByCommand});
        t.deliver(3, 1, MessageKind::Diff);
        QCOMPARE(t.legalityViolations(), std::size_t{0});
    }

    // --- Z-22: first in, first out ---------------------------------------------------------------------------------

    void acceptsInOrderDelivery() {
        TraceBuilder t;
        const auto a = t.send(3, 1, MessageKind::Proposal);
        const auto b = t.send(3, 1, MessageKind::Commit);
        t.receive(3, 1, MessageKind::Proposal, a);
        t.receive(3, 1, MessageKind::Commit, b);
        QCOMPARE(t.fifoViolations(), std::size_t{0});
        QCOMPARE(t.h.evaluate(makeFifoChecker()).checkerStatuses[0].exercisedCount, 2U);
    }
    void flagsReordering() {
        TraceBuilder t;
        const auto a = t.send(3, 1, MessageKind::Proposal);
        const auto b = t.send(3, 1, MessageKind::Commit);
        t.receive(3, 1, MessageKind::Commit, b);
        t.receive(3, 1, MessageKind::Proposal, a);
        QCOMPARE(t.fifoViolations(), std::size_t{1});
    }
    void flagsDuplicateDelivery() {
        TraceBuilder t;
        const auto a = t.send(3, 1, MessageKind::Proposal);
        t.receive(3, 1, MessageKind::Proposal, a);
        t.receive(3, 1, MessageKind::Proposal, a);
        QCOMPARE(t.fifoViolations(), std::size_t{1});
    }
    /// The trace names a sender that did not send the message. This happens only in a corrupt trace file.
    void flagsWrongSender() {
        TraceBuilder t;
        const auto a = t.send(3, 1, MessageKind::Proposal);
        t.receive(2, 1, MessageKind::Proposal, a);
        QCOMPARE(t.fifoViolations(), std::size_t{1});
    }
    void flagsDeliveryAfterClose() {
        TraceBuilder t;
        const auto a = t.send(3, 1, MessageKind::Proposal);
        t.h.add(1, trace::ConnectionClosed{node(3), trace::Channel::Quorum, 7});
        t.receive(3, 1, MessageKind::Proposal, a);
        QCOMPARE(t.fifoViolations(), std::size_t{1});
    }
    void allowsDeliveryAfterSenderCloses() {
        TraceBuilder t;
        const auto a = t.send(3, 1, MessageKind::Proposal);
        const auto b = t.send(3, 1, MessageKind::Commit);
        t.h.add(3, trace::ConnectionClosed{node(1), trace::Channel::Quorum, 7});
        t.receive(3, 1, MessageKind::Proposal, a);
        t.h.add(1, trace::ConnectionClosed{node(3), trace::Channel::Quorum, 7});
        t.h.add(1, trace::MessageDropped{b, trace::DropReason::ConnectionBroken});
        QCOMPARE(t.fifoViolations(), std::size_t{0});
    }
    void lossOnLiveConnectionIsOutOfModel() {
        TraceBuilder t;
        const auto a = t.send(3, 1, MessageKind::Proposal);
        const auto b = t.send(3, 1, MessageKind::Commit);
        t.h.add(3, trace::MessageDropped{a, trace::DropReason::DroppedByCommand});
        t.receive(3, 1, MessageKind::Commit, b);
        trace::Batch batch;
        batch.records = t.h.records();
        CheckerSuite(trace::EnsembleSettings{Membership::ofSize(3, 0)}).observe(batch, t.h.tables());
        const auto found = std::ranges::find(batch.violations, "Z-22", &trace::Violation::checkerId);
        QVERIFY(found != batch.violations.end());
        const auto text = QString::fromStdString(found->text.english);
        QVERIFY2(text.endsWith(")") && text.contains("(outside the fault model: ") &&
                     text.count("outside the fault model") == 1,
                 qPrintable(text));
    }
};

QTEST_APPLESS_MAIN(TestMessageChecks)

}  // namespace tst_message_checks

#include "tst_message_checks.moc"
