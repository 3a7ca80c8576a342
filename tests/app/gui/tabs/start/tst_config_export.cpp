// Tests the export of an ensemble as zoo.cfg files.
#include <QDir>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include "app/backend/local/server_set.h"
#include "app/gui/tabs/start/config_export_linux.h"
#include "tests/support/results.h"

namespace tst_config_export {

using namespace qs;
using namespace qs::backend;
using namespace qs::tabs;
using namespace Qt::StringLiterals;

class TestConfigExport : public QObject {
    Q_OBJECT
private slots:
    void init() { m_home = std::make_unique<QTemporaryDir>(); }

    /// The exported files have the members and settings of the ensemble.
    void exportsSimulatorConfig() {
        EnsembleOptions ensemble;
        ensemble.simulatorConfig.voterCount = 5;
        ensemble.simulatorConfig.observerCount = 1;
        ensemble.simulatorConfig.tickTime = VirtualTime::ofMs(200);
        ensemble.simulatorConfig.initLimit = 7;
        ensemble.simulatorConfig.snapCount = 123;
        ensemble.simulatorConfig.groups = {NodeSet(0b0110), NodeSet(0b111000)};
        ensemble.simulatorConfig.weights = {{NodeId{5}, 2}};
        ensemble.clientPort = 3000;

        const QString folder = m_home->filePath(u"six"_s);
        QVERIFY(exportServerConfigs(folder, ensemble).ok());

        const auto found = findServerSet(folder);
        QCOMPARE(test::messageOf(found), "");
        const ServerSet& set = *found;
        QVERIFY(set.membership.voters == ensemble.simulatorConfig.membership().voters);
        QVERIFY(set.membership.observers == ensemble.simulatorConfig.membership().observers);
        QVERIFY(set.membership.groups == ensemble.simulatorConfig.groups);
        QCOMPARE(set.membership.weightOf(NodeId{5}), std::uint64_t{2});
        QCOMPARE(set.limits.tick.ms(), 200);
        QCOMPARE(set.limits.initLimit, 7);
        QCOMPARE(int(set.servers.at(NodeId{6}).ports.clientPort), 3005);
        QVERIFY(text(u"six/1/zoo.cfg"_s).contains(u"\nsnapCount=123\n"_s));
        QVERIFY(text(u"six/6/zoo.cfg"_s).contains(u"\npeerType=observer\n"_s));
    }

    /// ZooKeeper ignores weights without groups, so the export puts all voters into one group.
    void exportsWeightsWithoutGroups() {
        EnsembleOptions ensemble;
        ensemble.simulatorConfig.weights = {{NodeId{1}, 3}};
        QVERIFY(exportServerConfigs(m_home->filePath(u"e"_s), ensemble).ok());
        const auto found = findServerSet(m_home->filePath(u"e"_s));
        QVERIFY(found.ok());
        QVERIFY(found->membership.isQuorum(NodeSet(0b10)));
        QVERIFY(!found->membership.isQuorum(NodeSet(0b1100)));
    }

    void exportRejectsNonEmptyFolderAndHighPorts() {
        const QString folder = m_home->filePath(u"full"_s);
        QVERIFY(QDir().mkpath(folder + u"/mine"_s));
        const auto written = exportServerConfigs(folder, {}).failure();
        QVERIFY(written);
        QCOMPARE(QString::fromStdString(written->message()), folder + u": the folder is not empty"_s);

        EnsembleOptions ensemble;
        ensemble.clientPort = 65527;
        QVERIFY(exportServerConfigs(m_home->filePath(u"fits"_s), ensemble).ok());

        ensemble.clientPort = 65528;
        const auto high = exportServerConfigs(m_home->filePath(u"high"_s), ensemble).failure();
        QVERIFY(high);
        QVERIFY(QString::fromStdString(high->message()).contains(u"not enough ports below 65536"_s));
    }

private:
    static Result<ServerSet> findServerSet(const QString& folder) {
        return readServerSet(folder, findConfigFiles(folder));
    }
    QString text(const QString& name) {
        QFile in(m_home->filePath(name));
        return in.open(QIODevice::ReadOnly) ? QString::fromUtf8(in.readAll()) : QString();
    }

    std::unique_ptr<QTemporaryDir> m_home;
};

QTEST_MAIN(TestConfigExport)

}  // namespace tst_config_export

#include "tst_config_export.moc"
