// Tests that a session counts as expired only once its expiry is committed.
#include <QTest>

#include "engine/analysis/client_index.h"
#include "tests/support/simulated_ensemble.h"

namespace tst_commit_tracker {

using namespace qs;
using namespace qs::analysis;

namespace {

/// An ensemble whose trace is applied to a ClientIndex.
struct IndexedEnsemble : test::SimulatedEnsemble {
    using SimulatedEnsemble::SimulatedEnsemble;

    void flush() override {
        const trace::Batch batch = simulator.takeBatch();
        tables.append(batch);
        for (const trace::Record& record : batch.records)
            clients.apply(record);
    }

    trace::Tables tables;
    ClientIndex clients{tables};
};

}  // namespace

class TestCommitTracker : public QObject {
    Q_OBJECT

private slots:
    void deposedLeaderExpiresNoSession() {
        IndexedEnsemble ensemble({.protocol = Protocol::Raft,
                                  .variant = ProtocolVariant::without({Rule::RaftPreVote, Rule::RaftCheckQuorum})});
        ensemble.execute("client amy at follower");
        ensemble.pass(1s);
        ensemble.execute("cut leader<->all");
        ensemble.pass(30s);
        QCOMPARE(ensemble.clients.commits().proposedExpiries().size(), 1UZ);
        QVERIFY(ensemble.clients.expiredSessions().empty());

        ensemble.execute("client amy: close");
        ensemble.pass(1s);
        QVERIFY(ensemble.clients.commits().proposedExpiries().empty());
        QVERIFY(ensemble.clients.expiredSessions().empty());
    }

    void nextLeaderCommitsInheritedExpiry() {
        IndexedEnsemble ensemble;
        ensemble.execute("client amy at 1");
        ensemble.pass(1s);
        ensemble.execute("hold ACK all->3");
        ensemble.execute("expire client amy");
        ensemble.pass(100ms);
        QVERIFY(ensemble.clients.expiredSessions().empty());

        ensemble.execute("kill 3");
        ensemble.pass(2s);
        QCOMPARE(ensemble.clients.expiredSessions().size(), 1UZ);
    }
};

QTEST_APPLESS_MAIN(TestCommitTracker)

}  // namespace tst_commit_tracker

#include "tst_commit_tracker.moc"
