// The faults that are switched on and off, such as a cut link or a slow disk. Each is one row of faults.def. Commands,
// traces, checkers, the fuzzer and the GUI all read that table. One-time actions, such as `kill`, are commands instead.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "engine/base/command_enums.h"
#include "engine/base/membership.h"
#include "engine/base/message_kind.h"
#include "engine/base/text.h"
#include "engine/base/virtual_time.h"

namespace qs {

enum class FaultKind : std::uint8_t {
#ifndef Q_MOC_RUN  // moc cannot handle #include inside an enum.
#define FAULT(kind, ...) kind,
#include "engine/base/faults.def"
#undef FAULT
#endif
};
/// Returns FaultType::name, or "?" for an invalid value.
std::string_view toString(FaultKind kind);

/// What a fault applies to.
enum class FaultScope : std::uint8_t {
    Node,
    Link,  ///< One direction between two nodes.
    Client,
};

/// The words of a fault's commands: `KEYWORD TARGET [WORD] [ARGUMENT]`. A keyword may consist of two words.
struct FaultSyntax {
    std::string_view keyword = {};  ///< Empty if no command injects the fault.
    /// If this is empty, `keyword` clears the fault, with `clearArgument` or the neutral amount as its argument.
    std::string_view clearKeyword = {};
    std::string_view word = {};
    std::string_view clearArgument = {};
};

/// The argument of a fault. The type defines its text form, its editor and the meaning of Fault::amount.
struct FaultParameter {
    enum class Type : std::uint8_t {
        None,
        PerMille,  ///< An integer from `min` to `max`, which the GUI shows as a percentage.
        Duration,  ///< From `min` to `max` microseconds.
        Offset,    ///< A duration that may be negative.
        Latency,   ///< A duration with a Fault::distribution().
        Period,    ///< A duration after which the fault ends. Once it is injected, the amount is the time of its end.
        Messages,  ///< A message filter. A link can have the fault once for each filter.
        Nodes,     ///< The bits of a NodeSet.
    };
    Type type = Type::None;
    const char* label = "";         ///< The label of its editor.
    std::string_view example = {};  ///< The initial value of its editor.
    std::int64_t min = 0;
    std::int64_t max = MaxParsedDuration.us;
    std::int64_t neutral = 0;  ///< The amount that has no effect.
};

/// The backends that can inject a fault. Each includes the previous ones.
enum class FaultSupport : std::uint8_t { Simulator, OwnServers, ApacheServers };

/// How a fault affects liveness (verification.md Z-23). Each includes the previous ones.
enum class FaultImpact : std::uint8_t {
    None,
    Degrades,  ///< The node or link need not make progress.
    Mistimes,  ///< The node's timers may fire late.
    Silences,  ///< The node or link carries no messages.
};

/// How the fuzzer uses a fault. Times are in milliseconds.
struct FaultFuzzing {
    /// The percentage of the fuzzer's random faults that inject or clear this one. It is 0 if fuzz/fault_plan.cpp
    /// draws the fault by name. Changing it changes the outcome of all seeds.
    std::uint32_t percent = 0;
    std::int64_t min = 0;
    std::int64_t max = 0;
    /// If `rarity` is not 0, the upper bound is `rareMax` in one of `rarity` draws.
    std::int64_t rareMax = 0;
    std::uint32_t rarity = 0;
};

/// Selects a fault's icon, and the tool of the Faults panel that offers it.
enum class FaultCategory : std::uint8_t { Cut, Crash, Freeze, Slow, Disk, Clock };

/// The responses to a fault's commands. For a node, the first two have %1 for the affected nodes, and the other two
/// follow the name of a node. Phrase{} selects a generic response.
struct FaultResponses {
    Phrase injected{};
    Phrase cleared{};
    Phrase alreadyActive{};  ///< If this is not set, the fault can be injected again.
    Phrase notActive{};
};

/// The English texts of a fault, which the GUI translates in the context "Trace". %1 is the node, the sender or the
/// client, %2 is the receiver, and %3 is the argument. A view omits the fault if its text is empty.
struct FaultTexts {
    const char* choice = "";         ///< The entry in the Faults panel's list of types.
    const char* record = "";         ///< The line in a transcript. It follows the name of a node.
    const char* clearedRecord = "";  ///< The same for the end of the fault.
    const char* active = "";         ///< The entry in the list of active faults.
    const char* clearButton = "";    ///< The label of that entry's button, if it is not "Clear".
    const char* badge = "";          ///< The label on a node or link in the topology view.
    const char* band = "";           ///< The label of the fault's interval in a chart.
    const char* marker = "";         ///< The label on the timeline. %1 lists the nodes.
    const char* clearedMarker = "";  ///< The same for the end of the fault, if it is not "cleared".
};

/// A caption in English. %1 is the node, or the list of links.
struct FaultCaption {
    const char* title = "";
    const char* description = "";
    const char* explanation = "";
};

/// One row of faults.def.
struct FaultType {
    FaultKind kind{};
    std::string_view name = {};  ///< Identifies the fault in JSON.
    FaultScope scope = FaultScope::Node;
    /// The fault that this one is a part of. The timeline shows only that group, and clearing it clears all parts.
    std::optional<FaultKind> partOf = {};
    FaultSyntax syntax = {};
    FaultParameter parameter = {};
    FaultSupport support = FaultSupport::Simulator;
    FaultImpact impact = FaultImpact::None;
    FaultFuzzing fuzzing = {};
    FaultCategory category = FaultCategory::Slow;
    FaultResponses responses = {};
    FaultTexts texts = {};
    FaultCaption caption = {};
    FaultCaption clearedCaption = {};

    FaultKind group() const { return partOf.value_or(kind); }
};

/// Returns all rows, in the order of FaultKind.
std::span<const FaultType> allFaultTypes();
const FaultType& typeOf(FaultKind kind);

/// The network faults of one client.
struct ClientFault {
    /// The nodes that the client cannot reach. Data is buffered in order until the link is healed.
    NodeSet unreachableNodes;
    VirtualTime delay;  ///< The extra latency in each direction.

    bool isActive() const { return !unreachableNodes.empty() || delay.us != 0; }
    bool operator==(const ClientFault&) const = default;
};

/// The start or the end of a fault on one node, link or client.
struct Fault {
    FaultKind kind{};
    bool on = true;
    NodeId from = {};  ///< The node, or the sender of the link. None for a client.
    NodeId to = {};    ///< The receiver of the link.
    /// The argument. For the groups Clock and ClientLink, `amount` and `detail` are the amounts of their two parts.
    std::int64_t amount = 0;
    std::int64_t detail = 0;  ///< Encodes distribution() or the rest of a message filter.
    std::string text = {};    ///< The name of the client, or the path pattern of a message filter.

    static Fault ofClient(std::string name, const ClientFault& fault);

    const FaultType& type() const { return typeOf(kind); }
    VirtualTime asTime() const { return VirtualTime{amount}; }
    command::LatencyDistribution distribution() const { return static_cast<command::LatencyDistribution>(detail); }
    /// Returns the state that a ClientLink reports.
    ClientFault clientFault() const { return {NodeSet{static_cast<std::uint64_t>(amount)}, VirtualTime{detail}}; }
    /// Returns the time at which an injected fault ends by itself, or never().
    VirtualTime endTime() const;

    /// In a message filter, nullopt matches every message.
    void setMessageFilter(std::optional<MessageKind> messageKind, std::optional<Zxid> zxid);
    std::optional<MessageKind> messageKind() const;
    std::optional<Zxid> zxid() const;

    /// Returns true if the target fits the fault's scope, and `detail` is valid. Use this for untrusted input.
    bool isValid() const;
    bool operator==(const Fault&) const = default;
};

}  // namespace qs
