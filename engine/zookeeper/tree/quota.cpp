#include "engine/zookeeper/tree/quota.h"

#include <algorithm>

#include "engine/base/format.h"
#include "engine/base/parse_integer.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::tree {

namespace {

std::string quotaNode(std::string_view path, std::string_view name) {
    return fmt::format("{}{}{}", QuotaRoot, path == "/" ? std::string_view() : path, name);
}

/// Parses a field such as "count=3" into the matching member of `out`.
void readField(std::string_view field, QuotaValues& out) {
    const auto equals = field.find('=');
    if (equals == std::string_view::npos) return;
    const std::string_view name = field.substr(0, equals);
    const auto value = parseInteger<std::int64_t>(field.substr(equals + 1));
    if (!value || *value > MaxQuotaMagnitude || *value < -MaxQuotaMagnitude) return;
    if (name == "count") out.znodeCount = *value;
    if (name == "bytes") out.totalDataBytes = *value;
    if (name == "countHardLimit") out.countHardLimit = *value;
    if (name == "byteHardLimit") out.byteHardLimit = *value;
}

}  // namespace

std::optional<std::string> quotaRootOf(std::string_view path, std::string_view name) {
    if (!path.starts_with(QuotaRoot) || !path.ends_with(name)) return std::nullopt;
    path.remove_prefix(QuotaRoot.size());
    path.remove_suffix(name.size());
    // Reject a path such as /zookeeper/quota2, which starts with the quota root but is not below it.
    if (!path.empty() && path.front() != '/') return std::nullopt;
    return path.empty() ? "/" : std::string(path);
}

bool exceedsMaxQuotaDepth(std::string_view path) {
    const auto root = quotaRootOf(path, QuotaLimitsSuffix);
    return root && pathDepth(*root) > MaxQuotaDepth;
}

QuotaValues parseQuota(std::string_view text) {
    // Limit the length, because any client can write a quota znode and every write to the quota's subtree parses it.
    constexpr std::size_t MaxLength = 1024;
    text = text.substr(0, MaxLength);
    QuotaValues out;
    for (std::size_t at = 0; at <= text.size();) {
        const auto end = std::min(text.find_first_of(",;", at), text.size());
        std::string_view field = text.substr(at, end - at);
        // ZooKeeper writes an extra "=" before the hard limits, as in "bytes=M=;byteHardLimit=B".
        if (field.ends_with('=')) field.remove_suffix(1);
        readField(field, out);
        at = end + 1;
    }
    return out;
}

std::string formatQuota(std::int64_t count, std::int64_t bytes) {
    return fmt::format("count={},bytes={}", count, bytes);
}

std::string quotaLimitsPath(std::string_view path) {
    return quotaNode(path, QuotaLimitsSuffix);
}

std::string quotaStatsPath(std::string_view path) {
    return quotaNode(path, QuotaStatsSuffix);
}

}  // namespace qs::tree
