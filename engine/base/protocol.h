// The supported replication protocols.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace qs {

/// The enumerator values are stored in trace files and must not change. The value 1 is no longer used.
enum class Protocol : std::uint8_t {
    Zab = 0,
    Paxos = 2,
    /// The leaderless, eventually consistent (AP) store. Each server responds independently, and the servers converge
    /// later.
    Eventual = 3,
    MultiPaxos = 4,  ///< The znode tree on a log of Paxos instances.
};

inline constexpr Protocol AllProtocols[] = {Protocol::Zab, Protocol::Paxos, Protocol::MultiPaxos, Protocol::Eventual};

std::string_view toString(Protocol v);  ///< Returns "zab", "paxos", "eventual" or "multipaxos".
/// Parses a protocol name. Returns nullopt if the name is unknown.
std::optional<Protocol> parseProtocol(std::string_view text);

/// What a protocol offers. Code that only needs a capability asks for it here instead of listing protocols.
struct ProtocolTraits {
    /// Whether ZooKeeper clients can connect, and read and write znodes.
    bool hasZnodes = false;
    /// Whether a leader orders all writes in one log. Sessions, watches, recipes, the S- invariants and server
    /// processes require this.
    bool hasLeader = false;
    /// Whether that log consists of Paxos instances. It then has ballots and slots instead of epochs, and can have
    /// gaps.
    bool hasSlots = false;
};
ProtocolTraits traitsOf(Protocol protocol);

/// A deliberately broken version of a protocol that demonstrates why a rule is needed. Only the simulator supports
/// variants.
enum class ProtocolVariant : std::uint8_t {
    None,      ///< The correct protocol.
    EarlyAck,  ///< ZAB: a follower acknowledges a proposal before it is on disk.
    /// Paxos: promises omit the accepted value, so every proposer proposes its own value.
    IgnoreAccepted,
    VolatilePromises,  ///< Paxos: acceptors do not persist their promises.
    HalfQuorum,        ///< Paxos: half of the acceptors count as a quorum.
    /// Multi-Paxos: a slot holds the result that the leader has computed from the earlier slots, as in ZAB.
    ResultsInSlots,
};

std::string_view toString(ProtocolVariant v);  ///< Returns the variant's name, such as "none" or "early-ack".
/// Parses a protocol variant name. Returns nullopt if the name is unknown.
std::optional<ProtocolVariant> parseProtocolVariant(std::string_view text);
/// Whether `variant` applies to `protocol`.
bool supportsVariant(Protocol protocol, ProtocolVariant variant);

}  // namespace qs
