// Tests which runs count as unsaved, and the order in which a run's models receive a batch.
#include <QTest>

#include "app/model/run/run.h"
#include "tests/support/scripted_run.h"

namespace tst_run {

using namespace qs;
using namespace qs::model;

class TstRun : public QObject {
    Q_OBJECT
private slots:
    void connectingAloneLeavesRunSaved() {
        test::ScriptedRun ensemble;
        const SessionId session{0x77};
        ensemble.issue("conn 51 open 1", trace::CommandSource::ExternalClient);
        ensemble.add(ensemble.Leader, trace::ClientConnected{ConnectionId{51}, true});
        ensemble.apply(tree::CreateSessionTxn{4000}, session);
        ensemble.add(ensemble.Leader, trace::SessionOpened{ConnectionId{51}, session, 4000, false});
        ensemble.settle();
        QVERIFY(!ensemble.run.hasUnsavedChanges());

        ensemble.create("/by-a-program", "x", tree::ZnodeKind::Persistent, session);
        ensemble.settle();
        QVERIFY(ensemble.run.hasUnsavedChanges());

        ensemble.run.markSaved();
        ensemble.execute("client ada: create /by-the-user");
        ensemble.settle();
        QVERIFY(ensemble.run.hasUnsavedChanges());
    }

    /// The commands in a replayed file are already saved, and so are the writes of its external clients.
    void replayedFileCountsAsSaved() {
        test::ScriptedRun ensemble;
        ensemble.run.markAsReplay(ConnectionId{51});
        const auto write = [&ensemble](std::uint32_t connection, const char* path) {
            const SessionId session{connection};
            ensemble.openSession(ConnectionId{connection}, session);
            ensemble.create(path, "x", tree::ZnodeKind::Persistent, session);
            ensemble.settle();
        };
        ensemble.execute("client ada: create /by-the-user-of-the-file");
        write(51, "/by-a-program-of-the-file");
        QVERIFY(!ensemble.run.hasUnsavedChanges());

        ensemble.run.markModified();
        QVERIFY(ensemble.run.hasUnsavedChanges());
        ensemble.run.markSaved();
        write(53, "/by-a-program");
        QVERIFY(ensemble.run.hasUnsavedChanges());
    }

    /// Views refresh when the index changes. With manual delivery, no later batch would correct them.
    void responsesAreVisibleWhenIndexUpdates() {
        test::ScriptedRun ensemble;
        bool answered = false;
        connect(&ensemble.index, &TraceIndex::updated, this, [&] {
            const auto last =
                ensemble.run.clients.requests.history().lastRequest("ada", ensemble.index.shownState().seq());
            answered = last && !last->respondedAt.isNever();
        });
        ensemble.execute("client ada: create /a");
        ensemble.flush();
        QVERIFY(answered);
    }
};

QTEST_MAIN(TstRun)

}  // namespace tst_run

#include "tst_run.moc"
