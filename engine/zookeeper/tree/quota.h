// Quotas. The limits and usage of a subtree are stored in separate znodes under /zookeeper/quota.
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

/// The values in a limits or stats znode. -1 means unlimited or absent.
struct QuotaValues {
    std::int64_t znodeCount = -1;      ///< The number of znodes, including the subtree root.
    std::int64_t totalDataBytes = -1;  ///< The total size of the data in the subtree.
    std::int64_t countHardLimit = -1;
    std::int64_t byteHardLimit = -1;
};
/// The largest absolute value accepted in a quota znode. Any client can write these znodes, so larger or malformed
/// values are treated as absent.
inline constexpr std::int64_t MaxQuotaMagnitude = std::int64_t{1} << 60;
QuotaValues parseQuota(std::string_view text);
std::string formatQuota(std::int64_t count, std::int64_t bytes);

inline constexpr std::string_view QuotaRoot = "/zookeeper/quota";
inline constexpr std::string_view QuotaLimitsSuffix = "/zookeeper_limits";
inline constexpr std::string_view QuotaStatsSuffix = "/zookeeper_stats";
std::string quotaLimitsPath(std::string_view path);
std::string quotaStatsPath(std::string_view path);
/// Returns the root of the subtree that a limits or stats znode describes. `name` is QuotaLimitsSuffix or
/// QuotaStatsSuffix. Returns nullopt if `path` is not such a znode.
std::optional<std::string> quotaRootOf(std::string_view path, std::string_view name);
/// Whether `path` is a quota stats znode.
inline bool isQuotaStatsPath(std::string_view path) {
    return path.starts_with(QuotaRoot) && path.ends_with(QuotaStatsSuffix);
}

/// The maximum depth of the path of a new quota. The limit exists because every write searches each ancestor level for
/// a quota.
inline constexpr std::size_t MaxQuotaDepth = 64;
/// Whether `path` is the limits znode of a path deeper than MaxQuotaDepth.
bool exceedsMaxQuotaDepth(std::string_view path);

}  // namespace qs::tree
