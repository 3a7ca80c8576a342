// The words of the workspace Compare. They say what the figures prove, and judge no system.
#pragma once

#include "app/ui/frame/caption_bar.h"
#include "app/workspaces/compare/comparison_state.h"
#include "app/workspaces/compare/metric_table.h"
#include "app/workspaces/compare/system_text.h"

namespace qs::app {

/// "node 1", "nodes 1 and 2".
QString nodesText(const NodeSet& nodes);
QString lostWriteText(const compare::LostWrite& lost);
/// The lost write that the words name: if possible one since the last fault began, of the register in the pictures, and
/// lost to the other side of a cut. Null: none is lost.
const compare::LostWrite* exampleLostWrite(const SystemState& system, const ComparisonState& state);
/// Sizes of the sides of a cut, the largest first: "3 | 2".
QString sideSizesText(const compare::Partition& cut);
/// The meters of one of the systems at that moment.
std::vector<MetricRow> metricRowsOf(const SystemState& system, const ComparisonState& state);
/// `servers`: number of all servers.
QString availabilityText(const AvailabilitySpan& span, int servers);
/// The same for little room; may be empty.
QString shortAvailabilityText(const AvailabilitySpan& span, int servers);
/// `hasStarted`: the clients ask. `event`: what happened at that moment of the past; may be empty.
CaptionContent comparisonCaption(const ComparisonState& state, bool hasStarted, const QString& event = {});
/// A few sentences on what the system did in the whole run.
QString runSummary(const SystemState& system);
/// The fault that is active at the moment shown, in a few words; empty: there is none.
QString faultText(const ComparisonState& state);

/// The fault that the `breach` of the system proves, in words; empty: there is no breach.
QString anomalyText(const SystemState& system);
QString operationText(const compare::Operation& op);

}  // namespace qs::app
