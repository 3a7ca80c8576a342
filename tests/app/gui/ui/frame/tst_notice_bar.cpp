// Tests the notice bar. A notice does not change the bar's size, uses at most two lines and can be closed.
#include <QSignalSpy>
#include <QTest>
#include <QToolButton>

#include "app/gui/ui/frame/notice_bar.h"
#include "app/gui/ui/style/theme.h"
#include "tests/support/widgets.h"

namespace tst_notice_bar {

using namespace qs;
using namespace qs::ui;
using namespace Qt::StringLiterals;

class TestNoticeBar : public QObject {
    Q_OBJECT

private slots:
    void noticeKeepsSizeAndCanBeClosed() {
        applyTheme(lightTheme());
        QWidget window;
        NoticeBar bar(&window);
        bar.setGeometry(0, 0, 500, 40);
        window.show();
        const QSize hint = bar.sizeHint();
        const QSize minHint = bar.minimumSizeHint();
        auto& close = test::child<QToolButton>(bar, "noticeClose");
        QVERIFY(!close.isVisible());
        QVERIFY(bar.noticeRect().isEmpty());

        bar.setNotice(u"Port 2181 is in use."_s);
        const int narrow = bar.noticeRect().width();
        QVERIFY(narrow > 100);
        QVERIFY(narrow < 300);

        bar.setNotice(u"This is a very long notice. "_s.repeated(20));
        QCOMPARE(bar.noticeRect(), QRect(0, 2, 500, 36));
        QCOMPARE(bar.sizeHint(), hint);
        QCOMPARE(bar.minimumSizeHint(), minHint);
        QVERIFY(close.isVisible());
        QVERIFY(bar.noticeRect().contains(close.geometry()));

        const QSignalSpy closed(&bar, &NoticeBar::closeRequested);
        test::click(close);
        QCOMPARE(closed.size(), 1);
    }
};

QTEST_MAIN(TestNoticeBar)

}  // namespace tst_notice_bar

#include "tst_notice_bar.moc"
