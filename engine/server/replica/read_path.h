// Serves the requests that a server answers from its own tree and watches. Source: ZooKeeper 3.8.6
// FinalRequestProcessor; Hunt 4.4 (see replica.h). A read involves no other server, so it is fast but may be stale.
// Unlike ZooKeeper, ReadPath spreads a long read over several time slices.
#pragma once

#include <list>

#include "engine/base/fair_queue.h"
#include "engine/server/replica/listing.h"
#include "engine/server/replica/replication.h"

namespace qs::replica {

class ReadPath {
public:
    /// Builds the reply to the connection's first request, which must be one that this server handles locally. Returns
    /// false if the read needs several time slices. The connection is then suspended until runLongReads() has sent the
    /// reply.
    bool serveFirstRequest(ClientConnection& c, StepContext& ctx);
    /// Estimates the work for a request from the current tree.
    static std::size_t estimateWork(const codec::Request& read, StepContext& ctx);
    /// Returns true if completing `read` without time slicing would stall other clients. This is the case when both the
    /// current step and the connection's reads are far over budget. `workBefore` is the work spent on the connection's
    /// earlier reads in this step.
    static bool wouldStallOtherClients(const codec::Request& read, std::size_t workBefore, const StepContext& ctx);

    bool hasLongReads() const { return m_active || !m_waiting.empty(); }
    /// Runs the long reads for one time slice. The slice is shorter while writes wait for other deferred work.
    void runLongReads(StepContext& ctx);
    /// Returns the buffer that holds the connection's watch events while its long read is in progress, or null if it
    /// has no such read.
    std::string* watchEventBuffer(ConnectionId id) {
        const bool isReading = m_active && m_active->connection == id;
        return isReading ? &m_active->events : nullptr;
    }
    /// Returns true if the active long read has buffered so many watch events that commits should wait until the read
    /// ends.
    bool isBlockingCommits() const { return m_active && m_active->events.size() > MaxBufferedBytes; }
    void onDisconnected(const ClientConnection& c);

private:
    static constexpr std::size_t MaxBufferedBytes = 4UZ << 20U;

    /// A read that takes more than one step. It sets its watch at the start and sees the tree as of that time. The
    /// connection's later watch events are sent after the reply, so the client receives the same bytes as if the read
    /// had taken one step.
    struct LongRead {
        ConnectionId connection;  ///< Invariant: the long read is the first request in this connection's queue
        TreeView view;
        ListingBuilder listing;
        std::list<std::string> chunks = {};  ///< the unsent part of the reply; empty until the listing is done
        std::string events = {};             ///< encoded watch events to send after the reply
    };

    bool serveListing(ClientConnection& c, StepContext& ctx);
    std::size_t longReadSlice(const StepContext& ctx) const;
    void advanceLongReads(std::size_t maxWork, StepContext& ctx);
    void admitNext(std::size_t maxWork, StepContext& ctx);
    void activateNext(ListingBuilder&& listing, StepContext& ctx);
    void sendChunk(StepContext& ctx);
    void finishLongRead(ClientConnection& c, std::string lastChunk, StepContext& ctx);

    std::optional<LongRead> m_active;
    FairQueue m_waiting;  ///< connections whose long read has not started
};

}  // namespace qs::replica
