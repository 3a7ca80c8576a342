// Tests which configurations a restarted peer uses if its configuration files were never updated.
#include <QTest>

#include "engine/protocols/zab/peer.h"

namespace tst_ensemble {

using namespace qs;
using namespace qs::zab;

namespace {

NodeSet setOf(std::initializer_list<std::uint8_t> ids) {
    NodeSet out;
    for (const std::uint8_t id : ids)
        out.insert(NodeId{id});
    return out;
}

EnsemblePtr ensembleOf(const NodeSet& voters, Zxid version) {
    config::ServerList list;
    for (const NodeId n : voters.nodes())
        list.servers[n] = {n, {"h", n.value}, {"h", static_cast<std::uint16_t>(100 + n.value)}, false, {}};
    list.version = version.value;
    return std::make_shared<const Ensemble>(std::move(list));
}

tree::TxnPtr reconfig(const NodeSet& voters, std::uint32_t counter) {
    auto out = std::make_shared<tree::Txn>();
    out->zxid = Zxid::of(Epoch{1}, counter);
    out->body = tree::ReconfigTxn{tree::Data(ensembleOf(voters, out->zxid)->text)};
    return out;
}

/// Returns a peer whose zoo.cfg still lists servers 1 to 3, with the given reconfigurations in its snapshot and its
/// log.
Peer restarted(const std::vector<tree::TxnPtr>& inSnapshot, const std::vector<tree::TxnPtr>& inLog) {
    Config c;
    c.self = NodeId{1};
    c.ensemble = ensembleOf(setOf({1, 2, 3}), {});
    c.membership = c.ensemble->membership;
    c.reconfigEnabled = true;
    DurableState found;
    Snapshot base;
    for (const tree::TxnPtr& txn : inSnapshot) {
        base.tree.apply(*txn);
        base.lastTxn = txn;
    }
    PersistentVector<tree::TxnPtr> log;
    for (const tree::TxnPtr& txn : inLog)
        log.push_back(txn);
    found.history = History(std::make_shared<const Snapshot>(base), log);
    Peer out(c, found);
    Effects effects;
    out.start(effects);
    return out;
}

}  // namespace

class TestEnsemble : public QObject {
    Q_OBJECT

private slots:
    /// Servers 1 to 3 were replaced by 3 to 5. A reconfiguration that brings them back is logged but may not be
    /// committed.
    void previousReconfigIsActive() {
        const tree::TxnPtr away = reconfig(setOf({3, 4, 5}), 7);
        const tree::TxnPtr back = reconfig(setOf({1, 2, 3}), 9);
        for (const Peer& peer : {restarted({}, {away, back}), restarted({away}, {back})}) {
            const Core& core = peer.core();
            QVERIFY(!core.isQuorum(setOf({1, 2})));
            QVERIFY(!core.isQuorum(setOf({4, 5})));
            QVERIFY(core.isQuorum(setOf({1, 3, 4})));
            QCOMPARE(core.ensemble()->version(), away->zxid.value);
            QCOMPARE(core.proposedEnsemble()->version(), back->zxid.value);
        }
    }

    void lastReconfigIsOnlyProposed() {
        const tree::TxnPtr away = reconfig(setOf({3, 4, 5}), 7);
        for (const Peer& peer : {restarted({}, {away}), restarted({away}, {})}) {
            QCOMPARE(peer.core().ensemble()->version(), 0U);
            QCOMPARE(peer.core().proposedEnsemble()->version(), away->zxid.value);
        }
    }

    void lookingServerAdoptsNewerConfig_data() {
        QTest::addColumn<bool>("enabled");
        QTest::addColumn<bool>("blank");
        QTest::addColumn<bool>("adopts");
        QTest::newRow("reconfiguration is enabled") << true << false << true;
        QTest::newRow("reconfiguration is disabled") << false << false << false;
        QTest::newRow("the sender formed an ensemble without data") << true << true << false;
    }
    void lookingServerAdoptsNewerConfig() {
        QFETCH(const bool, enabled);
        QFETCH(const bool, blank);
        QFETCH(const bool, adopts);
        Config c;
        c.self = NodeId{1};
        c.ensemble = ensembleOf(setOf({1, 2, 3}), {});
        c.membership = c.ensemble->membership;
        c.reconfigEnabled = enabled;
        c.newEnsembleId = 78;
        DurableState found;
        found.ensembleId = {77, Epoch{1}, true};
        auto txn = std::make_shared<tree::Txn>();
        txn->zxid = Zxid::of(Epoch{1}, 1);
        txn->body = tree::CreateSessionTxn{1000};
        found.history.append(txn);
        Peer peer(c, found);
        Effects effects;
        peer.start(effects);
        Notification notification;
        notification.state = trace::Role::Leading;
        notification.vote = {NodeId{2}, blank ? Zxid{} : txn->zxid, Epoch{2}};
        notification.ensemble = ensembleOf(setOf({2, 4, 5}), Zxid::of(Epoch{2}, 0));
        notification.agreedEnsembleId = blank ? 0 : 77;
        peer.step(Received{NodeId{2}, 0, notification}, {}, effects);
        QCOMPARE(peer.core().membership() == notification.ensemble->membership, adopts);
    }
};

QTEST_APPLESS_MAIN(TestEnsemble)

}  // namespace tst_ensemble

#include "tst_ensemble.moc"
