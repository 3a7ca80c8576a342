// Tests that a session counts as expired only once its expiry is committed.
#include <QTest>
#include <ranges>

#include "engine/analysis/client_directory.h"
#include "tests/support/simulated_ensemble.h"

namespace tst_commit_tracker {

using namespace qs;
using namespace qs::analysis;

namespace {

/// An ensemble whose trace is applied to a ClientDirectory.
struct IndexedEnsemble : test::SimulatedEnsemble {
    using SimulatedEnsemble::SimulatedEnsemble;

    void flush() override {
        const trace::Batch batch = simulator.takeBatch();
        tables.append(batch);
        for (const trace::Record& record : batch.records)
            clients.apply(record, tables);
    }

    std::ptrdiff_t expiryCount() const {
        return std::ranges::count(clients.endedSessions() | std::views::values, SessionEnd::Expired,
                                  &TracedSession::end);
    }

    trace::Tables tables;
    ClientDirectory clients;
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
        QCOMPARE(ensemble.expiryCount(), 0);

        ensemble.execute("client amy: close");
        ensemble.pass(1s);
        QVERIFY(ensemble.clients.commits().proposedExpiries().empty());
        QCOMPARE(ensemble.expiryCount(), 0);
    }

    void nextLeaderCommitsInheritedExpiry() {
        IndexedEnsemble ensemble;
        ensemble.execute("client amy at 1");
        ensemble.pass(1s);
        ensemble.execute("hold ACK all->3");
        ensemble.execute("expire client amy");
        ensemble.pass(100ms);
        QCOMPARE(ensemble.expiryCount(), 0);

        ensemble.execute("kill 3");
        ensemble.pass(2s);
        QCOMPARE(ensemble.expiryCount(), 1);
    }
};

QTEST_APPLESS_MAIN(TestCommitTracker)

}  // namespace tst_commit_tracker

#include "tst_commit_tracker.moc"
