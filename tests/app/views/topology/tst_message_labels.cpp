// Tests that message labels in the topology view overlap nothing and do not move while their message is in flight.
#include <QImage>
#include <QPainter>
#include <QTest>
#include <algorithm>
#include <map>

#include "app/ui/style/fonts.h"
#include "app/views/topology/message_layer.h"
#include "app/views/topology/scene_painter.h"
#include "tests/support/simulator_fixture.h"

namespace tst_message_labels {

using namespace qs;
using namespace qs::app;
using namespace Qt::StringLiterals;

namespace {

/// A simulator and its message layer, painted into an image of a given size.
struct Fixture {
    SimulatorFixture simulator;
    TopologyLayout layout;
    MessageLayer flights{simulator.index, simulator.view};
    QImage image;
    TopologyScene scene;
    std::vector<QRectF> taken;

    Fixture(int voters, QSize size)
        : simulator(voters),
          layout(computeLayout(simulator.index.membership(), {}, size)),
          image(size, QImage::Format_ARGB32_Premultiplied) {
        flights.reset(lightTheme(), uiFont(FontSize::Table), 1, 1);
    }
    const std::vector<LabelPlacer::PlacedLabel>& labels() {
        scene = buildScene(simulator.index, simulator.view, {});
        taken = occupiedBoxes(scene, layout);
        QPainter p(&image);
        flights.paint(p, {scene, layout, {}, simulator.index.now(), taken, {}, {}});
        return flights.labels();
    }
    /// Returns the number of links with a labeled message in flight.
    std::size_t labeledLinkCount() const {
        std::set<DirectedLink> out;
        for (const auto& [sent, flight] : simulator.index.inFlightMessages()) {
            const bool hasLabel =
                messageCategoryOf(flight.message.kind) != MessageCategory::Vote && !messageLabel(flight).isEmpty();
            if (hasLabel && scene.visibleLinks.isMessageVisible(flight, simulator.view))
                out.insert({flight.from, flight.message.to});
        }
        return out.size();
    }
};

}  // namespace

class TestMessageLabels : public QObject {
    Q_OBJECT
private slots:
    void labelsDoNotOverlapOrMove_data() {
        QTest::addColumn<int>("voters");
        QTest::addColumn<QSize>("size");
        for (const int voters : {3, 5, 9})
            for (const QSize size : {QSize(1204, 456), QSize(1364, 600), QSize(1844, 780)})
                QTest::addRow("%d nodes, %d wide", voters, size.width()) << voters << size;
    }
    void labelsDoNotOverlapOrMove() {
        QFETCH(int, voters);
        QFETCH(QSize, size);
        Fixture bench(voters, size);
        bench.simulator.executeCommand("client ada at 1");
        bench.simulator.pass(500);
        std::map<DirectedLink, QRectF> before;
        int shown = 0;
        int missing = 0;
        int moved = 0;
        for (const char* commandText : {"client ada: create /hello a", "client ada: set /hello b", "kill leader"}) {
            bench.simulator.executeCommand(commandText);
            const bool isWrite = commandText[0] == 'c';
            for (int ms = 0; ms < 400; ++ms) {
                bench.simulator.pass(1);
                const std::vector<LabelPlacer::PlacedLabel>& labels = bench.labels();
                std::map<DirectedLink, QRectF> now;
                for (const LabelPlacer::PlacedLabel& label : labels) {
                    QVERIFY(!overlapsAnyNode(bench.layout, label.box));
                    const auto covers = [&](const QRectF& box) { return box.intersects(label.box); };
                    QVERIFY(std::ranges::none_of(bench.taken, covers));
                    QVERIFY(std::ranges::count_if(labels, covers, &LabelPlacer::PlacedLabel::box) == 1);
                    const auto last = before.find(label.link);
                    moved += isWrite && last != before.end() && last->second.size() == label.box.size() &&
                             last->second != label.box;
                    now[label.link] = label.box;
                }
                before = std::move(now);
                shown += static_cast<int>(labels.size());
                if (isWrite) missing += static_cast<int>(bench.labeledLinkCount() - labels.size());
            }
        }
        QVERIFY(shown > 100);
        if (voters == 9) return;  // not all labels fit
        QCOMPARE(missing, 0);
        QVERIFY(moved <= 1);
    }
};

QTEST_MAIN(TestMessageLabels)

}  // namespace tst_message_labels

#include "tst_message_labels.moc"
