// Executes one command on a FaultTarget: resolves the node selections, validates the command, applies it and returns
// the response. A rejected command changes nothing and does not appear in the trace.
#pragma once

#include <functional>

#include "engine/base/result.h"
#include "engine/simulation/executor/fault_target.h"

namespace qs::executor {

/// Handles the commands that both the simulator and the local cluster support. The simulator derives from this class to
/// add overloads of run() for the remaining commands.
class CommandExecutor {
public:
    using Response = Result<Text>;

    CommandExecutor(FaultTarget& target, const command::Command& command, trace::CommandSource source)
        : m_target(target), m_command(command), m_source(source) {}

    Response execute();

protected:
    using NodePredicate = std::function<bool(NodeId)>;

    Response run(const command::Kill& c);
    Response run(const command::Stop& c);
    Response run(const command::Restart& c);
    Response run(const command::AddServer& c);
    Response run(const command::RemoveServer& c);
    Response run(const command::SetFault& c);
    Response run(const command::DiskFault& c);
    Response run(const command::HealAll&);
    Response run(const command::SetSites& c);
    Response run(const command::Reset& c);
    Response run(const command::StartClient& c);
    Response run(const command::ClientRequest& c);
    Response run(const command::RunRecipe& c);
    Response run(const command::ClientAction& c);
    Response run(const command::ResetClient& c);
    Response run(const command::DropResponse& c);
    Response run(const command::Inject& c);
    Response run(const command::NameClient& c);
    Response run(const command::ExpireSession& c);

    static Error reject(Text reason) { return {{}, std::move(reason)}; }
    /// Writes the command to the trace as the cause of subsequent records. Call this after validation.
    void recordCommand();
    /// Returns true if the command comes from a fuzzer. A fuzzer is allowed to clear a fault that is not active.
    /// Rejecting that command would change the outcome of previously recorded seeds.
    bool isFuzzing() const { return m_source == trace::CommandSource::Campaign; }
    Result<std::vector<NodeId>> select(const command::NodeSelection& selection) const {
        return command::select(m_target.nodeRoles(), selection);
    }
    template <class HasLink>
    Result<std::vector<Link>> links(const HasLink& c) const {
        return command::selectLinks(m_target.nodeRoles(), c.from, c.to, c.bidirectional);
    }
    std::string nameOf(NodeId node) const { return m_target.nodeRoles().paxos.nameOf(node); }
    NodePredicate alivePredicate() const {
        return [this](NodeId n) { return m_target.node(n).alive; };
    }
    static bool anyNode(NodeId) { return true; }
    /// Records the command in the trace and calls `action` for each selected node that satisfies `isEligible`. Returns
    /// the `done` message with the names of those nodes, or the `ineligible` error if no node qualifies.
    Response forEachNode(const command::NodeSelection& selection, const NodePredicate& isEligible, Phrase ineligible,
                         Phrase done, const std::function<void(NodeId)>& action);

private:
    using NodeErrorFunction = std::function<Text(NodeId)>;

    Response forEachDeadNode(const command::NodeSelection& selection, const NodeErrorFunction& diskProblem,
                             Phrase rejection, Phrase groupIneligible, Phrase done,
                             const std::function<Result<void>(NodeId)>& action);
    /// Returns false if the command's rules make it pointless to apply `fault`.
    bool hasEffect(const Fault& fault);
    Response setNodeFaults(const command::SetFault& c);
    Response setLinkFaults(const command::SetFault& c);
    Response setClientFault(const command::SetFault& c);
    Text programRejectionReason(const command::ClientAction& c, const ClientInfo& client) const;
    Response actOnProgram(const command::ClientAction& c, const ClientInfo& client);
    Text inactiveReason(const std::string& name, const ClientInfo& client) const;

    FaultTarget& m_target;
    const command::Command& m_command;
    const trace::CommandSource m_source;
    std::uint64_t m_cause = 0;  ///< The ID of the command's trace record, as returned by FaultTarget::record().
};

}  // namespace qs::executor
