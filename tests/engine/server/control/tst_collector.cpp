// Tests for Collector, which merges the traces of several processes. They cover record order, causes, message and
// connection IDs, disk content that is already known, and messages lost when a process exits.
#include <QTest>

#include "engine/server/control/trace_collector.h"
#include "engine/trace/stream/stream_writer.h"
#include "engine/zookeeper/tree/placeholder_txn.h"
#include "tests/support/process_trace.h"

namespace tst_collector {

using namespace Qt::StringLiterals;
using namespace qs;
using namespace qs::control;
using namespace qs::test;
using trace::Channel;
using trace::Event;

namespace {

constexpr NodeId One{1};
constexpr NodeId Two{2};
constexpr VirtualTime Origin = VirtualTime::ofMs(5'000);

VirtualTime at(std::int64_t ms) {
    return Origin + VirtualTime::ofMs(ms);
}

/// The trace that one process writes. Times are in milliseconds after Origin.
class Process {
public:
    explicit Process(NodeId self) : m_self(self), m_writer(m_out, trace::EnsembleSettings{Membership::ofSize(3, 0)}) {}

    std::uint64_t emits(std::int64_t ms, const Event& event, std::uint64_t cause = 0) {
        journal.setTime(at(ms));
        journal.setCause(cause);
        return journal.write(m_self, event);
    }
    void starts(std::int64_t ms) { emits(ms, Event{trace::NodeStarted{}}); }
    void opens(std::int64_t ms, NodeId peer, LinkName link, Channel channel = Channel::Quorum) {
        emits(ms, Event{trace::ConnectionOpened{peer, channel, link.packedValue}});
    }
    std::uint64_t sends(std::int64_t ms, NodeId to, LinkName link, trace::MessageKind kind) {
        trace::MessageSent event{};
        event.to = to;
        event.kind = kind;
        event.connection = link.packedValue;
        event.expectedAt = at(ms);
        return emits(ms, Event{event});
    }
    std::uint64_t votes(std::int64_t ms, NodeId to, bool waits) {
        trace::MessageSent event{};
        event.to = to;
        event.channel = Channel::Election;
        event.kind = trace::MessageKind::Notification;
        event.expectedAt = waits ? VirtualTime::never() : at(ms);
        return emits(ms, Event{event});
    }
    void receives(std::int64_t ms, NodeId from, LinkName link, std::uint32_t number, trace::MessageKind kind,
                  Channel channel = Channel::Quorum) {
        emits(ms, Event{trace::MessageReceived{WireMessageId{link, number}.packedValue(), from, kind, channel}});
    }
    /// Reports a disk with transactions 1 to `count`, of which the first `begin` are in a snapshot. If `begin` is 0,
    /// there is no snapshot.
    void recovers(std::int64_t ms, std::uint32_t begin, std::uint32_t count);
    std::string bytes() {
        m_writer.write(journal.takeBatch());
        return std::exchange(m_out, {});
    }

    trace::Journal journal;

private:
    NodeId m_self;
    std::string m_out;
    trace::StreamWriter m_writer;
};

void Process::recovers(std::int64_t ms, std::uint32_t begin, std::uint32_t count) {
    using trace::PersistedKind;
    emits(ms, Event{trace::DiskRead{}}, 1);
    trace::TxnRef last;
    if (begin > 0) {
        tree::Tree state;
        for (std::uint32_t i = 1; i <= begin; ++i)
            state.apply(*txn(i));
        const tree::TxnPtr placeholder = tree::placeholderTxn(Zxid::of(Epoch{1}, begin));
        last = journal.internTxn(placeholder, {}, std::make_shared<const tree::Tree>(state));
        emits(ms, Event{trace::Persisted{PersistedKind::Snapshot, {}, last, placeholder->zxid}}, 1);
    }
    for (std::uint32_t i = begin + 1; i <= count; ++i) {
        last = journal.internTxn(txn(i), last);
        emits(ms, Event{trace::Persisted{PersistedKind::Txn, {}, last, txn(i)->zxid}}, 1);
    }
    emits(ms, Event{trace::TreeReset{last, Zxid::of(Epoch{1}, count)}}, 1);
}

void submit(TraceCollector& collector, NodeId server, Process& process) {
    QCOMPARE(feed(collector, server, process.bytes()), QString());
}

QStringList names(const trace::Batch& batch) {
    QStringList out;
    for (const trace::Record& r : batch.records)
        out << QString::number(r.node.toByte()) + u' ' + QString::fromUtf8(trace::eventName(r.event).data());
    return out;
}

const LinkName Link = LinkName::of(One, 40'000);

}  // namespace

class TstCollector : public QObject {
    Q_OBJECT
private slots:
    /// The collector gets the receiver's trace before the sender's. The merged trace must still have the send first.
    void ordersReceiveAfterSend() {
        TraceCollector collector(Origin);
        collector.takeRecords(at(0));
        const std::uint64_t command =
            collector.addEvent(at(0), {}, {Event{trace::CommandIssued{}}, nullptr, "restart 1"});
        collector.onProcessStarting(at(0), One, command);
        Process one(One);
        Process two(Two);
        one.starts(10);
        two.starts(11);
        one.opens(20, Two, Link);
        one.sends(21, Two, Link, trace::MessageKind::FollowerInfo);
        two.opens(22, One, Link);
        two.receives(22, One, Link, 1, trace::MessageKind::FollowerInfo);
        submit(collector, Two, two);
        submit(collector, One, one);
        const trace::Batch batch = collector.takeRecords(at(100));
        QCOMPARE(names(batch),
                 (QStringList{u"0 CommandIssued"_s, u"1 NodeStarted"_s, u"2 NodeStarted"_s, u"1 ConnectionOpened"_s,
                              u"1 MessageSent"_s, u"2 ConnectionOpened"_s, u"2 MessageReceived"_s}));
        const auto& records = batch.records;
        QCOMPARE(records[1].cause, records[0].seq);
        QCOMPARE(records[1].at.ms(), std::int64_t{10});
        QCOMPARE(records[5].cause, records[3].seq);
        QCOMPARE(records[6].cause, records[4].seq);
        QCOMPARE(trace::as<trace::MessageReceived>(records[6])->sent, records[4].seq);
        QCOMPARE(trace::as<trace::MessageSent>(records[4])->expectedAt.ms(), std::int64_t{22});
        QCOMPARE(trace::as<trace::MessageSent>(records[4])->connection, std::uint32_t{1});
        QCOMPARE(batch.endTime.ms(), std::int64_t{100});
    }

    void waitsForSenderTrace() {
        TraceCollector collector(Origin);
        Process one(One);
        Process two(Two);
        one.starts(1);
        two.starts(2);
        submit(collector, One, one);
        two.opens(5, One, Link);
        two.receives(6, One, Link, 1, trace::MessageKind::FollowerInfo);
        two.emits(7, Event{trace::ServingStopped{}});
        submit(collector, Two, two);
        trace::Batch batch = collector.takeRecords(at(50));
        QCOMPARE(names(batch).last(), u"2 ConnectionOpened"_s);
        QCOMPARE(batch.endTime.ms(), std::int64_t{6});
        one.opens(3, Two, Link);
        one.sends(4, Two, Link, trace::MessageKind::FollowerInfo);
        submit(collector, One, one);
        batch = collector.takeRecords(at(60));
        QCOMPARE(names(batch), (QStringList{u"1 ConnectionOpened"_s, u"1 MessageSent"_s, u"2 MessageReceived"_s,
                                            u"2 ServingStopped"_s}));
        for (std::size_t i = 1; i < batch.records.size(); ++i)
            QVERIFY(batch.records[i - 1].at <= batch.records[i].at);
    }

    /// A vote that is waiting for a connection is lost when its process exits.
    void dropsUnsentMessagesOfDeadProcess() {
        TraceCollector collector(Origin);
        Process one(One);
        one.starts(1);
        one.votes(2, Two, true);
        submit(collector, One, one);
        collector.onProcessExited(at(3), One, 0);
        const trace::Batch batch = collector.takeRecords(at(50));
        QCOMPARE(names(batch),
                 (QStringList{u"1 NodeStarted"_s, u"1 MessageSent"_s, u"1 NodeKilled"_s, u"1 MessageDropped"_s}));
        QCOMPARE(trace::as<trace::MessageDropped>(batch.records[3])->sent, batch.records[1].seq);
    }

    /// A process may still write after it is asked to exit. Its exit follows its last record and precedes its effects
    /// on other processes.
    void ordersExitAfterLastRecord() {
        TraceCollector collector(Origin);
        Process one(One);
        Process two(Two);
        one.starts(1);
        two.starts(1);
        one.emits(5, Event{trace::ServingStopped{}});
        two.emits(7, Event{trace::ServingStopped{}});
        submit(collector, One, one);
        submit(collector, Two, two);
        collector.onProcessExited(at(4), One, 0);
        QCOMPARE(names(collector.takeRecords(at(50))),
                 (QStringList{u"1 NodeStarted"_s, u"2 NodeStarted"_s, u"1 ServingStopped"_s, u"1 NodeKilled"_s,
                              u"2 ServingStopped"_s}));
    }

    /// Messages in flight on a cut link are held and arrive after the link heals.
    void cutHoldsInFlightMessages() {
        TraceCollector collector(Origin);
        Process one(One);
        one.starts(1);
        one.opens(2, Two, Link);
        one.sends(3, Two, Link, trace::MessageKind::Ping);
        one.sends(6, Two, Link, trace::MessageKind::Ping);
        Process two(Two);
        two.starts(1);
        two.opens(3, One, Link);
        submit(collector, One, one);
        submit(collector, Two, two);
        collector.addEvent(at(4), {}, {Event{trace::FaultChanged{FaultKind::Cut, true, One, Two}}});
        collector.addEvent(at(8), {}, {Event{trace::FaultChanged{FaultKind::Cut, false, One, Two}}});
        two.receives(9, One, Link, 1, trace::MessageKind::Ping);
        two.receives(9, One, Link, 2, trace::MessageKind::Ping);
        submit(collector, Two, two);
        const trace::Batch batch = collector.takeRecords(at(50));
        const auto sent = all<trace::MessageSent>(batch);
        QVERIFY(!trace::as<trace::MessageSent>(*sent.at(0))->expectedAt.isNever());
        QVERIFY(trace::as<trace::MessageSent>(*sent.at(1))->expectedAt.isNever());
        const auto released = all<trace::MessageReleased>(batch);
        QCOMPARE(released.size(), std::size_t{2});
        QCOMPARE(trace::as<trace::MessageReleased>(*released[0])->expectedAt.ms(), std::int64_t{9});
        QCOMPARE(all<trace::MessageReceived>(batch).size(), std::size_t{2});
    }

    /// The collector stops waiting for a sender after a timeout, or when its process exits.
    void givesUpOnSilentSender() {
        TraceCollector collector(Origin);
        Process one(One);
        Process two(Two);
        one.starts(1);
        two.starts(2);
        submit(collector, One, one);
        two.receives(6, One, Link, 1, trace::MessageKind::FollowerInfo);
        two.emits(7, Event{trace::ServingStopped{}});
        submit(collector, Two, two);
        int polls = 0;
        while (all<trace::ServingStopped>(collector.takeRecords(at(50))).empty())
            QVERIFY(++polls < 1000);
        QVERIFY(polls > 10);

        two.receives(8, One, Link, 2, trace::MessageKind::Ack);
        two.emits(9, Event{trace::ServingStopped{}});
        submit(collector, Two, two);
        collector.onProcessExited(at(10), One, 0);
        const trace::Batch batch = collector.takeRecords(at(50));
        QCOMPARE(names(batch), (QStringList{u"2 ServingStopped"_s, u"1 NodeKilled"_s}));
    }

    /// The collector gives up on a silent sender after many calls to takeRecords(). It counts only the calls in which a
    /// record is waiting for that sender.
    void idleTimeDoesNotCountAgainstSender() {
        TraceCollector collector(Origin);
        Process one(One);
        Process two(Two);
        one.starts(1);
        one.opens(2, Two, Link);
        two.starts(2);
        two.opens(3, One, Link);
        submit(collector, One, one);
        submit(collector, Two, two);
        for (int poll = 0; poll < 10'000; ++poll)
            collector.takeRecords(at(50));
        two.receives(62, One, Link, 1, trace::MessageKind::Ping);
        submit(collector, Two, two);
        QVERIFY(collector.takeRecords(at(100)).records.empty());
        one.sends(61, Two, Link, trace::MessageKind::Ping);
        submit(collector, One, one);
        QCOMPARE(names(collector.takeRecords(at(100))), (QStringList{u"1 MessageSent"_s, u"2 MessageReceived"_s}));
    }

    /// A process has started but has not reported yet. The collector holds back later records from other processes,
    /// because they may depend on its records.
    void waitsForStartingProcess() {
        TraceCollector collector(Origin);
        Process one(One);
        one.starts(1);
        submit(collector, One, one);
        collector.takeRecords(at(5));
        collector.onProcessStarting(at(10), Two, 0);
        const LinkName votes = LinkName::of(Two, 41'000);
        one.emits(9, Event{trace::ServingStopped{}});
        one.opens(14, Two, votes, Channel::Election);
        one.votes(14, Two, false);
        submit(collector, One, one);
        QCOMPARE(names(collector.takeRecords(at(50))), QStringList{u"1 ServingStopped"_s});
        Process two(Two);
        two.starts(12);
        two.opens(14, One, votes, Channel::Election);
        two.receives(15, One, votes, 1, trace::MessageKind::Notification, Channel::Election);
        submit(collector, Two, two);
        QCOMPARE(names(collector.takeRecords(at(50))),
                 (QStringList{u"2 NodeStarted"_s, u"1 MessageSent"_s, u"2 MessageReceived"_s}));
    }
    void givesUpOnStartingProcess() {
        TraceCollector collector(Origin);
        Process one(One);
        one.starts(1);
        submit(collector, One, one);
        collector.takeRecords(at(5));
        collector.onProcessStarting(at(10), Two, 0);
        one.emits(20, Event{trace::ServingStopped{}});
        submit(collector, One, one);
        int polls = 0;
        while (collector.takeRecords(at(50)).records.empty())
            QVERIFY(++polls < 10'000);
        QVERIFY(polls > 100);
    }
    void doesNotWaitForFailedStart() {
        TraceCollector collector(Origin);
        Process one(One);
        one.starts(1);
        submit(collector, One, one);
        collector.takeRecords(at(5));
        collector.onProcessStarting(at(10), Two, 0);
        one.emits(20, Event{trace::ServingStopped{}});
        submit(collector, One, one);
        collector.onProcessExited(at(30), Two, 0);
        QCOMPARE(names(collector.takeRecords(at(50))), QStringList{u"1 ServingStopped"_s});
    }

    /// The sender switches to a new election connection first. Votes on the old one may arrive until the receiver also
    /// switches.
    void deliversVotesOnOldConnection() {
        TraceCollector collector(Origin);
        Process one(One);
        Process two(Two);
        const LinkName before = LinkName::of(Two, 41'000);
        const LinkName after = LinkName::of(One, 42'000);
        one.starts(1);
        two.starts(1);
        one.opens(2, Two, before, Channel::Election);
        two.opens(2, One, before, Channel::Election);
        const auto vote = [&](std::int64_t ms) { one.votes(ms, Two, false); };
        vote(3);
        vote(4);
        one.opens(5, Two, after, Channel::Election);
        vote(6);
        submit(collector, One, one);
        submit(collector, Two, two);
        const trace::Batch sent = collector.takeRecords(at(10));
        QCOMPARE(all<trace::MessageSent>(sent).size(), std::size_t{3});
        QVERIFY(all<trace::MessageDropped>(sent).empty());

        two.receives(4, One, before, 1, trace::MessageKind::Notification, Channel::Election);
        two.opens(7, One, after, Channel::Election);
        two.receives(8, One, after, 1, trace::MessageKind::Notification, Channel::Election);
        submit(collector, Two, two);
        const trace::Batch arrived = collector.takeRecords(at(50));
        const auto seqOfSent = [&](std::size_t i) { return all<trace::MessageSent>(sent).at(i)->seq; };
        const auto received = all<trace::MessageReceived>(arrived);
        QCOMPARE(received.size(), std::size_t{2});
        QCOMPARE(trace::as<trace::MessageReceived>(*received[0])->sent, seqOfSent(0));
        QCOMPARE(trace::as<trace::MessageReceived>(*received[1])->sent, seqOfSent(2));
        const auto dropped = all<trace::MessageDropped>(arrived);
        QCOMPARE(dropped.size(), std::size_t{1});
        QCOMPARE(trace::as<trace::MessageDropped>(*dropped[0])->sent, seqOfSent(1));
    }
    /// The receiver switches to a new election connection first. Votes sent on the old one after that are lost.
    void dropsVotesOnAbandonedConnection() {
        TraceCollector collector(Origin);
        Process one(One);
        Process two(Two);
        const LinkName before = LinkName::of(Two, 41'000);
        const LinkName after = LinkName::of(Two, 42'000);
        one.starts(1);
        two.starts(1);
        one.opens(2, Two, before, Channel::Election);
        two.opens(2, One, before, Channel::Election);
        two.opens(3, One, after, Channel::Election);
        one.votes(4, Two, false);
        one.opens(5, Two, after, Channel::Election);
        one.votes(6, Two, false);
        two.receives(7, One, after, 1, trace::MessageKind::Notification, Channel::Election);
        submit(collector, One, one);
        submit(collector, Two, two);
        const trace::Batch batch = collector.takeRecords(at(50));
        const auto sent = all<trace::MessageSent>(batch);
        QCOMPARE(sent.size(), std::size_t{2});
        QCOMPARE(trace::as<trace::MessageDropped>(*all<trace::MessageDropped>(batch).at(0))->sent, sent[0]->seq);
        QCOMPARE(all<trace::MessageDropped>(batch).size(), std::size_t{1});
        QCOMPARE(trace::as<trace::MessageReceived>(*all<trace::MessageReceived>(batch).at(0))->sent, sent[1]->seq);
    }
    /// The receiver never accepts the first connection, so the vote on it is lost.
    void dropsVotesOnUnacceptedConnection() {
        TraceCollector collector(Origin);
        Process one(One);
        Process two(Two);
        const LinkName refused = LinkName::of(One, 41'000);
        const LinkName taken = LinkName::of(Two, 42'000);
        one.starts(1);
        two.starts(1);
        one.opens(2, Two, refused, Channel::Election);
        one.votes(3, Two, false);
        one.opens(4, Two, taken, Channel::Election);
        two.opens(5, One, taken, Channel::Election);
        submit(collector, One, one);
        submit(collector, Two, two);
        const trace::Batch batch = collector.takeRecords(at(50));
        QCOMPARE(names(batch),
                 (QStringList{u"1 NodeStarted"_s, u"2 NodeStarted"_s, u"1 MessageSent"_s, u"2 MessageDropped"_s}));
    }

    void dropsInFlightMessagesOfDeadProcess() {
        TraceCollector collector(Origin);
        Process one(One);
        Process two(Two);
        one.starts(1);
        two.starts(1);
        one.opens(2, Two, Link);
        one.sends(3, Two, Link, trace::MessageKind::FollowerInfo);
        two.opens(4, One, Link);
        two.receives(4, One, Link, 1, trace::MessageKind::FollowerInfo);
        two.sends(5, One, Link, trace::MessageKind::LeaderInfo);
        one.sends(6, Two, Link, trace::MessageKind::Ping);
        submit(collector, One, one);
        submit(collector, Two, two);
        collector.takeRecords(at(6));
        const std::uint64_t kill = collector.addEvent(at(7), {}, {Event{trace::CommandIssued{}}, nullptr, "kill 1"});
        collector.onProcessExited(at(8), One, kill);
        two.emits(9, Event{trace::ConnectionClosed{One, Channel::Quorum, Link.packedValue}});
        submit(collector, Two, two);
        const trace::Batch batch = collector.takeRecords(at(50));
        QCOMPARE(names(batch), (QStringList{u"0 CommandIssued"_s, u"1 NodeKilled"_s, u"1 ConnectionClosed"_s,
                                            u"1 MessageDropped"_s, u"2 ConnectionClosed"_s, u"2 MessageDropped"_s}));
        const auto& r = batch.records;
        QCOMPARE(r[1].cause, r[0].seq);
        QCOMPARE(trace::as<trace::NodeKilled>(r[1])->incarnation, std::uint32_t{1});
        QCOMPARE(r[2].cause, r[1].seq);
        QCOMPARE(r[4].cause, r[2].seq);
        QCOMPARE(static_cast<int>(trace::as<trace::MessageDropped>(r[5])->reason),
                 static_cast<int>(trace::DropReason::ConnectionBroken));
    }

    /// Connections are identified by port, and ports can be reused. The merged trace gives each connection a distinct
    /// number.
    void reusedPortIsNewConnection() {
        TraceCollector collector(Origin);
        Process one(One);
        one.starts(1);
        one.opens(2, Two, Link);
        one.emits(3, Event{trace::ConnectionClosed{Two, Channel::Quorum, Link.packedValue}});
        one.opens(4, Two, Link);
        submit(collector, One, one);
        const trace::Batch batch = collector.takeRecords(at(50));
        const auto opened = all<trace::ConnectionOpened>(batch);
        QCOMPARE(opened.size(), std::size_t{2});
        QCOMPARE(trace::as<trace::ConnectionOpened>(*opened[0])->connection, std::uint32_t{1});
        QCOMPARE(trace::as<trace::ConnectionOpened>(*opened[1])->connection, std::uint32_t{2});
    }

    void arrivalIsFoundAfterPortReuse() {
        TraceCollector collector(Origin);
        Process one(One);
        Process two(Two);
        one.starts(1);
        two.starts(1);
        one.opens(2, Two, Link);
        two.opens(2, One, Link);
        one.sends(3, Two, Link, trace::MessageKind::Ping);
        one.sends(3, Two, Link, trace::MessageKind::Ping);
        two.receives(4, One, Link, 1, trace::MessageKind::Ping);
        one.emits(5, Event{trace::ConnectionClosed{Two, Channel::Quorum, Link.packedValue}});
        one.opens(6, Two, Link);
        one.sends(7, Two, Link, trace::MessageKind::Ping);
        two.receives(8, One, Link, 2, trace::MessageKind::Ping);  // This belongs to the first connection.
        two.opens(9, One, Link);
        two.receives(20, One, Link, 1, trace::MessageKind::Ping);
        submit(collector, One, one);
        submit(collector, Two, two);
        const trace::Batch batch = collector.takeRecords(at(50));
        const auto sent = all<trace::MessageSent>(batch);
        QCOMPARE(trace::as<trace::MessageSent>(*sent.at(0))->expectedAt.ms(), 4);
        QCOMPARE(trace::as<trace::MessageSent>(*sent.at(2))->expectedAt.ms(), 20);
    }

    void tracksQueuedVotes() {
        TraceCollector collector(Origin);
        Process one(One);
        Process two(Two);
        const LinkName votes = LinkName::of(Two, 41'000);
        one.starts(1);
        two.starts(1);
        const std::uint64_t first = one.votes(2, Two, true);
        const std::uint64_t second = one.votes(3, Two, true);
        one.emits(3, Event{trace::MessageDropped{first, trace::DropReason::Superseded}});
        one.opens(4, Two, votes, Channel::Election);
        one.emits(4, Event{trace::MessageReleased{second, at(4)}});
        two.opens(4, One, votes, Channel::Election);
        two.receives(5, One, votes, 1, trace::MessageKind::Notification, Channel::Election);
        submit(collector, One, one);
        submit(collector, Two, two);
        const trace::Batch batch = collector.takeRecords(at(50));
        const auto sent = all<trace::MessageSent>(batch);
        QCOMPARE(sent.size(), std::size_t{2});
        QVERIFY(trace::as<trace::MessageSent>(*sent[0])->expectedAt.isNever());
        QCOMPARE(trace::as<trace::MessageDropped>(*all<trace::MessageDropped>(batch).at(0))->sent, sent[0]->seq);
        const auto* released = trace::as<trace::MessageReleased>(*all<trace::MessageReleased>(batch).at(0));
        QCOMPARE(released->sent, sent[1]->seq);
        QCOMPARE(released->expectedAt.ms(), std::int64_t{5});
        QCOMPARE(trace::as<trace::MessageReceived>(*all<trace::MessageReceived>(batch).at(0))->sent, sent[1]->seq);
        QVERIFY(all<trace::ConnectionOpened>(batch).empty());
    }

    /// A restarted process reports its disk again. The merged trace omits what it already contains.
    void omitsKnownDiskContent() {
        TraceCollector collector(Origin);
        Process before(One);
        before.starts(1);
        before.recovers(1, 0, 3);
        submit(collector, One, before);
        trace::Batch batch = collector.takeRecords(at(2));
        QCOMPARE(all<trace::Persisted>(batch).size(), std::size_t{3});
        const trace::TxnRef third = trace::as<trace::Persisted>(*all<trace::Persisted>(batch).back())->txn;
        collector.onProcessExited(at(3), One, 0);
        Process after(One);
        after.starts(4);
        after.recovers(4, 2, 3);
        submit(collector, One, after);
        batch = collector.takeRecords(at(50));
        QVERIFY(all<trace::Persisted>(batch).empty());
        QVERIFY(batch.txns.empty());
        QVERIFY(trace::as<trace::TreeReset>(*all<trace::TreeReset>(batch).at(0))->txn == third);
        QCOMPARE(trace::as<trace::NodeStarted>(*all<trace::NodeStarted>(batch).at(0))->incarnation, std::uint32_t{2});
    }

    void reportsDataLossAfterWipe() {
        TraceCollector collector(Origin);
        Process before(One);
        before.starts(1);
        before.recovers(1, 0, 3);
        submit(collector, One, before);
        collector.onProcessExited(at(3), One, 0);
        collector.addEvent(at(4), One, {Event{trace::DiskDamaged{{}, true}}, nullptr, "replaced with an empty disk"});
        Process after(One);
        after.starts(5);
        after.recovers(5, 0, 0);
        submit(collector, One, after);
        const trace::Batch batch = collector.takeRecords(at(50));
        QCOMPARE(all<trace::DiskLost>(batch).size(), std::size_t{1});
    }

    /// Without a DiskLost record, the checkers see a server that has truncated its own log.
    void excusesDataLossOnlyIfFilesWereChanged() {
        for (const bool wereChanged : {false, true}) {
            TraceCollector collector(Origin);
            Process before(One);
            before.starts(1);
            before.recovers(1, 0, 3);
            submit(collector, One, before);
            collector.onProcessExited(at(3), One, 0);
            collector.takeRecords(at(4));

            if (wereChanged) collector.onFilesChanged(One);
            Process after(One);
            after.starts(5);
            after.recovers(5, 0, 0);
            submit(collector, One, after);
            const trace::Batch batch = collector.takeRecords(at(50));
            QCOMPARE(all<trace::DiskLost>(batch).size(), std::size_t{wereChanged});
        }
    }

    /// The ensemble predates the trace, so the first transaction in the trace carries the tree at that point.
    void includesTreeOfPreexistingEnsemble() {
        TraceCollector collector(Origin);
        Process one(One);
        one.starts(1);
        one.recovers(1, 2, 3);
        submit(collector, One, one);
        const trace::Batch batch = collector.takeRecords(at(50));
        QCOMPARE(batch.txns.size(), std::size_t{2});
        QVERIFY(batch.txns[0].treeAfterTxn);
        QCOMPARE(batch.txns[0].treeAfterTxn->size(), tree::Tree().size() + 2);
        QVERIFY(!batch.txns[1].treeAfterTxn);
    }

    /// Server 1 has the first two transactions only in a snapshot. Server 2 reports later and has them in its log.
    void fillsHistoryFromAnotherServer() {
        TraceCollector collector(Origin);
        collector.onProcessStarting(at(0), One, 0);
        collector.onProcessStarting(at(0), Two, 0);
        Process one(One);
        one.starts(1);
        one.recovers(1, 2, 3);
        submit(collector, One, one);
        QVERIFY(collector.takeRecords(at(30)).records.empty());
        Process two(Two);
        two.starts(40);
        two.recovers(40, 0, 2);
        submit(collector, Two, two);
        const trace::Batch batch = collector.takeRecords(at(50));
        QCOMPARE(batch.txns.size(), std::size_t{3});
        for (const trace::TxnEntry& entry : batch.txns)
            QVERIFY(!entry.treeAfterTxn);
        QVERIFY(collector.tables().zxid(collector.tables().previous({3})) == Zxid::of(Epoch{1}, 2));
    }

    /// The merged trace starts after a timeout even if a process never reports its disk.
    void startsTraceWithoutSilentProcess() {
        TraceCollector collector(Origin);
        collector.onProcessStarting(at(0), One, 0);
        collector.onProcessStarting(at(0), Two, 0);
        Process one(One);
        one.starts(1);
        submit(collector, One, one);
        int polls = 0;
        while (collector.takeRecords(at(50)).records.empty())
            QVERIFY(++polls < 10'000);
        QVERIFY(polls > 100);
    }

    /// The ensemble stops before the merged trace has started. The records received so far must not be lost.
    void keepsRecordsOnEarlyShutdown() {
        TraceCollector collector(Origin);
        collector.onProcessStarting(at(0), One, 0);
        collector.onProcessStarting(at(0), Two, 0);
        Process one(One);
        one.starts(1);
        submit(collector, One, one);
        QVERIFY(collector.takeRecords(at(50)).records.empty());
        QCOMPARE(names(collector.takeRecords(VirtualTime::never())), QStringList{u"1 NodeStarted"_s});
    }

    void distinguishesClientsOfDifferentServers() {
        TraceCollector collector(Origin);
        for (const NodeId server : {One, Two}) {
            Process process(server);
            process.starts(1);
            process.emits(2, Event{trace::ClientConnected{ConnectionId{1}, true}});
            process.emits(3, Event{trace::ClientDisconnected{ConnectionId{1}, {}, {}}});
            submit(collector, server, process);
        }
        const trace::Batch batch = collector.takeRecords(at(50));
        const auto came = all<trace::ClientConnected>(batch);
        const auto went = all<trace::ClientDisconnected>(batch);
        for (std::size_t i = 0; i < 2; ++i) {
            QCOMPARE(trace::as<trace::ClientConnected>(*came[i])->connection.value, static_cast<std::uint32_t>(i + 1));
            QCOMPARE(trace::as<trace::ClientDisconnected>(*went[i])->connection.value,
                     static_cast<std::uint32_t>(i + 1));
        }
    }

    /// The collector identifies internal clients by server and port. Only a client's latest connection counts.
    void recognizesInternalClients() {
        TraceCollector collector(Origin);
        Process process(One);
        process.starts(1);
        for (std::uint16_t port = 4000; port <= 4002; ++port)
            process.emits(2, Event{trace::ClientConnected{makeClientConnectionId(port, 7), true}});
        submit(collector, One, process);
        collector.registerClient("ada", Two, 4000);
        collector.registerClient("bob", One, 4002);
        collector.registerClient("bob", One, 4001);
        std::vector<bool> external;
        const trace::Batch batch = collector.takeRecords(at(50));
        for (const trace::Record* each : all<trace::ClientConnected>(batch))
            external.push_back(trace::as<trace::ClientConnected>(*each)->external);
        QCOMPARE(external, (std::vector{true, false, true}));
    }

    /// The cause of an internal client's request is the latest preceding command to that client. External clients have
    /// no such cause.
    void commandsCauseInternalClientRequests() {
        TraceCollector collector(Origin);
        Process process(One);
        process.starts(1);
        collector.registerClient("bob", One, 4000);
        for (std::uint16_t port = 4000; port <= 4001; ++port)
            process.emits(2, Event{trace::ClientConnected{makeClientConnectionId(port, 7), true}});
        const auto issueCommand = [&](std::int64_t ms) {
            collector.expectClientRequest(
                "bob", collector.addEvent(at(ms), {}, {Event{trace::CommandIssued{}}, nullptr, "client"}));
        };
        issueCommand(3);
        for (std::uint16_t port = 4000; port <= 4001; ++port)
            process.emits(4, Event{trace::ClientCall{makeClientConnectionId(port, 7), SessionId{7}, 1, 5, {}}});
        issueCommand(5);
        issueCommand(7);
        process.emits(6, Event{trace::ClientCall{makeClientConnectionId(4000, 7), SessionId{7}, 2, 5, {}}});
        process.emits(8, Event{trace::ClientCall{makeClientConnectionId(4000, 7), SessionId{7}, 3, 5, {}}});
        submit(collector, One, process);
        const trace::Batch batch = collector.takeRecords(at(50));
        const auto commands = all<trace::CommandIssued>(batch);
        std::vector<std::uint64_t> causes;
        for (const trace::Record* call : all<trace::ClientCall>(batch))
            causes.push_back(call->cause);
        QCOMPARE(causes, (std::vector<std::uint64_t>{commands[0]->seq, 0, commands[1]->seq, commands[2]->seq}));
    }

    /// A recipe client's requests and state changes are caused by the last thing it received, starting with the
    /// command.
    void responsesAndEventsCauseRecipeSteps() {
        TraceCollector collector(Origin);
        Process process(One);
        process.starts(1);
        const std::uint64_t command = collector.addEvent(at(2), {}, {Event{trace::CommandIssued{}}, nullptr, "recipe"});
        collector.expectRecipeClientStep("ada", command);
        collector.registerClient("ada", One, 4000);
        const ConnectionId ada = makeClientConnectionId(4000, 7);
        process.emits(3, Event{trace::ClientConnected{ada, false}});
        process.emits(4, Event{trace::ClientCall{ada, SessionId{7}, 1, 5, {}}});
        process.emits(5, Event{trace::ClientReturn{ada, SessionId{7}, 1, 5, {}, {}}});
        collector.addEvent(at(6), Event{trace::ClientLockChanged{}}, {"ada", {}});
        process.emits(7, Event{trace::WatchFired{ada, SessionId{7}, tree::WatchEventType::NodeDeleted, {}}});
        process.emits(8, Event{trace::ClientCall{ada, SessionId{7}, 2, 5, {}}});
        collector.addEvent(at(9), Event{trace::ClientLockChanged{}}, {"eve", {}});  // not an internal client
        collector.expectRecipeClientStep(
            "ada", collector.addEvent(at(10), {}, {Event{trace::CommandIssued{}}, nullptr, "release lock"}));
        process.emits(11, Event{trace::ClientCall{ada, SessionId{7}, 3, 2, {}}});
        submit(collector, One, process);
        const trace::Batch batch = collector.takeRecords(at(50));
        const auto calls = all<trace::ClientCall>(batch);
        const auto lockChanges = all<trace::ClientLockChanged>(batch);
        QCOMPARE(calls[0]->cause, all<trace::CommandIssued>(batch)[0]->seq);
        QCOMPARE(lockChanges[0]->cause, all<trace::ClientReturn>(batch)[0]->seq);
        QCOMPARE(calls[1]->cause, all<trace::WatchFired>(batch)[0]->seq);
        QCOMPARE(lockChanges[1]->cause, std::uint64_t{0});
        QCOMPARE(calls[2]->cause, all<trace::CommandIssued>(batch)[1]->seq);
    }

    /// A command causes the expiry that it requests, but not an expiry triggered by a timer.
    void commandsCauseRequestedExpiries() {
        TraceCollector collector(Origin);
        Process process(One);
        process.starts(1);
        const SessionId requested{7};
        const SessionId silent{8};
        for (const SessionId session : {requested, silent})
            collector.expectSessionExpiry(
                session, collector.addEvent(at(2), {}, {Event{trace::CommandIssued{}}, nullptr, "expire"}));
        process.emits(3, Event{trace::SessionExpired{requested}});
        process.emits(4, Event{trace::TimerFired{trace::TimerKind::SessionTick}});
        process.emits(4, Event{trace::SessionExpired{silent}}, 3);
        process.emits(5, Event{trace::SessionExpired{requested}});
        submit(collector, One, process);
        const trace::Batch batch = collector.takeRecords(at(50));
        std::vector<std::uint64_t> causes;
        for (const trace::Record* expired : all<trace::SessionExpired>(batch))
            causes.push_back(expired->cause);
        const std::uint64_t timer = all<trace::TimerFired>(batch).front()->seq;
        QCOMPARE(causes, (std::vector<std::uint64_t>{all<trace::CommandIssued>(batch).front()->seq, timer, 0}));
    }

    void rejectsOrSkipsInvalidInput() {
        TraceCollector collector(Origin);
        QVERIFY(!collector.feed(One, "R").ok());
        Process one(One);
        one.starts(1);
        std::string bytes = one.bytes();
        bytes.back() ^= 1;
        QVERIFY(!collector.feed(One, bytes).ok());
        QVERIFY(!collector.feed(One, "T").ok());
        Process two(Two);
        two.starts(1);
        two.emits(2, Event{trace::MessageReleased{77, at(2)}});
        two.emits(2, Event{trace::MessageDropped{78, trace::DropReason::Superseded}});
        two.receives(3, Two, Link, 9, trace::MessageKind::Ack);
        submit(collector, Two, two);
        QCOMPARE(names(collector.takeRecords(at(50))), QStringList{u"2 NodeStarted"_s});
    }
};

QTEST_APPLESS_MAIN(TstCollector)

}  // namespace tst_collector

#include "tst_collector.moc"
