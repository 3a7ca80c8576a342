// Messages on the election port: a handshake from the connecting server, followed by one frame per notification.
// Source: ZooKeeper 3.8 QuorumCnxManager, FastLeaderElection; zookeeper-protocol.md 4.1, 4.2.
//
//   handshake     i64 -65536 (one address) or -65535 (several, separated by "|"), i64 sid, i32 n (1..2048), n bytes
//                 "host:port"; before 3.5, only i64 sid
//   frame         i32 length (1..524288), notification
//   notification  i32 state, i64 leader, i64 zxid, i64 round [, i64 peerEpoch [, i32 version 2, i32 n, n bytes text
//                 [, i64 ensemble ID]]]; the ensemble ID is our extension, which Apache ZooKeeper ignores
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "engine/base/result.h"

namespace qs::codec {

inline constexpr std::size_t MaxNotificationBytes = 524288;

struct ElectionHandshake {
    std::int64_t sid = 0;
    std::string addresses;  ///< The sender's election addresses. Empty for servers older than 3.5.
};
std::string encodeElectionHandshake(const ElectionHandshake& handshake);
/// Reads the handshake at the start of `bytes` and sets `bytesConsumed` to its length. If the handshake is incomplete,
/// returns nullopt and sets `bytesConsumed` to 0. Fails on an unknown version or an invalid length.
Result<std::optional<ElectionHandshake>> readElectionHandshake(std::string_view bytes, std::size_t& bytesConsumed);

enum class ServerState : std::int32_t { Looking = 0, Following = 1, Leading = 2, Observing = 3 };

struct ElectionNotification {
    ServerState state = ServerState::Looking;
    /// The candidate's server ID, or INT64_MIN if the sender is an observer in the LOOKING state.
    std::int64_t leader = 0;
    std::int64_t zxid = 0;
    std::int64_t round = 0;
    std::int64_t peerEpoch = 0;
    std::string configText;  ///< configuration text (zookeeper-protocol.md 4.4)
    /// Identifies the sender's ensemble, or 0 if the notification has no ensemble ID. This is a Quorumscope extension.
    std::uint64_t ensembleId = 0;
};
/// Encodes a complete frame.
std::string encodeNotification(const ElectionNotification& notification);
/// Decodes the payload of one frame. Fails if it is truncated or the state is unknown.
Result<ElectionNotification> decodeNotification(std::string_view payload);

}  // namespace qs::codec
