// The faults of an ensemble at one moment, for undo and redo: what each of them is now, and the commands that make it
// what it was. A fault is written as the command that sets it, for one node or one direction of a link. Learns from the
// trace.
#pragma once

#include <compare>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "engine/trace/command/command.h"
#include "engine/trace/record/tables.h"

namespace qs::app {

/// One thing that can be faulty, such as the disk of a node.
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
    NodeId from;     ///< the node, or the sender of a link; Client, ClientDelay: none
    NodeId to = {};  ///< the receiver of a link; none: the place concerns a node or a client
    /// Hold: the messages, as text of the command `hold`. Disk: the fault, as trace::toString() names it. Client,
    /// ClientCut, ClientDelay: the client's name
    std::string detail = {};
    auto operator<=>(const FaultTarget&) const = default;
};

/// The fault, or the absence of one, that a place had.
struct FaultSnapshot {
    FaultTarget target;
    /// The command that sets it. Clog: the time is what was left of the clog. Process: Restart if the process ran,
    /// Freeze, Kill or PowerOff. Client: Thaw if it ran, or Freeze.
    command::Command fault;
};

/// Changes the client that the fault refers to from `from` to `to`. Other faults are left unchanged.
void renameClient(FaultSnapshot& fault, const std::string& from, const std::string& to);

class FaultState {
public:
    /// Applies a record. Returns the places that it changed, with what they had before. The death of a client is left
    /// out, because nothing undoes it.
    std::vector<FaultSnapshot> apply(const trace::Record& record, const trace::Tables& tables);
    /// Moves the faults of a client to its new name.
    void renameClient(const std::string& from, const std::string& to);
    /// The process of the node as it is now.
    FaultSnapshot processOf(NodeId node) const;
    /// The commands that give these places back what they had, in the order in which they are possible. Leaves out
    /// places that have it already. Supposes that the commands are carried out, for each place until a record tells of
    /// it.
    std::vector<command::Command> restore(const std::vector<FaultSnapshot>& wanted);

private:
    using Commands = std::vector<command::Command>;

    /// A fault, and the absence of any fault at the same place, as commands.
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
    /// The fault at the place now; `none` if the trace has told nothing about it.
    command::Command at(const FaultTarget& target, const command::Command& none) const;

    std::map<FaultTarget, command::Command> m_faults;   ///< Clog: the time is that of the clog's end
    std::map<FaultTarget, command::Command> m_assumed;  ///< what restore() ordered, and no record has told yet
    /// A command that lets processes die at their disks; the Noted records that it causes name the nodes.
    std::optional<command::DiskFault> m_diskCrashCommand;
    std::uint64_t m_diskCrashSeq = 0;
    VirtualTime m_now;
};

}  // namespace qs::app
