// The stream between a leader and a learner: bare records without a length in front, and after a SNAP packet the tree.
// Source: ZooKeeper 3.8 zookeeper.jute QuorumPacket, LearnerHandler, Learner; zookeeper-protocol.md 3.
//
//   packet    i32 type, i64 zxid, buffer data, vector { ustring scheme, ustring id } authinfo
//   snapshot  sessions, ACLs and znodes as in a snapshot file (snapshot.h), ustring "/", ustring "BenWasHere"
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "engine/base/result.h"
#include "engine/zookeeper/codec/snapshot.h"
#include "engine/zookeeper/tree/acl.h"

namespace qs::codec {

enum class PacketType : std::int32_t {
    ForwardedRequest = 1,
    Proposal = 2,
    Ack = 3,
    Commit = 4,
    Ping = 5,
    Revalidate = 6,
    Sync = 7,
    Inform = 8,
    CommitAndActivate = 9,
    NewLeader = 10,
    FollowerInfo = 11,
    UpToDate = 12,
    Diff = 13,
    Trunc = 14,
    Snap = 15,
    ObserverInfo = 16,
    LeaderInfo = 17,
    AckEpoch = 18,
    InformAndActivate = 19,
};

struct RawPacket {
    PacketType type{};
    Zxid zxid;
    tree::Data data = {};            ///< null when the packet has none
    tree::Identities authInfo = {};  ///< authinfo; an empty list is sent as null
};

std::string encodePacket(const RawPacket& packet);
/// The stream that follows a SNAP packet.
std::string encodeSnapshotStream(const tree::Tree& tree);

/// The same stream in pieces, each made when it is wanted.
class SnapshotStream {
public:
    explicit SnapshotStream(const tree::Tree& tree) : m_tree(tree) {}
    /// The next piece, which may be empty; nullopt after the last one.
    std::optional<std::string> next();

private:
    TreeWriter m_tree;
    bool m_done = false;
};

/// Splits a byte stream into packets and trees, up to the first error.
class PacketReader {
public:
    /// `longest`: greatest length of a packet's data, in bytes. A znode of a tree may take up to 1 MiB more than that.
    /// `extendedTypes`: see tree::kindOf().
    explicit PacketReader(std::size_t maxDataBytes, bool extendedTypes = true)
        : m_maxDataBytes(maxDataBytes), m_extendedTypes(extendedTypes) {}

    void feed(std::string_view bytes);
    /// Replaces `longest` for the packets that come next.
    void setMaxDataBytes(std::size_t maxDataBytes) { m_maxDataBytes = maxDataBytes; }
    /// The next whole packet; nullopt when more bytes are needed, a tree comes first, or the stream is broken.
    std::optional<RawPacket> next();
    /// Announces that a tree comes next in the stream; `zxid` is its last transaction.
    void expectSnapshot(Zxid zxid);
    /// Returns the announced tree once, when all of it has arrived; nullopt before that, and in a broken stream.
    std::optional<tree::Tree> nextSnapshot();
    /// The first error, with its offset in the stream.
    const std::optional<Error>& error() const { return m_error; }

private:
    void fail(std::size_t at, std::string text);

    std::size_t m_maxDataBytes;
    bool m_extendedTypes;
    std::string m_buffer;
    std::size_t m_consumed = 0;  ///< bytes of m_buffer already decoded
    std::uint64_t m_offset = 0;  ///< offset in the stream at which m_buffer begins
    std::optional<TreeReader> m_snapshot;
    std::optional<Error> m_error;
};

}  // namespace qs::codec
