// Tests how PendingRequests pairs a request with its response, or aborts it.
#include <QTest>

#include "engine/analysis/pending_requests.h"
#include "engine/zookeeper/codec/client_protocol.h"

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

struct Fixture {
    void apply(NodeId node, const trace::Event& event) { pending.apply({++seq, {}, 0, node, event}); }
    void call(NodeId node, ConnectionId connection, std::int32_t xid, Opcode opcode) {
        apply(node, trace::ClientCall{connection, {}, xid, static_cast<std::int32_t>(opcode), {}});
    }

    PendingRequests pending;
    std::uint64_t seq = 0;
};

}  // namespace

class TstPendingRequests : public QObject {
    Q_OBJECT

private slots:
    void responseAnswersRequestWithSameConnectionAndXid() {
        Fixture f;
        f.call(First, Ada, 1, Opcode::GetData);
        f.call(First, Bob, 1, Opcode::GetData);
        f.call(First, Bob, 2, Opcode::GetData);
        QCOMPARE(f.pending.find(responseTo(Bob, 1))->callSeq, std::uint64_t{2});

        f.apply(First, responseTo(Bob, 1));
        QCOMPARE(f.pending.answered()->callSeq, std::uint64_t{2});
        QCOMPARE(f.pending.all().size(), std::size_t{2});

        f.apply(First, responseTo(Bob, 1));
        QVERIFY(!f.pending.answered());
    }

    void disconnectAbortsOnlyRequestsOfItsConnection() {
        Fixture f;
        f.call(First, Ada, 1, Opcode::SetData);
        f.call(First, Bob, 1, Opcode::SetData);
        trace::ClientDisconnected disconnected{};
        disconnected.connection = Bob;
        f.apply(First, disconnected);
        QCOMPARE(f.pending.aborted().size(), std::size_t{1});
        QVERIFY(f.pending.aborted().front().key == RequestKey(Bob, 1));

        f.apply(First, responseTo(Ada, 1));
        QVERIFY(f.pending.answered());
        QVERIFY(f.pending.aborted().empty());
    }

    void crashAbortsOnlyRequestsAtItsNode() {
        Fixture f;
        f.call(First, Ada, 1, Opcode::SetData);
        f.call(Second, Bob, 1, Opcode::SetData);
        f.apply(Second, trace::NodeKilled{1});
        QCOMPARE(f.pending.aborted().size(), std::size_t{1});
        QCOMPARE(f.pending.writeCountAt(First), 1);
        QCOMPARE(f.pending.writeCountAt(Second), 0);
    }

    void readsAndClosesAreNotWrites() {
        Fixture f;
        f.call(First, Ada, 1, Opcode::GetData);
        f.call(First, Ada, 2, Opcode::Create);
        f.call(First, Ada, 3, Opcode::CloseSession);
        QCOMPARE(f.pending.writeCountOf(Ada), 1);
        QCOMPARE(f.pending.writeCountOf(Bob), 0);
    }
};

QTEST_APPLESS_MAIN(TstPendingRequests)

}  // namespace tst_pending_requests

#include "tst_pending_requests.moc"
