#include "engine/server/program/environment.h"

#include <pwd.h>
#include <sys/resource.h>
#include <sys/utsname.h>
#include <unistd.h>

#include <filesystem>
#include <iterator>

#include "engine/server/files/data_directory.h"

namespace qs::server {

namespace fs = std::filesystem;

namespace {

/// Returns the total size of the files in a directory, skipping files that disappear meanwhile.
std::uint64_t bytesIn(const fs::path& directory) {
    std::uint64_t out = 0;
    std::error_code error;
    for (fs::directory_iterator it(directory, error); !error && it != fs::directory_iterator(); it.increment(error)) {
        std::error_code gone;
        const auto size = it->file_size(gone);
        if (!gone) out += size;
    }
    return out;
}

std::optional<std::uint64_t> openDescriptors() {
    std::error_code error;
    const fs::directory_iterator all("/proc/self/fd", error);
    if (error) return std::nullopt;
    return std::distance(begin(all), end(all)) - 1;  // exclude the iterator's own descriptor
}

std::optional<std::uint64_t> maxDescriptors() {
    rlimit limit{};
    if (::getrlimit(RLIMIT_NOFILE, &limit) != 0) return std::nullopt;
    return limit.rlim_cur;
}

/// Returns the entries of ZooKeeper's envi response that are meaningful without Java.
std::vector<std::pair<std::string, std::string>> enviEntries() {
    std::vector<std::pair<std::string, std::string>> out;
    utsname system{};
    const bool known = ::uname(&system) == 0;
    if (known) {
        out.emplace_back("host.name", system.nodename);
        out.emplace_back("os.name", system.sysname);
        out.emplace_back("os.arch", system.machine);
        out.emplace_back("os.version", system.release);
    }
    if (const passwd* user = ::getpwuid(::getuid())) {
        out.emplace_back("user.name", user->pw_name);
        out.emplace_back("user.home", user->pw_dir);
    }
    std::error_code error;
    const fs::path here = fs::current_path(error);
    if (!error) out.emplace_back("user.dir", here.string());
    return out;
}

}  // namespace

replica::ProcessEnvironment collectEnvironment(const config::ZooConfig& config, const config::ServerLine* own) {
    replica::ProcessEnvironment out;
    const auto absolute = [](const fs::path& path) {
        std::error_code error;
        const fs::path whole = fs::absolute(path, error);
        return (error ? path : whole).string();
    };
    const fs::path data = versionDirectory(config.dataDir);
    const fs::path logs = config.dataLogDir.empty() ? data : versionDirectory(config.dataLogDir);
    out.dataDir = absolute(data);
    out.dataLogDir = absolute(logs);
    out.dataDirBytes = bytesIn(data);
    out.logDirBytes = bytesIn(logs);
    out.maxClientConnections = config.maxClientConnections;
    if (config.clientAddress) out.clientPort = config.clientAddress->port;
    if (own) {
        if (own->clientAddress) out.clientPort = own->clientAddress->port;
        out.quorumPort = own->quorumAddress.port;
        out.electionPort = own->electionAddress.port;
    }
    out.environmentProperties = enviEntries();
    out.openDescriptorCount = openDescriptors();
    out.maxDescriptorCount = maxDescriptors();
    return out;
}

void raiseOpenFileLimit() {
    rlimit limit{};
    if (::getrlimit(RLIMIT_NOFILE, &limit) != 0) return;
    limit.rlim_cur = limit.rlim_max;
    ::setrlimit(RLIMIT_NOFILE, &limit);  // on failure, the soft limit stays unchanged
}

}  // namespace qs::server
