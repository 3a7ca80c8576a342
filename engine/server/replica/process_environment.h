// Facts about the server process that the replica itself cannot know, for the four-letter words conf, dirs, envi and
// mntr. A field that is nullopt has no line in the answer; simulated replicas have no process.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/server/replica/statistics.h"

namespace qs::node {

struct ProcessEnvironment {
    std::optional<std::uint16_t> clientPort;
    std::optional<std::uint16_t> quorumPort;
    std::optional<std::uint16_t> electionPort;
    std::optional<int> maxClientConnections;
    std::optional<std::string> dataDir;
    std::optional<std::string> dataLogDir;
    std::uint64_t dataBytes = 0;
    std::uint64_t logBytes = 0;
    std::vector<std::pair<std::string, std::string>> environment;
    std::optional<std::uint64_t> openDescriptors;
    std::optional<std::uint64_t> maxDescriptors;
    // Figures since the start of the process, or since the last srst.
    std::optional<Summary> logSyncs;                  ///< durations of the syncs of the transaction log, in ms
    std::optional<Summary> snapshots;                 ///< durations of the writing of snapshots, in ms
    std::optional<std::uint64_t> connectionsRefused;  ///< connections beyond a limit
    std::optional<std::uint64_t> connectionsDropped;  ///< connections that the client closed, or that broke
    std::optional<std::uint64_t> sessionlessExpired;  ///< connections closed because no session was asked for in time
};

}  // namespace qs::node
