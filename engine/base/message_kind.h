// The kinds of messages that nodes exchange. Each is one row of message_kinds.def. Code outside a protocol's own
// modules asks that row what a message is for, and does not test for its kind (tests/tidy/protocols.py). The table is
// in base because both commands and traces refer to it.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "engine/base/protocol.h"

namespace qs {

enum class MessageKind : std::uint8_t {
#ifndef Q_MOC_RUN  // moc cannot handle #include inside an enum.
#define MESSAGE(enumerator, ...) enumerator,
#include "engine/base/message_kinds.def"
#undef MESSAGE
#endif
};
inline constexpr MessageKind LastMessageKind = MessageKind::InstallSnapshot;

/// What a message is for. The views draw all messages with the same purpose in the same way.
enum class MessagePurpose : std::uint8_t {
    Vote,      ///< Asks for, grants or refuses a vote or a promise.
    Sync,      ///< Brings a replica up to date, or finds out what the replica lacks.
    Proposal,  ///< Asks the receiver to store a write.
    Ack,       ///< Reports that a write is stored.
    Commit,    ///< Announces that a write is committed.
    Request,   ///< Forwards a client's request, asks for data, or closes a connection.
    Heartbeat,
};

/// The parts into which a sequence diagram groups messages: those of ZAB, followed by those of Paxos and Raft.
enum class SequencePhase : std::uint8_t {
    None,
    Election,
    Discovery,
    Synchronization,
    Broadcast,
    PreVote,
    Prepare,
    Accept,
    Learn,
    Replication,
};

/// Selects the alternative of trace::MessageSent::content: SentVote, SentPacket and so on.
enum class MessagePayload : std::uint8_t {
    Vote,
    Packet,
    Ballot,  ///< Multi-Paxos sends these kinds with a SentSlot instead.
    Version,
    Slot,
};

/// What a message refers to. Its label shows that after the name.
enum class MessageSubject : std::uint8_t {
    None,
    Position,  ///< A zxid, a slot or an index.
    OneSlot,   ///< A single slot. The message says nothing about earlier slots, and may overtake their messages.
    Entries,   ///< A range of entries, which may be empty.
    Ballot,
    LastZxid,       ///< The end of the sender's log.
    AcceptedEpoch,  ///< The zxid field holds the sender's acceptedEpoch.
    NewEpoch,       ///< The zxid field holds the epoch that the leader proposes.
};

/// One row of message_kinds.def.
struct MessageType {
    std::string_view name = {};  ///< The uppercase name, such as "PROPOSAL" (zookeeper-protocol.md 3.1).
    ProtocolSet protocols = {};
    MessagePurpose purpose = MessagePurpose::Request;
    SequencePhase phase = SequencePhase::None;  ///< None if the message can occur in several phases.
    MessagePayload payload = MessagePayload::Packet;
    MessageSubject subject = MessageSubject::Position;
    bool isRefusal = false;
    /// Whether the sender repeats the message with the same content until the election ends.
    bool isRepeatedVote = false;
    /// Whether the proposal is already committed, so that the leader expects no acknowledgment.
    bool isAlreadyCommitted = false;
    /// Whether the message also tells the receiver how much of the log is committed.
    bool carriesCommitIndex = false;
    bool carriesSnapshot = false;
    /// Whether the simulator counts the message as part of electing or joining a leader, instead of replication.
    bool isElectionTraffic = false;
};

/// Returns a row with the name "?" for an invalid value.
const MessageType& typeOf(MessageKind kind);

/// Whether messages of this kind carry a transaction, and therefore a znode path.
bool carriesPath(MessageKind kind);
/// Returns MessageType::name.
std::string_view toString(MessageKind v);
/// The inverse of toString(). Returns nullopt unless `text` is an uppercase message name.
std::optional<MessageKind> parseMessageKind(std::string_view text);

}  // namespace qs
