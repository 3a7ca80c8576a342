// Tests the files of named clusters: creation, configuration edits, logs and removal. No server is started.
#include <QDir>
#include <QTest>

#include "app/cluster/directory/cluster_config.h"
#include "app/cluster/directory/cluster_log.h"
#include "app/cluster/directory/server_files.h"
#include "engine/zookeeper/config/zoo_config.h"
#include "tests/support/full_disk.h"
#include "tests/support/temporary_settings.h"

namespace tst_cluster {

using namespace qs;
using namespace qs::backend;
using namespace qs::cluster;
using namespace Qt::StringLiterals;

namespace {

QByteArray contentOf(const QString& path) {
    QFile in(path);
    return in.open(QIODevice::ReadOnly) ? in.readAll() : QByteArray();
}

void append(const QString& path, const QByteArray& bytes) {
    QFile out(path);
    QVERIFY(out.open(QIODevice::Append));
    out.write(bytes);
}

}  // namespace

class TstCluster : public QObject {
    Q_OBJECT
    std::optional<test::TemporarySettings> m_settings;

private slots:
    void init() { m_settings.emplace(); }

    void writesPrivateFilesForEachServer() {
        const Cluster cluster = *Cluster::create(u"a"_s, {3, 1, Protocol::MultiPaxos});
        const ServerSet set = *Cluster::open(u"a"_s)->servers();
        QVERIFY(set.membership == Membership::ofSize(3, 1));
        QVERIFY(set.protocol == Protocol::MultiPaxos);
        QVERIFY(set.ownsData);
        QCOMPARE(contentOf(cluster.directory() + u"/4/data/myid"_s), "4\n");
        for (const QString& path : {cluster.directory(), set.configPaths().first()})
            QVERIFY(!(QFile::permissions(path) & (QFile::ReadGroup | QFile::ReadOther)));
        QVERIFY(cluster.state() == Cluster::State::Stopped);
    }

    void stoppedClustersKeepTheirPorts() {
        std::set<quint16> ports;
        for (const QString& name : {u"a"_s, u"b"_s, u"c"_s}) {
            const ServerSet set = *Cluster::create(name, {9, 2})->servers();
            for (const auto& [id, server] : set.servers)
                for (const quint16 port : server.usedPorts())
                    QVERIFY(ports.insert(port).second);
        }
    }

    void rejectsInvalidNames() {
        for (const QString& name : {u""_s, u"a/b"_s, u".."_s, u".a"_s, u"-a"_s, u"a b"_s, u"a\n"_s, QString(64, u'a')})
            QVERIFY2(!Cluster::create(name, {}).ok(), qPrintable(name));
        QVERIFY(Cluster::names().isEmpty());
    }

    void failedCreationLeavesNothing() {
        ClusterPlan plan;
        plan.settings = {u"tickTime=soon"_s};
        QVERIFY(!Cluster::create(u"a"_s, plan).ok());
        QVERIFY(!test::onFullDisk([] { return Cluster::create(u"a"_s, {}).ok(); }));
        QVERIFY(!QFileInfo::exists(Cluster::rootDirectory() + u"/a"_s));
    }

    void escapesTheDataDirectory() {
        const QString directory = u"/a%2F\\b\ntickTime=1"_s;
        const auto text = zooConfigText(NodeId{1}, directory, {Membership::ofSize(1, 0), {}, {{2181}}});
        const auto config = config::parseZooConfig(text->toStdString(), "");
        QCOMPARE(config->dataDir, directory.toStdString());
        QVERIFY(!config->isEnsemble());
    }

    void editChangesOnlyItsOwnLines() {
        const QString text =
            u"# mine\nsnapCount=5\ndataDir=/d\nzookeeper.snapCount = \\\n  7\nskipACL=yes\nclientPort=1"_s;
        QCOMPARE(*editedConfig(text, {{u"snapCount=9"_s, u"admin.enableServer=true"_s}, {u"skipACL"_s}}, 2),
                 u"# mine\nsnapCount=9\ndataDir=/d\nclientPort=1\nadmin.enableServer=true\nadmin.serverPort=8082\n"_s);
    }

    void rejectedEditChangesNoFile() {
        const ServerSet set = *Cluster::create(u"a"_s, {})->servers();
        const QString path = set.configPaths().first();
        append(path, "# \xe9t\xe9\n");
        const QByteArray before = contentOf(path);

        for (const char* setting :
             {"tickTime=0", "tiktime=5", "clientPort=5", "server.4=h:1:2", "tickTime", "snapCount=5\\",
              "snapCount=5\ndataDir=/", "consensus=multipaxos", "reconfigEnabled=maybe"})
            QVERIFY2(!changeConfig(set, {{u"snapCount=50"_s, QString::fromLatin1(setting)}}).ok(), setting);
        QVERIFY(!test::onFullDisk([&] { return changeConfig(set, {{u"snapCount=50"_s}}).ok(); }));
        QCOMPARE(contentOf(path), before);

        QVERIFY(*changeConfig(set, {{u"snapCount=50"_s}}));
        QCOMPARE(contentOf(path), before + "snapCount=50\n");
        QVERIFY(!*changeConfig(set, {{u"snapCount=50"_s}}));
    }

    void mergesLogsAndReadsEachLineOnce() {
        const Cluster cluster = *Cluster::create(u"a"_s, {});
        append(cluster.serverLogPath(NodeId{2}), "2020-01-01 00:00:02,000 WARN  b\n2020-01-01 00:00:04,000 INFO  par");
        append(cluster.logPath(), "2020-01-01 00:00:01,000 INFO  a\n2020-01-01 00:00:03,000 ERROR c\n");

        ClusterLogReader reader(cluster);
        const auto messages = [&] {
            QStringList out;
            for (const LogEntry& entry : reader.read())
                out << entry.levelName() + u' ' + entry.message;
            return out.join(u',');
        };
        QCOMPARE(messages(), u"INFO a,WARN b,ERROR c"_s);

        append(cluster.serverLogPath(NodeId{2}), "tial\ncannot start\n");
        QCOMPARE(messages(), u"INFO partial,ERROR cannot start"_s);
        QCOMPARE(messages(), QString());
    }

    void twoClustersCannotShareData() {
        const Cluster original = *Cluster::create(u"a"_s, {});
        ClusterPlan plan;
        plan.existingConfigs = original.directory();
        QVERIFY(Cluster::create(u"b"_s, plan).error().message().ends_with("belongs to another cluster"));

        const Cluster copy(Cluster::rootDirectory() + u"/b"_s);
        std::filesystem::copy(original.directory().toStdString(), copy.directory().toStdString(),
                              std::filesystem::copy_options::recursive);
        QVERIFY(!copy.servers().ok());
        QVERIFY(copy.remove().ok());
        QVERIFY(original.servers().ok());
        QVERIFY(!QFileInfo::exists(copy.directory()));
    }

    void removeDeletesOnlyWhatItCreated() {
        const QTemporaryDir outside;
        append(outside.filePath(u"precious"_s), "x");
        const Cluster cluster = *Cluster::create(u"a"_s, {});
        const QDir here(cluster.directory());
        append(here.filePath(u"notes.txt"_s), "x");
        append(here.filePath(u"1/zoo.cfg.mine"_s), "x");
        QVERIFY(here.mkpath(u"10/data"_s));
        QVERIFY(here.mkpath(u"1/data/backup"_s));
        QVERIFY(QFile::copy(here.filePath(u"1/zoo.cfg"_s), here.filePath(u"10/zoo.cfg"_s)));
        QVERIFY(QFile::link(outside.path(), here.filePath(u"2/data/version-2"_s)));

        QVERIFY(cluster.remove().ok());
        QCOMPARE(here.entryList(QDir::AllEntries | QDir::NoDotAndDotDot),
                 (QStringList{u"1"_s, u"10"_s, u"notes.txt"_s}));
        QVERIFY(here.exists(u"10/zoo.cfg"_s));
        QVERIFY(here.exists(u"1/data/backup"_s));
        QVERIFY(!here.exists(u"1/data/myid"_s));
        QVERIFY(here.exists(u"1/zoo.cfg.mine"_s));
        QVERIFY(QFileInfo::exists(outside.filePath(u"precious"_s)));

        QVERIFY(Cluster::names().isEmpty());
        QVERIFY(!Cluster::create(u"a"_s, {}).ok());
        QVERIFY(here.exists(u"notes.txt"_s));
    }
};

QTEST_GUILESS_MAIN(TstCluster)

}  // namespace tst_cluster

#include "tst_cluster.moc"
