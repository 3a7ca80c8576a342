#include "app/model/clients/common_parent.h"

#include <algorithm>
#include <iterator>

namespace qs::model {

std::string commonParentOf(std::set<std::string_view> paths) {
    constexpr std::size_t MinParentLength = 8;
    std::erase_if(paths,
                  [](std::string_view each) { return !each.starts_with('/') || each.starts_with("/zookeeper/"); });
    if (paths.size() < 2) return {};

    // In sorted order, the median is among any majority.
    const std::string_view median = *std::next(paths.begin(), std::ssize(paths) / 2);
    for (std::size_t end = median.rfind('/'); end >= MinParentLength; end = median.rfind('/', end - 1)) {
        const std::string_view parent = median.substr(0, end);
        const auto below =
            std::ranges::count_if(paths, [&](std::string_view each) { return withoutParent(each, parent) != each; });
        const auto ancestors = std::ranges::count_if(paths, [&](std::string_view each) {
            return each == "/" || each == parent || withoutParent(parent, each) != parent;
        });
        if (below >= 2 && 10 * below >= 9 * (std::ssize(paths) - ancestors)) return std::string(parent);
    }
    return {};
}

std::string_view withoutParent(std::string_view path, std::string_view parent) {
    const bool isBelow =
        !parent.empty() && path.size() > parent.size() + 1 && path.starts_with(parent) && path[parent.size()] == '/';
    return isBelow ? path.substr(parent.size() + 1) : path;
}

}  // namespace qs::model
