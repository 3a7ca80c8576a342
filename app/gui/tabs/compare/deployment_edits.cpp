#include "app/gui/tabs/compare/deployment_edits.h"

#include <QCoreApplication>
#include <algorithm>

#include "app/common/strings/translation.h"

namespace qs::tabs {

using views::PlacedNode;

namespace {

class DeploymentPresetText {
    Q_DECLARE_TR_FUNCTIONS(DeploymentPreset)
};

class ServerCountText {
    Q_DECLARE_TR_FUNCTIONS(SiteMap)
public:
    static QString of(const compare::Deployment& deployment, std::size_t site);
};

/// Returns a text such as "3 voters, 1 observer".
QString ServerCountText::of(const compare::Deployment& deployment, std::size_t site) {
    const int voters = deployment.voters[site];
    const int observers = deployment.observers[site];
    if (!traitsOf(deployment.protocol).hasLeader) return voters == 1 ? tr("1 server") : tr("%1 servers").arg(voters);

    QString voterText = voters == 1 ? tr("1 voter") : tr("%1 voters").arg(voters);
    QString observerText = observers == 1 ? tr("1 observer") : tr("%1 observers").arg(observers);
    if (observers == 0) return voterText;
    if (voters == 0) return observerText;
    return tr("%1, %2").arg(voterText, observerText);
}

int& countOfKind(compare::Deployment& deployment, PlacedNode server) {
    if (server.kind == PlacedNode::Kind::Observer) return deployment.observers.at(server.site);
    return deployment.voters.at(server.site);
}

}  // namespace

QString siteTitle(std::size_t site) {
    return translated(siteLabel(DefaultSiteNames.at(site)));
}

views::Placement placementOf(const compare::Deployment& deployment) {
    views::Placement out;
    out.roundTrips = deployment.roundTrips;

    for (std::size_t site = 0; site < Sites::MaxCount; ++site) {
        out.sites.push_back({siteTitle(site), ServerCountText::of(deployment, site)});

        const bool hasLeader = traitsOf(deployment.protocol).hasLeader && site == deployment.leaderSite;
        for (int i = 0; i < deployment.voters[site]; ++i)
            out.nodes.push_back({site, hasLeader && i == 0 ? PlacedNode::Kind::Leader : PlacedNode::Kind::Voter});
        for (int i = 0; i < deployment.observers[site]; ++i)
            out.nodes.push_back({site, PlacedNode::Kind::Observer});
    }
    return out;
}

compare::Deployment withServer(compare::Deployment deployment, PlacedNode server) {
    ++countOfKind(deployment, server);
    if (server.kind == PlacedNode::Kind::Leader) deployment.leaderSite = server.site;
    return deployment;
}

compare::Deployment withoutServer(compare::Deployment deployment, PlacedNode server) {
    --countOfKind(deployment, server);
    if (deployment.voters.at(deployment.leaderSite) > 0) return deployment;

    const auto* const largest = std::ranges::max_element(deployment.voters);
    deployment.leaderSite = static_cast<std::size_t>(largest - deployment.voters.data());
    return deployment;
}

compare::Deployment withServerMoved(const compare::Deployment& deployment, PlacedNode server, std::size_t site) {
    return withoutServer(withServer(deployment, {site, server.kind}), server);
}

compare::Deployment withProtocol(compare::Deployment deployment, Protocol protocol, bool isReadOnlyModeEnabled) {
    deployment.protocol = protocol;
    deployment.isReadOnlyModeEnabled = isReadOnlyModeEnabled;
    if (traitsOf(protocol).hasLeader) return deployment;

    for (std::size_t site = 0; site < Sites::MaxCount; ++site)
        deployment.voters[site] += std::exchange(deployment.observers[site], 0);
    return deployment;
}

std::vector<DeploymentPreset> deploymentPresets() {
    constexpr bool NeedsOwnProtocol = true;
    const auto parsed = [](std::string_view text) { return compare::parseDeployment(text).value(); };
    return {{DeploymentPresetText::tr("One site: 3"), parsed("3")},
            {DeploymentPresetText::tr("Two sites: %1").arg(u"2 + 1"), parsed("2+1")},
            {DeploymentPresetText::tr("Two sites: %1").arg(u"2 + 2"), parsed("2+2")},
            {DeploymentPresetText::tr("Two sites: %1").arg(u"3 + 2"), parsed("3+2")},
            {DeploymentPresetText::tr("Three sites: %1").arg(u"1 + 1 + 1"), parsed("1+1+1")},
            {DeploymentPresetText::tr("Three sites: %1").arg(u"2 + 2 + 1"), parsed("2+2+1")},
            {DeploymentPresetText::tr("3 voters, with observers elsewhere"), parsed("3 observers=0+1+1")},
            {DeploymentPresetText::tr("3 voters, with observers and read-only mode"),
             parsed("zab 3 observers=0+1+1 readonly=on"), NeedsOwnProtocol},
            {DeploymentPresetText::tr("AP store: 2 + 2 + 1"), parsed("eventual 2+2+1"), NeedsOwnProtocol}};
}

compare::Deployment withPreset(const compare::Deployment& deployment, const DeploymentPreset& preset) {
    compare::Deployment out = preset.deployment;
    out.roundTrips = deployment.roundTrips;
    // The other presets place voters, which the AP store does not have.
    if (preset.needsOwnProtocol || traitsOf(deployment.protocol).isLeaderless()) return out;

    compare::Deployment sameProtocol = out;
    sameProtocol.protocol = deployment.protocol;
    return sameProtocol.problem().empty() ? sameProtocol : out;
}

}  // namespace qs::tabs
