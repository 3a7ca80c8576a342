#include "engine/protocols/paxos/effects.h"

#include <algorithm>

#include "engine/base/overload.h"

namespace qs::paxos {

void apply(const DurableOp& op, PaxosDurableState& state) {
    std::visit(overload{
                   [&](const SaveRound& o) { state.round = o.round; },
                   [&](const SavePromise& o) { state.promisedBallot = o.ballot; },
                   [&](const SaveAccepted& o) {
                       state.promisedBallot = std::max(state.promisedBallot, o.proposal.ballot);
                       state.acceptedProposal = o.proposal;
                       state.isAcceptedProposalCorrupt = false;
                   },
                   [&](const SaveChosen& o) { state.chosenProposal = o.proposal; },
               },
               op);
}

}  // namespace qs::paxos
