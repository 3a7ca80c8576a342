// The options under the heading "Ensemble", which the window, `run` and `cluster create` share.
#pragma once

#include <QHostAddress>
#include <QStringList>
#include <optional>

#include "app/backend/simulator/simulator_backend.h"
#include "app/cluster/directory/cluster.h"
#include "engine/base/cli/command_line.h"

namespace qs::cli {

struct EnsembleArguments {
    Protocol protocol = DefaultProtocol;
    int voterCount = 3;
    int observerCount = 0;
    std::optional<quint16> clientPort;  ///< The port of server 1. Each command has its own default.
    QHostAddress listenAddress{QHostAddress::LocalHost};

    // Only for the simulator.
    quint64 seed = 1;
    std::optional<double> speed;  ///< Virtual seconds per real second.

    // Only for server processes.
    QString apacheHome;    ///< The installation of Apache ZooKeeper, or empty for our own servers.
    QStringList settings;  ///< KEY=VALUE lines for zoo.cfg.
    bool usesProductionTimeouts = false;
};

enum class EnsembleKinds { ProcessesOnly, IncludingSimulator };

/// Adds the protocol, the size and the client address. For the simulator, also adds --seed and --speed.
void addEnsembleOptions(Command command, EnsembleArguments& out, EnsembleKinds kinds);
void addListenOption(Command command, QHostAddress& address);
/// Adds --apache and --set.
void addServerOptions(Command command, QString& apacheHome, QStringList& settings);
/// Also adds --production-times.
void addServerOptions(Command command, EnsembleArguments& out);

/// Throws a UsageError if the options contradict each other.
void checkEnsembleOptions(Command command, const EnsembleArguments& options);
/// Throws a UsageError if --listen and --apache contradict each other.
void checkListenAddress(Command command, const QHostAddress& address);
/// Completes "--servers cannot be used with ..." if a scenario file defines the ensemble.
QString scenarioDefinesEnsemble();

cluster::ClusterPlan clusterPlanOf(const EnsembleArguments& options);
/// The result has no scenario. `defaultPort` applies without --port.
backend::SimulatorBackendOptions simulatorOptionsOf(const EnsembleArguments& options, quint16 defaultPort);

}  // namespace qs::cli
