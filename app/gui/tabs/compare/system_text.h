// Names and descriptions of the systems in the Compare tab.
#pragma once

#include <QString>

#include "engine/simulation/compare/comparison_plan.h"

namespace qs::tabs {

/// Returns the display name, such as "ZAB" or "AP store".
QString systemName(const compare::SystemPlan& system);
/// Returns the name for use inside a sentence, such as "the AP store".
QString systemNameInSentence(const compare::SystemPlan& system);
/// Returns a few words on how the system works.
QString systemSummary(const compare::SystemPlan& system);
/// Returns a few sentences on how the system works and how it relates to CAP.
QString systemDescription(const compare::SystemPlan& system);

}  // namespace qs::tabs
