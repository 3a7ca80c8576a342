// Random faults for a campaign, drawn one at a time. Each function may instead draw a command that ends faults. Any
// number of nodes may be down at once. All these faults are inside the fault model (verification.md 3), so no
// acknowledged write may be lost.
#pragma once

#include <string>

#include "engine/base/membership.h"
#include "engine/base/rng.h"

namespace qs::campaign {

/// Draws a crash, a freeze or a cut, as command text. The command may be impossible when it is executed.
std::string drawFault(const Membership& membership, Rng& rng);
/// Draws a disk fault: a crash or loss of power between two file operations, a full, failing or slow disk, no free file
/// descriptors, or short writes. out_of_model_faults.h draws damage.
std::string drawDiskFault(const Membership& membership, Rng& rng);
/// Draws a fault of messages: a hold, a delivery of held messages, a delay, a clog, a broken connection, or a lost
/// vote.
std::string drawMessageFault(const Membership& membership, Rng& rng);
/// Draws a fault of a computer: loss of power, slowness or a wrong clock.
std::string drawMachineFault(const Membership& membership, Rng& rng);
/// Draws a command that kills the leader or ends faults, so that another leader can follow.
std::string drawLeaderChange(Rng& rng);

}  // namespace qs::campaign
