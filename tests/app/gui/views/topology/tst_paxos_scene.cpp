// Tests the Paxos topology view: layout for any number of nodes, message cards, and links.
#include <QAction>
#include <QContextMenuEvent>
#include <QMenu>
#include <QTest>

#include "app/gui/ui/style/fonts.h"
#include "app/gui/views/topology/message_card_layer.h"
#include "app/gui/views/topology/paxos_layout.h"
#include "app/gui/views/topology/paxos_painter.h"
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

/// Two proposers and one learner, and the message cards of their topology view.
struct PaxosTopology : test::SimulatedRun {
    MessageCardLayer layer{index, viewState};

    explicit PaxosTopology(int acceptors = 3)
        : SimulatedRun(
              {.protocol = Protocol::Paxos, .paxosSettings = {PaxosRules::withSeparateRoles(2, acceptors, 1)}}) {}

    TopologyLayout layoutIn(QSizeF size = {1204, 456}) const {
        return computePaxosLayout(index.settings().paxosRules, size, 1);
    }
    void placeCards(const TopologyLayout& layout,
                    MessageCardLayer::MotionMode mode = MessageCardLayer::MotionMode::Paused,
                    std::uint64_t highlighted = 0) {
        layer.placeMessageCards(test::sceneOf(*this), layout, index.now(), mode, highlighted);
    }
};

QRectF boxOf(const TopologyLayout& layout, NodeId node) {
    const QPointF center = layout.nodeCenters.at(node);
    const auto size = layout.nodeBoxSizes.find(node);
    const QSizeF half =
        size == layout.nodeBoxSizes.end() ? QSizeF(layout.nodeRadius, layout.nodeRadius) : size->second / 2;
    return {center - QPointF(half.width(), half.height()), 2 * half};
}

}  // namespace

class TestPaxosScene : public QObject {
    Q_OBJECT
private slots:
    void nodesFitWithoutOverlap_data() {
        QTest::addColumn<QSizeF>("size");
        QTest::newRow("1280x720 with a panel") << QSizeF(844, 456);
        QTest::newRow("1280x720") << QSizeF(1204, 456);
        QTest::newRow("1440x900") << QSizeF(1364, 600);
    }
    void nodesFitWithoutOverlap() {
        QFETCH(QSizeF, size);
        for (int count = 1; count <= 9; ++count) {
            for (const PaxosRules& rules :
                 {PaxosRules::withSeparateRoles(count, count, count), PaxosRules::withCombinedRoles(count)}) {
                const TopologyLayout layout = computePaxosLayout(rules, size, 1);
                const QRectF available(0, layout.headlineArea.bottom(), size.width(),
                                       layout.tallyArea.top() - layout.headlineArea.bottom());
                const std::vector<NodeId> nodes = rules.allNodes().nodes();
                for (const NodeId a : nodes) {
                    QVERIFY2(available.contains(boxOf(layout, a)), qPrintable(u"%1 of %2"_s.arg(a.value).arg(count)));
                    for (const NodeId b : nodes)
                        QVERIFY2(a == b || !boxOf(layout, a).intersects(boxOf(layout, b)),
                                 qPrintable(u"%1 and %2 of %3"_s.arg(a.value).arg(b.value).arg(count)));
                }
            }
        }
    }

    void cardsDoNotOverlapNodesOrEachOther() {
        PaxosTopology ensemble;
        ensemble.execute("propose P1 tea");
        ensemble.execute("propose P2 coffee");
        const TopologyLayout layout = ensemble.layoutIn();
        std::size_t maxCards = 0;
        for (int i = 0; i < 200; ++i) {
            ensemble.pass(1ms);
            ensemble.placeCards(layout, MessageCardLayer::MotionMode::Moving);
            maxCards = std::max(maxCards, ensemble.layer.cards().size());
            for (std::size_t a = 0; a < ensemble.layer.cards().size(); ++a) {
                for (std::size_t b = 0; b < a; ++b)
                    QVERIFY(!ensemble.layer.cards()[a].box.intersects(ensemble.layer.cards()[b].box));
                for (const auto& [node, center] : layout.nodeCenters)
                    QVERIFY(!boxOf(layout, node).contains(ensemble.layer.cards()[a].box.center()));
            }
        }
        QVERIFY(maxCards >= 6);
    }

    /// The labels below a proposer stay readable while its messages are held, regardless of the number of acceptors.
    void cardsDoNotCoverNodeLabels_data() {
        QTest::addColumn<int>("acceptors");
        QTest::addColumn<QSizeF>("size");
        for (const int acceptors : {3, 5, 6})
            for (const QSizeF size : {QSizeF(844, 456), QSizeF(1004, 600)})
                QTest::addRow("%d in %d", acceptors, int(size.width())) << acceptors << size;
    }
    void cardsDoNotCoverNodeLabels() {
        QFETCH(const int, acceptors);
        QFETCH(const QSizeF, size);
        PaxosTopology ensemble(acceptors);
        ensemble.executeEach({"hold all->all", "propose P1 tea", "propose P2 coffee"});
        ensemble.pass(20ms);
        const TopologyLayout layout = ensemble.layoutIn(size);
        const TopologyScene scene = test::sceneOf(ensemble);
        QPixmap sheet(size.toSize());
        QPainter painter(&sheet);
        const std::vector<QRectF> taken = paintPaxosScene(painter, scene, layout, lightTheme());
        // The nodes, and two lines below each proposer and the learner.
        QCOMPARE(taken.size(), scene.nodes.size() + 6);

        ensemble.layer.placeMessageCards(scene, layout, ensemble.index.now(), MessageCardLayer::MotionMode::Paused, 0,
                                         taken);
        QCOMPARE(int(ensemble.layer.cards().size()) + ensemble.layer.omittedMessageCount(), 2 * acceptors);
        QVERIFY(ensemble.layer.omittedMessageCount() <= (acceptors > 5 ? 2 : 0));

        for (const MessageCardLayer::PlacedCard& card : ensemble.layer.cards()) {
            QVERIFY(card.box.top() > layout.headlineArea.bottom());
            QVERIFY(card.box.bottom() < layout.tallyArea.top());
            for (const QRectF& box : taken)
                QVERIFY2(!card.box.intersects(box), qPrintable(card.text));
        }
    }

    /// The link between a proposer and a learner passes the acceptors. A fault marker on it must not cover any of them.
    void faultMarkersDoNotCoverAcceptors() {
        PaxosTopology ensemble;
        ensemble.execute("hold all->all");
        ensemble.execute("cut P2->L1");
        const TopologyLayout layout = ensemble.layoutIn();
        const std::vector<QRectF> marks = linkFaultBoxes(test::sceneOf(ensemble), layout);
        QVERIFY(marks.size() >= 11);
        for (const QRectF& mark : marks)
            for (const NodeId acceptor : ensemble.index.settings().paxosRules.acceptors.nodes())
                QVERIFY(!mark.intersects(boxOf(layout, acceptor)));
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
            const auto promised = [&ensemble] { return test::sceneOf(ensemble).paxos->nodes[2].promisedBallot; };
            QCOMPARE(promised(), u"1.1"_s);
            ensemble.execute("kill A1");
            QCOMPARE(promised(), variant.isComplete() ? u"1.1"_s : QString());
            QVERIFY(!presenterOf(ensemble.index)
                         .describeNode(ensemble.index.node(NodeId{3}), ensemble.index)
                         .join(u' ')
                         .contains(u"Promised to reject"_s));
        }
    }

    void repeatedMessagesShareCardOnTheirLink() {
        PaxosTopology ensemble;
        ensemble.executeEach({"hold all->all", "propose P1 tea", "propose P2 coffee"});
        ensemble.pass(2s);
        QVERIFY(ensemble.index.inFlightMessages().size() > 12);
        const TopologyLayout layout = ensemble.layoutIn();
        ensemble.placeCards(layout, MessageCardLayer::MotionMode::Moving);
        QCOMPARE(ensemble.layer.cards().size(), std::size_t{6});  // one PREPARE from each proposer to each acceptor

        for (const MessageCardLayer::PlacedCard& card : ensemble.layer.cards()) {
            QVERIFY(card.messageCount > 1);
            const InFlightMessage& flight = ensemble.index.inFlightMessages().at(card.sentSeq);
            const QLineF line = linkLine(layout, {flight.from, flight.message.to});
            const double part = (card.box.center().x() - line.x1()) / line.dx();
            QVERIFY(std::abs(line.pointAt(part).y() - card.box.center().y()) < card.box.height());
        }
    }

    /// A card's arrow points to the receiver. The highlighted message represents all messages that share its card.
    void cardsPointToTheReceiver() {
        PaxosTopology ensemble;
        ensemble.execute("propose P1 tea");
        ensemble.pass(12ms);  // promises are in flight
        ensemble.execute("hold all->all");
        ensemble.execute("propose P2 coffee");
        ensemble.pass(2s);
        const std::uint64_t last = ensemble.index.inFlightMessages().rbegin()->first;
        const TopologyLayout layout = ensemble.layoutIn();
        ensemble.placeCards(layout, MessageCardLayer::MotionMode::Paused, last);
        bool isThere = false;
        for (const MessageCardLayer::PlacedCard& card : ensemble.layer.cards()) {
            const InFlightMessage& flight = ensemble.index.inFlightMessages().at(card.sentSeq);
            const QPointF direction = layout.nodeCenters.at(flight.message.to) - layout.nodeCenters.at(flight.from);
            QCOMPARE(std::cos(card.directionAngle) > 0, direction.x() > 0);
            isThere = isThere || card.sentSeq == last;
        }
        QVERIFY(isThere);
    }

    /// Each card is either on its own link and no other, or labeled with its sender and receiver.
    void cardIsOnOneLinkOrNamesIt_data() {
        QTest::addColumn<int>("acceptors");
        QTest::addColumn<QSizeF>("size");
        QTest::addColumn<bool>("isCrowded");
        QTest::newRow("enough space") << 3 << QSizeF(1004, 456) << false;
        QTest::newRow("crowded") << 5 << QSizeF(720, 456) << true;
    }
    void cardIsOnOneLinkOrNamesIt() {
        QFETCH(int, acceptors);
        QFETCH(QSizeF, size);
        QFETCH(bool, isCrowded);
        PaxosTopology ensemble(acceptors);
        ensemble.execute("propose P1 tea");
        ensemble.pass(12ms);  // promises for P1's ballot are in flight
        ensemble.execute("hold all->all");
        ensemble.execute("propose P2 coffee");
        ensemble.pass(100ms);
        ensemble.execute("propose P1 tea");
        const TopologyLayout layout = ensemble.layoutIn(size);
        const TopologyScene scene = test::sceneOf(ensemble);
        ensemble.placeCards(layout);
        int named = 0;
        for (const MessageCardLayer::PlacedCard& card : ensemble.layer.cards()) {
            const InFlightMessage& flight = ensemble.index.inFlightMessages().at(card.sentSeq);
            const QString route = nodeDisplayName(flight.from, ensemble.index.tables()) + u"→"_s +
                                  nodeDisplayName(flight.message.to, ensemble.index.tables());
            QCOMPARE(card.text.startsWith(route + u' '), card.showsRoute);
            if (card.showsRoute) {
                ++named;
                continue;
            }
            const QLineF own = linkLine(layout, {flight.from, flight.message.to});
            QVERIFY(distanceToSegment(card.box.center(), own) < 1);
            for (const LinkItem& link : scene.links) {
                const QLineF line = lineBetweenNodes(layout, link.from, link.to);
                const bool isOwn = line == own || line == QLineF(own.p2(), own.p1());
                QVERIFY2(isOwn || distanceToSegment(card.box.center(), line) > 8, qPrintable(card.text));
            }
        }
        QVERIFY(ensemble.layer.cards().size() >= 6);
        QCOMPARE(named > 0, isCrowded);
    }

    /// Going back to the caption "A2 accepted it and reported it in its promise" shows that promise.
    void messageOfEarlierCaptionHasCard() {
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
            ensemble.placeCards(layout);
            return std::ranges::count_if(ensemble.layer.cards(), [&](const MessageCardLayer::PlacedCard& card) {
                const trace::Record& record = ensemble.index.records().at(card.sentSeq);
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
            MessageCardLayer fresh(ensemble.index, ensemble.viewState);
            fresh.placeMessageCards(test::sceneOf(ensemble), layout, ensemble.index.now(),
                                    MessageCardLayer::MotionMode::Paused);
            for (const std::uint64_t sent : described)
                QCOMPARE(std::ranges::count(fresh.cards(), sent, &MessageCardLayer::PlacedCard::sentSeq), 1);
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
        ensemble.placeCards(layout);
        QCOMPARE(std::ranges::count_if(ensemble.layer.cards(),
                                       [&](const auto& card) { return ensemble.layer.isHighlighted(card); }),
                 0);
    }

    void deliveryDoesNotMoveOtherCards() {
        PaxosTopology ensemble;
        ensemble.executeEach({"hold all->all", "propose P1 tea", "propose P2 coffee"});
        ensemble.pass(100ms);
        const TopologyLayout layout = ensemble.layoutIn(QSizeF(844, 456));
        const auto place = [&] {
            ensemble.placeCards(layout);
            return ensemble.layer.cards();
        };

        auto before = place();
        QCOMPARE(before.size(), std::size_t{6});

        while (!before.empty()) {
            const InFlightMessage first = ensemble.index.inFlightMessages().at(before.front().sentSeq);
            ensemble.execute(command::Drop{deliverCommand(first.from, first.message, first.sentSeq).messages});
            const auto after = place();
            QCOMPARE(after.size(), before.size() - 1);
            for (const MessageCardLayer::PlacedCard& card : after)
                QCOMPARE(card.box,
                         std::ranges::find(before, card.sentSeq, &MessageCardLayer::PlacedCard::sentSeq)->box);
            before = after;
        }
    }

    void newestBallotAlwaysHasTally() {
        const auto titles = [](const std::vector<bool>& chosen, std::size_t capacity) {
            std::vector<BallotTallyItem> tallies;
            for (const bool isChosen : chosen) {
                tallies.emplace_back();
                tallies.back().title = QString::number(tallies.size());
                tallies.back().isChosen = isChosen;
            }
            QString out;
            for (const BallotTallyItem& tally : selectTallies(capacity, tallies))
                out += tally.title;
            return out;
        };

        QCOMPARE(titles({true, true, true, false}, 2), u"34"_s);
        QCOMPARE(titles({true, false, false, false}, 2), u"14"_s);
        QCOMPARE(titles({true, false}, 1), u"2"_s);
        QCOMPARE(titles({true, false}, 4), u"12"_s);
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

    void linksConnectDifferentRoles() {
        PaxosTopology ensemble;
        SceneInteractionState focus;
        focus.hoveredItem = {NodeId{1}, {}};
        const TopologyScene scene = test::sceneOf(ensemble, focus);
        QStringList links;
        for (const LinkItem& link : scene.links)
            links << nodeDisplayName(link.from, ensemble.index.tables()) +
                         nodeDisplayName(link.to, ensemble.index.tables());
        QCOMPARE(links, (QStringList{u"P1A1"_s, u"P1A2"_s, u"P1A3"_s, u"P1L1"_s}));
    }
};

QTEST_MAIN(TestPaxosScene)

}  // namespace tst_paxos_scene

#include "tst_paxos_scene.moc"
