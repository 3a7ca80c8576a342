#include <QTest>

#include "app/gui/views/txn_log/grid_geometry.h"

namespace tst_grid_geometry {

using namespace qs;
using namespace qs::views;

namespace {

GridGeometry grid(int scrollX = 0) {
    GridGeometry geometry;
    geometry.metrics = {.rowHeaderWidth = 100, .rowHeight = 25, .cellWidth = 30};
    geometry.viewport = {700, 200};
    geometry.rowCount = 3;
    geometry.columnCount = 1'000'000;
    geometry.scrollX = scrollX;
    return geometry;
}

}  // namespace

class TestGridGeometry : public QObject {
    Q_OBJECT
private slots:
    void hitTestFindsVisibleCells_data() {
        QTest::addColumn<int>("scroll");
        QTest::newRow("start") << 0;
        QTest::newRow("between cells") << 47;
        QTest::newRow("end") << grid().maxScrollX();
    }
    void hitTestFindsVisibleCells() {
        QFETCH(int, scroll);
        const GridGeometry geometry = grid(scroll);
        const auto [first, last] = geometry.visibleColumns();
        QVERIFY(first < last);
        QVERIFY(last <= geometry.columnCount);

        int found = 0;
        for (std::size_t column = first; column < last; ++column) {
            for (std::size_t row = 0; row < geometry.rowCount; ++row) {
                const QPoint center = geometry.cellRect({row, column}).center();
                if (!geometry.bodyRect().contains(center)) continue;
                QCOMPARE(geometry.cellAt(center), std::optional(GridCell{row, column}));
                ++found;
            }
        }
        QVERIFY(found >= 3 * 19);
    }

    void hitTestFindsNothingOutsideBody() {
        GridGeometry geometry = grid();
        QVERIFY(!geometry.cellAt({50, 60}));
        QVERIFY(!geometry.cellAt({300, 190}));
        QVERIFY(!geometry.cellAt({300, 3 * 25 + 5}));
        geometry.columnCount = 2;
        QVERIFY(!geometry.cellAt({100 + 61, 50}));
        QCOMPARE(geometry.maxScrollX(), 0);
    }

    void scrollsNoFurtherThanNeeded() {
        const GridGeometry geometry = grid(300);
        QCOMPARE(geometry.scrollPositionFor(15), 300);
        QCOMPARE(geometry.scrollPositionFor(2), 60);
        QCOMPARE(geometry.scrollPositionFor(40), 41 * 30 - 600);
        QCOMPARE(geometry.scrollPositionFor(999'999), geometry.maxScrollX());
    }

    void zoomKeepsCellUnderMouse() {
        const GridGeometry before = grid(29'000'000);
        GridGeometry after = before;
        after.metrics.cellWidth = 84;
        after.scrollX = scrollAfterZoom(before, after, 400);
        QCOMPARE(after.cellAt({400, 50}), before.cellAt({400, 50}));
    }
};

QTEST_APPLESS_MAIN(TestGridGeometry)

}  // namespace tst_grid_geometry

#include "tst_grid_geometry.moc"
