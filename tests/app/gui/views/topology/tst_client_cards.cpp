// Tests client cards: their text, which clients get one, and their placement.
#include <QTest>

#include "app/gui/views/topology/client_cards.h"
#include "tests/support/durations.h"

namespace tst_client_cards {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;
using test::Time;

namespace {

constexpr Time Now = 20s;

/// Returns a client on node 4 that wrote /hello and received the response at `respondedAt`.
PlacedClient client(const std::string& name, Time respondedAt = Now) {
    analysis::RequestOutcome last;
    last.client = name;
    last.request.verb = command::ClientVerb::Set;
    last.request.path = "/hello";
    last.request.data = "c";
    last.requestedAt = Time(1s);
    last.respondedAt = respondedAt;
    PlacedClient out{NodeId{4}, name, ConnectionId{2}};
    out.lastRequest = last;
    return out;
}

/// Returns a client on node 4 whose one-time watch on /hello fired at `firedAt`.
PlacedClient watcher(VirtualTime firedAt) {
    PlacedClient out{NodeId{4}, "zoe", ConnectionId{3}};
    out.watches.lastEvent.emplace();
    out.watches.lastEvent->type = tree::WatchEventType::NodeDataChanged;
    out.watches.lastEvent->at = firedAt;
    out.watches.lastEventPath = "/hello";
    return out;
}

std::vector<ClientCard> cardsOf(std::vector<PlacedClient> clients, NodeId selected = {}) {
    return extractClientCards(clients, {Now}, selected);
}

/// Returns the bounding boxes of the nodes.
std::vector<QRectF> boxesOf(const TopologyLayout& layout) {
    std::vector<QRectF> out;
    for (const auto& [id, center] : layout.nodeCenters) {
        const qreal r = layout.nodeRadius;
        out.emplace_back(center - QPointF(r, r), QSizeF(2 * r, 2 * r));
    }
    return out;
}

}  // namespace

class TestClientCards : public QObject {
    Q_OBJECT

private slots:
    void titlesReportCrash() {
        PlacedClient ada = client("ada");
        QCOMPARE(cardsOf({ada}).at(0).shortTitle, u"client ada"_s);
        ada.hasCrashed = true;
        QCOMPARE(cardsOf({ada}).at(0).title, u"client ada, crashed"_s);
        QCOMPARE(cardsOf({ada}).at(0).shortTitle, u"ada, crashed"_s);
    }

    void staleReadPrecedesOnlyConcurrentRequests() {
        PlacedClient rita = client("rita", 19s);
        rita.lastRequest->getResult = analysis::ReadResult{"a", 1};
        PlacedClient cleo = client("cleo");
        QCOMPARE(cardsOf({cleo, rita}).at(0).clientName, "rita");
        QCOMPARE(cardsOf({rita, cleo}).at(0).clientName, "rita");
        cleo.lastRequest->requestedAt = Time(19500ms);
        QCOMPARE(cardsOf({cleo, rita}).at(0).clientName, "cleo");
    }

    /// An idle client has a card as long as its link has a fault.
    void showsCardForFaultyLink() {
        PlacedClient quiet{NodeId{4}, "ada", ConnectionId{2}};
        QVERIFY(cardsOf({quiet}).empty());
        quiet.linkState = ClientLinkState::Cut;
        QCOMPARE(cardsOf({quiet}).at(0).title, u"client ada, cut off from node 4"_s);
        quiet.linkState = ClientLinkState::Delayed;
        QCOMPARE(cardsOf({quiet}).at(0).title, u"client ada, on node 4, delayed"_s);
    }

    void describesResponses_data() {
        QTest::addColumn<int>("what");
        QTest::addColumn<QString>("text");
        QTest::addColumn<CardResponseStatus>("status");
        const auto row = [](int what, const QString& text, CardResponseStatus status) {
            QTest::addRow("%s", qPrintable(text)) << what << text << status;
        };
        row(0, u"written"_s, CardResponseStatus::Success);
        row(1, u"pending"_s, CardResponseStatus::Pending);
        row(2, u"outcome unknown"_s, CardResponseStatus::Unknown);
        row(3, u"refused: no quorum"_s, CardResponseStatus::Failure);
        row(4, u"refused: node unreachable"_s, CardResponseStatus::Failure);
        row(5, u"read \"a\": 2 write(s) behind"_s, CardResponseStatus::StaleRead);
    }
    void describesResponses() {
        QFETCH(int, what);
        QFETCH(QString, text);
        QFETCH(CardResponseStatus, status);
        PlacedClient ada = client("ada");
        analysis::RequestOutcome& last = *ada.lastRequest;
        if (what == 1) last.respondedAt = VirtualTime::never();
        if (what == 2) last.isOutcomeKnown = false;
        if (what == 3) last.cancelReason = trace::AbandonReason::NoQuorum;
        if (what == 4) last.cancelReason = trace::AbandonReason::ServerUnresponsive;
        if (what == 5) last.getResult = analysis::ReadResult{"a", 2};
        const ClientCard card = cardsOf({ada}).at(0);
        QCOMPARE(card.title, u"client ada, on node 4"_s);
        QCOMPARE(card.requestText, u"set /hello \"c\""_s);
        QCOMPARE(card.responseText, text);
        QCOMPARE(card.status, status);
    }

    void hidesIdleCardUnlessNodeIsSelected() {
        const PlacedClient quiet = client("ada", 11s);
        QVERIFY(cardsOf({quiet}).empty());
        QCOMPARE(cardsOf({quiet}, NodeId{4}).size(), std::size_t{1});
    }

    void earlierReadHasNoCheckMark() {
        PlacedClient ada = client("ada", 2s);
        ada.lastRequest->getResult = analysis::ReadResult{"a", 0};
        QVERIFY(cardsOf({ada}, NodeId{4}).at(0).status == CardResponseStatus::EarlierRead);

        ada.lastRequest->respondedAt = Now;
        QVERIFY(cardsOf({ada}).at(0).status == CardResponseStatus::Success);
    }

    void labelsWriteCommittedBeforeCut() {
        const VirtualTime cutAt = Now - Time(500ms);
        std::vector before{client("ada", Now - Time(1s))};
        QCOMPARE(extractClientCards(before, {Now, false, {}, cutAt}, {}).at(0).responseText, u"written before cut"_s);
        before = {client("ada", Now - Time(1s))};
        QVERIFY(extractClientCards(before, {Now, false, {}, cutAt}, {}).at(0).status == CardResponseStatus::Success);

        std::vector during{client("ada")};
        during[0].lastRequest->requestedAt = cutAt - Time(10ms);
        QCOMPARE(extractClientCards(during, {Now, false, {}, cutAt}, {}).at(0).responseText,
                 u"written; sent before cut"_s);

        std::vector after{client("ada")};
        after[0].lastRequest->receivedAt = cutAt;
        QCOMPARE(extractClientCards(after, {Now, false, {}, cutAt}, {}).at(0).responseText, u"written"_s);
    }

    void labelsWriteOnEarlierConnection() {
        PlacedClient ada = client("ada", Now - Time(1s));
        QCOMPARE(cardsOf({ada}).at(0).responseText, u"written"_s);

        ada.connectedSince = Now;
        const ClientCard card = cardsOf({ada}).at(0);
        QCOMPARE(card.responseText, u"written earlier"_s);
        QVERIFY(card.latencyText.isEmpty());
    }

    void showsRefusalUntilClientIsServedAgain() {
        PlacedClient amy = client("amy", 2s);
        amy.lastRequest->cancelReason = trace::AbandonReason::NoQuorum;
        QCOMPARE(cardsOf({amy}).size(), std::size_t{1});
        QCOMPARE(cardsOf({amy}).at(0).responseText, u"refused: no quorum"_s);

        amy.connectedSince = Time(13s);
        QCOMPARE(cardsOf({amy}).size(), std::size_t{1});
        QCOMPARE(cardsOf({amy}).at(0).responseText, u"was refused: no quorum"_s);

        amy.connectedSince = Time(11s);
        QVERIFY(cardsOf({amy}).empty());

        amy.lastRequest->cancelReason.reset();
        amy.lastRequest->isOutcomeKnown = false;
        QCOMPARE(cardsOf({amy}).size(), std::size_t{1});  // an unknown outcome never resolves by itself

        PlacedClient external = client("python3", 2s);
        external.isExternal = true;
        external.lastRequest->error = tree::ErrorCode::NoNode;
        QVERIFY(cardsOf({external}).empty());
    }

    void showsLostSessionUntilClientIsServedAgain() {
        PlacedClient ada = client("ada", 2s);
        QVERIFY(cardsOf({ada}).empty());
        ada.sessionLostAt = Time(8s);
        const ClientCard card = cardsOf({ada}).at(0);
        QCOMPARE(card.responseText, u"written; session lost"_s);
        QCOMPARE(card.status, CardResponseStatus::Failure);
        ada.connectedSince = Time(11s);
        QVERIFY(cardsOf({ada}).empty());
    }

    void lostSessionDoesNotTurnUnknownOutcomeIntoFailure() {
        PlacedClient ada = client("ada", 2s);
        ada.lastRequest->isOutcomeKnown = false;
        ada.sessionLostAt = Time(8s);
        ada.connection = {};
        ada.isPinned = true;
        const ClientCard card = cardsOf({ada}).at(0);
        QCOMPARE(card.title, u"client ada, not connected"_s);
        QCOMPARE(card.status, CardResponseStatus::Unknown);
    }

    void clientsOnOneNodeShareCardOfMostRecent() {
        std::vector<PlacedClient> clients{client("ada", 19s), client("bob"), client("old", 2s)};
        const auto cards = extractClientCards(clients, {Now}, {});
        QCOMPARE(cards.size(), std::size_t{1});
        QCOMPARE(cards[0].title, u"client bob, on node 4"_s);
        QCOMPARE(cards[0].otherClientCount, 1);
        QCOMPARE(clients.size(), std::size_t{2});  // the others keep their symbols
    }

    void showsNotificationOnlyAfterItsArrival() {
        const ClientCard waiting = cardsOf({watcher(Now)}).at(0);
        QVERIFY(waiting.message);
        QCOMPARE(waiting.responseText, u"watching /hello"_s);
        QCOMPARE(cardsOf({watcher(Now - Time(1ms))}).at(0).responseText, u"NodeDataChanged /hello"_s);
    }

    void disconnectedClientHasNoNotificationOnItsLine() {
        PlacedClient zoe = watcher(Now - Time(200ms));
        zoe.connection = {};
        QVERIFY(!cardsOf({zoe}).at(0).message);
    }

    void writeOfUserFollowsNotificationOnSameNode() {
        const auto responseAfter = [](Time age) {
            const VirtualTime at = Now - age;
            return cardsOf({watcher(at), client("you", at)}).at(0).responseText;
        };
        QCOMPARE(responseAfter(200ms), u"NodeDataChanged /hello"_s);
        QCOMPARE(responseAfter(2s), u"written"_s);
    }

    void longErrorHasShortName() {
        PlacedClient ada = client("ada");
        ada.lastRequest->error = tree::ErrorCode::Unimplemented;
        QCOMPARE(cardsOf({ada}).at(0).shortResponseText, u"Unimplemented"_s);
    }

    void cardsDoNotOverlapNodesOrEachOther_data() {
        QTest::addColumn<int>("voters");
        QTest::addColumn<bool>("split");
        QTest::addColumn<QSize>("size");
        for (const int voters : {3, 5, 9})
            for (const bool split : {false, true})
                for (const QSize size : {QSize(1364, 600), QSize(1204, 456)})
                    QTest::addRow("%d%s %d", voters, split ? " split" : "", size.width()) << voters << split << size;
    }
    void cardsDoNotOverlapNodesOrEachOther() {
        QFETCH(int, voters);
        QFETCH(bool, split);
        QFETCH(QSize, size);
        const Membership membership = Membership::ofSize(voters, 0);
        std::vector<NodeSet> sides;
        if (split) {
            sides.resize(2);
            for (const NodeId id : membership.voters.nodes())
                sides[id.value * 2 > voters ? 0 : 1].insert(id);
        }
        const TopologyLayout layout = computeLayout(membership, sides, size);
        std::vector<ClientCard> cards;
        for (const NodeId id : {NodeId{1}, NodeId{2}}) {
            ClientCard card;
            card.node = id;
            cards.push_back(card);
        }
        const std::vector<QRectF> taken = boxesOf(layout);
        ClientCardPositions places;
        placeCards(places, cards, layout, size, taken);
        QCOMPARE(places.size(), cards.size());

        for (const auto& [node, place] : places) {
            for (const QRectF& box : taken)
                QVERIFY(!box.intersects(place));
            if (split) QVERIFY(layout.sideOf(node).box.contains(place));
            QVERIFY(QRectF({}, size).contains(place));
        }
        QVERIFY(!places.at(NodeId{1}).intersects(places.at(NodeId{2})));

        const ClientCardPositions before = places;
        cards.erase(cards.begin());
        placeCards(places, cards, layout, size, taken);
        QCOMPARE(places.size(), std::size_t{1});
        QCOMPARE(places.at(NodeId{2}), before.at(NodeId{2}));
    }

    /// Only a narrow card fits next to node 1, while a wide one would fit at the right edge of the scene.
    void prefersNarrowCardNearbyToWideCardFarAway() {
        const QSizeF size(1200, 700);
        const TopologyLayout layout = computeLayout(Membership::ofSize(3, 0), {}, size);
        const QPointF node = layout.nodeCenters.at(NodeId{1});
        const QRectF gap(node.x() - 100, node.y() - 200, 205, 115);
        const qreal wall = 800;
        const std::vector<QRectF> taken{{0, 0, wall, gap.top()},
                                        {0, gap.bottom(), wall, size.height() - gap.bottom()},
                                        {0, gap.top(), gap.left(), gap.height()},
                                        {gap.right(), gap.top(), wall - gap.right(), gap.height()}};
        ClientCard card;
        card.node = NodeId{1};
        ClientCardPositions places;
        placeCards(places, {card}, layout, size, taken);
        QVERIFY(gap.contains(places.at(NodeId{1})));
    }
};

QTEST_MAIN(TestClientCards)

}  // namespace tst_client_cards

#include "tst_client_cards.moc"
