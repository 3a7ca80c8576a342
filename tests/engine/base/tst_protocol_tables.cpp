// Tests the tables of message kinds, phases and timers.
#include <QTest>
#include <set>

#include "engine/base/message_kind.h"
#include "engine/base/phase.h"
#include "engine/base/timer_kind.h"

namespace tst_protocol_tables {

using namespace qs;

template <class Enum>
std::vector<Enum> allOf() {
    std::vector<Enum> out;
    for (int i = 0; toString(static_cast<Enum>(i)) != "?"; ++i)
        out.push_back(static_cast<Enum>(i));
    return out;
}

/// Lists the names of the rows that `matches` accepts, in the order of their values.
template <class Enum>
QString namesWhere(const auto& matches) {
    QStringList out;
    for (const Enum each : allOf<Enum>())
        if (matches(each)) out << QString::fromStdString(std::string(toString(each)));
    return out.join(u' ');
}

template <class Enum>
QString allNames() {
    return namesWhere<Enum>([](Enum) { return true; });
}

class TestProtocolTables : public QObject {
    Q_OBJECT
private slots:
    /// Recordings store the values, and scenarios and transcripts use the names. A new row goes at the end.
    void namesAndValuesAreStable() {
        QCOMPARE(allNames<MessageKind>(),
                 "NOTIFICATION FOLLOWERINFO OBSERVERINFO LEADERINFO ACKEPOCH DIFF TRUNC SNAP NEWLEADER ACK UPTODATE "
                 "PROPOSAL COMMIT INFORM REQUEST PING REVALIDATE SYNC SNAPDATA PREPARE PROMISE REJECT ACCEPT ACCEPTED "
                 "CHOSEN ASK END WRITE KEPT READ DIGEST LIST PREVOTE FORWARD HEARTBEAT ENTRIES SNAPSHOT PREVOTED "
                 "REQUESTVOTE VOTED DENIED APPENDENTRIES APPENDED REJECTED INSTALLSNAPSHOT");
        QCOMPARE(allNames<Phase>(),
                 "none election discovery synchronization broadcast pre-vote prepare recovery accept waiting "
                 "pre-candidate candidate elected replication");
        QCOMPARE(allNames<TimerKind>(),
                 "notification finalizeWait initLimit leaderTick syncLimit redial sessionTick containers readOnlyWait "
                 "repeat backoff ask compare heartbeat election");
    }

    void namesParseBack() {
        for (const MessageKind kind : allOf<MessageKind>())
            QVERIFY(parseMessageKind(toString(kind)) == kind);
        for (const TimerKind kind : allOf<TimerKind>())
            QVERIFY(parseTimerKind(toString(kind)) == kind);
        QVERIFY(!parseMessageKind("?"));
        QVERIFY(!parseMessageKind("proposal"));
    }

    void invalidValuesHaveNoProtocol() {
        QVERIFY(typeOf(MessageKind{200}).protocols.empty());
        QVERIFY(typeOf(TimerKind{200}).protocols.empty());
        QVERIFY(!typeOf(Phase{200}).protocol);
    }

    /// A replay of a write and of an election relies on these purposes.
    void everyProtocolWithLeaderHasTheEssentialPurposes() {
        for (const Protocol protocol : protocolsWith(&ProtocolTraits::hasLeader)) {
            std::set<MessagePurpose> messages;
            for (const MessageKind kind : allOf<MessageKind>())
                if (typeOf(kind).protocols.contains(protocol)) messages.insert(typeOf(kind).purpose);
            using enum MessagePurpose;
            for (const MessagePurpose purpose : {Vote, Sync, Proposal, Ack, Request, Heartbeat})
                QVERIFY2(messages.contains(purpose), toString(protocol).data());

            std::set<PhasePurpose> phases;
            for (const Phase phase : allOf<Phase>())
                if (typeOf(phase).protocol == protocol) phases.insert(typeOf(phase).purpose);
            QVERIFY2(phases.contains(PhasePurpose::Election), toString(protocol).data());
            QVERIFY2(phases.contains(PhasePurpose::Replication), toString(protocol).data());
        }
    }

    void onlyTransactionsCarryPaths() { QCOMPARE(namesWhere<MessageKind>(carriesPath), "PROPOSAL INFORM WRITE"); }

    void phaseHasTheCapabilitiesOfItsProtocol() {
        const auto isPassive = [](Phase phase) { return traitsOf(phase).hasPassiveFollowers; };
        QCOMPARE(namesWhere<Phase>(isPassive), "waiting pre-candidate candidate elected replication");
        QCOMPARE(namesWhere<Phase>(isNewlyElected), "elected");
        QVERIFY(!traitsOf(Phase::None).hasLeader);
    }

    void setHasTheCapabilitiesOfAnyMember() {
        const ProtocolSet both = protocol_sets::Paxos | protocol_sets::MultiPaxos;
        QVERIFY(both.contains(Protocol::Paxos));
        QVERIFY(!both.contains(Protocol::Zab));
        QVERIFY(both.has(&ProtocolTraits::hasRoles));
        QVERIFY(both.has(&ProtocolTraits::hasRequestLog));
        QVERIFY(!both.has(&ProtocolTraits::hasReconfiguration));
    }
};

QTEST_APPLESS_MAIN(TestProtocolTables)

}  // namespace tst_protocol_tables

#include "tst_protocol_tables.moc"
