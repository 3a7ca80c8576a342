// The log file that holds a replica's DurableState, together with a snapshot (request_log/snapshot_file.h).
//
// The log has the magic "QSPXLOG1", whose last character is the version of the format, and the layout of
// common/record_log.h. The content of each record is in Jute:
//
//   content = i32 0, i32 boot number
//           | i32 1, i64 promised ballot
//           | i32 2, i64 slot, i64 ballot, entry (see request_log/entry.h)
//           | i32 3, ustring owner, i64 last slot of the snapshot, i64 ensemble ID        (the first record)
//           | i32 4, i64 first slot, i64 last slot                                        (see ChosenVotes)
//
// A replica does not start from a corrupt file. If it forgot a vote, a new leader could replace a chosen entry.
#pragma once

#include <span>

#include "engine/protocols/multipaxos/effects.h"

namespace qs::multipaxos {

inline constexpr Formats MultiPaxosFormats{.protocol = Protocol::MultiPaxos,
                                           .wireMagic = "QSMPAXOS",
                                           .rulesVersion = 3,
                                           .logFile = "log.paxos",
                                           .snapshotFile = "snapshot.paxos",
                                           .snapshotMagic = "QSPXSNP1"};

/// Leaves out SaveVote::chosen, which has its own record.
std::string encodeRecord(const DurableOp& op);
std::string encodeRecord(const ChosenVotes& chosen);
/// Encodes the records of one write.
std::string encodeRecords(std::span<const Persist> persists);
/// Encodes a complete log that continues the snapshot in `state`. `owner` describes the replica that may use the file.
std::string encodeLog(const DurableState& state, std::string_view owner);

/// The result's snapshot includes the following votes, as far as the log records them as chosen.
/// Fails if the file has the wrong magic, is corrupt, has another owner, or does not continue `snapshot`.
Result<DecodedLog<DurableState>> decodeLog(std::string_view bytes, const ReplicatedState& snapshot,
                                           std::string_view owner);

}  // namespace qs::multipaxos
