// Shapes that the network can be cut into, each as a list of commands. Present cuts are healed first, so that the
// network has exactly the chosen shape.
#pragma once

#include <QString>
#include <array>
#include <optional>
#include <vector>

#include "app/model/history/trace_index.h"
#include "app/model/store/command_sink.h"

namespace qs::app {

enum class NetworkShape { IsolatedLeader, Partition, Bridge, Ring, Chain };
inline constexpr std::array NetworkShapes{NetworkShape::IsolatedLeader, NetworkShape::Partition, NetworkShape::Bridge,
                                          NetworkShape::Ring, NetworkShape::Chain};

command::Selection selectionOf(const std::vector<NodeId>& nodes);

QString shapeName(NetworkShape shape);
QString shapeDescription(NetworkShape shape);  ///< the shape described in a sentence

struct ShapePlan {
    std::vector<command::Command> commands;  ///< commands that make the shape; empty: it is impossible
    QString disabledReason;                  ///< the reason for which the shape is impossible
};
/// `sink`: refuses what is impossible in this world or at this moment.
ShapePlan planShape(NetworkShape shape, const TraceIndex& index, const CommandSink& sink);
struct DetectedShape {
    NetworkShape shape = NetworkShape::Ring;
    int extraCuts = 0;  ///< number of further links that are cut, in one direction or both
};
/// The ring or the chain that the cut links make; none: they make neither.
std::optional<DetectedShape> detectShape(const TraceIndex& index);

}  // namespace qs::app
