// The few operations that break a promise about the order of reads and writes, so that one can follow why a verdict is
// not a stronger one.
#pragma once

#include "engine/simulation/compare/history.h"
#include "engine/simulation/compare/lineage.h"

namespace qs::compare {

/// Two to four operations of one register that are not linearizable, in the order in which they began. If the history
/// has old reads, the last operation is the first of them, behind the write that it missed. Else they are those of the
/// first contradiction that was complete. Empty: the history is linearizable.
History findLinearizabilityAnomaly(const History& history);
/// The operation with which a client first went back to an older version of a register, behind the one that had shown
/// it the newer version. Empty: no client did.
History findMonotonicityAnomaly(const History& history, const Lineage& lineage);

}  // namespace qs::compare
