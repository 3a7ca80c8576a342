// Tests the line-based three-way merge and the ranges in which texts differ.
#include <QTest>

#include "app/views/znodes/editor/text_merge.h"
#include "engine/base/rng.h"

namespace tst_text_merge {

using namespace qs::app;
using namespace Qt::StringLiterals;

class TstTextMerge : public QObject {
    Q_OBJECT

private slots:
    void merges_data() {
        QTest::addColumn<QString>("base");
        QTest::addColumn<QString>("mine");
        QTest::addColumn<QString>("theirs");
        QTest::addColumn<QString>("merged");
        QTest::addColumn<int>("conflicts");
        QTest::newRow("nothing changed") << u"a\nb"_s << u"a\nb"_s << u"a\nb"_s << u"a\nb"_s << 0;
        QTest::newRow("only mine") << u"a\nb"_s << u"a\nB"_s << u"a\nb"_s << u"a\nB"_s << 0;
        QTest::newRow("only theirs") << u"a\nb"_s << u"a\nb"_s << u"A\nb"_s << u"A\nb"_s << 0;
        QTest::newRow("different places") << u"a\nb\nc"_s << u"A\nb\nc"_s << u"a\nb\nC\nd"_s << u"A\nb\nC\nd"_s << 0;
        QTest::newRow("same change") << u"a\nb"_s << u"a\nX"_s << u"a\nX"_s << u"a\nX"_s << 0;
        QTest::newRow("conflicting changes") << u"a\nb\nc"_s << u"a\nM\nc"_s << u"a\nT\nc"_s << u"a\nM\nc"_s << 1;
        QTest::newRow("one line") << u"a"_s << u"m"_s << u"t"_s << u"m"_s << 1;
        QTest::newRow("theirs deleted, mine added elsewhere")
            << u"a\nb\nc"_s << u"0\na\nb\nc"_s << u"a\nc"_s << u"0\na\nc"_s << 0;
        QTest::newRow("adjacent lines") << u"a\nb\nc"_s << u"a\nM\nc"_s << u"T\nb\nC"_s << u"T\nM\nC"_s << 0;
        QTest::newRow("added after a change") << u"a\nb"_s << u"a\nM\nb"_s << u"A\nB"_s << u"A\nM\nB"_s << 0;
        QTest::newRow("deleted beside a change") << u"a\nb\nc"_s << u"a\nc"_s << u"a\nb\nC"_s << u"a\nC"_s << 0;
        QTest::newRow("a conflict beside a change")
            << u"a\nb\nc"_s << u"a\nM\nc"_s << u"a\nT\nC"_s << u"a\nM\nC"_s << 1;
        QTest::newRow("two lines of one conflict") << u"a\nb"_s << u"M\nN"_s << u"T\nU"_s << u"M\nN"_s << 1;
        QTest::newRow("both add at the same position")
            << u"a\nb"_s << u"a\nM\nb"_s << u"a\nT\nb"_s << u"a\nM\nb"_s << 1;
        QTest::newRow("both add the same") << u"a\nb"_s << u"a\nX\nb"_s << u"a\nX\nb"_s << u"a\nX\nb"_s << 0;
        QTest::newRow("one adds it with a change") << u"a\nb"_s << u"A\nX\nb"_s << u"a\nX\nb"_s << u"A\nX\nb"_s << 1;
        QTest::newRow("changed and deleted") << u"a\nb\nc"_s << u"a\nM\nc"_s << u"a\nc"_s << u"a\nM\nc"_s << 1;
        QTest::newRow("empty base") << QString() << u"m"_s << QString() << u"m"_s << 0;
    }
    void merges() {
        QFETCH(QString, base);
        QFETCH(QString, mine);
        QFETCH(QString, theirs);
        QFETCH(QString, merged);
        QFETCH(int, conflicts);
        const MergeResult result = mergeLines(base, mine, theirs);
        QCOMPARE(result.text, merged);
        QCOMPARE(result.conflictCount, conflicts);
    }

    void firstConflictLineRefersToMergedText() {
        QCOMPARE(mergeLines(u"a\nb\nc"_s, u"a\nb\nM"_s, u"0\na\nb\nT"_s).firstConflictLine, 4);
    }

    void commaBeforeNewLastKeyIsNotConflict() {
        const auto json = [](const QString& end) {
            return u"{\n  \"a\": [\n    1,\n    2\n  ],\n  \"log\": %1\n}\n"_s.arg(end);
        };
        const MergeResult merged = mergeJsonLines(json(u"1"_s), json(u"2"_s), json(u"1,\n  \"region\": {}"_s));
        QCOMPARE(merged.text, json(u"2,\n  \"region\": {}"_s));
        QCOMPARE(merged.conflictCount, 0);
    }

    void mergesDistantChangesInLongText() {
        QString base;
        for (int i = 0; i < 50'000; ++i)
            base += u"<%1>\n"_s.arg(i);
        const auto changed = [](QString text, int line) { return text.replace(u"<%1>"_s.arg(line), u"new"_s); };
        const QString mine = changed(changed(base, 1), 49'000);
        const MergeResult result = mergeLines(base, mine, changed(base, 20'000));
        QCOMPARE(result.conflictCount, 0);
        QVERIFY(result.text == changed(mine, 20'000));
    }

    void longPasteKeepsOtherLinesMatched() {
        const QString pasted = u"pasted\n"_s.repeated(5000);
        const MergeResult result = mergeLines(u"a\nb\nc\nd\ne"_s, pasted + u"a\nb\nc\nd\nE"_s, u"a\nb\nC\nd\ne"_s);
        QCOMPARE(result.conflictCount, 0);
        QVERIFY(result.text == pasted + u"a\nb\nC\nd\nE"_s);
    }

    void matchesAsManyLinesAsReferenceLcs() {
        qs::Rng rng(1);
        const QString letters = u"abc"_s;
        const auto anyLines = [&] {
            TextLines out(static_cast<qsizetype>(rng.uniformBelow(12)));
            for (QStringView& line : out)
                line = QStringView(letters).sliced(static_cast<qsizetype>(rng.uniformBelow(3)), 1);
            return out;
        };
        for (int round = 0; round < 5000; ++round) {
            const TextLines a = anyLines();
            const TextLines b = anyLines();
            int longest[13][13] = {};
            for (int i = 0; i < a.size(); ++i)
                for (int j = 0; j < b.size(); ++j)
                    longest[i + 1][j + 1] =
                        a[i] == b[j] ? longest[i][j] + 1 : std::max(longest[i][j + 1], longest[i + 1][j]);
            int matched = 0;
            int last = -1;
            for (int line = -1; const int origin : originalLineIndices(a, b)) {
                ++line;
                if (origin < 0) continue;
                QVERIFY(origin > std::exchange(last, origin) && a[line] == b[origin]);
                ++matched;
            }
            QCOMPARE(matched, longest[a.size()][b.size()]);
        }
    }

    void differencesAreRangesBetweenCommonLines() {
        const auto between = [](const QString& base, const QString& text) {
            std::vector<std::pair<LineRange, LineRange>> out;
            const TextLines lines = splitIntoLines(base);
            for (const TextDifference& difference :
                 differencesOf({originalLineIndices(lines, lines), originalLineIndices(splitIntoLines(text), lines)}))
                out.emplace_back(difference[0], difference[1]);
            return out;
        };
        using Ranges = std::vector<std::pair<LineRange, LineRange>>;
        QCOMPARE(between(u"a\nb\nc"_s, u"a\nX\nc\nd"_s), (Ranges{{{1, 2}, {1, 2}}, {{3, 3}, {3, 4}}}));
        QCOMPARE(between(u"a\nb"_s, u"b"_s), (Ranges{{{0, 1}, {0, 0}}}));
        QCOMPARE(between(u"a"_s, u"a"_s), Ranges());
    }
};

QTEST_MAIN(TstTextMerge)

}  // namespace tst_text_merge

#include "tst_text_merge.moc"
