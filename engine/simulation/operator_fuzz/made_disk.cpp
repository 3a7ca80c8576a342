#include "engine/simulation/operator_fuzz/made_disk.h"

#include <fstream>

#include "engine/server/storage/names.h"
#include "engine/zookeeper/codec/snapshot.h"
#include "engine/zookeeper/codec/txn_log.h"

namespace qs::campaign {

namespace {

class DiskMaker {
public:
    DiskMaker(const std::filesystem::path& directory, const MadeDisk& disk) : m_directory(directory), m_disk(disk) {}

    void make() {
        std::filesystem::create_directories(m_directory);
        write(storage::nameOf(storage::SnapshotPrefix, {}), codec::encodeSnapshot(m_tree));
        for (int i = 0; i < m_disk.epochs; ++i)
            makeEpoch(Epoch{m_disk.first.value + static_cast<std::uint32_t>(i)});
        const std::string last = std::to_string(m_last.epoch().value);
        write(std::string(storage::AcceptedEpochName), last);
        write(std::string(storage::CurrentEpochName), last);
        if (m_disk.ensemble != 0)
            write(std::string(storage::EnsembleIdName), std::to_string(m_disk.ensemble) + " " + last + " 1");
    }

private:
    void makeEpoch(Epoch epoch) {
        std::uint32_t counter = 0;
        begin(Zxid::of(epoch, 1));
        for (int i = 0; i < m_disk.txnsAnEpoch; ++i) {
            const bool refused = m_disk.byZooKeeper && i == 2;
            counter += refused ? 2 : 1;
            const std::string record = next(Zxid::of(epoch, counter));
            const bool torn = m_disk.byZooKeeper && i == 3;
            if (torn) {
                m_log += record.substr(0, record.size() / 2);
                finish();
                begin(Zxid::of(epoch, counter));
            }
            m_log += record;
        }
        finish();
    }
    std::string next(Zxid zxid) {
        tree::Txn txn;
        txn.zxid = m_last = zxid;
        txn.timeMs = 1;
        const std::string path =
            "/" + m_disk.name + std::to_string(zxid.epoch().value) + "-" + std::to_string(zxid.counter());
        txn.body =
            tree::CreateTxn{path, tree::Data(m_disk.name), tree::openAcl(), tree::ZnodeKind::Persistent, ++m_made};
        m_tree.apply(txn);
        txn.treeDigest = m_tree.digest();
        return codec::logRecord(txn);
    }
    void begin(Zxid first) {
        m_name = storage::nameOf(storage::LogPrefix, first);
        m_log = m_disk.byZooKeeper ? codec::logHeader() : codec::logHeader(m_last);
    }
    void finish() const { write(m_name, m_log); }
    void write(const std::string& name, const std::string& bytes) const {
        std::ofstream(m_directory / name, std::ios::binary) << bytes;
    }

    const std::filesystem::path& m_directory;
    const MadeDisk& m_disk;
    tree::Tree m_tree;
    std::int32_t m_made = 0;
    Zxid m_last;
    std::string m_name;
    std::string m_log;
};

}  // namespace

void makeDisk(const std::filesystem::path& directory, const MadeDisk& disk) {
    DiskMaker(directory, disk).make();
}

}  // namespace qs::campaign
