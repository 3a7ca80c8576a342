// Tests the `quorumscope connect` window against the three Apache servers that test_attach.py starts and populates.
// QS_SERVERS lists their TLS addresses, and QS_FOLDER is the certificate directory. Server 3 allows only the srvr
// four-letter word.
#include <QPlainTextEdit>
#include <QPushButton>

#include "app/client/tls_files.h"
#include "app/gui/tabs/clusters/remote/server_table.h"
#include "app/gui/tabs/clusters/remote/session_table.h"
#include "app/gui/views/charts/time_chart.h"
#include "app/gui/views/znodes/actions/acl_dialog.h"
#include "tests/support/attach_driver.h"
#include "tests/support/temporary_settings.h"

using namespace qs;
using namespace qs::client;
using namespace qs::views;
using namespace qs::tabs;
using namespace Qt::StringLiterals;

class TestConnectToApache : public QObject, test::AttachDriver {
    Q_OBJECT
private slots:
    void init() {
        const QString folder = qEnvironmentVariable("QS_FOLDER");
        const TlsLoadResult loaded =
            loadTls({true, folder + u"/ca.pem"_s, folder + u"/client.pem"_s, folder + u"/client.key"_s}, {});
        QCOMPARE(loaded.error, QString());
        open(SavedConnection{qEnvironmentVariable("QS_SERVERS")}, loaded.tls);
        QTRY_VERIFY_WITH_TIMEOUT(childNamesOf("/").contains(u"many"_s), WaitTimeoutMs);
    }
    void cleanup() { delete m_window; }

    void showsRoleAndMetricsOfEachServer() {
        QTRY_COMPARE_WITH_TIMEOUT(columnOf("attachServers", ServerTableModel::Role).count(u"follower"_s), 2,
                                  WaitTimeoutMs);
        QTRY_COMPARE_WITH_TIMEOUT(columnOf("attachServers", ServerTableModel::Role).count(u"leader"_s), 1,
                                  WaitTimeoutMs);
        for (const QString& znodes : columnOf("attachServers", ServerTableModel::Znodes))
            QVERIFY2(QLocale().toInt(znodes) > Many, qPrintable(znodes));
        for (const auto column : {ServerTableModel::Zxid, ServerTableModel::Latency, ServerTableModel::Connections})
            QVERIFY(!columnOf("attachServers", column).contains(QString()));
    }

    void chartsReceiveSamples() {
        showTab(ChartsTab);
        const auto curves = [this] {
            int out = 0;
            for (const TimeChart* chart : m_window->findChildren<TimeChart*>())
                for (const Curve& curve : chart->content().curves)
                    out += curve.points.size() > 1 && curve.points.at(1).y() > Many;
            return out;
        };
        QTRY_COMPARE_WITH_TIMEOUT(curves(), 3, WaitTimeoutMs);
    }

    /// The names total more than 1 MB, which the Java client would reject.
    void listsHundredThousandChildren() {
        type(u"/many/service-099999"_s);
        QTRY_COMPARE_WITH_TIMEOUT(editor().path(), std::string("/many/service-099999"), WaitTimeoutMs);
        QCOMPARE(childNamesOf("/many").size(), Many);
        QCOMPARE(text()->toPlainText(), u"99999"_s);
    }

    /// The script copies each value of /config to /echo, and creates a znode named after the value.
    void savesOnlyWhenAllowedAndFollowsWatches() {
        selectZnode("/config");
        QTest::keyClicks(text(), u"early"_s);
        QVERIFY(!editor().canSave());
        allowChanges();
        QTest::keyClicks(text(), u"blue"_s);
        editor().save();
        selectZnode("/echo");
        QTRY_COMPARE_WITH_TIMEOUT(text()->toPlainText(), u"blue"_s, WaitTimeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(childNamesOf("/").contains(u"blue"_s), WaitTimeoutMs);
        QVERIFY(editor().unsavedPaths().empty());
    }

    void authenticatedUserCanReadAndChangeAcl() {
        m_tree->setCurrentIndex(rowOf("/secret"));
        QTRY_VERIFY_WITH_TIMEOUT(part<QLabel>("attachUnread")->text().startsWith(u"Cannot read /secret"_s),
                                 WaitTimeoutMs);
        signIn(u"bob"_s, u"secret"_s);
        QTRY_COMPARE_WITH_TIMEOUT(text()->toPlainText(), u"hidden"_s, WaitTimeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(part<QLabel>("attachAcl")->text().startsWith(u"digest:bob:"_s), WaitTimeoutMs);
        allowChanges();
        part<QAction>("attachChangeAcl")->trigger();
        part<QPlainTextEdit>("aclText")->setPlainText(u"world:anyone:r"_s);
        part<QPushButton>("aclSave")->click();
        QTRY_COMPARE_WITH_TIMEOUT(part<QLabel>("attachAcl")->text(), u"world:anyone:r"_s, WaitTimeoutMs);
    }

    void showsEphemeralsAndWhitelistHint() {
        showSessions();
        QTRY_VERIFY_WITH_TIMEOUT(
            columnOf("attachSessions", views::SessionRow::EphemeralsColumn).join(u' ').contains(u'/'), WaitTimeoutMs);
        const QString hint = part<QLabel>("sessionSilent")->text();
        QVERIFY2(hint.contains(u"4lw.commands.whitelist="_s), qPrintable(hint));
        QVERIFY2(hint.contains(qEnvironmentVariable("QS_SERVERS").section(u',', 2)), qPrintable(hint));
    }

private:
    static constexpr int Many = 100'000;
    QPlainTextEdit* text() const { return part<QPlainTextEdit>("znodeData"); }

    test::TemporarySettings m_settings;
};

QTEST_MAIN(TestConnectToApache)

#include "look_at_apache.moc"
