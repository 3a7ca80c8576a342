// Search for blocks of neighbouring TCP ports of 127.0.0.1 that are free.
#pragma once

#include <QtGlobal>
#include <set>

#include "engine/base/text.h"

namespace qs::app {

constexpr int MaxPort = 65535;

/// The result of an attempt to open the ports of all replicas, or of a look whether they are free.
struct PortBlock {
    quint16 first = 0;     ///< port of replica 1; 0: the ports are not open, or not all free
    quint16 busyPort = 0;  ///< first port of the requested block that was in use; 0: none was
    quint16 nextFree = 0;  ///< first port of the next free block, if busyPort is set; 0: there is none
};

/// The first port of the lowest block of `count` free ports that begins at `from` or above; 0: there is none.
/// `closing`: ports that count as free, because the run that holds them ends first.
quint16 findFreeBlock(int from, int count, const std::set<quint16>& closing = {});
/// Looks whether the ports first .. first + count - 1 are free, and opens none. `closing`: as for findFreeBlock().
PortBlock probeBlock(quint16 first, int count, const std::set<quint16>& closing = {});
/// The problem with a block of `count` ports that begins at `first`: it ends above MaxPort. Empty: there is none.
Text portRangeError(int first, int count);
/// A line for the user: "port 2182 is in use; the next free block is ...". Requires: block.busyPort is not 0.
Text portInUseText(const PortBlock& block, int count);

}  // namespace qs::app
