// Questions of the steps of a scenario to the ensemble that they watch: a Lab, or servers that run in real time.
#pragma once

#include <string>
#include <vector>

#include "engine/base/paxos_rules.h"
#include "engine/simulation/simulator/simulator.h"
#include "engine/trace/command/command.h"
#include "engine/trace/record/tables.h"

namespace qs::scenario {

class EnsembleProbe {
public:
    virtual ~EnsembleProbe() = default;
    virtual const trace::Tables& tables() const = 0;
    /// The nodes that a selection means at this moment; empty if it means none. Ignores Selection::any.
    virtual std::vector<NodeId> nodes(const command::Selection& selection) const = 0;
    /// The leader that serves; none: no leader serves.
    virtual NodeId leader() const = 0;
    virtual trace::Role role(NodeId node) const = 0;  ///< Down while the node is dead
    virtual bool serving(NodeId node) const = 0;
    /// The tree that the node serves; null while it is dead, or if the protocol has none.
    virtual const tree::Tree* treeOf(NodeId node) const = 0;
    virtual bool converged() const = 0;
    /// Whether a client with this name, of this program or outside, is connected and has a session.
    virtual bool hasClient(const std::string& name) const = 0;
    /// The names of all such clients, for the text of a failure.
    virtual std::vector<std::string> clients() const = 0;
    virtual const PaxosRules& paxos() const = 0;
    /// The state of every node, for the text of a failure.
    virtual std::string status() const = 0;
};

/// A Lab tells of itself.
class SimulatorProbe final : public EnsembleProbe {
public:
    /// Requires: `lab` outlives this object.
    explicit SimulatorProbe(const sim::Simulator& simulator) : m_simulator(simulator) {}
    const trace::Tables& tables() const override { return m_simulator.tables(); }
    std::vector<NodeId> nodes(const command::Selection& selection) const override {
        return m_simulator.nodes(selection);
    }
    NodeId leader() const override { return m_simulator.leader(); }
    trace::Role role(NodeId node) const override { return m_simulator.role(node); }
    bool serving(NodeId node) const override { return m_simulator.serving(node); }
    const tree::Tree* treeOf(NodeId node) const override { return m_simulator.treeOf(node); }
    bool converged() const override { return m_simulator.converged(); }
    bool hasClient(const std::string& name) const override { return m_simulator.hasClient(name); }
    std::vector<std::string> clients() const override { return m_simulator.clients(); }
    const PaxosRules& paxos() const override { return m_simulator.config().paxos.rules; }
    std::string status() const override { return m_simulator.status(); }

private:
    const sim::Simulator& m_simulator;
};

}  // namespace qs::scenario
