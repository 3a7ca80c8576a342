#include "engine/server/files/inventory.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <sstream>

#include "engine/base/containers.h"
#include "engine/base/format.h"
#include "engine/server/files/whole_file.h"
#include "engine/server/storage/names.h"

namespace qs::server {

namespace fs = std::filesystem;

namespace {

using Sizes = std::map<std::string, std::uint64_t>;

void record(Sizes& sizes, const std::string& name, std::uint64_t size) {
    std::uint64_t& largest = sizes[name];
    largest = std::max(largest, size);
}

Sizes read(const std::string& inventory) {
    Sizes out;
    std::istringstream lines(inventory);
    std::string name;
    std::uint64_t size = 0;
    while (lines >> name >> size)
        record(out, name, size);
    return out;
}

}  // namespace

std::string formatFileInventory(const std::vector<fs::path>& directories) {
    Sizes found;
    for (const fs::path& directory : directories) {
        std::error_code error;
        for (const auto& entry : fs::directory_iterator(directory, error)) {
            const std::string name = entry.path().filename().string();
            const auto installZxid = storage::zxidFromName(name, storage::InstallLogPrefix);
            if (name == storage::CurrentEpochName) {
                std::uint64_t epoch = 0;
                std::istringstream(readFileOrEmpty(entry.path())) >> epoch;
                record(found, name, epoch);
            } else if (installZxid || storage::zxidFromName(name, storage::LogPrefix) ||
                       storage::zxidFromName(name, storage::SnapshotPrefix)) {
                const std::uint64_t size = entry.file_size(error);
                if (!error)
                    record(found, installZxid ? storage::makeFileName(storage::LogPrefix, *installZxid) : name, size);
            }
        }
    }
    std::string out;
    for (const auto& [name, size] : found)
        out += fmt::format("{} {}\n", name, size);
    return out;
}

bool inventoryHasGrown(const std::string& now, const std::string& before) {
    const Sizes known = read(before);
    return !known.empty() && std::ranges::any_of(read(now), [&known](const auto& file) {
        auto* found = findValue(known, file.first);
        return !found || *found < file.second;
    });
}

}  // namespace qs::server
