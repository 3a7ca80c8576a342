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

struct Responder {
    ResponseQueue queue;
    Texts responses;

    explicit Responder(std::chrono::milliseconds timeout = 1h) : queue(timeout) {}
    void respond(const std::string& text) {
        queue.enqueue(
            [this, text] { responses.push_back(text); },
            [this, text](NodeId late) { responses.push_back(text + ": " + std::to_string(late.value) + " is late"); });
    }
    Texts takeResponses() { return std::exchange(responses, {}); }
};

}  // namespace

class TestResponseQueue : public QObject {
    Q_OBJECT
private slots:
    void respondsImmediatelyWhenNothingIsPending() {
        Responder responder;
        responder.respond("a");
        QCOMPARE(responder.takeResponses(), Texts{"a"});
    }

    void respondsAfterAllAcks() {
        Responder responder;
        responder.queue.expectAck(NodeId{1}, 1);
        responder.queue.expectAck(NodeId{1}, 2);
        responder.queue.expectAck(NodeId{2}, 1);
        responder.respond("a");
        responder.queue.acknowledge(NodeId{1}, 1);
        responder.queue.acknowledge(NodeId{2}, 1);
        QCOMPARE(responder.takeResponses(), Texts());
        responder.queue.acknowledge(NodeId{1}, 2);
        QCOMPARE(responder.takeResponses(), Texts{"a"});
    }

    void respondsInCommandOrder() {
        Responder responder;
        responder.queue.expectAck(NodeId{1}, 1);
        responder.respond("a");
        responder.queue.expectAck(NodeId{2}, 1);
        responder.respond("b");
        responder.respond("c");
        responder.queue.acknowledge(NodeId{2}, 1);
        QCOMPARE(responder.takeResponses(), Texts());
        responder.queue.acknowledge(NodeId{1}, 1);
        QCOMPARE(responder.takeResponses(), (Texts{"a", "b", "c"}));
    }

    void doesNotWaitForDeadProcess() {
        Responder responder;
        responder.queue.expectAck(NodeId{1}, 1);
        responder.queue.expectAck(NodeId{2}, 1);
        responder.respond("a");
        responder.queue.stopWaitingFor(NodeId{1});
        QCOMPARE(responder.takeResponses(), Texts());
        responder.queue.stopWaitingFor(NodeId{2});
        QCOMPARE(responder.takeResponses(), Texts{"a"});
    }

    /// Control commands may be sent between two user commands. The next command does not wait for processes that have
    /// already acknowledged them or exited.
    void doesNotWaitForCompletedControlCommands() {
        Responder responder(0ms);
        responder.queue.expectAck(NodeId{1}, 1);
        responder.queue.expectAck(NodeId{2}, 1);
        responder.queue.acknowledge(NodeId{1}, 1);
        responder.queue.stopWaitingFor(NodeId{2});
        responder.respond("a");
        QCOMPARE(responder.takeResponses(), Texts{"a"});
    }

    void reportsServerThatTimedOut() {
        Responder responder(0ms);
        responder.queue.expectAck(NodeId{3}, 1);
        responder.respond("a");
        QCOMPARE(responder.takeResponses(), Texts{"a: 3 is late"});
        responder.queue.acknowledge(NodeId{3}, 1);
        responder.respond("b");
        QCOMPARE(responder.takeResponses(), Texts{"b"});
    }

    /// A response callback may enqueue another response, which goes after those already queued.
    void callbackCanEnqueueResponse() {
        Responder responder;
        responder.queue.expectAck(NodeId{1}, 1);
        responder.queue.enqueue([&responder] {
            responder.responses.push_back("a");
            responder.respond("c");
        });
        responder.respond("b");
        responder.queue.acknowledge(NodeId{1}, 1);
        QCOMPARE(responder.takeResponses(), (Texts{"a", "b", "c"}));
    }
};

QTEST_APPLESS_MAIN(TestResponseQueue)

}  // namespace tst_response_queue

#include "tst_response_queue.moc"
