// Events and message contents of Multi-Paxos. Included by record.h.
//
// An `entry` is a fingerprint that distinguishes the entries of one slot, and a `label` summarizes the entry in
// untranslated protocol terms, such as "setData /a". Executing a slot yields a transaction whose zxid is the slot.
#pragma once

#include "engine/base/ballot.h"
#include "engine/trace/record/field_list.h"
#include "engine/trace/record/refs.h"

namespace qs::trace {

enum class EntryKind : std::uint8_t {
    Gap,         ///< A no-op for a slot in which no promise reported a vote.
    Leadership,  ///< The last entry of a leader's recovery.
    Request,     ///< A client's request.
    Expiry,      ///< The leader's decision that a session has timed out.
    Cleanup,     ///< The leader's decision to delete a container or a TTL znode.
};

/// The content of a Multi-Paxos message.
struct SentSlot {
    Ballot ballot;  ///< For PREVOTE and REJECT, the highest ballot that the sender has seen.
    /// For ACCEPT and ACCEPTED, their slot. For CHOSEN, SNAPSHOT and a leader's HEARTBEAT, the last executed slot. For
    /// PREVOTE, PREPARE, PROMISE, ASK and ENTRIES, the first slot that the message concerns. Otherwise 0.
    std::uint64_t slot;
    std::uint32_t count;  ///< The votes in a PROMISE, the entries in ENTRIES, or the sessions in a HEARTBEAT.
    TextRef label;        ///< For ACCEPT and FORWARD.
};
QS_FIELDS(SentSlot, ballot, slot, count, label);
/// The leader proposed an entry. `from` is the ballot of the reported vote that it adopted, or unset for a new entry.
struct SlotProposed {
    Ballot ballot;
    std::uint64_t slot;
    std::uint64_t entry;
    Ballot from;
    EntryKind kind;
    TextRef label;
};
QS_FIELDS(SlotProposed, ballot, slot, entry, from, kind, label);
/// An acceptor persisted its vote.
struct SlotAccepted {
    Ballot ballot;
    std::uint64_t slot;
    std::uint64_t entry;
    TextRef label;
};
QS_FIELDS(SlotAccepted, ballot, slot, entry, label);
/// The replica executed an entry that the leader of `origin` had created. An Applied record follows.
struct SlotExecuted {
    std::uint64_t slot;
    std::uint64_t entry;
    Ballot origin;
    EntryKind kind;
    bool hasEffect;  ///< False if the entry was skipped, for example as a duplicate.
};
QS_FIELDS(SlotExecuted, slot, entry, origin, kind, hasEffect);
/// The executed slot held the `number`th request that `server` forwarded after its `boot`th start, and it took effect.
struct RequestExecuted {
    std::uint64_t slot;
    NodeId server;
    std::uint32_t boot;
    std::uint64_t number;
};
QS_FIELDS(RequestExecuted, slot, server, boot, number);

}  // namespace qs::trace
