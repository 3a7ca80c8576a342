// Who can win an election from a given state of ZAB or Raft, if all rules are on. The answers hold for every completion
// of the omitted fields, and not only for the one with which a run starts.
#pragma once

#include "engine/simulation/simulator/given_state.h"

namespace qs::simulator {

/// What happens if a node is the first candidate, and only the messages that harm it are lost. The sets of voters
/// include the candidate.
struct Candidacy {
    enum class Result : std::uint8_t { Loses, Depends, Wins };
    Result result = Result::Loses;  ///< Depends if the completions disagree.
    NodeSet certainVoters;          ///< They vote for it in every completion.
    NodeSet possibleVoters;         ///< Each of them votes for it in some completion.

    /// For the completion of resolveGivenState().
    NodeSet assumedVoters;
    bool winsAsAssumed = false;

    /// The voters whose history is not newer in that completion. A Raft candidate gets their votes once it has caught
    /// up with their terms.
    NodeSet eventualVoters;
    bool winsEventually = false;
};

struct ElectionOutlook {
    std::map<NodeId, Candidacy> candidacies;  ///< For each voter that is not down and may lead.
    /// By the name of a field, the nodes for which it is omitted and matters. With them, no result is Depends.
    std::map<std::string, NodeSet> decidingFields;
    /// The last entry that every node has that may win now or eventually, or the zero zxid. It need not be committed
    /// (Raft, figure 8). Unset if no node can win, or if it depends on the transactions before a given last zxid.
    std::optional<Zxid> lastCommonEntry;
};

/// Requires: resolveGivenState() accepts the state with all rules.
ElectionOutlook outlookOf(const SimulatorConfig& config);

}  // namespace qs::simulator
