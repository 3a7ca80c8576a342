// Tests what MemoryFiles may lose in a power failure.
#include <QTest>
#include <set>

#include "engine/server/storage/memory_files.h"

namespace tst_memory_files {

using namespace qs;
using namespace qs::storage;

namespace {

constexpr std::uint64_t Seeds = 40;  ///< enough for every outcome of a few changes to occur

/// Returns the number of seeds for which `name` survives a power failure.
std::uint64_t survivals(const MemoryFiles& files, const std::string& name) {
    std::uint64_t out = 0;
    for (std::uint64_t seed = 1; seed <= Seeds; ++seed) {
        MemoryFiles after = files;
        Rng rng(seed);
        after.simulatePowerFailure(rng);
        out += after.readAllFiles().contains(name);
    }
    return out;
}

}  // namespace

class TestMemoryFiles : public QObject {
    Q_OBJECT
private slots:
    /// Only the removal itself is durable. The other changes of the directory may still be lost.
    void vanishedFileDoesNotAffectOthers() {
        MemoryFiles files;
        files.execute(Create{"old"});
        files.execute(SyncDirectory{});
        files.execute(Create{"new"});
        files.execute(Remove{"old"});
        files.execute(Create{"gone"});
        files.simulateFileLoss("gone");
        QVERIFY(!files.readAllFiles().contains("gone"));
        QCOMPARE(survivals(files, "gone"), std::uint64_t{0});
        for (const char* name : {"new", "old"}) {
            const std::uint64_t count = survivals(files, name);
            QVERIFY2(count > 0, name);
            QVERIFY2(count < Seeds, name);
        }
    }

    /// Each sector of an unsynced write may or may not reach the disk, independently. Synced data always survives.
    void powerFailureLosesArbitrarySectors() {
        constexpr std::size_t Sector = 512;
        constexpr std::size_t Before = 100;
        MemoryFiles files;
        files.execute(Create{"log"});
        files.execute(SyncDirectory{});
        files.execute(Append{"log", std::string(Before, 'a')});
        files.execute(Fsync{"log"});
        files.execute(Append{"log", std::string(4 * Sector - Before, 'b')});
        std::set<std::string> seen;  // one string per outcome, with the last byte of each sector
        for (std::uint64_t seed = 1; seed <= 10 * Seeds; ++seed) {
            MemoryFiles after = files;
            Rng rng(seed);
            after.simulatePowerFailure(rng);
            std::string log = after.readAllFiles().at("log");
            QVERIFY(log.starts_with(std::string(Before, 'a')));
            log.resize(4 * Sector);
            std::string sectors;
            for (std::size_t end = Sector; end <= log.size(); end += Sector)
                sectors += log[end - 1] == 'b' ? 'b' : '-';
            seen.insert(sectors);
        }
        for (const char* outcome : {"----", "b---", "bbb-", "bbbb", "-bbb", "b-bb", "bb-b", "--b-"})
            QVERIFY2(seen.contains(outcome), outcome);
    }

    /// Even if the rename is lost, neither the file nor the one that it replaced reappears under its old name.
    void vanishedFileDoesNotReappearUnderOldName() {
        MemoryFiles files;
        files.execute(Create{"log"});
        files.execute(Create{"log.new"});
        files.execute(SyncDirectory{});
        files.execute(Rename{"log.new", "log"});
        files.simulateFileLoss("log");
        QVERIFY(files.readAllFiles().empty());
        QCOMPARE(survivals(files, "log"), std::uint64_t{0});
        QCOMPARE(survivals(files, "log.new"), std::uint64_t{0});
    }
};

QTEST_APPLESS_MAIN(TestMemoryFiles)

}  // namespace tst_memory_files

#include "tst_memory_files.moc"
