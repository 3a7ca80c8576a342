#include "engine/protocols/request_log/wire.h"

#include <fmt/ranges.h>

#include <utility>

#include "engine/base/format.h"
#include "engine/protocols/common/record_log.h"

namespace qs::request_log {

namespace {

constexpr std::size_t MaxHelloBytes = 16'384;
/// A message can hold all entries since the sender's snapshot. Memory is allocated only as the bytes arrive.
constexpr std::size_t MaxPayloadBytes = 2UZ << 30U;

}  // namespace

std::string describeMembers(const Membership& membership) {
    std::string out = fmt::format("voters {}", fmt::join(membership.voters.nodes(), ","));
    for (const NodeId voter : membership.voters.nodes()) {
        const std::uint64_t weight = membership.weightOf(voter);
        if (weight != 1) out += fmt::format(" weight.{}={}", voter, weight);
    }
    for (const NodeSet& group : membership.groups)
        out += fmt::format(" group={}", fmt::join(group.nodes(), ","));
    return out;
}

void writeSessionReport(codec::JuteWriter& w, const SessionReport& report) {
    w.writeCount(report.touchedSessions.size());
    for (const protocols::SessionTouch& touch : report.touchedSessions) {
        w.write(touch.session, touch.timeoutMs);
    }
}

SessionReport readSessionReport(codec::JuteReader& r) {
    SessionReport out;
    for (std::int32_t left = r.readInt32(); left > 0 && r.ok(); --left)
        out.touchedSessions.push_back({.session = SessionId{r.readInt64()}, .timeoutMs = r.readInt32()});
    return out;
}

void writeEcho(codec::JuteWriter& w, std::optional<VirtualTime> echo) {
    w.writeInt64(echo ? echo->us : -1);
}

std::optional<VirtualTime> readEcho(codec::JuteReader& r) {
    const std::int64_t us = r.readInt64();
    if (us < 0) return std::nullopt;
    return VirtualTime{us};
}

std::string encodeHello(const Hello& hello, const Formats& formats) {
    codec::JuteWriter w;
    w.write(HelloFrame, formats.rulesVersion);
    w.writeInt32(hello.sender.value);
    w.write(hello.members, hello.ensembleId);
    return protocols::encodeRecordBatch(w.bytes());
}

std::string SnapshotEncoder::nextFrame() {
    codec::JuteWriter w;
    if (m_hasBegun) {
        w.write(SnapshotChunkFrame);
        const bool hasMoreChunks = m_tree.writeNextChunk(w);
        m_isDone = !hasMoreChunks;
    } else {
        m_hasBegun = true;
        w.write(SnapshotStartFrame, m_snapshot.term);
        writeStateWithoutTree(w, *m_snapshot.state);
    }
    return protocols::encodeRecordBatch(w.bytes());
}

Result<void> MessageFrame::checkConsumed(codec::JuteReader& r) const {
    if (r.remaining() > 0) r.setError("trailing bytes");
    if (!r.ok()) return Error{fmt::format("frame at byte {}", offset), r.error("payload").message()};
    return {};
}

void WireDecoder::feed(std::string_view bytes) {
    m_buffer.erase(0, m_consumed);
    m_offset += m_consumed;
    m_consumed = 0;
    m_buffer += bytes;
}

Result<std::optional<WireDecoder::Item>> WireDecoder::next() {
    // The magic is shorter than the header of a frame, so this condition also waits for the magic.
    while (unreadBytes().size() >= protocols::BatchHeaderBytes) {
        if (position() == 0) {
            QS_TRY(readMagic());
            continue;
        }

        const auto frame = readFrame();
        QS_TRY(frame);
        const bool isComplete = frame->has_value();
        if (!isComplete) break;

        auto item = decodeFrame(frame->value());
        const bool isPartOfSnapshot = item.ok() && !item->has_value();
        if (!isPartOfSnapshot) return item;
    }
    return std::optional<Item>();
}

/// Consumes the start of the stream. Fails if the peer runs another protocol.
Result<void> WireDecoder::readMagic() {
    const std::string_view name = traitsOf(m_formats->protocol).name;
    // ZAB's election handshake starts with a negative version.
    const bool isZab = unreadBytes().starts_with("\xff\xff\xff\xff");
    if (isZab) return Error{{}, fmt::format("it runs ZAB, but this server runs {}", name)};
    if (!unreadBytes().starts_with(m_formats->wireMagic)) return Error{{}, fmt::format("it is not a {} server", name)};

    m_consumed = m_formats->wireMagic.size();
    return {};
}

/// Consumes the next frame, or returns nullopt if it has not arrived completely. Requires: its header has arrived.
Result<std::optional<MessageFrame>> WireDecoder::readFrame() {
    const std::string_view unread = unreadBytes();
    const std::uint64_t offset = position();

    // A peer that has not identified itself cannot make this server buffer a large frame.
    const std::uint64_t length = protocols::decodeBatchHeader(unread);
    const std::size_t maxLength = m_sender ? MaxPayloadBytes : MaxHelloBytes;
    if (length > maxLength) return codec::errorAtByte(offset, "frame too large");
    if (unread.size() - protocols::BatchHeaderBytes < length) return std::optional<MessageFrame>();

    const std::string_view payload = protocols::decodeRecordBatch(unread);
    if (payload.empty()) return codec::errorAtByte(offset, "checksum mismatch");
    m_consumed += protocols::BatchHeaderBytes + payload.size();
    return std::optional(MessageFrame{.sender = m_sender, .payload = payload, .offset = offset});
}

/// Decodes a Hello or a part of a snapshot, and passes any other frame on to the consensus module. Returns nullopt if
/// the frame belongs to a snapshot that is still incomplete.
Result<std::optional<WireDecoder::Item>> WireDecoder::decodeFrame(const MessageFrame& frame) {
    codec::JuteReader r(frame.payload);
    const std::int32_t type = r.readInt32();

    std::optional<Item> item;
    if (type == HelloFrame) {
        item = readHello(r);
    } else if (!m_sender) {
        r.setError("expected a hello");
    } else if (type == SnapshotStartFrame) {
        readSnapshotStart(r);
    } else if (type == SnapshotChunkFrame) {
        item = readSnapshotChunk(r);
    } else {
        return std::optional<Item>(frame);
    }
    QS_TRY(frame.checkConsumed(r));
    return item;
}

/// Also records the sender, which allows all other frames. Sets an error in `r` if the rules version differs, or if an
/// earlier Hello named another sender.
Hello WireDecoder::readHello(codec::JuteReader& r) {
    const std::int32_t rulesVersion = r.readInt32();
    if (rulesVersion != m_formats->rulesVersion) r.setError("the peer has a different rules version");

    Hello hello{.sender = readServerId(r), .members = r.readString(), .ensembleId = r.readUint64()};
    if (m_sender && hello.sender != m_sender) r.setError("the server ID has changed");
    m_sender = hello.sender;
    return hello;
}

/// Starts a new snapshot, and drops an incomplete one.
void WireDecoder::readSnapshotStart(codec::JuteReader& r) {
    m_snapshotTerm = Term{r.readUint64()};
    m_snapshot = readStateWithoutTree(r);
    constexpr bool HasExtendedTypes = true;
    m_tree.emplace(m_snapshot.lastTxn->zxid, HasExtendedTypes);
}

/// Returns the snapshot if this chunk completes its tree, or nullopt otherwise.
std::optional<WireDecoder::Item> WireDecoder::readSnapshotChunk(codec::JuteReader& r) {
    if (!m_tree) r.setError("no snapshot has begun");
    while (r.ok() && r.remaining() > 0)
        if (!m_tree->readItem(r)) r.setError("invalid tree");
    if (!r.ok() || !m_tree->done()) return std::nullopt;

    m_snapshot.tree = m_tree->tree();
    m_tree.reset();
    const auto state = std::make_shared<const ReplicatedState>(std::exchange(m_snapshot, {}));
    return Snapshot{.state = state, .term = m_snapshotTerm};
}

}  // namespace qs::request_log
