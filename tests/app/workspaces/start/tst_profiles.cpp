// Tests profiles, which are ensembles saved by name, and the export of an ensemble as zoo.cfg files.
#include <QDir>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include "app/workspaces/start/profiles.h"
#include "tests/support/temporary_settings.h"

namespace tst_profiles {

using namespace qs;
using namespace qs::app;
using namespace Qt::StringLiterals;

class TstProfiles : public QObject {
    Q_OBJECT
private slots:
    void init() {
        m_home = std::make_unique<QTemporaryDir>();
        m_settings.emplace();
    }

    void roundTripsSimulatorProfile() {
        EnsembleOptions ensemble;
        ensemble.simulatorConfig.voterCount = 5;
        ensemble.simulatorConfig.weights = {{NodeId{2}, 3}};
        ensemble.clientPort = 0;
        ensemble.startsPaused = true;
        ProfileStore().save(u"five/weighted & more"_s, ensemble);
        QCOMPARE(ProfileStore().names(), QStringList{u"five/weighted & more"_s});
        const auto read = ProfileStore().load(u"five/weighted & more"_s);
        QVERIFY(read.ok());
        const auto& back = std::get<EnsembleOptions>(*read);
        QCOMPARE(scenarioEnsembleLine(back), scenarioEnsembleLine(ensemble));
        QCOMPARE(back.clientPort, quint16{0});
        QVERIFY(back.startsPaused);
    }

    void roundTripsLocalClusterProfile() {
        const ManagedClusterOptions own{5, 1, 4000, m_home->filePath(u"e"_s), u"tickTime=100\n# mine"_s};
        ProfileStore().save(u"b"_s, LocalBackendOptions{own});
        const auto read = ProfileStore().load(u"b"_s);
        QVERIFY(read.ok());
        QVERIFY(std::get<ManagedClusterOptions>(std::get<LocalBackendOptions>(*read).servers) == own);
    }

    void rejectsInvalidProfile() {
        ProfileStore().save(u"none"_s, LocalBackendOptions{ManagedClusterOptions{0, 0, 4000, u"/e"_s, {}}});
        QVERIFY(!ProfileStore().load(u"none"_s).ok());
    }

    /// For zoo.cfg files that Quorumscope does not manage, the profile stores only the folder path. The files are
    /// reread when the profile is opened, because they may have changed.
    void rereadsExternalConfig() {
        QVERIFY(exportServerConfigs(m_home->filePath(u"e"_s), EnsembleOptions{}).ok());
        const auto set = openServerSet(m_home->filePath(u"e"_s));
        QVERIFY(set.ok());
        ProfileStore().save(u"theirs"_s, LocalBackendOptions{*set});
        auto read = ProfileStore().load(u"theirs"_s);
        QVERIFY2(read.ok(), read.ok() ? "" : read.error().message().c_str());
        QCOMPARE(std::get<ServerSet>(std::get<LocalBackendOptions>(*read).servers).servers.size(), std::size_t{3});
        QVERIFY(QFile::remove(m_home->filePath(u"e/2/zoo.cfg"_s)));
        read = ProfileStore().load(u"theirs"_s);
        QVERIFY(!read.ok());
        QCOMPARE(QString::fromStdString(read.error().message()),
                 m_home->filePath(u"e"_s) + u": no configuration file found for server 2"_s);
    }

    void replacesAndRemovesProfiles() {
        EnsembleOptions ensemble;
        for (const int voters : {5, 7}) {
            ensemble.simulatorConfig.voterCount = voters;
            ProfileStore().save(u"b"_s, ensemble);
        }
        ProfileStore().save(u"A"_s, ensemble);
        QCOMPARE(ProfileStore().names(), (QStringList{u"A"_s, u"b"_s}));
        QCOMPARE(std::get<EnsembleOptions>(*ProfileStore().load(u"b"_s)).simulatorConfig.voterCount, 7);
        ProfileStore().save(u"b"_s, LocalBackendOptions{ManagedClusterOptions{}});
        QVERIFY(std::holds_alternative<LocalBackendOptions>(*ProfileStore().load(u"b"_s)));
        ProfileStore().remove(u"b"_s);
        QCOMPARE(ProfileStore().names(), QStringList{u"A"_s});
        const auto read = ProfileStore().load(u"b"_s);
        QVERIFY(!read.ok());
        QCOMPARE(read.error().message(), std::string("b: no such profile"));
    }

    /// findServerSet() reads the exported files and finds the members and settings of the ensemble.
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
        const auto written = exportServerConfigs(folder, ensemble);
        QVERIFY2(written.ok(), written.ok() ? "" : written.error().message().c_str());
        const auto found = findServerSet(folder);
        QVERIFY2(found.ok() && found->has_value(), found.ok() ? "" : found.error().message().c_str());
        const ServerSet& set = **found;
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
        QVERIFY(found.ok() && found->has_value());
        QVERIFY((*found)->membership.isQuorum(NodeSet(0b10)));
        QVERIFY(!(*found)->membership.isQuorum(NodeSet(0b1100)));
    }

    void exportRejectsNonEmptyFolderAndHighPorts() {
        const QString folder = m_home->filePath(u"full"_s);
        QVERIFY(QDir().mkpath(folder + u"/mine"_s));
        const auto written = exportServerConfigs(folder, LocalBackendOptions{ManagedClusterOptions{}});
        QVERIFY(!written.ok());
        QCOMPARE(QString::fromStdString(written.error().message()), folder + u": the folder is not empty"_s);
        EnsembleOptions ensemble;
        ensemble.clientPort = 65527;
        QVERIFY(exportServerConfigs(m_home->filePath(u"fits"_s), ensemble).ok());
        ensemble.clientPort = 65528;
        const auto high = exportServerConfigs(m_home->filePath(u"high"_s), ensemble);
        QVERIFY(!high.ok());
        QVERIFY(QString::fromStdString(high.error().message()).contains(u"not enough ports below 65536"_s));
    }

private:
    QString text(const QString& name) {
        QFile in(m_home->filePath(name));
        return in.open(QIODevice::ReadOnly) ? QString::fromUtf8(in.readAll()) : QString();
    }

    std::unique_ptr<QTemporaryDir> m_home;
    std::optional<test::TemporarySettings> m_settings;
};

QTEST_MAIN(TstProfiles)

}  // namespace tst_profiles

#include "tst_profiles.moc"
