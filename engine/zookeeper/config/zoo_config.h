// The parsed content of zoo.cfg.
// Source: ZooKeeper 3.8 QuorumPeerConfig, java.util.Properties; zookeeper-protocol.md 7.3. Settings that Apache
// ZooKeeper reads from -D system properties are ordinary keys here, with an optional "zookeeper." prefix.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/password_hash.h"
#include "engine/base/protocol.h"
#include "engine/base/result.h"
#include "engine/base/virtual_time.h"
#include "engine/zookeeper/config/server_list.h"

namespace qs::config {

struct ConfigWarning {
    std::string file;
    int line = 0;
    std::string text;
    std::string message() const { return file + ":" + std::to_string(line) + ": " + text; }
};

using FourLetterWordSet = std::set<std::string, std::less<>>;

inline constexpr std::uint16_t DefaultAdminPort = 8080;
inline constexpr std::uint16_t DefaultMetricsPort = 7000;

struct ZooConfig {
    std::string filePath;
    bool isApache = false;  ///< Apache ZooKeeper runs with this file, behind quorumscope-proxy.
    /// The replication protocol, which has ProtocolTraits::hasLeader. Its key, "consensus", is a Quorumscope extension.
    Protocol protocol = DefaultProtocol;
    VirtualTime tickTime = VirtualTime::ofMs(3000);
    /// The timeout for discovery and synchronization, in ticks. 0 means unset, which is an error in an ensemble.
    int initLimit = 0;
    int syncLimit = 0;  ///< The heartbeat timeout, in ticks. 0 means unset, which is an error in an ensemble.
    /// How long an election waits for more votes after reaching a quorum. This key is a Quorumscope extension. If it is
    /// set, the election also waits for servers that refuse connections, as Apache ZooKeeper does. If it is unset, the
    /// election waits 200 ms and does not wait for those servers.
    std::optional<VirtualTime> finalizeWait;
    std::string dataDir;
    std::string dataLogDir;  ///< The transaction log directory. If empty, dataDir is used.
    /// The client listen address, from clientPortAddress and clientPort or from a standalone server's server line.
    std::optional<HostPort> clientAddress;
    /// The ensemble's servers, or an empty list for a standalone server. The list's version is the hexadecimal suffix
    /// of the dynamicConfigFile name, as in "zoo.cfg.dynamic.100000000".
    ServerList ensemble;

    int maxClientConnections = 60;                    ///< The limit per client address. 0 means unlimited.
    std::optional<std::int32_t> minSessionTimeoutMs;  ///< Defaults to 2 ticks.
    std::optional<std::int32_t> maxSessionTimeoutMs;  ///< Defaults to 20 ticks.
    /// The enabled four-letter words (4lw.commands.whitelist), or nullopt to enable all.
    std::optional<FourLetterWordSet> enabledFourLetterWords = FourLetterWordSet{"srvr"};
    std::size_t snapCount = 100'000;
    /// The number of snapshots to retain, along with the logs that they need, or 0 to retain all. If
    /// autopurge.purgeInterval is nonzero, this is autopurge.snapRetainCount, with a minimum of 3.
    std::size_t snapshotsToKeep = 0;
    /// The server stops reading from clients when more requests than this are outstanding. 0 means unlimited.
    std::size_t globalOutstandingLimit = 1000;
    bool forceSync = true;
    /// A log sync that takes longer than this is logged (fsync.warningthresholdms).
    VirtualTime fsyncWarningThreshold = VirtualTime::ofMs(1000);
    /// The number of bytes to preallocate for a log file. The preAllocSize key specifies this value in KiB.
    std::uint64_t preAllocBytes = std::uint64_t{64} * 1024 * 1024;
    std::size_t maxBufferBytes = 1'048'575;  ///< The maximum request size in bytes (jute.maxbuffer).
    bool leaderServes = true;                ///< Whether the leader accepts client connections.
    bool trustEmptySnapshot = false;         ///< Whether to load logs that have no snapshot (snapshot.trust.empty).
    bool readOnlyModeEnabled = false;
    bool extendedTypesEnabled = false;
    bool enforceQuota = false;
    bool skipAcl = false;
    std::string superDigest;  ///< "super:" followed by the hash of "super:PASSWORD". Empty disables the superuser.
    /// The key from which session passwords are derived. If empty, passwords are derived as in ZooKeeper.
    std::string sessionSecret;
    /// The hash function for digest authentication (DigestAuthenticationProvider.digestAlg).
    PasswordHashAlgorithm passwordHashAlgorithm = PasswordHashAlgorithm::Sha1;
    bool standaloneEnabled = true;
    bool reconfigEnabled = false;
    /// Whether the quorum and election ports listen on all local addresses (quorumListenOnAllIPs).
    bool listenOnAllAddresses = false;
    VirtualTime containerCheckInterval = VirtualTime::ofMs(60'000);
    /// The address of the admin server (admin.serverAddress, admin.serverPort), or nullopt if it is disabled. Unlike in
    /// Apache ZooKeeper, it is enabled only by admin.enableServer=true or by setting the port, and defaults to
    /// loopback.
    std::optional<HostPort> adminAddress;
    /// The address of the Prometheus endpoint (metricsProvider.httpHost, metricsProvider.httpPort), or nullopt if it is
    /// disabled. Setting the port or selecting Apache's PrometheusMetricsProvider enables it. It defaults to loopback.
    std::optional<HostPort> metricsAddress;
    std::vector<ConfigWarning> warnings;

    /// Whether several servers are listed, or one server is listed and standaloneEnabled is false.
    bool isEnsemble() const { return ensemble.servers.size() > 1 || (!ensemble.servers.empty() && !standaloneEnabled); }
};

/// Reads a file that the configuration refers to.
using ConfigFileReader = std::function<Result<std::string>(const std::string& path)>;

/// Returns `key` without the "zookeeper." system property prefix.
std::string_view stripZooKeeperPrefix(std::string_view key);

/// Parses zoo.cfg. `file` is used in error locations ("FILE:LINE"). `read` loads the dynamicConfigFile; if `read` is
/// empty, that setting is an error. Fails on an invalid value, a missing setting, conflicting servers or an unreadable
/// dynamicConfigFile. An unknown key produces only a warning. Unless `isApache` is true, it also fails if clients
/// must authenticate in a way that quorumscope-replica lacks.
Result<ZooConfig> parseZooConfig(std::string_view text, const std::string& file, const ConfigFileReader& read = {},
                                 bool isApache = false);

struct ParsedMyId {
    NodeId id;
    std::optional<ConfigWarning> warning;
};
/// Parses the server ID from the first line of dataDir/myid. Errors name the file.
Result<ParsedMyId> parseMyId(std::string_view text, const std::string& file);

}  // namespace qs::config
