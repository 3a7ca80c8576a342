// Tests that the labels of messages cover neither cards nor each other, and that a large election stays readable.
#include <QTest>

#include "app/gui/views/topology/message_layer.h"
#include "tests/support/runs.h"
#include "tests/support/scenes.h"

namespace tst_message_labels {

using namespace qs;
using namespace qs::views;

namespace {

/// The messages on the stage of Explore in a window of 1280x720 pixels.
struct Traffic : test::SimulatedRun {
    MessageLayer layer{index, viewState};
    TopologyScene scene;
    TopologyLayout layout;

    explicit Traffic(int voters) : SimulatedRun({.voterCount = voters}) {}

    const std::vector<MessageLayer::Label>& nextFrame() {
        pass(1ms);
        scene = test::sceneOf(*this);
        layout = test::layoutOf(scene, {968, 398});
        layer.place(scene, layout, {index.now(), MessageLayer::Motion::Moving});
        return layer.labels();
    }

    std::ptrdiff_t visibleMessageCount() const {
        return std::ranges::count_if(index.inFlightMessages(), [this](const auto& each) {
            return scene.visibleLinks.isMessageVisible(each.second, viewState);
        });
    }
};

}  // namespace

class TestMessageLabels : public QObject {
    Q_OBJECT
private slots:
    void everyMessageIsDrawnOrCounted_data() {
        QTest::addColumn<int>("voters");
        for (const int voters : {3, 5, 9})
            QTest::addRow("%d nodes", voters) << voters;
    }
    void everyMessageIsDrawnOrCounted() {
        QFETCH(int, voters);
        Traffic ensemble(voters);
        ensemble.execute("client ada at 1");
        ensemble.pass(500ms);

        int pills = 0;
        int dotsDuringWrites = 0;
        for (const char* commandText : {"client ada: create /hello a", "client ada: set /hello b", "kill leader"}) {
            ensemble.execute(commandText);
            for (int ms = 0; ms < 400; ++ms) {
                std::vector<QRectF> taken;
                std::ptrdiff_t drawn = 0;
                for (const MessageLayer::Label& label : ensemble.nextFrame()) {
                    drawn += label.messageCount;
                    if (label.isDot) {
                        dotsDuringWrites += commandText[0] == 'c';
                        continue;
                    }

                    QVERIFY(!overlapsAnyCard(ensemble.layout, label.box));
                    QVERIFY(!overlapsAny(label.box, taken));
                    taken.push_back(label.box);
                    ++pills;
                }
                QCOMPARE(drawn + ensemble.layer.omittedCount(), ensemble.visibleMessageCount());
            }
        }

        QVERIFY(pills > 100);
        if (voters <= 5) QCOMPARE(dotsDuringWrites, 0);
    }

    void largeElectionDrawsVotesOfOneNodeAtATime() {
        Traffic ensemble(9);
        ensemble.execute("kill leader");

        int crowdedFrames = 0;
        NodeSet shownVoters;
        for (int ms = 0; ms < 400; ++ms) {
            NodeSet senders;
            for (const MessageLayer::Label& label : ensemble.nextFrame()) {
                const model::InFlightMessage& flight = ensemble.index.inFlightMessages().at(label.sentSeq);
                if (flight.message.vote()) senders.insert(flight.from);
            }
            if (ensemble.visibleMessageCount() < 20) continue;

            ++crowdedFrames;
            QVERIFY(senders.size() <= 1);
            shownVoters = shownVoters.unite(senders);
        }
        QVERIFY(crowdedFrames > 10);
        QVERIFY(shownVoters.size() > 1);
    }
};

QTEST_MAIN(TestMessageLabels)

}  // namespace tst_message_labels

#include "tst_message_labels.moc"
