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
    NodeId from;     ///< The node, or the sender of a link. Null for Client and ClientDelay.
    NodeId to = {};  ///< The receiver of a link. Null if the target is a node or client.
    /// For Hold, the text of the `hold` command. For Disk, the fault's name from trace::toString(). For Client,
    /// ClientCut and ClientDelay, the client's name.
    std::string detail = {};
    auto operator<=>(const FaultTarget&) const = default;
};

/// The earlier state of a target, which is either a fault or the absence of one.
struct FaultSnapshot {
    FaultTarget target;
    /// The command that restores this state. For Clog, its time is the remaining duration. For Process, it is Restart
    /// (running), Freeze, Kill or PowerOff. For Client, it is Thaw (running) or Freeze.
    command::Command fault;
};

/// Changes the client that the fault refers to from `from` to `to`. Other faults are left unchanged.
void renameClient(FaultSnapshot& fault, const std::string& from, const std::string& to);

class FaultState {
public:
    /// Applies a record and returns the previous state of each target that it changed. Client crashes are omitted
    /// because they cannot be undone.
    std::vector<FaultSnapshot> apply(const trace::Record& record, const trace::Tables& tables);
    /// Moves the faults of a client to its new name.
    void renameClient(const std::string& from, const std::string& to);
    /// Returns the current state of the node's process.
    FaultSnapshot processOf(NodeId node) const;
    /// Returns the commands that restore the given snapshots, in a valid execution order. Targets that are already in
    /// the wanted state are skipped. Each target is then assumed to be restored until a record reports its actual
    /// state.
    std::vector<command::Command> restore(const std::vector<FaultSnapshot>& wanted);

private:
    using Commands = std::vector<command::Command>;

    /// The command that injects a fault, and the command that clears the same target.
    struct Fault {
        command::Command fault;
        command::Command none;
    };
    using Changes = std::vector<std::pair<FaultTarget, Fault>>;

    void onNode(const trace::Record& record, Changes& out) const;
    void onLink(const trace::Record& record, const trace::Tables& tables, Changes& out) const;
    static void onClient(const trace::ClientChanged& changed, const trace::Tables& tables, Changes& out);
    void onClientLink(const trace::ClientLinkChanged& changed, const trace::Tables& tables, Changes& out) const;
    void restoreDisk(NodeId node, const std::vector<FaultSnapshot>& wanted, Commands& out, Commands& crashes) const;
    /// Returns the target's current fault, or `none` if the trace has no record of the target.
    command::Command at(const FaultTarget& target, const command::Command& none) const;

    std::map<FaultTarget, command::Command> m_faults;  ///< For Clog, the time is when the clog ends.
    /// States requested by restore() that no record has confirmed yet.
    std::map<FaultTarget, command::Command> m_assumed;
    /// A command that arms a crash on disk access. The Noted records that it causes identify the nodes.
    std::optional<command::DiskFault> m_diskCrashCommand;
    std::uint64_t m_diskCrashSeq = 0;
    VirtualTime m_now;
};

}  // namespace qs::app
