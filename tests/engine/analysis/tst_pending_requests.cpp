// Tests how PendingRequests pairs a request with its response, or aborts it.
#include <QTest>

#include "engine/analysis/pending_requests.h"
#include "engine/zookeeper/codec/client_protocol.h"
#include "tests/support/handwritten_trace.h"

namespace tst_pending_requests {

using namespace qs;
using namespace qs::analysis;

namespace {

using codec::Opcode;

constexpr NodeId First{1};
constexpr NodeId Second{2};
constexpr ConnectionId Ada{1};
constexpr ConnectionId Bob{2};

trace::ClientReturn responseTo(ConnectionId connection, std::int32_t xid) {
    return {connection, {}, xid, 0, tree::ErrorCode::Ok, {}};
}

/// Applies each record to PendingRequests at once.
struct RequestTrace : test::HandwrittenTrace {
    void apply(NodeId node, const trace::Event& event) {
        add(node, event);
        pending.apply(records().back());
    }
    void call(NodeId node, ConnectionId connection, std::int32_t xid, Opcode opcode) {
        apply(node, trace::ClientCall{connection, {}, xid, static_cast<std::int32_t>(opcode), {}});
    }

    PendingRequests pending;
};

}  // namespace

class TestPendingRequests : public QObject {
    Q_OBJECT

private slots:
    void responseAnswersRequestWithSameConnectionAndXid() {
        RequestTrace trace;
        trace.call(First, Ada, 1, Opcode::GetData);
        trace.call(First, Bob, 1, Opcode::GetData);
        trace.call(First, Bob, 2, Opcode::GetData);
        QCOMPARE(trace.pending.find(responseTo(Bob, 1))->callSeq, std::uint64_t{2});

        trace.apply(First, responseTo(Bob, 1));
        QCOMPARE(trace.pending.answered()->callSeq, std::uint64_t{2});
        QCOMPARE(trace.pending.all().size(), 2UZ);

        trace.apply(First, responseTo(Bob, 1));
        QVERIFY(!trace.pending.answered());
    }

    void disconnectAbortsOnlyRequestsOfItsConnection() {
        RequestTrace trace;
        trace.call(First, Ada, 1, Opcode::SetData);
        trace.call(First, Bob, 1, Opcode::SetData);
        trace.apply(First, trace::ClientDisconnected{Bob, {}, {}});
        QCOMPARE(trace.pending.aborted().size(), 1UZ);
        QVERIFY(trace.pending.aborted().front().key == RequestKey(Bob, 1));

        trace.apply(First, responseTo(Ada, 1));
        QVERIFY(trace.pending.answered());
        QVERIFY(trace.pending.aborted().empty());
    }

    void crashAbortsOnlyRequestsAtItsNode() {
        RequestTrace trace;
        trace.call(First, Ada, 1, Opcode::SetData);
        trace.call(Second, Bob, 1, Opcode::SetData);
        trace.apply(Second, trace::NodeKilled{1});
        QCOMPARE(trace.pending.aborted().size(), 1UZ);
        QCOMPARE(trace.pending.writeCountAt(First), 1);
        QCOMPARE(trace.pending.writeCountAt(Second), 0);
    }

    void readsAndClosesAreNotWrites() {
        RequestTrace trace;
        trace.call(First, Ada, 1, Opcode::GetData);
        trace.call(First, Ada, 2, Opcode::Create);
        trace.call(First, Ada, 3, Opcode::CloseSession);
        QCOMPARE(trace.pending.writeCountOf(Ada), 1);
        QCOMPARE(trace.pending.writeCountOf(Bob), 0);
    }
};

QTEST_APPLESS_MAIN(TestPendingRequests)

}  // namespace tst_pending_requests

#include "tst_pending_requests.moc"
