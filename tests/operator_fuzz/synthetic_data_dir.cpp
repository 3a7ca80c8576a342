#include "tests/operator_fuzz/synthetic_data_dir.h"

#include <fstream>

#include "engine/base/format.h"
#include "engine/server/storage/names.h"
#include "engine/zookeeper/codec/snapshot.h"
#include "engine/zookeeper/codec/txn_log.h"

namespace qs::fuzz {

namespace {

/// Returns a server list of another ensemble. Its size depends on the version.
std::string foreignServerList(Zxid version) {
    std::string out;
    for (std::uint32_t id = 1; id <= 1 + (version.epoch().value + version.counter()) % 5; ++id)
        out += fmt::format("server.{}={}:{}:{}:participant\n", id, ForeignHost, 9000 + id, 9100 + id);
    return out + fmt::format("version={:x}", version.value);
}

}  // namespace

tree::Tree writeSyntheticDataDir(const std::filesystem::path& directory, const SyntheticDataDirSpec& disk) {
    using Files = SyntheticDataDirSpec::Files;
    using ServerList = SyntheticDataDirSpec::ServerList;
    const auto write = [&](std::string_view name, const std::string& bytes) {
        std::ofstream(directory / name, std::ios::binary) << bytes;
    };
    tree::Tree tree;
    std::int32_t created = 0;
    Zxid last;
    const auto header = [&] {
        return disk.mimicsZooKeeperLogs ? codec::encodeLogHeader() : codec::encodeLogHeader(last);
    };
    const auto addTxn = [&](Zxid zxid, bool reconfigures) {
        tree::Txn txn;
        txn.zxid = last = zxid;
        txn.timeMs = 1;
        const std::string path = fmt::format("/{}{}-{}", disk.znodePrefix, zxid.epoch().value, zxid.counter());
        if (reconfigures) {
            txn.body = tree::ReconfigTxn{tree::Data(foreignServerList(zxid))};
        } else {
            txn.body = tree::CreateTxn{path, tree::Data(disk.znodePrefix), tree::openAcl(), tree::ZnodeKind::Persistent,
                                       ++created};
        }
        tree.apply(txn);
        txn.treeDigest = tree.digest();
        return codec::encodeLogRecord(txn);
    };

    if (disk.serverList != ServerList::None) {
        const Zxid version = disk.serverList == ServerList::Static ? Zxid{} : Zxid::of(disk.firstEpoch, 0);
        tree.setConfigZnode(foreignServerList(version), version, 1);
    }
    std::filesystem::create_directories(directory);
    write(storage::makeFileName(storage::SnapshotPrefix, {}), codec::encodeSnapshot(tree));
    for (int e = 0; e < disk.epochCount; ++e) {
        const Epoch epoch{disk.firstEpoch.value + static_cast<std::uint32_t>(e)};
        Zxid first = Zxid::of(epoch, 1);
        std::string log = header();
        std::uint32_t counter = 0;
        for (int i = 0; i < disk.txnsPerEpoch; ++i) {
            const bool skipsZxid = disk.mimicsZooKeeperLogs && i == 2;
            counter += skipsZxid ? 2 : 1;
            const bool reconfigures = disk.serverList == ServerList::Reconfigured && i == 1;
            const std::string record = addTxn(Zxid::of(epoch, counter), reconfigures);
            if (disk.mimicsZooKeeperLogs && i == 3) {  // The log ends with a torn record.
                write(storage::makeFileName(storage::LogPrefix, first), log + record.substr(0, record.size() / 2));
                first = last;
                log = header();
            }
            log += record;
        }
        write(storage::makeFileName(storage::LogPrefix, first), log);
    }
    if (disk.files == Files::NewestSnapshot) {
        std::filesystem::remove_all(directory);
        std::filesystem::create_directory(directory);
    }
    if (disk.files == Files::NewestSnapshot || disk.endsWithSnapshot)
        write(storage::makeFileName(storage::SnapshotPrefix, last), codec::encodeSnapshot(tree));
    if (disk.files != Files::All) return tree;
    const std::string lastEpoch = std::to_string(last.epoch().value);
    write(storage::AcceptedEpochName, lastEpoch);
    write(storage::CurrentEpochName, lastEpoch);
    if (disk.ensembleId == 0) return tree;
    write(storage::EnsembleIdName, fmt::format("{} {} 1", disk.ensembleId, lastEpoch));
    const tree::Znode& config = *tree.find(tree::ConfigZnodePath);
    if (disk.serverList != ServerList::None)
        write("configVersions", fmt::format("0\n{}\n{}", config.mzxid.value, std::string_view(*config.data)));
    return tree;
}

}  // namespace qs::fuzz
