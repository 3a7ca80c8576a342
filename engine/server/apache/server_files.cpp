#include "engine/server/apache/server_files.h"

#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>
#include <thread>

#include "engine/base/io/output_file.h"
#include "engine/server/apache/addresses.h"
#include "engine/server/files/data_directory.h"
#include "engine/server/files/log.h"
#include "engine/server/files/start_state.h"
#include "engine/server/files/unlocked_reader.h"
#include "engine/server/storage/directory_history.h"
#include "engine/server/storage/names.h"
#include "engine/zookeeper/codec/txn_log.h"
#include "engine/zookeeper/config/properties.h"
#include "engine/zookeeper/tree/placeholder_txn.h"

namespace qs::apache {

namespace {

namespace fs = std::filesystem;

/// Each logging backend writes the line format of quorumscope-replica to standard error. Debian's package uses
/// slf4j-simple, the releases since 3.8 use Logback, and earlier releases use Log4j.
constexpr std::pair<const char*, const char*> LoggingFiles[] = {
    {"simplelogger.properties",
     "org.slf4j.simpleLogger.showDateTime=true\n"
     "org.slf4j.simpleLogger.dateTimeFormat=yyyy-MM-dd HH:mm:ss,SSS\n"
     "org.slf4j.simpleLogger.showThreadName=false\n"
     "org.slf4j.simpleLogger.showShortLogName=true\n"},
    {"logback.xml",
     "<configuration><appender name='log' class='ch.qos.logback.core.ConsoleAppender'><target>System.err</target>\n"
     "<encoder><pattern>%d %p %c{0} - %m%n</pattern></encoder></appender>\n"
     "<root level='INFO'><appender-ref ref='log'/></root></configuration>\n"},
    {"log4j.properties",
     "log4j.rootLogger=INFO, log\n"
     "log4j.appender.log=org.apache.log4j.ConsoleAppender\n"
     "log4j.appender.log.layout=org.apache.log4j.PatternLayout\n"
     "log4j.appender.log.layout.ConversionPattern=%d %p %c{1} - %m%n\n"},
};

std::string hostNameOf(NodeId server) {
    return control::ApacheHostPrefix + toString(server);
}

/// Lists every possible server, because servers can be added at run time. The server's client port is on "localhost".
std::string hostsFileOf(NodeId self) {
    std::string out;
    for (std::uint8_t id = 1; id <= NodeId::MaxTraceableId; ++id)
        out += fmt::format("{} {}{}\n", privateAddress(self, NodeId{id}), hostNameOf(NodeId{id}),
                           NodeId{id} == self ? " localhost" : "");
    return out;
}

server::UnlockedReader liveFilesOf(const config::ZooConfig& config) {
    server::UnlockedReader files;
    for (const std::string& directory : {config.dataDir, config.dataLogDir})
        if (!directory.empty()) files.addDirectory(server::versionDirectory(directory));
    return files;
}

/// Returns the history after the last snapshot that the logs do not cover.
zab::History readableHistory(const storage::DirectoryReader& files) {
    const auto found = storage::readHistory(files);
    if (!found || found->txns.empty()) return {};
    std::size_t start = found->txns.size() - 1;
    while (start > 0 && !tree::isPlaceholder(*found->txns[start]))
        --start;
    const tree::TxnPtr& last = found->txns[start];
    const zab::Snapshot base{found->treeAfter(start).value_or(storage::HistoricalTree()).tree,
                             last->zxid == Zxid{} ? nullptr : last};
    zab::History out(std::make_shared<const zab::Snapshot>(base), {});
    while (++start < found->txns.size())
        out.append(found->txns[start]);
    return out;
}

}  // namespace

Result<config::ZooConfig> withCheckedAddresses(config::ZooConfig config, NodeId self) {
    const auto fail = [&](const std::string& rule) {
        return Error{config.filePath, rule + " in an Apache cluster, so that all traffic passes through the proxies"};
    };
    if (config.listenOnAllAddresses) return fail("quorumListenOnAllIPs must be false");
    for (const auto& [id, line] : config.ensemble.servers) {
        if (line.quorumAddress.host != hostNameOf(id))
            return fail(fmt::format("server.{} must have the host name {}", id, hostNameOf(id)));
        if (id == self && line.clientAddress) config.clientAddress = line.clientAddress;
    }
    if (!config.clientAddress || config.clientAddress->host != "localhost")
        return fail("the client address must be localhost");
    return config;
}

Result<std::vector<std::string>> prepareServerCommand(const control::ApacheInstallation& installation,
                                                      const config::ZooConfig& config, std::string_view configText,
                                                      NodeId self) {
    const fs::path directory = fs::absolute(config.dataDir) / control::ProxyDirectoryName;
    std::error_code ignored;  // Saving a file reports the error.
    fs::create_directory(directory, ignored);
    QS_TRY(io::saveFile(directory / "hosts", hostsFileOf(self)));
    for (const auto& [name, content] : LoggingFiles)
        QS_TRY(io::saveFile(directory / name, content));
    std::vector<std::string> out{installation.javaPath,
                                 "-Xmx1000m",  // as in zkServer.sh
                                 "-XX:+ExitOnOutOfMemoryError",
                                 "-Djava.net.preferIPv4Stack=true",
                                 "-Djdk.net.hosts.file=" + (directory / "hosts").string(),
                                 "-Dzookeeper.admin.serverAddress=127.0.0.1"};
    const auto properties = config::readProperties(configText);
    for (const config::Property& each : properties) {
        std::istringstream words(each.key == control::JvmFlagsKey ? each.value : "");
        for (std::string word; words >> word;)
            out.push_back(word);
    }
    // The server turns an unknown key of zoo.cfg into the system property zookeeper.KEY, which is wrong for these.
    // They follow jvmFlags, so that they take precedence.
    for (const config::Property& each : properties) {
        const bool hasNoPrefix = each.key.starts_with("jute.") || each.key.starts_with("java.security.");
        if (hasNoPrefix) out.push_back(fmt::format("-D{}={}", each.key, each.value));
    }
    out.insert(out.end(), {"-cp", directory.string() + ':' + installation.classPath,
                           "org.apache.zookeeper.server.quorum.QuorumPeerMain", config.filePath});
    return out;
}

Result<storage::RecoveryResult> readDisk(const config::ZooConfig& config) {
    constexpr std::chrono::seconds LockTimeout{2};
    auto opened = server::openDataDirectory(config, LockTimeout);
    QS_TRY(opened);
    server::DataDirectory files = std::move(opened).value();
    auto recovered = server::recoverStateFromDisk(config, files, {});
    if (recovered) return recovered;
    // Our recovery is stricter. For example, Apache ZooKeeper logs transactions twice after an interrupted sync.
    server::logLine(server::LogLevel::Warn,
                    "proxy: tracing only the readable part of the history: " + recovered.error().message());
    storage::RecoveryResult out = storage::recover(storage::FileContentMap{}).value();
    out.state.history = readableHistory(files);
    out.state.acceptedEpoch = out.state.currentEpoch = out.state.history.lastZxid().epoch();
    return out;
}

std::shared_ptr<const tree::Tree> readTreeAfter(const config::ZooConfig& config, Zxid zxid) {
    constexpr int MaxAttempts = 10;
    constexpr std::chrono::milliseconds RetryInterval{500};

    for (int attempt = 0; attempt < MaxAttempts; ++attempt) {
        const auto found = storage::readHistory(liveFilesOf(config), {.around = zxid});
        // No transaction has the zxid with which an epoch begins.
        const bool isLogged =
            found && !found->txns.empty() && (found->txns.back()->zxid >= zxid || zxid.counter() == 0);
        if (isLogged) {
            const auto after = found->treeAfter(found->indexOf(zxid));
            return after ? std::make_shared<const tree::Tree>(after->tree) : nullptr;
        }
        std::this_thread::sleep_for(RetryInterval);
    }
    return nullptr;
}

std::vector<tree::TxnPtr> readLoggedTxns(const config::ZooConfig& config, Zxid after) {
    const fs::path directory = server::versionDirectory(config.dataLogDir.empty() ? config.dataDir : config.dataLogDir);
    std::set<Zxid> starts;
    std::error_code ignored;
    for (const fs::directory_entry& each : fs::directory_iterator(directory, ignored))
        if (const auto first = storage::zxidFromName(each.path().filename().string(), storage::LogPrefix))
            starts.insert(*first);
    auto start = starts.upper_bound(after);
    if (start != starts.begin()) --start;
    std::vector<tree::TxnPtr> out;
    for (; start != starts.end(); ++start) {
        std::ifstream file(directory / storage::makeFileName(storage::LogPrefix, *start), std::ios::binary);
        const auto read = [&file](std::span<char> into) -> Result<std::size_t> {
            return static_cast<std::size_t>(file.read(into.data(), std::ssize(into)).gcount());
        };
        codec::LogReader reader(read, true);
        while (const auto record = reader.next())
            if (record->txn->zxid > after) out.push_back(record->txn);
        if (reader.error()) break;
    }
    return out;
}

}  // namespace qs::apache
