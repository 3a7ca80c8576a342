// Finds blocks of consecutive free TCP ports on 127.0.0.1.
#pragma once

#include <QtGlobal>
#include <set>

#include "app/common/clients.h"
#include "engine/base/text.h"

namespace qs::net {

/// The result of opening or probing the ports of all replicas.
struct PortBlockResult {
    quint16 firstPort = 0;     ///< port of replica 1, or 0 if the ports are not all available
    quint16 busyPort = 0;      ///< first requested port that was in use, or 0
    quint16 nextFreePort = 0;  ///< if busyPort is set, the start of the next free block, or 0 if there is none
};

/// Returns the first port of the lowest block of `count` free ports at or above `from`, or 0 if there is none. Ports in
/// `closing` count as free, because their current owner is about to close them.
quint16 findFreePortBlock(int from, int count, const std::set<quint16>& closing = {});
/// Checks whether the `count` ports starting at `first` are free, without keeping them open. Ports in `closing` are
/// about to be closed and count as free.
PortBlockResult probePortBlock(quint16 first, int count, const std::set<quint16>& closing = {});
/// Returns an error message if `count` ports starting at `first` would exceed MaxPort, or an empty text otherwise.
Text portRangeError(int first, int count);
/// Returns a message that names the busy port and the next free block. block.busyPort must not be 0.
Text portInUseText(const PortBlockResult& block, int count);

}  // namespace qs::net
