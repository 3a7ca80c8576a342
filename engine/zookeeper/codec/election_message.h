// Messages on the election port: the greeting of the server that dials, then frames with one notification each.
// Source: ZooKeeper 3.8 QuorumCnxManager, FastLeaderElection; zookeeper-protocol.md 4.1, 4.2.
//
//   greeting      i64 -65536 (one address) or -65535 (several, "|" between them), i64 sid, i32 n (1..2048), n bytes
//                 "host:port"; or, before 3.5, only i64 sid
//   frame         i32 length (1..524288), notification
//   notification  i32 state, i64 leader, i64 zxid, i64 round [, i64 peerEpoch [, i32 version 2, i32 n, n bytes text
//                 [, i64 id of the ensemble]]]; the id is ours, and Apache's servers ignore it
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "engine/base/result.h"

namespace qs::codec {

inline constexpr std::size_t LongestNotification = 524288;

struct ElectionGreeting {
    std::int64_t sid = 0;
    std::string addresses;  ///< election addresses of the sender; empty from a server before 3.5
};
std::string encodeGreeting(const ElectionGreeting& greeting);
/// Reads the greeting at the front of `bytes`; nullopt while it is incomplete. `used`: length of the greeting in bytes,
/// 0 while it is incomplete.
/// Errors: unknown version, impossible length.
Result<std::optional<ElectionGreeting>> readGreeting(std::string_view bytes, std::size_t& used);

enum class ServerState : std::int32_t { Looking = 0, Following = 1, Leading = 2, Observing = 3 };

struct ElectionNotification {
    ServerState state = ServerState::Looking;
    std::int64_t leader = 0;  ///< sid voted for; -2^63 from an observer that looks for a leader
    std::int64_t zxid = 0;
    std::int64_t round = 0;
    std::int64_t peerEpoch = 0;
    std::string config;            ///< configuration text (zookeeper-protocol.md 4.4)
    std::uint64_t ensembleId = 0;  ///< 0: none is told
};
/// Encodes a whole frame.
std::string encodeNotification(const ElectionNotification& notification);
/// Decodes the payload of one frame. Errors: the payload is cut short, or the state is unknown.
Result<ElectionNotification> decodeNotification(std::string_view payload);

}  // namespace qs::codec
