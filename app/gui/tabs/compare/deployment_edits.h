// The changes that the user can make to a deployment. Each function returns the changed deployment, which may have a
// Deployment::problem(). The leader's site keeps a voter as long as there is one.
#pragma once

#include <QString>
#include <vector>

#include "app/gui/views/topology/site_map.h"
#include "engine/simulation/compare/deployment.h"

namespace qs::tabs {

/// Returns the translated name of one of the DefaultSiteNames.
QString siteTitle(std::size_t site);
/// Returns the deployment as a map shows it. The servers have no numbers, and are ordered by site and then by kind.
views::Placement placementOf(const compare::Deployment& deployment);

compare::Deployment withServer(compare::Deployment deployment, views::PlacedNode server);
/// Requires: `server` is in placementOf().
compare::Deployment withoutServer(compare::Deployment deployment, views::PlacedNode server);
/// Requires: `server` is in placementOf().
compare::Deployment withServerMoved(const compare::Deployment& deployment, views::PlacedNode server, std::size_t site);
/// If the protocol has no observers, they become ordinary servers.
compare::Deployment withProtocol(compare::Deployment deployment, Protocol protocol, bool isReadOnlyModeEnabled);

struct DeploymentPreset {
    QString title;
    compare::Deployment deployment;
    bool needsOwnProtocol = false;  ///< The preset demonstrates its protocol, and not only a placement.
};

/// Returns the presets in menu order.
std::vector<DeploymentPreset> deploymentPresets();
/// Keeps the round-trip times, and also the protocol if it suits the preset.
compare::Deployment withPreset(const compare::Deployment& deployment, const DeploymentPreset& preset);

}  // namespace qs::tabs
