// Tests that a client publishes its newest value, whatever becomes of its answers.
#include <QTest>

#include "engine/client/recipes/publisher.h"

namespace tst_publisher {

using namespace qs;
using namespace qs::recipe;

namespace {

/// A publisher with the answers to its requests, in the order of the requests.
struct Fixture {
    Publisher publisher{"ada", "/config"};
    Actions actions;
    std::uint64_t completed = 0;

    Fixture() { publisher.step(client::SessionEstablished{SessionId{1}, false, {}}, actions); }
    client::Request last() const { return std::get<SendRequest>(actions.back()).request; }
    void respond(const std::string& data = {}, std::int32_t version = 0) {
        client::Response out;
        out.request = ++completed;
        out.data = data;
        out.stat.version = version;
        publisher.step(out, actions);
    }
    void loseResponse() {
        client::Response out;
        out.request = ++completed;
        out.connectionLoss = true;
        publisher.step(out, actions);
    }
};

}  // namespace

class TestPublisher : public QObject {
    Q_OBJECT

private slots:
    /// The answer is lost, and the value was written: it is not written again.
    void doesNotRepeatAppliedWriteAfterConnectionLoss() {
        Fixture b;
        b.respond("v0", 1);
        b.publisher.publish("v1", b.actions);
        b.loseResponse();
        b.respond();  // to the sync
        const std::size_t sent = b.actions.size();
        b.respond("v1", 2);
        QCOMPARE(b.actions.size(), sent);
    }

    /// The client counts the version from a leader that has been deposed, and then sees its own earlier value there.
    void overwritesItsOwnEarlierValue() {
        Fixture b;
        b.respond("v0", 1);
        b.publisher.publish("v1", b.actions);
        b.loseResponse();
        b.respond();
        b.publisher.publish("v2", b.actions);
        b.respond("v0", 1);  // from the server that is behind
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
