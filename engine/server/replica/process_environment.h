// Information about the server process that the replica cannot know itself, for the four-letter words conf, dirs, envi
// and mntr. Fields that are nullopt are omitted from the response, as they are for simulated replicas.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/server/replica/statistics.h"

namespace qs::replica {

struct ProcessEnvironment {
    std::optional<std::uint16_t> clientPort;
    std::optional<std::uint16_t> quorumPort;
    std::optional<std::uint16_t> electionPort;
    std::optional<int> maxClientConnections;
    std::optional<std::string> dataDir;
    std::optional<std::string> dataLogDir;
    std::uint64_t dataDirBytes = 0;
    std::uint64_t logDirBytes = 0;
    std::vector<std::pair<std::string, std::string>> environmentProperties;
    std::optional<std::uint64_t> openDescriptorCount;
    std::optional<std::uint64_t> maxDescriptorCount;
    // Metrics since process start or the last srst.
    std::optional<MetricSummary> logSyncTimes;         ///< transaction log sync times, in ms
    std::optional<MetricSummary> snapshotTimes;        ///< snapshot write times, in ms
    std::optional<std::uint64_t> connectionsRefused;   ///< connections refused because of a limit
    std::optional<std::uint64_t> connectionsDropped;   ///< connections closed by the client or broken
    std::optional<std::uint64_t> sessionlessTimeouts;  ///< connections that timed out before requesting a session
};

}  // namespace qs::replica
