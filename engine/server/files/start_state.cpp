#include "engine/server/files/start_state.h"

#include <algorithm>
#include <utility>

#include "engine/base/io/read_text.h"
#include "engine/base/io/trusted_path.h"
#include "engine/base/mutant.h"
#include "engine/server/files/ensemble_files.h"
#include "engine/server/files/log.h"

namespace qs::server {

Result<NodeId> readServerId(const config::ZooConfig& config) {
    if (!config.isEnsemble()) return NodeId{1};
    const std::string file = (std::filesystem::path(config.dataDir) / "myid").string();
    const auto text = io::readConfigText(file);
    QS_TRY(text);
    const auto read = config::parseMyId(*text, file);
    QS_TRY(read);
    if (read->warning) logLine(LogLevel::Warn, read->warning->message());
    if (!config.ensemble.servers.contains(read->id))
        return Error{file, "no entry for server." + toString(read->id) + " in zoo.cfg"};
    return read->id;
}

replica::ReplicaConfig makeReplicaConfig(const config::ZooConfig& config, NodeId self, std::int64_t nowMs,
                                         std::uint64_t random, trace::TraceLevel traceLevel) {
    replica::ReplicaConfig out;
    out.randomSeed = random;
    out.peer.self = self;
    out.peer.tickTime = config.tickTime;
    out.peer.initLimit = std::max(config.initLimit, 1);
    out.peer.syncLimit = std::max(config.syncLimit, 1);
    out.peer.electionBackoffEnabled = true;
    out.peer.reportsRules = traceLevel != trace::TraceLevel::Off;
    out.traceLevel = traceLevel;
    out.acceptsClientReconfig = traceLevel == trace::TraceLevel::Off;
    out.isStandalone = !config.isEnsemble();
    out.clockOriginMs = nowMs;
    if (out.isStandalone) {
        out.peer.membership = Membership::ofSize(1, 0);
        out.peer.finalizeWait = VirtualTime{};
    } else {
        if (config.finalizeWait) {
            out.peer.finalizeWait = *config.finalizeWait;
            // Keep the notification interval above finalizeWait, because a vote resent during that wait would restart
            // the wait.
            const VirtualTime minInterval{2 * config.finalizeWait->us};
            out.peer.minNotificationInterval = std::max(out.peer.minNotificationInterval, minInterval);
        }
        const zab::EnsemblePtr fallback = loadEnsembleFallback(config);
        out.peer.ensemble = fallback ? fallback : std::make_shared<const zab::Ensemble>(config.ensemble);
        out.peer.membership = out.peer.ensemble->membership;
        out.peer.configMtimeMs = out.clockOriginMs;
        out.peer.newEnsembleId = random | 1U;
    }
    out.peer.reconfigEnabled = config.reconfigEnabled;
    out.minVoters = config.standaloneEnabled ? 2 : 1;
    out.validationOptions.extendedTypes = config.extendedTypesEnabled;
    out.validationOptions.enforceQuota = config.enforceQuota;
    out.validationOptions.skipAcl = config.skipAcl;
    out.superDigest = config.superDigest;
    out.sessionSecret = config.sessionSecret;
    out.passwordHashAlgorithm = config.passwordHashAlgorithm;
    out.leaderServesClients = config.leaderServes;
    out.readOnlyMode = config.readOnlyModeEnabled && traitsOf(config.protocol).hasReadOnlyMode;
    out.containerCheckInterval = config.containerCheckInterval;
    out.minSessionTimeoutMs = config.minSessionTimeoutMs;
    out.maxSessionTimeoutMs = config.maxSessionTimeoutMs;
    out.maxFrameBytes = config.maxBufferBytes;
    out.fourLetterWordWhitelist = config.enabledFourLetterWords;
    return out;
}

Result<DataDirectory> openDataDirectory(const config::ZooConfig& config, std::chrono::milliseconds timeout,
                                        FileSystem& fileSystem) {
    for (const std::string& directory : {config.dataDir, config.dataLogDir}) {
        if (directory.empty()) continue;
        QS_TRY(io::checkLinkOwners(versionDirectory(directory)));
        std::error_code missing;
        for (const auto& entry : std::filesystem::directory_iterator(versionDirectory(directory), missing))
            QS_TRY(io::checkLinkOwners(entry.path()));
    }
    return DataDirectory::open(config.dataDir, config.dataLogDir, config.forceSync, config.preAllocBytes, timeout,
                               fileSystem);
}

Result<storage::RecoveryResult> recoverStateFromDisk(const config::ZooConfig& config, DataDirectory& files,
                                                     storage::HistoryLimit keep) {
    auto recovered = storage::recover(
        files, keep, tree::Tree(),
        config.trustEmptySnapshot ? storage::MissingSnapshotPolicy::Accept : storage::MissingSnapshotPolicy::Reject,
        config.extendedTypesEnabled);
    if (!recovered) return Error{config.dataDir, recovered.error().message()};
    storage::RecoveryResult found = std::move(recovered).value();
    if (found.snapshotError)
        logLine(LogLevel::Warn,
                "recovered from an older snapshot and the transaction logs: " + found.snapshotError->message());
    found.store.setSnapshotRetainCount(config.snapshotsToKeep);
    if (!config.isEnsemble()) {
        found.state.acceptedEpoch = std::max(found.state.acceptedEpoch, found.standaloneEpoch);
        found.store.setStandalone(found.wasMember && !found.hasStandaloneWrites);
    } else if (found.hasStandaloneWrites && !QS_MUTANT(AloneHistoryMixes)) {
        // The ensemble may have assigned the same zxids to other transactions. Only the operator knows which to keep.
        return Error{versionDirectory(config.dataDir).string(),
                     "this data was written in standalone mode, so the server cannot join an ensemble with it. To keep "
                     "the ensemble's data, move version-2 aside and start this server while the others are running. "
                     "To keep this data instead, stop all servers, move version-2 aside on each, and copy only the "
                     "snapshot.* and log.* files from here into a new version-2 on each. If dataLogDir is set, it has "
                     "its own version-2 with the logs"};
    } else {
        found.state.inheritedConfigVersion = findInheritedConfigVersion(config, found.state.history);
    }
    return found;
}

Result<void> prepareDiskForWriting(const config::ZooConfig& config, DataDirectory& files,
                                   storage::RecoveryResult& found) {
    QS_TRY(files.prepare());
    for (const storage::FileStep& step : std::exchange(found.repairSteps, {}))
        QS_TRY(files.execute(step.op));
    return config.isEnsemble() ? saveConfigVersions(config, found.state) : Result<void>();
}

}  // namespace qs::server
