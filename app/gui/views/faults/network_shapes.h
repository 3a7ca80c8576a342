// Preset partition shapes, each expressed as a list of commands. Existing cuts are healed first, so that the network
// ends up in exactly the selected shape.
#pragma once

#include <QString>
#include <array>
#include <optional>
#include <vector>

#include "app/model/index/trace_index.h"
#include "app/model/store/command_sink.h"

namespace qs::views {

enum class NetworkShape { IsolatedLeader, Partition, Bridge, Ring, Chain };
inline constexpr std::array NetworkShapes{NetworkShape::IsolatedLeader, NetworkShape::Partition, NetworkShape::Bridge,
                                          NetworkShape::Ring, NetworkShape::Chain};

/// The values of the `bidirectional` parameter of command::inject() and command::clear().
inline constexpr bool BothWays = true;
inline constexpr bool OneWay = false;

command::NodeSelection toNodeSelection(const std::vector<NodeId>& nodes);
command::SetFault healEveryCut();

struct NetworkShapeText {
    QString name;
    QString description;  ///< One sentence.
};
NetworkShapeText networkShapeText(NetworkShape shape);

struct NetworkShapePlan {
    /// The commands that create the shape. Empty if the shape is unavailable.
    std::vector<command::Command> commands;
    QString disabledReason;  ///< Why the shape is unavailable.
};
/// Returns the commands for `shape`. `sink` decides whether the backend can currently run them.
NetworkShapePlan planNetworkShape(NetworkShape shape, const model::ClusterState& state, const model::CommandSink& sink);

struct DetectedNetworkShape {
    NetworkShape shape = NetworkShape::Ring;
    int additionalCutLinkCount = 0;  ///< Number of additional links that are cut in one or both directions.
};
/// Returns the ring or chain that the cut links form, or nullopt if they form neither.
std::optional<DetectedNetworkShape> detectRingOrChain(const model::TraceIndex& index);

}  // namespace qs::views
