#include "engine/server/net/client_connection_manager.h"

#include <sys/resource.h>

#include <algorithm>

#include "engine/base/containers.h"
#include "engine/base/format.h"
#include "engine/base/phrases.h"
#include "engine/server/control/link_name.h"
#include "engine/server/files/log.h"
#include "engine/server/net/time_slicer.h"
#include "engine/zookeeper/codec/jute.h"
#include "engine/zookeeper/codec/path_listings.h"

namespace qs::server {

namespace {

constexpr std::chrono::seconds IdleCheckInterval{1};
constexpr std::uint64_t MaxReportedRefusals = 10;  ///< per IdleCheckInterval
constexpr rlim_t ReservedDescriptors = 64;         ///< file descriptors reserved for the server itself
/// Maximum unsent response bytes per client. Above this, the client is throttled until it has read all its responses.
constexpr std::size_t MaxUnsentBytes = 4UZ << 20U;
/// Maximum unsent response bytes per client while the total for all clients exceeds SoftBacklogLimit.
constexpr std::size_t MaxUnsentBytesUnderLoad = 64UZ << 10U;
constexpr std::size_t SoftBacklogLimit = 32UZ << 20U;
/// Maximum watch event bytes queued for a slow client. Above this, the connection is closed, but the session survives.
constexpr std::size_t MaxEventBytes = 8UZ << 20U;
/// Maximum total unsent response bytes for all clients. Above this limit, connections with more than ToleratedBacklog
/// unsent bytes are closed. Connections with less stay open, so that any number of clients can read the largest znode
/// at once.
constexpr std::size_t HardBacklogLimit = 128UZ << 20U;
constexpr std::size_t ToleratedBacklog = 2UZ << 20U;
/// Maximum total size of outstanding requests. Above this, the server is overloaded regardless of
/// globalOutstandingLimit.
constexpr std::size_t MaxOutstandingBytes = 16UZ << 20U;
/// Maximum request bytes to buffer for one client or to receive before its session is established. Above this, the
/// server stops reading from the client.
constexpr std::size_t MaxBufferedInput = 64UZ << 10U;
/// The input that a client may pass in one turn while the recorder is behind, unless a request is larger.
constexpr std::size_t MaxSlowedInput = 1024;
/// The cost charged to a client for one time slice is clamped, because the measured time is unreliable if the process
/// is descheduled.
constexpr std::chrono::nanoseconds MinSliceCost = std::chrono::microseconds(8);
constexpr std::chrono::nanoseconds MaxSliceCost = std::chrono::microseconds(512);

FairQueue::WorkUnits workOf(std::chrono::nanoseconds cost) {
    return static_cast<FairQueue::WorkUnits>(std::clamp(cost, MinSliceCost, MaxSliceCost).count());
}

/// Returns how many file descriptors clients may use. The last ones are needed for logs, snapshots and peers.
rlim_t clientDescriptorLimit() {
    rlimit limit{};
    if (::getrlimit(RLIMIT_NOFILE, &limit) != 0 || limit.rlim_cur == RLIM_INFINITY) return RLIM_INFINITY;
    return limit.rlim_cur - std::min(ReservedDescriptors, limit.rlim_cur / 2);
}

}  // namespace

ClientConnectionManager::ClientConnectionManager(asio::io_context& loop, const config::ZooConfig& config,
                                                 PeerPolicy pathListingPolicy, OnInput onInput, OnRefused onRefused,
                                                 const replica::Replica& replica)
    : m_loop(loop),
      m_config(config),
      m_pathListingPolicy(pathListingPolicy),
      m_onInput(std::move(onInput)),
      m_onRefused(std::move(onRefused)),
      m_replica(replica),
      m_idleTimer(loop),
      m_lastIdleCheck(std::chrono::steady_clock::now()),
      m_resuming(loop) {
    closeIdleConnections();
}

Result<void> ClientConnectionManager::listen(const config::HostPort& at) {
    const auto where = resolveListenAddress(m_loop, at, false);
    QS_TRY(where);
    return Listener::open(
        m_loop, *where, [this](const StreamPtr& stream) { onAccepted(stream); }, m_listener);
}

void ClientConnectionManager::refuse(Stream& stream, const Text& reason, const std::string& warning) {
    ++m_counts.refusedConnections;
    ++m_recentRefusals;
    if (m_recentRefusals == 1) logLine(LogLevel::Warn, warning);
    if (m_recentRefusals <= MaxReportedRefusals)
        m_onRefused(makeText<Phrase::RefusingClient>(stream.peerAddress(), reason));
    stream.close();
}

void ClientConnectionManager::onAccepted(const StreamPtr& stream) {
    // The kernel always assigns the lowest free descriptor.
    if (const rlim_t limit = clientDescriptorLimit(); static_cast<rlim_t>(stream->descriptor()) >= limit) {
        return refuse(*stream, makeText<Phrase::TooManyConnections>(limit),
                      "too many connections for the open file limit; raise it with ulimit -n");
    }

    int& countByAddress = m_countByAddress[stream->peerAddress()];
    if (const int limit = m_config.maxClientConnections; limit > 0 && countByAddress >= limit) {
        return refuse(*stream, makeText<Phrase::TooManyConnectionsFromHost>(limit),
                      fmt::format("too many connections from {} (maxClientCnxns is {})", stream->peerAddress(), limit));
    }

    ++countByAddress;
    ConnectionId id;
    do
        id = control::makeClientConnectionId(stream->peerPort(), ++m_last);
    while (m_links.contains(id));
    m_links.emplace(id, Link{stream, std::chrono::steady_clock::now()});
    m_onInput(replica::ClientOpened{id, true, stream->peerAddress(), stream->peerPort()});
    stream->setDrainedCallback([this, id] { onDrained(id); });
    stream->start([this, id](std::string_view bytes) { onClientData(id, bytes); },
                  [this, id](const std::string&) { onEnd(id); });
}

/// Handles a closed connection. Requests received before the close are processed first.
void ClientConnectionManager::onEnd(ConnectionId connection) {
    Link& link = m_links.at(connection);
    markEnded(link);
    if (link.awaitsAdmission) link.waiting.clear();  // Nobody would use the session.
    if (link.needsSlice || !link.waiting.empty()) return resumeLater(connection);
    reportClosed(connection, link.closeReason);
}

void ClientConnectionManager::reportClosed(ConnectionId connection, Phrase reason) {
    removeConnection(connection);
    m_onInput(replica::ClientClosed{connection, reason});
}

void ClientConnectionManager::markEnded(Link& link) {
    ++m_counts.droppedConnections;
    link.ended = true;
    link.slow = false;
    setBacklog(link, 0);
}

void ClientConnectionManager::setBacklog(Link& link, std::size_t bytes) {
    m_backlog = m_backlog - link.backlog + bytes;
    link.backlog = bytes;
}

/// Returns true if the outstanding requests exceed globalOutstandingLimit (unless it is 0) or MaxOutstandingBytes.
bool ClientConnectionManager::isOverloaded() const {
    if (m_replica.outstandingBytes() > MaxOutstandingBytes) return true;
    return m_config.globalOutstandingLimit > 0 && m_replica.outstandingRequestCount() > m_config.globalOutstandingLimit;
}

void ClientConnectionManager::dropConnection(SessionId session) {
    drop(m_replica.connectionOf(session));
}

void ClientConnectionManager::dropUnadmitted(ConnectionId connection) {
    auto* found = findValue(m_links, connection);
    if (found && found->awaitsAdmission) drop(connection);
}

void ClientConnectionManager::drop(ConnectionId connection) {
    auto* found = findValue(m_links, connection);
    if (!found) return;
    found->stream->close();
    reportClosed(connection, Phrase::ClosedByCommand);
}

void ClientConnectionManager::setFault(const control::SetClientFault& command) {
    auto* current = findValue(m_links, m_replica.connectionOf(command.session));
    const StreamPtr currentStream = current ? current->stream : nullptr;
    const std::vector<StreamPtr> affected = m_faults.set(command, currentStream);

    for (auto& [id, link] : m_links) {
        if (!std::ranges::contains(affected, link.stream)) continue;

        link.isCut = command.isCut;
        resumeLater(id);
    }
}

void ClientConnectionManager::admit(ConnectionId connection) {
    if (auto* found = findValue(m_links, connection)) found->awaitsAdmission = false;
    resumeLater(connection);
}

void ClientConnectionManager::setRecorderState(control::RecorderState state) {
    m_recorderState = state;
    resumeThrottledClients();

    if (state != control::RecorderState::Stalled) return;
    for (const auto& [connection, link] : m_links)
        if (link.awaitsAdmission) admit(connection);
}

/// Inspects the connect request before the replica sees it, to detect a new session, or a reconnecting client whose
/// session has an injected fault. Returns true if these bytes identify a client whose link is delayed.
bool ClientConnectionManager::inspectConnectRequest(ConnectionId connection, Link& link, std::string_view bytes) {
    constexpr std::size_t Begin = 20;  // after the length, version, zxid and timeout
    constexpr std::size_t End = Begin + sizeof(std::uint64_t);
    if (link.handshake.size() >= End) return false;
    link.handshake += bytes.substr(0, End - link.handshake.size());
    if (link.handshake.size() < End) return false;
    const SessionId session{codec::JuteReader(std::string_view(link.handshake).substr(Begin)).readInt64()};
    link.awaitsAdmission = m_requiresAdmission && !session && m_recorderState != control::RecorderState::Stalled;
    link.resumesSession = static_cast<bool>(session);
    if (link.awaitsAdmission) m_admissionRequests.push_back(connection);

    const control::SetClientFault* fault = m_faults.attach(session, link.stream);
    if (!fault) return false;

    link.isCut = fault->isCut;
    return fault->delay.us > 0;
}

void ClientConnectionManager::refusePathListing(ConnectionId connection, const std::string& word) {
    Stream& stream = *m_links.at(connection).stream;
    stream.write(codec::pathListingRefusal(word));
    stream.flush();
    close(connection);
    m_onInput(replica::ClientClosed{connection, {}});
}

void ClientConnectionManager::onClientData(ConnectionId connection, std::string_view bytes) {
    Link& link = m_links.at(connection);
    // Apply a simulated link delay to the connect request as well. Otherwise, reconnecting would keep the delayed
    // client's session alive.
    if (!link.handshakeDone && inspectConnectRequest(connection, link, bytes))
        return link.stream->redeliverAfterReadDelay(bytes);

    const std::string_view word = std::string_view(link.handshake).substr(0, codec::LengthPrefixBytes);
    if (codec::listsPaths(word) && !admitsAccepted(m_pathListingPolicy, link.stream->descriptor()))
        return refusePathListing(connection, std::string(word));

    if (link.handshakeDone) {
        link.lastActivity = std::chrono::steady_clock::now();
    } else if ((link.preHandshakeBytes += bytes.size()) > MaxBufferedInput) {
        link.stream->setReadPaused(true);
    }
    if (link.held() || !link.waiting.empty() || m_worked > TimeBudget) {
        link.waiting += bytes;
        if (link.waiting.size() > MaxBufferedInput) link.stream->setReadPaused(true);
        resumeLater(connection);
        return m_onInput(replica::ClientReceived{connection, {}});
    }

    // The amount doubles inside a large request, which would otherwise take too many steps.
    const std::size_t allowed = std::max(MaxSlowedInput, m_replica.unreadBytes(connection));
    if (isRecorderBehind() && bytes.size() > allowed) {
        link.waiting = bytes.substr(allowed);
        if (link.waiting.size() > MaxBufferedInput) link.stream->setReadPaused(true);
        bytes = bytes.substr(0, allowed);
        resumeLater(connection);
    }

    // A client that has given up on this server may have resumed its session elsewhere, and must keep it there.
    const bool isAbandoned = link.resumesSession && !link.handshakeDone && link.stream->hasPeerClosed();
    if (!isAbandoned) passToReplica(connection, replica::ClientReceived{connection, std::string(bytes)});
}

/// Passes client input to the replica, and throttles the client if the server is overloaded or the recorder is behind.
void ClientConnectionManager::passToReplica(ConnectionId connection, const replica::Input& input) {
    const Time begin = std::chrono::steady_clock::now();
    m_onInput(input);
    const auto taken = std::chrono::steady_clock::now() - begin;
    m_worked += taken;
    auto* found = findValue(m_links, connection);
    if (!found) return;
    Link& link = *found;
    constexpr int MaxSamples = 16;
    link.sampleCount = std::min(link.sampleCount + 1, MaxSamples);
    link.averageCost += (std::min<std::chrono::nanoseconds>(taken, MaxSliceCost) - link.averageCost) / link.sampleCount;

    if (!isOverloaded() && !isRecorderBehind()) return;
    const bool hasHadTurn = isRecorderBehind() && link.handshakeDone && m_replica.unreadBytes(connection) == 0;
    if (!hasHadTurn && !m_replica.awaitsLeader(connection)) return;
    link.throttled = true;
    m_throttled.insert(connection);
}

std::chrono::nanoseconds ClientConnectionManager::expectedCost(ConnectionId connection, const Link& link) const {
    const std::size_t bytes = m_replica.unreadBytes(connection) + link.waiting.size();
    const std::chrono::nanoseconds decoding(bytes);  // assume that decoding takes at least 1 ns per byte
    return std::max(link.averageCost, decoding);
}

void ClientConnectionManager::scheduleClientSlices(const std::vector<ConnectionId>& clients) {
    for (const ConnectionId connection : clients) {
        auto* found = findValue(m_links, connection);
        if (!found) continue;
        found->needsSlice = true;
        found->awaitsDeferredWork = m_replica.awaitsDeferredWork(connection);
        resumeLater(connection);
    }
}

/// Schedules a ready connection instead of serving it now, because the caller may be iterating over the connections and
/// serving can remove some.
void ClientConnectionManager::resumeLater(ConnectionId connection) {
    auto* found = findValue(m_links, connection);
    if (!found || !found->isDue() || std::exchange(found->queued, true)) return;
    m_resumed.push(connection, workOf(expectedCost(connection, *found)));
    resumeSoon();
}

void ClientConnectionManager::resumeSoon() {
    if (std::exchange(m_resumesSoon, true)) return;
    m_resuming.expires_after({});
    m_resuming.async_wait([this](const asio::error_code& error) {
        if (error) return;
        m_resumesSoon = false;
        serveReadyConnections();
    });
}

void ClientConnectionManager::serveReadyConnections() {
    for (std::size_t left = m_resumed.size(); left > 0 && m_worked <= TimeBudget; --left) {
        const ConnectionId connection = m_resumed.pop();
        auto* found = findValue(m_links, connection);
        if (!found) continue;
        found->queued = false;
        const auto before = m_worked;
        if (found->isDue()) serveConnection(connection, *found);
        m_resumed.charge(workOf(m_worked - before));
        resumeLater(connection);
    }
    if (!m_resumed.empty()) resumeSoon();
}

/// Processes the requests of a ready connection, or removes it if it is closed and has none left.
void ClientConnectionManager::serveConnection(ConnectionId connection, Link& link) {
    if (std::exchange(link.needsSlice, false)) {
        passToReplica(connection, replica::ClientSlice{connection});
    } else if (!link.waiting.empty()) {
        link.stream->setReadPaused(false);
        onClientData(connection, std::exchange(link.waiting, {}));
    } else {
        reportClosed(connection, link.closeReason);
    }
}

void ClientConnectionManager::removeConnection(ConnectionId connection) {
    const auto it = m_links.find(connection);
    if (it == m_links.end()) return;
    const auto count = m_countByAddress.find(it->second.stream->peerAddress());
    if (count != m_countByAddress.end() && --count->second == 0) m_countByAddress.erase(count);
    setBacklog(it->second, 0);
    m_links.erase(it);
    m_throttled.erase(connection);
}

void ClientConnectionManager::send(replica::ClientSend&& what) {
    auto* found = findValue(m_links, what.connection);
    if (!found || found->ended) return;
    Link& link = *found;
    if (!std::exchange(link.handshakeDone, true)) {
        link.lastActivity = std::chrono::steady_clock::now();
        link.stream->setReadPaused(false);
    }
    if (!link.stream->hasBufferedData()) m_unflushed.push_back(link.stream);
    if (link.slow && what.isWatchEvent) link.events += what.bytes.size();
    link.stream->writeOwned(std::move(what.bytes));
    setBacklog(link, link.stream->unsentBytes());
    if (link.events > MaxEventBytes) return dropSlowClient(what.connection, "watch events");
    const bool isBehind = link.backlog > (m_backlog > SoftBacklogLimit ? MaxUnsentBytesUnderLoad : MaxUnsentBytes);
    if (isBehind && !std::exchange(link.slow, true)) link.slowSince = std::chrono::steady_clock::now();
    if (m_backlog > HardBacklogLimit && link.backlog > ToleratedBacklog) enforceBacklogLimit();
}

/// Drops the connection of a client that is not reading. The replica is notified later.
void ClientConnectionManager::dropSlowClient(ConnectionId connection, const std::string& unread) {
    Link& link = m_links.at(connection);
    logLine(LogLevel::Warn, fmt::format("closing the connection to client {}: it is not reading its {}",
                                        link.stream->peerAddress(), unread));
    link.stream->close();
    link.closeReason = Phrase::ClientNotReading;
    markEnded(link);
    resumeLater(connection);
}

/// Closes connections until the total unsent bytes are within HardBacklogLimit. The client that has been throttled the
/// longest is closed first, because a client that reads its responses is never throttled for long.
void ClientConnectionManager::enforceBacklogLimit() {
    std::vector<std::pair<Time, ConnectionId>> slowClients;
    for (auto& [id, link] : m_links) {
        if (link.ended) continue;
        setBacklog(link, link.stream->unsentBytes());
        if (link.slow && link.backlog > ToleratedBacklog) slowClients.emplace_back(link.slowSince, id);
    }
    std::ranges::sort(slowClients);
    for (const auto& [since, id] : slowClients)
        if (m_backlog > HardBacklogLimit) dropSlowClient(id, "responses");
}

void ClientConnectionManager::onDrained(ConnectionId connection) {
    auto* found = findValue(m_links, connection);
    if (!found) return;
    setBacklog(*found, 0);
    found->events = 0;
    if (std::exchange(found->slow, false)) resumeLater(connection);
}

void ClientConnectionManager::close(ConnectionId connection) {
    auto* found = findValue(m_links, connection);
    if (!found) return;
    found->stream->closeGracefully();
    m_closing.add(found->stream, found->backlog);
    removeConnection(connection);
    if (m_closing.mayExceedBytesLimit()) m_closing.enforceBytesLimit();
}

void ClientConnectionManager::flush() {
    flushAll(m_unflushed);
    m_closing.enforceCountLimit();
    m_worked = {};
    if (!isRecorderBehind()) resumeThrottledClients();
}

void ClientConnectionManager::resumeThrottledClients() {
    if (m_throttled.empty()) return;
    const bool hasCapacity = !isOverloaded();
    // A client whose next request is a read always resumes, because its own requests may be causing the overload.
    std::erase_if(m_throttled, [&](ConnectionId connection) {
        if (!hasCapacity && m_replica.awaitsLeader(connection)) return false;
        m_links.at(connection).throttled = false;
        resumeLater(connection);
        return true;
    });
}

/// Returns true if the server has stopped reading from a client that is still alive. Such a client is receiving
/// responses, is throttled, or is waiting for a time slice.
bool ClientConnectionManager::isReadPaused(const Link& link) {
    return link.waiting.size() > MaxBufferedInput &&
           (link.throttled || link.awaitsDeferredWork || link.isDue() || link.stream->unsentBytes() != link.unsent);
}

/// Closes connections that have been idle longer than their session timeout or have not requested a session in time.
/// Runs every IdleCheckInterval. After a process pause, no client counts as idle, because the server was not reading.
void ClientConnectionManager::closeIdleConnections() {
    const auto now = std::chrono::steady_clock::now();
    const bool paused = now - std::exchange(m_lastIdleCheck, now) > 2 * IdleCheckInterval;
    std::vector<ConnectionId> silent;
    std::vector<ConnectionId> readPaused;
    for (auto& [id, link] : m_links) {
        if (isReadPaused(link)) readPaused.push_back(id);
        if (paused || isReadPaused(link)) link.lastActivity = now;
        link.unsent = link.stream->unsentBytes();
        setBacklog(link, link.ended ? 0 : link.unsent);
        const VirtualTime idleTimeout =
            link.handshakeDone ? m_replica.idleTimeout(id) + m_config.tickTime : replica::SessionlessTimeout;
        if (now - link.lastActivity > std::chrono::microseconds(idleTimeout.us)) silent.push_back(id);
    }
    for (const ConnectionId id : readPaused)
        m_onInput(replica::ClientReceived{id, {}});
    for (const ConnectionId id : silent) {
        auto* found = findValue(m_links, id);
        if (!found) continue;
        if (!found->handshakeDone) ++m_counts.sessionlessTimeouts;
        if (found->isCut) {
            // A client whose link is cut does not see the close until the link is healed.
            found->stream->closeGracefully();
        } else {
            found->stream->close();
        }
        reportClosed(id, Phrase::ClientIdle);
    }
    m_closing.enforceBytesLimit();
    m_recentRefusals = 0;
    m_idleTimer.expires_after(IdleCheckInterval);
    m_idleTimer.async_wait([this](const asio::error_code& error) {
        if (!error) closeIdleConnections();
    });
}

}  // namespace qs::server
