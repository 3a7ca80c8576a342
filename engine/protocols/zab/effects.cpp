#include "engine/protocols/zab/effects.h"

#include "engine/base/mutant.h"

namespace qs::zab {

void recordRejection(NodeId from, const PeerMessage& message, trace::RejectReason reason, Effects& out) {
    if (QS_MUTANT(SilentRefusal)) return;
    emitEvent(out, trace::PacketRejected{from, kindOf(message), reason});
}

trace::ConfigurationChanged EnsembleChanged::toEvent() const {
    trace::ConfigurationChanged event{.voters = activeEnsemble->membership.voters.bits(),
                                      .observers = activeEnsemble->membership.observers.bits(),
                                      .version = Zxid{activeEnsemble->version()}};
    if (proposedEnsemble) {
        event.proposedVoters = proposedEnsemble->membership.voters.bits();
        event.proposedObservers = proposedEnsemble->membership.observers.bits();
        event.proposedVersion = Zxid{proposedEnsemble->version()};
    }
    return event;
}

void sendNotification(NodeId to, Notification notification, Effects& out) {
    out.push_back(Send{.to = to, .message = std::move(notification)});
}

void emitEvent(Effects& out, trace::Event event, tree::TxnPtr txn, std::optional<Text> text) {
    out.emplace_back(Emit{{event, std::move(txn), std::move(text)}});
}

QS_DEFINE_SPECIAL_MEMBERS(Effect);

}  // namespace qs::zab
