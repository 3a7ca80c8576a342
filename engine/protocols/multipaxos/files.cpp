#include "engine/protocols/multipaxos/files.h"

#include "engine/base/overload.h"
#include "engine/protocols/common/record_log.h"
#include "engine/protocols/request_log/log_header.h"

namespace qs::multipaxos {

namespace {

constexpr const char* LogFileName = MultiPaxosFormats.logFile;
constexpr std::string_view LogMagic = "QSPXLOG1";
constexpr std::int32_t BootRecord = 0;
constexpr std::int32_t PromiseRecord = 1;
constexpr std::int32_t VoteRecord = 2;
constexpr std::int32_t HeaderRecord = 3;
constexpr std::int32_t ChosenRecord = 4;

/// During recovery, executes the votes that the log records as chosen on the snapshot, and drops them. Slots are
/// executed only in order, so this stops at the first slot whose chosen entry is unknown.
void executeVotes(const ChosenVotes& chosen, DurableState& state) {
    const Slot firstOpen = state.snapshot.firstOpenSlot();
    const bool leavesGap = chosen.first > firstOpen;
    if (leavesGap) return;

    for (Slot slot = firstOpen; slot <= chosen.last; ++slot) {
        const auto vote = state.votes.find(slot);
        if (vote == state.votes.end()) return;

        execute(state.snapshot, *vote->second.entry);
        state.votes.erase(vote);
    }
}

/// Applies one record of the log file to `state` or `header`. Returns false if the record is malformed, or if the file
/// does not start with its header.
bool applyRecord(std::string_view content, DurableState& state, std::optional<LogHeader>& header) {
    codec::JuteReader r(content);
    switch (r.readInt32()) {
        case BootRecord:
            state.apply(SaveBootNumber{r.readUint32()});
            break;
        case PromiseRecord:
            state.apply(SavePromise{Ballot{r.readUint64()}});
            break;
        case VoteRecord:
            state.apply(
                SaveVote{.slot = r.readUint64(), .vote = {.ballot = Ballot{r.readUint64()}, .entry = readEntry(r)}});
            break;
        case ChosenRecord:
            executeVotes({.first = r.readUint64(), .last = r.readUint64()}, state);
            break;
        case HeaderRecord:
            header = readLogHeader(r);
            break;
        default:
            return false;
    }
    return header && r.ok() && r.remaining() == 0;
}

}  // namespace

std::string encodeRecord(const DurableOp& op) {
    codec::JuteWriter w;
    const overload write{
        [&](const SaveBootNumber& saved) { w.write(BootRecord, saved.boot); },
        [&](const SavePromise& saved) { w.write(PromiseRecord, saved.ballot); },
        [&](const SaveVote& saved) {
            w.write(VoteRecord, saved.slot, saved.vote.ballot);
            writeEntry(w, *saved.vote.entry);
        },
    };
    std::visit(write, op);
    return protocols::encodeRecord(w.bytes());
}

std::string encodeRecord(const ChosenVotes& chosen) {
    codec::JuteWriter w;
    w.write(ChosenRecord, chosen.first, chosen.last);
    return protocols::encodeRecord(w.bytes());
}

std::string encodeRecords(std::span<const Persist> persists) {
    std::string out;
    const SaveVote* lastVote = nullptr;
    for (const Persist& persist : persists) {
        if (const auto* vote = std::get_if<SaveVote>(&persist.op)) lastVote = vote;
        out += encodeRecord(persist.op);
    }

    // Only the latest range of chosen votes is saved, once for the whole write.
    if (lastVote) out += encodeRecord(lastVote->chosen);
    return out;
}

std::string encodeLog(const DurableState& state, std::string_view owner) {
    codec::JuteWriter header;
    header.write(HeaderRecord);
    writeLogHeader(header, owner, state.snapshot);

    std::string records = protocols::encodeRecord(header.bytes());
    for (const DurableOp& op : state.operations())
        records += encodeRecord(op);
    return std::string(LogMagic) + protocols::encodeRecordBatch(records);
}

Result<DecodedLog<DurableState>> decodeLog(std::string_view bytes, const ReplicatedState& snapshot,
                                           std::string_view owner) {
    if (!bytes.starts_with(LogMagic)) return Error{LogFileName, "not a Multi-Paxos log file of version 1"};

    DurableState state{.snapshot = snapshot};
    std::optional<LogHeader> header;
    const auto apply = [&](std::string_view content) { return applyRecord(content, state, header); };
    const auto validBytes = protocols::readRecordLog(bytes, LogMagic.size(), LogFileName, apply);
    QS_TRY(validBytes);
    QS_TRY(checkLogHeader(header.value(), owner, snapshot, MultiPaxosFormats));
    return DecodedLog<DurableState>{.state = std::move(state), .validBytes = *validBytes};
}

}  // namespace qs::multipaxos
