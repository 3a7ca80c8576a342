// Tests the ranges in which texts differ.
#include <QTest>

#include "app/views/znodes/editor/text_diff.h"
#include "engine/base/rng.h"

namespace tst_text_diff {

using namespace qs;
using namespace qs::views;
using namespace Qt::StringLiterals;

class TstTextDiff : public QObject {
    Q_OBJECT

private slots:
    void longPasteKeepsOtherLinesMatched() {
        const QString before = u"a\nb\nc"_s;
        const QString after = u"pasted\n"_s.repeated(5000) + u"a\nb\nC"_s;
        QCOMPARE(differencesOf(splitIntoLines(before), splitIntoLines(after)).size(), 2U);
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
            for (const TextDifference& difference : differencesOf(lines, splitIntoLines(text)))
                out.emplace_back(difference[0], difference[1]);
            return out;
        };
        using Ranges = std::vector<std::pair<LineRange, LineRange>>;
        QCOMPARE(between(u"a\nb\nc"_s, u"a\nX\nc\nd"_s), (Ranges{{{1, 2}, {1, 2}}, {{3, 3}, {3, 4}}}));
        QCOMPARE(between(u"a\nb"_s, u"b"_s), (Ranges{{{0, 1}, {0, 0}}}));
        QCOMPARE(between(u"a"_s, u"a"_s), Ranges());
    }
};

QTEST_MAIN(TstTextDiff)

}  // namespace tst_text_diff

#include "tst_text_diff.moc"
