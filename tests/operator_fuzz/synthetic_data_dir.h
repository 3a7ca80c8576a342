// Generates a data directory that appears to come from another ensemble or from Apache ZooKeeper.
#pragma once

#include <filesystem>
#include <string>

#include "engine/zookeeper/tree/tree.h"

namespace qs::fuzz {

/// The host name in the server lists of other ensembles.
inline constexpr std::string_view ForeignHost = "production";

struct SyntheticDataDirSpec {
    enum class Files : std::uint8_t { All, SnapshotsAndLogs, NewestSnapshot };
    /// The server list in /zookeeper/config. A static list has version 0. A reconfigured one also changes in each
    /// epoch.
    enum class ServerList : std::uint8_t { None, Static, Versioned, Reconfigured };

    Files files = Files::All;
    ServerList serverList = ServerList::None;
    bool endsWithSnapshot = false;  ///< If true, the whole history is also in a snapshot.
    Epoch firstEpoch{1};
    int epochCount = 1;       ///< The number of epochs. Each has its own log file.
    int txnsPerEpoch = 10;    ///< The number of znodes created per epoch, at least 4.
    std::string znodePrefix;  ///< The prefix of the znode names.
    /// If true, the logs reproduce two quirks of Apache ZooKeeper. They skip a zxid that the leader used for a rejected
    /// request. An older log also ends with a torn record that is repeated at the start of the next log.
    bool mimicsZooKeeperLogs = false;
    std::uint64_t ensembleId = 0;  ///< The agreed ensemble ID stored on the disk, or 0 for none.
};

/// Writes the files into `directory`, which must not exist. Returns the tree that they contain.
tree::Tree writeSyntheticDataDir(const std::filesystem::path& directory, const SyntheticDataDirSpec& disk);

}  // namespace qs::fuzz
