// Operating system calls that exist only on Linux. platform_linux.cpp implements them. A build without local clusters
// uses platform_portable.cpp instead, which needs only standard C++. The files in engine/base/io are split in the same
// way.
#pragma once

#include <cstdint>
#include <filesystem>

namespace qs::platform {

/// Whether this build includes quorumscope-replica and can run local clusters.
/// Set by the CMake option QS_LOCAL_CLUSTERS.
inline constexpr bool HasLocalClusters = QS_LOCAL_CLUSTERS;

/// Returns the path of the running program, or an empty path if it is unknown.
std::filesystem::path executablePath();

// The following functions exist only if HasLocalClusters is true.

/// Makes the kernel kill the calling process when its parent dies. Exits immediately if the parent is no longer
/// `parentPid`. Safe to call between fork() and exec().
void exitWithParent(std::int64_t parentPid);

/// Makes the calling process the new parent of its descendants whose own parent exits.
void adoptOrphans();

/// Returns true if the peer of a Unix domain socket is known to belong to the current user.
bool isPeerSameUser(int socket);

/// Returns the inode of the TCP socket that connects port `from` to port `to` of 127.0.0.1, or 0 if it is unknown.
std::uint64_t loopbackSocketInode(std::uint16_t from, std::uint16_t to);

}  // namespace qs::platform
