// The supported replication protocols.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace qs {

/// Trace files store these numbers. The number 1 is retired.
enum class Protocol : std::uint8_t {
    Zab = 0,
    Paxos = 2,
    Eventual = 3,  ///< The AP store. Each server responds independently, and the servers converge later.
};

std::string_view toString(Protocol v);  ///< "zab", "paxos", "eventual"
/// Inverse of toString(); nullopt for any other text.
std::optional<Protocol> parseProtocol(std::string_view text);

/// A deliberately broken version of a protocol that demonstrates why a rule is needed. Only the simulator supports
/// variants.
enum class ProtocolVariant : std::uint8_t {
    None,      ///< The correct protocol.
    EarlyAck,  ///< ZAB: a follower acknowledges a proposal before it is on disk.
    /// Paxos: promises omit the accepted value, so every proposer proposes its own value.
    IgnoreAccepted,
    VolatilePromises,  ///< Paxos: acceptors do not persist their promises.
    HalfQuorum,        ///< Paxos: half of the acceptors count as a quorum.
};

std::string_view toString(ProtocolVariant v);  ///< "none", "early-ack" ...
/// Inverse of toString(); nullopt for any other text.
std::optional<ProtocolVariant> parseProtocolVariant(std::string_view text);
/// Whether `variant` applies to `protocol`.
bool supportsVariant(Protocol protocol, ProtocolVariant variant);

}  // namespace qs
