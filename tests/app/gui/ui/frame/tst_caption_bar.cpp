// Tests the caption bar. Its height never changes, and it shows complete sentences as long as they fit.
#include <QAbstractButton>
#include <QAction>
#include <QFontMetrics>
#include <QSignalSpy>
#include <QTest>

#include "app/gui/ui/frame/caption_bar.h"
#include "tests/support/widgets.h"

namespace tst_caption_bar {

using namespace qs;
using namespace qs::ui;
using namespace Qt::StringLiterals;

class TestCaptionBar : public QObject {
    Q_OBJECT

private slots:
    void keepsCompleteSentencesThatFit() {
        const QFontMetrics metrics{QFont()};
        const QString first = u"It leads epoch 2.1 now."_s;
        const QString both = first + u" The others follow it."_s;
        QCOMPARE(fitSentences(both, metrics.horizontalAdvance(both), QFont()), both);
        QCOMPARE(fitSentences(both, metrics.horizontalAdvance(both) - 1, QFont()), first);
        const QString cut = fitSentences(both, metrics.horizontalAdvance(first) - 1, QFont());
        QVERIFY(cut.startsWith(u"It leads"_s));
        QVERIFY(cut.endsWith(u'…'));
        QCOMPARE(fitSentences(u"它领导。其他节点跟随。"_s, metrics.horizontalAdvance(u"它领导。其他节点"_s), QFont()),
                 u"它领导。"_s);
    }

    void wrapsLongSentence() {
        const QFontMetrics metrics{QFont()};
        const QString one = u"ZAB answered nobody at node 2;"_s;
        const QString both = one + u" the store answered everywhere."_s;
        const int width = metrics.horizontalAdvance(both);
        QCOMPARE(firstLineOf(both, width, QFont()), both);
        QCOMPARE(firstLineOf(both, width - 1, QFont()), one);
        QCOMPARE(firstLineOf(both, metrics.horizontalAdvance(u"ZAB answered nobo"_s), QFont()), u"ZAB answered"_s);
        QCOMPARE(firstLineOf(u"甲；乙。"_s, metrics.horizontalAdvance(u"甲；乙"_s), QFont()), u"甲；"_s);
    }

    void linkFollowsTextAndStaysInside() {
        QAction why(u"Why?"_s);
        CaptionBar bar(&why);
        test::showWindow(bar, {600, CaptionBar::Height});
        auto& link = test::child<QAbstractButton>(bar, "sentenceWhy");

        bar.setCaption({u"A title."_s, {}, u"Short."_s});
        const int afterShortText = link.x();
        bar.setCaption({u"A title."_s, {}, u"Many things happened. "_s.repeated(20)});
        QVERIFY(link.x() > afterShortText);
        QVERIFY(link.parentWidget()->rect().contains(link.geometry()));

        const QSignalSpy asked(&why, &QAction::triggered);
        test::click(link);
        QCOMPARE(asked.size(), 1);

        why.setEnabled(false);
        QVERIFY(!link.isVisible());
    }

    void linkNeverStandsAlone() {
        QAction why(u"Why?"_s);
        CaptionBar bar(&why);
        test::showWindow(bar, {600, CaptionBar::Height});
        const auto& link = test::child<QAbstractButton>(bar, "sentenceWhy");
        QVERIFY(!link.isVisible());

        bar.setCaption({u"A title."_s, u"What happened."_s, u"Why."_s});
        const int secondLine = link.y();
        bar.setCaption({u"A title."_s, u"What happened."_s, {}});
        QVERIFY(link.isVisible());
        QVERIFY(link.y() < secondLine);
        QVERIFY(link.x() > bar.fontMetrics().horizontalAdvance(u"A title. What happened."_s));
    }

    void captionDoesNotChangeSize() {
        QAction why(u"Why?"_s);
        CaptionBar bar(&why);
        bar.setCaption({u"A title."_s, u"What happened."_s, u"Why."_s});
        const QSize hint = bar.sizeHint();
        const QSize minHint = bar.minimumSizeHint();
        const QString longText = u"Many things happened to many nodes. "_s.repeated(100);

        bar.setCaption({longText, longText, longText});
        why.setEnabled(false);
        QCOMPARE(bar.sizeHint(), hint);
        QCOMPARE(bar.minimumSizeHint(), minHint);
        QVERIFY(bar.accessibleDescription().contains(longText.trimmed()));
    }
};

QTEST_MAIN(TestCaptionBar)

}  // namespace tst_caption_bar

#include "tst_caption_bar.moc"
