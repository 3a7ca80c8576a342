// A placement of servers in up to three data centers, and its text form:
//
//   deployment = [PROTOCOL] COUNTS [observers=COUNTS] [leader=SITE] [readonly=on] [round-trips=TIME,TIME,TIME]
//   COUNTS     = N[+N[+N]]     the servers in East, West and North; the first COUNTS are the voters
#pragma once

#include <array>
#include <string>
#include <string_view>

#include "engine/base/result.h"
#include "engine/base/sites.h"
#include "engine/simulation/simulator/simulator.h"

namespace qs::compare {

/// The sites are those of DefaultSiteNames. All functions except problem() require a deployment without a problem.
struct Deployment {
    static constexpr int MaxServers = 9;
    /// The mean one-way latency inside a data center.
    static constexpr VirtualTime LocalLatency{250};
    using Counts = std::array<int, Sites::MaxCount>;

    Protocol protocol = DefaultProtocol;  ///< Requires ProtocolTraits::hasZnodes.
    Counts voters = {3, 0, 0};            ///< For the AP store, its servers.
    Counts observers = {};
    std::size_t leaderSite = 0;  ///< The site of the first leader. The AP store ignores it.
    bool isReadOnlyModeEnabled = false;
    Sites::RoundTrips roundTrips = {VirtualTime::ofMs(60), VirtualTime::ofMs(20), VirtualTime::ofMs(50)};

    /// Returns why the deployment cannot run, or an empty text if it can.
    Text problem() const;

    int voterCount() const;
    int observerCount() const;
    bool hasServers(std::size_t site) const { return voters.at(site) + observers.at(site) > 0; }
    /// Returns the longest round-trip time between two sites that have servers, or 0.
    VirtualTime longestRoundTrip() const;

    simulator::SimulatorConfig config() const;
    /// Returns all three sites. The voters of `leaderSite` have the highest numbers among the voters, because ZAB
    /// elects the highest number if all logs are equal.
    Sites sites() const;
    /// Returns the voter that leads first.
    NodeId leader() const;

    bool operator==(const Deployment&) const = default;
};

/// Parses the text form. An error has a "column N" location, unless it is a Deployment::problem().
Result<Deployment> parseDeployment(std::string_view text);
/// Parses the one or two deployments of a comparison. An error names the text.
Result<std::vector<Deployment>> parseDeployments(const std::vector<std::string>& texts);
/// Formats the deployment so that parseDeployment() can read it back. Leaves out the settings that have their default.
std::string format(const Deployment& deployment);

}  // namespace qs::compare
