// Tests that a publisher eventually writes its latest value, even if responses are lost.
#include <QTest>

#include "engine/client/recipes/config_publisher.h"

namespace tst_publisher {

using namespace qs;
using namespace qs::recipes;

namespace {

/// A publisher whose requests are completed in order.
struct PublishingClient {
    ConfigPublisher publisher{"ada", "/config"};
    Actions actions;
    std::uint64_t completed = 0;

    PublishingClient() { publisher.step(client::SessionEstablished{SessionId{1}, false, {}}, actions); }
    void publish(const std::string& value) { publisher.publish(value, actions); }
    client::Request last() const { return std::get<SendRequest>(actions.back()).request; }
    void respond(const std::string& data = {}, std::int32_t version = 0) {
        client::Response out;
        out.requestNumber = ++completed;
        out.data = data;
        out.stat.version = version;
        publisher.step(out, actions);
    }
    void loseResponse() {
        client::Response out;
        out.requestNumber = ++completed;
        out.connectionLoss = true;
        publisher.step(out, actions);
    }
};

}  // namespace

class TestPublisher : public QObject {
    Q_OBJECT

private slots:
    /// The write succeeded but its response was lost.
    void doesNotRepeatAppliedWriteAfterConnectionLoss() {
        PublishingClient client;
        client.respond("v0", 1);
        client.publish("v1");
        client.loseResponse();
        client.respond();  // response to the sync
        const std::size_t sent = client.actions.size();
        client.respond("v1", 2);
        QCOMPARE(client.actions.size(), sent);
    }

    /// The client reads the version from a deposed leader, and later finds its own earlier value in the znode.
    void overwritesItsOwnEarlierValue() {
        PublishingClient client;
        client.respond("v0", 1);
        client.publish("v1");
        client.loseResponse();
        client.respond();
        client.publish("v2");
        client.respond("v0", 1);  // from the lagging server
        QCOMPARE(client.last().data, std::string("v2"));

        client.loseResponse();
        client.respond();
        client.respond("v1", 2);
        QCOMPARE(client.last().verb, client::Verb::Set);
        QCOMPARE(client.last().data, std::string("v2"));
        QCOMPARE(client.last().version, 2);
    }
};

QTEST_GUILESS_MAIN(TestPublisher)

}  // namespace tst_publisher

#include "tst_publisher.moc"
