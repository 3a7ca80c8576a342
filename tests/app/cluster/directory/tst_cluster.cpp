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

class TestCluster : public QObject {
    Q_OBJECT
    std::optional<test::TemporarySettings> m_settings;

private slots:
    void init() { m_settings.emplace(); }

    void writesPrivateFilesForEachServer() {
        const Cluster cluster =
            *Cluster::create(u"a"_s, {.voters = 3, .observers = 1, .protocol = Protocol::MultiPaxos});

        // The plan can be read back from the files alone.
        const ServerSet set = *Cluster::open(u"a"_s)->servers();
        QVERIFY(set.membership == Membership::ofSize(3, 1));
        QVERIFY(set.protocol == Protocol::MultiPaxos);
        QVERIFY(set.ownsData);
        QCOMPARE(contentOf(cluster.directory() + u"/4/data/myid"_s), "4\n");  // the observer follows the voters

        for (const QString& path : {cluster.directory(), set.configPaths().first()})
            QVERIFY(!(QFile::permissions(path) & (QFile::ReadGroup | QFile::ReadOther)));
        QVERIFY(cluster.state() == Cluster::State::Stopped);
    }

    /// No port is assigned twice, although no server is listening on it.
    void stoppedClustersKeepTheirPorts() {
        std::set<quint16> ports;
        for (const QString& name : {u"a"_s, u"b"_s, u"c"_s}) {
            const ServerSet set = *Cluster::create(name, {.voters = 9, .observers = 2})->servers();
            for (const auto& [id, server] : set.servers)
                for (const quint16 port : server.usedPorts())
                    QVERIFY(ports.insert(port).second);
        }
    }

    void rejectsInvalidNames() {
        const QString tooLong(64, u'a');  // The limit is 63 characters.
        for (const QString& name : {u""_s, u"a/b"_s, u".."_s, u".a"_s, u"-a"_s, u"a b"_s, u"a\n"_s, tooLong})
            QVERIFY2(!Cluster::create(name, {}).ok(), qPrintable(name));
        QVERIFY(Cluster::names().isEmpty());
    }

    void failedCreationLeavesNothing() {
        QVERIFY(!Cluster::create(u"a"_s, {.settings = {u"tickTime=soon"_s}}).ok());
        QVERIFY(!test::onFullDisk([] { return Cluster::create(u"a"_s, {}).ok(); }));
        QVERIFY(!QFileInfo::exists(Cluster::rootDirectory() + u"/a"_s));
    }

    /// Without escaping, the line break in the name would add a setting to zoo.cfg.
    void escapesTheDataDirectory() {
        const QString directory = u"/a%2F\\b\ntickTime=1"_s;
        const auto text = zooConfigText(NodeId{1}, directory,
                                        {.membership = Membership::ofSize(1, 0), .ports = {{.clientPort = 2181}}});
        const auto config = config::parseZooConfig(text->toStdString(), "");
        QCOMPARE(config->dataDir, directory.toStdString());
        QVERIFY(!config->isEnsemble());
    }

    void editChangesOnlyItsOwnLines() {
        // snapCount is set twice, the second time with a prefix and a continuation line.
        const QString text =
            u"# mine\nsnapCount=5\ndataDir=/d\nzookeeper.snapCount = \\\n  7\nskipACL=yes\nclientPort=1"_s;
        const ConfigChange change{.settings = {u"snapCount=9"_s, u"admin.enableServer=true"_s},
                                  .removedKeys = {u"skipACL"_s}};

        // Each server gets its own admin port, which is the default of 8080 plus its index.
        constexpr int ServerIndex = 2;
        QCOMPARE(*editedConfig(text, change, ServerIndex),
                 u"# mine\nsnapCount=9\ndataDir=/d\nclientPort=1\nadmin.enableServer=true\nadmin.serverPort=8082\n"_s);
    }

    void rejectedEditChangesNoFile() {
        const ServerSet set = *Cluster::create(u"a"_s, {})->servers();
        const QString path = set.configPaths().first();
        append(path, "# \xe9t\xe9\n");  // a comment in Latin-1, which is not valid UTF-8
        const QByteArray before = contentOf(path);

        // One bad setting rejects the whole change, and so does a full disk.
        const QString valid = u"snapCount=50"_s;
        for (const char* setting :
             {"tickTime=0", "tiktime=5", "clientPort=5", "server.4=h:1:2", "tickTime", "snapCount=5\\",
              "snapCount=5\ndataDir=/", "consensus=multipaxos", "reconfigEnabled=maybe"})
            QVERIFY2(!changeConfig(set, {{valid, QString::fromLatin1(setting)}}).ok(), setting);
        QVERIFY(!test::onFullDisk([&] { return changeConfig(set, {{valid}}).ok(); }));
        QCOMPARE(contentOf(path), before);

        // The valid setting alone is accepted. Repeating it changes nothing.
        QVERIFY(*changeConfig(set, {{valid}}));
        QCOMPARE(contentOf(path), before + "snapCount=50\n");
        QVERIFY(!*changeConfig(set, {{valid}}));
    }

    void mergesLogsAndReadsEachLineOnce() {
        const Cluster cluster = *Cluster::create(u"a"_s, {});
        // The last line of the server is incomplete, so the reader must wait for the rest.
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

        // A line without a time and a level counts as an error.
        append(cluster.serverLogPath(NodeId{2}), "tial\ncannot start\n");
        QCOMPARE(messages(), u"INFO partial,ERROR cannot start"_s);
        QCOMPARE(messages(), QString());
    }

    void twoClustersCannotShareData() {
        const Cluster original = *Cluster::create(u"a"_s, {});
        const ClusterPlan plan{.existingConfigs = original.directory()};
        QVERIFY(Cluster::create(u"b"_s, plan).error().message().ends_with("belongs to another cluster"));

        // The files of a copy still name the data of the original. The copy is unusable, and removing it is harmless.
        const Cluster copy(Cluster::rootDirectory() + u"/b"_s);
        std::filesystem::copy(original.directory().toStdString(), copy.directory().toStdString(),
                              std::filesystem::copy_options::recursive);
        QVERIFY(!copy.servers().ok());
        QVERIFY(copy.remove().ok());
        QVERIFY(original.servers().ok());
        QVERIFY(!QFileInfo::exists(copy.directory()));
    }

    void removeDeletesOnlyWhatItCreated() {
        const Cluster cluster = *Cluster::create(u"a"_s, {});
        const QDir directory(cluster.directory());

        // The user adds files, a backup, and a directory that looks like that of a server.
        append(directory.filePath(u"notes.txt"_s), "x");
        append(directory.filePath(u"1/zoo.cfg.mine"_s), "x");
        QVERIFY(directory.mkpath(u"1/data/backup"_s));
        QVERIFY(directory.mkpath(u"10/data"_s));
        QVERIFY(QFile::copy(directory.filePath(u"1/zoo.cfg"_s), directory.filePath(u"10/zoo.cfg"_s)));

        // The data of server 2 is a link to somewhere else.
        const QTemporaryDir outside;
        append(outside.filePath(u"precious"_s), "x");
        QVERIFY(QFile::link(outside.path(), directory.filePath(u"2/data/version-2"_s)));

        QVERIFY(cluster.remove().ok());
        QCOMPARE(directory.entryList(QDir::AllEntries | QDir::NoDotAndDotDot),
                 (QStringList{u"1"_s, u"10"_s, u"notes.txt"_s}));
        QVERIFY(!directory.exists(u"1/data/myid"_s));
        for (const char* kept : {"1/zoo.cfg.mine", "1/data/backup", "10/zoo.cfg"})
            QVERIFY2(directory.exists(QString::fromLatin1(kept)), kept);
        QVERIFY(QFileInfo::exists(outside.filePath(u"precious"_s)));

        // What remains is not a cluster, and a new cluster does not overwrite it.
        QVERIFY(Cluster::names().isEmpty());
        QVERIFY(!Cluster::create(u"a"_s, {}).ok());
        QVERIFY(directory.exists(u"notes.txt"_s));
    }
};

QTEST_GUILESS_MAIN(TestCluster)

}  // namespace tst_cluster

#include "tst_cluster.moc"
