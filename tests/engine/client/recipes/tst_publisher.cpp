// Tests that a publisher eventually writes its latest value, even if responses are lost.
#include <QTest>

#include "engine/client/recipes/config_publisher.h"

namespace tst_publisher {

using namespace qs;
using namespace qs::recipes;

namespace {

/// A publisher whose requests are completed in order.
struct Fixture {
    ConfigPublisher publisher{"ada", "/config"};
    Actions actions;
    std::uint64_t completed = 0;

    Fixture() { publisher.step(client::SessionEstablished{SessionId{1}, false, {}}, actions); }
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
        Fixture b;
        b.respond("v0", 1);
        b.publisher.publish("v1", b.actions);
        b.loseResponse();
        b.respond();  // response to the sync
        const std::size_t sent = b.actions.size();
        b.respond("v1", 2);
        QCOMPARE(b.actions.size(), sent);
    }

    /// The client reads the version from a deposed leader, and later finds its own earlier value in the znode.
    void overwritesItsOwnEarlierValue() {
        Fixture b;
        b.respond("v0", 1);
        b.publisher.publish("v1", b.actions);
        b.loseResponse();
        b.respond();
        b.publisher.publish("v2", b.actions);
        b.respond("v0", 1);  // from the lagging server
        QCOMPARE(b.last().data, std::string("v2"));
        b.loseResponse();
        b.respond();
        b.respond("v1", 2);
        QCOMPARE(b.last().verb, client::Verb::Set);
        QCOMPARE(b.last().data, std::string("v2"));
        QCOMPARE(b.last().version, 2);
    }
};

QTEST_GUILESS_MAIN(TestPublisher)

}  // namespace tst_publisher

#include "tst_publisher.moc"
