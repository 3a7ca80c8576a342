#include "engine/base/enum_names.h"
#include "engine/base/format.h"
#include "engine/base/phrases.h"
#include "engine/trace/record/record.h"

namespace qs::trace {

std::string_view toString(Channel v) {
    return enumName(v, {"quorum", "election", "datagram"});
}

std::string_view toString(ExitKind v) {
    return enumName(v, {"crash", "power failure", "shutdown"});
}

std::string_view toString(Role v) {
    return enumName(v, {"DOWN", "LOOKING", "FOLLOWING", "LEADING", "OBSERVING"});
}

std::string formatNodeStatus(Protocol protocol, NodeId node, const NodeProgress& progress, bool serving, bool frozen) {
    std::string out = toString(node) + ' ';
    for (const char c : toString(progress.role))
        out += static_cast<char>(c | 0x20);
    if (progress.role == Role::Down) return out;
    const ProtocolTraits& traits = traitsOf(protocol);
    if (traits.hasLeader)
        out += fmt::format(" {} {} {} {}", traits.termName, formatTerm(protocol, progress.term, progress.leader),
                           traits.positionName, formatPosition(protocol, progress.position));
    return out + (serving ? " serving" : "") + (frozen ? " frozen" : "");
}

std::string_view toString(EntryKind v) {
    return enumName(v, {"gap", "leadership", "request", "expiry", "cleanup"});
}

std::string_view toString(PersistedKind v) {
    return enumName(v, {"txn", "truncation", "snapshot", "acceptedEpoch", "currentEpoch"});
}

std::string_view toString(SyncMode v) {
    return enumName(v, {"DIFF", "TRUNC", "SNAP"});
}

std::string_view toString(CommandSource v) {
    return enumName(v, {"user", "scenario", "external client", "campaign"});
}

std::string_view toString(DropReason v) {
    return enumName(v, {"connection broken", "receiver down", "superseded", "dropped by a command", "unrecorded"});
}

std::string_view toString(RejectReason v) {
    const Phrase phrase = phraseOf(v);
    return phrase == Phrase::None ? "?" : englishTemplate(phrase);
}

Phrase phraseOf(RejectReason v) {
    switch (v) {
        case RejectReason::Stale:
            return Phrase::RefusedStale;
        case RejectReason::OutOfOrder:
            return Phrase::RefusedOutOfOrder;
        case RejectReason::Inconsistent:
            return Phrase::RefusedImpossible;
        case RejectReason::LowEpoch:
            return Phrase::RefusedLowEpoch;
        case RejectReason::NonVoter:
            return Phrase::RefusedNonVoter;
        case RejectReason::NotLooking:
            return Phrase::RefusedNotLooking;
    }
    return Phrase::None;
}

std::string_view toString(AbandonReason v) {
    return enumName(v, {"the outcome is unknown", "the node is not responding", "the node has no quorum",
                        "the node has no leader yet"});
}

std::string_view toString(ClientProcessState v) {
    return enumName(v, {"running", "frozen", "dead"});
}

bool isHeartbeat(MessageKind kind) {
    return typeOf(kind).purpose == MessagePurpose::Heartbeat;
}

bool establishesLeader(const Record& record) {
    if (as<EpochEstablished>(record)) return true;

    // The protocols of the request log have no event of their own for this.
    const auto* changed = as<RoleChanged>(record);
    if (!changed || changed->role != Role::Leading) return false;
    return typeOf(changed->phase).purpose == PhasePurpose::Replication && traitsOf(changed->phase).hasRequestLog;
}

std::string opcodeName(std::int32_t opcode) {
    // clang-format off
    static constexpr std::pair<std::int32_t, std::string_view> Names[] = {
        {-11, "closeSession"}, {-10, "createSession"}, {0, "notification"}, {1, "create"},
        {2, "delete"}, {3, "exists"}, {4, "getData"}, {5, "setData"},
        {6, "getACL"}, {7, "setACL"}, {8, "getChildren"}, {9, "sync"},
        {11, "ping"}, {12, "getChildren2"}, {13, "check"}, {14, "multi"},
        {15, "create2"}, {16, "reconfig"}, {17, "checkWatches"}, {18, "removeWatches"},
        {19, "createContainer"}, {20, "deleteContainer"}, {21, "createTTL"}, {22, "multiRead"},
        {100, "auth"}, {101, "setWatches"}, {102, "sasl"}, {103, "getEphemerals"},
        {104, "getAllChildrenNumber"}, {105, "setWatches2"}, {106, "addWatch"}, {107, "whoAmI"},
    };
    // clang-format on
    for (const auto& [code, name] : Names)
        if (code == opcode) return std::string(name);
    return fmt::format("opcode {}", opcode);
}

}  // namespace qs::trace
