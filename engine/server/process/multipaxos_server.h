// A server process that runs Multi-Paxos. multipaxos/wire.h and multipaxos/files.h specify its formats.
#pragma once

#include "engine/protocols/common/outbox.h"
#include "engine/server/net/mesh_connection_manager.h"
#include "engine/server/process/server.h"

namespace qs::server {

class MultiPaxosServer final : public Server {
public:
    /// Completes Server::start().
    static Result<std::unique_ptr<Server>> start(Startup& startup);

private:
    MultiPaxosServer(Startup& startup, const storage::RecoveredVotes& found);

    std::string listenForPeers() override;
    void applyLinkFaults(NodeId peer) override;
    void resetConnections(NodeId peer) override;
    bool resumePausedConnections() override;
    DiskWriter& disk() override { return *m_disk; }
    bool reportDurable() override;
    void onTimerFired(TimerKind timer) override;
    void executeProtocolEffect(replica::Effect& effect) override;
    control::Status afterStep() override;
    void flushProtocol() override;

    const multipaxos::Peer& peer() const { return *m_replica.multiPaxosPeer(); }
    void feedPeerInput(multipaxos::Input&& input);
    void transmit(const multipaxos::Send& send);
    void submit(multipaxos::Persist&& persist);
    bool isDiskBehind() const;
    void saveSnapshotWhenDue();

    std::unique_ptr<MeshConnectionManager> m_mesh;           ///< Null in standalone mode.
    std::unique_ptr<DiskThread<storage::VoteStore>> m_disk;  ///< Null until the ports are open.
    std::vector<multipaxos::Persist> m_pendingPersists;      ///< The writes that the disk thread does not have yet.
    protocols::Outbox<multipaxos::Message> m_outbox;
    std::deque<std::size_t> m_unsyncedSizes;  ///< The size in bytes of each write after Outbox::lastDurableId().
    std::size_t m_unsyncedBytes = 0;          ///< The sum of m_unsyncedSizes.
    multipaxos::Slot m_snapshotSlot = 0;      ///< The last slot of the newest snapshot, which may still be in progress.
    std::size_t m_bytesSinceSnapshot = 0;
};

}  // namespace qs::server
