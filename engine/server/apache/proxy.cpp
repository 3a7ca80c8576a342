#include "engine/server/apache/proxy.h"

#include <asio/post.hpp>

#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/server/apache/addresses.h"
#include "engine/server/apache/server_files.h"

namespace qs::apache {

namespace {

InferredReplica startReplica(server::TraceRecorder& recorder, const config::ZooConfig& config, NodeId self,
                             const storage::RecoveryResult& found) {
    recorder.onRecovered(found);
    return {recorder, self, config, found.state, [&config](Zxid after) { return readLoggedTxns(config, after); }};
}

}  // namespace

Proxy::Proxy(asio::io_context& loop, server::ControlLink& supervisor, control::TraceQueue& traceQueue,
             const config::ZooConfig& config, NodeId self, const storage::RecoveryResult& found,
             bool hasIndependentWatches)
    : m_supervisor(supervisor),
      m_recorder(self, {.membership = config.ensemble.membership(), .coverage = trace::ProxyCoverage}),
      m_traceSender(loop, traceQueue, m_recorder, traceCallbacks(config)),
      m_replica(startReplica(m_recorder, config, self, found)),
      m_gate([this] { flushSoon(); }),
      m_context{loop, config, self, m_recorder, m_replica, m_gate},
      m_peers(m_context),
      m_clientPort(loop, PublicAddress, config.clientAddress->port, server::PeerPolicy::Anyone,
                   std::bind_front(&Proxy::acceptClient, this)),
      m_pollTimer(loop) {
    m_clientSettings.hasIndependentWatches = hasIndependentWatches;
}

/// A port of the proxy is open only while the server's port is open. Clients and peers react differently to a refused
/// connection than to one that is accepted and then closed.
void Proxy::poll() {
    constexpr std::chrono::milliseconds Interval{20};
    m_recorder.updateClock();
    m_peers.poll();
    m_replica.assumeProposalsSynced();
    m_clientPort.setOpen(m_clientPort.isOpen() ||
                         hasListener(m_context.loop, privateAddress(m_context.self, m_context.self),
                                     m_context.config.clientAddress->port));
    std::erase_if(m_clients, [](const auto& client) { return client->isFinished(); });
    flushSoon();
    m_pollTimer.expires_after(Interval);
    m_pollTimer.async_wait([this](const asio::error_code& error) {
        if (!error) poll();
    });
}

void Proxy::acceptClient(const server::StreamPtr& client) {
    m_clients.push_back(std::make_shared<ClientRelay>(m_context, m_clientSettings, client, ++m_lastClient));
    m_clients.back()->dial(privateAddress(m_context.self, m_context.self), m_context.config.clientAddress->port);
}

template <class Action>
void Proxy::forEachConnectionOf(SessionId session, Action action) {
    for (const auto& client : m_clients)
        if (session && client->session() == session) std::invoke(action, *client);
}

void Proxy::execute(const control::ControlCommand& command) {
    m_recorder.updateClock();
    const overload run{
        [&](const OneOf<control::CutLink, control::DelayLink> auto& c) { m_peers.setFault(c); },
        [&](const control::ResetLink& c) { m_peers.resetQuorumConnections(c.peer); },
        [&](const control::ExpireSession& c) { m_peers.expireSession(c.session); },
        [&](const control::DropClient& c) {
            forEachConnectionOf(c.session, [](ClientRelay& client) { client.close(Relay::Remote); });
        },
        [&](const control::DropResponse& c) { forEachConnectionOf(c.session, &ClientRelay::dropNextResponse); },
        [&](const control::SetClientFault& c) {
            m_clientSettings.faults[c.session] = c;
            if (!c.isCut && c.delay.us == 0) m_clientSettings.faults.erase(c.session);
            forEachConnectionOf(c.session, &ClientRelay::applyFault);
        },
        [&](const control::RequireAdmission&) {
            m_clientSettings.requestAdmission = [this](ConnectionId connection) {
                m_traceSender.flush();
                m_supervisor.requestAdmission(connection);
            };
        },
        [&](const control::HoldRequests& c) { m_clientSettings.heldRequests = c.pattern; },
        [&](const control::AdmitClient& c) {
            for (const auto& client : m_clients)
                client->admit(c);
        },
        [](const control::SetDiskFault&) {},  // The supervisor refuses disk faults.
        [&](const control::SetReadTracing& c) {
            m_clientSettings.traceLevel = c.isOn ? trace::TraceLevel::Full : trace::TraceLevel::Protocol;
        },
        [&](const control::SetTrigger& c) {
            m_recorder.setTrigger(c);
            if (c.events.empty()) m_isPaused = false;
        },
        [](const control::Barrier&) {},
        [&](const control::Resume&) { m_isPaused = false; },
        [&](const control::Reconfigure& c) {
            if (!m_isPaused) m_peers.reconfigure(c);
        },
    };
    std::visit(run, command);
}

// --- Output --------------------------------------------------------------------------------------------------------

/// Schedules one flush after all connections that are ready have been read.
void Proxy::flushSoon() {
    if (std::exchange(m_isFlushPending, true)) return;
    const auto flushNow = [this] { flush(); };
    if (!server::ReadPoller::of(m_context.loop.get_executor()).runAfterPollRound(flushNow))
        asio::post(m_context.loop, flushNow);
}

void Proxy::flush() {
    m_traceSender.flush();
    if (m_recorder.takeTriggerMatch() && !m_recorder.trigger().events.empty()) {
        if (m_recorder.trigger().sendsToPeersFirst) m_gate.releaseToPeers();
        m_isPaused = true;
        m_supervisor.pause([this] { return m_isPaused; });
        m_traceSender.flush();
    }
    m_isFlushPending = false;
    m_gate.releaseAll();
    const control::Status now = m_replica.status();
    if (now.role != m_status.role || now.phase != m_status.phase || now.serving != m_status.serving)
        m_supervisor.sendStatus(m_status = now);
}

server::TraceSender::Callbacks Proxy::traceCallbacks(const config::ZooConfig& config) {
    server::TraceSender::Callbacks out;
    out.captureTree = [&config](Zxid zxid) { return [&config, zxid] { return readTreeAfter(config, zxid); }; };
    out.onRecorderState = [this](control::RecorderState state) {
        m_clientSettings.recorderState = state;
        m_recorder.updateClock();
        for (const auto& client : m_clients)
            client->applyRecorderState();
    };
    out.onTraceEnded = [this] { m_supervisor.reportUntraced(); };
    return out;
}

}  // namespace qs::apache
