// Tests ResponseQueue. A response is delayed until all earlier commands have been responded to and the server processes
// have acknowledged its control commands.
#include <QTest>

#include "app/backend/local/response_queue.h"

namespace tst_response_queue {

using namespace qs;
using namespace qs::backend;
using namespace std::chrono_literals;

namespace {

using Texts = std::vector<std::string>;

struct Fixture {
    ResponseQueue queue;
    Texts responses;

    explicit Fixture(std::chrono::milliseconds timeout) : queue(timeout) {}
    void respond(const std::string& text) {
        queue.enqueue(
            [this, text] { responses.push_back(text); },
            [this, text](NodeId late) { responses.push_back(text + ": " + std::to_string(late.value) + " is late"); });
    }
    Texts takeResponses() { return std::exchange(responses, {}); }
};

}  // namespace

class TstResponseQueue : public QObject {
    Q_OBJECT
private slots:
    void respondsImmediatelyWhenNothingIsPending() {
        Fixture b(1h);
        b.respond("a");
        QCOMPARE(b.takeResponses(), Texts{"a"});
    }

    void respondsAfterAllAcks() {
        Fixture b(1h);
        b.queue.expectAck(NodeId{1}, 1);
        b.queue.expectAck(NodeId{1}, 2);
        b.queue.expectAck(NodeId{2}, 1);
        b.respond("a");
        b.queue.acknowledge(NodeId{1}, 1);
        b.queue.acknowledge(NodeId{2}, 1);
        QCOMPARE(b.takeResponses(), Texts());
        b.queue.acknowledge(NodeId{1}, 2);
        QCOMPARE(b.takeResponses(), Texts{"a"});
    }

    void respondsInCommandOrder() {
        Fixture b(1h);
        b.queue.expectAck(NodeId{1}, 1);
        b.respond("a");
        b.queue.expectAck(NodeId{2}, 1);
        b.respond("b");
        b.respond("c");
        b.queue.acknowledge(NodeId{2}, 1);
        QCOMPARE(b.takeResponses(), Texts());
        b.queue.acknowledge(NodeId{1}, 1);
        QCOMPARE(b.takeResponses(), (Texts{"a", "b", "c"}));
    }

    void doesNotWaitForDeadProcess() {
        Fixture b(1h);
        b.queue.expectAck(NodeId{1}, 1);
        b.queue.expectAck(NodeId{2}, 1);
        b.respond("a");
        b.queue.stopWaitingFor(NodeId{1});
        QCOMPARE(b.takeResponses(), Texts());
        b.queue.stopWaitingFor(NodeId{2});
        QCOMPARE(b.takeResponses(), Texts{"a"});
    }

    /// Control commands may be sent between two user commands. The next command does not wait for processes that have
    /// already acknowledged them or exited.
    void doesNotWaitForCompletedControlCommands() {
        Fixture b(0ms);
        b.queue.expectAck(NodeId{1}, 1);
        b.queue.expectAck(NodeId{2}, 1);
        b.queue.acknowledge(NodeId{1}, 1);
        b.queue.stopWaitingFor(NodeId{2});
        b.respond("a");
        QCOMPARE(b.takeResponses(), Texts{"a"});
    }

    void reportsServerThatTimedOut() {
        Fixture b(0ms);
        b.queue.expectAck(NodeId{3}, 1);
        b.respond("a");
        QCOMPARE(b.takeResponses(), Texts{"a: 3 is late"});
        b.queue.acknowledge(NodeId{3}, 1);
        b.respond("b");
        QCOMPARE(b.takeResponses(), Texts{"b"});
    }

    /// A response callback may enqueue another response, which goes after those already queued.
    void callbackCanEnqueueResponse() {
        Fixture b(1h);
        b.queue.expectAck(NodeId{1}, 1);
        b.queue.enqueue([&b] {
            b.responses.push_back("a");
            b.respond("c");
        });
        b.respond("b");
        b.queue.acknowledge(NodeId{1}, 1);
        QCOMPARE(b.takeResponses(), (Texts{"a", "b", "c"}));
    }
};

QTEST_APPLESS_MAIN(TstResponseQueue)

}  // namespace tst_response_queue

#include "tst_response_queue.moc"
