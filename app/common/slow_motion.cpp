#include "app/common/slow_motion.h"

#include <bit>

#include "engine/base/overload.h"

namespace qs {

bool slow_motion::isHeartbeatOrTimerRecord(const trace::Record& record) {
    if (const auto* sent = trace::as<trace::MessageSent>(record)) return trace::isHeartbeat(sent->kind);
    if (const auto* received = trace::as<trace::MessageReceived>(record)) return trace::isHeartbeat(received->kind);
    return isOneOf<trace::TimerSet, trace::TimerFired>(record.event);
}

bool slow_motion::isEarlyCommit(const trace::Record& record, int voters) {
    const auto* committed = trace::as<trace::Committed>(record);
    return committed && std::popcount(committed->acks) < voters;
}

bool slow_motion::isValueAdopted(const trace::Record& record) {
    const auto* proposed = trace::as<trace::ValueProposed>(record);
    return proposed && proposed->reporter;
}

}  // namespace qs
