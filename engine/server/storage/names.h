// Names of the files in dataDir/version-2 and dataLogDir/version-2. Source: ZooKeeper 3.8 Util.makeLogName,
// makeSnapshotName; the names that begin with "install." or "truncate." are ours, see store.h.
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
/// Ours: the last epoch that a standalone server has begun. The epochs of a member stay in the files above.
inline constexpr std::string_view StandaloneEpochName = "aloneEpoch";
/// Ours: three decimal numbers with a blank between them: EnsembleId::value, proposedIn, and 1 for agreed, else 0.
inline constexpr std::string_view EnsembleIdName = "ensembleId";

/// File name of prefix and zxid in hexadecimal digits: "log." + "100000001".
std::string makeFileName(std::string_view prefix, Zxid zxid);
/// The zxid after the prefix; nullopt when the name has another form.
std::optional<Zxid> zxidFromName(std::string_view name, std::string_view prefix);

}  // namespace qs::storage
