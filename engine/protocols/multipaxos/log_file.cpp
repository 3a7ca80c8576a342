#include "engine/protocols/multipaxos/log_file.h"

#include "engine/base/overload.h"
#include "engine/protocols/common/record_log.h"

namespace qs::multipaxos {

namespace {

constexpr std::string_view LogMagic = "QSPAXOS1";
constexpr std::int32_t BootRecord = 0;
constexpr std::int32_t PromiseRecord = 1;
constexpr std::int32_t VoteRecord = 2;
constexpr std::int32_t SnapshotRecord = 3;

/// Returns false if the record is malformed.
bool applyRecord(std::string_view content, DurableState& state) {
    codec::JuteReader r(content);
    const auto number = [&r] { return static_cast<std::uint64_t>(r.readInt64()); };
    switch (r.readInt32()) {
        case BootRecord:
            state.apply(SaveBootNumber{static_cast<std::uint32_t>(r.readInt32())});
            break;
        case PromiseRecord:
            state.apply(SavePromise{Ballot{number()}});
            break;
        case VoteRecord:
            state.apply(SaveVote{number(), {Ballot{number()}, readEntry(r)}});
            break;
        case SnapshotRecord:
            state.compact(readState(r));
            break;
        default:
            return false;
    }
    return r.ok() && r.remaining() == 0;
}

}  // namespace

std::string encodeRecord(const DurableOp& op) {
    codec::JuteWriter w;
    std::visit(overload{
                   [&](const SaveBootNumber& saved) {
                       w.writeInt32(BootRecord);
                       w.writeInt32(static_cast<std::int32_t>(saved.boot));
                   },
                   [&](const SavePromise& saved) {
                       w.writeInt32(PromiseRecord);
                       w.writeInt64(static_cast<std::int64_t>(saved.ballot.value));
                   },
                   [&](const SaveVote& saved) {
                       w.writeInt32(VoteRecord);
                       w.writeInt64(static_cast<std::int64_t>(saved.slot));
                       w.writeInt64(static_cast<std::int64_t>(saved.vote.ballot.value));
                       writeEntry(w, *saved.vote.entry);
                   },
               },
               op);
    return machine::encodeRecord(w.bytes());
}

std::string encodeLog(const DurableState& state) {
    codec::JuteWriter snapshot;
    snapshot.writeInt32(SnapshotRecord);
    writeState(snapshot, state.snapshot);
    std::string records = machine::encodeRecord(snapshot.bytes());
    records += encodeRecord(SaveBootNumber{state.boot}) + encodeRecord(SavePromise{state.promised});
    for (const auto& [slot, vote] : state.votes)
        records += encodeRecord(SaveVote{slot, vote});
    return std::string(LogMagic) + machine::encodeRecordBatch(records);
}

Result<DecodedLog> decodeLog(std::string_view bytes) {
    if (!bytes.starts_with(LogMagic)) return Error{LogFileName, "not a Multi-Paxos log file of version 1"};
    DecodedLog out;
    const auto apply = [&out](std::string_view content) { return applyRecord(content, out.state); };
    const auto validBytes = machine::readRecordLog(bytes, LogMagic.size(), LogFileName, apply);
    if (!validBytes) return validBytes.error();
    out.validBytes = *validBytes;
    return out;
}

}  // namespace qs::multipaxos
