#include "engine/protocols/raft/formats.h"

#include "engine/base/overload.h"
#include "engine/protocols/common/record_log.h"
#include "engine/protocols/request_log/log_header.h"

namespace qs::raft {

namespace {

constexpr std::string_view LogMagic = "QSRFLOG1";
enum FrameType : std::int32_t {
    VoteFrame = 1,
    VoteReplyFrame,
    AppendFrame,
    AppendReplyFrame,
    ForwardFrame,
    ReportFrame
};
enum RecordType : std::int32_t { HeaderRecord, VoteRecord, EntryRecord };

/// Writes each value according to its type.
void writeAll(codec::JuteWriter& w, const auto&... values) {
    const overload write{
        [&w](bool value) { w.writeBool(value); },
        [&w](OneOf<Term, std::int32_t, FrameType, RecordType> auto value) {
            w.writeInt32(static_cast<std::int32_t>(value));
        },
        [&w](Index value) { w.writeInt64(static_cast<std::int64_t>(value)); },
        [&w](VirtualTime time) { w.writeInt64(time.us); },
        [&w](const RequestId& id) { writeRequestId(w, id); },
        [&w](const EntryPtr& entry) { writeEntry(w, *entry); },
    };
    (write(values), ...);
}

Term readTerm(codec::JuteReader& r) {
    return static_cast<Term>(r.readInt32());
}

Index readIndex(codec::JuteReader& r) {
    const std::int64_t out = r.readInt64();
    if (out < 0) r.setError("negative index or time");
    return static_cast<Index>(out);
}

VirtualTime readTime(codec::JuteReader& r) {
    return VirtualTime{static_cast<std::int64_t>(readIndex(r))};
}

AppendEntries readAppendEntries(codec::JuteReader& r) {
    AppendEntries out{readTerm(r),  readIndex(r), readTerm(r),
                      readIndex(r), r.readBool(), {readTime(r), readTime(r), readRequestId(r)}};
    if (const std::int64_t echo = r.readInt64(); echo >= 0) out.contact.echo = VirtualTime{echo};
    for (std::int32_t left = r.readInt32(); left > 0 && r.ok(); --left) {
        const EntryPtr entry = out.entries.emplace_back(readEntry(r));
        if (!entry) break;
        const Term term = out.entries.front()->origin.round();
        if (entry->origin != toBallot(term) || term == 0 || term < out.prevLogTerm || term > out.term)
            r.setError("an entry has an invalid term");
    }
    return out;
}

Message readMessage(codec::JuteReader& r) {
    switch (r.readInt32()) {
        case VoteFrame:
            return RequestVote{readTerm(r), readIndex(r), readTerm(r), r.readBool()};
        case VoteReplyFrame:
            return RequestVoteReply{readTerm(r), r.readBool(), r.readBool()};
        case AppendFrame:
            return readAppendEntries(r);
        case AppendReplyFrame:
            return AppendEntriesReply{readTerm(r),  r.readBool(), readIndex(r), readTerm(r),
                                      readIndex(r), r.readBool(), readTime(r),  readTime(r)};
        case ReportFrame:
            return readSessionReport(r);
        case ForwardFrame:
            return Forward{readRequest(r)};
        default:
            r.setError("unknown type");
            return {};
    }
}

/// Returns an upper bound of the size of a record or a message that has only this entry, which may be null.
std::size_t capacityFor(const Entry* entry) {
    return 96 + (entry ? entry->size() : 0);
}

void appendOperation(std::string& records, const DurableOp& op) {
    codec::JuteWriter w;
    w.reserve(capacityFor(entryOf(op)));
    if (const auto* vote = std::get_if<SaveVote>(&op)) {
        writeAll(w, VoteRecord, vote->currentTerm, std::int32_t{vote->votedFor.toByte()}, vote->boot);
    } else {
        const auto& saved = std::get<SaveEntry>(op);
        writeAll(w, EntryRecord, saved.index, saved.prevTerm, saved.commitIndex, saved.entry);
    }
    protocols::appendRecord(records, w.bytes());
}

/// Returns false if the record is malformed.
bool applyRecord(std::string_view content, DurableState& state, std::optional<LogHeader>& header) {
    constexpr Index RecentEntries = 1000;
    codec::JuteReader r(content);
    const std::int32_t type = r.readInt32();
    if (type == HeaderRecord) header = readLogHeader(r);
    if (type == VoteRecord)
        state.apply(SaveVote{readTerm(r), NodeId::fromByte(readServerId(r).toByte()),
                             static_cast<std::uint32_t>(r.readInt32())});
    if (type == EntryRecord) {
        const SaveEntry saved{readIndex(r), readTerm(r), readIndex(r), readEntry(r)};
        if (!r.ok()) return false;
        state.apply(saved);
        for (Log& log = state.log; log.baseIndex() + RecentEntries < std::min(saved.commitIndex, log.lastIndex());
             log.discardFirst())
            execute(state.snapshot, *log.at(log.baseIndex() + 1));
    }
    return type >= HeaderRecord && type <= EntryRecord && header && r.ok() && r.remaining() == 0;
}

}  // namespace

std::string encodeFrame(const Message& message) {
    codec::JuteWriter w;
    w.reserve(capacityFor(nullptr));
    const overload write{
        [&w](const RequestVote& m) { writeAll(w, VoteFrame, m.term, m.lastLogIndex, m.lastLogTerm, m.isPreVote); },
        [&w](const RequestVoteReply& m) { writeAll(w, VoteReplyFrame, m.term, m.voteGranted, m.isPreVote); },
        [&w](const AppendEntries& m) {
            std::size_t capacity = 0;
            for (const EntryPtr& entry : m.entries)
                capacity += capacityFor(entry.get());
            w.reserve(capacity);
            const auto& [sentAt, quorumAge, lastReceived, echo] = m.contact;
            writeAll(w, AppendFrame, m.term, m.prevLogIndex, m.prevLogTerm, m.leaderCommit, m.isHeartbeat, sentAt,
                     quorumAge, lastReceived, echo.value_or(VirtualTime{-1}),
                     static_cast<std::int32_t>(m.entries.size()));
            for (const EntryPtr& entry : m.entries)
                writeAll(w, entry);
        },
        [&w](const AppendEntriesReply& m) {
            writeAll(w, AppendReplyFrame, m.term, m.success, m.index, m.conflictTerm, m.conflictIndex, m.isHeartbeat,
                     m.sentAt, m.echo);
        },
        [&w](const SessionReport& m) {
            writeAll(w, ReportFrame);
            writeSessionReport(w, m);
        },
        [&w](const Forward& m) {
            writeAll(w, ForwardFrame);
            w.writeString(m.request->encoded);
        },
        [](const InstallSnapshot&) { QS_CHECK(false); },
    };
    std::visit(write, message);
    return protocols::encodeRecordBatch(w.bytes());
}

Result<Message> decodeMessage(const MessageFrame& frame) {
    codec::JuteReader r(frame.payload);
    Message out = readMessage(r);
    QS_TRY(frame.checkConsumed(r));
    return out;
}

std::string encodeRecords(std::span<const Persist> persists) {
    std::string out;
    std::size_t capacity = 0;
    for (const Persist& persist : persists)
        capacity += capacityFor(entryOf(persist.op));
    out.reserve(capacity);
    for (const Persist& persist : persists)
        appendOperation(out, persist.op);
    return out;
}

std::string encodeLog(const DurableState& state, std::string_view owner) {
    codec::JuteWriter header;
    writeAll(header, HeaderRecord);
    writeLogHeader(header, owner, state.snapshot);
    std::string records = protocols::encodeRecord(header.bytes());
    for (const DurableOp& op : state.operations())
        appendOperation(records, op);
    return std::string(LogMagic) + protocols::encodeRecordBatch(records);
}

Result<DecodedLog<DurableState>> decodeLog(std::string_view bytes, const ReplicatedState& snapshot,
                                           std::string_view owner) {
    if (!bytes.starts_with(LogMagic)) return Error{RaftFormats.logFile, "not a Raft log file of version 1"};
    DurableState state;
    state.compact(snapshot);
    std::optional<LogHeader> header;
    const auto apply = [&](std::string_view content) { return applyRecord(content, state, header); };
    const auto validBytes = protocols::readRecordLog(bytes, LogMagic.size(), RaftFormats.logFile, apply);
    QS_TRY(validBytes);
    QS_TRY(checkLogHeader(header.value(), owner, snapshot, RaftFormats));
    // A snapshot can reach the disk before the term in which its last entries arrived.
    state.apply(SaveVote{state.log.lastTerm(), {}, state.vote.boot});
    return DecodedLog<DurableState>{std::move(state), *validBytes};
}

}  // namespace qs::raft
