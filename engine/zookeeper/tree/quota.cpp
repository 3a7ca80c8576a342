#include "engine/zookeeper/tree/quota.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "engine/zookeeper/tree/tree.h"

namespace qs::tree {

namespace {

std::string quotaNode(std::string_view path, std::string_view name) {
    return std::string(QuotaRoot) + (path == "/" ? std::string() : std::string(path)) + std::string(name);
}

/// Parses a field such as "count=3" into the member of `out` that has the field's name.
void readField(std::string_view field, QuotaNumbers& out) {
    const auto equals = field.find('=');
    if (equals == std::string_view::npos) return;
    const std::string_view name = field.substr(0, equals);
    const std::string_view digits = field.substr(equals + 1);
    std::int64_t value = 0;
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), value);
    if (error != std::errc{} || end != digits.data() + digits.size()) return;
    if (value > MaxQuotaNumber || value < -MaxQuotaNumber) return;
    if (name == "count") out.count = value;
    if (name == "bytes") out.bytes = value;
    if (name == "countHardLimit") out.countHardLimit = value;
    if (name == "byteHardLimit") out.byteHardLimit = value;
}

/// The path whose quota the znode at `path` tells about, if it has this name below /zookeeper/quota.
std::optional<std::string> quotaRootOf(std::string_view path, std::string_view name) {
    if (!path.starts_with(QuotaRoot) || !path.ends_with(name)) return std::nullopt;
    path.remove_prefix(QuotaRoot.size());
    path.remove_suffix(name.size());
    if (!path.empty() && path.front() != '/') return std::nullopt;  // beside /zookeeper/quota, not below it
    return path.empty() ? "/" : std::string(path);
}

}  // namespace

bool isTooDeepQuota(std::string_view path) {
    const auto root = quotaRootOf(path, LimitsName);
    return root && levelsOf(*root) > DeepestQuota;
}

QuotaNumbers parseQuota(std::string_view text) {
    constexpr std::size_t Longest = 1024;  // any client may write these znodes, and each write below them reads them
    text = text.substr(0, Longest);
    QuotaNumbers out;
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
    return "count=" + std::to_string(count) + ",bytes=" + std::to_string(bytes);
}

std::string limitsPath(std::string_view path) {
    return quotaNode(path, LimitsName);
}

std::string statsPath(std::string_view path) {
    return quotaNode(path, StatsName);
}

// --- Quotas of a tree ----------------------------------------------------------------------------------------------

std::string Tree::quotaAbove(std::string_view path) const {
    if (m_quotas.empty()) return {};
    for (path = pathUpTo(path, m_quotaLevels);; path = parentPath(path)) {
        if (m_quotas.find(path)) return std::string(path);
        if (path == "/") return {};
    }
}

QuotaNumbers Tree::quotaLimits(std::string_view path) const {
    const Znode* node = find(limitsPath(path));
    return node && node->data ? parseQuota(*node->data) : QuotaNumbers{};
}

QuotaNumbers Tree::quotaUsage(std::string_view path) const {
    const Znode* node = find(statsPath(path));
    return node && node->data ? parseQuota(*node->data) : QuotaNumbers{};
}

/// Adds to the usage of the nearest quota from `path` upwards. This is no transaction: version and mzxid of the stats
/// znode do not change.
void Tree::countForQuota(std::string_view path, std::int64_t znodes, std::int64_t bytes) {
    if (path.starts_with("/zookeeper/")) return;
    const std::string root = quotaAbove(path);
    if (root.empty()) return;
    const QuotaNumbers now = quotaUsage(root);
    change(statsPath(root), [&](Znode& n) { n.data = Data(formatQuota(now.count + znodes, now.bytes + bytes)); });
}

/// Notes which path has a quota after a limits znode was created or deleted: the path has one while that znode exists.
void Tree::learnQuota(std::string_view path) {
    const auto root = quotaRootOf(path, LimitsName);
    if (root && find(path)) {
        m_quotas.insertOrAssign(*root, true);
        m_quotaLevels = std::max(m_quotaLevels, levelsOf(*root));
    } else if (root) {
        m_quotas.erase(*root);
    }
}

/// Gives the new stats znodes of a transaction the usage as counted in the tree. Returns whether all have it.
bool Tree::countUsages(Progress& progress) {
    constexpr std::size_t InChange = 2048;  // bytes of paths that take as long as a change
    constexpr std::size_t Each = 64;        // bytes that each znode counts besides its path
    std::size_t bytesLeft = std::min(progress.changesLeft, SIZE_MAX / InChange) * InChange;
    auto& [stats, next, znodes, bytes] = progress.usage;
    for (; !stats.empty(); stats.erase(stats.begin())) {
        const auto root = quotaRootOf(*stats.begin(), StatsName);
        const auto* top = root && !m_isTrial && find(*stats.begin()) ? find(*root) : nullptr;
        if (!top) continue;
        next =
            forEachBelow(*root, next, [&bytesLeft, &usage = progress.usage](std::string_view path, const auto& node) {
                if (bytesLeft == 0) return false;
                bytesLeft -= std::min(bytesLeft, Each + path.size());
                ++usage.znodes;
                usage.bytes += node.data.length();
                return true;
            });
        if (!next.empty()) return false;
        const Data usage(formatQuota(1 + std::exchange(znodes, 0), top->data.length() + std::exchange(bytes, 0)));
        change(*stats.begin(), [&usage](auto& n) { n.data = usage; });
    }
    return true;
}

Tree Tree::forTrial() const {
    Tree out = *this;
    out.m_isTrial = true;
    return out;
}

}  // namespace qs::tree
