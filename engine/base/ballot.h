// Ballot: a Paxos proposal number.
// Source: Lamport, "Paxos Made Simple" (2001), section 2.5: proposers choose their numbers from disjoint sets.
#pragma once

#include <compare>
#include <cstdint>
#include <string>

#include "engine/base/ids.h"

namespace qs {

/// The low 8 bits hold the proposer's ID and the higher bits hold the round. A proposer never reuses a round, so
/// ballots are unique. The value 0 means no ballot.
struct Ballot {
    std::uint64_t value = 0;
    /// A Raft term is a ballot without a proposer. Requires: the proposer's ID is not 0.
    static Ballot of(std::uint32_t round, NodeId proposer) {
        return Ballot{std::uint64_t{round} << 8U | proposer.toByte()};
    }
    std::uint32_t round() const { return static_cast<std::uint32_t>(value >> 8U); }
    NodeId proposer() const { return NodeId::fromByte(static_cast<std::uint8_t>(value)); }
    auto operator<=>(const Ballot&) const = default;
    explicit operator bool() const { return value != 0; }
};

/// Returns "3.1" for round 3 of node 1, "3" for term 3, or "-" for no ballot.
inline std::string toString(Ballot b) {
    return b ? std::to_string(b.round()) + (b.proposer() ? "." + toString(b.proposer()) : "") : "-";
}

}  // namespace qs
