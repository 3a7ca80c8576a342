// Tests for Collector, which merges the traces of several processes. They cover record order, causes, message and
// connection IDs, disk content that is already known, and messages lost when a process exits.
#include <QTest>
#include <utility>

#include "engine/server/control/trace_collector.h"
#include "engine/trace/stream/stream_writer.h"
#include "engine/zookeeper/codec/client_protocol.h"
#include "engine/zookeeper/tree/placeholder_txn.h"
#include "tests/support/durations.h"
#include "tests/support/process_trace.h"

namespace tst_collector {

using namespace Qt::StringLiterals;
using namespace qs;
using namespace qs::control;
using namespace qs::test;
using trace::Channel;
using trace::Event;
using trace::MessageKind;

namespace {

constexpr NodeId One{1};
constexpr NodeId Two{2};
constexpr VirtualTime Origin = VirtualTime::ofMs(5'000);

constexpr Time End = 50ms;  ///< Later than the records of most tests.

/// The limits in trace_collector.cpp on the number of takeRecords() calls that wait for a process.
constexpr int MaxSenderWaits = 100;
constexpr int MaxStartupWaits = 600;

/// The ID of a client's connection contains the client's port, by which the collector recognizes the client.
constexpr std::uint16_t ClientPort = 4000;
constexpr SessionId Session{7};
constexpr auto SetData = std::to_underlying(codec::Opcode::SetData);
constexpr auto Delete = std::to_underlying(codec::Opcode::Delete);

/// A disk with the transactions 1 to `txns`. If `inSnapshot` is 0, it has no snapshot.
struct Disk {
    std::uint32_t txns = 0;
    std::uint32_t inSnapshot = 0;
};

VirtualTime at(Time time) {
    return Origin + time;
}

/// The trace that one process writes. Times are relative to Origin.
class Process {
public:
    explicit Process(NodeId self) : m_self(self), m_writer(m_out, trace::EnsembleSettings{Membership::ofSize(3, 0)}) {}

    std::uint64_t emits(Time time, const Event& event, std::uint64_t cause = 0) {
        journal.setTime(at(time));
        journal.setCause(cause);
        return journal.write(m_self, event);
    }
    void starts(Time time) { emits(time, trace::NodeStarted{}); }
    void opens(Time time, NodeId peer, LinkName link, Channel channel = Channel::Quorum) {
        emits(time, trace::ConnectionOpened{peer, channel, link.packedValue});
    }
    std::uint64_t sends(Time time, NodeId to, LinkName link, MessageKind kind) {
        trace::MessageSent event{};
        event.to = to;
        event.kind = kind;
        event.connection = link.packedValue;
        event.expectedAt = at(time);
        return emits(time, event);
    }
    enum Delivery { Sent, AwaitsConnection };
    std::uint64_t votes(Time time, NodeId to, Delivery delivery = Sent) {
        trace::MessageSent event{};
        event.to = to;
        event.channel = Channel::Election;
        event.kind = MessageKind::Notification;
        event.expectedAt = delivery == AwaitsConnection ? VirtualTime::never() : at(time);
        return emits(time, event);
    }
    /// `number` is the position of the message on its connection, starting at 1.
    void receives(Time time, NodeId from, LinkName link, std::uint32_t number, MessageKind kind,
                  Channel channel = Channel::Quorum) {
        emits(time, trace::MessageReceived{WireMessageId{link, number}.packedValue(), from, kind, channel});
    }
    /// Reports the content of the disk. The cause of these records is the start of the process.
    void recovers(Time time, const Disk& disk);
    void receivesVote(Time time, NodeId from, LinkName link) {
        receives(time, from, link, 1, MessageKind::Notification, Channel::Election);
    }
    NodeId self() const { return m_self; }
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

void Process::recovers(Time time, const Disk& disk) {
    using trace::PersistedKind;
    constexpr std::uint64_t Start = 1;
    emits(time, trace::DiskRead{}, Start);
    trace::TxnRef last;
    if (disk.inSnapshot > 0) {
        tree::Tree state;
        for (std::uint32_t i = 1; i <= disk.inSnapshot; ++i)
            state.apply(*txn(i));
        const tree::TxnPtr placeholder = tree::placeholderTxn(Zxid::of(Epoch{1}, disk.inSnapshot));
        last = journal.internTxn(placeholder, {}, std::make_shared<const tree::Tree>(state));
        emits(time, trace::Persisted{PersistedKind::Snapshot, {}, last, placeholder->zxid}, Start);
    }
    for (std::uint32_t i = disk.inSnapshot + 1; i <= disk.txns; ++i) {
        last = journal.internTxn(txn(i), last);
        emits(time, trace::Persisted{PersistedKind::Txn, {}, last, txn(i)->zxid}, Start);
    }
    emits(time, trace::TreeReset{last, Zxid::of(Epoch{1}, disk.txns)}, Start);
}

void submit(TraceCollector& collector, Process& process) {
    QCOMPARE(feed(collector, process.self(), process.bytes()), QString());
}

QStringList names(const trace::Batch& batch) {
    QStringList out;
    for (const trace::Record& r : batch.records)
        out << QString::number(r.node.toByte()) + u' ' + QString::fromUtf8(trace::eventName(r.event).data());
    return out;
}

template <class E>
const E* firstOf(const trace::Batch& batch) {
    return trace::as<E>(*all<E>(batch).at(0));
}

/// Adds the record of a command, and returns the ID by which other records name it as their cause.
std::uint64_t addCommand(TraceCollector& collector, Time time, const char* text) {
    return collector.addEvent(at(time), {}, {Event{trace::CommandIssued{}}, nullptr, text});
}

/// Verifies that the collector waits for a starting process longer than for a sender, but not forever.
void verifyGivesUpOnStartup(TraceCollector& collector) {
    int polls = 0;
    while (collector.takeRecords(at(End)).records.empty())
        QVERIFY(++polls < 10 * MaxStartupWaits);
    QVERIFY(polls > MaxSenderWaits);
}

const LinkName Link = LinkName::of(One, 40'000);

/// Two processes with a connection between them. The collector has returned their records up to 5 ms.
struct ConnectedPair {
    TraceCollector collector{Origin};
    Process one{One};
    Process two{Two};

    ConnectedPair() {
        one.starts(1ms);
        two.starts(1ms);
        one.opens(2ms, Two, Link);
        two.opens(2ms, One, Link);
        namesUpTo(5ms);
    }

    void twoLosesConnection(Time time, std::uint64_t cause = 0) {
        two.emits(time, trace::ConnectionClosed{One, Channel::Quorum, Link.packedValue}, cause);
    }
    QStringList namesUpTo(Time time) {
        submit(collector, one);
        submit(collector, two);
        return names(collector.takeRecords(at(time)));
    }
};

}  // namespace

class TestCollector : public QObject {
    Q_OBJECT
private slots:
    /// The collector gets the receiver's trace before the sender's. The merged trace must still have the send first.
    void ordersReceiveAfterSend() {
        TraceCollector collector(Origin);
        collector.takeRecords(at(0ms));
        const std::uint64_t command = addCommand(collector, 0ms, "restart 1");
        collector.onProcessStarting(at(0ms), One, command);
        Process one(One);
        Process two(Two);
        one.starts(10ms);
        two.starts(11ms);
        one.opens(20ms, Two, Link);
        one.sends(21ms, Two, Link, MessageKind::FollowerInfo);
        two.opens(22ms, One, Link);
        two.receives(22ms, One, Link, 1, MessageKind::FollowerInfo);
        submit(collector, two);
        submit(collector, one);

        const trace::Batch batch = collector.takeRecords(at(100ms));
        QCOMPARE(names(batch),
                 (QStringList{u"0 CommandIssued"_s, u"1 NodeStarted"_s, u"2 NodeStarted"_s, u"1 ConnectionOpened"_s,
                              u"1 MessageSent"_s, u"2 ConnectionOpened"_s, u"2 MessageReceived"_s}));

        // The records are linked across the processes. The send's expectedAt is the time of the receipt.
        const trace::Record& restart = batch.records[0];
        const trace::Record& started = batch.records[1];
        const trace::Record& dialed = batch.records[3];
        const trace::Record& sent = batch.records[4];
        const trace::Record& accepted = batch.records[5];
        const trace::Record& received = batch.records[6];
        QCOMPARE(started.cause, restart.seq);
        QCOMPARE(started.at.ms(), 10);
        QCOMPARE(accepted.cause, dialed.seq);
        QCOMPARE(received.cause, sent.seq);
        QCOMPARE(trace::as<trace::MessageReceived>(received)->sent, sent.seq);
        QCOMPARE(trace::as<trace::MessageSent>(sent)->expectedAt.ms(), 22);
        QCOMPARE(trace::as<trace::MessageSent>(sent)->connection, 1U);
        QCOMPARE(batch.endTime.ms(), 100);
    }

    /// The merged trace stops at a message whose sender has not reported it yet.
    void waitsForSenderTrace() {
        TraceCollector collector(Origin);
        Process one(One);
        Process two(Two);
        one.starts(1ms);
        two.starts(2ms);
        submit(collector, one);
        two.opens(5ms, One, Link);
        two.receives(6ms, One, Link, 1, MessageKind::FollowerInfo);
        two.emits(7ms, trace::ServingStopped{});
        submit(collector, two);

        trace::Batch batch = collector.takeRecords(at(End));
        QCOMPARE(names(batch).last(), u"2 ConnectionOpened"_s);
        QCOMPARE(batch.endTime.ms(), 6);

        one.opens(3ms, Two, Link);
        one.sends(4ms, Two, Link, MessageKind::FollowerInfo);
        submit(collector, one);
        batch = collector.takeRecords(at(60ms));
        QCOMPARE(names(batch), (QStringList{u"1 ConnectionOpened"_s, u"1 MessageSent"_s, u"2 MessageReceived"_s,
                                            u"2 ServingStopped"_s}));
        for (std::size_t i = 1; i < batch.records.size(); ++i)
            QVERIFY(batch.records[i - 1].at <= batch.records[i].at);
    }

    /// A vote that is waiting for a connection is lost when its process exits.
    void dropsUnsentMessagesOfDeadProcess() {
        TraceCollector collector(Origin);
        Process one(One);
        one.starts(1ms);
        one.votes(2ms, Two, Process::AwaitsConnection);
        submit(collector, one);
        collector.onProcessExited(at(3ms), One, 0);

        const trace::Batch batch = collector.takeRecords(at(End));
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
        one.starts(1ms);
        two.starts(1ms);
        one.emits(5ms, trace::ServingStopped{});
        two.emits(7ms, trace::ServingStopped{});
        submit(collector, one);
        submit(collector, two);
        collector.onProcessExited(at(4ms), One, 0);
        QCOMPARE(names(collector.takeRecords(at(End))),
                 (QStringList{u"1 NodeStarted"_s, u"2 NodeStarted"_s, u"1 ServingStopped"_s, u"1 NodeKilled"_s,
                              u"2 ServingStopped"_s}));
    }

    /// The parent of a process that somebody else kills notices the exit later than the peers do.
    void ordersLateExitBeforeItsEffects() {
        ConnectedPair pair;
        pair.twoLosesConnection(10ms);
        pair.two.emits(10ms, trace::ServingStopped{});
        QCOMPARE(pair.namesUpTo(30ms), QStringList());

        pair.collector.onProcessExited(at(40ms), One, 0);
        QCOMPARE(
            names(pair.collector.takeRecords(at(End))),
            (QStringList{u"1 NodeKilled"_s, u"1 ConnectionClosed"_s, u"2 ConnectionClosed"_s, u"2 ServingStopped"_s}));
    }

    void ordersLateExitBeforeConnectionLossOfClient() {
        ConnectedPair pair;
        pair.collector.addEvent(at(10ms), One, {trace::RequestAbandoned{{}, 1, trace::AbandonReason::OutcomeUnknown}});
        pair.collector.onProcessExited(at(20ms), One, 0);
        QCOMPARE(names(pair.collector.takeRecords(at(End))),
                 (QStringList{u"1 NodeKilled"_s, u"1 ConnectionClosed"_s, u"1 RequestAbandoned"_s}));
    }

    void closedConnectionWaitsOnlyBrieflyForSilentPeer() {
        ConnectedPair pair;
        pair.twoLosesConnection(10ms);
        QCOMPARE(pair.namesUpTo(1s), QStringList{u"2 ConnectionClosed"_s});
    }

    void closedConnectionDoesNotWaitForRunningPeer() {
        ConnectedPair pair;
        pair.twoLosesConnection(10ms);
        pair.one.emits(11ms, trace::TimerFired{});
        QCOMPARE(pair.namesUpTo(End), (QStringList{u"2 ConnectionClosed"_s, u"1 TimerFired"_s}));
    }

    void exitDoesNotExplainEarlierTimeout() {
        ConnectedPair pair;
        pair.twoLosesConnection(10ms, pair.two.emits(10ms, trace::TimerFired{}));
        submit(pair.collector, pair.two);
        pair.collector.onProcessExited(at(20ms), One, 0);
        QCOMPARE(names(pair.collector.takeRecords(at(End))).mid(0, 3),
                 (QStringList{u"2 TimerFired"_s, u"2 ConnectionClosed"_s, u"1 NodeKilled"_s}));
    }

    /// Messages in flight on a cut link are held and arrive after the link heals.
    void cutHoldsInFlightMessages() {
        TraceCollector collector(Origin);
        Process one(One);
        one.starts(1ms);
        one.opens(2ms, Two, Link);
        one.sends(3ms, Two, Link, MessageKind::Ping);
        one.sends(6ms, Two, Link, MessageKind::Ping);
        Process two(Two);
        two.starts(1ms);
        two.opens(3ms, One, Link);
        submit(collector, one);
        submit(collector, two);
        collector.addEvent(at(4ms), {}, {Event{trace::FaultChanged{FaultKind::Cut, true, One, Two}}});
        collector.addEvent(at(8ms), {}, {Event{trace::FaultChanged{FaultKind::Cut, false, One, Two}}});
        two.receives(9ms, One, Link, 1, MessageKind::Ping);
        two.receives(9ms, One, Link, 2, MessageKind::Ping);
        submit(collector, two);

        const trace::Batch batch = collector.takeRecords(at(End));
        const auto sent = all<trace::MessageSent>(batch);
        QVERIFY(!trace::as<trace::MessageSent>(*sent.at(0))->expectedAt.isNever());
        QVERIFY(trace::as<trace::MessageSent>(*sent.at(1))->expectedAt.isNever());
        const auto released = all<trace::MessageReleased>(batch);
        QCOMPARE(released.size(), 2U);
        QCOMPARE(trace::as<trace::MessageReleased>(*released[0])->expectedAt.ms(), 9);
        QCOMPARE(all<trace::MessageReceived>(batch).size(), 2U);
    }

    /// The collector stops waiting for a sender after a timeout, or when its process exits.
    void givesUpOnSilentSender() {
        TraceCollector collector(Origin);
        Process one(One);
        Process two(Two);
        one.starts(1ms);
        two.starts(2ms);
        submit(collector, one);
        two.receives(6ms, One, Link, 1, MessageKind::FollowerInfo);
        two.emits(7ms, trace::ServingStopped{});
        submit(collector, two);
        int polls = 0;
        while (all<trace::ServingStopped>(collector.takeRecords(at(End))).empty())
            QVERIFY(++polls < 10 * MaxSenderWaits);
        QVERIFY(polls > MaxSenderWaits / 10);

        two.receives(8ms, One, Link, 2, MessageKind::Ack);
        two.emits(9ms, trace::ServingStopped{});
        submit(collector, two);
        collector.onProcessExited(at(10ms), One, 0);

        const trace::Batch batch = collector.takeRecords(at(End));
        QCOMPARE(names(batch), (QStringList{u"2 ServingStopped"_s, u"1 NodeKilled"_s}));
    }

    /// The collector gives up on a silent sender after many calls to takeRecords(). It counts only the calls in which a
    /// record is waiting for that sender.
    void idleTimeDoesNotCountAgainstSender() {
        TraceCollector collector(Origin);
        Process one(One);
        Process two(Two);
        one.starts(1ms);
        one.opens(2ms, Two, Link);
        two.starts(2ms);
        two.opens(3ms, One, Link);
        submit(collector, one);
        submit(collector, two);
        for (int poll = 0; poll < 100 * MaxSenderWaits; ++poll)
            collector.takeRecords(at(End));
        two.receives(62ms, One, Link, 1, MessageKind::Ping);
        submit(collector, two);
        QVERIFY(collector.takeRecords(at(100ms)).records.empty());

        one.sends(61ms, Two, Link, MessageKind::Ping);
        submit(collector, one);
        QCOMPARE(names(collector.takeRecords(at(100ms))), (QStringList{u"1 MessageSent"_s, u"2 MessageReceived"_s}));
    }

    /// A process has started but has not reported yet. The collector holds back later records from other processes,
    /// because they may depend on its records.
    void waitsForStartingProcess() {
        TraceCollector collector(Origin);
        Process one(One);
        one.starts(1ms);
        submit(collector, one);
        collector.takeRecords(at(5ms));
        collector.onProcessStarting(at(10ms), Two, 0);
        const LinkName votes = LinkName::of(Two, 41'000);
        one.emits(9ms, trace::ServingStopped{});
        one.opens(14ms, Two, votes, Channel::Election);
        one.votes(14ms, Two);
        submit(collector, one);
        QCOMPARE(names(collector.takeRecords(at(End))), QStringList{u"1 ServingStopped"_s});

        Process two(Two);
        two.starts(12ms);
        two.opens(14ms, One, votes, Channel::Election);
        two.receivesVote(15ms, One, votes);
        submit(collector, two);
        QCOMPARE(names(collector.takeRecords(at(End))),
                 (QStringList{u"2 NodeStarted"_s, u"1 MessageSent"_s, u"2 MessageReceived"_s}));
    }

    void givesUpOnStartingProcess() {
        TraceCollector collector(Origin);
        Process one(One);
        one.starts(1ms);
        submit(collector, one);
        collector.takeRecords(at(5ms));
        collector.onProcessStarting(at(10ms), Two, 0);
        one.emits(20ms, trace::ServingStopped{});
        submit(collector, one);

        verifyGivesUpOnStartup(collector);
    }

    void doesNotWaitForFailedStart() {
        TraceCollector collector(Origin);
        Process one(One);
        one.starts(1ms);
        submit(collector, one);
        collector.takeRecords(at(5ms));
        collector.onProcessStarting(at(10ms), Two, 0);
        one.emits(20ms, trace::ServingStopped{});
        submit(collector, one);
        collector.onProcessExited(at(30ms), Two, 0);
        QCOMPARE(names(collector.takeRecords(at(End))), QStringList{u"1 ServingStopped"_s});
    }

    /// The sender switches to a new election connection first. Votes on the old one may arrive until the receiver also
    /// switches.
    void deliversVotesOnOldConnection() {
        TraceCollector collector(Origin);
        Process one(One);
        Process two(Two);
        const LinkName before = LinkName::of(Two, 41'000);
        const LinkName after = LinkName::of(One, 42'000);
        one.starts(1ms);
        two.starts(1ms);
        one.opens(2ms, Two, before, Channel::Election);
        two.opens(2ms, One, before, Channel::Election);
        const auto vote = [&](Time time) { one.votes(time, Two); };
        vote(3ms);
        vote(4ms);
        one.opens(5ms, Two, after, Channel::Election);
        vote(6ms);
        submit(collector, one);
        submit(collector, two);

        const trace::Batch sent = collector.takeRecords(at(10ms));
        QCOMPARE(all<trace::MessageSent>(sent).size(), 3U);
        QVERIFY(all<trace::MessageDropped>(sent).empty());

        two.receivesVote(4ms, One, before);
        two.opens(7ms, One, after, Channel::Election);
        two.receivesVote(8ms, One, after);
        submit(collector, two);

        const trace::Batch arrived = collector.takeRecords(at(End));
        const auto seqOfSent = [&](std::size_t i) { return all<trace::MessageSent>(sent).at(i)->seq; };
        const auto received = all<trace::MessageReceived>(arrived);
        QCOMPARE(received.size(), 2U);
        QCOMPARE(trace::as<trace::MessageReceived>(*received[0])->sent, seqOfSent(0));
        QCOMPARE(trace::as<trace::MessageReceived>(*received[1])->sent, seqOfSent(2));
        const auto dropped = all<trace::MessageDropped>(arrived);
        QCOMPARE(dropped.size(), 1U);
        QCOMPARE(trace::as<trace::MessageDropped>(*dropped[0])->sent, seqOfSent(1));
    }

    /// The receiver switches to a new election connection first. Votes sent on the old one after that are lost.
    void dropsVotesOnAbandonedConnection() {
        TraceCollector collector(Origin);
        Process one(One);
        Process two(Two);
        const LinkName before = LinkName::of(Two, 41'000);
        const LinkName after = LinkName::of(Two, 42'000);
        one.starts(1ms);
        two.starts(1ms);
        one.opens(2ms, Two, before, Channel::Election);
        two.opens(2ms, One, before, Channel::Election);
        two.opens(3ms, One, after, Channel::Election);
        one.votes(4ms, Two);
        one.opens(5ms, Two, after, Channel::Election);
        one.votes(6ms, Two);
        two.receivesVote(7ms, One, after);
        submit(collector, one);
        submit(collector, two);

        const trace::Batch batch = collector.takeRecords(at(End));
        const auto sent = all<trace::MessageSent>(batch);
        QCOMPARE(sent.size(), 2U);
        QCOMPARE(firstOf<trace::MessageDropped>(batch)->sent, sent[0]->seq);
        QCOMPARE(all<trace::MessageDropped>(batch).size(), 1U);
        QCOMPARE(firstOf<trace::MessageReceived>(batch)->sent, sent[1]->seq);
    }

    /// The receiver never accepts the first connection, so the vote on it is lost.
    void dropsVotesOnUnacceptedConnection() {
        TraceCollector collector(Origin);
        Process one(One);
        Process two(Two);
        const LinkName refused = LinkName::of(One, 41'000);
        const LinkName taken = LinkName::of(Two, 42'000);
        one.starts(1ms);
        two.starts(1ms);
        one.opens(2ms, Two, refused, Channel::Election);
        one.votes(3ms, Two);
        one.opens(4ms, Two, taken, Channel::Election);
        two.opens(5ms, One, taken, Channel::Election);
        submit(collector, one);
        submit(collector, two);

        const trace::Batch batch = collector.takeRecords(at(End));
        QCOMPARE(names(batch),
                 (QStringList{u"1 NodeStarted"_s, u"2 NodeStarted"_s, u"1 MessageSent"_s, u"2 MessageDropped"_s}));
    }

    void dropsInFlightMessagesOfDeadProcess() {
        TraceCollector collector(Origin);
        Process one(One);
        Process two(Two);
        one.starts(1ms);
        two.starts(1ms);
        one.opens(2ms, Two, Link);
        one.sends(3ms, Two, Link, MessageKind::FollowerInfo);
        two.opens(4ms, One, Link);
        two.receives(4ms, One, Link, 1, MessageKind::FollowerInfo);
        two.sends(5ms, One, Link, MessageKind::LeaderInfo);
        one.sends(6ms, Two, Link, MessageKind::Ping);
        submit(collector, one);
        submit(collector, two);
        collector.takeRecords(at(6ms));
        const std::uint64_t kill = addCommand(collector, 7ms, "kill 1");
        collector.onProcessExited(at(8ms), One, kill);
        two.emits(9ms, trace::ConnectionClosed{One, Channel::Quorum, Link.packedValue});
        submit(collector, two);

        const trace::Batch batch = collector.takeRecords(at(End));
        QCOMPARE(names(batch), (QStringList{u"0 CommandIssued"_s, u"1 NodeKilled"_s, u"1 ConnectionClosed"_s,
                                            u"1 MessageDropped"_s, u"2 ConnectionClosed"_s, u"2 MessageDropped"_s}));

        // Each step causes the next.
        const trace::Record& command = batch.records[0];
        const trace::Record& killed = batch.records[1];
        const trace::Record& closedAtOne = batch.records[2];
        const trace::Record& closedAtTwo = batch.records[4];
        const trace::Record& droppedAtTwo = batch.records[5];
        QCOMPARE(killed.cause, command.seq);
        QCOMPARE(trace::as<trace::NodeKilled>(killed)->incarnation, 1U);
        QCOMPARE(closedAtOne.cause, killed.seq);
        QCOMPARE(closedAtTwo.cause, closedAtOne.seq);
        QCOMPARE(static_cast<int>(trace::as<trace::MessageDropped>(droppedAtTwo)->reason),
                 static_cast<int>(trace::DropReason::ConnectionBroken));
    }

    /// Connections are identified by port, and ports can be reused. The merged trace gives each connection a distinct
    /// number.
    void reusedPortIsNewConnection() {
        TraceCollector collector(Origin);
        Process one(One);
        one.starts(1ms);
        one.opens(2ms, Two, Link);
        one.emits(3ms, trace::ConnectionClosed{Two, Channel::Quorum, Link.packedValue});
        one.opens(4ms, Two, Link);
        submit(collector, one);

        const trace::Batch batch = collector.takeRecords(at(End));
        const auto opened = all<trace::ConnectionOpened>(batch);
        QCOMPARE(opened.size(), 2U);
        QCOMPARE(trace::as<trace::ConnectionOpened>(*opened[0])->connection, 1U);
        QCOMPARE(trace::as<trace::ConnectionOpened>(*opened[1])->connection, 2U);
    }

    void arrivalIsFoundAfterPortReuse() {
        TraceCollector collector(Origin);
        Process one(One);
        Process two(Two);
        one.starts(1ms);
        two.starts(1ms);
        one.opens(2ms, Two, Link);
        two.opens(2ms, One, Link);
        one.sends(3ms, Two, Link, MessageKind::Ping);
        one.sends(3ms, Two, Link, MessageKind::Ping);
        two.receives(4ms, One, Link, 1, MessageKind::Ping);
        one.emits(5ms, trace::ConnectionClosed{Two, Channel::Quorum, Link.packedValue});
        one.opens(6ms, Two, Link);
        one.sends(7ms, Two, Link, MessageKind::Ping);
        two.receives(8ms, One, Link, 2, MessageKind::Ping);  // This belongs to the first connection.
        two.opens(9ms, One, Link);
        two.receives(20ms, One, Link, 1, MessageKind::Ping);
        submit(collector, one);
        submit(collector, two);

        const trace::Batch batch = collector.takeRecords(at(End));
        const auto sent = all<trace::MessageSent>(batch);
        QCOMPARE(trace::as<trace::MessageSent>(*sent.at(0))->expectedAt.ms(), 4);
        QCOMPARE(trace::as<trace::MessageSent>(*sent.at(2))->expectedAt.ms(), 20);
    }

    /// Two votes wait for a connection. The second supersedes the first, and is sent when the connection opens.
    void tracksQueuedVotes() {
        TraceCollector collector(Origin);
        Process one(One);
        Process two(Two);
        const LinkName votes = LinkName::of(Two, 41'000);
        one.starts(1ms);
        two.starts(1ms);
        const std::uint64_t first = one.votes(2ms, Two, Process::AwaitsConnection);
        const std::uint64_t second = one.votes(3ms, Two, Process::AwaitsConnection);
        one.emits(3ms, trace::MessageDropped{first, trace::DropReason::Superseded});
        one.opens(4ms, Two, votes, Channel::Election);
        one.emits(4ms, trace::MessageReleased{second, at(4ms)});
        two.opens(4ms, One, votes, Channel::Election);
        two.receivesVote(5ms, One, votes);
        submit(collector, one);
        submit(collector, two);

        const trace::Batch batch = collector.takeRecords(at(End));
        const auto sent = all<trace::MessageSent>(batch);
        QCOMPARE(sent.size(), 2U);
        QVERIFY(trace::as<trace::MessageSent>(*sent[0])->expectedAt.isNever());
        QCOMPARE(firstOf<trace::MessageDropped>(batch)->sent, sent[0]->seq);
        const auto* released = firstOf<trace::MessageReleased>(batch);
        QCOMPARE(released->sent, sent[1]->seq);
        QCOMPARE(released->expectedAt.ms(), 5);
        QCOMPARE(firstOf<trace::MessageReceived>(batch)->sent, sent[1]->seq);
        QVERIFY(all<trace::ConnectionOpened>(batch).empty());
    }

    /// A restarted process reports its disk again. The merged trace omits what it already contains.
    void omitsKnownDiskContent() {
        TraceCollector collector(Origin);
        Process before(One);
        before.starts(1ms);
        before.recovers(1ms, {.txns = 3});
        submit(collector, before);

        trace::Batch batch = collector.takeRecords(at(2ms));
        QCOMPARE(all<trace::Persisted>(batch).size(), 3U);
        const trace::TxnRef third = trace::as<trace::Persisted>(*all<trace::Persisted>(batch).back())->txn;
        collector.onProcessExited(at(3ms), One, 0);
        Process after(One);
        after.starts(4ms);
        after.recovers(4ms, {.txns = 3, .inSnapshot = 2});
        submit(collector, after);
        batch = collector.takeRecords(at(End));
        QVERIFY(all<trace::Persisted>(batch).empty());
        QVERIFY(batch.txns.empty());
        QVERIFY(firstOf<trace::TreeReset>(batch)->txn == third);
        QCOMPARE(firstOf<trace::NodeStarted>(batch)->incarnation, 2U);
    }

    void reportsDataLossAfterWipe() {
        TraceCollector collector(Origin);
        Process before(One);
        before.starts(1ms);
        before.recovers(1ms, {.txns = 3});
        submit(collector, before);
        collector.onProcessExited(at(3ms), One, 0);
        collector.addEvent(at(4ms), One, {Event{trace::DiskDamaged{{}, true}}, nullptr, "replaced with an empty disk"});
        Process after(One);
        after.starts(5ms);
        after.recovers(5ms, {.txns = 0});
        submit(collector, after);

        const trace::Batch batch = collector.takeRecords(at(End));
        QCOMPARE(all<trace::DiskLost>(batch).size(), 1U);
    }

    /// Without a DiskLost record, the checkers see a server that has truncated its own log.
    void excusesDataLossOnlyIfFilesWereChanged() {
        for (const bool wereChanged : {false, true}) {
            TraceCollector collector(Origin);
            Process before(One);
            before.starts(1ms);
            before.recovers(1ms, {.txns = 3});
            submit(collector, before);
            collector.onProcessExited(at(3ms), One, 0);
            collector.takeRecords(at(4ms));

            if (wereChanged) collector.onFilesChanged(One);
            Process after(One);
            after.starts(5ms);
            after.recovers(5ms, {.txns = 0});
            submit(collector, after);
            const trace::Batch batch = collector.takeRecords(at(End));
            QCOMPARE(all<trace::DiskLost>(batch).size(), std::size_t{wereChanged});
        }
    }

    /// The ensemble predates the trace, so the first transaction in the trace carries the tree at that point.
    void includesTreeOfPreexistingEnsemble() {
        TraceCollector collector(Origin);
        Process one(One);
        one.starts(1ms);
        one.recovers(1ms, {.txns = 3, .inSnapshot = 2});
        submit(collector, one);

        const trace::Batch batch = collector.takeRecords(at(End));
        QCOMPARE(batch.txns.size(), 2U);
        QVERIFY(batch.txns[0].treeAfterTxn);
        QCOMPARE(batch.txns[0].treeAfterTxn->size(), tree::Tree().size() + 2);
        QVERIFY(!batch.txns[1].treeAfterTxn);
    }

    /// Server 1 has the first two transactions only in a snapshot. Server 2 reports later and has them in its log.
    void fillsHistoryFromAnotherServer() {
        TraceCollector collector(Origin);
        collector.onProcessStarting(at(0ms), One, 0);
        collector.onProcessStarting(at(0ms), Two, 0);
        Process one(One);
        one.starts(1ms);
        one.recovers(1ms, {.txns = 3, .inSnapshot = 2});
        submit(collector, one);
        QVERIFY(collector.takeRecords(at(30ms)).records.empty());

        Process two(Two);
        two.starts(40ms);
        two.recovers(40ms, {.txns = 2});
        submit(collector, two);

        const trace::Batch batch = collector.takeRecords(at(End));
        QCOMPARE(batch.txns.size(), 3U);
        for (const trace::TxnEntry& entry : batch.txns)
            QVERIFY(!entry.treeAfterTxn);
        QVERIFY(collector.tables().zxid(collector.tables().previous({3})) == Zxid::of(Epoch{1}, 2));
    }

    /// The merged trace starts after a timeout even if a process never reports its disk.
    void startsTraceWithoutSilentProcess() {
        TraceCollector collector(Origin);
        collector.onProcessStarting(at(0ms), One, 0);
        collector.onProcessStarting(at(0ms), Two, 0);
        Process one(One);
        one.starts(1ms);
        submit(collector, one);

        verifyGivesUpOnStartup(collector);
    }

    /// The ensemble stops before the merged trace has started. The records received so far must not be lost.
    void keepsRecordsOnEarlyShutdown() {
        TraceCollector collector(Origin);
        collector.onProcessStarting(at(0ms), One, 0);
        collector.onProcessStarting(at(0ms), Two, 0);
        Process one(One);
        one.starts(1ms);
        submit(collector, one);
        QVERIFY(collector.takeRecords(at(End)).records.empty());
        QCOMPARE(names(collector.takeRecords(VirtualTime::never())), QStringList{u"1 NodeStarted"_s});
    }

    void distinguishesClientsOfDifferentServers() {
        TraceCollector collector(Origin);
        for (const NodeId server : {One, Two}) {
            Process process(server);
            process.starts(1ms);
            process.emits(2ms, trace::ClientConnected{ConnectionId{1}, true});
            process.emits(3ms, trace::ClientDisconnected{ConnectionId{1}, {}, {}});
            submit(collector, process);
        }
        const trace::Batch batch = collector.takeRecords(at(End));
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
        process.starts(1ms);
        for (std::uint16_t port = ClientPort; port <= ClientPort + 2; ++port)
            process.emits(2ms, trace::ClientConnected{makeClientConnectionId(port, 7), true});
        submit(collector, process);
        collector.registerClient("ada", Two, ClientPort);
        collector.registerClient("bob", One, ClientPort + 2);
        collector.registerClient("bob", One, ClientPort + 1);
        std::vector<bool> external;

        const trace::Batch batch = collector.takeRecords(at(End));
        for (const trace::Record* each : all<trace::ClientConnected>(batch))
            external.push_back(trace::as<trace::ClientConnected>(*each)->external);
        QCOMPARE(external, (std::vector{true, false, true}));
    }

    /// The cause of an internal client's request is the latest preceding command to that client. External clients have
    /// no such cause.
    void commandsCauseInternalClientRequests() {
        TraceCollector collector(Origin);
        Process process(One);
        process.starts(1ms);
        collector.registerClient("bob", One, ClientPort);
        for (std::uint16_t port = ClientPort; port <= ClientPort + 1; ++port)
            process.emits(2ms, trace::ClientConnected{makeClientConnectionId(port, 7), true});
        const auto issueCommand = [&](Time time) {
            collector.expectClientRequest("bob", addCommand(collector, time, "client"));
        };
        issueCommand(3ms);
        for (std::uint16_t port = ClientPort; port <= ClientPort + 1; ++port)
            process.emits(4ms, trace::ClientCall{makeClientConnectionId(port, 7), Session, 1, SetData, {}});
        issueCommand(5ms);
        issueCommand(7ms);
        process.emits(6ms, trace::ClientCall{makeClientConnectionId(ClientPort, 7), Session, 2, SetData, {}});
        process.emits(8ms, trace::ClientCall{makeClientConnectionId(ClientPort, 7), Session, 3, SetData, {}});
        submit(collector, process);

        const trace::Batch batch = collector.takeRecords(at(End));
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
        process.starts(1ms);
        const std::uint64_t command = addCommand(collector, 2ms, "recipe");
        collector.expectRecipeClientStep("ada", command);
        collector.registerClient("ada", One, ClientPort);
        const ConnectionId ada = makeClientConnectionId(ClientPort, 7);
        process.emits(3ms, trace::ClientConnected{ada, false});
        process.emits(4ms, trace::ClientCall{ada, Session, 1, SetData, {}});
        process.emits(5ms, trace::ClientReturn{ada, Session, 1, SetData, {}, {}});
        collector.addEvent(at(6ms), Event{trace::ClientLockChanged{}}, {"ada", {}});
        process.emits(7ms, trace::WatchFired{ada, Session, tree::WatchEventType::NodeDeleted, {}});
        process.emits(8ms, trace::ClientCall{ada, Session, 2, SetData, {}});
        collector.addEvent(at(9ms), Event{trace::ClientLockChanged{}}, {"eve", {}});  // not an internal client
        collector.expectRecipeClientStep("ada", addCommand(collector, 10ms, "release lock"));
        process.emits(11ms, trace::ClientCall{ada, Session, 3, Delete, {}});
        submit(collector, process);

        const trace::Batch batch = collector.takeRecords(at(End));
        const auto calls = all<trace::ClientCall>(batch);
        const auto lockChanges = all<trace::ClientLockChanged>(batch);
        QCOMPARE(calls[0]->cause, all<trace::CommandIssued>(batch)[0]->seq);
        QCOMPARE(lockChanges[0]->cause, all<trace::ClientReturn>(batch)[0]->seq);
        QCOMPARE(calls[1]->cause, all<trace::WatchFired>(batch)[0]->seq);
        QCOMPARE(lockChanges[1]->cause, 0U);
        QCOMPARE(calls[2]->cause, all<trace::CommandIssued>(batch)[1]->seq);
    }

    /// A command causes the expiry that it requests, but not an expiry triggered by a timer.
    void commandsCauseRequestedExpiries() {
        TraceCollector collector(Origin);
        Process process(One);
        process.starts(1ms);
        const SessionId requested{7};
        const SessionId silent{8};
        for (const SessionId session : {requested, silent})
            collector.expectSessionExpiry(session, addCommand(collector, 2ms, "expire"));
        process.emits(3ms, trace::SessionExpired{requested});
        process.emits(4ms, trace::TimerFired{trace::TimerKind::SessionTick});
        process.emits(4ms, trace::SessionExpired{silent}, 3);
        process.emits(5ms, trace::SessionExpired{requested});
        submit(collector, process);

        const trace::Batch batch = collector.takeRecords(at(End));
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
        one.starts(1ms);
        std::string bytes = one.bytes();
        bytes.back() ^= 1;
        QVERIFY(!collector.feed(One, bytes).ok());
        QVERIFY(!collector.feed(One, "T").ok());

        // These records refer to messages that were never sent.
        Process two(Two);
        two.starts(1ms);
        two.emits(2ms, trace::MessageReleased{77, at(2ms)});
        two.emits(2ms, trace::MessageDropped{78, trace::DropReason::Superseded});
        two.receives(3ms, Two, Link, 9, MessageKind::Ack);
        submit(collector, two);
        QCOMPARE(names(collector.takeRecords(at(End))), QStringList{u"2 NodeStarted"_s});
    }
};

QTEST_APPLESS_MAIN(TestCollector)

}  // namespace tst_collector

#include "tst_collector.moc"
