// Tests that shortened texts stay distinct.
#include <QFontMetricsF>
#include <QRandomGenerator>
#include <QTest>

#include "app/gui/ui/style/distinct_text.h"
#include "app/gui/ui/style/fonts.h"

namespace tst_distinct_text {

using namespace qs::ui;
using namespace Qt::StringLiterals;

class TestDistinctText : public QObject {
    Q_OBJECT

private slots:
    void keepsTextThatFits() {
        QCOMPARE(elideAmong(u"/a/b"_s, {u"/a/c"_s}, uiFont(FontSize::Table), 200, Qt::ElideMiddle), u"/a/b"_s);
    }

    void tellsWhatAnExcerptCanStandFor() {
        QVERIFY(canStandFor(u"/fl…ader…info"_s, u"/flink/leader/connection_info"_s));
        QVERIFY(!canStandFor(u"/fl…jobs…info"_s, u"/flink/leader/connection_info"_s));
        QVERIFY(!canStandFor(u"ab…ba"_s, u"aba"_s));
    }

    /// The texts differ from one original in a single character, at any position.
    void similarTextsStayDistinctAndFit() {
        QRandomGenerator random(7);
        const QFont font = uiFont(FontSize::Table);
        for (int round = 0; round < 300; ++round) {
            QString original;
            for (int length = random.bounded(30, 300); length > 0; --length)
                original += u"abcdef/_-"_s[random.bounded(9)];

            QStringList texts;
            for (int i = 0; i < 4; ++i)
                texts << QString(original).replace(random.bounded(original.size()), 1, QString::number(i));

            const int width = random.bounded(140, 400);
            const Qt::TextElideMode mode = round % 2 == 0 ? Qt::ElideMiddle : Qt::ElideRight;
            QSet<QString> drawn;
            for (const QString& text : std::as_const(texts)) {
                const QString elided = elideAmong(text, texts, font, width, mode);
                QVERIFY2(canStandFor(elided, text), qPrintable(elided));
                // Qt elides in whole pixels.
                QVERIFY2(QFontMetricsF(font).horizontalAdvance(elided) <= width + 1, qPrintable(elided));
                drawn << elided;
            }
            QCOMPARE(drawn.size(), texts.size());
        }
    }
};

QTEST_MAIN(TestDistinctText)

}  // namespace tst_distinct_text

#include "tst_distinct_text.moc"
