// Tests ServerFiles: the files it writes to a cluster directory, the directory lock, and which existing directories it
// accepts.
#include <QDir>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include "app/backend/local/server_files.h"
#include "engine/zookeeper/config/zoo_config.h"

namespace tst_server_files {

using namespace qs;
using namespace qs::app;
using namespace Qt::StringLiterals;

namespace {

ServerFilesConfig plan(int voters, int observers) {
    return {Membership::ofSize(voters, observers),
            TimeLimits{},
            {{2181, 2200, 2201}, {2182, 2202, 2203}, {2183, 2204, 2205}, {2184, 2206, 2207}},
            {},
            false};
}

QString textOf(const QString& path) {
    QFile in(path);
    return in.open(QIODevice::ReadOnly) ? QString::fromUtf8(in.readAll()) : QString();
}

}  // namespace

class TstServerFiles : public QObject {
    Q_OBJECT
private slots:
    void readsMembershipFromDirectory() {
        const QTemporaryDir home;
        const QString directory = home.filePath(u"e"_s);
        auto members = ServerFiles::readClusterInfo(directory);
        QVERIFY(members.ok() && !*members);
        {
            const auto files = ServerFiles::open(directory, plan(3, 1));
            QVERIFY(files.ok());
        }
        members = ServerFiles::readClusterInfo(directory);
        QVERIFY(members.ok() && *members);
        QCOMPARE((*members)->membership.voters.size(), 3);
        QCOMPARE((*members)->membership.observers.size(), 1);
        QFile config(directory + u"/1/zoo.cfg"_s);
        QVERIFY(config.open(QIODevice::WriteOnly));
        config.write("tickTime=soon\n");
        config.close();
        members = ServerFiles::readClusterInfo(directory);
        QVERIFY(!members.ok());
        QVERIFY2(members.error().message().starts_with(config.fileName().toStdString() + ":1"),
                 members.error().message().c_str());
    }

    void writesConfigForEachServer() {
        const QTemporaryDir home;
        const QString directory = home.filePath(u"my ensemble"_s);
        const auto files = ServerFiles::open(directory, plan(3, 1));
        QVERIFY2(files.ok(), files.ok() ? "" : files.error().message().c_str());
        for (int id = 1; id <= 4; ++id) {
            const QString path = files->servers().at(NodeId{static_cast<std::uint8_t>(id)}).configPath;
            QCOMPARE(path, u"%1/%2/zoo.cfg"_s.arg(directory).arg(id));
            const auto config = config::parseZooConfig(textOf(path).toStdString(), path.toStdString());
            QVERIFY2(config.ok(), config.ok() ? "" : config.error().message().c_str());
            QCOMPARE(config->ensemble.membership().voters.size(), 3);
            QVERIFY(config->ensemble.membership().observers.contains(NodeId{4}));
            QCOMPARE(int(config->clientAddress->port), 2180 + id);
            QCOMPARE(QString::fromStdString(config->dataDir), u"%1/%2/data"_s.arg(directory).arg(id));
            QCOMPARE(textOf(QString::fromStdString(config->dataDir) + u"/myid"_s), u"%1\n"_s.arg(id));
        }
    }

    void standaloneServerHasNoPeers() {
        const QString text = zooConfigText(NodeId{1}, u"/d"_s, plan(1, 0));
        QVERIFY(!config::parseZooConfig(text.toStdString(), "zoo.cfg")->isEnsemble());
    }

    void extraConfigOverridesDefaults() {
        const QTemporaryDir home;
        ServerFilesConfig withLines = plan(3, 0);
        withLines.extraConfig = u"tickTime=200\n# mine\nsnapCount=77"_s;
        {
            const auto files = ServerFiles::open(home.path(), withLines);
            QVERIFY(files.ok());
            const QString path = files->servers().at(NodeId{2}).configPath;
            const auto config = config::parseZooConfig(textOf(path).toStdString(), path.toStdString());
            QVERIFY2(config.ok(), config.ok() ? "" : config.error().message().c_str());
            QCOMPARE(config->tickTime.ms(), 200);
            QCOMPARE(config->snapCount, std::size_t{77});
        }
        const auto held = ServerFiles::readClusterInfo(home.path());
        QVERIFY(held.ok() && *held);
        QCOMPARE((*held)->extraConfig, withLines.extraConfig);
        QVERIFY(ServerFiles::open(home.path(), plan(3, 0)).ok());
        QCOMPARE((*ServerFiles::readClusterInfo(home.path()))->extraConfig, QString());
    }

    void locksDirectory() {
        const QTemporaryDir home;
        {
            const auto first = ServerFiles::open(home.path(), plan(3, 0));
            QVERIFY(first.ok());
            const auto second = ServerFiles::open(home.path(), plan(3, 0));
            QVERIFY(!second.ok());
            QCOMPARE(QString::fromStdString(second.error().message()),
                     home.filePath(u"lock"_s) + u": the directory is in use by another Quorumscope instance"_s);
        }
        QVERIFY(ServerFiles::open(home.path(), plan(3, 0)).ok());
    }

    void reusesDataOnlyWithSameMembership() {
        const QTemporaryDir home;
        const QString logFile = home.filePath(u"1/data/version-2/log.100000001"_s);
        {
            const auto files = ServerFiles::open(home.path(), plan(3, 0));
            QVERIFY(files.ok());
            QVERIFY(QDir().mkpath(QFileInfo(logFile).path()));
            QFile out(logFile);
            QVERIFY(out.open(QIODevice::WriteOnly));
        }
        const auto five = ServerFiles::open(home.path(), plan(3, 1));
        QVERIFY(!five.ok());
        QCOMPARE(
            QString::fromStdString(five.error().message()),
            home.path() +
                u": the existing cluster has 3 voters and 0 observers, but 3 voters and 1 observer were requested"_s);
        const auto again = ServerFiles::open(home.path(), plan(3, 0));
        QVERIFY(again.ok());
        QVERIFY(QFile::exists(logFile));
        QCOMPARE(again->wipe(NodeId{1}), QString());
        QVERIFY(!QFile::exists(logFile));
        QVERIFY(QFile::exists(home.filePath(u"1/data/myid"_s)));
        QCOMPARE(again->wipe(NodeId{1}), QString());
    }

    /// Opening the directory would overwrite a zoo.cfg that Quorumscope did not write.
    void rejectsDirectoryWithExternalConfig() {
        const QTemporaryDir home;
        const QString config = home.filePath(u"2/zoo.cfg"_s);
        QVERIFY(QDir().mkpath(home.filePath(u"2"_s)));
        QFile out(config);
        QVERIFY(out.open(QIODevice::WriteOnly) && out.write("dataDir=/d\n") > 0);
        out.close();
        const auto files = ServerFiles::open(home.path(), plan(3, 0));
        QVERIFY(!files.ok());
        QVERIFY2(
            QString::fromStdString(files.error().message()).startsWith(home.path() + u": the directory is not empty"_s),
            files.error().message().c_str());
        QCOMPARE(textOf(config), u"dataDir=/d\n"_s);
        QVERIFY(!QFile::exists(home.filePath(u"lock"_s)));
    }

    void acceptsADirectoryOfAnEarlierVersion() {
        const QTemporaryDir home;
        QVERIFY(ServerFiles::open(home.path(), plan(3, 0)).ok());
        QVERIFY(QFile::remove(home.filePath(u".quorumscope-cluster"_s)));
        QVERIFY(ServerFiles::open(home.path(), plan(3, 0)).ok());
    }

    void wipeDoesNotFollowALinkThatWasAddedLater() {
        const QTemporaryDir home;
        const QTemporaryDir victim;
        QVERIFY(QDir(victim.path()).mkdir(u"precious"_s));
        const auto files = ServerFiles::open(home.path(), plan(3, 0));
        QVERIFY(QFile::link(victim.path(), home.filePath(u"3/data/version-2"_s)));
        QVERIFY(!files->wipe(NodeId{3}).isEmpty());
        QVERIFY(QFile::exists(victim.filePath(u"precious"_s)));
    }

    void escapesTheDataDirectoryInTheConfiguration() {
        const QString directory = u"/a%2F\\b\ntickTime=1"_s;
        const auto config = config::parseZooConfig(zooConfigText(NodeId{1}, directory, plan(1, 0)).toStdString(), "");
        QVERIFY(config.ok());
        QCOMPARE(config->dataDir, directory.toStdString());
    }

    void reportsUnwritablePath() {
        const auto files = ServerFiles::open(u"/proc/nowhere"_s, plan(3, 0));
        QVERIFY(!files.ok());
        QCOMPARE(files.error().message(),
                 std::string("/proc/nowhere: cannot create the directory: No such file or directory"));
    }
};

QTEST_MAIN(TstServerFiles)

}  // namespace tst_server_files

#include "tst_server_files.moc"
