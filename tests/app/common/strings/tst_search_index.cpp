// Tests which documents fit a question, and in which order.
#include <QTest>

#include "app/common/strings/search_index.h"

namespace tst_search_index {

using namespace qs;
using namespace Qt::StringLiterals;
using Fit = SearchMatch::Fit;

namespace {

enum Document : std::size_t { Quorums, QuorumSizes, Clocks, Glossary, Sites };

SearchIndex exampleIndex() {
    SearchIndex index;
    index.add({.title = u"Why a quorum?"_s});
    index.add({.title = u"Quorum sizes"_s,
               .keywords = u"quorum"_s,
               .passages = {{.label = u"quorum"_s, .text = u"A quorum overlaps every other quorum."_s}},
               .weight = 2});
    index.add({.title = u"Two clocks"_s,
               .passages = {{.label = {}, .text = u"A battery keeps the time."_s},
                            {.label = {}, .text = u"Heartbeats ignore the calendar."_s}}});
    index.add({.title = u"Glossary"_s, .passages = {{.label = u"ballot"_s, .text = u"A numbered attempt."_s}}});
    index.add({.title = u"\u673a\u623f\u90e8\u7f72"_s});  // Data center deployment.
    return index;
}

}  // namespace

class TestSearchIndex : public QObject {
    Q_OBJECT
private slots:
    void exactTitlePrecedesHigherScore() {
        QCOMPARE(exampleIndex().find(u"quorum"_s).at(0).document, QuorumSizes);
        QCOMPARE(exampleIndex().find(u" WHY a quorum"_s).at(0).document, Quorums);
    }

    void unknownSubjectFindsNothing() {
        QVERIFY(exampleIndex().find(u"two generals"_s).empty());
        QVERIFY(exampleIndex().find(u"what is it?"_s).empty());
        QVERIFY(SearchIndex().find(u"quorum"_s).empty());
    }

    void vagueWordIsNotRequired() { QVERIFY(exampleIndex().find(u"explain clocks"_s).at(0).fit == Fit::Subject); }

    void mentionIsOnlyRelated() {
        const SearchMatch match = exampleIndex().find(u"calendar"_s).at(0);
        QVERIFY(match.fit == Fit::Related);
        QCOMPARE(match.passage.value(), 1UZ);
    }

    void wordsOfDifferentPassagesDoNotFit() { QVERIFY(exampleIndex().find(u"battery calendar"_s).empty()); }

    void labelIsSubjectOfItsPassage() {
        const SearchMatch match = exampleIndex().find(u"what is a ballot"_s).at(0);
        QCOMPARE(match.document, Glossary);
        QVERIFY(match.fit == Fit::Subject);
    }

    void toleratesOneTypingError() {
        for (const QString& typed : {u"glosary"_s, u"glossray"_s, u"glossaryy"_s, u"glissary"_s})
            QCOMPARE(exampleIndex().find(typed).at(0).document, Glossary);
        QVERIFY(exampleIndex().find(u"glisary"_s).empty());
    }

    void completesOnlyTheLastWord() {
        QCOMPARE(exampleIndex().find(u"two clo"_s).at(0).document, Clocks);
        QVERIFY(exampleIndex().find(u"clo two"_s).empty());
    }

    /// The question has the two words of the title in the other order, with a preposition between them.
    void splitsChineseIntoKnownWords() {
        const SearchMatch match = exampleIndex().find(u"\u90e8\u7f72\u5728\u673a\u623f"_s).at(0);
        QCOMPARE(match.document, Sites);
        QVERIFY(match.fit == Fit::Subject);
    }
};

QTEST_GUILESS_MAIN(TestSearchIndex)

}  // namespace tst_search_index

#include "tst_search_index.moc"
