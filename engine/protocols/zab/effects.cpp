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

void emitEvent(Effects& out, trace::Event event, tree::TxnPtr txn, std::optional<Text> text) {
    out.emplace_back(Emit{{event, std::move(txn), std::move(text)}});
}

QS_DEFINE_SPECIAL_MEMBERS(Effect);

}  // namespace qs::zab
