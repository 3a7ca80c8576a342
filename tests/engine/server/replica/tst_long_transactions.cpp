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

/// Returns the path of a znode whose name is `number`, padded with zeros to `nameBytes`.
std::string pathOf(int number, std::size_t nameBytes) {
    const std::string digits = std::to_string(number);
    return "/" + std::string(nameBytes - digits.size(), '0') + digits;
}

/// Znodes that are named after consecutive numbers.
struct Znodes {
    int first = 0;
    int count = 0;
    std::size_t nameBytes = 8;
    tree::AclList acl = tree::openAcl();
    tree::CreateMode mode = tree::CreateMode::Persistent;
};

tree::MultiRequest createAll(const Znodes& znodes) {
    tree::MultiRequest out;
    for (int i = znodes.first; i < znodes.first + znodes.count; ++i) {
        tree::CreateRequest create = openZnode(pathOf(i, znodes.nameBytes), znodes.mode);
        create.acl = *znodes.acl;
        out.parts.emplace_back(create);
    }
    return out;
}

}  // namespace

class TestLongTransactions : public QObject {
    Q_OBJECT

private slots:
    /// The server expands the ACL scheme "auth" to one entry per identity of the client, so a small request can result
    /// in a huge transaction.
    void rejectsRequestWithOversizedTransaction() {
        // An entry takes about 55 bytes, so each znode's ACL takes about 2 KB, and the limit is near 1000 znodes.
        constexpr int Identities = 40;
        constexpr int TooManyZnodes = 2000;
        constexpr int FewZnodes = 200;
        Server server;
        const ConnectionId client = server.client();
        for (int i = 0; i < Identities; ++i) {
            const tree::Data credentials("somebody" + std::to_string(i) + ":secret");
            server.sendRequest(client, codec::XidAuth,
                               codec::AuthRequest{.scheme = "digest", .credentials = credentials});
        }
        const tree::AclList mine = tree::makeAcl({{tree::AllPermissions, "auth", ""}});

        server.sendRequest(client, 1, createAll({.count = TooManyZnodes, .acl = mine}));
        QVERIFY2(maxSizeOf(server.logged()) <= MaxTxnBytes, qPrintable(QString::number(maxSizeOf(server.logged()))));
        const auto* refused = std::get_if<tree::ErrorTxn>(&server.logged().back()->body);
        QVERIFY(refused);
        QVERIFY(refused->code == tree::ErrorCode::MarshallingError);

        server.sendRequest(client, 2, createAll({.count = FewZnodes, .acl = mine}));
        QCOMPARE(std::get<tree::MultiTxn>(server.logged().back()->body).parts.size(), std::size_t{FewZnodes});
    }

    /// The transaction that closes a session normally lists the paths of all its ephemerals.
    void closesSessionWithManyEphemerals() {
        constexpr int Requests = 9;
        constexpr int ZnodesPerRequest = 1000;
        constexpr std::size_t NameBytes = 250;
        static_assert(NameBytes * ZnodesPerRequest * Requests > MaxTxnBytes);
        Server server;
        const ConnectionId client = server.client();
        std::int32_t xid = 0;
        for (int i = 0; i < Requests; ++i) {
            const Znodes ephemerals{.first = i * ZnodesPerRequest,
                                    .count = ZnodesPerRequest,
                                    .nameBytes = NameBytes,
                                    .mode = tree::CreateMode::Ephemeral};
            server.sendRequest(client, ++xid, createAll(ephemerals));
        }
        QVERIFY(server.replica().tree().find(pathOf(0, NameBytes)));

        server.sendRequest(client, ++xid, tree::CloseSessionRequest{});
        QVERIFY2(maxSizeOf(server.logged()) <= MaxTxnBytes, qPrintable(QString::number(maxSizeOf(server.logged()))));
        QVERIFY(std::holds_alternative<tree::CloseSessionTxn>(server.logged().back()->body));
        QVERIFY(server.closed(client));
        QVERIFY(!server.replica().tree().find(pathOf(0, NameBytes)));
    }
};

QTEST_APPLESS_MAIN(TestLongTransactions)

}  // namespace tst_long_transactions

#include "tst_long_transactions.moc"
