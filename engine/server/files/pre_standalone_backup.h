// Backs up an ensemble member's files before it runs in standalone mode. Standalone writes exist only on this server,
// and the ensemble may move on in the meantime. If it has, the server restores the backup when it rejoins and keeps the
// standalone files in a separate directory. ZooKeeper mixes the two histories instead, because the same zxids then
// identify different transactions.
//
// Apache ZooKeeper ignores these files. It sees the member's files unchanged until a client writes to the standalone
// server. After that, it refuses to start as a member, because the last transaction is above currentEpoch.
//
// Files in version-2 of dataDir and of dataLogDir:
//   ensemble/  links to the files from before the first standalone start; empty if the server was never a member
//   alone      in dataDir only; three numbers: currentEpoch and the last zxid before that start, and the lowest epoch
//              used for standalone writes (0 if the server was never a member)
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/result.h"
#include "engine/protocols/zab/core.h"

namespace qs::host {

class PreStandaloneBackup {
public:
    PreStandaloneBackup(const std::string& dataDir, const std::string& dataLogDir);

    /// Completes a restore() that was interrupted by a crash. Call this before reading the disk. Returns an error
    /// message, or an empty string on success.
    std::string finishRestore() const;
    /// Whether the server has ever been a member of an ensemble.
    bool wasEnsembleMember() const;
    /// Backs up a member's files, unless an earlier start already did. A standalone server calls this before writing.
    /// `found` is the recovered state. Returns an error message, or an empty string on success.
    std::string create(const zab::DurableState& found) const;
    /// Returns where the history ended before the server ran in standalone mode. The position is zero if the server has
    /// always been standalone. Returns nullopt if there are no standalone writes, or if the ensemble has since adopted
    /// them with this server as leader. Errors include the file name.
    Result<std::optional<zab::HistoryEnd>> loadHistoryEnd(const zab::DurableState& found) const;
    /// Records that the server is now an ensemble member, and removes the backup if it is no longer needed. Call this
    /// before writing, with DurableState::preStandaloneHistoryEnd set from loadHistoryEnd(). Returns an error message,
    /// or an empty string on success.
    std::string joinEnsemble(const zab::DurableState& found) const;
    /// Restores the backup to version-2 and moves the current files to version-2.alone. No server may be using the
    /// directories. Returns an error message, or an empty string on success.
    std::string restore() const;

private:
    struct Marker {
        zab::HistoryEnd before;
        Epoch first;  ///< lowest epoch used for standalone writes, or 0 if the server was never a member
    };
    std::string rollBackRestore() const;
    bool historyContinued(const Marker& marker) const;
    Result<std::optional<Marker>> read() const;
    std::string write(const Marker& marker) const;
    Epoch currentEpoch() const;

    std::vector<std::filesystem::path> m_directories;
};

}  // namespace qs::host
