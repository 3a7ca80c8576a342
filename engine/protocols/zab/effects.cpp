#include "engine/protocols/zab/effects.h"

#include "engine/base/mutant.h"

namespace qs::zab {

void recordRejection(NodeId from, const PeerMessage& message, trace::RejectReason reason, Effects& out) {
    if (QS_MUTANT(SilentRefusal)) return;
    emitEvent(out, trace::PacketRejected{from, kindOf(message), reason});
}

}  // namespace qs::zab
