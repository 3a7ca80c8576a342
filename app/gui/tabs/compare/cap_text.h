// Describes the CAP trade-off of a run: what each system gave up during a partition. The text does not pick a winner.
// It reports a property as given up only if the metrics show the loss. Source: Gilbert and Lynch, "Brewer's conjecture"
// (2002).
#pragma once

#include "app/gui/tabs/compare/comparison_state.h"

namespace qs::tabs {

/// Returns a short explanation of the CAP theorem that defines the terms used in the conclusions.
QString capTheoremExplanation();
/// Returns one sentence that states what each system gave up during the most recent partition at the displayed time, or
/// a note that there has been none.
QString latestCapConclusion(const ComparisonState& state);

}  // namespace qs::tabs
