#include "engine/zookeeper/codec/election_message.h"

#include "engine/zookeeper/codec/jute.h"

namespace qs::codec {

namespace {

constexpr std::int64_t OneAddress = -65536;
constexpr std::int64_t SeveralAddresses = -65535;
constexpr std::size_t MaxAddressBytes = 2048;
constexpr std::int32_t NotificationVersion = 2;
constexpr std::size_t SizeWithoutEpoch = 28;

}  // namespace

std::string encodeElectionHandshake(const ElectionHandshake& handshake) {
    JuteWriter w;
    w.writeInt64(OneAddress);
    w.write(handshake.sid, handshake.addresses);
    return w.take();
}

Result<std::optional<ElectionHandshake>> readElectionHandshake(std::string_view bytes, std::size_t& bytesConsumed) {
    using Out = std::optional<ElectionHandshake>;
    bytesConsumed = 0;
    if (bytes.size() < 8) return Out();
    JuteReader r(bytes);
    ElectionHandshake out;
    const std::int64_t version = r.readInt64();
    if (version >= 0) {
        out.sid = version;
        bytesConsumed = 8;
        return Out(out);
    }
    if (version != OneAddress && version != SeveralAddresses)
        return Error{"byte 0", "unknown election protocol version in the handshake"};
    if (bytes.size() < 20) return Out();
    out.sid = r.readInt64();
    const std::int32_t length = r.readInt32();
    if (length < 1 || static_cast<std::size_t>(length) > MaxAddressBytes)
        return Error{"byte 16", "invalid address length in the handshake"};
    if (r.remaining() < static_cast<std::size_t>(length)) return Out();
    bytesConsumed = 20 + static_cast<std::size_t>(length);
    out.addresses = std::string(bytes.substr(20, static_cast<std::size_t>(length)));
    return Out(out);
}

std::string encodeNotification(const ElectionNotification& n) {
    JuteWriter w;
    w.writeInt32(static_cast<std::int32_t>(n.state));
    w.write(n.leader, n.zxid, n.round, n.peerEpoch, NotificationVersion, n.configText);
    if (n.ensembleId != 0) w.write(n.ensembleId);
    return w.takeFrame();
}

Result<ElectionNotification> decodeNotification(std::string_view payload) {
    JuteReader r(payload);
    ElectionNotification out;
    const std::int32_t state = r.readInt32();
    out.leader = r.readInt64();
    out.zxid = r.readInt64();
    out.round = r.readInt64();
    if (r.ok() && (state < 0 || state > 3)) r.setError("invalid server state");
    out.state = static_cast<ServerState>(state);
    out.peerEpoch = payload.size() > SizeWithoutEpoch ? r.readInt64() : out.zxid >> 32;
    if (r.ok() && r.remaining() > 0) {
        r.readInt32();
        out.configText = r.remaining() > 0 ? r.readNullableString() : std::string();
        if (r.remaining() == sizeof(out.ensembleId)) out.ensembleId = r.readUint64();
    }
    if (!r.ok()) return r.error("notification");
    return out;
}

}  // namespace qs::codec
