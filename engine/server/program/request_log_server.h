// A server process with a request log, for any consensus module.
#pragma once

#include "engine/protocols/common/outbox.h"
#include "engine/server/net/mesh_connection_manager.h"
#include "engine/server/program/server.h"

namespace qs::server {

template <class Consensus>
class RequestLogServer final : public Server {
public:
    /// Completes Server::start().
    static Result<std::unique_ptr<Server>> start(Startup& startup);

private:
    using Store = storage::RequestLogStore<Consensus>;
    using Input = typename Consensus::Input;
    using Message = typename Consensus::Message;
    using Received = typename Consensus::Received;
    using Send = typename Consensus::Send;
    using Persist = typename Consensus::Persist;

    RequestLogServer(Startup& startup, const typename Store::Recovered& found);

    Result<void> listenForPeers() override;
    void applyLinkFaults(NodeId peer) override;
    void resetConnections(NodeId peer) override;
    bool resumePausedConnections() override;
    DiskWriter& disk() override { return *m_disk; }
    bool reportDurable() override;
    void onTimerFired(TimerKind timer) override;
    void executeProtocolEffect(replica::Effect& effect) override;
    control::Status afterStep() override;
    std::string describeProgress(const control::Status& status) const override;
    void flushProtocol() override;

    const typename Consensus::Peer& peer() const { return m_replica.peerOf<Consensus>(); }
    void feedPeerInput(Input&& input);
    void transmit(const Send& send);
    void submit(Persist&& persist);
    bool isDiskBehind() const;
    void saveSnapshotWhenDue();

    std::unique_ptr<MeshConnectionManager> m_mesh;  ///< Null in standalone mode.
    std::unique_ptr<DiskThread<Store>> m_disk;      ///< Null until the ports are open.
    std::vector<Persist> m_pendingPersists;         ///< The writes that the disk thread does not have yet.
    protocols::Outbox<Message> m_outbox;
    std::deque<std::size_t> m_unsyncedSizes;  ///< The size in bytes of each write after Outbox::lastDurableId().
    std::size_t m_unsyncedBytes = 0;          ///< The sum of m_unsyncedSizes.
    bool m_isSessionTickHeld = false;
    request_log::Slot m_snapshotSlot = 0;  ///< The last slot of the newest snapshot, which may still be in progress.
    std::size_t m_bytesSinceSnapshot = 0;
};

}  // namespace qs::server
