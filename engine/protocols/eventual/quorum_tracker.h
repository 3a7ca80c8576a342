// Counts the servers that have stored a write or responded to a read. If R + W exceeds the number of servers, each read
// quorum shares a server with each write quorum, so a read sees every write that has been acknowledged.
// Source: Dynamo 4.5. store.h gives an overview of the protocol and explains the citations.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "engine/protocols/eventual/core.h"

namespace qs::eventual {

class QuorumTracker {
public:
    using WriteId = std::pair<std::string, Timestamp>;  ///< the path and the timestamp of a local write
    enum class ReadStatus : std::uint8_t { AwaitsPeers, AwaitsDisk, Finished };

    /// Read IDs continue from the start time, so that a response from before a restart matches no later read.
    explicit QuorumTracker(VirtualTime startTime) : m_lastQueryId(static_cast<std::uint64_t>(startTime.us)) {}

    /// Starts counting the acks for a write. Replicator sends the write.
    void startWrite(const WriteId& write, ConnectionId connection);
    /// Counts `from` toward each pending write that the ack covers, and returns the connections of those writes.
    std::set<ConnectionId> onWriteAck(NodeId from, const WriteAck& ack);
    /// Returns true and forgets the write if W servers have it. The write must be pending, and durable on this server.
    bool tryToFinishWrite(const Core& core, const WriteId& write);

    /// Queries all peers, and returns the ID of the read, which is never 0.
    std::uint64_t startRead(const Core& core, std::string path, ConnectionId connection, Effects& out);
    /// Counts `from` toward the read. Returns the connection of the read, or nullopt if no such read is pending. Call
    /// this after merging the versions in the response.
    std::optional<ConnectionId> onReadResponse(const Core& core, NodeId from, std::uint64_t queryId);
    /// Forgets the read if it is finished.
    ReadStatus tryToFinishRead(const Core& core, std::uint64_t queryId);
    /// Repeats each query to the peers that have not responded, because messages may be lost.
    void retryReads(const Core& core, Effects& out) const;

    /// Forgets the reads and writes of a closed connection.
    void cancel(ConnectionId connection);

private:
    struct PendingWrite {
        ConnectionId connection;
        NodeSet holders;  ///< peers that have the written version or a later one on disk
    };
    struct PendingRead {
        ConnectionId connection;
        std::string path;
        NodeSet responded;
        std::uint64_t persistId = 0;  ///< the disk write that stores the versions received from peers
    };

    static void sendQuery(const Core& core, std::uint64_t queryId, const PendingRead& read, Effects& out);

    std::map<WriteId, PendingWrite> m_writes;
    std::map<std::uint64_t, PendingRead> m_reads;
    /// The ID of the last read. Invariant: this server never used a higher ID, even before a restart.
    std::uint64_t m_lastQueryId;
};

}  // namespace qs::eventual
