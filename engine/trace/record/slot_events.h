// Events and message contents of Multi-Paxos and Raft. Included by record.h.
//
// An `entry` is a fingerprint that distinguishes the entries of one slot, and a `label` summarizes the entry in
// untranslated protocol terms, such as "setData /a". Executing a slot yields a transaction whose zxid is the slot.
//
// In Raft, a slot is an index, and a ballot is a term and has no proposer. SlotAccepted has the term of the entry, and
// also removes the entries that followed on that disk.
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

/// The content of a Multi-Paxos or Raft message. In Raft, `slot` is the last entry that the message carries or
/// acknowledges, `count` is the number of entries, and `label` is a phrase that describes all fields.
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

/// A Raft server persisted its currentTerm and its vote, which may be unset.
struct VoteSaved {
    std::uint32_t term;
    NodeId voteFor;
};
QS_FIELDS(VoteSaved, term, voteFor);

/// A Raft follower appended entries of `term` in place of `removed` conflicting ones. They are not durable yet.
struct EntriesAppended {
    std::uint32_t term;
    std::uint64_t first;
    std::uint64_t last;
    std::uint64_t removed;
};
QS_FIELDS(EntriesAppended, term, first, last, removed);

/// A reply changed what the Raft leader knows about the log of a follower.
struct FollowerProgressed {
    NodeId follower;
    std::uint64_t nextIndex;
    std::uint64_t matchIndex;
};
QS_FIELDS(FollowerProgressed, follower, nextIndex, matchIndex);

/// A Raft follower persisted the leader's snapshot in place of its whole log.
struct SnapshotInstalled {
    std::uint64_t lastIndex;
};
QS_FIELDS(SnapshotInstalled, lastIndex);

}  // namespace qs::trace
