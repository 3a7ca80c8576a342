// Tests the Incidents page of the Debug tab in a live window, and the ways that lead to it.
#include <QAction>
#include <QLineEdit>
#include <QTest>

#include "app/backend/simulator/scenario_file.h"
#include "app/common/strings/language_manager.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/tabs/clusters/remote/remote_ensembles.h"
#include "app/gui/views/playback/caption_controller.h"
#include "app/gui/views/playback/history_player.h"
#include "app/gui/window/host_window.h"
#include "app/gui/window/live_session.h"
#include "app/gui/window/run_files.h"
#include "app/model/store/replay.h"
#include "tests/support/debug_pages.h"
#include "tests/support/dialogs.h"
#include "tests/support/temporary_settings.h"

namespace tst_debug_tab {

using namespace qs;
using namespace qs::window;
using namespace Qt::StringLiterals;

constexpr int TimeoutMs = 60'000;
const std::string SlowWrite = R"(client amy at 1
at 2s client amy: create /fast
at 3s disk all slow 800ms
client amy: create "/slow<b>"
at 9s disk all ok
at 10s client amy: set /fast x
at 12s
)";
const std::string SilentClient = "client amy at 1\nat 2s client amy: create -e /lock\nat 3s kill client amy\nat 40s\n";

class TestDebugTab : public QObject {
    Q_OBJECT

    void open(const std::string& steps, const std::string& protocol = "zab") {
        const scenario::Scenario file = scenario::parse("ensemble " + protocol + '\n' + steps, {}).value();
        backend::SimulatorBackendOptions options;
        options.clientPort = 0;
        m_session.emplace(withScenario(options, {file, true}), m_host, m_theme, m_language,
                          LiveSession::ReopenCallback());
        QTRY_VERIFY_WITH_TIMEOUT(isReady(), TimeoutMs);
    }
    MainWindow& window() { return m_session->window(); }
    model::Run& run() { return window().context().run; }
    bool isReady() { return window().context().live.branches().mode() == model::BranchState::Mode::Ready; }
    template <class T>
    T* find(const char* name) {
        return window().findChild<T*>(QLatin1String(name));
    }
    void search(const QString& text) {
        find<QLineEdit>("debugSearch")->setText(text);
        QTest::keyClick(find<QLineEdit>("debugSearch"), Qt::Key_Return);
    }
    QString details() { return find<QWidget>("incidentDetails")->accessibleDescription(); }
    void clickIn(const char* view, const char* button) {
        find<QWidget>(view)->findChild<QAbstractButton*>(QLatin1String(button))->click();
    }
    QListWidget& incidents() {
        test::openDebugPage(window(), "showIncidents");
        return *find<QListWidget>("incidentList");
    }
    QString sessionOfAmy() {
        for (std::uint64_t seq = 1; seq <= run().index.records().lastSeq(); ++seq)
            if (const auto* call = trace::as<trace::ClientCall>(run().index.records().at(seq)))
                return toQString(call->session);
        return {};
    }

private slots:
    void cleanup() { m_session.reset(); }

    void explainsAndReplaysSlowWrite_data() {
        QTest::addColumn<QString>("protocol");
        for (const char* protocol : {"zab", "multipaxos", "raft"})
            QTest::newRow(protocol) << QString::fromLatin1(protocol);
    }
    void explainsAndReplaysSlowWrite() {
        QFETCH(QString, protocol);
        open(SlowWrite, protocol.toStdString());
        QTRY_COMPARE_WITH_TIMEOUT(incidents().count(), 2, TimeoutMs);
        incidents().setCurrentRow(1);
        QVERIFY2(details().contains(u"fsync"), qPrintable(details()));

        const auto* waterfall = find<QWidget>("incidentDetails")->findChild<QWidget*>(u"waterfall"_s);
        QTRY_VERIFY_WITH_TIMEOUT(waterfall->isVisible(), TimeoutMs);
        QVERIFY2(waterfall->accessibleDescription().contains(u"fsync"), qPrintable(waterfall->accessibleDescription()));

        clickIn("incidentDetails", "reportReplay");
        QCOMPARE(window().currentPage(), u"explore"_s);
        QVERIFY(run().viewState.replay());
        QCOMPARE(run().viewState.replay()->path, std::string("/slow<b>"));
    }

    void exportsOneEscapedPage() {
        open(SlowWrite);
        QTRY_COMPARE_WITH_TIMEOUT(incidents().count(), 2, TimeoutMs);
        incidents().setCurrentRow(1);
        QTRY_VERIFY_WITH_TIMEOUT(find<QLabel>("waterfallTitle")->isVisible(), TimeoutMs);

        const QTemporaryDir directory;
        QFile file(directory.filePath(u"incident.html"_s));
        clickIn("incidentDetails", "reportExport");
        QTRY_VERIFY(QApplication::activeModalWidget());
        test::answerFileDialog(file.fileName());
        QTRY_VERIFY(file.exists());
        QVERIFY(file.open(QIODevice::ReadOnly));

        const QByteArray page = file.readAll();
        QVERIFY(page.contains("/slow&lt;b&gt;") && !page.contains("<b>"));
        QVERIFY(page.contains("syncLimit"));
        QVERIFY(page.count("src=\"data:image/png") >= 2);
        QCOMPARE(page.count("src="), page.count("src=\"data:"));
    }

    void listsIncidentsOfShownBranch() {
        open("at 5s kill leader\nat 12s\n");
        QTRY_COMPARE_WITH_TIMEOUT(incidents().count(), 2, TimeoutMs);

        run().viewState.setCursor(Cursor{VirtualTime::ofMs(4000)});
        window().context().sink.submit(command::parse("client amy at 1").value());
        QTRY_VERIFY_WITH_TIMEOUT(window().context().live.branches().current() == 1 && isReady(), TimeoutMs);
        QVERIFY(test::waitForReport(window(), "incidentDetails"));
        QCOMPARE(incidents().count(), 1);
    }

    void findsExpiredSessionAndRejectsBadInput() {
        open(SilentClient);
        test::openDebugPage(window(), "showIncidents");
        search(sessionOfAmy());
        QTRY_VERIFY2_WITH_TIMEOUT(details().contains(u"It expired at"), qPrintable(details()), TimeoutMs);
        QVERIFY2(details().contains(u"/lock"), qPrintable(details()));

        search(u"0xabcdef0123"_s);
        QTRY_VERIFY_WITH_TIMEOUT(details().contains(u"has no session or transaction 0xabcdef0123"), TimeoutMs);
        search(u"500 s"_s);
        QVERIFY2(details().contains(u"outside the history"), qPrintable(details()));
    }

    void whyExplainsExpiryOfSilentClient() {
        open(SilentClient);
        QAction* why = window().captionController().goToCauseAction();
        QTRY_VERIFY(why->isEnabled());
        why->trigger();
        QCOMPARE(window().currentPage(), u"debug"_s);
        QTRY_VERIFY2_WITH_TIMEOUT(details().contains(u"It expired at"), qPrintable(details()), TimeoutMs);
    }

    void openedRequestShowsOutcomeAndWhy() {
        open(SlowWrite);
        test::openDebugPage(window(), "showPrograms");
        search(u"/slow"_s);
        auto* activity = find<QTableView>("requestTable");
        QTRY_COMPARE(activity->model()->rowCount(), 1);

        emit activity->activated(activity->model()->index(0, 0));
        QVERIFY(!run().index.isLive());
        QCOMPARE(activity->model()->index(0, 3).data().toString(), u"created"_s);

        window().captionController().goToCauseAction()->trigger();
        QVERIFY(test::waitForReport(window(), "incidentDetails"));
        QVERIFY2(details().contains(u"/slow<b> took"), qPrintable(details()));
    }

    void findsRequestsByLatencyTimeAndId() {
        open(SlowWrite + "client bob at 2\nat 14s\n");
        test::openDebugPage(window(), "showPrograms");
        const QAbstractItemModel& rows = *find<QTableView>("requestTable")->model();
        const auto found = [&](const QString& text) {
            search(text);
            test::finishSlicedWork();

            QStringList out;
            for (int row = 0; row < rows.rowCount(); ++row)
                out << rows.index(row, 2).data().toString();
            return out.join(u", "_s);
        };

        QCOMPARE(found(u">100ms"_s), u"create /slow<b>"_s);
        QCOMPARE(found(u"10 s"_s), u"set /fast"_s);
        QCOMPARE(found(u"1:2"_s), u"create /fast"_s);
        QCOMPARE(found(sessionOfAmy()), u"connect node 1, create /fast, create /slow<b>, set /fast"_s);
    }

    void explainsSelectedRequestAndKeepsSearch() {
        open(SlowWrite);
        test::openDebugPage(window(), "showPrograms");
        search(u"/fast"_s);
        auto* activity = find<QTableView>("requestTable");
        QTRY_COMPARE(activity->model()->rowCount(), 2);

        for (int row = 0; const QString& title : {u"create /fast took"_s, u"setData /fast took"_s}) {
            test::openDebugPage(window(), "showPrograms");
            activity->selectRow(row++);
            find<QAbstractButton>("explainRequest")->click();
            QTRY_VERIFY2_WITH_TIMEOUT(details().startsWith(title), qPrintable(details()), TimeoutMs);
            QVERIFY(find<QWidget>("waterfall")->isVisible());
        }

        search({});
        QVERIFY2(details().startsWith(u"Activity from"), qPrintable(details()));
    }

    void replaysIncidentFromItsStart() {
        open("at 5s kill leader\nat 12s\n");
        QTRY_COMPARE_WITH_TIMEOUT(incidents().count(), 2, TimeoutMs);
        incidents().setCurrentRow(1);
        clickIn("incidentDetails", "reportReplay");
        QVERIFY(window().findChild<views::HistoryPlayer*>()->isPlaying());
        QVERIFY(run().index.now() > VirtualTime::ofMs(3000) && run().index.now() < VirtualTime::ofMs(5000));
    }

    void hidesSimulatorAddressBesideRemoteEnsemble() {
        open("at 2s\n");
        test::openDebugPage(window(), "showPrograms");
        QVERIFY(find<QWidget>("debugAddress")->isVisible());

        window().info().desktop->remotes->connectTo(u"127.0.0.1:1"_s, &window());
        QCOMPARE(window().currentPage(), u"clusters"_s);
        window().openPage(u"debug"_s);
        QVERIFY(!find<QWidget>("debugAddress")->isVisible());
        QVERIFY(find<QLabel>("simulatorNotice")->isVisible());
        QVERIFY(find<QLabel>("simulatorNotice")->text().contains(u"127.0.0.1:1"));
    }

private:
    test::TemporarySettings m_settings;
    ThemeManager m_theme;
    LanguageManager m_language{u"en"_s};
    HostWindow m_host;
    std::optional<LiveSession> m_session;
};

QTEST_MAIN(TestDebugTab)

}  // namespace tst_debug_tab

#include "tst_debug_tab.moc"
