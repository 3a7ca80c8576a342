// The first record of a consensus module's log file, which ties the file to its server and its snapshot. In Jute:
//
//   header = ustring owner, i64 last slot of the snapshot, i64 ensemble ID
#pragma once

#include "engine/protocols/request_log/consensus.h"

namespace qs::request_log {

struct LogHeader {
    std::string owner;  ///< Describes the replica that may use the file.
    Zxid snapshotSlot;
    std::uint64_t ensembleId = 0;
};

void writeLogHeader(codec::JuteWriter& w, std::string_view owner, const ReplicatedState& snapshot);
LogHeader readLogHeader(codec::JuteReader& r);
/// Fails, naming the file, if the log has another owner or does not continue `snapshot`.
Result<void> checkLogHeader(const LogHeader& header, std::string_view owner, const ReplicatedState& snapshot,
                            const Formats& formats);

}  // namespace qs::request_log
