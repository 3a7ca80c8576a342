// Describes Multi-Paxos to the request log (engine/protocols/request_log/consensus.h).
#pragma once

#include "engine/protocols/multipaxos/files.h"
#include "engine/protocols/multipaxos/peer.h"
#include "engine/protocols/multipaxos/wire.h"

namespace qs::multipaxos {

struct Consensus : ConsensusModule<Peer, Message, DurableOp, DurableState> {
    static constexpr const Formats& FileAndWireFormats = MultiPaxosFormats;

    /// Returns the term that the peer leads, follows or supports.
    static Term termOf(const Peer& peer) { return peer.ballot(); }
    /// Returns the slot from which a restarted peer could execute the entries in its own log file. Entries that were
    /// fetched from another replica are not in that file. If they leave a gap after the snapshot, the server saves the
    /// next snapshot sooner.
    static Slot firstRecoverableSlot(const Peer& peer) { return peer.chosenVotes().first; }
    static constexpr auto DecodeMessage = multipaxos::decodeMessage;
    static constexpr auto DecodeLog = multipaxos::decodeLog;
};

}  // namespace qs::multipaxos
