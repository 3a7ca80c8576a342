// The version that a server reports. Client programs read the numbers at its start as the version of ZooKeeper.
#pragma once

namespace qs::node {

inline constexpr const char* VersionText = "3.8.6-quorumscope-" QS_VERSION ", built on 2026-11-24 00:00 UTC";

}  // namespace qs::node
