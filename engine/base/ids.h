// Identifiers, each with a type of its own and a total order: nodes, epochs, zxids, sessions, client connections.
// Source: ZooKeeper 3.8 (zxid layout ZxidUtils, sid in QuorumPeer); Zab, DSN'11, section III.
#pragma once

#include <array>
#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/check.h"

namespace qs {

/// Sid of a replica: 0 to 255, or None for no node; None sorts before all sids. An ensemble with a trace uses only the
/// sids 1 to MaxTraced, because trace records store a set of nodes as 64 bits, and None as 0.
struct NodeId {
    static constexpr std::uint16_t None = 256;
    static constexpr std::uint8_t Max = 255;
    static constexpr std::uint8_t MaxTraced = 63;
    std::uint16_t value = None;

    bool operator==(const NodeId&) const = default;
    std::strong_ordering operator<=>(const NodeId& other) const { return rank() <=> other.rank(); }
    explicit operator bool() const { return value != None; }

    bool canBeTraced() const { return value >= 1 && value <= MaxTraced; }
    /// The sid as one byte, with 0 for no node. Requires: no node, or canBeTraced().
    std::uint8_t byte() const { return *this ? static_cast<std::uint8_t>(value) : std::uint8_t{0}; }
    static NodeId fromByte(std::uint8_t byte) { return byte == 0 ? NodeId{} : NodeId{byte}; }

private:
    int rank() const { return *this ? value : -1; }
};

/// ZAB epoch, the high half of a zxid. 0 is the epoch before the first leader.
struct Epoch {
    std::uint32_t value = 0;
    auto operator<=>(const Epoch&) const = default;
};

/// 64-bit transaction id: epoch in the high 32 bits, counter in the low 32. Written "epoch:counter" in decimal.
struct Zxid {
    std::uint64_t value = 0;
    static constexpr Zxid of(Epoch e, std::uint32_t counter) {
        return Zxid{(static_cast<std::uint64_t>(e.value) << 32) | counter};
    }
    constexpr Epoch epoch() const { return Epoch{static_cast<std::uint32_t>(value >> 32)}; }
    constexpr std::uint32_t counter() const { return static_cast<std::uint32_t>(value); }
    auto operator<=>(const Zxid&) const = default;
};

/// ZooKeeper session id (all 64 bits in use); 0 means "no session".
struct SessionId {
    std::int64_t value = 0;
    auto operator<=>(const SessionId&) const = default;
    explicit operator bool() const { return value != 0; }
};

/// Client connection at one replica; 0: none. No other open connection of that replica has the same id.
struct ConnectionId {
    std::uint32_t value = 0;
    auto operator<=>(const ConnectionId&) const = default;
    explicit operator bool() const { return value != 0; }
};

/// Set of nodes; nodes() lists them in ascending sid.
class NodeSet {
public:
    NodeSet() = default;
    /// Set of nodes up to MaxTraced: bit n stands for node n.
    explicit NodeSet(std::uint64_t bits) : m_words{bits} {}
    /// Returns the set that contains only `n`.
    static NodeSet of(NodeId n) {
        NodeSet out;
        out.insert(n);
        return out;
    }
    void insert(NodeId n) { m_words[indexOf(n)] |= bitOf(n); }
    void erase(NodeId n) { m_words[indexOf(n)] &= ~bitOf(n); }
    bool contains(NodeId n) const { return (m_words[indexOf(n)] & bitOf(n)) != 0; }
    int size() const;
    bool empty() const { return *this == NodeSet(); }
    void clear() { m_words = {}; }
    /// Members up to MaxTraced as bits, bit n for node n; greater sids are left out.
    std::uint64_t bits() const { return m_words[0]; }
    NodeSet intersect(const NodeSet& other) const;
    NodeSet unite(const NodeSet& other) const;
    NodeSet without(const NodeSet& other) const;
    std::vector<NodeId> nodes() const;
    bool operator==(const NodeSet&) const = default;

private:
    static constexpr std::size_t WordCount = NodeId::Max / 64 + 1;
    static std::size_t indexOf(NodeId n) { return n.value / 64U; }
    static std::uint64_t bitOf(NodeId n) {
        QS_CHECK(n);
        return std::uint64_t{1} << (n.value % 64U);
    }
    std::array<std::uint64_t, WordCount> m_words{};
};

std::string toString(NodeId n);     ///< "3"; "-" for no node
std::string toString(Epoch e);      ///< "2"
std::string toString(Zxid z);       ///< "2:17"
std::string toString(SessionId s);  ///< "0x100001640c40000"
std::string toHex(Zxid z);          ///< "0x200000011", ZooKeeper's spelling
/// Parses what toString() returns; nullopt: the text is no id of a session.
std::optional<SessionId> parseSession(std::string_view text);
/// Parses "epoch:counter" or "0x..."; nullopt when the text is neither.
std::optional<Zxid> parseZxid(std::string_view text);

}  // namespace qs
