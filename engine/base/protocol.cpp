#include "engine/base/protocol.h"

#include "engine/base/ballot.h"
#include "engine/base/enum_names.h"

namespace qs {

namespace {

std::string joinWithOr(const auto& values) {
    std::string out;
    for (const auto value : values)
        out.append(out.empty() ? "" : value == values.back() ? " or " : ", ").append(toString(value));
    return out;
}

struct VariantRow {
    std::string_view keyword;
    std::optional<Protocol> protocol;
    bool isBug = true;
};

VariantRow rowOf(ProtocolVariant variant) {
    static constexpr VariantRow Rows[] = {
        {"none", {}, false},
        {"early-ack", Protocol::Zab},
        {"ignore-accepted", Protocol::Paxos},
        {"forgetful", Protocol::Paxos},
        {"half", Protocol::Paxos},
        {"results", Protocol::MultiPaxos},
        {"counts-old-terms", Protocol::Raft},
        {"basic", Protocol::Raft, false},
        {"no-prevote", Protocol::Raft, false},
        {"no-checkquorum", Protocol::Raft, false},
        {"ZOOKEEPER-3911", Protocol::Zab},
        {"ZOOKEEPER-4646", Protocol::Zab},
        {"ZOOKEEPER-4643", Protocol::Zab},
        {"ZOOKEEPER-4394", Protocol::Zab},
        {"accept-without-promise", Protocol::Paxos},
    };
    const auto index = static_cast<std::size_t>(variant);
    return index < std::size(Rows) ? Rows[index] : VariantRow{"?", {}, false};
}

}  // namespace

const ProtocolTraits& traitsOf(Protocol protocol) {
    static constexpr ProtocolTraits Zab{.keyword = "zab",
                                        .name = "ZAB",
                                        .termName = "epoch",
                                        .positionName = "zxid",
                                        .hasZnodes = true,
                                        .hasLeader = true,
                                        .hasReconfiguration = true,
                                        .hasReadOnlyMode = true,
                                        .hasZooKeeperFormats = true};
    static constexpr ProtocolTraits Paxos{.keyword = "paxos", .name = "Paxos", .hasRoles = true};
    static constexpr ProtocolTraits Eventual{.keyword = "eventual", .name = "AP store", .hasZnodes = true};
    static constexpr ProtocolTraits MultiPaxos{.keyword = "multipaxos",
                                               .name = "Multi-Paxos",
                                               .termName = "ballot",
                                               .positionName = "slot",
                                               .hasBallots = true,
                                               .hasZnodes = true,
                                               .hasLeader = true,
                                               .hasRequestLog = true};
    static constexpr ProtocolTraits Raft{.keyword = "raft",
                                         .name = "Raft",
                                         .termName = "term",
                                         .positionName = "index",
                                         .hasZnodes = true,
                                         .hasLeader = true,
                                         .hasRequestLog = true,
                                         .hasPassiveFollowers = true,
                                         .leadsOnceElected = true};
    static constexpr ProtocolTraits Unknown{.keyword = "?", .name = "?"};
    switch (protocol) {
        case Protocol::Zab:
            return Zab;
        case Protocol::Paxos:
            return Paxos;
        case Protocol::Eventual:
            return Eventual;
        case Protocol::MultiPaxos:
            return MultiPaxos;
        case Protocol::Raft:
            return Raft;
    }
    return Unknown;
}

bool ProtocolSet::has(bool ProtocolTraits::*capability) const {
    for (const Protocol each : AllProtocols)
        if (contains(each) && traitsOf(each).*capability) return true;
    return false;
}

std::string formatTerm(Protocol protocol, std::uint32_t number, NodeId leader) {
    return traitsOf(protocol).hasBallots ? toString(Ballot::of(number, leader)) : std::to_string(number);
}

std::string formatPosition(Protocol protocol, Zxid position) {
    return traitsOf(protocol).hasRequestLog ? std::to_string(position.value) : toString(position);
}

std::string_view toString(Protocol v) {
    return traitsOf(v).keyword;
}

std::string_view toString(ProtocolVariant v) {
    return rowOf(v).keyword;
}

bool isBug(ProtocolVariant variant) {
    return rowOf(variant).isBug;
}

std::optional<ProtocolVariant> parseProtocolVariant(std::string_view text) {
    return parseEnum<ProtocolVariant>(text);
}

bool supportsVariant(Protocol protocol, ProtocolVariant variant) {
    return variant == ProtocolVariant::None || rowOf(variant).protocol == protocol;
}

std::optional<Protocol> parseProtocol(std::string_view text) {
    for (const Protocol v : AllProtocols)
        if (toString(v) == text) return v;
    return std::nullopt;
}

std::vector<Protocol> protocolsWith(bool ProtocolTraits::*capability) {
    std::vector<Protocol> out;
    for (const Protocol each : AllProtocols)
        if (!capability || traitsOf(each).*capability) out.push_back(each);
    return out;
}

std::string protocolKeywords(bool ProtocolTraits::*capability) {
    return joinWithOr(protocolsWith(capability));
}

std::vector<ProtocolVariant> variantsOf(Protocol protocol) {
    std::vector<ProtocolVariant> out;
    for (std::uint8_t each = 0; each < UINT8_MAX; ++each)
        if (supportsVariant(protocol, ProtocolVariant{each})) out.push_back(ProtocolVariant{each});
    return out;
}

std::string variantKeywords(Protocol protocol) {
    return joinWithOr(variantsOf(protocol));
}

}  // namespace qs
