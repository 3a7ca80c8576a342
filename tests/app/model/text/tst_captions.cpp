// Tests captions with hand-written records: what each kind must and must not say, and how events of the same kind are
// merged into one caption.
#include <QTest>

#include "app/model/index/caption_causes.h"
#include "app/model/index/trace_index.h"
#include "app/model/text/caption_text.h"
#include "engine/base/phrases.h"
#include "tests/support/batches.h"

namespace tst_captions {

using namespace qs;
using namespace qs::model;
using namespace Qt::StringLiterals;

namespace {

constexpr VirtualTime ms(std::int64_t t) {
    return VirtualTime::ofMs(t);
}
NodeId n(int id) {
    return NodeId{static_cast<std::uint8_t>(id)};
}
NodeSet set(std::initializer_list<int> ids) {
    NodeSet out;
    for (const int id : ids)
        out.insert(n(id));
    return out;
}
const auto Z1 = Zxid::of(Epoch{1}, 1);

/// A run with three voters. If `settled` is true, node 3 leads epoch 1, the others follow it, and all are serving.
struct Fixture {
    TraceIndex index{trace::EnsembleSettings{Membership::ofSize(3, 0)}};
    analysis::RequestTracker requests;
    test::Batches b;
    VirtualTime at = ms(10'000);

    explicit Fixture(bool settled = true) {
        for (int id = 1; id <= 3; ++id)
            b.add({}, id, trace::NodeStarted{1});
        if (!settled) return;
        for (const int id : {3, 1, 2}) {
            const auto role = id == 3 ? trace::Role::Leading : trace::Role::Following;
            b.add({}, id, trace::RoleChanged{role, trace::Phase::Broadcast, n(3), Epoch{1}, {}});
            b.add({}, id, trace::ServingStarted{Epoch{1}, {}, {}});
        }
    }
    std::uint64_t add(int node, const trace::Event& event, std::uint64_t cause = 0) {
        return b.add(at, node, event, cause);
    }
    /// Adds a record for `cause`, followed by the transition to LOOKING that it triggers.
    void startLooking(int node, const trace::Event& cause) {
        add(node, trace::RoleChanged{trace::Role::Looking, trace::Phase::Election, {}, Epoch{1}, {}}, add(node, cause));
    }
    /// Adds a text to the tables and returns its reference.
    trace::TextRef addText(const std::string& text) {
        trace::Batch batch = b.take();
        batch.texts.push_back(text);
        index.append(batch);
        return {static_cast<std::uint32_t>(index.tables().textCount() - 1)};
    }
    trace::TxnRef txn(const tree::TxnBody& body, Zxid zxid) {
        trace::Batch batch = b.take();
        tree::Txn made;
        made.zxid = zxid;
        made.session = SessionId{0x77};
        made.body = body;
        batch.txns.push_back({std::make_shared<const tree::Txn>(made), {}});
        index.append(batch);
        return {static_cast<std::uint32_t>(index.tables().txnCount() - 1)};
    }
    const std::deque<Caption>& captions() {
        index.append(b.take());
        return index.captions().captions();
    }
    CaptionText last() { return captionText(captions().back(), index, requests); }
    QString all() {
        const CaptionText text = last();
        return text.title + u" | "_s + text.summary + u" | "_s + text.explanation;
    }
    template <class Kind>
    bool lastIs() {
        return captions().back().is<Kind>();
    }
    /// Returns the details of the last caption, which must be of this kind.
    template <class Kind>
    Kind details() {
        return std::get<Kind>(captions().back().details);
    }
};

trace::FaultChanged cut(int from, int to) {
    return {FaultKind::Cut, true, n(from), n(to)};
}
trace::FaultChanged heal(int from, int to) {
    return {FaultKind::Cut, false, n(from), n(to)};
}

}  // namespace

class TstCaptions : public QObject {
    Q_OBJECT

private slots:
    void electionReasonIsGivenOnlyIfKnown() {
        Fixture f;
        f.startLooking(1, trace::TimerFired{trace::TimerKind::LeaderTimeout});
        QVERIFY(f.lastIs<caption::ElectionStarted>());
        QCOMPARE(f.last().summary, u"It received nothing from node 3 for 2 s."_s);
        // The cause is a message, which does not reveal a reason. The caption must not invent one.
        f.startLooking(2, trace::MessageReceived{1, n(3), trace::MessageKind::Commit, trace::Channel::Quorum});
        QCOMPARE(f.last().summary, u"It no longer follows node 3."_s);
    }

    void raftRejectionGivesWayToRepair() {
        trace::EnsembleSettings settings{Membership::ofSize(3, 0)};
        settings.protocol = Protocol::Raft;
        TraceIndex index(settings);
        test::Batches b;
        trace::Batch texts = b.take();
        texts.texts.push_back(makeText<Phrase::EntryIsMissing>(3, 1));
        index.append(texts);
        const auto last = [&] {
            index.append(b.take());
            return captionText(index.captions().captions().back(), index, {});
        };
        b.add({}, 1, trace::NodeStarted{1});
        b.add({}, 1, trace::RoleChanged{trace::Role::Following, trace::Phase::Replication, n(3), Epoch{1}, {}});
        b.add({}, 1, trace::EntriesAppended{1, 1, 3, 0});
        b.add({}, 1, trace::RoleChanged{trace::Role::Leading, trace::Phase::Elected, n(1), Epoch{2}, {}});
        trace::MessageSent rejection = b.message(1, trace::MessageKind::Rejected, {}, {});
        rejection.content = trace::SentSlot{{}, 0, 0, trace::TextRef{1}};
        b.add({}, 2, rejection);
        b.add({}, 1, trace::FollowerProgressed{n(2), 3, 2});
        QCOMPARE(last().title, u"Node 2 rejected a message from node 1"_s);
        b.add({}, 1, trace::FollowerProgressed{n(2), 4, 3});
        QCOMPARE(last().title, u"Node 2 now has entry 3"_s);
        QVERIFY(last().summary.contains(u"earlier term"_s));
    }

    void classifiesElectionCause_data() {
        QTest::addColumn<int>("node");
        QTest::addColumn<trace::Event>("cause");
        QTest::addColumn<StepDownReason>("why");
        const auto fired = [](trace::TimerKind timer) { return trace::Event{trace::TimerFired{timer}}; };
        const trace::Event received =
            trace::MessageReceived{1, n(3), trace::MessageKind::Trunc, trace::Channel::Quorum};
        QTest::newRow("follower: silence")
            << 1 << fired(trace::TimerKind::LeaderTimeout) << StepDownReason::LeaderTimeout;
        QTest::newRow("follower: initLimit") << 1 << fired(trace::TimerKind::Init) << StepDownReason::SyncTimeout;
        QTest::newRow("follower: a packet") << 1 << received << StepDownReason::Unknown;
        QTest::newRow("leader: initLimit") << 3 << fired(trace::TimerKind::Init) << StepDownReason::NoFollowers;
        QTest::newRow("leader: syncLimit") << 3 << fired(trace::TimerKind::LeaderTick) << StepDownReason::QuorumLost;
        QTest::newRow("leader: a packet") << 3 << received << StepDownReason::Unknown;
    }
    void classifiesElectionCause() {
        QFETCH(int, node);
        QFETCH(trace::Event, cause);
        QFETCH(StepDownReason, why);
        Fixture f;
        f.startLooking(node, cause);
        QCOMPARE(f.details<caption::ElectionStarted>().reason, why);
    }

    void precedingConnectionCloseIsTheCause() {
        const trace::Event looking = trace::RoleChanged{trace::Role::Looking, trace::Phase::Election, {}, Epoch{1}, {}};
        const auto ended = [&](int peer, const trace::Event* command) {
            Fixture f;
            const std::uint64_t cause = command ? f.add(0, *command) : 0;
            f.add(1, trace::ConnectionClosed{n(peer), trace::Channel::Quorum, 7}, cause);
            f.add(1, trace::ServingStopped{}, cause);
            f.add(1, looking, cause);
            return f.details<caption::ElectionStarted>().reason;
        };
        const trace::Event reset = trace::CommandIssued{};
        QCOMPARE(ended(3, nullptr), StepDownReason::ConnectionLost);
        QCOMPARE(ended(3, &reset), StepDownReason::ConnectionLost);
        QCOMPARE(ended(2, &reset), StepDownReason::Unknown);
    }

    void connectionResetIsTheCauseInMultiPaxos() {
        Fixture f;
        f.add(1, trace::RoleChanged{trace::Role::Following, trace::Phase::Accept, n(3), Epoch{1}, {}});
        f.add(1, trace::ServingStarted{});
        const std::uint64_t reset = f.add(0, trace::CommandIssued{});
        f.add(1, trace::RoleChanged{trace::Role::Looking, trace::Phase::PreVote, {}, {}, {}}, reset);
        QCOMPARE(f.details<caption::ElectionStarted>().reason, StepDownReason::ConnectionLost);
    }

    void reportsUnreachableElectedLeader() {
        Fixture f(false);
        f.add(1, trace::RoleChanged{trace::Role::Following, trace::Phase::Discovery, n(3), {}, {}});
        f.add(1, trace::RoleChanged{trace::Role::Looking, trace::Phase::Election, {}, {}, {}});
        QCOMPARE(f.details<caption::ElectionStarted>().reason, StepDownReason::ConnectionRefused);
        QVERIFY(f.last().summary.contains(u"is not accepting connections"_s));
    }

    void reportsZxidRollover() {
        Fixture f;
        const auto last = Zxid::of(Epoch{1}, std::numeric_limits<std::uint32_t>::max() - 1);
        const auto txn = f.txn(tree::CreateTxn{"/a", {}, tree::openAcl()}, last);
        f.add(3, trace::TxnLogged{txn, last});
        f.startLooking(3, trace::MessageReceived{1, n(1), trace::MessageKind::Request, trace::Channel::Quorum});
        QCOMPARE(f.details<caption::ElectionStarted>().reason, StepDownReason::ZxidRollover);
        QVERIFY(f.last().summary.contains(u"ran out of zxids"_s));
    }

    void mergesNodesLookingForSameReason() {
        Fixture f;
        for (const int id : {1, 2})
            f.startLooking(id, trace::TimerFired{trace::TimerKind::LeaderTimeout});
        QCOMPARE(f.last().title, u"Nodes 1 and 2 are looking for a leader"_s);
        QCOMPARE(f.captions().back().recordCount, 2);
    }

    void stepDownLeavesProposalsInDoubt() {
        Fixture f;
        const auto txn = f.txn(tree::CreateTxn{"/a", {}, tree::openAcl()}, Z1);
        f.add(3, trace::Proposed{txn, Z1});
        f.startLooking(3, trace::TimerFired{trace::TimerKind::LeaderTick});
        QCOMPARE(f.last().title, u"Node 3 stepped down"_s);
        QVERIFY(f.last().explanation.contains(u"may be committed later or discarded"_s));
    }

    void newEpochCommitsItsHistoryAndDiscardsTheRest() {
        Fixture f;
        const auto zxid = [](std::uint32_t counter) { return Zxid::of(Epoch{1}, counter); };
        std::vector<trace::TxnRef> txns;
        for (std::uint32_t i = 1; i <= 4; ++i) {
            txns.push_back(f.b.create(zxid(i), "/n" + std::to_string(i)));
            f.add(3, trace::Proposed{txns.back(), zxid(i)});
        }
        f.add(3, trace::Committed{txns[0], zxid(1), set({1, 3}).bits()});
        f.at = ms(12'000);
        // Nodes 1 and 2 have the first two of the four transactions; only the old leader has the others.
        f.add(2, trace::EpochEstablished{Epoch{2}, txns[1], set({1, 2}).bits()});
        const auto outcome = [&] {
            const auto [kept, dropped] = f.details<caption::EpochEstablished>().earlierProposals;
            return std::pair(kept, dropped);
        };
        QCOMPARE(outcome(), std::pair(1, 2));
        QVERIFY(f.last().explanation.contains(u"This commits 1 pending write(s)"_s));
        QVERIFY(f.last().explanation.contains(u"2 pending write(s) not in the leader's log"_s));
        // The caption of the next epoch does not count these proposals again.
        f.at = ms(14'000);
        f.add(2, trace::EpochEstablished{Epoch{3}, txns[1], set({1, 2}).bits()});
        QCOMPARE(outcome(), std::pair(0, 0));
    }

    void disconnectLeavesPendingWritesUnknown() {
        Fixture f;
        f.add(1, trace::ClientCall{ConnectionId{1}, {}, 1, 1, {}});
        f.add(1, trace::ClientCall{ConnectionId{1}, {}, 2, 4, {}});  // opcode 4 is a read
        f.add(1, trace::ClientCall{ConnectionId{2}, {}, 1, 5, {}});
        f.add(1, trace::ClientReturn{ConnectionId{2}, {}, 1, 5, {}, {}, 0});
        const auto before = f.captions().size();
        f.add(1, trace::ClientDisconnected{ConnectionId{2}, {}, {}});
        QCOMPARE(f.captions().size(), before);
        f.add(1, trace::ClientDisconnected{ConnectionId{1}, {}, {}});
        QCOMPARE(f.details<caption::ResponsesLost>().pendingWriteCount, 1);
        QVERIFY(f.last().explanation.contains(u"Read the znode to check the outcome"_s));
        QVERIFY(!f.last().summary.contains(u"failed"_s));
    }

    void crashLeavesPendingWritesUnknown() {
        Fixture f;
        f.add(1, trace::ClientCall{ConnectionId{1}, {}, 1, 1, {}});
        f.add(1, trace::NodeKilled{1});
        QCOMPARE(f.details<caption::Killed>().pendingWriteCount, 1);
        QVERIFY(f.last().summary.contains(u"the outcome is unknown"_s));
    }

    void droppedProposalIsOutsideFaultModelButVoteIsNot() {
        Fixture f;
        const auto drop = [&](trace::MessageKind kind, trace::DropReason reason) {
            f.at = f.at + ms(1000);
            f.add(0, trace::MessageDropped{f.add(3, f.b.message(1, kind, Z1, f.at)), reason});
        };
        drop(trace::MessageKind::Proposal, trace::DropReason::DroppedByCommand);
        QVERIFY(!f.details<caption::MessageFault>().isDuplicate);
        QVERIFY(f.last().summary.startsWith(u"PROPOSAL was dropped on 3→1"_s));
        QVERIFY(f.last().explanation.contains(u"outside the fault model"_s));
        drop(trace::MessageKind::Notification, trace::DropReason::DroppedByCommand);
        QVERIFY(!f.last().explanation.contains(u"outside the fault model"_s));
        const auto before = f.captions().size();
        drop(trace::MessageKind::Proposal, trace::DropReason::ConnectionBroken);
        QCOMPARE(f.captions().size(), before);
        const auto sent = f.add(3, f.b.message(1, trace::MessageKind::Commit, Z1, f.at));
        f.add(3, trace::MessageDuplicated{sent, sent});
        QVERIFY(f.details<caption::MessageFault>().isDuplicate);
    }

    void reportsChangedVoteButNotInitialVote() {
        Fixture f(false);
        for (const int id : {1, 2})
            f.add(id, trace::VoteChanged{n(id), Z1, Epoch{1}, 1});
        QVERIFY(f.captions().empty());
        for (const int id : {1, 2}) {
            f.add(id, trace::RoleChanged{trace::Role::Looking, trace::Phase::Election, {}, {}, {}});
            f.add(id, trace::VoteChanged{n(3), Z1, Epoch{1}, 1});
        }
        QVERIFY(f.lastIs<caption::VotesChanged>());
        QCOMPARE(f.last().title, u"Nodes 1 and 2 now vote for node 3"_s);
    }

    void flagsEpochWithoutQuorum() {
        Fixture f;
        f.add(3, trace::EpochEstablished{Epoch{2}, {}, set({1, 3}).bits()});
        QCOMPARE(f.last().title, u"Node 3 leads epoch 2"_s);
        f.add(3, trace::EpochEstablished{Epoch{3}, {}, set({3}).bits()});
        QVERIFY(f.last().title.contains(u"without a quorum"_s));
    }

    void joiningObserverIsNotMergedWithFollowers() {
        Fixture f;
        f.at = ms(20'000);
        f.add(1, trace::ServingStarted{Epoch{1}, {}, {}});
        f.add(2, trace::RoleChanged{trace::Role::Observing, trace::Phase::Broadcast, n(3), Epoch{1}, {}});
        f.add(2, trace::ServingStarted{Epoch{1}, {}, {}});
        QCOMPARE(f.last().title, u"Node 2 observes node 3"_s);
    }

    void describesEachSyncMode_data() {
        QTest::addColumn<int>("mode");
        QTest::addColumn<int>("replayed");
        QTest::addColumn<QString>("expected");
        QTest::newRow("nothing missing") << int(trace::SyncMode::Diff) << 0
                                         << u"the leader, node 3, sends an empty DIFF"_s;
        QTest::newRow("missing") << int(trace::SyncMode::Diff) << 4 << u"4 write"_s;
        QTest::newRow("trunc") << int(trace::SyncMode::Trunc) << 0 << u"truncates its log to 1:1"_s;
        QTest::newRow("snap") << int(trace::SyncMode::Snap) << 0 << u"full state"_s;
    }
    void describesEachSyncMode() {
        QFETCH(int, mode);
        QFETCH(int, replayed);
        QFETCH(QString, expected);
        Fixture f;
        f.add(3, trace::SyncChosen{n(1), trace::SyncMode(mode), Z1, static_cast<std::uint32_t>(replayed)});
        QVERIFY2(f.all().contains(expected), qPrintable(f.all()));
    }

    void reportsOnlyFirstProposalOfBurst() {
        Fixture f;
        for (std::uint32_t i = 1; i <= 50; ++i) {
            const Zxid zxid = Zxid::of(Epoch{1}, i);
            const auto txn = f.txn(tree::CreateTxn{"/n" + std::to_string(i), {}, tree::openAcl()}, zxid);
            f.at = ms(10'000 + 20 * i);
            f.add(3, trace::Proposed{txn, zxid});
            f.add(3, trace::Committed{txn, zxid, set({1, 3}).bits()});
        }
        QCOMPARE(std::ranges::count_if(f.captions(), &Caption::is<caption::Proposed>), 1);
        QCOMPARE(std::ranges::count_if(f.captions(), &Caption::is<caption::Committed>), 1);
        QVERIFY(f.last().title.startsWith(u"50 "_s));
        // The caption covers 50 commits and is attached to the record of the last one.
        QCOMPARE(f.captions().back().record.at.us, f.at.us);
        QVERIFY(f.index.captions().captionAt(f.captions().back().record.seq - 1)->is<caption::Proposed>());
    }

    void splitsLongBurstIntoSeveralCaptions() {
        Fixture f;
        for (std::uint32_t i = 1; i <= 200; ++i) {
            const Zxid zxid = Zxid::of(Epoch{1}, i);
            const auto txn = f.txn(tree::CreateTxn{"/n" + std::to_string(i), {}, tree::openAcl()}, zxid);
            f.at = ms(10'000 + 100 * i);
            f.add(3, trace::Committed{txn, zxid, set({1, 3}).bits()});
        }
        QCOMPARE(std::ranges::count_if(f.captions(), &Caption::is<caption::Committed>), 4);
    }

    void commitRequiresQuorumOfAcks() {
        Fixture f;
        const auto txn = f.txn(tree::CreateTxn{"/a", {}, tree::openAcl()}, Z1);
        f.add(3, trace::Proposed{txn, Z1});
        QCOMPARE(f.last().explanation, u"The leader commits the write once 2 of 3 nodes have acknowledged it."_s);
        f.at = ms(10'010);
        for (const int node : {1, 3}) {
            f.add(node, trace::Persisted{trace::PersistedKind::Txn, {}, txn, Z1});
            f.add(3, trace::ProposalAcked{n(node), Z1});
        }
        f.add(3, trace::Committed{txn, Z1, set({1, 3}).bits()});
        QCOMPARE(f.last().title, u"Committed"_s);
        QCOMPARE(f.last().summary, u"/a exists with no data: 2 of 3 nodes acknowledged it (1 and 3)."_s);
        QVERIFY(f.last().explanation.contains(u"unless these disks lose data"_s));
        f.at = ms(10'020);
        f.add(3, trace::Committed{txn, Z1, set({3}).bits()});
        QCOMPARE(f.last().title, u"Committed without a quorum"_s);
    }

    /// A node that receives the write later, by any means, is listed as soon as the leader knows about it.
    void commitListsAllNodesThatHaveWrite_data() {
        QTest::addColumn<bool>("snapshot");
        QTest::newRow("late ACK") << false;
        QTest::newRow("snapshot") << true;
    }
    void commitListsAllNodesThatHaveWrite() {
        QFETCH(bool, snapshot);
        Fixture f;
        const auto txn = f.txn(tree::CreateTxn{"/a", {}, tree::openAcl()}, Z1);
        f.add(3, trace::Proposed{txn, Z1});
        trace::Persisted has{trace::PersistedKind::Txn, {}, txn, Z1};
        for (const int node : {1, 3}) {
            f.add(node, has);
            f.add(3, trace::ProposalAcked{n(node), Z1});
        }
        f.add(3, trace::Committed{txn, Z1, set({1, 3}).bits()});
        QVERIFY2(f.last().summary.endsWith(u"2 of 3 nodes acknowledged it (1 and 3)."_s), qPrintable(f.last().summary));
        if (snapshot) has.what = trace::PersistedKind::Snapshot;
        f.add(2, has);
        QVERIFY2(f.last().summary.contains(u"2 of 3"_s), qPrintable(f.last().summary));
        const trace::MessageSent ack =
            f.b.message(3, trace::MessageKind::Ack, snapshot ? Zxid::of(Epoch{1}, 0) : Z1, f.at);
        f.add(3, trace::MessageReceived{f.add(2, ack), n(2), ack.kind, ack.channel});

        // The ACK of NEWLEADER does not count for a proposal.
        const QString ending =
            snapshot ? u"2 of 3 nodes acknowledged it (1 and 3)."_s : u"all 3 nodes acknowledged it."_s;
        QVERIFY2(f.last().summary.endsWith(ending), qPrintable(f.last().summary));
        QCOMPARE(f.index.shownState().zab().proposals().back().persistedBy.size(), 3);
        f.add(2, trace::DiskLost{});
        f.index.append(f.b.take());
        QCOMPARE(f.index.shownState().zab().proposals().back().persistedBy, set({1, 3}));
    }

    void failedWriteChangesNothing() {
        Fixture f;
        const auto txn = f.txn(tree::ErrorTxn{tree::ErrorCode::NodeExists}, Z1);
        f.add(3, trace::Committed{txn, Z1, set({1, 3}).bits()});
        QVERIFY(f.last().explanation.contains(u"changes nothing"_s));
        QVERIFY(f.last().summary.contains(u"NodeExists"_s));
    }

    void failedMultiIsReportedAsFailed() {
        Fixture f;
        const auto txn =
            f.txn(tree::MultiTxn{{tree::DeleteTxn{"/a"}, tree::ErrorTxn{tree::ErrorCode::BadVersion}}}, Z1);
        f.add(3, trace::Committed{txn, Z1, set({1, 3}).bits()});
        QCOMPARE(f.last().title, u"Write failed"_s);
    }

    void isolatedLeaderCannotCommitAndOutcomeIsUnknown() {
        Fixture f;
        for (const int id : {1, 2}) {
            f.add(0, cut(3, id));
            f.add(0, cut(id, 3));
        }
        QCOMPARE(f.details<caption::LinksCut>().links.size(), std::size_t{4});
        QCOMPARE(f.last().title, u"Node 3 is isolated from 1 and 2"_s);
        QCOMPARE(f.last().explanation, u"The leader, node 3, has no working link to a voter. Writes cannot commit."_s);
        const auto txn = f.txn(tree::CreateTxn{"/a", {}, tree::openAcl()}, Z1);
        f.add(3, trace::Proposed{txn, Z1});
        QVERIFY(!f.details<caption::Proposed>().reachesQuorum);
        QVERIFY(f.last().explanation.contains(u"may still be committed later"_s));
        QVERIFY(!f.last().explanation.contains(u"lost"_s));
    }

    /// The caption for a rejected request may still be visible while the node finds a leader.
    void rejectionCaptionStaysAccurate() {
        Fixture f;
        f.add(3, trace::RequestAbandoned{f.addText("ada"), 1, trace::AbandonReason::NoLeader});
        QCOMPARE(f.last().summary, u"Node 3 had no leader."_s);
        for (const int id : {1, 2}) {
            f.add(0, cut(3, id));
            f.add(0, cut(id, 3));
        }
        f.add(3, trace::RequestAbandoned{f.addText("ada"), 2, trace::AbandonReason::NoQuorum});
        const QString refused = f.last().summary;
        QCOMPARE(refused, u"Node 3 could not reach any other node."_s);
        const Caption caption = f.captions().back();
        for (const int id : {1, 2}) {
            f.add(0, heal(3, id));
            f.add(0, heal(id, 3));
        }
        f.captions();
        QCOMPARE(captionText(caption, f.index, f.requests).summary, refused);
    }

    /// The cause is not the command that armed the client's timer.
    void rejectionIsCausedByFault() {
        Fixture f;
        const auto refuse = [&f](int node, trace::AbandonReason outcome) {
            const std::uint64_t command =
                f.add(0, trace::CommandIssued{trace::CommandSource::User, f.addText("reset")});
            f.add(node, trace::RequestAbandoned{f.addText("ada"), 1, outcome}, command);
            f.at = f.at + ms(5000);
            const Caption caption = f.captions().back();
            return causeSeqOf(caption, f.index.captions(), f.index.records());
        };
        QCOMPARE(refuse(1, trace::AbandonReason::NoLeader), std::uint64_t{0});
        const std::uint64_t killed = f.add(2, trace::NodeKilled{});
        QCOMPARE(refuse(2, trace::AbandonReason::ServerUnresponsive), killed);
        QCOMPARE(refuse(1, trace::AbandonReason::NoLeader), killed);
        f.add(2, trace::NodeStarted{2});
        QCOMPARE(refuse(1, trace::AbandonReason::NoLeader), std::uint64_t{0});
    }

    void leaderKeepsQuorumWithOneFollowerCutOff() {
        Fixture f;
        f.add(0, cut(3, 1));
        QCOMPARE(f.last().title, u"Node 1 cannot receive from node 3"_s);
        QCOMPARE(f.last().explanation, u"Node 3 is the leader. Nodes 2 and 3 accept writes."_s);
        f.at = ms(11'000);
        f.add(0, cut(3, 2));
        QVERIFY(f.last().explanation.contains(u"Writes cannot commit"_s));
        f.at = ms(12'000);
        f.add(0, heal(3, 1));
        QVERIFY(f.last().summary.contains(u"still cut"_s));
        f.add(0, heal(3, 2));
        QCOMPARE(f.last().title, u"All links healed"_s);
    }

    void partitionNamesBothSides() {
        TraceIndex index{trace::EnsembleSettings{Membership::ofSize(5, 0)}};
        test::Batches b;
        for (const int one : {4, 5}) {
            for (const int other : {1, 2, 3}) {
                b.add(ms(1000), 0, cut(one, other));
                b.add(ms(1000), 0, cut(other, one));
            }
        }
        index.append(b.take());
        const auto& captions = index.captions().captions();
        QCOMPARE(captions.size(), std::size_t{1});
        QCOMPARE(captionText(captions.back(), index, {}).title, u"Nodes 4 and 5 are partitioned from 1, 2 and 3"_s);
    }

    void formatsLinksLikeCommands() {
        Fixture f;
        for (const auto& [from, to] : {std::pair{1, 2}, {2, 1}, {3, 1}}) {
            f.add(0, trace::FaultChanged{FaultKind::Hold, true, n(from), n(to)});
        }
        QCOMPARE(f.last().summary, u"Messages on 1↔2, 3→1 are held until released."_s);
    }

    void detectableCorruptionIsWithinFaultModel() {
        Fixture f;
        f.add(1, trace::DiskDamaged{{}, false});
        QVERIFY(!f.last().explanation.contains(u"outside the fault model"_s));
        f.at = ms(11'000);
        f.add(1, trace::DiskDamaged{{}, true});
        QVERIFY(f.last().explanation.contains(u"outside the fault model"_s));
    }

    void crashReportsNodeAndAvailability() {
        Fixture f;
        f.add(3, trace::NodeKilled{1});
        QCOMPARE(f.last().title, u"The leader, node 3, crashed"_s);
        QCOMPARE(f.last().explanation, u"Writes are unavailable during leader election."_s);
        f.at = ms(11'000);
        f.add(1, trace::NodeKilled{1});
        QCOMPARE(f.last().title, u"Node 1 crashed"_s);
        QCOMPARE(f.last().explanation, u"Writes are unavailable with only 1 of 3 nodes (quorum is 2)."_s);
    }

    void followerCrashKeepsWritesAvailable() {
        Fixture f;
        f.add(1, trace::NodeKilled{1});
        QCOMPARE(f.last().explanation, u"Node 3 is the leader. Nodes 2 and 3 accept writes."_s);
    }

    void frozenLeaderStallsWrites() {
        Fixture f;
        f.add(3, trace::FaultChanged{FaultKind::Frozen, true, NodeId{3}});
        QCOMPARE(f.last().title, u"Node 3 is frozen"_s);
        QVERIFY(f.last().explanation.contains(u"Writes stall until it is replaced"_s));
        f.add(3, trace::FaultChanged{FaultKind::Frozen, false, NodeId{3}});
        QVERIFY(f.last().summary.contains(u"stale reads"_s));
    }

    void fatalDiskErrorIsReportedOnce() {
        Fixture f;
        const auto reason = f.addText("no space");
        trace::Batch batch = f.b.take();
        const auto seq = f.index.records().lastSeq() + 1;
        batch.records = {{seq, f.at, 0, n(1), trace::DiskFailed{reason}},
                         {seq + 1, f.at, seq, n(1), trace::NodeKilled{1}}};
        batch.endTime = f.at;
        f.index.append(batch);
        QVERIFY(f.index.captions().captions().back().is<caption::DiskCrash>());
    }

    void eachDiskFaultHasDistinctTitle() {
        Fixture f;
        QSet<QString> titles;
        for (int state = int(FaultKind::DiskFull); state <= int(FaultKind::DiskShort); ++state) {
            f.at = f.at + ms(1000);
            f.add(1, trace::FaultChanged{FaultKind(state), true, NodeId{1}});
            titles.insert(f.last().title);
        }
        QCOMPARE(titles.size(), 7);
        f.add(1, trace::FaultChanged{FaultKind::DiskLying, true, NodeId{1}});
        QVERIFY(f.last().explanation.contains(u"outside the fault model"_s));
        f.at = f.at + ms(1000);
        f.add(1, trace::FaultChanged{FaultKind::Disk, false, NodeId{1}});
        QVERIFY(f.lastIs<caption::FaultCleared>());
    }

    void expiryIsTimeoutBasedAndClosesInOneTransaction() {
        Fixture f;
        f.add(3, trace::SessionExpired{SessionId{0x77}});
        QVERIFY(f.last().explanation.contains(u"once its expiry is committed"_s));
        QVERIFY(f.last().explanation.contains(u"unknown"_s));
        const auto txn = f.txn(tree::CloseSessionTxn{{"/e1", "/e2"}}, Z1);
        f.add(3, trace::Committed{txn, Z1, set({1, 3}).bits()});
        QVERIFY(f.last().summary.contains(u"/e1, /e2"_s));
        QCOMPARE(f.last().title, u"Client 0x77 lost its session"_s);
    }

    /// The caption explains why a lock was lost: the client did not close its session, but its node was unreachable.
    void distinguishesExpiryFromClose_data() {
        QTest::addColumn<int>("fault");
        QTest::addColumn<QString>("why");
        QTest::newRow("cut") << 0 << u"Its server, node 1, was partitioned from the leader, node 3."_s;
        QTest::newRow("crashed") << 1 << u"Its server, node 1, was down. The client did not reconnect in time."_s;
        QTest::newRow("frozen") << 2 << u"Its server, node 1, was frozen. The client did not reconnect in time."_s;
        QTest::newRow("silent") << 3 << u"The leader, node 3, got no heartbeat within the session timeout."_s;
    }
    void distinguishesExpiryFromClose() {
        QFETCH(int, fault);
        QFETCH(QString, why);
        Fixture f;
        const SessionId session{0x77};
        f.add(1, trace::ClientConnected{ConnectionId{2}, false});
        f.add(1, trace::SessionOpened{ConnectionId{2}, session, 4000, false});
        std::uint64_t cause = 0;
        if (fault == 0) cause = f.add(0, cut(1, 3));
        if (fault == 1) cause = f.add(1, trace::NodeKilled{});
        if (fault == 2) cause = f.add(1, trace::FaultChanged{FaultKind::Frozen, true, NodeId{1}});
        f.at = f.at + ms(5000);
        f.add(3, trace::SessionExpired{session});
        QCOMPARE(f.last().title, u"Client 0x77 timed out"_s);
        QCOMPARE(f.last().summary, why);
        const auto txn = f.txn(tree::CloseSessionTxn{{"/lock"}}, Z1);
        f.add(3, trace::Committed{txn, Z1, set({2, 3}).bits()});
        QCOMPARE(f.last().title, u"Client 0x77 lost its session"_s);
        QCOMPARE(f.last().summary, u"This deleted 1 ephemeral znode(s): /lock."_s);
        QCOMPARE(f.last().explanation, why);
        for (const Caption& caption : f.captions())
            if (expiryOf(caption)) QCOMPARE(causeSeqOf(caption, f.index.captions(), f.index.records()), cause);
    }

    /// If the user expires a session, the caption names the command and links to it.
    void forcedExpiryIsNotReportedAsTimeout() {
        Fixture f;
        const SessionId session{0x77};
        f.add(1, trace::ClientConnected{ConnectionId{2}, false});
        f.add(1, trace::SessionOpened{ConnectionId{2}, session, 4000, false});
        const trace::TextRef commandRef = f.addText("expire client a");
        const std::uint64_t commandSeq = f.add(0, trace::CommandIssued{trace::CommandSource::User, commandRef});
        const std::uint64_t expired = f.add(3, trace::SessionExpired{session}, commandSeq);
        QCOMPARE(f.last().title, u"A command is expiring 0x77's session"_s);
        QCOMPARE(causeSeqOf(f.captions().back(), f.index.captions(), f.index.records()), commandSeq);
        const auto txn = f.txn(tree::CloseSessionTxn{{"/lock"}}, Z1);
        f.add(3, trace::Committed{txn, Z1, set({2, 3}).bits()});
        QCOMPARE(f.last().explanation, u"A command forced the session to expire."_s);
        QCOMPARE(causeSeqOf(f.captions().back(), f.index.captions(), f.index.records()), expired);
    }

    void watchEventCarriesNoData() {
        Fixture f;
        const auto path = f.addText("/config");
        for (int id = 1; id <= 2; ++id) {
            f.add(id, trace::WatchFired{ConnectionId{static_cast<std::uint32_t>(id)}, SessionId{id},
                                        tree::WatchEventType::NodeDataChanged, path});
        }
        QCOMPARE(f.captions().back().recordCount, 2);
        QVERIFY(f.last().summary.contains(u"NodeDataChanged"_s));
        QVERIFY(f.last().title.contains(u"/config"_s));
        QVERIFY(f.last().explanation.contains(u"must read"_s));
    }

    void reportsStartAndEndOfSlowdownFaults() {
        Fixture f;
        const auto check = [&]<class Kind>(int node, const trace::Event& event, Kind) {
            f.at = f.at + ms(1000);
            f.add(node, event);
            QVERIFY(f.lastIs<Kind>());
            QVERIFY(!f.last().summary.isEmpty());
        };
        check(0, trace::FaultChanged{FaultKind::Hold, true, n(1), n(2)}, caption::HoldStarted());
        check(0, trace::FaultChanged{FaultKind::Hold, false, n(1), n(2)}, caption::HoldEnded());
        check(0, trace::FaultChanged{FaultKind::Clog, true, n(1), n(2), ms(99'000).us}, caption::FaultInjected());
        check(0, trace::FaultChanged{FaultKind::Delay, false, n(1), n(2), 0}, caption::FaultCleared());
        check(1, trace::FaultChanged{FaultKind::Slow, true, NodeId{1}, {}, ms(5).us}, caption::FaultInjected());
        check(1, trace::FaultChanged{FaultKind::Slow, false, NodeId{1}, {}, 0}, caption::FaultCleared());
        check(1, trace::FaultChanged{FaultKind::Clock, true, NodeId{1}, {}, ms(5).us, 1000}, caption::FaultInjected());
        QVERIFY(f.last().explanation.contains(u"do not depend on clocks"_s));
        check(1, trace::FaultChanged{FaultKind::Clock, false, NodeId{1}, {}, 0, 1000}, caption::FaultCleared());
        check(1, trace::FaultChanged{FaultKind::Timers, true, NodeId{1}}, caption::FaultInjected());
        QVERIFY(f.last().title.contains(u"timers are paused"_s));
        check(1, trace::FaultChanged{FaultKind::Timers, false, NodeId{1}}, caption::FaultCleared());
        check(1, trace::ReadOnlyChanged{true, Z1}, caption::ReadOnly());
        QVERIFY(f.last().explanation.contains(u"uncommitted data"_s));
    }

    void findsAdjacentCaptionsByRecord() {
        Fixture f;
        const CaptionLog& log = f.index.captions();
        f.add(1, trace::NodeKilled{1});
        f.at = ms(20'000);
        f.add(1, trace::NodeStarted{2});
        const auto& captions = f.captions();
        const std::uint64_t last = captions.back().record.seq;
        QVERIFY(log.captionAt(last)->is<caption::Restarted>());
        QVERIFY(log.captionAt(last - 1)->is<caption::Killed>());
        QVERIFY(log.captionAt(log.previousCaptionCursor(last)->recordSeq)->is<caption::Killed>());
        QVERIFY(log.captionAt(log.nextCaptionCursor(last - 1)->recordSeq)->is<caption::Restarted>());
        QVERIFY(!log.nextCaptionCursor(last));
        QVERIFY(!log.captionAt(0));
        QVERIFY(!log.previousCaptionCursor(captions.front().record.seq));
    }

    /// Narration stays valid until the user changes something. The scenario's own commands do not invalidate it.
    void narrationStaysUntilUserActs() {
        Fixture f;
        f.add(2, trace::Notice{});
        trace::Batch batch = f.b.take();
        batch.narrations = {{f.at, batch.records.back().seq, {"the answer"}}};
        f.index.append(batch);
        f.at = ms(60'000);
        const auto heals = f.add(0, trace::CommandIssued{trace::CommandSource::Scenario, {}});
        f.captions();
        QVERIFY(f.index.captions().narrationAt(heals));
        const auto acts = f.add(0, trace::CommandIssued{trace::CommandSource::User, {}});
        f.captions();
        QVERIFY(f.index.captions().narrationAt(heals));
        QVERIFY(!f.index.captions().narrationAt(acts));
        QVERIFY(!f.index.captions().isLastCommandFromUser(heals));
        QVERIFY(f.index.captions().isLastCommandFromUser(acts));
    }

    /// Narration is replaced by the event that the scenario's next command causes.
    void nextScenarioEventReplacesNarration() {
        Fixture f;
        f.add(2, trace::Notice{});
        trace::Batch batch = f.b.take();
        batch.narrations = {{f.at, batch.records.back().seq, {"the leader does not know yet"}}};
        f.index.append(batch);
        f.at = ms(11'000);
        const auto command = f.add(0, trace::CommandIssued{trace::CommandSource::Scenario, {}});
        const auto killed = f.add(1, trace::NodeKilled{1}, command);
        f.captions();
        QVERIFY(f.index.captions().narrationAt(command));
        QVERIFY(!f.index.captions().narrationAt(killed));
    }

    /// Writes from built-in clients are never merged, however close together they are in virtual time.
    void eachBuiltInClientWriteGetsCaption() {
        Fixture f;
        f.add(1, trace::ClientConnected{ConnectionId{1}, false});
        f.add(1, trace::SessionOpened{ConnectionId{1}, SessionId{0x77}, 4000, false, {}});
        const auto before = f.captions().size();
        for (std::uint32_t i = 1; i <= 3; ++i) {
            const Zxid zxid = Zxid::of(Epoch{1}, i);
            const auto txn = f.txn(tree::SetDataTxn{"/hello", tree::Data("v" + std::to_string(i)), 1}, zxid);
            f.at = f.at + ms(1);
            f.add(3, trace::Committed{txn, zxid, set({1, 3}).bits()});
        }
        QCOMPARE(f.captions().size(), before + 3);
        QCOMPARE(f.last().summary, u"/hello is \"v3\": 2 of 3 nodes acknowledged it (1 and 3)."_s);
    }

    void reconnectToSameNodeIsNotMove() {
        Fixture f;
        const auto serve = [&](int node, bool resumed) {
            f.at = f.at + ms(1000);
            f.add(node, trace::SessionOpened{ConnectionId{1}, SessionId{0x77}, 4000, resumed, {}});
            return f.captions().size();
        };
        const auto before = serve(1, false);
        QCOMPARE(serve(1, true), before);
        QCOMPARE(serve(2, true), before + 1);
        QCOMPARE(f.last().title, u"Client 0x77 connected to node 2"_s);
        QCOMPARE(f.last().summary, u"Node 3 is the leader. All 3 nodes accept writes."_s);
        f.add(3, trace::SessionOpened{ConnectionId{1}, SessionId{0x77}, 4000, true, {}});
        QCOMPARE(f.last().title, u"Client 0x77 connected to node 3"_s);
        f.add(2, trace::SessionOpened{ConnectionId{1}, SessionId{0x78}, 4000, true, {}});
        QCOMPARE(f.last().title, u"2 client(s) moved to other nodes"_s);
    }

    /// The last caption after a crash mentions the writes that got no response.
    void clientMoveReportsUnknownOutcomes() {
        Fixture f;
        f.add(1, trace::ClientConnected{ConnectionId{1}, false});
        f.add(1, trace::SessionOpened{ConnectionId{1}, SessionId{7}, 4000, false, {}});
        f.add(1, trace::ClientCall{ConnectionId{1}, SessionId{7}, 1, 5, {}});
        f.add(1, trace::NodeKilled{1});
        f.at = ms(11'000);
        f.add(2, trace::ClientConnected{ConnectionId{2}, false});
        f.add(2, trace::SessionOpened{ConnectionId{2}, SessionId{7}, 4000, true, {}});
        QCOMPARE(f.last().summary, u"1 write(s) got no response, so the outcome is unknown."_s);
        QCOMPARE(f.last().explanation, u"Node 3 is the leader. Nodes 2 and 3 accept writes."_s);
    }

    void clientPlacedByUserIsReportedOnce() {
        Fixture f;
        const auto issue = [&f](const std::string& text, trace::CommandSource source = trace::CommandSource::User) {
            return f.add(0, trace::CommandIssued{source, f.addText(text)});
        };
        const auto connect = [&f](int node, std::uint64_t cause) {
            f.at = f.at + ms(100);
            f.add(node, trace::ClientConnected{ConnectionId{1}, false}, cause);
            return f.captions().size();
        };
        const std::uint64_t put = issue("client amy at 1 send-timeout 1s");
        const auto captionCount = connect(1, put);
        QCOMPARE(f.all(),
                 u"Client amy connected to node 1 | Node 1 serves reads and forwards writes to "
                 u"the leader, node 3. | Node 3 is the leader. All 3 nodes accept writes."_s);
        QCOMPARE(connect(1, put), captionCount);  // the client was rejected and reconnects
        const std::uint64_t benPlaced = issue("client ben at 3");
        issue("client ben: get /hello");
        QCOMPARE(connect(3, benPlaced), captionCount);  // the request gets its own caption
        QCOMPARE(connect(3, issue("client cleo at 3", trace::CommandSource::Scenario)), captionCount);
        QCOMPARE(connect(3, issue("client dan at 3")), captionCount + 1);
        QCOMPARE(f.last().summary, u"Node 3 is the leader and orders all writes."_s);
    }

    void reportsConnectionResetByUser() {
        Fixture f;
        f.add(1, trace::ClientConnected{ConnectionId{1}, false});
        f.add(1, trace::SessionOpened{ConnectionId{1}, SessionId{0x77}, 4000, false, {}});
        const auto before = f.captions().size();
        const auto end = [&f](std::uint64_t cause) {
            f.add(1, trace::ClientDisconnected{ConnectionId{1}, SessionId{0x77}, {}}, cause);
            return f.captions().size();
        };
        QCOMPARE(end(0), before);
        QCOMPARE(end(f.add(0, trace::CommandIssued{trace::CommandSource::User, f.addText("client amy: close")})),
                 before);
        QCOMPARE(end(f.add(0, trace::CommandIssued{trace::CommandSource::User, f.addText("reset client amy")})),
                 before + 1);
        QCOMPARE(f.last().title, u"Client 0x77 was disconnected from node 1"_s);
    }

    void readReportsLocalStateOfNode() {
        Fixture f;
        const auto path = f.addText("/config");
        const auto read = [&](int connection) {
            const ConnectionId id{static_cast<std::uint32_t>(connection)};
            f.add(1, trace::ClientConnected{id, connection != 1});
            f.add(1, trace::ClientCall{id, SessionId{7}, 2, 4, path});
            f.add(1, trace::ClientReturn{id, SessionId{7}, 2, 4, tree::ErrorCode::NoNode, {}, 0});
            return f.captions().size();
        };
        const auto own = read(1);
        QCOMPARE(f.last().summary, u"Node 1 does not have /config."_s);
        QCOMPARE(read(2), own);  // reads by external clients get no caption
    }

    void narrationIsSeparateNavigationStop() {
        Fixture f;
        const CaptionLog& log = f.index.captions();
        f.add(1, trace::NodeKilled{1});
        const std::uint64_t killed = f.captions().back().record.seq;
        f.at = ms(12'000);
        const std::uint64_t quiet = f.add(2, trace::Notice{});
        trace::Batch batch = f.b.take();
        batch.narrations = {{ms(12'000), quiet, {"first"}}, {ms(12'100), quiet, {"second"}}};
        f.index.append(batch);
        f.at = ms(20'000);
        f.add(1, trace::NodeStarted{2});
        const std::uint64_t started = f.captions().back().record.seq;
        QVERIFY(!log.narrationAt(killed));
        QCOMPARE(log.narrationAt(quiet)->message.text, std::string("second"));
        QVERIFY(log.narrationAt(started));
        QCOMPARE(log.previousCaptionCursor(started)->recordSeq, quiet);
        QCOMPARE(log.previousCaptionCursor(quiet)->recordSeq, killed);
        QCOMPARE(log.nextCaptionCursor(killed)->recordSeq, quiet);
        QCOMPARE(log.nextCaptionCursor(quiet)->recordSeq, started);
        QVERIFY(!log.nextCaptionCursor(started));
    }
};

QTEST_APPLESS_MAIN(TstCaptions)

}  // namespace tst_captions

#include "tst_captions.moc"
