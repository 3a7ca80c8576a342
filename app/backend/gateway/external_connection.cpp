#include "app/backend/gateway/external_connection.h"

#include <QtEndian>
#include <algorithm>
#include <utility>

#include "engine/base/phrases.h"
#include "engine/zookeeper/codec/path_listings.h"
#include "engine/zookeeper/tree/acl.h"

namespace qs::backend {

namespace {

constexpr std::size_t XidBytes = 4;
constexpr std::size_t OpcodeBytes = 4;
constexpr std::size_t RequestHeaderBytes = XidBytes + OpcodeBytes;

/// Returns the integer in the first four bytes.
std::uint32_t leadingInt(const std::string& bytes) {
    return qFromBigEndian<quint32>(bytes.data());
}

std::string frameOf(const std::string& payload) {
    std::string length(codec::LengthPrefixBytes, '\0');
    qToBigEndian(static_cast<quint32>(payload.size()), length.data());
    return length + payload;
}

const std::string& pingFrame() {
    static const std::string frame = codec::encodeRequest(codec::XidPing, codec::PingRequest{});
    return frame;
}

std::string pingReply(Zxid zxid) {
    return codec::encodeReply({codec::XidPing, zxid, tree::ErrorCode::Ok}, std::to_underlying(codec::Opcode::Ping), {});
}

/// Returns the auth request without its plaintext password. The replica responds as it would to the original request,
/// with one exception. A client that authenticates with a password hash is rejected, because anyone could copy such a
/// hash from a saved run.
codec::AuthRequest withoutPassword(codec::AuthRequest auth) {
    if (auth.scheme == "ip" || (auth.scheme == "digest" && !auth.credentials)) return auth;
    if (auth.scheme == "digest")
        return {auth.type, std::string(tree::HashedAuthScheme), tree::Data(tree::digestIdentity(*auth.credentials))};
    return {auth.type, auth.scheme == tree::HashedAuthScheme ? "unknown" : auth.scheme, tree::Data("")};
}

/// Returns the request's frame with any password removed, because the bytes of external clients are saved with the run.
std::string withoutPassword(const std::string& payload) {
    const auto opcode = static_cast<codec::Opcode>(leadingInt(payload.substr(XidBytes, OpcodeBytes)));
    if (opcode != codec::Opcode::Auth && opcode != codec::Opcode::Sasl) return frameOf(payload);

    if (const auto frame = codec::decodeRequest(payload); frame.ok()) {
        if (const auto* auth = std::get_if<codec::AuthRequest>(&frame->request))
            return codec::encodeRequest(frame->xid, withoutPassword(*auth));
        if (std::holds_alternative<codec::SaslRequest>(frame->request))
            return codec::encodeRequest(frame->xid, codec::SaslRequest{tree::Data("")});
    }

    // Forward only the header, so that the request stays malformed but contains no password.
    return frameOf(payload.substr(0, RequestHeaderBytes));
}

}  // namespace

void ExternalConnection::onClientBytes(std::string_view bytes, WallMs now) {
    if (isFinished() || m_phase == Phase::FourLetterWord) return;  // A four-letter word takes no further input.

    m_lastReceived = now;
    m_fromClient.feed(bytes);
    readFrames();
}

void ExternalConnection::onReplicaBytes(std::string_view bytes, bool closed, WallMs now, VirtualTime virtualNow) {
    if (isFinished()) return;

    if (m_phase == Phase::FourLetterWord) {
        m_toClient += bytes;
    } else {
        m_fromReplica.feed(bytes);
        while (const auto payload = m_fromReplica.next())
            handleReply(*payload, now, virtualNow);
        QS_CHECK(!m_fromReplica.isBroken());
    }

    if (closed) {
        end(Phase::Closed, {});
    } else {
        readFrames();
    }
}

void ExternalConnection::onSocketClosed() {
    if (isFinished()) return;
    const bool isMidFrame =
        m_phase != Phase::FourLetterWord && m_phase != Phase::Connecting && !m_fromClient.bufferedBytes().empty();
    end(Phase::Dropped, isMidFrame ? makeText<Phrase::DisconnectedMidFrame>() : Text());
}

void ExternalConnection::tick(WallMs now, VirtualTime virtualNow) {
    if (isFinished()) return;

    const bool isHandshakeOverdue = m_phase == Phase::Handshake && now - m_opened > HandshakeTimeoutMs;
    if (isHandshakeOverdue) return end(Phase::Dropped, makeText<Phrase::NoConnectRequest>(HandshakeTimeoutMs / 1000));
    if (m_phase != Phase::Established) return;

    // Do not time out the client while the gateway is deferring its input.
    if (!canForward() || !wantsInput()) m_lastReceived = now;
    if (now - m_lastReceived > m_timeoutMs) return end(Phase::Dropped, makeText<Phrase::IdleTimeout>(m_timeoutMs));

    if (virtualNow < m_nextPingAt) return;
    // Like ZooKeeper's own clients, ping after a third of the timeout, unless a request has kept the session alive.
    if (!std::exchange(m_sentRequest, false)) {
        forward(pingFrame());
        m_commands.back().keepAlive = true;
    }
    m_nextPingAt = virtualNow + VirtualTime::ofMs(m_timeoutMs / 3);
}

void ExternalConnection::abort(const Text& reason) {
    end(Phase::Aborted, reason);
}

void ExternalConnection::extendTimeout(WallMs span) {
    m_lastReceived += span;
}

void ExternalConnection::setFrozen(bool frozen) {
    m_frozen = frozen;
    respondToPings();
}

void ExternalConnection::setOutputFull(bool full) {
    if (m_outputFull == full) return;
    m_outputFull = full;
    readFrames();
}

std::vector<ExternalCommand> ExternalConnection::takeCommands() {
    if (!m_commands.empty()) m_openTaken = true;  // the first command of a connection is its OpenClientConnection
    m_commandBytes = 0;
    return std::exchange(m_commands, {});
}

std::string ExternalConnection::takeOutput() {
    return std::exchange(m_toClient, {});
}

bool ExternalConnection::canForward() const {
    if (m_outputFull) return false;
    if (m_outstanding == 0) return true;

    const std::size_t expectedBytes = (static_cast<std::size_t>(m_outstanding) + 1) * m_responseBytes;
    return m_outstanding < MaxOutstandingRequests && expectedBytes <= ResponseBudgetBytes;
}

void ExternalConnection::readFrames() {
    if (m_phase == Phase::Handshake) detectProtocol();
    while (canForward() && (m_phase == Phase::Handshake || m_phase == Phase::Established)) {
        const auto payload = m_fromClient.next();
        if (!payload) break;
        if (m_phase == Phase::Handshake) {
            handleConnectRequest(*payload);
        } else {
            handleRequest(*payload);
        }
    }

    if (m_fromClient.isBroken()) end(Phase::Dropped, makeText<Phrase::InvalidFrameLength>());
}

void ExternalConnection::detectProtocol() {
    const std::string& bytes = m_fromClient.bufferedBytes();
    if (bytes.size() < codec::LengthPrefixBytes) return;

    const std::string word = bytes.substr(0, codec::LengthPrefixBytes);
    if (codec::listsPaths(word) && !m_mayListPaths) {
        m_toClient += codec::pathListingRefusal(word);
        return end(Phase::Closed, {});
    }
    if (codec::isFourLetterWord(word)) {
        m_phase = Phase::FourLetterWord;
        forward(word);
        m_fromClient = {};
        return;
    }

    // Validate the length before the rest arrives, so that a client without a session cannot make this process buffer a
    // large frame.
    const std::uint32_t length = leadingInt(bytes);
    if (length < RequestHeaderBytes || length > MaxConnectRequestBytes)
        end(Phase::Dropped, makeText<Phrase::NotAConnectRequest>(static_cast<std::int32_t>(length)));
}

void ExternalConnection::forward(std::string bytes) {
    // The simulator is notified of a connection only when its four-letter word or connect request arrives.
    if (!m_openTaken && m_commands.empty()) m_commands.push_back({command::OpenClientConnection{m_id, m_node}});
    m_commandBytes += bytes.size();
    m_commands.push_back({command::SendClientBytes{m_id, std::move(bytes)}});
}

void ExternalConnection::handleConnectRequest(const std::string& payload) {
    m_phase = Phase::Connecting;
    const auto request = codec::decodeConnectRequest(payload);

    if (!request || !request->session) return forward(frameOf(payload));

    codec::ConnectRequest translated = *request;
    const bool isCorrect = request->password == codec::sessionPassword(request->session, m_sessionSecret);
    translated.password = isCorrect ? codec::sessionPassword(request->session) : std::string();
    forward(codec::encodeConnectRequest(translated));
}

void ExternalConnection::handleRequest(const std::string& payload) {
    if (payload.size() < RequestHeaderBytes)
        return end(Phase::Dropped, makeText<Phrase::FrameTooShort>(payload.size()));

    std::string frame = withoutPassword(payload);
    if (frame == pingFrame()) {
        ++m_pendingPings;
        respondToPings();
        return;
    }

    ++m_outstanding;
    m_sentRequest = true;
    forward(std::move(frame));
}

void ExternalConnection::handleReply(const std::string& payload, WallMs now, VirtualTime virtualNow) {
    if (m_phase == Phase::Connecting) {
        const auto response = codec::decodeConnectResponse(payload);
        QS_CHECK(response.ok());
        establish(*response, now, virtualNow);

        codec::ConnectResponse translated = *response;
        if (m_session && !m_sessionSecret.empty())
            translated.password = codec::sessionPassword(m_session, m_sessionSecret);
        m_toClient += codec::encodeConnectResponse(translated);
        return;
    }

    const auto header = codec::decodeReplyHeader(payload);
    QS_CHECK(header.ok());
    const bool hasZxid = static_cast<std::int64_t>(header->zxid.value) > 0;  // notifications carry -1
    if (hasZxid) m_lastZxid = std::max(m_lastZxid, header->zxid);
    if (header->xid == codec::XidPing) return;  // response to one of our own keep-alive pings

    if (header->xid != codec::XidNotification) {
        if (m_outstanding > 0) --m_outstanding;
        // The estimate follows a larger response at once, and otherwise shrinks by an eighth.
        m_responseBytes = std::max(payload.size(), m_responseBytes - m_responseBytes / 8);
    }
    m_toClient += frameOf(payload);
}

void ExternalConnection::establish(const codec::ConnectResponse& response, WallMs now, VirtualTime virtualNow) {
    if (response.timeoutMs <= 0) return;  // The session was rejected, and the replica will close the connection.

    m_timeoutMs = response.timeoutMs;
    m_session = response.session;
    m_nextPingAt = virtualNow;  // Ping immediately to get the server's zxid, which ping responses must include.
    // Restart the client's timeout, because it was silent only while waiting for this response.
    m_lastReceived = now;
    m_phase = Phase::Established;
}

void ExternalConnection::respondToPings() {
    if (m_frozen || m_phase != Phase::Established) return;
    for (; m_pendingPings > 0; --m_pendingPings)
        m_toClient += pingReply(m_lastZxid);
}

void ExternalConnection::end(Phase finalPhase, const Text& closeReason) {
    if (isFinished()) return;

    m_phase = finalPhase;
    m_closeReason = closeReason;
    m_nextPingAt = VirtualTime::never();

    const bool isOpenInSimulator = m_openTaken && finalPhase == Phase::Dropped;
    if (isOpenInSimulator) {
        m_commands.push_back({command::CloseClientConnection{m_id}});
    } else {
        m_commands.clear();
    }
    m_fromClient = {};
}

}  // namespace qs::backend
