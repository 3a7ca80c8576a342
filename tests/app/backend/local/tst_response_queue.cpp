// Tests ResponseQueue: an answer waits for the answers to earlier commands, and until the processes have carried out
// the orders of its command.
#include <QTest>

#include "app/backend/local/response_queue.h"

namespace tst_response_queue {

using namespace qs;
using namespace qs::app;
using namespace std::chrono_literals;

namespace {

using Texts = std::vector<std::string>;

struct Bench {
    ResponseQueue queue;
    Texts said;

    explicit Bench(std::chrono::milliseconds timeout) : queue(timeout) {}
    void say(const std::string& text) {
        queue.enqueue(
            [this, text] { said.push_back(text); },
            [this, text](NodeId late) { said.push_back(text + ": " + std::to_string(late.value) + " is late"); });
    }
    Texts taken() { return std::exchange(said, {}); }
};

}  // namespace

class TstResponseQueue : public QObject {
    Q_OBJECT
private slots:
    void atOnceWhereNothingIsToBeDone() {
        Bench b(1h);
        b.say("a");
        QCOMPARE(b.taken(), Texts{"a"});
    }

    void whenAllHaveObeyed() {
        Bench b(1h);
        b.queue.expectAck(NodeId{1}, 1);
        b.queue.expectAck(NodeId{1}, 2);
        b.queue.expectAck(NodeId{2}, 1);
        b.say("a");
        b.queue.acknowledge(NodeId{1}, 1);
        b.queue.acknowledge(NodeId{2}, 1);
        QCOMPARE(b.taken(), Texts());
        b.queue.acknowledge(NodeId{1}, 2);
        QCOMPARE(b.taken(), Texts{"a"});
    }

    void inTheOrderOfTheCommands() {
        Bench b(1h);
        b.queue.expectAck(NodeId{1}, 1);
        b.say("a");
        b.queue.expectAck(NodeId{2}, 1);
        b.say("b");
        b.say("c");
        b.queue.acknowledge(NodeId{2}, 1);
        QCOMPARE(b.taken(), Texts());
        b.queue.acknowledge(NodeId{1}, 1);
        QCOMPARE(b.taken(), (Texts{"a", "b", "c"}));
    }

    void nothingIsAwaitedOfTheDead() {
        Bench b(1h);
        b.queue.expectAck(NodeId{1}, 1);
        b.queue.expectAck(NodeId{2}, 1);
        b.say("a");
        b.queue.stopWaitingFor(NodeId{1});
        QCOMPARE(b.taken(), Texts());
        b.queue.stopWaitingFor(NodeId{2});
        QCOMPARE(b.taken(), Texts{"a"});
    }

    /// Orders may go out between two commands. The next command does not wait for processes that have obeyed or died.
    void nothingIsAwaitedThatWasDoneBefore() {
        Bench b(0ms);
        b.queue.expectAck(NodeId{1}, 1);
        b.queue.expectAck(NodeId{2}, 1);
        b.queue.acknowledge(NodeId{1}, 1);
        b.queue.stopWaitingFor(NodeId{2});
        b.say("a");
        QCOMPARE(b.taken(), Texts{"a"});
    }

    void whoIsLateIsNamed() {
        Bench b(0ms);
        b.queue.expectAck(NodeId{3}, 1);
        b.say("a");
        QCOMPARE(b.taken(), Texts{"a: 3 is late"});
        b.queue.acknowledge(NodeId{3}, 1);
        b.say("b");
        QCOMPARE(b.taken(), Texts{"b"});
    }

    /// The callback of an answer may call say() again. The new answer comes after those that wait already.
    void callbackCanEnqueueResponse() {
        Bench b(1h);
        b.queue.expectAck(NodeId{1}, 1);
        b.queue.enqueue([&b] {
            b.said.push_back("a");
            b.say("c");
        });
        b.say("b");
        b.queue.acknowledge(NodeId{1}, 1);
        QCOMPARE(b.taken(), (Texts{"a", "b", "c"}));
    }
};

QTEST_APPLESS_MAIN(TstResponseQueue)

}  // namespace tst_response_queue

#include "tst_response_queue.moc"
