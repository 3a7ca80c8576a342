#include "engine/simulation/compare/deployment_text.h"

#include <algorithm>

#include "engine/base/phrases.h"

namespace qs::compare {

namespace {

Text labelOf(std::size_t site) {
    return siteLabel(DefaultSiteNames.at(site));
}

/// Joins the last site with `lastJoint`, which is Phrase::Conjunction or Phrase::Disjunction.
Text siteList(const std::vector<std::size_t>& sites, Phrase lastJoint) {
    Text out = labelOf(sites.front());
    for (std::size_t i = 1; i < sites.size(); ++i) {
        const Phrase joint = i + 1 == sites.size() ? lastJoint : Phrase::Enumeration;
        out = Text(joint, {out, labelOf(sites[i])});
    }
    return out;
}

/// Returns the size of the largest group of running voters that can reach each other.
int largestVoterGroup(const Deployment& deployment, const Outage& outage) {
    if (outage.kind == Outage::Kind::None) return deployment.voterCount();

    const int inside = deployment.voters.at(outage.site);
    const int outside = deployment.voterCount() - inside;
    return outage.kind == Outage::Kind::Failure ? outside : std::max(inside, outside);
}

bool keepsQuorum(const Deployment& deployment, const Outage& outage) {
    return 2 * largestVoterGroup(deployment, outage) > deployment.voterCount();
}

/// Returns the sites whose outage of this kind leaves nobody who can write.
std::vector<std::size_t> criticalSites(const DeploymentResult& result, Outage::Kind kind) {
    std::vector<std::size_t> out;
    for (const OutageResult& each : result.outages)
        if (each.outage.kind == kind && servedSites(each, &SiteService::writeLatency).empty())
            out.push_back(each.outage.site);
    return out;
}

/// Returns the sites with servers that cannot write even if nothing fails.
std::vector<std::size_t> unservedSites(const DeploymentResult& result) {
    std::vector<std::size_t> out;
    for (std::size_t site = 0; site < Sites::MaxCount; ++site)
        if (result.deployment.hasServers(site) && !result.find({})->sites[site].writeLatency) out.push_back(site);
    return out;
}

Text availabilityConclusion(const std::string& letter, const DeploymentResult& result) {
    if (const std::vector<std::size_t> unserved = unservedSites(result); !unserved.empty())
        return makeText<Phrase::SitesTooFarApart>(letter, siteList(unserved, Phrase::Disjunction),
                                                  describeDuration(result.deployment.longestRoundTrip()));

    const std::vector<std::size_t> critical = criticalSites(result, Outage::Kind::Failure);
    if (!critical.empty()) return makeText<Phrase::StopsWithoutSite>(letter, siteList(critical, Phrase::Disjunction));

    const bool isLeaderless = traitsOf(result.deployment.protocol).isLeaderless();
    if (isLeaderless && result.lostWriteCount() > 0) return makeText<Phrase::LosesWritesAtHeal>(letter);
    return makeText<Phrase::SurvivesAnySite>(letter);
}

/// Compares how many voters may fail. Returns nullopt unless two deployments with a quorum differ in size.
std::optional<Text> toleranceConclusion(std::span<const DeploymentResult> results) {
    const auto hasQuorum = [](const DeploymentResult& each) { return traitsOf(each.deployment.protocol).hasLeader; };
    if (results.size() < 2 || !std::ranges::all_of(results, hasQuorum)) return std::nullopt;

    const int first = results[0].deployment.voterCount();
    const int second = results[1].deployment.voterCount();
    if (first == second) return std::nullopt;
    return makeText<Phrase::VoterTolerances>(deploymentLetter(0), (first - 1) / 2, first, deploymentLetter(1),
                                             (second - 1) / 2, second);
}

/// Compares the first two deployments in the first site in which both accept writes. Returns nullopt if there is none.
std::optional<Text> latencyConclusion(std::span<const DeploymentResult> results) {
    if (results.size() < 2) return std::nullopt;

    for (std::size_t site = 0; site < Sites::MaxCount; ++site) {
        const std::optional<VirtualTime> first = results[0].find({})->sites[site].writeLatency;
        const std::optional<VirtualTime> second = results[1].find({})->sites[site].writeLatency;
        if (!first || !second) continue;

        return makeText<Phrase::WriteLatencies>(labelOf(site), describeDuration(*first), deploymentLetter(0),
                                                describeDuration(*second), deploymentLetter(1));
    }
    return std::nullopt;
}

/// Requires: every site can write while nothing fails.
void addOutageExplanations(const std::string& letter, const DeploymentResult& result, std::vector<Text>& out) {
    const std::vector<std::size_t> critical = criticalSites(result, Outage::Kind::Isolation);
    if (!critical.empty())
        out.push_back(makeText<Phrase::StopsWithoutLink>(letter, siteList(critical, Phrase::Disjunction)));

    std::vector<std::size_t> neededDespiteQuorum;  // Without one of these sites, a quorum remains but cannot write.
    bool readsWithoutQuorum = false;
    for (const OutageResult& each : result.outages) {
        const std::vector<std::size_t> writers = servedSites(each, &SiteService::writeLatency);
        const bool isStuck = writers.empty() && keepsQuorum(result.deployment, each.outage);
        const bool isListed = std::ranges::contains(neededDespiteQuorum, each.outage.site);
        if (isStuck && !isListed) neededDespiteQuorum.push_back(each.outage.site);
        if (servedSites(each, &SiteService::readLatency).size() > writers.size()) readsWithoutQuorum = true;
    }

    if (!neededDespiteQuorum.empty())
        out.push_back(makeText<Phrase::QuorumTooFarApart>(letter, siteList(neededDespiteQuorum, Phrase::Disjunction)));
    if (readsWithoutQuorum && result.deployment.isReadOnlyModeEnabled)
        out.push_back(makeText<Phrase::ReadsWithoutQuorum>(letter));
}

void addExplanations(const std::string& letter, const DeploymentResult& result, std::vector<Text>& out) {
    if (unservedSites(result).empty()) addOutageExplanations(letter, result, out);

    const std::optional<std::size_t> leaderSite = result.find({})->leaderSite;
    if (leaderSite && *leaderSite != result.deployment.leaderSite)
        out.push_back(makeText<Phrase::LeaderIsElsewhere>(letter, labelOf(*leaderSite)));

    for (const OutageResult& each : result.outages) {
        if (!each.violation) continue;

        out.push_back(makeText<Phrase::ViolatesInvariant>(letter, each.violation->text));
        break;
    }
}

}  // namespace

std::string deploymentLetter(std::size_t index) {
    return std::string(1, static_cast<char>('A' + index));
}

Text outageTitle(const Outage& outage) {
    if (outage.kind == Outage::Kind::None) return makeText<Phrase::NothingFails>();
    if (outage.kind == Outage::Kind::Failure) return makeText<Phrase::SiteFails>(labelOf(outage.site));
    return makeText<Phrase::SiteIsCutOff>(labelOf(outage.site));
}

std::vector<std::size_t> servedSites(const OutageResult& result, Service service) {
    std::vector<std::size_t> out;
    for (std::size_t site = 0; site < Sites::MaxCount; ++site)
        if (result.sites[site].*service) out.push_back(site);
    return out;
}

Text servedSitesText(const Deployment& deployment, const OutageResult* result, Service service) {
    if (!result) return makeText<Phrase::NoServersThere>();

    const std::vector<std::size_t> served = servedSites(*result, service);
    if (served.empty()) {
        const bool lacksQuorum = traitsOf(deployment.protocol).hasLeader && !keepsQuorum(deployment, result->outage);
        if (!lacksQuorum) return makeText<Phrase::NoSiteServes>();
        return makeText<Phrase::NoSiteHasQuorum>(largestVoterGroup(deployment, result->outage),
                                                 deployment.voterCount());
    }

    std::size_t runningCount = 0;
    for (std::size_t site = 0; site < Sites::MaxCount; ++site)
        if (deployment.hasServers(site) && result->outage != Outage{Outage::Kind::Failure, site}) ++runningCount;

    const Text list = siteList(served, Phrase::Conjunction);
    return served.size() < runningCount ? makeText<Phrase::OnlySite>(list) : list;
}

std::vector<Text> conclusions(std::span<const DeploymentResult> results) {
    std::vector<Text> out;
    out.reserve(results.size());
    for (std::size_t i = 0; i < results.size(); ++i)
        out.push_back(availabilityConclusion(deploymentLetter(i), results[i]));
    if (std::optional<Text> latency = latencyConclusion(results)) out.push_back(std::move(*latency));
    if (std::optional<Text> tolerance = toleranceConclusion(results)) out.push_back(std::move(*tolerance));
    for (std::size_t i = 0; i < results.size(); ++i)
        addExplanations(deploymentLetter(i), results[i], out);
    return out;
}

}  // namespace qs::compare
