#include "engine/protocols/request_log/wire.h"

#include <fmt/ranges.h>

#include <utility>

#include "engine/base/format.h"
#include "engine/protocols/common/record_log.h"

namespace qs::request_log {

namespace {

constexpr std::size_t MaxHelloBytes = 16'384;
/// A message can hold all entries since the sender's snapshot. Memory is allocated only as the bytes arrive.
constexpr std::size_t MaxPayloadBytes = std::size_t{2} << 30U;

}  // namespace

std::string describeMembers(const Membership& membership) {
    std::string out = fmt::format("voters {}", fmt::join(membership.voters.nodes(), ","));
    for (const NodeId voter : membership.voters.nodes())
        if (const std::uint64_t weight = membership.weightOf(voter); weight != 1)
            out += fmt::format(" weight.{}={}", voter, weight);
    for (const NodeSet& group : membership.groups)
        out += fmt::format(" group={}", fmt::join(group.nodes(), ","));
    return out;
}

void writeSessionReport(codec::JuteWriter& w, const SessionReport& report) {
    w.writeInt32(static_cast<std::int32_t>(report.touchedSessions.size()));
    for (const protocols::SessionTouch& touch : report.touchedSessions) {
        w.writeInt64(touch.session.value);
        w.writeInt32(touch.timeoutMs);
    }
}

SessionReport readSessionReport(codec::JuteReader& r) {
    SessionReport out;
    for (std::int32_t left = r.readInt32(); left > 0 && r.ok(); --left)
        out.touchedSessions.push_back({SessionId{r.readInt64()}, r.readInt32()});
    return out;
}

std::string encodeHello(const Hello& hello, const Formats& formats) {
    codec::JuteWriter w;
    w.writeInt32(HelloFrame);
    w.writeInt32(formats.rulesVersion);
    w.writeInt32(hello.sender.value);
    w.writeString(hello.members);
    w.writeInt64(static_cast<std::int64_t>(hello.ensembleId));
    return protocols::encodeRecordBatch(w.bytes());
}

std::string SnapshotEncoder::nextFrame() {
    codec::JuteWriter w;
    w.writeInt32(m_hasBegun ? SnapshotChunkFrame : SnapshotStartFrame);
    if (std::exchange(m_hasBegun, true)) {
        m_isDone = !m_tree.writeNextChunk(w);
    } else {
        w.writeInt64(static_cast<std::int64_t>(m_snapshot.term.value));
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
    m_offset += std::exchange(m_consumed, 0);
    m_buffer += bytes;
}

Result<std::optional<WireDecoder::Item>> WireDecoder::next() {
    std::optional<Item> item;
    while (!item && m_buffer.size() - m_consumed >= protocols::BatchHeaderBytes) {
        const std::string_view left = std::string_view(m_buffer).substr(m_consumed);
        const std::uint64_t offset = m_offset + m_consumed;
        if (offset == 0) {
            const std::string_view name = traitsOf(m_formats->protocol).name;
            // ZAB's election handshake starts with a negative version.
            if (left.starts_with("\xff\xff\xff\xff"))
                return Error{{}, fmt::format("it runs ZAB, but this server runs {}", name)};
            if (!left.starts_with(m_formats->wireMagic)) return Error{{}, fmt::format("it is not a {} server", name)};
            m_consumed = m_formats->wireMagic.size();
            continue;
        }
        const std::uint64_t length = protocols::decodeBatchHeader(left);
        if (length > (m_sender ? MaxPayloadBytes : MaxHelloBytes)) return codec::errorAtByte(offset, "frame too large");
        if (left.size() - protocols::BatchHeaderBytes < length) break;
        const std::string_view payload = protocols::decodeRecordBatch(left);
        if (payload.empty()) return codec::errorAtByte(offset, "checksum mismatch");
        m_consumed += protocols::BatchHeaderBytes + payload.size();
        const MessageFrame frame{m_sender, payload, offset};
        codec::JuteReader r(payload);
        const std::int32_t type = r.readInt32();
        if (m_sender && type != HelloFrame && type != SnapshotStartFrame && type != SnapshotChunkFrame)
            return std::optional<Item>(frame);
        item = decodeOwnFrame(type, r);
        QS_TRY(frame.checkConsumed(r));
    }
    return item;
}

std::optional<WireDecoder::Item> WireDecoder::decodeOwnFrame(std::int32_t type, codec::JuteReader& r) {
    if (type == HelloFrame) {
        if (r.readInt32() != m_formats->rulesVersion) r.setError("the peer has a different rules version");
        Hello hello{readServerId(r), r.readString(), static_cast<std::uint64_t>(r.readInt64())};
        if (m_sender && hello.sender != m_sender) r.setError("the server ID has changed");
        m_sender = hello.sender;
        return hello;
    }
    if (!m_sender) r.setError("expected a hello");
    if (type == SnapshotChunkFrame) return readSnapshotChunk(r);
    m_snapshotTerm = Term{static_cast<std::uint64_t>(r.readInt64())};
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
    return Snapshot{std::make_shared<const ReplicatedState>(std::exchange(m_snapshot, {})), m_snapshotTerm};
}

}  // namespace qs::request_log
