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

/// Sets an error in `r` if the number is negative.
Index readIndex(codec::JuteReader& r) {
    const std::int64_t out = r.readInt64();
    if (out < 0) r.setError("negative index or time");
    return static_cast<Index>(out);
}

/// A time has the encoding of an index, and must not be negative either.
VirtualTime readTime(codec::JuteReader& r) {
    return VirtualTime{static_cast<std::int64_t>(readIndex(r))};
}

AppendEntries readAppendEntries(codec::JuteReader& r) {
    AppendEntries out{.term = r.readUint32(),
                      .prevLogIndex = readIndex(r),
                      .prevLogTerm = r.readUint32(),
                      .leaderCommit = readIndex(r),
                      .isHeartbeat = r.readBool(),
                      .contact = {.sentAt = readTime(r), .quorumAge = readTime(r), .lastReceived = readRequestId(r)}};
    out.contact.echo = readEcho(r);

    for (std::int32_t left = r.readInt32(); left > 0 && r.ok(); --left) {
        const EntryPtr entry = readEntry(r);
        if (!entry) break;
        out.entries.push_back(entry);

        // A batch has one term. Terms never decrease along a log, and no entry is newer than its sender's term.
        const Term batchTerm = termOf(*out.entries.front());
        const bool hasBatchTerm = entry->origin == toBallot(batchTerm);
        const bool isTermPossible = batchTerm != 0 && batchTerm >= out.prevLogTerm && batchTerm <= out.term;
        if (!hasBatchTerm || !isTermPossible) r.setError("an entry has an invalid term");
    }
    return out;
}

/// Sets an error in `r` if the message is invalid.
Message readMessage(codec::JuteReader& r) {
    switch (r.readInt32()) {
        case VoteFrame:
            return RequestVote{.term = r.readUint32(),
                               .lastLogIndex = readIndex(r),
                               .lastLogTerm = r.readUint32(),
                               .isPreVote = r.readBool()};
        case VoteReplyFrame:
            return RequestVoteReply{.term = r.readUint32(), .voteGranted = r.readBool(), .isPreVote = r.readBool()};
        case AppendFrame:
            return readAppendEntries(r);
        case AppendReplyFrame:
            return AppendEntriesReply{.term = r.readUint32(),
                                      .success = r.readBool(),
                                      .index = readIndex(r),
                                      .conflictTerm = r.readUint32(),
                                      .conflictIndex = readIndex(r),
                                      .isHeartbeat = r.readBool(),
                                      .sentAt = readTime(r),
                                      .echo = readTime(r)};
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
    constexpr std::size_t MaxFixedBytes = 96;
    return entry ? MaxFixedBytes + entry->size() : MaxFixedBytes;
}

void writeAppendEntries(codec::JuteWriter& w, const AppendEntries& m) {
    std::size_t capacity = 0;
    for (const EntryPtr& entry : m.entries)
        capacity += capacityFor(entry.get());
    w.reserve(capacity);

    w.write(AppendFrame, m.term, m.prevLogIndex, m.prevLogTerm, m.leaderCommit, m.isHeartbeat, m.contact.sentAt,
            m.contact.quorumAge);
    writeRequestId(w, m.contact.lastReceived);
    writeEcho(w, m.contact.echo);
    w.writeCount(m.entries.size());
    for (const EntryPtr& entry : m.entries)
        writeEntry(w, *entry);
}

/// Appends the record of a SaveVote or a SaveEntry.
void appendOperation(std::string& records, const DurableOp& op) {
    codec::JuteWriter w;
    w.reserve(capacityFor(entryOf(op)));
    if (const auto* vote = std::get_if<SaveVote>(&op)) {
        w.write(VoteRecord, vote->currentTerm, std::int32_t{vote->votedFor.toByte()}, vote->boot);
    } else {
        const auto& saved = std::get<SaveEntry>(op);
        w.write(EntryRecord, saved.index, saved.prevTerm, saved.commitIndex);
        writeEntry(w, *saved.entry);
    }
    protocols::appendRecord(records, w.bytes());
}

SaveVote readVoteRecord(codec::JuteReader& r) {
    const Term currentTerm = r.readUint32();
    const NodeId votedFor = NodeId::fromByte(readServerId(r).toByte());
    const auto boot = r.readUint32();
    return {.currentTerm = currentTerm, .votedFor = votedFor, .boot = boot};
}

SaveEntry readEntryRecord(codec::JuteReader& r) {
    return {.index = readIndex(r), .prevTerm = r.readUint32(), .commitIndex = readIndex(r), .entry = readEntry(r)};
}

/// During recovery, executes the older committed entries on the snapshot and discards them, so that a long log need not
/// fit into memory. The recent ones stay, for followers that are slightly behind.
void applyOldEntries(DurableState& state, Index commitIndex) {
    constexpr Index RecentEntries = 1000;
    Log& log = state.log;
    const Index lastCommitted = std::min(commitIndex, log.lastIndex());
    while (log.baseIndex() + RecentEntries < lastCommitted) {
        execute(state.snapshot, *log.at(log.baseIndex() + 1));
        log.discardFirst();
    }
}

/// Applies one record of the log file to `state` or `header`. Returns false if the record is malformed, or if the file
/// does not start with its header.
bool applyRecord(std::string_view content, DurableState& state, std::optional<LogHeader>& header) {
    codec::JuteReader r(content);
    switch (r.readInt32()) {
        case HeaderRecord:
            header = readLogHeader(r);
            break;
        case VoteRecord:
            state.apply(readVoteRecord(r));
            break;
        case EntryRecord: {
            const SaveEntry saved = readEntryRecord(r);
            if (!r.ok()) return false;
            state.apply(saved);
            applyOldEntries(state, saved.commitIndex);
            break;
        }
        default:
            return false;
    }
    return header && r.ok() && r.remaining() == 0;
}

}  // namespace

std::string encodeFrame(const Message& message) {
    codec::JuteWriter w;
    w.reserve(capacityFor(nullptr));
    const overload write{
        [&w](const RequestVote& m) { w.write(VoteFrame, m.term, m.lastLogIndex, m.lastLogTerm, m.isPreVote); },
        [&w](const RequestVoteReply& m) { w.write(VoteReplyFrame, m.term, m.voteGranted, m.isPreVote); },
        [&w](const AppendEntries& m) { writeAppendEntries(w, m); },
        [&w](const AppendEntriesReply& m) {
            w.write(AppendReplyFrame, m.term, m.success, m.index, m.conflictTerm, m.conflictIndex, m.isHeartbeat,
                    m.sentAt, m.echo);
        },
        [&w](const SessionReport& m) {
            w.write(ReportFrame);
            writeSessionReport(w, m);
        },
        [&w](const Forward& m) { w.write(ForwardFrame, m.request->encoded); },
        [](const InstallSnapshot&) { QS_CHECK(false); },  // SnapshotEncoder encodes a snapshot.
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
    std::size_t capacity = 0;
    for (const Persist& persist : persists)
        capacity += capacityFor(entryOf(persist.op));

    std::string out;
    out.reserve(capacity);
    for (const Persist& persist : persists)
        appendOperation(out, persist.op);
    return out;
}

std::string encodeLog(const DurableState& state, std::string_view owner) {
    codec::JuteWriter header;
    header.write(HeaderRecord);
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

    // A snapshot can reach the disk before the term in which its last entries arrived. apply() keeps a later term.
    state.apply(SaveVote{.currentTerm = state.log.lastTerm(), .votedFor = {}, .boot = state.vote.boot});
    return DecodedLog<DurableState>{.state = std::move(state), .validBytes = *validBytes};
}

}  // namespace qs::raft
