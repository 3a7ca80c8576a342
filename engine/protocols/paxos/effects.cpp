#include "engine/protocols/paxos/effects.h"

#include <algorithm>

#include "engine/base/overload.h"

namespace qs::paxos {

void apply(const DurableOp& op, Durable& state) {
    std::visit(overload{
                   [&](const SaveRound& o) { state.round = o.round; },
                   [&](const SavePromise& o) { state.promised = o.ballot; },
                   [&](const SaveAccepted& o) {
                       state.promised = std::max(state.promised, o.proposal.ballot);
                       state.accepted = o.proposal;
                       state.isFaulty = false;
                   },
                   [&](const SaveChosen& o) { state.chosen = o.proposal; },
               },
               op);
}

}  // namespace qs::paxos
