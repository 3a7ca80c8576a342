#include "engine/server/apache/relay.h"

#include <unistd.h>

#include <fstream>
#include <sstream>

#include "engine/server/files/log.h"

namespace qs::apache {

namespace {

/// Returns whether the server, which is the proxy's parent, has begun to exit. Source: /proc/PID/stat in proc(5).
bool isServerExiting() {
    constexpr int FieldsBeforeFlags = 6;   // They follow the program name, which is in parentheses.
    constexpr unsigned ExitingFlag = 0x4;  // PF_EXITING

    std::string line;
    std::getline(std::ifstream("/proc/" + std::to_string(::getppid()) + "/stat"), line);
    std::istringstream fields(line.substr(line.rfind(')') + 1));

    std::string skipped;
    for (int i = 0; i < FieldsBeforeFlags; ++i)
        fields >> skipped;

    unsigned flags = 0;
    fields >> flags;
    return (flags & ExitingFlag) != 0;
}

}  // namespace

Relay::Relay(const ProxyContext& context, Side acceptedSide, server::StreamPtr accepted, bool leadsToPeer)
    : m_context(context), m_leadsToPeer(leadsToPeer) {
    m_streams.at(acceptedSide) = std::move(accepted);
}

void Relay::dial(const std::string& host, std::uint16_t port, std::chrono::milliseconds retryFor) {
    const auto onDone = [this](server::StreamPtr dialed) {
        const Side side = m_streams[Server] ? Remote : Server;
        m_context.recorder.updateClock();
        if (!dialed) return close(side);
        m_streams.at(side) = std::move(dialed);
        start(Server);
        start(Remote);
        onConnected();
    };
    m_dialer = std::make_unique<server::Dialer>(m_context.loop, host, port, server::PeerPolicy::CurrentUser,
                                                server::DialTimeout, onDone, retryFor);
}

void Relay::start(Side side) {
    const auto whileOpen = [weak = weak_from_this()](const auto& action) {
        const std::shared_ptr<Relay> self = weak.lock();
        if (!self || self->m_isClosed) return;
        self->m_context.recorder.updateClock();
        action(*self);
    };
    stream(side).setDrainedCallback([weak = weak_from_this(), side] {
        if (const std::shared_ptr<Relay> self = weak.lock()) self->updateReading(opposite(side));
    });
    stream(side).start([=](std::string_view bytes) { whileOpen([=](Relay& self) { self.onBytes(side, bytes); }); },
                       [=](const std::string&) { whileOpen([=](Relay& self) { self.close(side); }); });
}

void Relay::forward(Side from, std::string_view bytes) {
    if (bytes.empty() || m_isClosed) return;
    m_context.gate.write(m_streams.at(opposite(from)), bytes, m_leadsToPeer && from == Server);
    updateReading(from);
}

void Relay::setRemoteHeld(bool on) {
    m_isRemoteHeld = on;
    if (isConnected()) updateReading(Remote);
}

/// Stops reading while the other side is far behind, so that the sender's own flow control takes effect.
void Relay::updateReading(Side side) {
    constexpr std::size_t MaxUnsentBytes = 1UZ << 20U;
    stream(side).setReadPaused((side == Remote && m_isRemoteHeld) ||
                               stream(opposite(side)).unsentBytes() > MaxUnsentBytes);
}

void Relay::close(Side by) {
    // The kernel kills the proxy only after it has closed the server's connections. Until then, the proxy would record
    // the effects of the exit as if the server had chosen them, and they would precede the exit in the trace.
    if (by == Server && isServerExiting()) ::_exit(0);

    if (std::exchange(m_isClosed, true)) return;
    m_dialer.reset();
    onClosed(by);
    for (const server::StreamPtr& each : m_streams)
        if (each) m_context.gate.close(each);
}

void Relay::reportUndecodable(Text message) {
    server::logLine(server::LogLevel::Warn, "proxy: " + message.english);
    m_context.recorder.onEventEmitted({trace::Notice{}, nullptr, std::move(message)});
}

}  // namespace qs::apache
