// Tests the table of protocol-specific keywords.
#include <QTest>

#include "engine/trace/command/protocol_keywords.h"

namespace tst_protocol_keywords {

using namespace qs;
using namespace qs::command;

class TestProtocolKeywords : public QObject {
    Q_OBJECT

    /// Returns true if the keyword is specific to some of the protocols.
    static bool isProtocolSpecific(KeywordKind kind, std::string_view word) {
        return std::ranges::any_of(AllProtocols, [&](Protocol each) { return !supportsKeyword(each, kind, word); });
    }

private slots:
    /// Only Multi-Paxos shares message types with others. Every new type must be added to the table.
    void everyMessageAndTimerHasItsProtocol() {
        for (int i = 0; i <= static_cast<int>(LastMessageKind); ++i) {
            const std::string_view word = toString(static_cast<MessageKind>(i));
            const auto isOwner = [&](Protocol each) { return supportsKeyword(each, KeywordKind::Message, word); };
            const bool isShared =
                (isOwner(Protocol::Paxos) || isOwner(Protocol::Raft)) && isOwner(Protocol::MultiPaxos);
            QVERIFY2(std::ranges::count_if(AllProtocols, isOwner) == (isShared ? 2 : 1), word.data());
        }
        for (int i = 0; i <= static_cast<int>(LastTimerKind); ++i) {
            const std::string_view word = toString(static_cast<TimerKind>(i));
            QVERIFY2(isProtocolSpecific(KeywordKind::Timer, word), word.data());
        }
    }

    void detectsUnsupportedKeywords_data() {
        QTest::addColumn<Protocol>("protocol");
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("word");
        const auto row = [](Protocol protocol, const char* text, const char* word) {
            QTest::addRow("%s: %s", toString(protocol).data(), text) << protocol << QString(text) << QString(word);
        };
        row(Protocol::Zab, "hold PROMISE 1->2", "PROMISE");
        row(Protocol::Zab, "kill 1,A2", "A2");
        row(Protocol::Zab, "cut 1->learners", "learners");
        row(Protocol::Zab, "fire compare 1", "compare");
        row(Protocol::Zab, "propose 1 tea", "propose");
        row(Protocol::Zab, "release lock", "");
        row(Protocol::Zab, "cut minority<->majority", "");
        row(Protocol::Paxos, "drop WRITE A1->P1", "WRITE");
        row(Protocol::Paxos, "hold ACCEPT P1->A1 path=/a", "path");
        row(Protocol::Paxos, "kill leader", "leader");
        row(Protocol::Paxos, "restart all not observers", "observers");
        row(Protocol::Paxos, "client a: get /a", "client");
        row(Protocol::Paxos, "kill client a", "client");
        row(Protocol::Paxos, "skew A1 3s", "skew");
        row(Protocol::Paxos, "fire repeat P1", "");
        row(Protocol::MultiPaxos, "hold PROPOSAL 1->2", "PROPOSAL");
        row(Protocol::MultiPaxos, "reset 1<->2", "");
        row(Protocol::MultiPaxos, "hold ACCEPT leader->all zxid=0:5", "");
        row(Protocol::Eventual, "hold PROPOSAL 1->2", "PROPOSAL");
        row(Protocol::Eventual, "recipe lock /l", "recipe");
        row(Protocol::Eventual, "kill holder", "holder");
        row(Protocol::Eventual, "reset 1<->2", "reset");
        row(Protocol::Eventual, "reset client a", "");
        row(Protocol::Eventual, "cut leader<->followers", "");
    }
    void detectsUnsupportedKeywords() {
        QFETCH(const Protocol, protocol);
        QFETCH(const QString, text);
        QFETCH(const QString, word);
        const auto found = findUnsupportedKeyword(protocol, parse(text.toStdString()).value());
        QCOMPARE(found ? QString::fromStdString(found->keyword) : QString(), word);
    }

    void errorNamesBothProtocols() {
        QCOMPARE(findUnsupportedKeyword(Protocol::Paxos, KeywordKind::Timer, "compare")->error.english,
                 std::string("compare applies only to the AP store, but this ensemble runs Paxos"));
        QCOMPARE(findUnsupportedKeyword(Protocol::Zab, KeywordKind::Timer, "repeat")->error.english,
                 std::string("repeat applies only to Paxos and the AP store, but this ensemble runs ZAB"));
    }
};

QTEST_APPLESS_MAIN(TestProtocolKeywords)

}  // namespace tst_protocol_keywords

#include "tst_protocol_keywords.moc"
