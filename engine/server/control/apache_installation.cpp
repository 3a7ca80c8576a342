#include "engine/server/control/apache_installation.h"

#include <cstdlib>
#include <filesystem>
#include <sstream>

#include "engine/base/io/read_file.h"
#include "engine/base/parse_integer.h"
#include "engine/base/phrases.h"

namespace qs::control {

namespace {

namespace fs = std::filesystem;

std::string environmentValue(const char* name) {
    const char* value = std::getenv(name);
    return value ? value : "";
}

bool isFile(const fs::path& path) {
    std::error_code error;
    return fs::is_regular_file(path, error);
}

/// Returns the first two numbers of a version such as "3.8.0" or "21". A missing number is 0.
std::pair<int, int> majorAndMinor(const std::string& version) {
    std::pair<int, int> out;
    char dot = 0;
    std::istringstream(version) >> out.first >> dot >> out.second;
    return out;
}

/// Returns the version in the name of the file zookeeper-VERSION.jar, or an empty string if there is no such file.
std::string serverVersionIn(const fs::path& directory) {
    constexpr std::string_view Prefix = "zookeeper-";
    std::error_code error;
    for (const fs::directory_entry& each : fs::directory_iterator(directory, error)) {
        const std::string name = each.path().stem().string();
        if (each.path().extension() == ".jar" && name.starts_with(Prefix) &&
            parseInteger<int>(name.substr(Prefix.size(), 1)))
            return name.substr(Prefix.size());
    }
    return {};
}

/// Returns the version in the runtime's `release` file, or an empty string if it is unknown.
std::string javaVersionOf(const fs::path& java) {
    constexpr std::string_view Key = "JAVA_VERSION=\"";
    std::error_code error;
    const fs::path home = fs::canonical(java, error).parent_path().parent_path();
    // Java 8 keeps its runtime in the subdirectory "jre".
    const fs::path release = (home.filename() == "jre" ? home.parent_path() : home) / "release";
    const auto text = io::readFile(release.string(), io::MaxConfigBytes);
    const std::size_t key = text ? text->find(Key) : std::string::npos;
    if (key == std::string::npos) return {};
    const std::size_t begin = key + Key.size();
    return text->substr(begin, text->find('"', begin) - begin);
}

Result<std::string> findJava() {
    constexpr int MinVersion = 9;  // The proxy needs the property jdk.net.hosts.file.
    const std::string home = environmentValue("JAVA_HOME");
    std::istringstream directories(home.empty() ? environmentValue("PATH") : home + "/bin");
    for (std::string directory; std::getline(directories, directory, ':');) {
        const fs::path java = fs::path(directory) / "java";
        if (!java.is_absolute() || !isFile(java)) continue;
        const std::string version = javaVersionOf(java);
        if (version.empty() || majorAndMinor(version).first >= MinVersion) return java.string();
        return Error{{}, makeText<Phrase::JavaTooOld>(version, directory)};
    }
    return Error{{}, makeText<Phrase::JavaNotFound>(home.empty() ? "PATH" : home + "/bin")};
}

}  // namespace

std::string defaultApacheHome() {
    const std::string home = environmentValue("ZOOKEEPER_HOME");
    return home.empty() ? "/usr/share/zookeeper" : home;
}

Result<ApacheInstallation> findApacheInstallation(const std::string& home) {
    constexpr std::pair MinVersion{3, 6};
    const fs::path root(home);
    std::vector<fs::path> candidates{root / "lib", root};
    if (isFile(root / "bin" / "zkServer.sh")) candidates.push_back(root.parent_path() / "java");
    for (const fs::path& jars : candidates) {
        const std::string version = serverVersionIn(jars);
        if (version.empty()) continue;
        if (majorAndMinor(version) < MinVersion) return Error{{}, makeText<Phrase::ApacheTooOld>(version, home)};
        const auto java = findJava();
        QS_TRY(java);
        // Debian keeps all Java libraries in one directory, and lists those of the server in its manifest.
        const bool isDebian = isFile(jars / "zookeeper.jar");
        const std::string classPath =
            isDebian ? (jars / "zookeeper.jar").string() + ':' + (jars / "slf4j-simple.jar").string()
                     : (jars / "*").string();
        return ApacheInstallation{version, classPath, *java};
    }
    return Error{{}, makeText<Phrase::ApacheNotFound>(home)};
}

bool hasIndependentWatches(const ApacheInstallation& installation) {
    return majorAndMinor(installation.version) >= std::pair{3, 9};
}

}  // namespace qs::control
