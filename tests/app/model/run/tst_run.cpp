// Tests which runs count as unsaved, and the order in which a run's models receive a batch.
#include <QTest>

#include "app/model/run/run.h"
#include "tests/support/small_ensemble.h"

namespace tst_run {

using namespace qs;
using namespace qs::model;

class TstRun : public QObject {
    Q_OBJECT
private slots:
    void connectingAloneLeavesRunSaved() {
        test::SmallEnsemble ensemble;
        Run run(trace::EnsembleSettings{Membership::ofSize(3, 0)});
        ensemble.observer = [&run](const trace::Batch& batch) { run.append(batch); };
        const SessionId session{0x77};
        ensemble.record({},
                        trace::CommandIssued{trace::CommandSource::ExternalClient, ensemble.text("conn 51 open 1")});
        ensemble.record(ensemble.Leader, trace::ClientConnected{ConnectionId{51}, true});
        ensemble.apply(tree::CreateSessionTxn{4000}, session);
        ensemble.record(ensemble.Leader, trace::SessionOpened{ConnectionId{51}, session, 4000, false});
        ensemble.settle();
        QVERIFY(!run.hasUnsavedChanges());
        ensemble.create("/by-a-program", "x", tree::ZnodeKind::Persistent, session);
        ensemble.settle();
        QVERIFY(run.hasUnsavedChanges());
        run.markSaved();
        ensemble.run("client ada: create /by-the-user");
        ensemble.settle();
        QVERIFY(run.hasUnsavedChanges());
    }

    /// The commands in a replayed file are already saved, and so are the writes of its external clients.
    void replayedFileCountsAsSaved() {
        test::SmallEnsemble ensemble;
        Run run(trace::EnsembleSettings{Membership::ofSize(3, 0)});
        run.markAsReplay(ConnectionId{51});
        ensemble.observer = [&run](const trace::Batch& batch) { run.append(batch); };
        const auto write = [&ensemble](std::uint32_t connection, const char* path) {
            const SessionId session{connection};
            ensemble.record(ensemble.Leader, trace::ClientConnected{ConnectionId{connection}, true});
            ensemble.record(ensemble.Leader, trace::SessionOpened{ConnectionId{connection}, session, 4000, false});
            ensemble.create(path, "x", tree::ZnodeKind::Persistent, session);
            ensemble.settle();
        };
        ensemble.run("client ada: create /by-the-user-of-the-file");
        write(51, "/by-a-program-of-the-file");
        QVERIFY(!run.hasUnsavedChanges());
        run.markModified();
        QVERIFY(run.hasUnsavedChanges());
        run.markSaved();
        write(53, "/by-a-program");
        QVERIFY(run.hasUnsavedChanges());
    }

    /// Views refresh when the index changes. With manual delivery, no later batch would correct them.
    void responsesAreVisibleWhenIndexUpdates() {
        test::SmallEnsemble ensemble;
        Run run(trace::EnsembleSettings{Membership::ofSize(3, 0)});
        ensemble.observer = [&run](const trace::Batch& batch) { run.append(batch); };
        bool answered = false;
        connect(&run.index, &TraceIndex::updated, this, [&] {
            const auto last = run.clients.requests.history().lastRequest("ada", run.index.shownState().seq());
            answered = last && !last->respondedAt.isNever();
        });
        ensemble.run("client ada: create /a");
        ensemble.flush();
        QVERIFY(answered);
    }
};

QTEST_MAIN(TstRun)

}  // namespace tst_run

#include "tst_run.moc"
