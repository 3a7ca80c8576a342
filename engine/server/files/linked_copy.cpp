#include "engine/server/files/linked_copy.h"

#include "engine/base/io/output_file.h"
#include "engine/server/files/data_directory.h"

namespace qs::server {

namespace fs = std::filesystem;

std::vector<fs::path> versionDirectories(const std::string& dataDir, const std::string& dataLogDir) {
    std::vector<fs::path> out;
    std::error_code ignored;
    if (!dataLogDir.empty() && !fs::equivalent(dataDir, dataLogDir, ignored))
        out.push_back(versionDirectory(dataLogDir));
    out.push_back(versionDirectory(dataDir));
    return out;
}

Result<void> hardLinkDirectory(const fs::path& directory, const fs::path& into) {
    std::error_code error;
    fs::create_directory(into, error);
    if (error) return Error{into.string(), error.message()};
    for (const auto& entry : fs::directory_iterator(directory, error)) {
        const fs::path name = entry.path().filename();
        if (!entry.is_regular_file()) continue;
        fs::create_hard_link(entry.path(), into / name, error);
        if (error) fs::copy_file(entry.path(), into / name, error);
        if (error) return Error{(into / name).string(), error.message()};
        if (!io::syncPath(into / name)) return Error{into.string(), "fsync failed"};
    }
    if (error) return Error{directory.string(), error.message()};
    return io::syncPath(into) && io::syncPath(into.parent_path()) ? Result<void>()
                                                                  : Error{into.string(), "fsync failed"};
}

fs::path unusedSiblingPath(const fs::path& directory, const std::string& suffix) {
    const std::string first = directory.string() + suffix;
    fs::path out = first;
    for (int number = 2; fs::exists(out); ++number)
        out = first + "." + std::to_string(number);
    return out;
}

}  // namespace qs::server
