// Ballot: the number of a Paxos proposal.
// Source: Lamport, "Paxos Made Simple" (2001), section 2.5: proposers choose their numbers from disjoint sets.
#pragma once

#include <compare>
#include <cstdint>
#include <string>

#include "engine/base/ids.h"

namespace qs {

/// A round of a proposer, in the bits above the lowest 8, and the proposer itself. A proposer never uses a round twice,
/// so no two proposals have the same ballot. 0: no ballot.
struct Ballot {
    std::uint64_t value = 0;
    /// Requires: NodeId::canBeTraced().
    static Ballot of(std::uint32_t round, NodeId proposer) {
        return Ballot{std::uint64_t{round} << 8U | proposer.byte()};
    }
    std::uint32_t round() const { return static_cast<std::uint32_t>(value >> 8U); }
    NodeId proposer() const { return NodeId::fromByte(static_cast<std::uint8_t>(value)); }
    auto operator<=>(const Ballot&) const = default;
    explicit operator bool() const { return value != 0; }
};

/// "3.1": the third round of node 1; "-" for no ballot.
inline std::string toString(Ballot b) {
    return b ? std::to_string(b.round()) + "." + toString(b.proposer()) : "-";
}

}  // namespace qs
