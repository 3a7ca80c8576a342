// Tests that command completion offers the right kind of word at each position.
#include <QTest>

#include "app/gui/views/events/completion.h"
#include "engine/trace/command/command.h"

namespace tst_completion {

using namespace qs;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

const CompletionVocabulary& vocabulary() {
    static const CompletionVocabulary out{{u"1"_s, u"2"_s, u"3"_s}, {u"ada"_s}, {u"/app"_s, u"/app/x"_s, u"/zoo"_s}};
    return out;
}

QStringList at(const QString& line) {
    return completionsOf(line, line.size(), vocabulary()).candidates;
}

}  // namespace

class TestCompletion : public QObject {
    Q_OBJECT

private slots:
    void completesByPosition_data() {
        QTest::addColumn<QString>("line");
        QTest::addColumn<QStringList>("offered");
        const auto row = [](const QString& line, const QStringList& offered) {
            QTest::newRow(qPrintable(line)) << line << offered;
        };
        row(u"de"_s, {u"deliver"_s, u"delay"_s});
        row(u"kill l"_s, {u"leader"_s});
        row(u"fire fin"_s, {u"finalizeWait"_s});
        row(u"fire syncLimit 2"_s, {});
        row(u"hold PROP"_s, {u"PROPOSAL"_s});
        row(u"hold tim"_s, {u"timers"_s});
        row(u"hold timers foll"_s, {u"follower"_s, u"followers"_s});
        row(u"hold PROPOSAL 2"_s, {u"2->"_s, u"2<->"_s});
        row(u"hold PROPOSAL 2->"_s, {u"2->leader"_s, u"2->follower"_s, u"2->followers"_s, u"2->observers"_s,
                                     u"2->minority"_s, u"2->majority"_s, u"2->all"_s, u"2->1"_s, u"2->2"_s, u"2->3"_s});
        row(u"hold PROPOSAL 2->1 path=/app"_s, {u"path=/app/x"_s});
        row(u"cut c"_s, {u"client"_s});
        row(u"drop client "_s, {u"ada"_s});
        row(u"cut client ada at l"_s, {u"leader"_s});
        row(u"delay client ada "_s, {u"500ms"_s, u"ok"_s});
        row(u"cut 1<->l"_s, {u"1<->leader"_s});
        row(u"delay 1->2 200ms p"_s, {u"pareto"_s});
        row(u"disk 1 s"_s, {u"slow"_s, u"short"_s, u"sync"_s, u"swap"_s});
        row(u"heal a"_s, {u"all"_s, u"all->"_s, u"all<->"_s});
        row(u"client "_s, {u"ada:"_s});
        row(u"client ada: s"_s, {u"set"_s, u"sync"_s, u"setacl"_s});
        row(u"client ada: get /app"_s, {u"/app/x"_s});
        row(u"client ada: create -"_s, {u"-e"_s, u"-s"_s, u"-c"_s, u"-t"_s, u"-w"_s, u"-r"_s});
        row(u"kill h"_s, {u"holder"_s});
        row(u"freeze client "_s, {u"ada"_s});
        row(u"release client "_s, {u"ada"_s});
        row(u"recipe reg"_s, {u"registry"_s});
        row(u"recipe config /config v"_s, {u"value="_s});
        row(u"recipe lock /lock w"_s, {u"wake=next"_s, u"wake=all"_s});
        row(u"nonsense "_s, {});
    }
    void completesByPosition() {
        QFETCH(QString, line);
        QFETCH(QStringList, offered);
        QCOMPARE(at(line), offered);
    }

    void offersOnlyWordsOfCurrentProtocol() {
        CompletionVocabulary paxos = vocabulary();
        paxos.protocol = qs::Protocol::Paxos;
        QCOMPARE(completionsOf(u"hold PRO"_s, 8, paxos).candidates,
                 (QStringList{u"PROMISE"_s, u"proposers->"_s, u"proposers<->"_s}));
        QCOMPARE(completionsOf(u"pro"_s, 3, paxos).candidates, QStringList{u"propose"_s});
        QCOMPARE(completionsOf(u"kill l"_s, 6, paxos).candidates, QStringList{u"learners"_s});
        QVERIFY(at(u"pro"_s).isEmpty());
    }

    /// The parser accepts every verb that is offered for an empty line.
    void parserKnowsEveryOfferedVerb() {
        for (const QString& verb : at(QString())) {
            const auto parsed = qs::command::parse(verb.toStdString());
            QVERIFY2(parsed.ok() || parsed.error().location.english != "column 1", qPrintable(verb));
        }
    }

    void completesOnlyWordAtCursor() {
        const Completions found = completionsOf(u"kill lea 2"_s, 8, vocabulary());
        QCOMPARE(found.wordStart, qsizetype{5});
        QCOMPARE(found.candidates, QStringList{u"leader"_s});
    }
};

QTEST_GUILESS_MAIN(TestCompletion)

}  // namespace tst_completion

#include "tst_completion.moc"
