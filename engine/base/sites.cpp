#include "engine/base/sites.h"

#include <algorithm>

#include "engine/base/phrases.h"

namespace qs {

std::optional<std::size_t> Sites::find(std::string_view name) const {
    const auto found = std::ranges::find(list, name, &Site::name);
    if (found == list.end()) return std::nullopt;
    return static_cast<std::size_t>(found - list.begin());
}

std::size_t Sites::siteOf(NodeId node) const {
    for (std::size_t site = 1; site < list.size(); ++site)
        if (list[site].nodes.contains(node)) return site;
    return 0;
}

VirtualTime Sites::roundTrip(std::size_t first, std::size_t second) const {
    return first == second ? VirtualTime() : roundTrips.at(pairOf(first, second));
}

VirtualTime Sites::oneWayTime(NodeId from, NodeId to) const {
    return VirtualTime{roundTrip(siteOf(from), siteOf(to)).us / 2};
}

Sites Sites::forMembers(NodeSet members) const {
    if (empty()) return *this;

    Sites out = *this;
    for (Site& site : out.list)
        site.nodes.clear();
    for (const NodeId node : members.nodes())
        out.list[siteOf(node)].nodes.insert(node);
    return out;
}

Sites Sites::withNodeIn(NodeId node, std::size_t site) const {
    Sites out = *this;
    for (Site& each : out.list)
        each.nodes.erase(node);
    out.list.at(site).nodes.insert(node);
    return out;
}

bool Sites::toleratesSiteFailure(const Membership& membership) const {
    const auto leavesQuorum = [&](const Site& site) {
        return membership.isQuorum(membership.voters.without(site.nodes));
    };
    const Sites placed = forMembers(membership.voters);
    return !empty() && std::ranges::all_of(placed.list, leavesQuorum);
}

bool isValidSiteName(std::string_view name) {
    if (name.empty() || name.size() > Sites::MaxNameLength) return false;

    const auto isLetter = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); };
    const auto isDigit = [](char c) { return c >= '0' && c <= '9'; };
    const auto isAllowed = [&](char c) { return isLetter(c) || isDigit(c) || c == '_' || c == '-'; };
    return isLetter(name.front()) && std::ranges::all_of(name, isAllowed);
}

Text siteLabel(std::string_view name) {
    for (const Phrase phrase : {Phrase::SiteEast, Phrase::SiteWest, Phrase::SiteNorth})
        if (name == englishTemplate(phrase)) return {phrase, {}};
    return name;
}

}  // namespace qs
