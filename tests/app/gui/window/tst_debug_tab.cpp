// Tests the Incidents page of the Debug tab in a live window, and the ways that lead to it.
#include <QAction>
#include <QLineEdit>
#include <QTest>

#include "app/common/strings/to_qstring.h"
#include "app/gui/views/playback/caption_controller.h"
#include "app/gui/views/playback/player.h"
#include "app/gui/window/run_files.h"
#include "app/model/store/replay.h"
#include "tests/support/debug_pages.h"
#include "tests/support/dialogs.h"
#include "tests/support/windows.h"

namespace tst_debug_tab {

using namespace qs;
using namespace qs::window;
using namespace Qt::StringLiterals;

const std::string SlowWrite = R"(client amy at 1
at 2s client amy: create /fast
at 3s disk all slow 800ms
client amy: create "/slow<b>"
at 9s disk all ok
at 10s client amy: set /fast x
at 12s
)";
const std::string SilentClient = "client amy at 1\nat 2s client amy: create -e /lock\nat 3s kill client amy\nat 40s\n";

/// A saved run in a live window.
struct DebuggedRun : test::LiveWindow {
    explicit DebuggedRun(const std::string& steps, const std::string& protocol = "zab") {
        openSavedRun("ensemble " + protocol + '\n' + steps);
    }

    void search(const QString& text) {
        auto& field = child<QLineEdit>("debugSearch");
        field.setText(text);
        QTest::keyClick(&field, Qt::Key_Return);
    }
    QString details() { return child("incidentDetails").accessibleDescription(); }
    void clickInDetails(const char* button) { test::child<QAbstractButton>(child("incidentDetails"), button).click(); }
    void showPrograms() { test::openDebugPage(window(), "showPrograms"); }
    QListWidget& incidents() {
        test::openDebugPage(window(), "showIncidents");
        return child<QListWidget>("incidentList");
    }
    QString sessionOfAmy() {
        for (std::uint64_t seq = 1; seq <= index().records().lastSeq(); ++seq)
            if (const auto* call = trace::as<trace::ClientCall>(index().records().at(seq)))
                return toQString(call->session);
        return {};
    }
};

class TestDebugTab : public QObject {
    Q_OBJECT
private slots:
    void explainsAndReplaysSlowWrite_data() {
        QTest::addColumn<QString>("protocol");
        for (const char* protocol : {"zab", "multipaxos", "raft"})
            QTest::newRow(protocol) << QString::fromLatin1(protocol);
    }
    void explainsAndReplaysSlowWrite() {
        QFETCH(QString, protocol);
        DebuggedRun app(SlowWrite, protocol.toStdString());
        EVENTUALLY_COMPARE(app.incidents().count(), 2);

        app.incidents().setCurrentRow(1);
        QVERIFY2(app.details().contains(u"fsync"), qPrintable(app.details()));

        const auto& waterfall = test::child(app.child("incidentDetails"), "waterfall");
        EVENTUALLY_VERIFY(waterfall.isVisible());
        QVERIFY2(waterfall.accessibleDescription().contains(u"fsync"), qPrintable(waterfall.accessibleDescription()));

        app.clickInDetails("reportReplay");
        QCOMPARE(app.window().currentPage(), u"explore"_s);
        QVERIFY(app.run().viewState.replay());
        QCOMPARE(app.run().viewState.replay()->path, std::string("/slow<b>"));
    }

    void exportsOneEscapedPage() {
        DebuggedRun app(SlowWrite);
        EVENTUALLY_COMPARE(app.incidents().count(), 2);
        app.incidents().setCurrentRow(1);
        EVENTUALLY_VERIFY(app.child<QLabel>("waterfallTitle").isVisible());

        const QTemporaryDir directory;
        QFile file(directory.filePath(u"incident.html"_s));
        app.clickInDetails("reportExport");
        EVENTUALLY_VERIFY(QApplication::activeModalWidget());

        test::answerFileDialog(file.fileName());
        EVENTUALLY_VERIFY(file.exists());
        QVERIFY(file.open(QIODevice::ReadOnly));

        const QByteArray page = file.readAll();
        QVERIFY(page.contains("/slow&lt;b&gt;"));
        QVERIFY(!page.contains("<b>"));
        QVERIFY(page.contains("syncLimit"));
        QVERIFY(page.count("src=\"data:image/png") >= 2);
        QCOMPARE(page.count("src="), page.count("src=\"data:"));
    }

    void listsIncidentsOfShownBranch() {
        DebuggedRun app("at 5s kill leader\nat 12s\n");
        EVENTUALLY_COMPARE(app.incidents().count(), 2);

        app.seek(4s);
        app.submit("client amy at 1");
        EVENTUALLY_VERIFY(app.branches().current() == 1 && app.isReady());
        const QWidget& invitation = test::child(app.window(), "firstIncident");
        EVENTUALLY_VERIFY(invitation.isVisible());
        QVERIFY(!invitation.hasFocus());
        QCOMPARE(app.incidents().count(), 1);
    }

    void findsExpiredSessionAndRejectsBadInput() {
        DebuggedRun app(SilentClient);
        test::openDebugPage(app.window(), "showIncidents");
        app.search(app.sessionOfAmy());
        EVENTUALLY_VERIFY2(app.details().contains(u"It expired at"), qPrintable(app.details()));
        QVERIFY2(app.details().contains(u"/lock"), qPrintable(app.details()));

        app.search(u"0xabcdef0123"_s);
        EVENTUALLY_VERIFY(app.details().contains(u"has no session or transaction 0xabcdef0123"));
        app.search(u"500 s"_s);
        QVERIFY2(app.details().contains(u"Nothing was recorded at"), qPrintable(app.details()));
    }

    void whyExplainsExpiryOfSilentClient() {
        DebuggedRun app(SilentClient);
        QAction* why = app.window().runViews().captionController().goToCauseAction();
        EVENTUALLY_VERIFY(why->isEnabled());
        why->trigger();
        QCOMPARE(app.window().currentPage(), u"debug"_s);
        EVENTUALLY_VERIFY2(app.details().contains(u"It expired at"), qPrintable(app.details()));
    }

    void openedRequestShowsOutcomeAndWhy() {
        DebuggedRun app(SlowWrite);
        app.showPrograms();
        app.search(u"/slow"_s);
        auto& activity = app.child<QTableView>("requestTable");
        EVENTUALLY_COMPARE(activity.model()->rowCount(), 1);

        emit activity.activated(activity.model()->index(0, 0));
        QVERIFY(!app.index().isLive());
        QCOMPARE(activity.model()->index(0, 3).data().toString(), u"created"_s);

        app.window().runViews().captionController().goToCauseAction()->trigger();
        QVERIFY(test::waitForReport(app.window(), "incidentDetails"));
        QVERIFY2(app.details().contains(u"/slow<b> took"), qPrintable(app.details()));
    }

    void findsRequestsByLatencyTimeAndId() {
        DebuggedRun app(SlowWrite + "client bob at 2\nat 14s\n");
        app.showPrograms();
        const QAbstractItemModel& rows = *app.child<QTableView>("requestTable").model();
        const auto found = [&](const QString& text) {
            app.search(text);
            test::finishSlicedWork();

            QStringList out;
            for (int row = 0; row < rows.rowCount(); ++row)
                out << rows.index(row, 2).data().toString();
            return out.join(u", "_s);
        };

        QCOMPARE(found(u">100ms"_s), u"create /slow<b>"_s);
        QCOMPARE(found(u"10 s"_s), u"set /fast"_s);
        QCOMPARE(found(u"1:2"_s), u"create /fast"_s);
        QCOMPARE(found(app.sessionOfAmy()), u"connect server 1, create /fast, create /slow<b>, set /fast"_s);
    }

    void explainsSelectedRequestAndKeepsSearch() {
        DebuggedRun app(SlowWrite);
        app.showPrograms();
        app.search(u"/fast"_s);
        auto& activity = app.child<QTableView>("requestTable");
        EVENTUALLY_COMPARE(activity.model()->rowCount(), 2);

        for (int row = 0; const QString& title : {u"create /fast took"_s, u"setData /fast took"_s}) {
            app.showPrograms();
            activity.selectRow(row++);
            app.click("explainRequest");
            EVENTUALLY_VERIFY2(app.details().startsWith(title), qPrintable(app.details()));
            QVERIFY(app.child("waterfall").isVisible());
        }

        app.search({});
        QVERIFY2(app.details().startsWith(u"Activity from"), qPrintable(app.details()));
    }

    void replaysIncidentFromItsStart() {
        DebuggedRun app("at 5s kill leader\nat 12s\n");
        EVENTUALLY_COMPARE(app.incidents().count(), 2);
        app.incidents().setCurrentRow(1);
        app.clickInDetails("reportReplay");
        QVERIFY(app.child<views::Player>().isPlaying());
        QVERIFY(app.index().now() > VirtualTime::ofMs(3000));
        QVERIFY(app.index().now() < VirtualTime::ofMs(5000));
    }

    void hidesSimulationBesideRemoteEnsemble() {
        DebuggedRun app("at 2s\n");
        app.showPrograms();
        QVERIFY(app.child("debugAddress").isVisible());

        emit app.window().runFiles().connectionRequested(u"127.0.0.1:1"_s);
        QCOMPARE(app.window().currentPage(), u"clusters"_s);
        app.window().openPage(u"debug"_s);
        QVERIFY(!app.child("debugAddress").isVisible());
        QVERIFY(app.child<QLabel>("simulatorNotice").isVisible());
        QVERIFY(app.child<QLabel>("simulatorNotice").text().contains(u"127.0.0.1:1"));
        QVERIFY(!app.child("programsPage").isVisible());

        app.click("debugSimulation");
        QVERIFY(app.child("programsPage").isVisible());
    }
};

QTEST_MAIN(TestDebugTab)

}  // namespace tst_debug_tab

#include "tst_debug_tab.moc"
