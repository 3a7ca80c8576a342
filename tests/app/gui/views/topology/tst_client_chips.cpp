// Tests client chips: what they show, when they forget it, and how they share their slot.
#include <QTest>

#include "app/gui/views/topology/scene_painter.h"
#include "tests/support/durations.h"

namespace tst_client_chips {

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
    last.requestedAt = last.receivedAt = respondedAt - Time(2ms);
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

ClientChip chipOf(const PlacedClient& client, const ChipContext& context = {Now}) {
    return chipsOf({client}, context).chips.at(0);
}

/// Returns the longest wording of what the client's chip shows besides its name.
QString eventOf(const PlacedClient& client, const ChipContext& context = {Now}) {
    return chipOf(client, context).event.value(0);
}

/// Returns the texts in a slot of the given width.
QStringList slotOf(const std::vector<PlacedClient>& clients, qreal width) {
    const NodePlace place{.card = {0, 22, 176, 62}, .chips = {0, 0, width, 22}};
    const NodeClients chips = chipsOf(clients, {Now});

    QStringList out;
    for (const PlacedChip& each : placeChips(chips, place))
        out << (place.chips.contains(each.box) ? each.text : u"outside"_s);
    return out;
}

}  // namespace

class TestClientChips : public QObject {
    Q_OBJECT

private slots:
    void describesResponses() {
        using enum ClientChip::State;
        const auto verify = [](auto change, const QString& text, ClientChip::State state) {
            PlacedClient ada = client("ada");
            change(*ada.lastRequest);
            QCOMPARE(eventOf(ada), text);
            QVERIFY(chipOf(ada).state == state);
        };

        verify([](auto&) {}, u"set /hello \"c\", 2 ms"_s, Succeeded);
        verify([](auto& last) { last.respondedAt = VirtualTime::never(); }, u"set /hello \"c\""_s, Pending);
        verify([](auto& last) { last.isOutcomeKnown = false; }, u"outcome unknown"_s, Uncertain);
        verify([](auto& last) { last.cancelReason = trace::AbandonReason::NoQuorum; }, u"refused: no quorum"_s, Failed);
        verify([](auto& last) { last.getResult = {"a", 0}; }, u"read \"a\""_s, Succeeded);
        verify([](auto& last) { last.getResult = {"a", 2}; }, u"read \"a\", 2 write(s) behind"_s, Uncertain);
    }

    void forgetsResponseButKeepsItInDetails() {
        const ClientChip chip = chipOf(client("ada", 11s));
        QCOMPARE(chip.event, QStringList());
        QCOMPARE(chip.details, u"ada · on node 4 · last request: set /hello \"c\" (written)"_s);
    }

    /// Beside a partition, the write would appear to have succeeded in it.
    void forgetsWriteThatWasSentBeforeCut() {
        const ChipContext afterCut{.now = Now, .lastCutTime = Now - Time(1ms)};
        PlacedClient ada = client("ada");
        QCOMPARE(eventOf(ada, afterCut), QString());

        ada.lastRequest->receivedAt = afterCut.lastCutTime;
        QVERIFY(chipOf(ada, afterCut).state == ClientChip::State::Succeeded);
    }

    void forgetsWriteOnEarlierConnection() {
        PlacedClient ada = client("ada", Now - Time(1s));
        ada.connectedSince = Now;
        QCOMPARE(eventOf(ada), QString());
    }

    void showsRefusalUntilClientIsServedAgain() {
        PlacedClient amy = client("amy", 2s);
        amy.lastRequest->cancelReason = trace::AbandonReason::NoQuorum;
        QCOMPARE(eventOf(amy), u"refused: no quorum"_s);

        amy.connectedSince = Time(19s);
        QCOMPARE(eventOf(amy), QString());
    }

    void showsLostSessionUntilClientIsServedAgain() {
        PlacedClient ada = client("ada", 2s);
        ada.sessionLostAt = Time(8s);
        QCOMPARE(eventOf(ada), u"session lost"_s);

        ada.connectedSince = Time(11s);
        QCOMPARE(eventOf(ada), QString());
    }

    void lostSessionDoesNotTurnUnknownOutcomeIntoFailure() {
        PlacedClient ada = client("ada", 2s);
        ada.lastRequest->isOutcomeKnown = false;
        ada.sessionLostAt = Time(8s);
        QVERIFY(chipOf(ada).state == ClientChip::State::Uncertain);
    }

    void showsFaultsOfIdleClient() {
        PlacedClient ada{NodeId{4}, "ada", ConnectionId{2}};
        ada.linkState = ClientLinkState::Cut;
        QCOMPARE(eventOf(ada), u"cut off"_s);
        QVERIFY(!chipOf(ada).isConnected);

        ada.hasCrashed = true;
        QCOMPARE(eventOf(ada), u"crashed"_s);
    }

    void showsNotificationFromItsArrivalUntilNextElection() {
        QVERIFY(chipOf(watcher(Now)).state == ClientChip::State::Watching);

        const PlacedClient zoe = watcher(Now - Time(1s));
        QCOMPARE(eventOf(zoe), u"/hello changed"_s);
        QCOMPARE(eventOf(zoe, {.now = Now, .lastCutTime = Now}), QString());
        QVERIFY(chipOf(zoe).details.endsWith(u"NodeDataChanged /hello"_s));
    }

    void staleReadIsMoreNotableThanLaterWrite() {
        PlacedClient rita = client("rita", 19s);
        rita.lastRequest->getResult = analysis::ReadResult{"a", 1};
        QCOMPARE(chipsOf({client("cleo"), rita}, {Now}).chips.at(0).client, "rita");
    }

    void chipsKeepOrderOfNames() {
        QCOMPARE(slotOf({client("zoe", 3s), client("ada", 2s), client("max", 4s)}, 300),
                 (QStringList{u"ada"_s, u"max"_s, u"zoe"_s}));
    }

    void narrowSlotShortensEvent() {
        QCOMPARE(slotOf({client("ada")}, 316), QStringList{u"ada: set /hello \"c\", 2 ms"_s});
        QCOMPARE(slotOf({client("ada")}, 104), QStringList{u"ada: written"_s});
    }

    void clientsThatDoNotFitAreCounted() {
        std::vector<PlacedClient> clients{client("writer")};
        for (int i = 1; i < 500; ++i)
            clients.push_back(client("client-" + std::to_string(i), 2s));

        QCOMPARE(slotOf(clients, 176), (QStringList{u"writer: written"_s, u"+499"_s}));
    }

    void veryLongNameStaysInSlot() {
        const QStringList texts = slotOf({client(std::string(500, 'a') + "-end")}, 104);
        QCOMPARE(texts.size(), 1);
        QVERIFY(texts.first().contains(u'…'));
    }
};

QTEST_MAIN(TestClientChips)

}  // namespace tst_client_chips

#include "tst_client_chips.moc"
