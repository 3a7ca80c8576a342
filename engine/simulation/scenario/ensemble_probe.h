// The interface through which scenario steps query an ensemble, either in the simulator or in a local cluster.
#pragma once

#include <string>
#include <vector>

#include "engine/base/paxos_rules.h"
#include "engine/simulation/scenario/scenario.h"
#include "engine/simulation/simulator/simulator.h"
#include "engine/trace/command/command.h"
#include "engine/trace/record/tables.h"

namespace qs::scenario {

class EnsembleProbe {
public:
    virtual ~EnsembleProbe() = default;
    virtual const trace::Tables& tables() const = 0;
    /// Returns the nodes that the selection currently matches. Ignores NodeSelection::firstEligibleOnly.
    virtual std::vector<NodeId> nodes(const command::NodeSelection& selection) const = 0;
    /// Returns the serving leader, or an invalid ID if there is none.
    virtual NodeId leader() const = 0;
    virtual NodeSet voters() const = 0;
    /// See Sites::toleratesSiteFailure().
    virtual bool toleratesSiteFailure() const = 0;
    virtual trace::Role role(NodeId node) const = 0;  ///< Down if the node is not running.
    virtual bool serving(NodeId node) const = 0;
    /// Returns the node's tree, or null if the node is down or the protocol has no tree.
    virtual const tree::Tree* treeOf(NodeId node) const = 0;
    virtual bool converged() const = 0;
    /// Returns true if a built-in or external client with this name is connected and has a session.
    virtual bool hasClient(const std::string& name) const = 0;
    /// Returns the names of all connected clients that have a session, for failure messages.
    virtual std::vector<std::string> clientNames() const = 0;
    virtual const PaxosRules& paxosRules() const = 0;
    /// Describes the state of every node, for failure messages.
    virtual std::string status() const = 0;
    /// Returns whether the condition holds now, or an error if it never will.
    virtual Result<bool> holds(const ExpectProgram&) const {
        return Error{{}, "this step requires `quorumscope run` with a local cluster"};
    }
    /// Returns the servers that have logged the text during the run.
    virtual Result<NodeSet> serversThatLogged(const std::string&) const {
        return Error{{}, "only server processes have a log; use `quorumscope run` with --backend local"};
    }
};

/// The probe for a simulated ensemble.
class SimulatorProbe final : public EnsembleProbe {
public:
    /// `simulator` must outlive this object.
    explicit SimulatorProbe(const simulator::Simulator& simulator) : m_simulator(simulator) {}
    const trace::Tables& tables() const override { return m_simulator.tables(); }
    std::vector<NodeId> nodes(const command::NodeSelection& selection) const override {
        return m_simulator.selectNodes(selection);
    }
    NodeId leader() const override { return m_simulator.leader(); }
    NodeSet voters() const override { return m_simulator.membership().voters; }
    bool toleratesSiteFailure() const override {
        return m_simulator.sites().toleratesSiteFailure(m_simulator.membership());
    }
    trace::Role role(NodeId node) const override { return m_simulator.role(node); }
    bool serving(NodeId node) const override { return m_simulator.isServing(node); }
    const tree::Tree* treeOf(NodeId node) const override { return m_simulator.treeOf(node); }
    bool converged() const override { return m_simulator.hasConverged(); }
    bool hasClient(const std::string& name) const override { return m_simulator.hasClient(name); }
    std::vector<std::string> clientNames() const override { return m_simulator.clientNames(); }
    const PaxosRules& paxosRules() const override { return m_simulator.config().paxosSettings.rules; }
    std::string status() const override { return m_simulator.status(); }
    Result<bool> holds(const ExpectProgram& step) const override {
        if (step.condition == ExpectProgram::Condition::Injected) return m_simulator.hasInjected();
        return EnsembleProbe::holds(step);
    }

private:
    const simulator::Simulator& m_simulator;
};

}  // namespace qs::scenario
