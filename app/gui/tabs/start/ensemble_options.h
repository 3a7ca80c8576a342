// The settings for starting a simulated ensemble. They include the options of a scenario's `ensemble` line and a few
// that scenario files do not store.
#pragma once

#include <QString>
#include <optional>

#include "engine/simulation/simulator/simulator.h"

class QSettings;

namespace qs::tabs {

struct EnsembleOptions {
    simulator::SimulatorConfig simulatorConfig;
    quint16 clientPort = 2181;  ///< The client port of node 1, or 0 to disable external clients.
    bool startsPaused = false;  ///< Start the run paused.
};

/// Returns the scenario `ensemble` line for these settings.
QString scenarioEnsembleLine(const EnsembleOptions& options);
/// Returns the shell command that starts an ensemble with these settings, or nullopt if the command-line options cannot
/// express them.
std::optional<QString> commandLineOf(const EnsembleOptions& options);

/// Returns the settings stored by saveEnsembleOptions(), or the defaults. The port number is not stored, so clientPort
/// is the default port, or 0 if external clients were disabled.
EnsembleOptions loadEnsembleOptions(const QSettings& settings);
void saveEnsembleOptions(QSettings& settings, const EnsembleOptions& options);

}  // namespace qs::tabs
