// Tests the local cluster dialog: the options that its fields produce, and the fields that are fixed by an existing
// folder.
#include <QCheckBox>
#include <QDir>
#include <QFile>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSpinBox>
#include <QTcpServer>
#include <QTemporaryDir>
#include <QTest>

#include "app/backend/local/server_files.h"
#include "app/backend/net/port_block.h"
#include "app/workspaces/start/local_cluster_dialog.h"

namespace tst_local_cluster_dialog {

using namespace qs;
using namespace qs::app;
using namespace Qt::StringLiterals;

class TestLocalClusterDialog : public QObject {
    Q_OBJECT
private slots:
    void init() {
        m_home = std::make_unique<QTemporaryDir>();
        // Other processes may be running this test concurrently, so each starts searching at a different port.
        m_firstPort = findFreePortBlock(20000 + static_cast<int>(QCoreApplication::applicationPid() % 10000), 9);
        build({});
    }

    void fieldsDetermineOptions() {
        type(u"localVoters"_s, u"5"_s);
        type(u"localObservers"_s, u"1"_s);
        type(u"localPort"_s, u"3000"_s);
        QTest::keyClicks(find<QPlainTextEdit>(u"localLines"_s), u"snapCount=50"_s);
        QVERIFY(find<QLabel>(u"localSays"_s)->text().startsWith(u"A new cluster"_s));
        QTest::mouseClick(find<QPushButton>(u"localStart"_s), Qt::LeftButton);
        QCOMPARE(m_dialog->result(), static_cast<int>(QDialog::Accepted));
        const auto chosen = std::get<ManagedClusterOptions>(m_dialog->options().servers);
        QCOMPARE(chosen.voters, 5);
        QCOMPARE(chosen.observers, 1);
        QCOMPARE(chosen.clientPort, quint16{3000});
        QCOMPARE(chosen.directory, m_home->filePath(u"new"_s));
        QCOMPARE(chosen.extraConfig, u"snapCount=50"_s);
    }

    void expandsATilde() {
        find<QLineEdit>(u"localFolder"_s)->setText(u"~/cluster"_s);
        QCOMPARE(directoryOf(m_dialog->options()), QDir::homePath() + u"/cluster"_s);
    }

    void productionTimeoutsAppearInExtraConfig() {
        auto* lines = find<QPlainTextEdit>(u"localLines"_s);
        auto* box = find<QCheckBox>(u"localProduction"_s);
        QTest::keyClicks(lines, u"snapCount=50"_s);
        box->click();
        QCOMPARE(lines->toPlainText(), u"tickTime=2000\ninitLimit=10\nsyncLimit=5\nfinalizeWait=500\nsnapCount=50"_s);
        QVERIFY(!find<QLabel>(u"localSays"_s)->text().contains(u"extra config"_s));
        box->click();
        QCOMPARE(lines->toPlainText(), u"snapCount=50"_s);
        box->click();
        QTest::keyClicks(lines, u"#"_s);
        QVERIFY(!box->isChecked());
    }

    /// The membership of an existing cluster cannot be changed, so its fields are disabled.
    void loadsExistingCluster() {
        const QString folder = m_home->filePath(u"old"_s);
        {
            std::vector<ServerPorts> ports;
            for (quint16 port = 3000; port < 3018; port = static_cast<quint16>(port + 3))
                ports.push_back({port, static_cast<quint16>(port + 1), static_cast<quint16>(port + 2)});
            const auto files = ServerFiles::open(
                folder, {Membership::ofSize(4, 2), TimeLimits{}, ports, {}, false, u"tickTime=900"_s});
            QVERIFY(files.ok());
        }
        writeFolder(folder);
        QCOMPARE(find<QSpinBox>(u"localVoters"_s)->value(), 4);
        QCOMPARE(find<QSpinBox>(u"localObservers"_s)->value(), 2);
        QVERIFY(!find<QSpinBox>(u"localVoters"_s)->isEnabled());
        QCOMPARE(find<QPlainTextEdit>(u"localLines"_s)->toPlainText(), u"tickTime=900"_s);
        QVERIFY(find<QLabel>(u"localSays"_s)->text().contains(u"data will be reused"_s));
        writeFolder(m_home->filePath(u"new"_s));
        QVERIFY(find<QSpinBox>(u"localVoters"_s)->isEnabled());
    }

    /// The dialog rejects ports that another process is using, but accepts ports that the current run is about to
    /// close.
    void rejectsPortsInUse() {
        QTcpServer other;
        QVERIFY(other.listen(QHostAddress::LocalHost));
        const quint16 busy = other.serverPort();
        const auto* start = find<QPushButton>(u"localStart"_s);
        type(u"localPort"_s, QString::number(busy));
        QVERIFY(!start->isEnabled());
        QVERIFY(find<QLabel>(u"localSays"_s)->text().startsWith(u"Port %1 is in use. "_s.arg(busy)));
        other.close();
        type(u"localPort"_s, QString::number(m_firstPort));
        QVERIFY(start->isEnabled());
        // Another process can also take a port after the last edit.
        QVERIFY(other.listen(QHostAddress::LocalHost, m_firstPort));
        QTest::mouseClick(find<QPushButton>(u"localStart"_s), Qt::LeftButton);
        QVERIFY(m_dialog->isVisible());
        QVERIFY(!start->isEnabled());
        build({{m_firstPort}});
        QVERIFY(find<QPushButton>(u"localStart"_s)->isEnabled());
    }

    void rejectsPortsInUseInExternalConfig() {
        QTcpServer other;
        QVERIFY(other.listen(QHostAddress::LocalHost));
        ServerSet set;
        set.servers[NodeId{1}].ports = {0, other.serverPort(), 0};
        QCOMPARE(LocalClusterDialog::checkPorts({set}, {}),
                 u"Port %1 of server 1 is in use."_s.arg(other.serverPort()));
        QCOMPARE(LocalClusterDialog::checkPorts({set}, {other.serverPort()}), QString());
    }

    void loadsExternalConfig() {
        const QString folder = m_home->filePath(u"theirs"_s);
        QVERIFY(QDir().mkpath(folder + u"/conf"_s));
        QFile config(folder + u"/conf/zoo.cfg"_s);
        QVERIFY(config.open(QIODevice::WriteOnly));
        config.write("dataDir=/somewhere\nclientPort=2345\n");
        config.close();
        writeFolder(folder);
        QCOMPARE(find<QSpinBox>(u"localVoters"_s)->value(), 1);
        for (const QString& field : {u"localVoters"_s, u"localObservers"_s, u"localPort"_s})
            QVERIFY(!find<QSpinBox>(field)->isEnabled());
        QVERIFY(find<QLabel>(u"localSays"_s)->text().contains(u"127.0.0.1:2345"_s));
        QCOMPARE(find<QSpinBox>(u"localPort"_s)->value(), 2345);
        writeFolder(m_home->filePath(u"new"_s));
        QCOMPARE(find<QSpinBox>(u"localPort"_s)->value(), int{m_firstPort});
        QVERIFY(find<QSpinBox>(u"localPort"_s)->isEnabled());
        writeFolder(folder);
        QTest::mouseClick(find<QPushButton>(u"localStart"_s), Qt::LeftButton);
        const auto chosen = std::get<ServerSet>(m_dialog->options().servers);
        QCOMPARE(chosen.servers.at(NodeId{1}).configPath, config.fileName());
    }

    /// If Enter is pressed during the folder scan, the dialog closes when the scan finishes.
    void enterWaitsForFolderScan() {
        auto* line = find<QLineEdit>(u"localFolder"_s);
        line->setText(m_home->filePath(u"another"_s));
        QVERIFY(m_dialog->findChild<FolderScanner*>()->isScanning());
        QTest::keyClick(line, Qt::Key_Return);
        QVERIFY(m_dialog->isVisible());
        QTRY_COMPARE(m_dialog->result(), static_cast<int>(QDialog::Accepted));
        QCOMPARE(std::get<ManagedClusterOptions>(m_dialog->options().servers).directory,
                 m_home->filePath(u"another"_s));
    }

    void enterRejectsInvalidFolder() {
        const QString folder = brokenFolder();
        auto* line = find<QLineEdit>(u"localFolder"_s);
        line->setText(folder);
        QTest::keyClick(line, Qt::Key_Return);
        waitForScan();
        QVERIFY(m_dialog->isVisible());
        QVERIFY(!find<QPushButton>(u"localStart"_s)->isEnabled());
    }

    /// The current run ends when the dialog closes, so the dialog creates the folder first.
    void rejectsFolderThatCannotBeCreated() {
        QFile plain(m_home->filePath(u"plain"_s));
        QVERIFY(plain.open(QIODevice::WriteOnly));
        const QString folder = plain.fileName() + u"/below"_s;
        writeFolder(folder);
        QTest::mouseClick(find<QPushButton>(u"localStart"_s), Qt::LeftButton);
        QVERIFY(m_dialog->isVisible());
        QVERIFY(!find<QPushButton>(u"localStart"_s)->isEnabled());
        QVERIFY(find<QLabel>(u"localSays"_s)->text().startsWith(folder));
        writeFolder(m_home->filePath(u"new"_s));
        QVERIFY(find<QPushButton>(u"localStart"_s)->isEnabled());
    }

    void rejectsFolderInUseUnlessItsRunIsEnding() {
        const QString folder = m_home->filePath(u"used"_s);
        const std::vector<ServerPorts> ports(3, ServerPorts{3000, 3001, 3002});
        const auto files = ServerFiles::open(folder, {Membership::ofSize(3, 0), TimeLimits{}, ports, {}, false, {}});
        QVERIFY(files.ok());
        writeFolder(folder);
        QVERIFY(!find<QPushButton>(u"localStart"_s)->isEnabled());
        QVERIFY(find<QLabel>(u"localSays"_s)->text().startsWith(u"Another window"_s));
        build({{}, folder});
        writeFolder(folder);
        QVERIFY(find<QPushButton>(u"localStart"_s)->isEnabled());
    }

    void rejectsInvalidInput() {
        const auto* start = find<QPushButton>(u"localStart"_s);
        writeFolder({});
        QVERIFY(!start->isEnabled());
        writeFolder(m_home->filePath(u"new"_s));
        QVERIFY(start->isEnabled());
        type(u"localPort"_s, u"65534"_s);
        QVERIFY(!start->isEnabled());
        QVERIFY(find<QLabel>(u"localSays"_s)->text().contains(u"65536"_s));
        type(u"localPort"_s, u"65528"_s);  // the client ports fit, but the peer ports do not
        QVERIFY(!start->isEnabled());
        type(u"localPort"_s, QString::number(m_firstPort));
        QVERIFY(start->isEnabled());
        auto* lines = find<QPlainTextEdit>(u"localLines"_s);
        QTest::keyClicks(lines, u"tickTime=soon"_s);
        QVERIFY(!start->isEnabled());
        QVERIFY(find<QLabel>(u"localSays"_s)->text().startsWith(u"extra config:1: "_s));
        lines->setPlainText(u"snapcount=1"_s);
        QVERIFY(start->isEnabled());
        QVERIFY(find<QLabel>(u"localSays"_s)->text().contains(u"extra config:1: snapcount is an unknown key"_s));
        const QString folder = brokenFolder();
        writeFolder(folder);
        QVERIFY(!start->isEnabled());
        QVERIFY(find<QLabel>(u"localSays"_s)->text().startsWith(folder + u"/1/zoo.cfg:1"_s));
    }

private:
    void build(const CurrentRunResources& closing) {
        ManagedClusterOptions initial;
        initial.directory = m_home->filePath(u"new"_s);
        initial.clientPort = m_firstPort;
        m_dialog = std::make_unique<LocalClusterDialog>(initial, false, closing);
        m_dialog->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_dialog.get()));
        waitForScan();
    }
    QString brokenFolder() {
        const QString folder = m_home->filePath(u"broken"_s);
        QDir().mkpath(folder + u"/1"_s);
        QFile config(folder + u"/1/zoo.cfg"_s);
        if (!config.open(QIODevice::WriteOnly)) qFatal("cannot write");
        config.write("tickTime=soon\n");
        return folder;
    }
    template <class W>
    W* find(const QString& name) {
        return m_dialog->findChild<W*>(name);
    }
    void type(const QString& name, const QString& text) {
        auto* box = find<QSpinBox>(name);
        box->setFocus();
        box->selectAll();
        QTest::keyClicks(box, text);
    }
    void writeFolder(const QString& folder) {
        auto* line = find<QLineEdit>(u"localFolder"_s);
        line->setFocus();
        line->selectAll();
        QTest::keyClick(line, Qt::Key_Delete);
        QTest::keyClicks(line, folder);
        waitForScan();
    }
    void waitForScan() { QTRY_VERIFY(!m_dialog->findChild<FolderScanner*>()->isScanning()); }

    std::unique_ptr<QTemporaryDir> m_home;
    quint16 m_firstPort = 0;  ///< first of nine free ports
    std::unique_ptr<LocalClusterDialog> m_dialog;
};

QTEST_MAIN(TestLocalClusterDialog)

}  // namespace tst_local_cluster_dialog

#include "tst_local_cluster_dialog.moc"
