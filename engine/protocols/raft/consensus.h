// Describes Raft to the request log (engine/protocols/request_log/consensus.h).
#pragma once

#include "engine/protocols/raft/formats.h"
#include "engine/protocols/raft/peer.h"

namespace qs::raft {

struct Consensus : ConsensusModule<Peer, Message, DurableOp, DurableState> {
    static constexpr const Formats& FileAndWireFormats = RaftFormats;

    static Ballot termOf(const Peer& peer) { return Ballot::of(peer.currentTerm(), peer.leaderId()); }
    /// Returns the first slot of all, because the log file always continues the snapshot file and never has a gap.
    static Slot firstRecoverableSlot(const Peer&) { return 1; }
    static constexpr auto DecodeMessage = raft::decodeMessage;
    static constexpr auto DecodeLog = raft::decodeLog;
};

}  // namespace qs::raft
