// File names in dataDir/version-2 and dataLogDir/version-2. Source: ZooKeeper 3.8 Util.makeLogName, makeSnapshotName.
// Names that start with "install." or "truncate." are specific to Quorumscope; see store.h.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "engine/base/ids.h"

namespace qs::storage {

inline constexpr std::string_view LogPrefix = "log.";
inline constexpr std::string_view SnapshotPrefix = "snapshot.";
inline constexpr std::string_view InstallLogPrefix = "install.log.";
inline constexpr std::string_view InstallSnapshotPrefix = "install.snapshot.";
inline constexpr std::string_view TruncatePrefix = "truncate.";
inline constexpr std::string_view TemporarySuffix = ".tmp";
inline constexpr std::string_view AcceptedEpochName = "acceptedEpoch";
inline constexpr std::string_view CurrentEpochName = "currentEpoch";
/// Name of the file that holds the last epoch started in standalone mode. Apache ZooKeeper has no such file. Ensemble
/// epochs stay in the acceptedEpoch and currentEpoch files.
inline constexpr std::string_view StandaloneEpochName = "aloneEpoch";
/// Name of the file that holds the ensemble ID as three space-separated decimal numbers: EnsembleId::value,
/// proposalEpoch, and agreed (1 or 0). Apache ZooKeeper has no such file.
inline constexpr std::string_view EnsembleIdName = "ensembleId";

/// Returns the prefix followed by the zxid in hexadecimal, such as "log.100000001".
std::string makeFileName(std::string_view prefix, Zxid zxid);
/// Returns the zxid after the prefix, or nullopt if the name does not have that form.
std::optional<Zxid> zxidFromName(std::string_view name, std::string_view prefix);
/// Returns the zxid in the name of a compressed snapshot, or nullopt for any other file.
std::optional<Zxid> zxidOfCompressedSnapshot(std::string_view name);

}  // namespace qs::storage
