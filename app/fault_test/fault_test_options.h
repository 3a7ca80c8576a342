// The options of `quorumscope fault-test`. Its --help describes them.
#pragma once

#include <QString>
#include <optional>
#include <set>
#include <vector>

#include "engine/base/request_fault.h"

namespace qs::app {

struct FaultTestOptions {
    // `quorumscope run` has these two as well.
    QString readyCommand;
    QString checkCommand;

    std::vector<std::string> requiredZnodes;  ///< Path patterns that a working service has.
    std::vector<std::string> ignoredZnodes;
    std::vector<std::string> only;  ///< Patterns for an operation, a path, or "OPERATION PATH".
    std::set<RequestFault> faults;  ///< Empty selects all.
    bool includesHousekeeping = false;
    std::size_t maxRuns = 1000;
    unsigned shard = 1;  ///< From 1 to `shardCount`.
    unsigned shardCount = 1;
    int jobs = 0;  ///< The most runs at a time, or 0 to choose automatically.
    std::optional<VirtualTime> timeout;
    VirtualTime sessionTimeout = VirtualTime::ofMs(4000);
    bool allowsErrors = false;
    QString acceptedFile;
    bool acceptsFindings = false;
    QString outputDirectory;
    bool usesFixture = false;  ///< The program is pytest, whose fixture starts the cluster and plays the scenario.

    bool isService() const { return !readyCommand.isEmpty() || !requiredZnodes.empty(); }
};

}  // namespace qs::app
