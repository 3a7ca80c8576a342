#include "engine/protocols/multipaxos/wire.h"

#include <utility>

#include "engine/base/format.h"
#include "engine/base/overload.h"
#include "engine/protocols/common/record_log.h"

namespace qs::multipaxos {

namespace {

/// The values are part of the wire format.
enum class FrameType : std::int32_t {
    Hello = 0,              ///< i32 RulesVersion, i32 sender, ustring members, i64 ensemble ID
    PreVote = 1,            ///< i64 ballot, i64 slot, bool
    Prepare = 2,            ///< i64 ballot, i64 slot, bool lacksVotes
    Promise = 3,            ///< i64 ballot, i64 slot, vector of { i64 slot, i64 ballot, entry }
    Reject = 4,             ///< i64 ballot
    Forward = 5,            ///< ustring request
    Accept = 6,             ///< i64 ballot, i64 slot, entry
    Accepted = 7,           ///< i64 ballot, i64 slot
    Chosen = 8,             ///< i64 ballot, i64 slot, i64 contact age, i64 echo or -1; times are in microseconds
    Heartbeat = 9,          ///< as Chosen, then i64 time, request ID
    HeartbeatReply = 10,    ///< i64 ballot, i64 time, i64 echo, vector of { i64 session, i32 timeout }
    Ask = 11,               ///< i64 slot
    Entries = 12,           ///< i64 slot, vector of entries
    SnapshotStart = 13,     ///< the state without its tree
    SnapshotChunk = 14,     ///< whole items from codec::TreeWriter
    PromiseKeepAlive = 15,  ///< i64 ballot, i64 slot
};

constexpr std::size_t MaxHelloBytes = 16'384;
/// A PROMISE holds all votes since the sender's snapshot. Memory is allocated only as the bytes arrive.
constexpr std::size_t MaxPayloadBytes = std::size_t{2} << 30U;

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
            w.writeInt32(static_cast<std::int32_t>(m.touchedSessions.size()));
            for (const protocols::SessionTouch& touch : m.touchedSessions) {
                w.writeInt64(touch.session.value);
                w.writeInt32(touch.timeoutMs);
            }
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
        case FrameType::HeartbeatReply: {
            HeartbeatReply out{ballot(), {}, microseconds(), microseconds()};
            forEachElement([&] { out.touchedSessions.push_back({SessionId{r.readInt64()}, r.readInt32()}); });
            return out;
        }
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

std::string commaSeparated(const NodeSet& nodes) {
    std::string out;
    for (const NodeId node : nodes.nodes())
        out += (out.empty() ? "" : ",") + toString(node);
    return out;
}

}  // namespace

std::string describeMembers(const Membership& membership) {
    std::string out = "voters " + commaSeparated(membership.voters);
    for (const NodeId voter : membership.voters.nodes())
        if (const std::uint64_t weight = membership.weightOf(voter); weight != 1)
            out += fmt::format(" weight.{}={}", voter, weight);
    for (const NodeSet& group : membership.groups)
        out += " group=" + commaSeparated(group);
    return out;
}

std::string encodeFrame(const Hello& hello) {
    codec::JuteWriter w = startPayload(FrameType::Hello);
    w.writeInt32(RulesVersion);
    w.writeInt32(hello.sender.value);
    w.writeString(hello.members);
    w.writeInt64(static_cast<std::int64_t>(hello.ensembleId));
    return protocols::encodeRecordBatch(w.bytes());
}

std::string encodeFrame(const Message& message) {
    return protocols::encodeRecordBatch(payloadOf(message).bytes());
}

std::string SnapshotEncoder::nextFrame() {
    codec::JuteWriter w = startPayload(m_hasBegun ? FrameType::SnapshotChunk : FrameType::SnapshotStart);
    if (std::exchange(m_hasBegun, true)) {
        m_isDone = !m_tree.writeNextChunk(w);
    } else {
        writeStateWithoutTree(w, *m_snapshot.state);
    }
    return protocols::encodeRecordBatch(w.bytes());
}

void WireDecoder::feed(std::string_view bytes) {
    m_buffer.erase(0, m_consumed);
    m_offset += std::exchange(m_consumed, 0);
    m_buffer += bytes;
}

Result<std::optional<WireDecoder::Item>> WireDecoder::next() {
    std::optional<Item> item;
    while (!item && m_buffer.size() - m_consumed >= protocols::BatchHeaderBytes) {
        const std::string_view left = std::string_view(m_buffer).substr(m_consumed);
        const std::uint64_t offset = m_offset + m_consumed;
        if (offset == 0) {
            // ZAB's election handshake starts with a negative version.
            if (left.starts_with("\xff\xff\xff\xff")) return Error{{}, "it runs ZAB, but this server runs Multi-Paxos"};
            if (!left.starts_with(WireMagic)) return Error{{}, "it is not a Multi-Paxos server"};
            m_consumed = WireMagic.size();
            continue;
        }
        const std::uint64_t length = protocols::decodeBatchHeader(left);
        if (length > (m_sender ? MaxPayloadBytes : MaxHelloBytes)) return codec::errorAtByte(offset, "frame too large");
        if (left.size() - protocols::BatchHeaderBytes < length) break;
        const std::string_view payload = protocols::decodeRecordBatch(left);
        if (payload.empty()) return codec::errorAtByte(offset, "checksum mismatch");
        codec::JuteReader r(payload);
        item = decodePayload(r);
        if (r.remaining() > 0) r.setError("trailing bytes");
        if (!r.ok()) return Error{fmt::format("frame at byte {}", offset), r.error("payload").message()};
        m_consumed += protocols::BatchHeaderBytes + payload.size();
    }
    return item;
}

std::optional<WireDecoder::Item> WireDecoder::decodePayload(codec::JuteReader& r) {
    const auto type = static_cast<FrameType>(r.readInt32());
    if (type == FrameType::Hello) {
        if (r.readInt32() != RulesVersion) r.setError("the peer has a different rules version");
        Hello hello{readServerId(r), r.readString(), static_cast<std::uint64_t>(r.readInt64())};
        if (m_sender && hello.sender != m_sender) r.setError("the server ID has changed");
        m_sender = hello.sender;
        return hello;
    }
    if (!m_sender) r.setError("expected a hello");
    if (type == FrameType::SnapshotChunk) return readSnapshotChunk(r);
    if (type != FrameType::SnapshotStart) return readMessage(type, m_sender, r);
    m_snapshot = readStateWithoutTree(r);
    m_tree.emplace(m_snapshot.lastTxn->zxid, true);
    return std::nullopt;
}

std::optional<WireDecoder::Item> WireDecoder::readSnapshotChunk(codec::JuteReader& r) {
    if (!m_tree) r.setError("no snapshot has begun");
    while (r.ok() && r.remaining() > 0)
        if (!m_tree->readItem(r)) r.setError("invalid tree");
    if (!r.ok() || !m_tree->done()) return std::nullopt;
    m_snapshot.tree = m_tree->tree();
    m_tree.reset();
    return Snapshot{std::make_shared<const ReplicatedState>(std::exchange(m_snapshot, {}))};
}

}  // namespace qs::multipaxos
