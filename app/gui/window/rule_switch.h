// Turns a rule of the protocol on or off. A run cannot change its rules, so another run replaces it.
#pragma once

#include "engine/simulation/simulator/simulator.h"

namespace qs::window {

class MainWindow;

/// Requires: the rule belongs to the ensemble's protocol, and is not RuleKind::Fixed.
simulator::SimulatorConfig withRule(const simulator::SimulatorConfig& config, Rule rule, bool isOn);

/// Turning a safety rule off opens its exercise. Turning it on during an exercise replays the student's moves. Any
/// other change restarts the ensemble.
void switchRule(MainWindow& window, Rule rule, bool isOn);

}  // namespace qs::window
