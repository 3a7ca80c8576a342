// Generates random faults for a fuzz run, one at a time. Each function may instead return a command that clears faults.
// Any number of nodes may be down at once. All of these faults are within the fault model (verification.md 3), so no
// acknowledged write may be lost.
#pragma once

#include <optional>
#include <string>

#include "engine/base/fault.h"
#include "engine/base/membership.h"
#include "engine/base/rng.h"

namespace qs::fuzz {

/// Sometimes returns a command for one of the faults whose row has a FaultFuzzing::percent. It draws no random number
/// for any other row.
std::optional<std::string> drawTableFault(const Membership& membership, Rng& rng,
                                          std::span<const FaultType> types = allFaultTypes());
/// Returns the commands that clear the faults of drawTableFault(), followed by `commands`.
std::vector<std::string> withTableRecoveries(std::vector<std::string> commands);
/// Returns a random crash, freeze or link cut as command text. The simulator may reject the command.
std::string drawFault(const Membership& membership, Rng& rng);
/// Returns a random disk fault: a crash or power loss between two file operations, a full, failing or slow disk, file
/// descriptor exhaustion, or short writes. See DiskCorruptionInjector for data corruption.
std::string drawDiskFault(const Membership& membership, Rng& rng);
/// Returns a random network fault: a held or manually delivered message, a delay, a stalled link, a connection reset,
/// or a dropped vote.
std::string drawMessageFault(const Membership& membership, Rng& rng);
/// Like drawMessageFault() for messages of these `kinds`, which are also lost and duplicated. Some faults block the
/// `proposal` of a single entry soon after `lastExecuted`.
std::string drawRequestLogMessageFault(const Membership& membership, std::span<const char* const> kinds,
                                       const char* proposal, Zxid lastExecuted, Rng& rng);
/// Returns a random machine fault: power loss, slow processing, or clock skew or drift.
std::string drawMachineFault(const Membership& membership, Rng& rng);
/// Returns an `inject` command for a request that a ClientProgram sends often, or for no request.
std::string drawRequestFault(const std::string& client, Rng& rng);
/// Returns a command that kills the leader or clears faults, to encourage a leader change.
std::string drawLeaderChange(Rng& rng);

}  // namespace qs::fuzz
