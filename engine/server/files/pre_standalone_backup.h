// The files of a member of an ensemble from before it ran alone. Only the server itself has the transactions that it
// writes as a standalone server, and the ensemble may go on meanwhile. If it has, the server returns to the earlier
// files when it is a member again, and keeps the others beside them. ZooKeeper mixes both histories, because equal
// zxids then name different transactions.
//
// Apache's server does not know these files. It finds those of the member as they were until somebody writes to the
// standalone server. From then on it refuses to start as a member: the last transaction is above currentEpoch.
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

    /// Completes a restore() that a crash has interrupted. To be called before the disk is read. Returns the path and
    /// the system's error message; empty: success.
    std::string finishRestore() const;
    /// Whether the server has ever been a member of an ensemble.
    bool wasMember() const;
    /// Sets the files of a member aside, unless that was done at an earlier start. To be called by a standalone server
    /// before it writes. `found`: what the disk holds. Returns the same as finishRestore().
    std::string create(const zab::DurableState& found) const;
    /// The end of the history that the server held before it ran alone: zero if it ran alone from the beginning, as
    /// Apache's standalone servers do. nullopt: it has written nothing alone, or has led the ensemble since, so that
    /// what it wrote alone belongs to the ensemble. Errors name the file.
    Result<std::optional<zab::HistoryEnd>> historyEnd(const zab::DurableState& found) const;
    /// Notes that the server is a member now. To be called before it writes, with DurableState::preStandaloneEnd as
    /// historyEnd() returned it. Removes what was set aside if nothing needs it any more. Returns the same as
    /// finishRestore().
    std::string joinEnsemble(const zab::DurableState& found) const;
    /// Puts the files that were set aside in the place of those in version-2, which go to version-2.alone. Requires: no
    /// server uses the directories. Returns the same as finishRestore().
    std::string restore() const;

private:
    struct Marker {
        zab::HistoryEnd before;
        Epoch first;  ///< lowest epoch in which the standalone server writes; 0: the server was no member before
    };
    std::string rollBackRestore() const;
    bool historyContinued(const Marker& marker) const;
    Result<std::optional<Marker>> read() const;
    std::string write(const Marker& marker) const;
    Epoch currentEpoch() const;

    std::vector<std::filesystem::path> m_directories;
};

}  // namespace qs::host
