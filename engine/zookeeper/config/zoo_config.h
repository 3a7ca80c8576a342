// The content of zoo.cfg as a value. Source: ZooKeeper 3.8 QuorumPeerConfig, java.util.Properties;
// zookeeper-protocol.md 7.3. Departs: settings that Apache takes as -D system properties are keys here, with or without
// "zookeeper." in front.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/password_hash.h"
#include "engine/base/result.h"
#include "engine/base/virtual_time.h"
#include "engine/zookeeper/config/server_list.h"

namespace qs::config {

struct Warning {
    std::string file;
    int line = 0;
    std::string text;
    std::string message() const { return file + ":" + std::to_string(line) + ": " + text; }
};

using FourLetterWordSet = std::set<std::string, std::less<>>;

struct ZooConfig {
    std::string file;
    VirtualTime tick = VirtualTime::ofMs(3000);
    int initLimit = 0;  ///< limit for discovery and synchronisation, in ticks; 0: not set, an error in an ensemble
    int syncLimit = 0;  ///< longest silence of a leader or learner, in ticks; 0: not set, an error in an ensemble
    /// Time for which an election with a quorum waits for the votes of the other servers, even of those that refuse
    /// connections, as Apache's does. nullopt: 200 ms, and no time for those. The key finalizeWait is this server's
    /// own.
    std::optional<VirtualTime> finalizeWait;
    std::string dataDir;
    std::string dataLogDir;  ///< directory of the transaction logs; empty: dataDir
    /// The address for clients: clientPortAddress and clientPort, or that in the line of a server without an ensemble;
    /// nullopt: not set.
    std::optional<HostPort> client;
    /// The servers; none: a standalone server. The version of the list comes from the name of dynamicConfigFile:
    /// "zoo.cfg.dynamic.100000000" -> 0x100000000.
    ServerList ensemble;
    std::string dynamicFile;  ///< dynamicConfigFile; empty: the servers are in zoo.cfg itself

    int maxClientConnections = 60;                    ///< most connections from one client address; 0: no limit
    std::optional<std::int32_t> minSessionTimeoutMs;  ///< nullopt: 2 ticks
    std::optional<std::int32_t> maxSessionTimeoutMs;  ///< nullopt: 20 ticks
    /// Four-letter words that are answered; nullopt: all (4lw.commands.whitelist).
    std::optional<FourLetterWordSet> fourLetterWords = FourLetterWordSet{"srvr"};
    std::size_t snapCount = 100'000;
    /// Number of snapshots that are kept when a new one is written, with the logs that they need; 0: all. It is
    /// autopurge.snapRetainCount, but at least 3, if autopurge.purgeInterval is not 0.
    std::size_t snapshotsToKeep = 0;
    /// Number of unanswered requests of all clients above which the server stops reading from clients; 0: no limit.
    std::size_t globalOutstandingLimit = 1000;
    bool forceSync = true;
    std::uint64_t preAllocBytes =
        std::uint64_t{64} * 1024 * 1024;  ///< disk space to reserve for a log; preAllocSize gives it in KiB
    std::size_t maxBuffer = 1'048'575;    ///< largest request in bytes; jute.maxbuffer
    bool leaderServes = true;             ///< a leader takes clients
    bool trustEmptySnapshot = false;      ///< logs without a snapshot are read (snapshot.trust.empty)
    bool readOnlyMode = false;
    bool extendedTypes = false;
    bool enforceQuota = false;
    bool skipAcl = false;
    std::string superDigest;    ///< "super:" and the hash of "super:PASSWORD"; empty: there is no superuser
    std::string sessionSecret;  ///< key for the passwords of sessions; empty: they are ZooKeeper's
    PasswordHash passwordHash = PasswordHash::Sha1;  ///< DigestAuthenticationProvider.digestAlg
    bool standaloneEnabled = true;
    bool reconfigEnabled = false;
    bool listenOnAllAddresses = false;  ///< quorum and election ports listen on all addresses (quorumListenOnAllIPs)
    VirtualTime containerCheckInterval = VirtualTime::ofMs(60'000);
    std::vector<Warning> warnings;

    /// Whether the servers form an ensemble: there are several, or there is one and standaloneEnabled is false.
    bool isEnsemble() const { return ensemble.servers.size() > 1 || (!ensemble.servers.empty() && !standaloneEnabled); }
};

/// Function that returns the text of a file to which the configuration refers. Errors say why it cannot be read.
using ReadFile = std::function<Result<std::string>(const std::string& path)>;

/// The key without the prefix "zookeeper.", which it has as a system property of Apache's server.
std::string_view bareKey(std::string_view key);

/// Parses zoo.cfg. `file`: its name, for errors at "FILE:LINE". `read`: reads the dynamicConfigFile; without `read`,
/// that setting is refused. Errors: an invalid value, a missing setting, servers that contradict each other, an
/// unreadable dynamicConfigFile. An unknown key is only a warning.
Result<ZooConfig> parseZooConfig(std::string_view text, const std::string& file, const ReadFile& read = {});

struct MyId {
    NodeId id;
    std::optional<Warning> warning;
};
/// Parses the text of dataDir/myid, the id of this server. Its first line counts. Errors name the file.
Result<MyId> parseMyId(std::string_view text, const std::string& file);

}  // namespace qs::config
