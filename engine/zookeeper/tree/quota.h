// Quotas: limits and usage of a subtree, kept in znodes of their own under /zookeeper/quota.
// Source: ZooKeeper 3.8.6 StatsTrack, DataTree.updateQuotaStat, ZooKeeperServer.checkQuota; zookeeper-protocol.md 9.14.
//
//   /zookeeper/quota/PATH/zookeeper_limits   count=N,bytes=M[=;byteHardLimit=B;countHardLimit=C]   -1: no limit
//   /zookeeper/quota/PATH/zookeeper_stats    count=N,bytes=M
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace qs::tree {

/// Numbers in a limits or a stats znode; -1: no limit, or the znode does not contain the number.
struct QuotaValues {
    std::int64_t count = -1;  ///< number of znodes, the root of the subtree included
    std::int64_t bytes = -1;  ///< total length of the data
    std::int64_t countHardLimit = -1;
    std::int64_t byteHardLimit = -1;
};
/// Greatest absolute value accepted. A greater or malformed number counts as absent, because any client may write these
/// znodes.
inline constexpr std::int64_t MaxQuotaNumber = std::int64_t{1} << 60;
QuotaValues parseQuota(std::string_view text);
std::string formatQuota(std::int64_t count, std::int64_t bytes);

inline constexpr std::string_view QuotaRoot = "/zookeeper/quota";
inline constexpr std::string_view LimitsName = "/zookeeper_limits";
inline constexpr std::string_view StatsName = "/zookeeper_stats";
std::string limitsPath(std::string_view path);
std::string statsPath(std::string_view path);
/// Returns the root of the subtree that a limits or stats znode describes. `name` is LimitsName or StatsName. Returns
/// nullopt if `path` is not such a znode.
std::optional<std::string> quotaRootOf(std::string_view path, std::string_view name);
/// Whether the path is that of a stats znode.
inline bool isQuotaStats(std::string_view path) {
    return path.starts_with(QuotaRoot) && path.ends_with(StatsName);
}

/// Limit for the levels of the path that a new quota is for. Every write below a quota looks for it on each level.
inline constexpr std::size_t MaxQuotaDepth = 64;
/// Whether the path is that of a limits znode for a path of more than MaxQuotaDepth levels.
bool exceedsMaxQuotaDepth(std::string_view path);

}  // namespace qs::tree
