// Tests where external zoo.cfg files are found, what is read from them, and which combinations cannot form an
// ensemble.
#include <QDir>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include "app/backend/local/server_set.h"
#include "tests/support/results.h"

namespace tst_server_set {

using namespace qs;
using namespace qs::backend;
using namespace Qt::StringLiterals;

namespace {

constexpr const char* Three =
    "server.1=127.0.0.1:2888:3888\n"
    "server.2=127.0.0.1:2889:3889\n"
    "server.7=127.0.0.1:2890:3890:observer\n";

Result<ServerSet> findServerSet(const QString& directory) {
    return readServerSet(directory, findConfigFiles(directory));
}

}  // namespace

class TestServerSet : public QObject {
    Q_OBJECT
private slots:
    void init() { m_home = std::make_unique<QTemporaryDir>(); }

    /// Both common layouts are supported: all files in conf/ (zoo1.cfg, zoo2.cfg), and one directory per server.
    void findsThreeServers() {
        server(u"conf/zoo1.cfg"_s, 1, Three, "clientPort=2181\n");
        server(u"conf/zoo2.cfg"_s, 2, Three, "clientPort=2182\n");
        server(u"seven/conf/mine.cfg"_s, 7, Three, "clientPort=2183\npeerType=observer\n");
        file(u"conf/zoo_sample.cfg"_s, "dataDir=/tmp/zookeeper\nclientPort=2181\n");
        file(u"setup.cfg"_s, "[metadata]\nname = something else\n");

        const auto found = findServerSet(m_home->path());
        QCOMPARE(test::messageOf(found), "");

        const ServerSet& set = *found;
        QCOMPARE(set.directory, m_home->path());
        QCOMPARE(set.servers.size(), 3UZ);
        QCOMPARE(set.membership.voters.size(), 2);
        QVERIFY(set.membership.observers.contains(NodeId{7}));
        QCOMPARE(set.limits.tick.ms(), 2000);
        QCOMPARE(set.limits.initLimit, 5);

        const ServerEntry& seven = set.servers.at(NodeId{7});
        QCOMPARE(seven.configPath, m_home->filePath(u"seven/conf/mine.cfg"_s));
        QCOMPARE(seven.dataDir, m_home->filePath(u"data7"_s));
        QCOMPARE(int(seven.ports.clientPort), 2183);
        QCOMPARE(int(seven.ports.quorumPort), 2890);
        QCOMPARE(int(seven.ports.electionPort), 3890);
    }

    void findsStandaloneServer() {
        file(u"zoo.cfg"_s, "dataDir=" + m_home->path().toUtf8() + "/data\nclientPort=2181\n");
        const auto found = findServerSet(m_home->path());
        QVERIFY(found.ok());
        QCOMPARE(found->servers.size(), 1UZ);
        QCOMPARE(found->membership.voters.size(), 1);
    }

    void readsClientPortFromServerLine() {
        const char* servers = "server.1=127.0.0.1:2888:3888;127.0.0.1:2181\nserver.2=127.0.0.1:2889:3889;2182\n";
        server(u"1/zoo.cfg"_s, 1, servers, "");
        server(u"2/zoo.cfg"_s, 2, servers, "");
        const auto found = findServerSet(m_home->path());
        QCOMPARE(test::messageOf(found), "");
        QCOMPARE(int(found->servers.at(NodeId{2}).ports.clientPort), 2182);
    }

    void readsWeightsAndGroups() {
        const QByteArray servers = QByteArray(Three).replace(":observer", "") + "group.1=1:2\ngroup.2=7\nweight.2=0\n";
        for (int id : {1, 2, 7})
            server(u"%1/zoo.cfg"_s.arg(id), id, servers, "clientPort=" + QByteArray::number(2180 + id) + '\n');
        const auto found = findServerSet(m_home->path());
        QCOMPARE(test::messageOf(found), "");
        QCOMPARE(found->membership.groups.size(), 2UZ);
        QCOMPARE(found->membership.weightOf(NodeId{2}), std::uint64_t{0});
    }

    void returnsNothingWithoutConfigFiles() {
        file(u"a/b/c/d/zoo.cfg"_s, "too deep\n");
        QVERIFY(findConfigFiles(m_home->path()).isEmpty());
        QVERIFY(!findServerSet(m_home->filePath(u"nowhere"_s)).ok());
    }

    void recognizesConfigByContent() {
        const QByteArray config = "# the directory of the snapshots\ndataDir=data\nclientPort=2181\nmaxClientCnxns=0\n";
        file(u"config/zookeeper.properties"_s, config);
        file(u"config/zookeeper.properties.bak"_s, config);
        file(u"config/server.properties"_s, "broker.id=0\nzookeeper.connect=localhost:2181\n");
        file(u"data/version-2/snapshot.0"_s, "");
        file(u"instructions"_s, "Create a file like this one:\n" + config);
        const auto found = findServerSet(m_home->path());
        QCOMPARE(test::messageOf(found), "");
        QCOMPARE(found->configPaths(), QStringList{m_home->filePath(u"config/zookeeper.properties"_s)});
        QCOMPARE(found->servers.at(NodeId{1}).dataDir, m_home->filePath(u"data"_s));
        QCOMPARE(found->listenAddress, QHostAddress(QHostAddress::AnyIPv4));
    }

    void rejectsInconsistentConfigs_data() {
        QTest::addColumn<QByteArray>("second");
        QTest::addColumn<int>("secondId");
        QTest::addColumn<QString>("expectedError");
        const QByteArray good = QByteArray(Three) + "clientPort=2182\n";
        QTest::newRow("duplicate ID") << good << 1 << u"2/zoo.cfg: server ID 1 is also used by HOME/1/zoo.cfg"_s;
        QTest::newRow("unknown ID") << good << 5
                                    << u"2/zoo.cfg: missing server.5 entry for the ID in HOME/data5/myid"_s;
        QTest::newRow("different server list")
            << QByteArray(Three).replace("2890", "2891") + "clientPort=2182\n"
            << 2 << u"2/zoo.cfg: the server list differs from the one in HOME/1/zoo.cfg"_s;
        QTest::newRow("different tickTime")
            << good + "tickTime=500\n"
            << 2 << u"2/zoo.cfg: tickTime, initLimit or syncLimit differs from the value in HOME/1/zoo.cfg"_s;
        QTest::newRow("port conflict")
            << QByteArray(Three) + "clientPort=2181\n"
            << 2 << u"2/zoo.cfg: port 2181 is used by both server 1 and server 2; Quorumscope needs separate ports"_s;
        QTest::newRow("no port") << QByteArray(Three) << 2 << u"2/zoo.cfg: clientPort is not set"_s;
        QTest::newRow("remote listen address")
            << good + "clientPortAddress=203.0.113.9\n"
            << 2
            << u"2/zoo.cfg: the server listens only on 203.0.113.9, which is not an IPv4 address of this machine"_s;
        QTest::newRow("invalid value") << good + "syncLimit=soon\n" << 2 << u"2/zoo.cfg:9: "_s;
    }
    void rejectsInconsistentConfigs() {
        QFETCH(QByteArray, second);
        QFETCH(int, secondId);
        QFETCH(QString, expectedError);
        server(u"1/zoo.cfg"_s, 1, Three, "clientPort=2181\n");
        server(u"2/zoo.cfg"_s, secondId, second, "");
        server(u"7/zoo.cfg"_s, 7, Three, "clientPort=2187\npeerType=observer\n");

        const auto found = findServerSet(m_home->path());
        QVERIFY(!found.ok());
        const QString message = QString::fromStdString(found.error().message());
        QVERIFY2(message.startsWith(m_home->path() + u'/' + expectedError.replace(u"HOME"_s, m_home->path())),
                 qPrintable(message));
    }

    void reportsMissingServerConfig() {
        server(u"1/zoo.cfg"_s, 1, Three, "clientPort=2181\n");
        server(u"7/zoo.cfg"_s, 7, Three, "clientPort=2187\npeerType=observer\n");
        const auto found = findServerSet(m_home->path());
        QVERIFY(!found.ok());
        QCOMPARE(QString::fromStdString(found.error().message()),
                 m_home->path() + u": no configuration file found for server 2"_s);
    }

    void reportsMissingMyId() {
        server(u"1/zoo.cfg"_s, 1, Three, "clientPort=2181\n");
        QVERIFY(QFile::remove(m_home->filePath(u"data1/myid"_s)));
        const auto found = findServerSet(m_home->path());
        QVERIFY(!found.ok());
        QVERIFY(QString::fromStdString(found.error().message()).startsWith(m_home->filePath(u"data1/myid"_s)));
    }

private:
    void file(const QString& name, const QByteArray& text) {
        const QString path = m_home->filePath(name);
        QVERIFY(QDir().mkpath(QFileInfo(path).path()));
        QFile out(path);
        QVERIFY(out.open(QIODevice::WriteOnly));
        out.write(text);
    }
    void server(const QString& config, int id, const QByteArray& servers, const QByteArray& more) {
        const QString data = m_home->filePath(u"data%1"_s.arg(id));
        file(u"data%1/myid"_s.arg(id), QByteArray::number(id) + '\n');
        file(config, "tickTime=2000\ninitLimit=5\nsyncLimit=2\ndataDir=" + data.toUtf8() + '\n' + servers + more);
    }

    std::unique_ptr<QTemporaryDir> m_home;
};

QTEST_GUILESS_MAIN(TestServerSet)

}  // namespace tst_server_set

#include "tst_server_set.moc"
