#include "engine/server/net/mesh_connection_manager.h"

#include <asio/post.hpp>

#include "engine/base/containers.h"
#include "engine/base/format.h"
#include "engine/base/printable.h"
#include "engine/server/files/log.h"

namespace qs::server {

namespace {

constexpr int KeepAlivesPerTimeout = 8;
constexpr std::chrono::milliseconds MinRedialDelay{5};
constexpr std::chrono::milliseconds MaxRedialDelay{100};
constexpr std::size_t MaxUnidentifiedLinks = 64;
constexpr std::size_t MaxLoggedRefusals = 256;
/// A connection with more unsent bytes is congested. It is closed without sending them.
constexpr std::size_t CongestionBytes = 4UZ << 20U;
/// A connection with more unsent bytes is closed. Its peer catches up when it reconnects.
constexpr std::size_t MaxBacklogBytes = 256UZ << 20U;

}  // namespace

MeshConnectionManager::MeshConnectionManager(asio::io_context& loop, const config::ZooConfig& config,
                                             PeerPolicy peerPolicy, NodeId self, const request_log::Formats& formats,
                                             const LinkFaults& faults, Callbacks callbacks)
    : m_loop(loop),
      m_config(config),
      m_peerPolicy(peerPolicy),
      m_self(self),
      m_formats(formats),
      m_members(request_log::describeMembers(config.ensemble.membership())),
      m_faults(faults),
      m_callbacks(std::move(callbacks)),
      m_keepAliveTimer(loop) {
    for (const auto& [id, line] : config.ensemble.servers)
        if (id != self) m_peers.emplace(id, Peer{.redialTimer = asio::steady_timer(loop)});
}

Result<void> MeshConnectionManager::listen() {
    const auto at = resolveListenAddress(m_loop, m_config.ensemble.servers.at(m_self).electionAddress,
                                         m_config.listenOnAllAddresses);
    QS_TRY(at);
    for (const auto& [id, peer] : m_peers)
        redialLater(id);
    keepAlive();
    return Listener::open(
        m_loop, *at, [this](const StreamPtr& stream) { adopt(stream, {}); }, m_listener, m_peerPolicy);
}

// --- Opening and closing -------------------------------------------------------------------------------------------

void MeshConnectionManager::dial(NodeId id) {
    Peer& peer = m_peers.at(id);
    const bool hasLink = std::ranges::any_of(m_links, [id](const auto& link) { return link.second.peer == id; });
    if (id > m_self || hasLink || peer.dialer || m_faults.blocksDialing(id)) return;
    const config::HostPort& at = m_config.ensemble.servers.at(id).electionAddress;
    peer.dialer = std::make_unique<Dialer>(m_loop, at.host, at.port, m_peerPolicy, DialTimeout,
                                           [this, id](const StreamPtr& stream) {
                                               if (stream) {
                                                   adopt(stream, id);
                                               } else {
                                                   redialLater(id);
                                               }
                                               m_peers.at(id).dialer.reset();
                                           });
}

void MeshConnectionManager::redialLater(NodeId id) {
    Peer& peer = m_peers.at(id);
    peer.redialTimer.expires_after(peer.redialDelay);
    peer.redialTimer.async_wait([this, id](const asio::error_code& error) {
        if (!error) dial(id);
    });
    peer.redialDelay = std::clamp(2 * peer.redialDelay, MinRedialDelay, MaxRedialDelay);
}

/// `dialed` is the server at the other end, or unset for an accepted connection.
void MeshConnectionManager::adopt(const StreamPtr& stream, NodeId dialed) {
    if (m_links.size() >= m_peers.size() + MaxUnidentifiedLinks)
        close(std::ranges::find_if(m_links, [](const auto& link) { return !link.second.peer; })->first);
    const std::uint32_t connection = ++m_lastConnection;
    Link& link = m_links.emplace(connection, Link{stream, dialed, request_log::WireDecoder(m_formats)}).first->second;
    const auto onBytes = [this, connection](std::string_view bytes) {
        Link& source = m_links.at(connection);
        source.silentIntervals = 0;
        source.decoder.feed(bytes);
        processFrames(connection);
    };
    stream->start(onBytes, [this, connection](const std::string&) { close(connection); });
    if (dialed) sendHello(link, true);
}

void MeshConnectionManager::sendHello(Link& link, bool isFirst) {
    const std::string frame = request_log::encodeHello({m_self, m_members, m_callbacks.ensembleId()}, m_formats);
    write(link, std::string(isFirst ? m_formats.wireMagic : "") + frame);
}

void MeshConnectionManager::onHello(std::uint32_t connection, const request_log::Hello& hello) {
    Link& link = m_links.at(connection);
    auto* peer = findValue(m_peers, hello.sender);
    if (!peer || (link.peer ? link.peer != hello.sender : hello.sender < m_self))
        return refuse(connection, fmt::format("it has the unexpected server ID {}", hello.sender));
    const bool isNew = peer->connection != connection;
    // An open connection is never replaced. Otherwise, anyone could disconnect a server by claiming its ID.
    if (isNew && peer->connection != 0)
        return refuse(connection, fmt::format("server {} is already connected", hello.sender));
    // The response goes out even before a refusal, so that both servers log the reason.
    if (!std::exchange(link.peer, hello.sender)) sendHello(link, true);
    if (hello.members != m_members)
        return refuse(connection, fmt::format("its zoo.cfg has {}, but ours has {}", hello.members, m_members));
    if (const std::uint64_t own = m_callbacks.ensembleId();
        own != 0 && hello.ensembleId != 0 && hello.ensembleId != own)
        return refuse(connection,
                      "its data belongs to a different ensemble. Restart the server that has the wrong data with its "
                      "own data or with an empty directory");
    if (!isNew) return;
    peer->connection = connection;
    peer->redialDelay = MinRedialDelay;
    applyFaults(link);
    m_callbacks.onConnectionUp({hello.sender, connection});
}

void MeshConnectionManager::refuse(std::uint32_t connection, const std::string& reason) {
    const Link& link = m_links.at(connection);
    const std::string peer = link.peer ? fmt::format("server {}", link.peer) : link.stream->peerAddress();
    const std::string line = fmt::format("refusing the connection with {}: {}", peer, toPrintable(reason));
    if (m_loggedRefusals.size() >= MaxLoggedRefusals) m_loggedRefusals.clear();
    if (m_loggedRefusals.insert(line).second) logLine(LogLevel::Error, line);
    close(connection);
}

void MeshConnectionManager::close(std::uint32_t connection) {
    const auto closed = m_links.extract(connection);
    if (!closed) return;
    const Link& link = closed.mapped();
    link.stream->unsentBytes() > CongestionBytes ? link.stream->close() : link.stream->closeGracefully();
    if (!link.peer) return;
    redialLater(link.peer);
    Peer& peer = m_peers.at(link.peer);
    if (peer.connection != connection) return;
    peer.connection = 0;
    m_callbacks.onConnectionDown({link.peer, connection});
}

void MeshConnectionManager::resetConnection(NodeId id) {
    close(connectionTo(id));
}

/// Counts intervals instead of measuring time, so that a server that was frozen first reads what has arrived.
void MeshConnectionManager::keepAlive() {
    std::vector<std::uint32_t> silent;
    for (auto& [connection, link] : m_links) {
        const bool isReading = !link.isPaused || m_faults.isInboundCut(link.peer);
        if (isReading && ++link.silentIntervals > KeepAlivesPerTimeout) silent.push_back(connection);
        if (link.peer) sendHello(link, false);
    }
    for (const std::uint32_t connection : silent)
        close(connection);
    const std::chrono::microseconds timeout(m_config.tickTime.us * m_config.syncLimit);
    m_keepAliveTimer.expires_after(timeout / KeepAlivesPerTimeout);
    m_keepAliveTimer.async_wait([this](const asio::error_code& error) {
        if (!error) keepAlive();
    });
}

void MeshConnectionManager::applyFaults(NodeId id) {
    auto* peer = findValue(m_peers, id);
    if (!peer) return;
    if (peer->connection != 0) applyFaults(m_links.at(peer->connection));
    if (m_faults.blocksDialing(id)) peer->dialer.reset();
    dial(id);
}

void MeshConnectionManager::applyFaults(const Link& link) const {
    link.stream->setReadPaused(link.isPaused || m_faults.isInboundCut(link.peer));
    link.stream->setReadDelay(m_faults.delayFrom(link.peer));
}

control::LinkName MeshConnectionManager::linkNameOf(std::uint32_t connection) const {
    const Link& link = m_links.at(connection);
    return link.peer < m_self ? control::LinkName::of(m_self, link.stream->localPort())
                              : control::LinkName::of(link.peer, link.stream->peerPort());
}

// --- Receiving -----------------------------------------------------------------------------------------------------

void MeshConnectionManager::processFrames(std::uint32_t connection) {
    // The connection is looked up each time, because handling an input can close it.
    for (auto it = m_links.find(connection); it != m_links.end(); it = m_links.find(connection)) {
        Link& link = it->second;
        if (link.peer && !m_callbacks.canReceive()) {
            link.isPaused = true;
            return applyFaults(link);
        }
        auto next = link.decoder.next();
        if (!next) return refuse(connection, next.error().message());
        std::optional<request_log::WireDecoder::Item> item = std::move(next).value();
        if (!item) return;
        if (const auto* frame = std::get_if<request_log::MessageFrame>(&*item)) {
            const Result<void> handled = m_callbacks.onMessage(connection, *frame);
            if (!handled.ok()) return refuse(connection, handled.error().message());
        } else if (auto* snapshot = std::get_if<request_log::Snapshot>(&*item)) {
            m_callbacks.onSnapshot(link.peer, connection, std::move(*snapshot));
        } else {
            onHello(connection, std::get<request_log::Hello>(*item));
        }
    }
}

/// Takes the connections in turn, so that a busy peer does not starve the others.
bool MeshConnectionManager::resumePausedConnections() {
    const auto isWaiting = [this](const auto& link) {
        return link.second.isPaused && !m_faults.isInboundCut(link.second.peer);
    };
    for (std::size_t left = m_links.size(); left > 0 && !m_links.empty() && m_callbacks.canReceive(); --left) {
        auto next = m_links.upper_bound(m_lastResumed);
        if (next == m_links.end()) next = m_links.begin();
        m_lastResumed = next->first;
        if (!isWaiting(*next)) continue;
        next->second.isPaused = false;
        applyFaults(next->second);
        processFrames(m_lastResumed);
    }
    return std::ranges::any_of(m_links, isWaiting);
}

// --- Sending -------------------------------------------------------------------------------------------------------

std::uint32_t MeshConnectionManager::connectionTo(NodeId id) const {
    auto* peer = findValue(m_peers, id);
    return peer ? peer->connection : 0;
}

void MeshConnectionManager::sendSnapshot(std::uint32_t connection, const request_log::Snapshot& snapshot) {
    Link& link = m_links.at(connection);
    if (link.snapshot) return;
    link.snapshot.emplace(snapshot);
    link.stream->setDrainedCallback(
        [this, connection] { asio::post(m_loop, [this, connection] { continueSnapshot(connection); }); });
    continueSnapshot(connection);
}

/// Runs whenever the kernel has accepted all data, so the transfer uses little memory and does not delay heartbeats.
void MeshConnectionManager::continueSnapshot(std::uint32_t connection) {
    auto* found = findValue(m_links, connection);
    if (!found || !found->snapshot) return;
    Link& link = *found;
    write(link, link.snapshot->nextFrame());
    if (!link.snapshot->isDone()) return;
    m_callbacks.onSnapshotSent(link.peer, connection, link.snapshot->snapshot());
    link.snapshot.reset();
    link.stream->setDrainedCallback(nullptr);
}

void MeshConnectionManager::write(Link& link, std::string&& bytes) {
    if (!link.stream->hasBufferedData()) m_unflushed.push_back(link.stream);
    link.stream->writeOwned(std::move(bytes));
    m_callbacks.flushSoon();
}

void MeshConnectionManager::flush() {
    flushAll(m_unflushed);
    const auto lags = [](const auto& link) { return link.second.stream->unsentBytes() > MaxBacklogBytes; };
    if (const auto slow = std::ranges::find_if(m_links, lags); slow != m_links.end())
        refuse(slow->first, "it has fallen too far behind");
}

}  // namespace qs::server
