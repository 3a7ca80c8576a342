// A server process that runs ZAB, with ZooKeeper's election and quorum connections and its file formats.
#pragma once

#include "engine/protocols/common/outbox.h"
#include "engine/server/net/election_connection_manager.h"
#include "engine/server/net/quorum_connection_manager.h"
#include "engine/server/net/socket_transport.h"
#include "engine/server/program/commit_batcher.h"
#include "engine/server/program/server.h"
#include "engine/server/program/startup_election_wait.h"

namespace qs::server {

class ZabServer final : public Server {
public:
    /// Completes Server::start().
    static Result<std::unique_ptr<Server>> start(Startup& startup, HistoryScope scope);

private:
    ZabServer(Startup& startup, const storage::RecoveryResult& found);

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

    void feedPeerInput(zab::Input&& input);
    void record(const zab::Input& input);
    void transmit(const zab::Send& send);
    void submit(zab::Persist&& persist);
    void saveSnapshotWhenDue();
    void onEnsembleChanged(const zab::EnsembleChanged& ensemble);
    void backUpDivergedData();

    wire::SenderInfo m_sender;
    StartupElectionWait m_startupWait;
    SocketTransport m_electionPort;
    std::unique_ptr<ElectionConnectionManager> m_election;  ///< null in standalone mode, like m_quorum
    std::unique_ptr<QuorumConnectionManager> m_quorum;
    std::unique_ptr<DiskThread<storage::Store>> m_disk;  ///< null until the ports are open
    std::vector<zab::Persist> m_pendingPersists;         ///< disk writes not yet submitted to the disk thread
    protocols::Outbox<zab::PeerMessage> m_outbox;
    CommitBatcher m_commitBatcher{replica::WorkBudget::DefaultSlice};
    std::size_t m_sinceSnapshot = 0;
    bool m_loggedDivergence = false;   ///< the current divergence from the leader has been logged
    bool m_loggedForeignData = false;  ///< the ensemble ID mismatch has been logged
};

}  // namespace qs::server
