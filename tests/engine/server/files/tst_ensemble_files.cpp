// Tests what a reconfiguration writes to zoo.cfg and its dynamic configuration files, and what the next start reads
// from them.
#include <sys/resource.h>

#include <QTemporaryDir>
#include <QTest>

#include <csignal>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "engine/server/files/ensemble_files.h"
#include "tests/support/results.h"

namespace tst_ensemble_files {

using namespace qs;
using namespace qs::server;

namespace {

std::string textOf(const std::string& path) {
    std::ifstream in(path, std::ios::binary);
    std::stringstream out;
    out << in.rdbuf();
    return out.str();
}

}  // namespace

class TestEnsembleFiles : public QObject {
    Q_OBJECT

private slots:
    void activeConfigSurvivesRestart() {
        const std::string first =
            "# ours\ntickTime=500\ninitLimit=5\nsyncLimit=5\ndataDir=/d\nclientPort=2181\nreconfigEnabled=true\n"
            "server.1=a:1:2\nserver.2=b:1:2\n";
        write(first);
        const zab::EnsemblePtr one =
            zab::parseEnsemble("server.1=a:1:2:participant\nserver.2=b:1:2:participant\nversion=0");
        const zab::EnsemblePtr two = zab::parseEnsemble("server.1=a:1:2:participant;a:3\nversion=10000000a");
        QCOMPARE(test::messageOf(saveEnsemble(parsed(), NodeId{1}, {one, two})), std::string());
        QCOMPARE(textOf(m_file + ".dynamic.next"), two->text);
        QCOMPARE(textOf(m_file), first);  // a proposed configuration does not change zoo.cfg

        QCOMPARE(test::messageOf(saveEnsemble(parsed(), NodeId{1}, {two, nullptr})), std::string());
        QVERIFY(!std::filesystem::exists(m_file + ".dynamic.next"));
        QCOMPARE(textOf(m_file + ".bak"), first);
        QCOMPARE(textOf(m_file + ".dynamic.10000000a"), std::string("server.1=a:1:2:participant;a:3\n"));
        QCOMPARE(textOf(m_file),
                 "# ours\ntickTime=500\ninitLimit=5\nsyncLimit=5\ndataDir=/d\nreconfigEnabled=true\n"
                 "dynamicConfigFile=" +
                     m_file + ".dynamic.10000000a\n");
        const config::ZooConfig again = parsed();
        QCOMPARE(again.ensemble.text(), two->text);

        const zab::EnsemblePtr three = zab::parseEnsemble("server.1=a:1:2:participant;a:4\nversion=10000000b");
        QCOMPARE(test::messageOf(saveEnsemble(again, NodeId{1}, {three, nullptr})), std::string());
        QCOMPARE(parsed().ensemble.text(), three->text);
        QCOMPARE(textOf(m_file + ".bak"), first);
    }

    /// clientPort is removed from zoo.cfg only if the new server list has a client port for this server.
    void keepsClientPortIfServerListHasNone() {
        write("dataDir=/d\nclientPort=2181\nserver.1=a:1:2\n");
        const zab::EnsemblePtr one =
            zab::parseEnsemble("server.1=a:1:2:participant\nserver.2=b:1:2:participant;b:3\nversion=10000000c");
        QCOMPARE(test::messageOf(saveEnsemble(parsed(), NodeId{1}, {one, nullptr})), std::string());
        QVERIFY(textOf(m_file).starts_with("dataDir=/d\nclientPort=2181\ndynamicConfigFile="));
        write("dataDir=/d\nclientPort=2181\nserver.1=a:1:2\n");
        std::filesystem::remove(m_file + ".dynamic.10000000c");
        QCOMPARE(test::messageOf(saveEnsemble(parsed(), NodeId{2}, {one, nullptr})), std::string());
        QVERIFY(textOf(m_file).starts_with("dataDir=/d\ndynamicConfigFile="));
    }

    void errorNamesUnwritableFile() {
        config::ZooConfig nowhere;
        nowhere.filePath = m_folder.path().toStdString() + "/none/zoo.cfg";
        const zab::EnsemblePtr one = zab::parseEnsemble("server.1=a:1:2:participant\nversion=5");
        QVERIFY(test::messageOf(saveEnsemble(nowhere, NodeId{1}, {one, nullptr})).contains("/none/zoo.cfg.dynamic.5"));
    }

    /// In a container, a server often cannot replace its zoo.cfg.
    void savesConfigWhenZooCfgIsReadOnly() {
        const std::string settings = "dataDir=" + m_folder.path().toStdString() + "/data\nclientPort=2181\n";
        std::filesystem::create_directories(m_folder.path().toStdString() + "/data/version-2");
        write(settings + "server.1=a:1:2\n");
        const zab::EnsemblePtr one = zab::parseEnsemble("server.1=a:1:2:participant;a:3\nversion=10000000d");
        QVERIFY(!loadEnsembleFallback(parsed()));
        QCOMPARE(test::messageOf(saveEnsembleFallback(parsed(), *one)), std::string());
        QCOMPARE(loadEnsembleFallback(parsed())->text, one->text);
        write("# more\n" + settings + "server.1=a:1:2\n");
        QVERIFY(loadEnsembleFallback(parsed()));
        write(settings + "server.1=b:1:2\n");  // an operator's edit takes precedence
        QVERIFY(!loadEnsembleFallback(parsed()));
    }

    /// The disk is full while zoo.cfg is being backed up, and has free space again later.
    void zooCfgBackupIsComplete() {
        const std::string first = "dataDir=/d\nserver.1=a:1:2\n" + std::string(4000, '#') + "\n";
        write(first);
        std::filesystem::remove(m_file + ".bak");
        const zab::EnsemblePtr one = zab::parseEnsemble("server.1=a:1:2:participant\nversion=10000000e");
        const auto limited = std::signal(SIGXFSZ, SIG_IGN);
        rlimit before{};
        QCOMPARE(::getrlimit(RLIMIT_FSIZE, &before), 0);
        const rlimit full{2000, before.rlim_max};
        QCOMPARE(::setrlimit(RLIMIT_FSIZE, &full), 0);
        const std::string problem = test::messageOf(saveEnsemble(parsed(), NodeId{1}, {one, nullptr}));
        QCOMPARE(::setrlimit(RLIMIT_FSIZE, &before), 0);
        std::signal(SIGXFSZ, limited);
        QVERIFY(!problem.empty());
        QCOMPARE(textOf(m_file), first);
        QCOMPARE(test::messageOf(saveEnsemble(parsed(), NodeId{1}, {one, nullptr})), std::string());
        QCOMPARE(textOf(m_file + ".bak"), first);
    }

private:
    void write(const std::string& text) const {
        std::ofstream out(m_file, std::ios::binary | std::ios::trunc);
        out << text;
    }
    config::ZooConfig parsed() const {
        const auto read = [](const std::string& path) -> Result<std::string> { return textOf(path); };
        return config::parseZooConfig(textOf(m_file), m_file, read).value();
    }

    QTemporaryDir m_folder;
    std::string m_file = m_folder.path().toStdString() + "/zoo.cfg";
};

QTEST_APPLESS_MAIN(TestEnsembleFiles)

}  // namespace tst_ensemble_files

#include "tst_ensemble_files.moc"
