#include "engine/server/net/quorum_connection_manager.h"

#include <asio/post.hpp>
#include <utility>

#include "engine/base/containers.h"
#include "engine/base/format.h"
#include "engine/server/files/log.h"

namespace qs::server {

namespace {

constexpr std::chrono::milliseconds LeaderListenGrace{80};  ///< time allowed for a new leader to start listening
constexpr std::size_t MaxLinks = 256;
/// Maximum number of bytes that an up-to-date learner may lag. Beyond this, it must resynchronize.
constexpr std::size_t MaxLagBytes = 256UZ << 20U;

void warnAbout(const Stream& stream, std::string_view text) {
    logLine(LogLevel::Warn, fmt::format("quorum connection with {}: {}", stream.peerAddress(), text));
}

}  // namespace

QuorumConnectionManager::QuorumConnectionManager(asio::io_context& loop, const config::ZooConfig& config,
                                                 PeerPolicy peerPolicy, const wire::SenderInfo& sender,
                                                 const PeerAddressBook& members, const LinkFaults& faults,
                                                 TimeSlicer& timeSlicer, OnInput onInput)
    : m_loop(loop),
      m_config(config),
      m_peerPolicy(peerPolicy),
      m_sender(sender),
      m_members(members),
      m_faults(faults),
      m_timeSlicer(timeSlicer),
      m_onInput(std::move(onInput)),
      m_admitTimer(loop) {}

Result<void> QuorumConnectionManager::resolveOwnAddress() {
    const auto at = resolveListenAddress(m_loop, m_members.ownEntry().quorumAddress, m_config.listenOnAllAddresses);
    QS_TRY(at);
    m_own = *at;
    m_listener.reset();  // setListening() reopens the quorum port at the new address if this server leads
    return {};
}

Result<void> QuorumConnectionManager::setListening(bool on) {
    if (on == (m_listener != nullptr)) return {};
    if (!on) {
        m_listener.reset();
        return {};
    }
    return Listener::open(
        m_loop, m_own, [this](const StreamPtr& stream) { onAccepted(stream); }, m_listener, m_peerPolicy);
}

void QuorumConnectionManager::dial(NodeId peer) {
    const config::ServerLine* const line = m_members.find(peer);
    if (!line) return;
    if (m_faults.blocksDialing(peer)) {
        m_parked.insert(peer);
        return;
    }
    const config::HostPort& at = line->quorumAddress;
    m_dialers[peer] = std::make_unique<Dialer>(
        m_loop, at.host, at.port, m_peerPolicy, DialTimeout,
        [this, peer](const StreamPtr& stream) { onDialed(peer, stream); }, LeaderListenGrace);
}

void QuorumConnectionManager::cancelDial(NodeId peer) {
    m_dialers.erase(peer);
    m_parked.erase(peer);
}

void QuorumConnectionManager::applyFaults(NodeId peer) {
    for (const auto& [connection, link] : m_links)
        if (link.peer == peer) applyFaults(link);
    if (!m_paused.empty()) m_timeSlicer.schedule();
    if (!m_faults.blocksDialing(peer)) {
        if (m_parked.erase(peer) > 0) dial(peer);
    } else if (m_dialers.erase(peer) > 0) {
        m_parked.insert(peer);
    }
}

void QuorumConnectionManager::applyFaults(const Link& link) const {
    link.stream->setReadPaused(link.isPaused || m_faults.isInboundCut(link.peer));
    link.stream->setReadDelay(m_faults.delayFrom(link.peer));
}

void QuorumConnectionManager::resetConnections(NodeId peer) {
    std::vector<std::uint32_t> connections;
    for (const auto& [connection, link] : m_links)
        if (link.peer == peer) connections.push_back(connection);
    for (const std::uint32_t connection : connections)
        onEnd(connection);
}

void QuorumConnectionManager::onDialed(NodeId peer, const StreamPtr& stream) {
    m_dialers.erase(peer);
    if (!stream) return m_onInput(zab::ConnectionDown{peer, 0});
    const std::uint32_t connection = ++m_last;
    m_links.emplace(connection, Link{peer, stream, true,
                                     wire::QuorumPacketDecoder(true, maxPacketBytes(), m_config.extendedTypesEnabled)});
    begin(connection);
    applyFaults(m_links.at(connection));
    m_onInput(zab::ConnectionUp{peer, connection});
}

void QuorumConnectionManager::onAccepted(const StreamPtr& stream) {
    dropUnidentified();
    if (m_links.size() >= MaxLinks) return stream->close();
    const std::uint32_t connection = ++m_last;
    m_links.emplace(connection, Link{{}, stream, false, wire::QuorumPacketDecoder(false, maxPacketBytes())});
    begin(connection);
}

/// Closes accepted connections that have not sent a server ID within initLimit. At the connection limit, also closes
/// the oldest unidentified one.
void QuorumConnectionManager::dropUnidentified() {
    const auto maxWait = std::chrono::microseconds(m_config.tickTime.us * m_config.initLimit);
    const auto now = std::chrono::steady_clock::now();
    std::vector<std::uint32_t> silent;
    for (const auto& [connection, link] : m_links) {
        const bool mustEvict = m_links.size() >= MaxLinks && silent.empty();
        if (!link.peer && (mustEvict || now - link.since > maxWait)) silent.push_back(connection);
    }
    for (const std::uint32_t connection : silent)
        close(connection);
}

void QuorumConnectionManager::begin(std::uint32_t connection) {
    m_links.at(connection)
        .stream->start([this, connection](std::string_view bytes) { onBytes(connection, bytes); },
                       [this, connection](const std::string&) { onEnd(connection); });
}

void QuorumConnectionManager::onBytes(std::uint32_t connection, std::string_view bytes) {
    auto* found = findValue(m_links, connection);
    if (!found) return;
    found->lastReceived = std::chrono::steady_clock::now();
    found->packets.feed(bytes);
    processPackets(connection);
}

void QuorumConnectionManager::processPackets(std::uint32_t connection) {
    for (;;) {
        // Look the connection up again, because handling the last input may have closed it.
        auto* found = findValue(m_links, connection);
        if (!found || found->firstPacket) return;
        Link& link = *found;
        if (link.peer && !m_timeSlicer.canProcessInput()) {
            if (!std::exchange(link.isPaused, true)) m_paused.push_back(connection);
            return applyFaults(link);
        }
        auto packet = link.packets.next();
        if (!link.packets.errorMessage().empty()) {
            warnAbout(*link.stream, link.packets.errorMessage());
            return onEnd(connection);
        }
        if (!packet) return;
        if (link.peer) {
            m_onInput(zab::Received{link.peer, connection, std::move(*packet)});
            continue;
        }
        const NodeId learner = link.packets.learnerId();
        // With reconfiguration enabled, a server outside the ensemble may follow without a vote.
        if (!learner || !(m_config.reconfigEnabled || m_members.find(learner))) {
            warnAbout(*link.stream, "the peer is not a member of this ensemble");
            return close(connection);
        }
        if (hasLiveConnection(learner)) {
            warnAbout(*link.stream, fmt::format("on hold because server {} is already connected", learner));
            link.firstPacket = std::move(*packet);
            link.stream->setReadPaused(true);
            return admitWaitingLearners();
        }
        admit(connection, std::move(*packet));
    }
}

bool QuorumConnectionManager::resumePausedConnections() {
    for (std::size_t left = m_paused.size(); left > 0 && m_timeSlicer.canProcessInput(); --left) {
        const std::uint32_t connection = m_paused.front();
        m_paused.pop_front();
        auto* found = findValue(m_links, connection);
        if (!found) continue;
        if (m_faults.isInboundCut(found->peer)) {
            m_paused.push_back(connection);
            continue;
        }
        found->isPaused = false;
        found->lastReceived = std::chrono::steady_clock::now();
        applyFaults(*found);
        processPackets(connection);
    }
    return !m_paused.empty() && !m_timeSlicer.canProcessInput();
}

/// Returns true if the learner has a connection that received data within the last tick. A real learner reconnects only
/// after its old connection has gone silent or closed. Without this check, anyone could disconnect a follower by
/// claiming its ID.
bool QuorumConnectionManager::hasLiveConnection(NodeId learner) const {
    const auto since = std::chrono::steady_clock::now() - std::chrono::microseconds(m_config.tickTime.us);
    return std::ranges::any_of(m_links, [&](const auto& each) {
        const Link& link = each.second;
        return link.peer == learner && !link.fromLeader && link.lastReceived > since;
    });
}

/// Admits the waiting learners that no longer have another live connection, and schedules a retry for the rest.
void QuorumConnectionManager::admitWaitingLearners() {
    std::vector<std::uint32_t> waiting;
    for (const auto& [connection, link] : m_links)
        if (link.firstPacket) waiting.push_back(connection);
    bool wait = false;
    for (const std::uint32_t connection : waiting) {
        auto* found = findValue(m_links, connection);
        if (!found) continue;
        if (hasLiveConnection(found->packets.learnerId())) {
            wait = true;
            continue;
        }
        admit(connection, *std::exchange(found->firstPacket, std::nullopt));
        processPackets(connection);
    }
    if (!wait) return;
    m_admitTimer.expires_after(std::chrono::microseconds(m_config.tickTime.us / 4));
    m_admitTimer.async_wait([this](const asio::error_code& error) {
        if (!error) admitWaitingLearners();
    });
}

void QuorumConnectionManager::admit(std::uint32_t connection, zab::QuorumPacket firstPacket) {
    Link& link = m_links.at(connection);
    link.peer = link.packets.learnerId();
    applyFaults(link);
    m_onInput(zab::ConnectionUp{link.peer, connection});
    if (auto* found = findValue(m_links, connection))
        m_onInput(zab::Received{found->peer, connection, std::move(firstPacket)});
}

void QuorumConnectionManager::onEnd(std::uint32_t connection) {
    auto* found = findValue(m_links, connection);
    if (!found) return;
    const NodeId peer = found->peer;
    close(connection);
    if (!peer) return;
    m_onInput(zab::ConnectionDown{peer, connection});
    admitWaitingLearners();
}

void QuorumConnectionManager::close(std::uint32_t connection) {
    const auto it = m_links.find(connection);
    if (it == m_links.end()) return;
    it->second.stream->closeGracefully();
    m_links.erase(it);
}

void QuorumConnectionManager::send(std::uint32_t connection, const zab::QuorumPacket& packet) {
    auto* found = findValue(m_links, connection);
    if (!found) return;
    Link& link = *found;
    if (std::holds_alternative<zab::UpToDate>(packet)) link.maxUnsent = link.stream->unsentBytes() + MaxLagBytes;
    if (link.snapshot) {
        if (link.afterSnapshot.empty() || link.afterSnapshot.back().size() > Stream::ChunkBytes)
            link.afterSnapshot.emplace_back();
        link.afterSnapshot.back() += wire::encodeQuorumPacket(packet, !link.fromLeader, m_sender);
        return;
    }
    if (!link.stream->hasBufferedData()) m_unflushed.push_back(link.stream);
    link.stream->write(m_encoder.encode(packet, !link.fromLeader, m_sender));
    const auto* snap = std::get_if<zab::Snap>(&packet);
    if (!snap) return;
    link.snapshot = std::make_unique<codec::SnapshotStream>(snap->snapshot->tree);
    link.stream->setDrainedCallback(
        [this, connection] { asio::post(m_loop, [this, connection] { sendNextSnapshotChunk(connection); }); });
}

/// Sends the next chunk of a snapshot. After the last chunk, sends the packets queued behind the snapshot. This
/// function runs whenever the kernel has accepted the previous chunk, so the transfer uses little memory and does not
/// block the event loop.
void QuorumConnectionManager::sendNextSnapshotChunk(std::uint32_t connection) {
    auto* found = findValue(m_links, connection);
    if (!found || !found->snapshot) return;
    Link& link = *found;
    if (const auto piece = link.snapshot->nextChunk()) {
        link.stream->write(*piece);
        return link.stream->flush();
    }
    link.snapshot.reset();
    link.stream->setDrainedCallback(nullptr);
    for (std::string& packets : std::exchange(link.afterSnapshot, {})) {
        link.stream->writeOwned(std::move(packets));
        link.stream->flush();
    }
}

control::LinkName QuorumConnectionManager::linkNameOf(std::uint32_t connection) const {
    const Link& link = m_links.at(connection);
    return link.fromLeader ? control::LinkName::of(m_sender.self, link.stream->localPort())
                           : control::LinkName::of(link.peer, link.stream->peerPort());
}

void QuorumConnectionManager::flush() {
    flushAll(m_unflushed);
    const auto lags = [](const auto& each) { return each.second.stream->unsentBytes() > each.second.maxUnsent; };
    const auto slow = std::ranges::find_if(m_links, lags);
    if (slow == m_links.end()) return;
    logLine(LogLevel::Warn,
            fmt::format("closing the connection to server {}: it has fallen too far behind", slow->second.peer));
    slow->second.stream->close();
    onEnd(slow->first);
}

}  // namespace qs::server
