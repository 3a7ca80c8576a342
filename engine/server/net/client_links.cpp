#include "engine/server/net/client_links.h"

#include <sys/resource.h>

#include <algorithm>
#include <utility>

#include "engine/base/format.h"
#include "engine/server/control/link_name.h"
#include "engine/server/files/log.h"
#include "engine/server/net/turns.h"
#include "engine/zookeeper/codec/jute.h"

namespace qs::host {

namespace {

constexpr std::chrono::seconds Round{1};
constexpr rlim_t FilesOfServer = 64;  ///< open files that are kept for the server itself
/// Limit for the bytes of answers that wait for a client. Above it, the client's requests wait until it has taken all
/// of them.
constexpr std::size_t MaxUnsentBytes = std::size_t{4} << 20U;
/// The same limit while the answers to all clients together exceed SoftBacklogLimit.
constexpr std::size_t MaxUnsentBytesUnderLoad = std::size_t{64} << 10U;
constexpr std::size_t SoftBacklogLimit = std::size_t{32} << 20U;
/// Limit for the bytes of events that wait for a client besides its answers. Above it, the connection is closed; the
/// session lives on.
constexpr std::size_t MaxEventBytes = std::size_t{8} << 20U;
/// Limit for the bytes that wait for all clients together. Above it, connections are closed for which more than Modest
/// waits. The others stay, so that any number of clients may read the largest znode at once.
constexpr std::size_t HardBacklogLimit = std::size_t{128} << 20U;
constexpr std::size_t Modest = std::size_t{2} << 20U;
/// Limit for the number of connections that are open only to send their last bytes.
constexpr std::size_t MaxClosingConnections = 256;
/// Limit for the bytes of unanswered requests. Above it the server is crowded, whatever globalOutstandingLimit says.
constexpr std::size_t MaxOutstandingBytes = std::size_t{16} << 20U;
/// Limit for the bytes of requests that wait in memory, and for those that come before a session is granted. Above it,
/// nothing more is read from the client.
constexpr std::size_t MaxBufferedInput = std::size_t{64} << 10U;
/// Limits for the time that a client's turn counts in the order of turns. The system may pause the process during one.
constexpr std::chrono::nanoseconds ShortestTurn = std::chrono::microseconds(8);
constexpr std::chrono::nanoseconds MaxSliceCost = std::chrono::microseconds(512);

FairQueue::Work workOf(std::chrono::nanoseconds turn) {
    return static_cast<FairQueue::Work>(std::clamp(turn, ShortestTurn, MaxSliceCost).count());
}

}  // namespace

ClientLinks::ClientLinks(asio::io_context& loop, const config::ZooConfig& config, OnInput onInput,
                         const node::Replica& replica)
    : m_loop(loop),
      m_config(config),
      m_onInput(std::move(onInput)),
      m_replica(replica),
      m_round(loop),
      m_lastRound(std::chrono::steady_clock::now()),
      m_resuming(loop) {
    lookAround();
}

std::string ClientLinks::listen(const config::HostPort& at) {
    const auto where = resolve(m_loop, at, false);
    if (!where) return where.error().message();
    return Listener::open(
        m_loop, *where, [this](const StreamPtr& stream) { onAccepted(stream); }, m_listener);
}

/// Whether a client has got one of the last files that this process may open. Logs, snapshots and other servers need
/// them, and the system always hands out the lowest free number.
bool ClientLinks::takesLastFiles(Stream& client) {
    rlimit limit{};
    if (::getrlimit(RLIMIT_NOFILE, &limit) != 0 || limit.rlim_cur == RLIM_INFINITY) return false;
    return static_cast<rlim_t>(client.descriptor()) >= limit.rlim_cur - std::min(FilesOfServer, limit.rlim_cur / 2);
}

void ClientLinks::refuse(Stream& stream, const std::string& why) {
    ++m_counts.refused;
    if (!std::exchange(m_saidRefusal, true)) logLine(Level::Warn, why);
    stream.close();
}

void ClientLinks::onAccepted(const StreamPtr& stream) {
    if (takesLastFiles(*stream))
        return refuse(*stream, "too many connections for the open file limit; raise it with ulimit -n");
    int& ofAddress = m_ofAddress[stream->address()];
    if (m_config.maxClientConnections > 0 && ofAddress >= m_config.maxClientConnections) {
        return refuse(*stream, fmt::format("too many connections from {} (maxClientCnxns is {})", stream->address(),
                                           m_config.maxClientConnections));
    }
    ++ofAddress;
    ConnectionId id;
    do
        id = control::clientName(stream->port(), ++m_last);
    while (m_links.contains(id));
    m_links.emplace(id, Link{stream, std::chrono::steady_clock::now()});
    m_onInput(node::ClientOpened{id, true, stream->address(), stream->port()});
    stream->whenWritten([this, id] { drained(id); });
    stream->start([this, id](std::string_view bytes) { hear(id, bytes); },
                  [this, id](const std::string&) { onEnd(id); });
}

/// Handles the end of a connection. The requests that still wait came before it, so they are carried out first.
void ClientLinks::onEnd(ConnectionId connection) {
    Link& link = m_links.at(connection);
    noteEnd(link);
    if (link.turnIsOver || !link.waiting.empty()) return resumeLater(connection);
    forget(connection);
    m_onInput(node::ClientClosed{connection});
}

void ClientLinks::noteEnd(Link& link) {
    ++m_counts.dropped;
    link.ended = true;
    link.slow = false;
    noteOwed(link, 0);
}

void ClientLinks::noteOwed(Link& link, std::size_t bytes) {
    m_owed = m_owed - link.owed + bytes;
    link.owed = bytes;
}

/// Whether more requests are unanswered than globalOutstandingLimit (0: no limit) or MaxOutstandingBytes allows.
bool ClientLinks::crowded() const {
    if (m_replica.outstandingBytes() > MaxOutstandingBytes) return true;
    return m_config.globalOutstandingLimit > 0 && m_replica.outstanding() > m_config.globalOutstandingLimit;
}

void ClientLinks::drop(SessionId session) {
    const ConnectionId connection = m_replica.connectionOf(session);
    const auto it = m_links.find(connection);
    if (it == m_links.end()) return;
    it->second.stream->close();
    forget(connection);
    m_onInput(node::ClientClosed{connection});
}

void ClientLinks::heed(const control::ChangeClient& command) {
    Fault& fault = m_faults[command.session];
    fault.command = command;
    const ConnectionId connection = m_replica.connectionOf(command.session);
    if (const auto it = m_links.find(connection); it != m_links.end()) join(it->second, fault);
    std::erase_if(fault.streams, [](const auto& each) { return each.expired(); });
    for (const auto& each : fault.streams)
        if (const StreamPtr stream = each.lock()) apply(command, *stream);
    for (auto& [id, link] : m_links) {
        const auto isIts = [&stream = link.stream](const auto& each) { return each.lock() == stream; };
        if (std::ranges::none_of(fault.streams, isIts)) continue;
        link.isCut = command.cut;
        resumeLater(id);
    }
    if (!command.cut && command.by.us == 0) m_faults.erase(command.session);
}

void ClientLinks::apply(const control::ChangeClient& command, Stream& stream) {
    stream.delay(std::chrono::microseconds(command.by.us));
    stream.delayWriting(std::chrono::microseconds(command.by.us));
    stream.cut(command.cut);
}

void ClientLinks::join(Link& link, Fault& fault) {
    const auto isIts = [&](const auto& each) { return each.lock() == link.stream; };
    if (std::ranges::any_of(fault.streams, isIts)) return;
    fault.streams.push_back(link.stream);
    apply(fault.command, *link.stream);
    link.isCut = fault.command.cut;
}

/// Finds out by the connect request whether a client with a fault comes back, before the replica hears of it.
/// Returns true if these bytes have shown that the client is delayed.
bool ClientLinks::recognize(Link& link, std::string_view bytes) {
    constexpr std::size_t Begin = 20;  // behind the length, the version, the zxid and the timeout
    constexpr std::size_t End = Begin + sizeof(std::uint64_t);
    if (link.greeting.size() >= End) return false;
    link.greeting += bytes.substr(0, End - link.greeting.size());
    if (link.greeting.size() < End) return false;
    const SessionId session{codec::Reader(std::string_view(link.greeting).substr(Begin)).i64()};
    const auto fault = m_faults.find(session);
    if (fault == m_faults.end()) return false;
    join(link, fault->second);
    return fault->second.command.by.us > 0;
}

void ClientLinks::hear(ConnectionId connection, std::string_view bytes) {
    Link& link = m_links.at(connection);
    // A connect request that came on time would keep the session of a delayed client alive.
    if (!m_faults.empty() && !link.handshakeDone && recognize(link, bytes)) return link.stream->putBack(bytes);
    if (link.handshakeDone) {
        link.heard = std::chrono::steady_clock::now();
    } else if ((link.early += bytes.size()) > MaxBufferedInput) {
        link.stream->hold(true);
    }
    if (link.held() || !link.waiting.empty() || m_worked > Slice) {
        link.waiting += bytes;
        if (link.waiting.size() > MaxBufferedInput) link.stream->hold(true);
        resumeLater(connection);
        return m_onInput(node::ClientReceived{connection, {}});
    }
    passFor(connection, node::ClientReceived{connection, std::string(bytes)});
}

/// Passes requests of a client on. If they crowd the leader, the next ones wait.
void ClientLinks::passFor(ConnectionId connection, const node::Input& input) {
    const Time begin = std::chrono::steady_clock::now();
    m_onInput(input);
    const auto taken = std::chrono::steady_clock::now() - begin;
    m_worked += taken;
    const auto it = m_links.find(connection);
    if (it == m_links.end()) return;
    Link& link = it->second;
    constexpr int MaxSamples = 16;
    link.turnsInMean = std::min(link.turnsInMean + 1, MaxSamples);
    link.usualTurn += (std::min<std::chrono::nanoseconds>(taken, MaxSliceCost) - link.usualTurn) / link.turnsInMean;
    if (!crowded() || !m_replica.awaitsLeader(connection)) return;
    link.eager = true;
    m_eager.insert(connection);
}

std::chrono::nanoseconds ClientLinks::expectedTurn(ConnectionId connection, const Link& link) const {
    const std::size_t bytes = m_replica.unreadBytes(connection) + link.waiting.size();
    const std::chrono::nanoseconds decoding(bytes);  // a byte takes at least 1 ns
    return std::max(link.usualTurn, decoding);
}

void ClientLinks::giveTurns(const std::vector<ConnectionId>& clients) {
    for (const ConnectionId connection : clients) {
        const auto it = m_links.find(connection);
        if (it == m_links.end()) continue;
        it->second.turnIsOver = true;
        it->second.awaitsChores = m_replica.awaitsChores(connection);
        resumeLater(connection);
    }
}

/// Goes on with a connection soon, if it is due: the caller may be going through the connections, and this may end
/// some.
void ClientLinks::resumeLater(ConnectionId connection) {
    const auto it = m_links.find(connection);
    if (it == m_links.end() || !it->second.isDue() || std::exchange(it->second.queued, true)) return;
    m_resumed.push(connection, workOf(expectedTurn(connection, it->second)));
    resumeSoon();
}

void ClientLinks::resumeSoon() {
    if (std::exchange(m_resumesSoon, true)) return;
    m_resuming.expires_after({});
    m_resuming.async_wait([this](const asio::error_code& error) {
        if (error) return;
        m_resumesSoon = false;
        resume();
    });
}

void ClientLinks::resume() {
    for (std::size_t left = m_resumed.size(); left > 0 && m_worked <= Slice; --left) {
        const ConnectionId connection = m_resumed.pop();
        const auto it = m_links.find(connection);
        if (it == m_links.end()) continue;
        it->second.queued = false;
        const auto before = m_worked;
        if (it->second.isDue()) goOn(connection, it->second);
        m_resumed.charge(workOf(m_worked - before));
        resumeLater(connection);
    }
    if (!m_resumed.empty()) resumeSoon();
}

/// Goes on with the requests of a connection that is due, or forgets it if it has ended and has no more.
void ClientLinks::goOn(ConnectionId connection, Link& link) {
    if (std::exchange(link.turnIsOver, false)) {
        passFor(connection, node::ClientTurn{connection});
    } else if (!link.waiting.empty()) {
        link.stream->hold(false);
        hear(connection, std::exchange(link.waiting, {}));
    } else {
        forget(connection);
        m_onInput(node::ClientClosed{connection});
    }
}

void ClientLinks::forget(ConnectionId connection) {
    const auto it = m_links.find(connection);
    if (it == m_links.end()) return;
    const auto count = m_ofAddress.find(it->second.stream->address());
    if (count != m_ofAddress.end() && --count->second == 0) m_ofAddress.erase(count);
    noteOwed(it->second, 0);
    m_links.erase(it);
    m_eager.erase(connection);
}

void ClientLinks::send(node::ClientSend&& what) {
    const auto it = m_links.find(what.connection);
    if (it == m_links.end() || it->second.ended) return;
    Link& link = it->second;
    if (!std::exchange(link.handshakeDone, true)) {
        link.heard = std::chrono::steady_clock::now();
        link.stream->hold(false);
    }
    if (!link.stream->hasGathered()) m_unflushed.push_back(link.stream);
    if (link.slow && what.isEvent) link.events += what.bytes.size();
    link.stream->hand(std::move(what.bytes));
    noteOwed(link, link.stream->unsent());
    if (link.events > MaxEventBytes) return giveUp(what.connection, "watch events");
    const bool isBehind = link.owed > (m_owed > SoftBacklogLimit ? MaxUnsentBytesUnderLoad : MaxUnsentBytes);
    if (isBehind && !std::exchange(link.slow, true)) link.slowSince = std::chrono::steady_clock::now();
    if (m_owed > HardBacklogLimit && link.owed > Modest) limitOwed();
}

/// Breaks the connection of a client that does not read. The replica learns of it later.
void ClientLinks::giveUp(ConnectionId connection, const std::string& unread) {
    Link& link = m_links.at(connection);
    logLine(Level::Warn, fmt::format("closing the connection to client {}: it is not reading its {}",
                                     link.stream->address(), unread));
    link.stream->close();
    noteEnd(link);
    resumeLater(connection);
}

/// Closes connections until HardBacklogLimit holds. The one that has been slow for the longest time goes first, because
/// a client that reads is never slow for long.
void ClientLinks::limitOwed() {
    std::vector<std::pair<Time, ConnectionId>> debtors;
    for (auto& [id, link] : m_links) {
        if (link.ended) continue;
        noteOwed(link, link.stream->unsent());
        if (link.slow && link.owed > Modest) debtors.emplace_back(link.slowSince, id);
    }
    std::ranges::sort(debtors);
    for (const auto& [since, id] : debtors)
        if (m_owed > HardBacklogLimit) giveUp(id, "responses");
}

void ClientLinks::drained(ConnectionId connection) {
    const auto it = m_links.find(connection);
    if (it == m_links.end()) return;
    noteOwed(it->second, 0);
    it->second.events = 0;
    if (std::exchange(it->second.slow, false)) resumeLater(connection);
}

void ClientLinks::close(ConnectionId connection) {
    const auto it = m_links.find(connection);
    if (it == m_links.end()) return;
    it->second.stream->finish();
    m_leaving.push_back(it->second.stream);
    m_leavingOwed += it->second.owed;
    forget(connection);
    if (m_leavingOwed > SoftBacklogLimit) limitLeaving();
}

/// Counts anew what the connections that are about to close have still to send. If it is too much, the rest is dropped.
void ClientLinks::limitLeaving() {
    std::erase_if(m_leaving, [](const auto& each) { return each.expired(); });
    m_leavingOwed = 0;
    for (const auto& each : m_leaving)
        if (const StreamPtr stream = each.lock()) m_leavingOwed += stream->unsent();
    if (m_leavingOwed <= SoftBacklogLimit) return;
    for (const auto& each : m_leaving)
        if (const StreamPtr stream = each.lock()) stream->close();
    m_leaving.clear();
    m_leavingOwed = 0;
}

/// Closes the oldest leaving connections beyond MaxClosingConnections, which maxClientCnxns no longer counts. Requires:
/// they are flushed, so that the system still sends the bytes that it has taken.
void ClientLinks::limitLeavingFiles() {
    std::erase_if(m_leaving, [](const auto& each) { return each.expired() || each.lock()->descriptor() < 0; });
    for (; m_leaving.size() > MaxClosingConnections; m_leaving.pop_front())
        if (const StreamPtr stream = m_leaving.front().lock()) stream->close();
}

void ClientLinks::flush() {
    flushAll(m_unflushed);
    if (m_leaving.size() > MaxClosingConnections) limitLeavingFiles();
    m_worked = {};
    if (m_eager.empty()) return;
    const bool room = !crowded();
    // A client whose next request is a read goes on in any case: it may be the crowd itself.
    std::erase_if(m_eager, [&](ConnectionId connection) {
        if (!room && m_replica.awaitsLeader(connection)) return false;
        m_links.at(connection).eager = false;
        resumeLater(connection);
        return true;
    });
}

/// Whether nothing more is read from the client although it lives: it takes its answers, or waits behind a crowd or for
/// its turn.
bool ClientLinks::isUnheard(const Link& link) {
    return link.waiting.size() > MaxBufferedInput &&
           (link.eager || link.awaitsChores || link.isDue() || link.stream->unsent() != link.unsent);
}

/// Closes connections whose client has been silent for longer than its session allows, or has begun no session in time.
/// Runs once per Round. After a pause of this process nobody counts as silent, because nobody was listened to.
void ClientLinks::lookAround() {
    const auto now = std::chrono::steady_clock::now();
    const bool paused = now - std::exchange(m_lastRound, now) > 2 * Round;
    std::vector<ConnectionId> silent;
    std::vector<ConnectionId> unheard;
    for (auto& [id, link] : m_links) {
        if (isUnheard(link)) unheard.push_back(id);
        if (paused || isUnheard(link)) link.heard = now;
        link.unsent = link.stream->unsent();
        noteOwed(link, link.ended ? 0 : link.unsent);
        const VirtualTime idleTimeout =
            link.handshakeDone ? m_replica.idleTimeout(id) + m_config.tick : node::SessionlessTimeout;
        if (now - link.heard > std::chrono::microseconds(idleTimeout.us)) silent.push_back(id);
    }
    for (const ConnectionId id : unheard)
        m_onInput(node::ClientReceived{id, {}});
    for (const ConnectionId id : silent) {
        const auto it = m_links.find(id);
        if (it == m_links.end()) continue;
        if (!it->second.handshakeDone) ++m_counts.sessionless;
        if (it->second.isCut) {
            it->second.stream->finish();  // a client that is cut off does not learn of the end before it is healed
        } else {
            it->second.stream->close();
        }
        forget(id);
        m_onInput(node::ClientClosed{id});
    }
    limitLeaving();
    m_saidRefusal = false;
    m_round.expires_after(Round);
    m_round.async_wait([this](const asio::error_code& error) {
        if (!error) lookAround();
    });
}

}  // namespace qs::host
