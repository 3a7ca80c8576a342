// Raft's messages and its log file in Jute. A term is an i32, an index is an i64, and a time is an i64 in microseconds.
// request_log/entry.h specifies the entries.
//
// The messages are frames of the stream in request_log/wire.h, which also carries InstallSnapshot:
//
//   payload = i32 1, term, lastLogIndex, lastLogTerm, bool isPreVote
//           | i32 2, term, bool voteGranted, bool isPreVote
//           | i32 3, term, prevLogIndex, prevLogTerm, leaderCommit, bool isHeartbeat, sentAt, quorumAge, request ID,
//                    echo or -1, vector of entries
//           | i32 4, term, bool success, index, conflictTerm, conflictIndex, bool isHeartbeat, sentAt, echo
//           | i32 5, ustring request
//           | i32 6, vector of { i64 session, i32 timeout }
//
// The log has the magic "QSRFLOG1", whose last character is the version, and the layout of common/record_log.h:
//
//   content = i32 0, header (the first record; see request_log/log_header.h)
//           | i32 1, currentTerm, i32 votedFor or 0, i32 boot number
//           | i32 2, index, prevTerm, commitIndex, entry
#pragma once

#include <span>

#include "engine/protocols/raft/effects.h"
#include "engine/protocols/request_log/wire.h"

namespace qs::raft {

inline constexpr Formats RaftFormats{.protocol = Protocol::Raft,
                                     .wireMagic = "QSRAFTPR",
                                     .rulesVersion = 2,
                                     .logFile = "log.raft",
                                     .snapshotFile = "snapshot.raft",
                                     .snapshotMagic = "QSRFSNP1"};

/// Requires: the message is not an InstallSnapshot.
std::string encodeFrame(const Message& message);
/// Fails, naming the frame, if it is not a valid message.
Result<Message> decodeMessage(const MessageFrame& frame);

/// Encodes the records of one write. Requires: none is a SaveSnapshot.
std::string encodeRecords(std::span<const Persist> persists);
/// Encodes a complete log that continues the snapshot in `state`. `owner` describes the replica that may use the file.
std::string encodeLog(const DurableState& state, std::string_view owner);
/// The result's snapshot includes the older committed entries of a long log. Fails if the file has the wrong magic, is
/// corrupt, has another owner, or does not continue `snapshot`.
Result<DecodedLog<DurableState>> decodeLog(std::string_view bytes, const ReplicatedState& snapshot,
                                           std::string_view owner);

}  // namespace qs::raft
