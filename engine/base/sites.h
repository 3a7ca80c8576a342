// The data centers of an ensemble, and the round-trip times between them. A client is in the site of the server to
// which it is connected.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/membership.h"
#include "engine/base/text.h"
#include "engine/base/virtual_time.h"

namespace qs {

struct Site {
    std::string name;  ///< See isValidSiteName().
    NodeSet nodes;     ///< May be empty.
    bool operator==(const Site&) const = default;
};

/// Sites are identified by their index in `list`.
struct Sites {
    static constexpr std::size_t MaxCount = 3;
    static constexpr std::size_t MaxNameLength = 16;
    static constexpr VirtualTime DefaultRoundTrip = VirtualTime::ofMs(50);
    static constexpr VirtualTime MaxRoundTrip = VirtualTime::ofMs(10'000);
    /// The round-trip times between the sites 0 and 1, 0 and 2, and 1 and 2.
    using RoundTrips = std::array<VirtualTime, 3>;

    /// At most MaxCount sites with different names and disjoint nodes. Empty if the ensemble has no sites.
    std::vector<Site> list = {};
    RoundTrips roundTrips = {DefaultRoundTrip, DefaultRoundTrip, DefaultRoundTrip};

    /// Returns the position of two different sites in RoundTrips.
    static std::size_t pairOf(std::size_t first, std::size_t second) { return first + second - 1; }

    bool empty() const { return list.empty(); }
    /// Returns the site with this name, or nullopt if there is none.
    std::optional<std::size_t> find(std::string_view name) const;
    /// Returns the node's site. A node that is not listed, such as a server that was added later, is in site 0.
    std::size_t siteOf(NodeId node) const;
    /// Returns the round-trip time between two sites, or 0 if they are the same.
    VirtualTime roundTrip(std::size_t first, std::size_t second) const;
    /// Returns half of the round-trip time between the sites of two nodes.
    VirtualTime oneWayTime(NodeId from, NodeId to) const;

    /// Returns these sites with exactly the given nodes, each in its siteOf().
    Sites forMembers(NodeSet members) const;
    /// Returns these sites after the node has moved to `site`.
    Sites withNodeIn(NodeId node, std::size_t site) const;
    /// Returns true if there are sites, and a quorum remains whichever one of them fails.
    bool toleratesSiteFailure(const Membership& membership) const;

    bool operator==(const Sites&) const = default;
};

/// The names of the sites in a comparison of deployments, and the initial names in the window.
inline constexpr std::array<std::string_view, Sites::MaxCount> DefaultSiteNames{"East", "West", "North"};

/// Whether `name` is a letter followed by letters, digits, underscores and hyphens, at most Sites::MaxNameLength in
/// all.
bool isValidSiteName(std::string_view name);
/// Returns the name for display. Only the DefaultSiteNames can be translated.
Text siteLabel(std::string_view name);

}  // namespace qs
