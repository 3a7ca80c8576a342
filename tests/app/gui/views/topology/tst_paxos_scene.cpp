// Tests the Paxos topology view: its cards, the labels of its messages, and its links.
#include <QAction>
#include <QContextMenuEvent>
#include <QMenu>
#include <QTest>

#include "app/gui/views/topology/message_layer.h"
#include "app/gui/views/topology/scene_painter.h"
#include "app/gui/views/topology/topology_canvas.h"
#include "app/model/index/caption_causes.h"
#include "app/model/run/manual_delivery.h"
#include "app/model/text/paxos_text.h"
#include "app/model/text/protocol_presenter.h"
#include "tests/support/runs.h"
#include "tests/support/scenes.h"
#include "tests/support/widgets.h"

namespace tst_paxos_scene {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

/// Two proposers and one learner, and the message labels of their topology view.
struct PaxosTopology : test::SimulatedRun {
    MessageLayer layer{index, viewState};

    explicit PaxosTopology(int acceptors = 3)
        : SimulatedRun(
              {.protocol = Protocol::Paxos, .paxosSettings = {PaxosRules::withSeparateRoles(2, acceptors, 1)}}) {}

    /// The default is the size of a lesson's stage in a window of 1280x720 pixels.
    TopologyLayout layoutIn(QSizeF size = {880, 430}) const { return test::layoutOf(test::sceneOf(*this), size); }
    void placeLabels(const TopologyLayout& layout, MessageLayer::Motion motion = MessageLayer::Motion::Paused,
                     std::uint64_t highlighted = 0) {
        layer.place(test::sceneOf(*this), layout, {index.now(), motion, highlighted});
    }
};

}  // namespace

class TestPaxosScene : public QObject {
    Q_OBJECT
private slots:
    /// A student delivers the held messages by their labels.
    void everyHeldMessageHasLabelBesideItsAcceptor_data() {
        QTest::addColumn<int>("acceptors");
        QTest::newRow("three acceptors") << 3;
        QTest::newRow("five acceptors") << 5;
    }
    void everyHeldMessageHasLabelBesideItsAcceptor() {
        QFETCH(const int, acceptors);
        PaxosTopology ensemble(acceptors);
        ensemble.executeEach({"hold all->all", "propose P1 tea", "propose P2 coffee"});
        ensemble.pass(20ms);
        const TopologyLayout layout = ensemble.layoutIn();
        ensemble.placeLabels(layout);
        QCOMPARE(std::ssize(ensemble.layer.labels()), 2 * acceptors);

        std::vector<QRectF> taken;
        for (const MessageLayer::Label& label : ensemble.layer.labels()) {
            QVERIFY2(!label.isDot, qPrintable(label.text));
            QVERIFY(!overlapsAnyCard(layout, label.box) && !overlapsAny(label.box, taken));
            taken.push_back(label.box);

            const QRectF receiver = layout.card(ensemble.index.inFlightMessages().at(label.sentSeq).message.to);
            QVERIFY(receiver.adjusted(-label.box.width(), 0, 0, 0).contains(label.box.center()));
        }
    }

    /// The link between a proposer and a learner passes the acceptors. A fault marker on it must not cover any of them.
    void faultMarkersDoNotCoverAcceptors() {
        PaxosTopology ensemble;
        ensemble.execute("hold all->all");
        ensemble.execute("cut P2->L1");
        const TopologyLayout layout = ensemble.layoutIn();
        const std::vector<FaultLabel> marks = placeFaultLabels(test::sceneOf(ensemble), layout);
        QVERIFY(marks.size() >= 9);
        for (const FaultLabel& mark : marks)
            QVERIFY(!overlapsAnyCard(layout, mark.box));
    }

    /// A crashed acceptor cannot promise anything, so it shows what is on its disk. In the forgetful variant, the disk
    /// has no promise.
    void crashedAcceptorShowsPersistedState() {
        for (const ProtocolVariant variant :
             {ProtocolVariant(), ProtocolVariant::without({Rule::PaxosDurablePromise})}) {
            simulator::SimulatorConfig config{.protocol = Protocol::Paxos, .variant = variant};
            config.paxosSettings.rules.variant = variant;
            test::SimulatedRun ensemble(config);
            ensemble.execute("hold PROMISE all->all");
            ensemble.execute("propose P1 tea");
            ensemble.pass(100ms);
            const auto promised = [&ensemble] { return test::sceneOf(ensemble).nodes[2].data.position.value; };
            QCOMPARE(promised(), u"1.1"_s);
            ensemble.execute("kill A1");
            QCOMPARE(promised(), variant.isComplete() ? u"1.1"_s : QString());
            QVERIFY(!presenterOf(ensemble.index)
                         .describeNode(ensemble.index.node(NodeId{3}), ensemble.index)
                         .join(u' ')
                         .contains(u"Promised to reject"_s));
        }
    }

    void repeatedMessagesShareLabel() {
        PaxosTopology ensemble;
        ensemble.executeEach({"hold all->all", "propose P1 tea", "propose P2 coffee"});
        ensemble.pass(2s);
        QVERIFY(ensemble.index.inFlightMessages().size() > 12);
        const TopologyLayout layout = ensemble.layoutIn();
        ensemble.placeLabels(layout, MessageLayer::Motion::Moving);
        QCOMPARE(ensemble.layer.labels().size(), 6UZ);  // one PREPARE from each proposer to each acceptor

        for (const MessageLayer::Label& label : ensemble.layer.labels())
            QVERIFY(label.messageCount > 1);
    }

    /// A label's arrow points to the receiver. The highlighted message represents all messages that share its label.
    void labelsPointToTheReceiver() {
        PaxosTopology ensemble;
        ensemble.execute("propose P1 tea");
        ensemble.pass(12ms);  // promises are in flight
        ensemble.execute("hold all->all");
        ensemble.execute("propose P2 coffee");
        ensemble.pass(2s);
        const std::uint64_t last = ensemble.index.inFlightMessages().rbegin()->first;
        const TopologyLayout layout = ensemble.layoutIn();
        ensemble.placeLabels(layout, MessageLayer::Motion::Paused, last);
        bool isThere = false;
        for (const MessageLayer::Label& label : ensemble.layer.labels()) {
            const InFlightMessage& flight = ensemble.index.inFlightMessages().at(label.sentSeq);
            const QPointF direction = layout.card(flight.message.to).center() - layout.card(flight.from).center();
            QCOMPARE(std::cos(label.directionAngle) > 0, direction.x() > 0);
            isThere = isThere || label.sentSeq == last;
        }
        QVERIFY(isThere);
    }

    /// Going back to the caption "A2 accepted it and reported it in its promise" shows that promise.
    void messageOfEarlierCaptionHasLabel() {
        PaxosTopology ensemble;
        ensemble.executeEach({"propose P1 tea", "propose P2 coffee"}, 3s);
        const auto& captions = ensemble.index.captions().captions();
        const auto isForced = [](const Caption& each) {
            const auto* proposed = trace::as<trace::ValueProposed>(each.record);
            return proposed && proposed->reporter;
        };

        const auto forced = std::ranges::find_if(captions, isForced);
        QVERIFY(forced != captions.end());

        ensemble.index.seekToRecord(forced->record.seq);
        const TopologyLayout layout = ensemble.layoutIn();
        const auto promiseOf = [&](NodeId acceptor) {
            ensemble.placeLabels(layout);
            return std::ranges::count_if(ensemble.layer.labels(), [&](const MessageLayer::Label& label) {
                const trace::Record& record = ensemble.index.records().at(label.sentSeq);
                const auto& sent = std::get<trace::MessageSent>(record.event);
                return record.node == acceptor && sent.kind == MessageKind::Promise && sent.ballot()->value.index != 0;
            });
        };

        const NodeId reporter = trace::as<trace::ValueProposed>(forced->record)->reporter;
        QVERIFY(!ensemble.index.inFlightMessages().contains(
            paxosMessageSeqsOf(*forced, ensemble.index.records(), forced->record.seq).front()));
        QCOMPARE(promiseOf(reporter), 1);

        ensemble.index.goLive();
        QCOMPARE(promiseOf(reporter), 0);
    }

    /// Stepping back to a caption such as "A1, A2 and A3 promise ballot 1.2" shows every message that it describes.
    void stepBackShowsAllMessagesOfCaption() {
        PaxosTopology ensemble;
        ensemble.executeEach({"propose P1 tea", "propose P2 coffee"}, 3s);
        const TopologyLayout layout = ensemble.layoutIn();
        int captionCount = 0;
        for (const Caption& each : ensemble.index.captions().captions()) {
            const bool isBegun = trace::as<trace::BallotStarted>(each.record) != nullptr;
            if (!isBegun && !trace::as<trace::BallotPromised>(each.record)) continue;
            ++captionCount;
            ensemble.index.seekToRecord(ensemble.index.captions().cursorFor(each).recordSeq);
            QCOMPARE(ensemble.index.captions().captionAt(ensemble.index.shownState().seq())->record.seq,
                     each.record.seq);
            const auto described =
                paxosMessageSeqsOf(each, ensemble.index.records(), ensemble.index.shownState().seq());
            QCOMPARE(static_cast<int>(described.size()), isBegun ? 3 : each.nodes.size());
            MessageLayer fresh(ensemble.index, ensemble.viewState);
            fresh.place(test::sceneOf(ensemble), layout, {ensemble.index.now()});
            for (const std::uint64_t sent : described)
                QCOMPARE(std::ranges::count(fresh.labels(), sent, &MessageLayer::Label::sentSeq), 1);
        }
        QCOMPARE(captionCount, 4);
    }

    /// At "Your command. P2 prepares ballot 1.2", none of the messages that the caption describes has been sent yet.
    void commandCaptionHighlightsNoMessages() {
        PaxosTopology ensemble;
        ensemble.execute("propose P1 tea");
        QVERIFY(ensemble.passUntil([&] { return !ensemble.index.inFlightMessages().empty(); }));

        ensemble.execute("propose P2 coffee");
        ensemble.pass(3s);
        std::uint64_t command = ensemble.index.records().lastSeq();
        while (!trace::as<trace::CommandIssued>(ensemble.index.records().at(command)))
            --command;
        ensemble.index.seekToRecord(command);
        const Caption* before = ensemble.index.captions().captionAt(command);
        QVERIFY(before);
        QVERIFY(!paxosMessageSeqsOf(*before, ensemble.index.records(), command).empty());

        const TopologyLayout layout = ensemble.layoutIn();
        ensemble.placeLabels(layout);
        QCOMPARE(std::ranges::count_if(ensemble.layer.labels(),
                                       [&](const auto& label) { return ensemble.layer.isHighlighted(label); }),
                 0);
    }

    void deliveryDoesNotMoveOtherLabels() {
        PaxosTopology ensemble;
        ensemble.executeEach({"hold all->all", "propose P1 tea", "propose P2 coffee"});
        ensemble.pass(100ms);
        const TopologyLayout layout = ensemble.layoutIn(QSizeF(844, 456));
        const auto place = [&] {
            ensemble.placeLabels(layout);
            return ensemble.layer.labels();
        };

        auto before = place();
        QCOMPARE(before.size(), 6UZ);

        while (!before.empty()) {
            const InFlightMessage first = ensemble.index.inFlightMessages().at(before.front().sentSeq);
            ensemble.execute(command::Drop{deliverCommand(first.from, first.message, first.sentSeq).messages});
            const auto after = place();
            QCOMPARE(after.size(), before.size() - 1);
            for (const MessageLayer::Label& label : after)
                QCOMPARE(label.box, std::ranges::find(before, label.sentSeq, &MessageLayer::Label::sentSeq)->box);
            before = after;
        }
    }

    void doubleClickDeliversOnlyThatMessage() {
        PaxosTopology ensemble;
        TopologyCanvas canvas(ensemble.index, ensemble.viewState, ensemble);
        test::showWindow(canvas, {1204, 456});
        ensemble.execute("hold all->all");
        ensemble.execute("propose P1 tea");
        ensemble.pass(100ms);
        canvas.setTime(ensemble.index.now());
        canvas.grab();
        QPoint at;
        for (int x = 0; x < canvas.width() && at.isNull(); x += 4)
            for (int y = 0; y < canvas.height() && at.isNull(); y += 4)
                if (canvas.toolTipFor(QPointF(x, y)).contains(u"PREPARE"_s)) at = {x, y};
        QVERIFY(!at.isNull());

        test::click(canvas, at);
        QCOMPARE(ensemble.submitted, QStringList());
        QVERIFY(ensemble.viewState.selectedRecord() != 0);
        const quint64 sent = ensemble.viewState.selectedRecord();
        QTest::mouseDClick(&canvas, Qt::LeftButton, {}, at);
        QCOMPARE(ensemble.submitted.size(), 1);

        ensemble.pass(1ms);
        QVERIFY(!ensemble.index.inFlightMessages().contains(sent));

        // The context menu offers to deliver or drop the message.
        canvas.setTime(ensemble.index.now());
        canvas.grab();
        const auto isThere = [&](int x, int y) { return canvas.toolTipFor(QPointF(x, y)).contains(u"PREPARE"_s); };
        for (int i = 0; i < canvas.width() / 4 * (canvas.height() / 4) && !isThere(at.x(), at.y()); ++i)
            at = {i % (canvas.width() / 4) * 4, i / (canvas.width() / 4) * 4};
        QContextMenuEvent asked(QContextMenuEvent::Mouse, at, canvas.mapToGlobal(at));
        QCoreApplication::sendEvent(&canvas, &asked);
        const auto& menu = test::child<QMenu>(canvas);
        const auto actions = menu.actions();
        const auto drop = std::ranges::find(actions, u"Drop"_s, &QAction::text);
        QVERIFY(drop != actions.end());

        const std::size_t before = ensemble.index.inFlightMessages().size();
        (*drop)->trigger();
        ensemble.flush();
        QCOMPARE(ensemble.index.inFlightMessages().size(), before - 1);
    }

    void cardsShowWhatEachRoleKnows() {
        PaxosTopology ensemble;
        ensemble.executeEach({"propose P1 tea", "propose P2 coffee"}, 3s);

        QStringList cards;
        for (const NodeItem& node : test::sceneOf(ensemble).nodes)
            cards << u"%1 %2 %3"_s.arg(node.roleText, node.data.subject, node.data.value);
        QCOMPARE(cards[1], u"Proposer proposes tea"_s);
        QCOMPARE(cards[2], u"Acceptor accepted 1.2: tea"_s);
        QCOMPARE(cards[5], u"Learner learned tea"_s);
        QCOMPARE(test::sceneOf(ensemble).nodes[1].clients.chips.at(0).name, u"wants coffee"_s);
    }

    void linksConnectDifferentRoles() {
        PaxosTopology ensemble;
        SceneOptions focus;
        focus.hoveredItem = NodeId{1};
        const TopologyScene scene = test::sceneOf(ensemble, focus);
        QStringList links;
        for (const LinkItem& link : scene.links)
            links << nodeDisplayName(link.from, ensemble.index.tables()) +
                         nodeDisplayName(link.to, ensemble.index.tables());
        QCOMPARE(links.join(u' '), u"P1A1 P1A2 P1A3 P1L1 P2A1 P2A2 P2A3 A1L1 A2L1 A3L1"_s);
    }
};

QTEST_MAIN(TestPaxosScene)

}  // namespace tst_paxos_scene

#include "tst_paxos_scene.moc"
