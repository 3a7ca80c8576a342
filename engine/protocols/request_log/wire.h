// The wire format between servers with a request log. Each direction of a connection is a sequence of frames:
//
//   stream  = magic frame+                                   (see Formats)
//   frame   = length and checksums, payload                  (as a write in common/record_log.h)
//   payload = i32 type, members in Jute                      (the consensus module defines the other types)
//
// The first frame is a Hello, which is repeated to show that the connection is alive. A snapshot takes several frames,
// and other frames may come between them.
#pragma once

#include "engine/protocols/request_log/consensus.h"
#include "engine/zookeeper/codec/snapshot.h"

namespace qs::request_log {

constexpr std::int32_t HelloFrame = 0;           ///< i32 rules version, i32 sender, ustring members, i64 ensemble ID
constexpr std::int32_t SnapshotStartFrame = 13;  ///< i64 term or 0, the state without its tree
constexpr std::int32_t SnapshotChunkFrame = 14;  ///< whole items from codec::TreeWriter

struct Hello {
    NodeId sender;
    std::string members;           ///< The sender's describeMembers().
    std::uint64_t ensembleId = 0;  ///< See ReplicatedState::ensembleId.
};
/// Returns the voters, and their weights and groups if there are any, such as "voters 1,2,3".
std::string describeMembers(const Membership& membership);

/// Writes the members of a report in Jute: vector of { i64 session, i32 timeout }.
void writeSessionReport(codec::JuteWriter& w, const SessionReport& report);
SessionReport readSessionReport(codec::JuteReader& r);

/// Writes the clock that a message echoes, as an i64 in microseconds, or -1 if there is none.
void writeEcho(codec::JuteWriter& w, std::optional<VirtualTime> echo);
std::optional<VirtualTime> readEcho(codec::JuteReader& r);

std::string encodeHello(const Hello& hello, const Formats& formats);

/// Produces the frames of a Snapshot one at a time.
class SnapshotEncoder {
public:
    explicit SnapshotEncoder(const Snapshot& snapshot) : m_snapshot(snapshot), m_tree(snapshot.state->tree) {}
    const Snapshot& snapshot() const { return m_snapshot; }
    bool isDone() const { return m_isDone; }
    /// Requires: !isDone().
    std::string nextFrame();

private:
    Snapshot m_snapshot;
    codec::TreeWriter m_tree;
    bool m_hasBegun = false;
    bool m_isDone = false;
};

/// A frame that only the consensus module can decode.
struct MessageFrame {
    NodeId sender;
    std::string_view payload;  ///< Valid until the decoder is fed again.
    std::uint64_t offset = 0;  ///< The position of the frame in the stream.

    /// Fails, naming the frame, unless `r` has read the whole payload without an error.
    Result<void> checkConsumed(codec::JuteReader& r) const;
};

/// Decodes one direction of a connection.
class WireDecoder {
public:
    using Item = std::variant<Hello, Snapshot, MessageFrame>;

    explicit WireDecoder(const Formats& formats) : m_formats(&formats) {}
    void feed(std::string_view bytes);
    /// Returns the next item, or nullopt if more bytes are needed. The first item is a Hello. Fails if the stream is
    /// corrupt or has another protocol or version. The decoder must not be used after an error.
    Result<std::optional<Item>> next();

private:
    std::string_view unreadBytes() const { return std::string_view(m_buffer).substr(m_consumed); }
    /// The position of unreadBytes() in the stream.
    std::uint64_t position() const { return m_offset + m_consumed; }
    Result<void> readMagic();
    Result<std::optional<MessageFrame>> readFrame();
    Result<std::optional<Item>> decodeFrame(const MessageFrame& frame);
    Hello readHello(codec::JuteReader& r);
    void readSnapshotStart(codec::JuteReader& r);
    std::optional<Item> readSnapshotChunk(codec::JuteReader& r);

    const Formats* m_formats;
    std::string m_buffer;
    std::size_t m_consumed = 0;  ///< The number of decoded bytes at the start of m_buffer.
    std::uint64_t m_offset = 0;  ///< The position of m_buffer in the stream.
    NodeId m_sender;             ///< Set by the first Hello.
    ReplicatedState m_snapshot;
    Term m_snapshotTerm;
    std::optional<codec::TreeReader> m_tree;  ///< Set while a snapshot is arriving.
};

}  // namespace qs::request_log
