// The changes that the user can make to a deployment. Each function returns the changed deployment, which may have a
// Deployment::problem(). The leader's site keeps a voter as long as there is one.
#pragma once

#include <QString>
#include <vector>

#include "engine/simulation/compare/deployment.h"

namespace qs::workspaces {

/// A server of a deployment. Servers of the same kind in one site are interchangeable, except for the leader.
struct PlacedServer {
    enum class Kind { Leader, Voter, Observer };

    std::size_t site = 0;
    Kind kind = Kind::Voter;
    bool operator==(const PlacedServer&) const = default;
};

/// Returns the servers, ordered by site and then by kind.
std::vector<PlacedServer> serversOf(const compare::Deployment& deployment);

compare::Deployment withServer(compare::Deployment deployment, PlacedServer server);
/// Requires: `server` is one of serversOf().
compare::Deployment withoutServer(compare::Deployment deployment, PlacedServer server);
/// Requires: `server` is one of serversOf().
compare::Deployment withServerMoved(const compare::Deployment& deployment, PlacedServer server, std::size_t site);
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

}  // namespace qs::workspaces
