// The settings of a simulated ensemble to start: those of the `ensemble` line of a scenario, and those that no scenario
// contains.
#pragma once

#include <QString>
#include <optional>

#include "engine/simulation/simulator/simulator.h"

class QSettings;

namespace qs::app {

struct EnsembleOptions {
    sim::SimulatorConfig simulator;
    quint16 clientPort = 2181;  ///< client port of replica 1; 0: no outside clients
    bool paused = false;        ///< the run starts paused
};

/// The `ensemble` line of a scenario with these settings.
QString scenarioLine(const EnsembleOptions& options);
/// The shell command that starts an ensemble with these settings; nullopt: the command line options cannot express
/// them.
std::optional<QString> shellCommand(const EnsembleOptions& options);

/// The settings that rememberEnsemble() stored; default settings if there are none. The number of the client port is
/// not stored: clientPort is the default port, or 0 if outside clients were off.
EnsembleOptions lastEnsemble(const QSettings& settings);
void rememberEnsemble(QSettings& settings, const EnsembleOptions& options);

}  // namespace qs::app
