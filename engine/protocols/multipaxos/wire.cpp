#include "engine/protocols/multipaxos/wire.h"

#include "engine/base/overload.h"
#include "engine/protocols/common/record_log.h"

namespace qs::multipaxos {

namespace {

/// The values are part of the wire format. The request log uses 0, 13 and 14.
enum class FrameType : std::int32_t {
    PreVote = 1,            ///< i64 ballot, i64 slot, bool
    Prepare = 2,            ///< i64 ballot, i64 slot, bool lacksVotes
    Promise = 3,            ///< i64 ballot, i64 slot, vector of { i64 slot, i64 ballot, entry }
    Reject = 4,             ///< i64 ballot
    Forward = 5,            ///< ustring request
    Accept = 6,             ///< i64 ballot, i64 slot, entry
    Accepted = 7,           ///< i64 ballot, i64 slot
    Chosen = 8,             ///< i64 ballot, i64 slot, i64 contact age, i64 echo or -1; times are in microseconds
    Heartbeat = 9,          ///< as Chosen, then i64 time, request ID
    HeartbeatReply = 10,    ///< i64 ballot, i64 time, i64 echo
    Ask = 11,               ///< i64 slot
    Entries = 12,           ///< i64 slot, vector of entries
    PromiseKeepAlive = 15,  ///< i64 ballot, i64 slot
    SessionReport = 16,     ///< see writeSessionReport()
};

void writePromise(codec::JuteWriter& w, const Promise& m) {
    w.write(FrameType::Promise, m.ballot, m.firstOpen);
    w.writeCount(m.votes.size());
    for (const auto& [slot, vote] : m.votes) {
        w.write(slot, vote.ballot);
        writeEntry(w, *vote.entry);
    }
}

/// Writes a CHOSEN, or the start of a heartbeat.
void writeProgress(codec::JuteWriter& w, FrameType type, const Chosen& m) {
    w.write(type, m.ballot, m.firstOpen, m.contactAge);
    writeEcho(w, m.echo);
}

void writeEntries(codec::JuteWriter& w, const Entries& m) {
    w.write(FrameType::Entries, m.first);
    w.writeCount(m.entries.size());
    for (const EntryPtr& entry : m.entries)
        writeEntry(w, *entry);
}

void writeMessage(codec::JuteWriter& w, const Message& message) {
    using Type = FrameType;
    const overload write{
        [&w](const PreVote& m) { w.write(Type::PreVote, m.highest, m.firstOpen, m.hearsReceiver); },
        [&w](const Prepare& m) { w.write(Type::Prepare, m.ballot, m.firstOpen, m.lacksVotes); },
        [&w](const Promise& m) { writePromise(w, m); },
        [&w](const PromiseKeepAlive& m) { w.write(Type::PromiseKeepAlive, m.ballot, m.firstOpen); },
        [&w](const Reject& m) { w.write(Type::Reject, m.highest); },
        [&w](const Forward& m) { w.write(Type::Forward, m.request->encoded); },
        [&w](const Accept& m) {
            w.write(Type::Accept, m.ballot, m.slot);
            writeEntry(w, *m.entry);
        },
        [&w](const Accepted& m) { w.write(Type::Accepted, m.ballot, m.slot); },
        [&w](const Chosen& m) { writeProgress(w, Type::Chosen, m); },
        [&w](const Heartbeat& m) {
            writeProgress(w, Type::Heartbeat, m.progress);
            w.write(m.sentAt);
            writeRequestId(w, m.lastReceived);
        },
        [&w](const HeartbeatReply& m) { w.write(Type::HeartbeatReply, m.ballot, m.sentAt, m.echo); },
        [&w](const SessionReport& m) {
            w.write(Type::SessionReport);
            writeSessionReport(w, m);
        },
        [&w](const Ask& m) { w.write(Type::Ask, m.firstOpen); },
        [&w](const Entries& m) { writeEntries(w, m); },
        [](const Snapshot&) { QS_CHECK(false); },  // SnapshotEncoder encodes a snapshot.
    };
    std::visit(write, message);
}

// The following functions set an error in `r` if the value is invalid.

Ballot readBallot(codec::JuteReader& r) {
    return Ballot{r.readUint64()};
}

/// Only its proposer may send messages for a ballot. Two senders could propose two entries for one slot. (P-05)
Ballot readBallotOf(NodeId sender, codec::JuteReader& r) {
    const Ballot ballot = readBallot(r);
    if (ballot.proposer() != sender) r.setError("the ballot belongs to another server");
    return ballot;
}

Slot readSlot(codec::JuteReader& r) {
    const std::int64_t slot = r.readInt64();
    if (slot < 1) r.setError("invalid slot");
    return static_cast<Slot>(slot);
}

VirtualTime readTime(codec::JuteReader& r) {
    const VirtualTime time{r.readInt64()};
    if (time.us < 0) r.setError("invalid time");
    return time;
}

Promise readPromise(codec::JuteReader& r) {
    Promise out{.ballot = readBallot(r), .firstOpen = readSlot(r), .votes = {}};
    for (std::int32_t left = r.readInt32(); left > 0 && r.ok(); --left) {
        const Slot slot = readSlot(r);
        out.votes.emplace(slot, Vote{.ballot = readBallot(r), .entry = readEntry(r)});
    }
    return out;
}

Chosen readProgress(NodeId sender, codec::JuteReader& r) {
    return {
        .ballot = readBallotOf(sender, r), .firstOpen = readSlot(r), .contactAge = readTime(r), .echo = readEcho(r)};
}

Entries readEntries(codec::JuteReader& r) {
    Entries out{.first = readSlot(r), .entries = {}};
    for (std::int32_t left = r.readInt32(); left > 0 && r.ok(); --left)
        out.entries.push_back(readEntry(r));
    return out;
}

Message readMessage(NodeId sender, codec::JuteReader& r) {
    switch (static_cast<FrameType>(r.readInt32())) {
        case FrameType::PreVote:
            return PreVote{.highest = readBallot(r), .firstOpen = readSlot(r), .hearsReceiver = r.readBool()};
        case FrameType::Prepare:
            return Prepare{.ballot = readBallotOf(sender, r), .firstOpen = readSlot(r), .lacksVotes = r.readBool()};
        case FrameType::Promise:
            return readPromise(r);
        case FrameType::PromiseKeepAlive:
            return PromiseKeepAlive{.ballot = readBallot(r), .firstOpen = readSlot(r)};
        case FrameType::Reject:
            return Reject{.highest = readBallot(r)};
        case FrameType::Forward:
            return Forward{readRequest(r)};
        case FrameType::Accept:
            return Accept{.ballot = readBallotOf(sender, r), .slot = readSlot(r), .entry = readEntry(r)};
        case FrameType::Accepted:
            return Accepted{.ballot = readBallot(r), .slot = readSlot(r)};
        case FrameType::Chosen:
            return readProgress(sender, r);
        case FrameType::Heartbeat:
            return Heartbeat{
                .progress = readProgress(sender, r), .sentAt = readTime(r), .lastReceived = readRequestId(r)};
        case FrameType::HeartbeatReply:
            return HeartbeatReply{.ballot = readBallot(r), .sentAt = readTime(r), .echo = readTime(r)};
        case FrameType::SessionReport:
            return readSessionReport(r);
        case FrameType::Ask:
            return Ask{.firstOpen = readSlot(r)};
        case FrameType::Entries:
            return readEntries(r);
        default:
            r.setError("unknown type");
            return {};
    }
}

}  // namespace

std::string encodeFrame(const Message& message) {
    constexpr std::size_t TypicalBytes = 256;  // A message with one small entry needs only one allocation.
    codec::JuteWriter w;
    w.reserve(TypicalBytes);
    writeMessage(w, message);
    return protocols::encodeRecordBatch(w.bytes());
}

Result<Message> decodeMessage(const MessageFrame& frame) {
    codec::JuteReader r(frame.payload);
    Message out = readMessage(frame.sender, r);
    QS_TRY(frame.checkConsumed(r));
    return out;
}

}  // namespace qs::multipaxos
