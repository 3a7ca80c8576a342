// What the controls in the window's header select, and which of their combinations exist.
#pragma once

#include <QCoreApplication>

#include "engine/base/branch_header.h"
#include "engine/simulation/simulator/simulator.h"

namespace qs::window {

struct EnsembleChoice {
    enum class Nodes { Simulated, Processes, ApacheProcesses };

    RivalProtocol protocol = {};
    int voterCount = 3;  ///< In Paxos, the number of acceptors.
    int observerCount = 0;
    Nodes nodes = Nodes::Simulated;

    bool operator==(const EnsembleChoice&) const = default;

    bool isSimulated() const { return nodes == Nodes::Simulated; }
    bool usesApache() const { return nodes == Nodes::ApacheProcesses; }
    /// Also replaces Apache's servers with Quorumscope's, and drops the observers if `other` has none.
    EnsembleChoice withProtocol(RivalProtocol other) const;
    EnsembleChoice withMoreVoters(int count) const;
    EnsembleChoice withNodes(Nodes other) const;

    /// Returns why this combination cannot run, or an empty string if it can.
    QString unavailableReason() const;
    /// Returns the settings that simulate this choice. The seed, the timing and the other settings of `previous` are
    /// kept where they apply.
    simulator::SimulatorConfig simulatorConfig(const simulator::SimulatorConfig& previous) const;

    Q_DECLARE_TR_FUNCTIONS(EnsembleChoice)
};

}  // namespace qs::window
