// The conclusion about CAP that a run allows: what each system gave up during a cut. Source: Gilbert and Lynch,
// "Brewer's conjecture" (2002). The words name no winner, and no property that the figures do not deny.
#pragma once

#include "app/workspaces/compare/comparison_state.h"

namespace qs::app {

/// The theorem in a few sentences, with the words that the conclusions use.
QString capExplanation();
/// One sentence on all systems during `moment.cuts[cut]`.
QString capConclusion(const ComparisonState& state, std::size_t partition);
/// The same for the last cut that had begun at the moment shown. Without one, the sentence says that there was none.
QString latestCapConclusion(const ComparisonState& state);

}  // namespace qs::app
