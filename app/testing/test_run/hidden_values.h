// Removes protected values from what `quorumscope run` reports. protected_data.h decides what is protected.
#pragma once

#include "app/testing/test_run/probe_command.h"
#include "app/testing/test_run/protected_data.h"
#include "engine/simulation/scenario/report.h"

namespace qs::testing {

/// Returns true if a step that the report names has a value. Otherwise, the recording need not be read.
bool quotesValues(const scenario::Scenario& played, const scenario::ScenarioReport& report);

/// Hides the values of the steps that the report names, and those in the message of its failure.
void hideValues(scenario::ScenarioResult& result, const ProtectedData& secrets);

/// Moves each output to its probeOutputFile(), which is private. Without a recording, the outputs are dropped.
void hideProbeOutputs(std::map<Probe, QString>& outputs, const QString& recording);

}  // namespace qs::testing
