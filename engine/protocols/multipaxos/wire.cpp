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

/// Starts a payload with its type and its leading i64 members.
codec::JuteWriter startPayload(FrameType type, std::initializer_list<std::uint64_t> numbers = {}) {
    codec::JuteWriter w;
    w.reserve(256);
    w.writeInt32(static_cast<std::int32_t>(type));
    for (const std::uint64_t number : numbers)
        w.writeInt64(static_cast<std::int64_t>(number));
    return w;
}

codec::JuteWriter payloadOf(const Message& message) {
    using Type = FrameType;
    codec::JuteWriter w;
    const auto writeProgress = [&w](Type type, const Chosen& m) {
        w = startPayload(type, {m.ballot.value, m.firstOpen});
        w.writeInt64(m.contactAge.us);
        w.writeInt64(m.echo ? m.echo->us : -1);
    };
    const overload write{
        [&](const PreVote& m) {
            w = startPayload(Type::PreVote, {m.highest.value, m.firstOpen});
            w.writeBool(m.hearsReceiver);
        },
        [&](const Prepare& m) {
            w = startPayload(Type::Prepare, {m.ballot.value, m.firstOpen});
            w.writeBool(m.lacksVotes);
        },
        [&](const Promise& m) {
            w = startPayload(Type::Promise, {m.ballot.value, m.firstOpen});
            w.writeInt32(static_cast<std::int32_t>(m.votes.size()));
            for (const auto& [slot, vote] : m.votes) {
                w.writeInt64(static_cast<std::int64_t>(slot));
                w.writeInt64(static_cast<std::int64_t>(vote.ballot.value));
                writeEntry(w, *vote.entry);
            }
        },
        [&](const PromiseKeepAlive& m) {
            w = startPayload(Type::PromiseKeepAlive, {m.ballot.value, m.firstOpen});
        },
        [&](const Reject& m) { w = startPayload(Type::Reject, {m.highest.value}); },
        [&](const Forward& m) {
            w = startPayload(Type::Forward);
            w.writeString(m.request->encoded);
        },
        [&](const Accept& m) {
            w = startPayload(Type::Accept, {m.ballot.value, m.slot});
            writeEntry(w, *m.entry);
        },
        [&](const Accepted& m) {
            w = startPayload(Type::Accepted, {m.ballot.value, m.slot});
        },
        [&](const Chosen& m) { writeProgress(Type::Chosen, m); },
        [&](const Heartbeat& m) {
            writeProgress(Type::Heartbeat, m.progress);
            w.writeInt64(m.sentAt.us);
            writeRequestId(w, m.lastReceived);
        },
        [&](const HeartbeatReply& m) {
            w = startPayload(Type::HeartbeatReply, {m.ballot.value});
            w.writeInt64(m.sentAt.us);
            w.writeInt64(m.echo.us);
        },
        [&](const SessionReport& m) {
            w = startPayload(Type::SessionReport);
            writeSessionReport(w, m);
        },
        [&](const Ask& m) { w = startPayload(Type::Ask, {m.firstOpen}); },
        [&](const Entries& m) {
            w = startPayload(Type::Entries, {m.first});
            w.writeInt32(static_cast<std::int32_t>(m.entries.size()));
            for (const EntryPtr& entry : m.entries)
                writeEntry(w, *entry);
        },
        [](const Snapshot&) { QS_CHECK(false); },
    };
    std::visit(write, message);
    return w;
}

/// Reads a message from `sender`. Sets an error in `r` if it is invalid.
Message readMessage(FrameType type, NodeId sender, codec::JuteReader& r) {
    const auto ballot = [&r] { return Ballot{static_cast<std::uint64_t>(r.readInt64())}; };
    const auto ownBallot = [&] {
        const Ballot out = ballot();
        if (out.proposer() != sender) r.setError("the ballot belongs to another server");
        return out;
    };
    const auto slot = [&r] {
        const std::int64_t out = r.readInt64();
        if (out < 1) r.setError("invalid slot");
        return static_cast<Slot>(out);
    };
    const auto microseconds = [&r] {
        const VirtualTime out{r.readInt64()};
        if (out.us < 0) r.setError("invalid time");
        return out;
    };
    const auto progress = [&] {
        Chosen out{ownBallot(), slot(), microseconds()};
        if (const std::int64_t echo = r.readInt64(); echo >= 0) out.echo = VirtualTime{echo};
        return out;
    };
    const auto forEachElement = [&r](const auto& read) {
        for (std::int32_t left = r.readInt32(); left > 0 && r.ok(); --left)
            read();
    };
    switch (type) {
        case FrameType::PreVote:
            return PreVote{ballot(), slot(), r.readBool()};
        case FrameType::Prepare:
            return Prepare{ownBallot(), slot(), r.readBool()};
        case FrameType::Promise: {
            Promise out{ballot(), slot(), {}};
            forEachElement([&] { out.votes.insert({slot(), Vote{ballot(), readEntry(r)}}); });
            return out;
        }
        case FrameType::PromiseKeepAlive:
            return PromiseKeepAlive{ballot(), slot()};
        case FrameType::Reject:
            return Reject{ballot()};
        case FrameType::Forward:
            return Forward{readRequest(r)};
        case FrameType::Accept:
            return Accept{ownBallot(), slot(), readEntry(r)};
        case FrameType::Accepted:
            return Accepted{ballot(), slot()};
        case FrameType::Chosen:
            return progress();
        case FrameType::Heartbeat:
            return Heartbeat{progress(), microseconds(), readRequestId(r)};
        case FrameType::HeartbeatReply:
            return HeartbeatReply{ballot(), microseconds(), microseconds()};
        case FrameType::SessionReport:
            return readSessionReport(r);
        case FrameType::Ask:
            return Ask{slot()};
        case FrameType::Entries: {
            Entries out{slot(), {}};
            forEachElement([&] { out.entries.push_back(readEntry(r)); });
            return out;
        }
        default:
            r.setError("unknown type");
            return {};
    }
}

}  // namespace

std::string encodeFrame(const Message& message) {
    return protocols::encodeRecordBatch(payloadOf(message).bytes());
}

Result<Message> decodeMessage(const MessageFrame& frame) {
    codec::JuteReader r(frame.payload);
    Message out = readMessage(static_cast<FrameType>(r.readInt32()), frame.sender, r);
    QS_TRY(frame.checkConsumed(r));
    return out;
}

}  // namespace qs::multipaxos
