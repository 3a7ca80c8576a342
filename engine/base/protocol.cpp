#include "engine/base/protocol.h"

namespace qs {

std::string_view toString(Protocol v) {
    switch (v) {
        case Protocol::Zab:
            return "zab";
        case Protocol::Paxos:
            return "paxos";
        case Protocol::Eventual:
            return "eventual";
    }
    return "?";
}

std::string_view toString(ProtocolVariant v) {
    switch (v) {
        case ProtocolVariant::None:
            return "none";
        case ProtocolVariant::EarlyAck:
            return "early-ack";
        case ProtocolVariant::Notes:
            return "notes";
        case ProtocolVariant::Forgetful:
            return "forgetful";
        case ProtocolVariant::Half:
            return "half";
    }
    return "?";
}

std::optional<ProtocolVariant> parseVariant(std::string_view text) {
    using enum ProtocolVariant;
    for (const ProtocolVariant v : {None, EarlyAck, Notes, Forgetful, Half})
        if (toString(v) == text) return v;
    return std::nullopt;
}

bool hasVariant(Protocol protocol, ProtocolVariant variant) {
    switch (variant) {
        case ProtocolVariant::None:
            return true;
        case ProtocolVariant::EarlyAck:
            return protocol == Protocol::Zab;
        case ProtocolVariant::Notes:
        case ProtocolVariant::Forgetful:
        case ProtocolVariant::Half:
            return protocol == Protocol::Paxos;
    }
    return false;
}

std::optional<Protocol> parseProtocol(std::string_view text) {
    for (const Protocol v : {Protocol::Zab, Protocol::Paxos, Protocol::Eventual})
        if (toString(v) == text) return v;
    return std::nullopt;
}

}  // namespace qs
