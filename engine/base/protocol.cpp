#include "engine/base/protocol.h"

#include "engine/base/enum_names.h"

namespace qs {

std::string_view toString(Protocol v) {
    switch (v) {
        case Protocol::Zab:
            return "zab";
        case Protocol::Paxos:
            return "paxos";
        case Protocol::Eventual:
            return "eventual";
        case Protocol::MultiPaxos:
            return "multipaxos";
    }
    return "?";
}

ProtocolTraits traitsOf(Protocol protocol) {
    switch (protocol) {
        case Protocol::Zab:
            return {.hasZnodes = true, .hasLeader = true};
        case Protocol::Paxos:
            return {};
        case Protocol::Eventual:
            return {.hasZnodes = true};
        case Protocol::MultiPaxos:
            return {.hasZnodes = true, .hasLeader = true, .hasSlots = true};
    }
    return {};
}

std::string_view toString(ProtocolVariant v) {
    static constexpr std::string_view Names[] = {"none",      "early-ack", "ignore-accepted",
                                                 "forgetful", "half",      "results"};
    return enumName(v, Names);
}

std::optional<ProtocolVariant> parseProtocolVariant(std::string_view text) {
    return parseEnum<ProtocolVariant>(text);
}

bool supportsVariant(Protocol protocol, ProtocolVariant variant) {
    switch (variant) {
        case ProtocolVariant::None:
            return true;
        case ProtocolVariant::EarlyAck:
            return protocol == Protocol::Zab;
        case ProtocolVariant::IgnoreAccepted:
        case ProtocolVariant::VolatilePromises:
        case ProtocolVariant::HalfQuorum:
            return protocol == Protocol::Paxos;
        case ProtocolVariant::ResultsInSlots:
            return protocol == Protocol::MultiPaxos;
    }
    return false;
}

std::optional<Protocol> parseProtocol(std::string_view text) {
    for (const Protocol v : AllProtocols)
        if (toString(v) == text) return v;
    return std::nullopt;
}

}  // namespace qs
