// Tests where a second window is placed on the screen.
#include <QTest>

#include "app/gui/ui/widgets/window_placement.h"

namespace tst_window_placement {

using namespace qs;
using namespace qs::ui;

/// The available part of a screen of 1920x1080 with a bar at the top.
constexpr QRect Screen(0, 24, 1920, 1056);
constexpr int Width = 640;
constexpr int Height = 520;

class TestWindowPlacement : public QObject {
    Q_OBJECT
private slots:
    void placesWindowBesideOther_data() {
        QTest::addColumn<QRect>("other");
        QTest::addColumn<QPoint>("expected");
        QTest::newRow("to the right") << QRect(0, 40, 1000, 800) << QPoint(1000, 40);
        QTest::newRow("to the left") << QRect(900, 40, 1000, 800) << QPoint(900 - Width, 40);
        QTest::newRow("overlapping") << QRect(100, 40, 1720, 800) << QPoint(100 + 1720 - Width, 40);
        QTest::newRow("other window fills the screen") << QRect(0, 0, 1920, 1080) << QPoint(1920 - Width, Screen.top());
        QTest::newRow("clamped to the bottom edge") << QRect(0, 900, 1000, 800) << QPoint(1000, 1080 - Height);
    }
    void placesWindowBesideOther() {
        QFETCH(QRect, other);
        QFETCH(QPoint, expected);
        const QPoint found = positionBeside({Width, Height}, other, Screen);
        QCOMPARE(found, expected);
        QVERIFY(Screen.contains(QRect(found, QSize(Width, Height))));
    }
};

QTEST_MAIN(TestWindowPlacement)

}  // namespace tst_window_placement

#include "tst_window_placement.moc"
