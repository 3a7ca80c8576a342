// Tests the `quorumscope connect` window against the three Apache servers that test_attach.py starts and populates.
// QS_SERVERS lists their TLS addresses, and QS_FOLDER is the certificate directory. Server 3 allows only the srvr
// four-letter word.
#include <QPlainTextEdit>
#include <QTest>

#include "app/client/tls_files.h"
#include "app/gui/tabs/clusters/remote/server_table.h"
#include "app/gui/tabs/clusters/remote/session_table.h"
#include "app/gui/views/charts/time_chart.h"
#include "tests/support/attach_driver.h"
#include "tests/support/temporary_settings.h"
#include "tests/support/waiting.h"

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
        EVENTUALLY_VERIFY(childNamesOf("/").contains(u"many"_s));
    }
    void cleanup() { delete m_window; }

    void showsRoleAndMetricsOfEachServer() {
        EVENTUALLY_COMPARE(columnOf("attachServers", ServerTableModel::Role).count(u"Follower"_s), 2);
        EVENTUALLY_COMPARE(columnOf("attachServers", ServerTableModel::Role).count(u"Leader"_s), 1);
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
        EVENTUALLY_COMPARE(curves(), 3);
    }

    /// The names total more than 1 MB, which the Java client would reject.
    void listsHundredThousandChildren() {
        goTo("/many/service-099999");
        QCOMPARE(childNamesOf("/many").size(), Many);
        QCOMPARE(dataField()->toPlainText(), u"99999"_s);
    }

    /// The script copies each value of /config to /echo, and creates a znode named after the value.
    void savesOnlyWhenAllowedAndFollowsWatches() {
        selectZnode("/config");
        QTest::keyClicks(dataField(), u"early"_s);
        QVERIFY(!editor().canSave());

        allowChanges();
        QTest::keyClicks(dataField(), u"blue"_s);
        editor().save();

        selectZnode("/echo");
        EVENTUALLY_COMPARE(dataField()->toPlainText(), u"blue"_s);
        EVENTUALLY_VERIFY(childNamesOf("/").contains(u"blue"_s));
        QVERIFY(editor().unsavedPaths().empty());
    }

    void authenticatedUserCanReadAndChangeAcl() {
        m_tree->setCurrentIndex(rowOf("/secret"));
        EVENTUALLY_VERIFY(labelText("attachUnread").startsWith(u"Cannot read /secret"_s));

        signIn(u"bob"_s, u"secret"_s);
        EVENTUALLY_COMPARE(dataField()->toPlainText(), u"hidden"_s);
        EVENTUALLY_VERIFY(firstAclEntry().startsWith(u"digest:bob:"_s));

        allowChanges();
        editAcl(u"world:anyone:r"_s);
        clickButton("aclSave");
        EVENTUALLY_COMPARE(firstAclEntry(), u"world:anyone:r"_s);
    }

    void showsEphemeralsAndWhitelistHint() {
        showSessions();
        EVENTUALLY_VERIFY(columnOf("attachSessions", views::SessionRow::EphemeralsColumn).join(u' ').contains(u'/'));
        const QString hint = labelText("sessionSilent");
        QVERIFY2(hint.contains(u"4lw.commands.whitelist="_s), qPrintable(hint));
        QVERIFY2(hint.contains(qEnvironmentVariable("QS_SERVERS").section(u',', 2)), qPrintable(hint));
    }

private:
    static constexpr int Many = 100'000;

    test::TemporarySettings m_settings;
};

QTEST_MAIN(TestConnectToApache)

#include "look_at_apache.moc"
