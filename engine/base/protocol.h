// The protocols by which replicas can agree.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace qs {

/// Trace files store these numbers. The number 1 is retired.
enum class Protocol : std::uint8_t {
    Zab = 0,
    Paxos = 2,
    Eventual = 3,  ///< the AP store: every server answers alone, and they agree later
};

std::string_view toString(Protocol v);  ///< "zab", "paxos", "eventual"
/// Inverse of toString(); nullopt for any other text.
std::optional<Protocol> parseProtocol(std::string_view text);

/// A deliberate fault of a protocol that shows what the protocol's rules are for. Only simulated replicas have one.
enum class ProtocolVariant : std::uint8_t {
    None,      ///< the protocol as it should be
    EarlyAck,  ///< ZAB: a follower acknowledges a proposal before its disk holds it
    /// Paxos: a promise does not tell what its acceptor has accepted, so every proposer proposes its own value.
    IgnoreAccepted,
    Forgetful,   ///< Paxos: acceptors keep their promises in memory only
    HalfQuorum,  ///< Paxos: half of the acceptors count as a quorum
};

std::string_view toString(ProtocolVariant v);  ///< "none", "early-ack" ...
/// Inverse of toString(); nullopt for any other text.
std::optional<ProtocolVariant> parseVariant(std::string_view text);
/// Whether replicas of the protocol can have the variant.
bool hasVariant(Protocol protocol, ProtocolVariant variant);

}  // namespace qs
