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
    if (name == "count") out.count = *value;
    if (name == "bytes") out.bytes = *value;
    if (name == "countHardLimit") out.countHardLimit = *value;
    if (name == "byteHardLimit") out.byteHardLimit = *value;
}

}  // namespace

std::optional<std::string> quotaRootOf(std::string_view path, std::string_view name) {
    if (!path.starts_with(QuotaRoot) || !path.ends_with(name)) return std::nullopt;
    path.remove_prefix(QuotaRoot.size());
    path.remove_suffix(name.size());
    // A sibling of /zookeeper/quota, not a descendant.
    if (!path.empty() && path.front() != '/') return std::nullopt;
    return path.empty() ? "/" : std::string(path);
}

bool exceedsMaxQuotaDepth(std::string_view path) {
    const auto root = quotaRootOf(path, QuotaLimitsSuffix);
    return root && pathDepth(*root) > MaxQuotaDepth;
}

QuotaValues parseQuota(std::string_view text) {
    // Any client can write these znodes, and every write under the quota parses them.
    constexpr std::size_t MaxLength = 1024;
    text = text.substr(0, MaxLength);
    QuotaValues out;
    for (std::size_t at = 0; at <= text.size();) {
        const auto end = std::min(text.find_first_of(",;", at), text.size());
        std::string_view field = text.substr(at, end - at);
        if (field.ends_with('=')) field.remove_suffix(1);  // "bytes=M=;byteHardLimit=..."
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
