#include "engine/zookeeper/codec/quorum_packet.h"

#include <utility>

#include "engine/base/format.h"
#include "engine/zookeeper/codec/jute.h"

namespace qs::codec {

namespace {

constexpr std::string_view Signature = "BenWasHere";
/// The size allowance, in bytes, for the non-data fields of a packet or snapshot item, such as a path, an ACL or client
/// identities.
constexpr std::size_t Slack = 1U << 20U;

bool isValidType(std::int32_t type) {
    return type >= static_cast<std::int32_t>(PacketType::ForwardedRequest) &&
           type <= static_cast<std::int32_t>(PacketType::InformAndActivate);
}

}  // namespace

void writePacket(JuteWriter& w, const RawPacket& packet) {
    const std::int32_t length = packet.data ? static_cast<std::int32_t>(packet.data->size()) : -1;
    w.write(static_cast<std::int32_t>(packet.type), packet.zxid.value, length);
    if (packet.data) w.writeRaw(*packet.data);
    if (packet.authInfo.empty()) {
        w.writeInt32(-1);
    } else {
        w.write(packet.authInfo);
    }
}

std::string encodePacket(const RawPacket& packet) {
    JuteWriter w;
    writePacket(w, packet);
    return w.take();
}

std::string encodeSnapshotStream(const tree::Tree& tree) {
    std::string out;
    SnapshotStream chunks(tree);
    while (const auto chunk = chunks.nextChunk())
        out += *chunk;
    return out;
}

std::optional<std::string> SnapshotStream::nextChunk() {
    if (m_done) return std::nullopt;
    JuteWriter w;
    m_done = !m_tree.writeNextChunk(w);
    if (m_done) w.write(Signature);
    return w.take();
}

void PacketReader::feed(std::string_view bytes) {
    m_buffer.erase(0, m_consumed);
    m_offset += std::exchange(m_consumed, 0);
    m_buffer += bytes;
}

void PacketReader::fail(std::size_t at, std::string text) {
    m_error = errorAtByte(m_offset + at, std::move(text));
}

std::optional<RawPacket> PacketReader::next() {
    if (m_error || m_snapshot) return std::nullopt;
    const std::string_view left = std::string_view(m_buffer).substr(m_consumed);
    JuteReader r(left);
    RawPacket out;
    const std::int32_t type = r.readInt32();
    if (r.ok() && !isValidType(type)) {
        fail(m_consumed, fmt::format("unknown packet type {}", type));
        return std::nullopt;
    }
    out.type = static_cast<PacketType>(type);
    out.zxid = r.readZxid();
    JuteReader ahead = r;
    const std::int32_t length = ahead.readInt32();
    if (ahead.ok() && (length < -1 || length > static_cast<std::int64_t>(m_maxDataBytes))) {
        fail(m_consumed + r.offset(), fmt::format("invalid data length {}", length));
        return std::nullopt;
    }
    out.data = r.viewBuffer();
    out.authInfo = r.readIdentities();
    if (!r.ok()) {
        if (left.size() > m_maxDataBytes + Slack) fail(m_consumed, "packet exceeds the size limit");
        return std::nullopt;
    }
    m_consumed += r.offset();
    return out;
}

void PacketReader::expectSnapshot(Zxid zxid) {
    m_snapshot.emplace(zxid, m_extendedTypes);
}

std::optional<tree::Tree> PacketReader::nextSnapshot() {
    while (!m_error && m_snapshot && !m_snapshot->done()) {
        const std::string_view left = std::string_view(m_buffer).substr(m_consumed);
        JuteReader r(left);
        if (m_snapshot->readItem(r)) {
            m_consumed += r.offset();
        } else if (!m_snapshot->error().empty()) {
            fail(m_consumed, m_snapshot->error());
        } else {
            if (left.size() > m_maxDataBytes + Slack) fail(m_consumed, "snapshot item exceeds the size limit");
            return std::nullopt;
        }
    }
    if (m_error || !m_snapshot) return std::nullopt;
    const std::string_view left = std::string_view(m_buffer).substr(m_consumed);
    if (left.size() < 4 + Signature.size()) return std::nullopt;
    JuteReader r(left);
    if (r.readString() != Signature) {
        fail(m_consumed, "missing snapshot signature");
        return std::nullopt;
    }
    m_consumed += r.offset();
    auto out = m_snapshot->tree();
    m_snapshot.reset();
    return out;
}

}  // namespace qs::codec
