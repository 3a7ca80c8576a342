#include <algorithm>
#include <cstdint>
#include <cstring>

#include "engine/zookeeper/tree/tree.h"

namespace qs::tree {

namespace {

std::size_t lastSlash(std::string_view path) {
    const auto slash = path.rfind('/');
    return slash == std::string_view::npos ? 0 : slash;
}

/// Returns the offset of the first slash at or after `at`, or path.size() if there is none. `IsLong` selects a search
/// that is faster for long paths.
template <bool IsLong>
inline std::size_t slashFrom(std::string_view path, std::size_t at) {
    if constexpr (IsLong) return std::min(path.find('/', at), path.size());
    while (at < path.size() && path[at] != '/')
        ++at;
    return at;
}

/// Compares two paths that first differ at offset `at`.
template <bool IsLong>
inline int orderFrom(std::string_view a, std::string_view b, std::size_t at) {
    const std::size_t slashA = slashFrom<IsLong>(a, at);
    const std::size_t slashB = slashFrom<IsLong>(b, at);
    const bool deeperA = slashA < a.size();
    const bool deeperB = slashB < b.size();
    if (deeperA != deeperB) return deeperB ? -1 : 1;  // the shorter parent is a prefix of the longer one
    // If one parent path ends at the first difference, it is a prefix of the other parent path and sorts first.
    if (deeperA && slashA == at && slashFrom<IsLong>(a, at + 1) == a.size()) return -1;
    if (deeperB && slashB == at && slashFrom<IsLong>(b, at + 1) == b.size()) return 1;
    if (at == a.size() || at == b.size()) return at == a.size() ? -1 : 1;
    return static_cast<unsigned char>(a[at]) < static_cast<unsigned char>(b[at]) ? -1 : 1;
}

/// Compares two long paths. This function is not inlined, because the calls that it makes would force every short-path
/// comparison to save registers.
[[gnu::noinline]] int orderOfLong(std::string_view a, std::string_view b, std::size_t at) {
    return orderFrom<true>(a, b, at);
}

/// Decodes the UTF-8 code point at `i` and advances `i`. Returns U+FFFD, which is forbidden in paths, for malformed
/// UTF-8. Also returns U+FFFD for code points above U+FFFF, because ZooKeeper forbids the surrogate pairs that
/// represent them in Java.
std::uint32_t nextCodePoint(std::string_view s, std::size_t& i) {
    const auto byte = [&](std::size_t k) { return static_cast<unsigned char>(s[k]); };
    const std::uint32_t first = byte(i++);
    if (first < 0x80) return first;
    if (first < 0xc0 || first >= 0xf0) return 0xfffd;

    const int extra = first >= 0xe0 ? 2 : 1;
    if (i + static_cast<std::size_t>(extra) > s.size()) return 0xfffd;
    std::uint32_t value = first & (0x3fU >> extra);
    for (int k = 0; k < extra; ++k) {
        if ((byte(i) & 0xc0U) != 0x80) return 0xfffd;
        value = (value << 6) | (byte(i++) & 0x3fU);
    }
    const std::uint32_t smallest = extra == 1 ? 0x80U : 0x800U;
    return value < smallest ? 0xfffd : value;  // overlong encoding
}

bool forbidden(std::uint32_t c) {
    return c <= 0x1f || (c >= 0x7f && c <= 0x9f) || (c >= 0xd800 && c <= 0xf8ff) || (c >= 0xfff0 && c <= 0xffff);
}

}  // namespace

int PathLess::order(std::string_view a, std::string_view b) {
    // Compare the paths in place, because splitting each into parent and name would slow down the tree's hottest
    // function. Only the first differing byte and the slashes after it affect the order.
    const std::size_t common = std::min(a.size(), b.size());
    std::size_t at = 0;
    for (; at + 8 <= common; at += 8) {
        std::uint64_t inA = 0;
        std::uint64_t inB = 0;
        std::memcpy(&inA, a.data() + at, 8);
        std::memcpy(&inB, b.data() + at, 8);
        if (inA != inB) break;
    }
    while (at < common && a[at] == b[at])
        ++at;
    if (at == a.size() && at == b.size()) return 0;
    // The fast comparison is used if at most this many bytes remain after the first difference.
    constexpr std::size_t Short = 32;
    if (std::max(a.size(), b.size()) - at > Short) [[unlikely]]
        return orderOfLong(a, b, at);
    return orderFrom<false>(a, b, at);
}

std::size_t pathDepth(std::string_view path) {
    return path == "/" ? 0 : static_cast<std::size_t>(std::ranges::count(path, '/'));
}

std::string_view ancestorAtDepth(std::string_view path, std::size_t levels) {
    std::size_t end = 0;
    for (; levels > 0 && end != std::string_view::npos; --levels)
        end = path.find('/', end + 1);
    return end == 0 ? "/" : path.substr(0, end);
}

std::string_view parentPath(std::string_view path) {
    const auto slash = lastSlash(path);
    return slash == 0 ? std::string_view("/") : path.substr(0, slash);
}

std::string_view baseName(std::string_view path) {
    return path.substr(lastSlash(path) + 1);
}

const char* validatePathStructure(std::string_view path) {
    if (path.empty()) return "a path must not be empty";
    if (path.front() != '/') return "a path must start with /";
    if (path.size() == 1) return nullptr;
    if (path.back() == '/') return "a path must not end with /";
    for (std::size_t start = 1; start <= path.size();) {
        const auto end = std::min(path.find('/', start), path.size());
        const std::string_view part = path.substr(start, end - start);
        if (part.empty()) return "a path must not contain an empty component";
        if (part == "." || part == "..") return "a path must not contain . or .. as a component";
        start = end + 1;
    }
    return nullptr;
}

const char* validatePath(std::string_view path) {
    if (const char* problem = validatePathStructure(path)) return problem;
    for (std::size_t i = 0; i < path.size();) {
        if (forbidden(nextCodePoint(path, i))) return "the path contains a character that ZooKeeper does not allow";
    }
    return nullptr;
}

}  // namespace qs::tree
