// What the given logs of ZAB or Raft show about the past. One leader has created all entries of an epoch or a term, so
// they follow the same entry in every log. By induction, that is Log Matching, and a log follows from its last entry.
#pragma once

#include "engine/simulation/simulator/given_fields.h"

namespace qs::simulator {

struct GivenHistory {
    /// For each epoch or term in the logs, the entry that its first one follows, or the zero zxid.
    std::map<Epoch, Zxid> predecessors;

    /// Returns the last epoch or term in the logs, or 0.
    Epoch lastEpoch() const { return predecessors.empty() ? Epoch{} : predecessors.rbegin()->first; }
    /// Returns the last entry before `epoch` in the log that ends with `last`, or the zero zxid.
    Zxid lastBefore(Epoch epoch, Zxid last) const;
    /// Returns the last entry that the logs with these ends share, or the zero zxid.
    Zxid lastCommon(Zxid a, Zxid b) const;
    /// Returns the ZAB log that ends with `last`.
    std::vector<Zxid> logUpTo(Zxid last, std::uint32_t counterAtEpochStart) const;
};

/// Returns the histories that fit the logs, or a violation of Log Matching. There are several if an epoch is known only
/// from a last zxid, and those that keep more transactions come first. An epoch could also follow a transaction with
/// which no voter's log ends. That only rules out more, so such histories are left out.
std::variant<std::vector<GivenHistory>, GivenProblem> historiesOf(const GivenFields& fields,
                                                                  const SimulatorConfig& config);

}  // namespace qs::simulator
