// The options of `quorumscope fault-test`. Its --help describes them.
#pragma once

#include <QStringList>
#include <optional>
#include <set>
#include <vector>

#include "engine/base/request_fault.h"

namespace qs::testing {

struct FaultTestOptions {
    // These are passed on to `quorumscope run`.
    QStringList program;
    QString readyCommand;
    QString checkCommand;
    QString apacheHome;
    QStringList settings;  ///< KEY=VALUE lines for zoo.cfg.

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
    qint64 ownerPid = 0;       ///< If not 0, the test stops when this process exits.
    bool printsJson = false;

    bool isService() const { return !readyCommand.isEmpty() || !requiredZnodes.empty(); }
};

/// Returns how the user writes the option `name`: "--max-runs" in a shell, or "max_runs=" in the marker of pytest.
inline QString spellOption(QString name, bool usesFixture) {
    if (usesFixture) return name.replace(u'-', u'_') + u'=';
    return QStringLiteral("--") + name;
}

}  // namespace qs::testing
