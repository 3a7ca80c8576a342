// Tests for valid client requests whose transactions are larger than learners accept.
#include <QTest>

#include "engine/zookeeper/codec/txn_record.h"
#include "tests/engine/server/replica/single_server.h"

namespace tst_long_transactions {

using namespace qs;
using namespace qs::replica;

namespace {

/// The maximum transaction size that ZooKeeper's learners accept by default.
constexpr std::size_t MaxTxnBytes = 2 * codec::MaxRequestFrameBytes;

std::size_t maxSizeOf(const std::vector<tree::TxnPtr>& txns) {
    std::size_t out = 0;
    for (const tree::TxnPtr& txn : txns)
        out = std::max(out, codec::encodeTxn(*txn).size());
    return out;
}

tree::MultiRequest creates(int first, int count, std::size_t nameSize, const tree::AclList& acl, std::int32_t flags) {
    tree::MultiRequest out;
    for (int i = first; i < first + count; ++i) {
        std::string name = std::to_string(i);
        name.insert(0, nameSize - name.size(), '0');
        tree::CreateRequest one;
        one.path = "/" + name;
        one.acl = *acl;
        one.flags = flags;
        out.parts.emplace_back(one);
    }
    return out;
}

}  // namespace

class TestLongTransactions : public QObject {
    Q_OBJECT

private slots:
    void rejectsRequestWithOversizedTransaction() {
        Server server;
        const ConnectionId client = server.client(10000);
        for (int i = 0; i < 40; ++i)
            server.sendRequest(client, -4,
                               codec::AuthRequest{0, "digest", tree::Data("somebody" + std::to_string(i) + ":secret")});
        const tree::AclList mine = tree::makeAcl({{tree::AllPermissions, "auth", ""}});
        server.sendRequest(client, 1, creates(0, 2000, 8, mine, 0));
        QVERIFY2(maxSizeOf(server.logged()) <= MaxTxnBytes, qPrintable(QString::number(maxSizeOf(server.logged()))));
        const auto* refused = std::get_if<tree::ErrorTxn>(&server.logged().back()->body);
        QVERIFY(refused);
        QVERIFY(refused->code == tree::ErrorCode::MarshallingError);
        server.sendRequest(client, 2, creates(0, 200, 8, mine, 0));
        QCOMPARE(std::get<tree::MultiTxn>(server.logged().back()->body).parts.size(), 200U);
    }

    void closesSessionWithManyEphemerals() {
        Server server;
        const ConnectionId client = server.client(10000);
        for (int i = 0; i < 9; ++i)
            server.sendRequest(client, i + 1, creates(1000 * i, 1000, 250, tree::openAcl(), 1));
        QVERIFY(server.replica().tree().find("/" + std::string(250, '0')));
        server.sendRequest(client, 10, tree::CloseSessionRequest{});
        QVERIFY2(maxSizeOf(server.logged()) <= MaxTxnBytes, qPrintable(QString::number(maxSizeOf(server.logged()))));
        QVERIFY(std::holds_alternative<tree::CloseSessionTxn>(server.logged().back()->body));
        QVERIFY(server.closed(client));
        QVERIFY(!server.replica().tree().find("/" + std::string(250, '0')));
    }
};

QTEST_APPLESS_MAIN(TestLongTransactions)

}  // namespace tst_long_transactions

#include "tst_long_transactions.moc"
