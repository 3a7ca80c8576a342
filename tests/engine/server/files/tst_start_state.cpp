// Tests how an ensemble member starts from restored, copied and standalone data.
#include <QTemporaryDir>
#include <QTest>

#include <filesystem>
#include <fstream>

#include "engine/server/files/ensemble_files.h"
#include "engine/server/files/start_state.h"
#include "engine/server/files/whole_file.h"
#include "engine/zookeeper/codec/snapshot.h"
#include "tests/support/results.h"

namespace tst_start_state {

using namespace qs;
using namespace qs::server;

namespace {

zab::EnsemblePtr ensembleOn(const std::string& host, const std::string& version) {
    return zab::parseEnsemble("server.1=" + host + ":1:2\nserver.2=" + host + ":3:4\nversion=" + version);
}

class Member {
public:
    Member() {
        std::filesystem::create_directory(m_root + "/version-2");
        configure("ours");
    }
    void configure(const std::string& host) const {
        write("zoo.cfg", "initLimit=5\nsyncLimit=5\nclientPort=2181\nreconfigEnabled=true\ndataDir=" + m_root + "\n" +
                             ensembleOn(host, "0")->serverList.lines());
    }
    void write(const std::string& name, const std::string& bytes) const { std::ofstream(m_root + "/" + name) << bytes; }
    void writeSnapshot(const zab::EnsemblePtr& stored) const {
        tree::Tree tree;
        tree.setConfigZnode(stored->text, Zxid{stored->version()}, 0);
        write("version-2/snapshot.300000009", codec::encodeSnapshot(tree));
    }
    config::ZooConfig config() const {
        const auto read = [](const std::string& path) -> Result<std::string> { return readFileOrEmpty(path); };
        return config::parseZooConfig(readFileOrEmpty(m_root + "/zoo.cfg"), m_root + "/zoo.cfg", read).value();
    }
    Result<zab::Core> start() const {
        DataDirectory files = openDataDirectory(config(), {}).value();
        auto recovered = recoverStateFromDisk(config(), files, {});
        if (!recovered) return recovered.error();
        storage::RecoveryResult found = std::move(recovered).value();
        QS_CHECK(test::messageOf(prepareDiskForWriting(config(), files, found)).empty());
        return zab::Core(makeReplicaConfig(config(), NodeId{1}, 0, 0, trace::TraceLevel::Off).peer, found.state);
    }
    bool keepsConfiguredMembers() const {
        const zab::Core core = start().value();
        return !core.proposedEnsemble() &&
               std::string(*core.tree().find(tree::ConfigZnodePath)->data) == config().ensemble.text();
    }

private:
    QTemporaryDir m_folder;
    std::string m_root = m_folder.path().toStdString();
};

}  // namespace

class TestStartState : public QObject {
    Q_OBJECT

private slots:
    void ignoresServerListInRestoredSnapshot() {
        for (const char* version : {"0", "100000000", "300000005"}) {
            for (const bool hasRunBefore : {false, true}) {
                const Member member;
                if (hasRunBefore) {
                    const zab::EnsembleChanged first{ensembleOn("ours", "100000000"), nullptr};
                    QCOMPARE(test::messageOf(saveEnsemble(member.config(), NodeId{1}, first)), std::string());
                    QCOMPARE(test::messageOf(saveConfigVersions(member.config(), first)), std::string());
                }
                member.writeSnapshot(ensembleOn("production", version));
                QVERIFY2(member.keepsConfiguredMembers(), version);
                QVERIFY2(member.keepsConfiguredMembers(), version);  // after a restart
                QCOMPARE(member.start()->currentEpoch().value, 3U);
            }
        }
    }

    void recoversOwnProposedConfigurationUnlessDirectoryWasCopied() {
        const Member member;
        const zab::EnsemblePtr proposed = ensembleOn("next", "300000005");
        QCOMPARE(test::messageOf(saveConfigVersions(member.config(), {ensembleOn("ours", "0"), proposed})),
                 std::string());
        member.writeSnapshot(proposed);
        QCOMPARE(member.start()->proposedEnsemble()->text, proposed->text);
        QCOMPARE(member.start()->proposedEnsemble()->text, proposed->text);
        member.configure("elsewhere");
        QVERIFY(member.keepsConfiguredMembers());
    }

    void recoversConfigurationThatApacheProposed() {
        const Member member;
        const zab::EnsemblePtr proposed = ensembleOn("next", "300000005");
        member.write("zoo.cfg.dynamic.next", proposed->text);
        member.writeSnapshot(proposed);
        QCOMPARE(member.start()->proposedEnsemble()->text, proposed->text);
    }

    void refusesOnlyKnownStandaloneWrites() {
        const Member member;
        member.writeSnapshot(ensembleOn("ours", "0"));
        member.write("version-2/aloneEpoch", "2");  // the snapshot is from a later epoch
        QVERIFY(member.start().ok());
        member.write("version-2/aloneEpoch", "3");
        QVERIFY(!member.start().ok());
        member.write("version-2/acceptedEpoch", "2");
        QVERIFY(member.start().error().message().contains("written in standalone mode"));
        member.write("version-2/acceptedEpoch", "3");
        QVERIFY(member.start().ok());
    }
};

QTEST_APPLESS_MAIN(TestStartState)

}  // namespace tst_start_state

#include "tst_start_state.moc"
