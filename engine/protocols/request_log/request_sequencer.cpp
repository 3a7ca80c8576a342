#include "engine/protocols/request_log/request_sequencer.h"

namespace qs::request_log {

void RequestSequencer::start(const Membership& membership, const ReplicatedState& state) {
    for (const NodeId server : membership.allMembers().nodes())
        m_origins.emplace(server, Origin{.lastProposed = state.lastRequestOf(server)});
}

}  // namespace qs::request_log
