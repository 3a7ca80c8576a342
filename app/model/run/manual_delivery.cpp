#include "app/model/run/manual_delivery.h"

namespace qs::model {

std::optional<command::Command> nextManualStepCommand(const ClusterState& state, std::uint64_t selected,
                                                      const LiveStatus& live) {
    if (!live.hintedCommand().isEmpty()) return command::parse(live.hintedCommand().toStdString()).value();
    const InFlightMessage* next = nextToDeliver(state, selected);
    if (!next) return std::nullopt;
    return deliverCommand(next->from, next->message, next->sentSeq);
}

}  // namespace qs::model
