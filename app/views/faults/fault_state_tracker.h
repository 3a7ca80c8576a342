// Tracks the current faults of an ensemble from the trace, and computes the commands that restore an earlier state for
// undo and redo. Each fault is represented by the command that injects it, for one node or one direction of a link.
#pragma once

#include <compare>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "engine/trace/command/command.h"
#include "engine/trace/record/tables.h"

namespace qs::app {

/// Something that can have a fault, such as a node's disk.
struct FaultTarget {
    enum class Kind : std::uint8_t {
        Cut,
        Delay,
        Clog,
        Hold,
        Disk,
        DiskCrash,
        Slowdown,
        Skew,
        Drift,
        Timers,
        Process,
        Client,
        ClientCut,
        ClientDelay
    };
    Kind kind = Kind::Process;
    NodeId node;           ///< The node, or the sender of a link. Null for Client and ClientDelay.
    NodeId receiver = {};  ///< The receiver of a link. Null if the target is a node or client.
    /// Distinguishes targets of the same kind: the command text for Hold, the fault name for Disk, and the client name
    /// for Client, ClientCut and ClientDelay.
    std::string qualifier = {};
    auto operator<=>(const FaultTarget&) const = default;
};

/// The earlier state of a target, which is either a fault or the absence of one.
struct FaultSnapshot {
    FaultTarget target;
    /// The command that restores this state. For a link stall, the Clog command stores the remaining duration.
    ///
    /// A node's process is restored by Restart (if it was running), Freeze, Kill or PowerOff. A client is restored by
    /// Thaw (if it was running) or Freeze.
    command::Command restoreCommand;
};

/// Renames the snapshot's client from `from` to `to`. Does nothing if the snapshot does not refer to that client.
void renameClient(FaultSnapshot& fault, const std::string& from, const std::string& to);

class FaultStateTracker {
public:
    /// Applies a record and returns the previous state of each target that it changed. Client crashes are omitted
    /// because they cannot be undone.
    std::vector<FaultSnapshot> apply(const trace::Record& record, const trace::Tables& tables);
    /// Moves the faults of a client to its new name.
    void renameClient(const std::string& from, const std::string& to);
    /// Returns the current state of the node's process.
    FaultSnapshot processSnapshot(NodeId node) const;
    /// Returns the commands that restore the given snapshots, in a valid execution order. Targets that are already in
    /// the requested state are skipped. Each target is then assumed to be restored until a record reports its actual
    /// state.
    std::vector<command::Command> planRestoreCommands(const std::vector<FaultSnapshot>& wanted);

private:
    using Commands = std::vector<command::Command>;

    /// A pair of commands for one target: one injects the fault, and the other clears it.
    struct Fault {
        command::Command injectCommand;
        command::Command clearCommand;
    };
    using Changes = std::vector<std::pair<FaultTarget, Fault>>;

    void onNode(const trace::Record& record, Changes& out) const;
    void onLink(const trace::Record& record, const trace::Tables& tables, Changes& out) const;
    static void onClient(const trace::ClientChanged& changed, const trace::Tables& tables, Changes& out);
    void onClientLink(const trace::ClientLinkChanged& changed, const trace::Tables& tables, Changes& out) const;
    void restoreDisk(NodeId node, const std::vector<FaultSnapshot>& wanted, Commands& out, Commands& crashes) const;
    /// Returns the target's current fault, or `none` if the trace has no record of the target.
    command::Command currentFault(const FaultTarget& target, const command::Command& none) const;

    /// The command that represents each target's current fault. For a link stall, the Clog command stores the end time
    /// instead of the duration.
    std::map<FaultTarget, command::Command> m_faults;
    /// States requested by planRestoreCommands() that no record has confirmed yet.
    std::map<FaultTarget, command::Command> m_assumed;
    /// The most recently issued command if it is a disk fault, which may schedule a crash on disk access. The Notice
    /// records that follow the command identify the affected nodes.
    std::optional<command::DiskFault> m_diskCrashCommand;
    std::uint64_t m_diskCrashSeq = 0;
    VirtualTime m_now;
};

}  // namespace qs::app
