// Tests where a second window is placed on the screen.
#include <QTest>

#include "app/gui/ui/widgets/window_placement.h"

namespace tst_window_placement {

using namespace qs;
using namespace qs::ui;

class TestWindowPlacement : public QObject {
    Q_OBJECT
private slots:
    void placesWindowBesideOther_data() {
        QTest::addColumn<QRect>("other");
        QTest::addColumn<QPoint>("expected");
        QTest::newRow("to the right") << QRect(0, 40, 1000, 800) << QPoint(1000, 40);
        QTest::newRow("to the left") << QRect(900, 40, 1000, 800) << QPoint(260, 40);
        QTest::newRow("overlapping") << QRect(100, 40, 1720, 800) << QPoint(1180, 40);
        QTest::newRow("other window fills the screen") << QRect(0, 0, 1920, 1080) << QPoint(1280, 24);
        QTest::newRow("clamped to the bottom edge") << QRect(0, 900, 1000, 800) << QPoint(1000, 560);
    }
    void placesWindowBesideOther() {
        QFETCH(QRect, other);
        QFETCH(QPoint, expected);
        const QRect screen(0, 24, 1920, 1056);
        const QPoint found = positionBeside({640, 520}, other, screen);
        QCOMPARE(found, expected);
        QVERIFY(screen.contains(QRect(found, QSize(640, 520))));
    }
};

QTEST_MAIN(TestWindowPlacement)

}  // namespace tst_window_placement

#include "tst_window_placement.moc"
