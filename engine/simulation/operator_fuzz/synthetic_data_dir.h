// The data directory of a server that never ran here: that of another ensemble, or one that ZooKeeper has left.
#pragma once

#include <filesystem>
#include <string>

#include "engine/base/ids.h"

namespace qs::campaign {

struct SyntheticDataDir {
    Epoch firstEpoch{1};    ///< the first of its epochs
    int epochs = 1;         ///< number of epochs, each with a log of its own
    int txnsPerEpoch = 10;  ///< number of znodes made in each epoch; at least 4
    std::string name;       ///< begins the names of the znodes
    /// The logs are as ZooKeeper writes them. They lack a zxid that a leader used up for a request that it refused, and
    /// an older log ends in a torn record, which the next log begins with.
    bool zooKeeperFormat = false;
    std::uint64_t ensemble = 0;  ///< agreed id of the ensemble that the disk names; 0: it names none
};

/// Writes the files into `directory`, which must not exist.
void writeSyntheticDataDir(const std::filesystem::path& directory, const SyntheticDataDir& disk);

}  // namespace qs::campaign
