#include "engine/protocols/zab/effects.h"

#include "engine/base/mutant.h"

namespace qs::zab {

void recordRejection(NodeId from, const PeerMessage& message, trace::RejectReason reason, Effects& out) {
    if (QS_MUTANT(SilentRefusal)) return;
    emitEvent(out, trace::PacketRejected{from, kindOf(message), reason});
}

trace::ConfigurationChanged EnsembleChanged::toEvent() const {
    const Membership& active = activeEnsemble->membership;
    const Membership proposed = proposedEnsemble ? proposedEnsemble->membership : Membership();
    return {
        active.voters.bits(),   active.observers.bits(),   Zxid{activeEnsemble->version()},
        proposed.voters.bits(), proposed.observers.bits(), Zxid{proposedEnsemble ? proposedEnsemble->version() : 0}};
}

}  // namespace qs::zab
