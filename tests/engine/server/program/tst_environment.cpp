// Tests the information that a server process reports about itself: directory sizes and paths, ports, and open file
// descriptors.
#include <QDir>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include "engine/server/program/environment.h"

namespace tst_environment {

using namespace qs;
using namespace qs::server;

namespace {

void write(const QTemporaryDir& folder, const char* name, int bytes) {
    QFile file(folder.filePath(QString::fromLatin1(name)));
    if (!file.open(QIODevice::WriteOnly) || file.write(QByteArray(bytes, 'x')) != bytes) qFatal("%s", name);
}

config::ZooConfig parsed(const std::string& text) {
    auto out = config::parseZooConfig(text, "zoo.cfg");
    if (!out) qFatal("%s", out.error().message().c_str());
    return std::move(out).value();
}

}  // namespace

class TestEnvironment : public QObject {
    Q_OBJECT

private slots:
    void reportsSizesOfBothDirectories() {
        const QTemporaryDir folder;
        QVERIFY(QDir(folder.path()).mkpath("data/version-2"));
        QVERIFY(QDir(folder.path()).mkpath("logs/version-2"));
        const std::string path = folder.path().toStdString();
        config::ZooConfig config = parsed("clientPort=2181\ndataDir=" + path + "/data\ndataLogDir=" + path + "/logs\n");
        write(folder, "data/version-2/snapshot.0", 70);
        write(folder, "data/myid", 2);  // not in version-2, so it does not count
        write(folder, "logs/version-2/log.1", 300);
        write(folder, "logs/version-2/log.2", 4);
        const replica::ProcessEnvironment both = collectEnvironment(config, nullptr);
        QCOMPARE(both.dataDirBytes, std::uint64_t{70});
        QCOMPARE(both.logDirBytes, std::uint64_t{304});
        QCOMPARE(*both.dataDir, path + "/data/version-2");
        QCOMPARE(*both.dataLogDir, path + "/logs/version-2");
        config.dataLogDir.clear();
        const replica::ProcessEnvironment one = collectEnvironment(config, nullptr);
        QCOMPARE(one.dataDirBytes, std::uint64_t{70});
        QCOMPARE(one.logDirBytes, std::uint64_t{70});
        QCOMPARE(*one.dataLogDir, path + "/data/version-2");
    }

    void reportsPortsFromOwnServerLine() {
        const std::string common = "tickTime=500\ninitLimit=5\nsyncLimit=5\ndataDir=/nowhere\n";
        const config::ServerLine own{NodeId{2}, {"b", 21}, {"b", 22}, true, config::HostPort{"0.0.0.0", 23}};
        const replica::ProcessEnvironment ensemble = collectEnvironment(parsed(common + "clientPort=2181\n"), &own);
        QCOMPARE(*ensemble.clientPort, std::uint16_t{23});
        QCOMPARE(*ensemble.quorumPort, std::uint16_t{21});
        QCOMPARE(*ensemble.electionPort, std::uint16_t{22});
        QCOMPARE(ensemble.dataDirBytes, std::uint64_t{0});
        const replica::ProcessEnvironment standalone =
            collectEnvironment(parsed(common + "clientPort=2181\n"), nullptr);
        QCOMPARE(*standalone.clientPort, std::uint16_t{2181});
        QVERIFY(!standalone.quorumPort);
        QVERIFY(!standalone.electionPort);
    }

    void countsOpenDescriptors() {
        const config::ZooConfig config = parsed("clientPort=2181\ndataDir=/nowhere\n");
        const auto before = collectEnvironment(config, nullptr).openDescriptorCount;
        QFile file(QStringLiteral("/dev/null"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const replica::ProcessEnvironment after = collectEnvironment(config, nullptr);
        QCOMPARE(*after.openDescriptorCount, *before + 1);
        QVERIFY(*after.maxDescriptorCount > *after.openDescriptorCount);
    }
};

QTEST_APPLESS_MAIN(TestEnvironment)

}  // namespace tst_environment

#include "tst_environment.moc"
