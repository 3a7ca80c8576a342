// Names and explanations of the systems that the workspace compares.
#pragma once

#include <QString>

#include "engine/simulation/compare/plan.h"

namespace qs::app {

/// "ZAB", "AP store" ...
QString systemName(const compare::SystemPlan& system);
/// The name within a sentence: "the AP store".
QString systemNameInSentence(const compare::SystemPlan& system);
/// How the system works, in a few words.
QString systemSummary(const compare::SystemPlan& system);
/// The same in a few sentences, with its place in CAP.
QString systemDescription(const compare::SystemPlan& system);

}  // namespace qs::app
