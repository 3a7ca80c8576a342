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
    Writer w;
    w.i64(OneAddress);
    w.i64(handshake.sid);
    w.string(handshake.addresses);
    return w.take();
}

Result<std::optional<ElectionHandshake>> readElectionHandshake(std::string_view bytes, std::size_t& used) {
    using Out = std::optional<ElectionHandshake>;
    used = 0;
    if (bytes.size() < 8) return Out();
    Reader r(bytes);
    ElectionHandshake out;
    const std::int64_t version = r.i64();
    if (version >= 0) {
        out.sid = version;
        used = 8;
        return Out(out);
    }
    if (version != OneAddress && version != SeveralAddresses)
        return Error{"byte 0", "unknown election protocol version in the handshake"};
    if (bytes.size() < 20) return Out();
    out.sid = r.i64();
    const std::int32_t length = r.i32();
    if (length < 1 || static_cast<std::size_t>(length) > MaxAddressBytes)
        return Error{"byte 16", "invalid address length in the handshake"};
    if (r.remaining() < static_cast<std::size_t>(length)) return Out();
    used = 20 + static_cast<std::size_t>(length);
    out.addresses = std::string(bytes.substr(20, static_cast<std::size_t>(length)));
    return Out(out);
}

std::string encodeNotification(const ElectionNotification& n) {
    Writer w;
    w.i32(static_cast<std::int32_t>(n.state));
    w.i64(n.leader);
    w.i64(n.zxid);
    w.i64(n.round);
    w.i64(n.peerEpoch);
    w.i32(NotificationVersion);
    w.string(n.config);
    if (n.ensembleId != 0) w.i64(static_cast<std::int64_t>(n.ensembleId));
    return w.frame();
}

Result<ElectionNotification> decodeNotification(std::string_view payload) {
    Reader r(payload);
    ElectionNotification out;
    const std::int32_t state = r.i32();
    out.leader = r.i64();
    out.zxid = r.i64();
    out.round = r.i64();
    if (r.ok() && (state < 0 || state > 3)) r.setError("invalid server state");
    out.state = static_cast<ServerState>(state);
    out.peerEpoch = payload.size() > SizeWithoutEpoch ? r.i64() : out.zxid >> 32;
    if (r.ok() && r.remaining() > 0) {
        r.i32();
        out.config = r.remaining() > 0 ? r.stringOrNull() : std::string();
        if (r.remaining() == sizeof(out.ensembleId)) out.ensembleId = static_cast<std::uint64_t>(r.i64());
    }
    if (!r.ok()) return r.error("notification");
    return out;
}

}  // namespace qs::codec
