#include "tests/operator_fuzz/vote_network.h"

#include <algorithm>
#include <utility>

namespace qs::fuzz {

using server::Transport;

/// One end of a connection. Flushed bytes are sent immediately, so only buffered bytes count as unsent.
class VoteNetwork::End : public server::Connection, public std::enable_shared_from_this<End> {
public:
    End(Scheduler& scheduler, NodeId own, NodeId other, std::uint16_t ownPort, std::uint16_t port)
        : self(own), peer(other), m_scheduler(scheduler), m_ownPort(ownPort), m_port(port) {}
    void join(const std::shared_ptr<End>& other) { m_other = other; }

    void start(OnBytes onBytes, OnEnd onEnd) override {
        m_onBytes = std::move(onBytes);
        m_onEnd = std::move(onEnd);
    }
    void setDrainedCallback(std::function<void()> f) override { m_onWritten = std::move(f); }
    void write(std::string_view bytes) override { m_buffer += bytes; }
    void flush() override {
        if (m_closed) return;
        if (!m_buffer.empty()) send(std::exchange(m_buffer, {}));
        if (m_finishing) return close();
        if (m_onWritten) m_onWritten();
    }
    std::size_t unsentBytes() const override { return m_buffer.size(); }
    /// The simulated network injects its own faults, so setReadPaused() and delay() do nothing.
    void setReadPaused(bool) override {}
    void setReadDelay(std::chrono::microseconds) override {}
    void close() override {
        if (std::exchange(m_closed, true)) return;
        const auto keepAlive = shared_from_this();  // The callbacks cleared below may own this object.
        send({});
        m_onBytes = nullptr;
        m_onEnd = nullptr;
        m_onWritten = nullptr;
    }
    void closeGracefully() override {
        m_finishing = true;
        m_onBytes = nullptr;
        m_onEnd = nullptr;
        if (m_buffer.empty()) close();
    }
    void abort() {
        const OnEnd onEnd = std::move(m_onEnd);
        m_other.reset();
        close();
        if (onEnd) onEnd("the connection is broken");
    }

    const std::string& peerAddress() const override { return m_address; }
    std::uint16_t peerPort() const override { return m_port; }
    std::uint16_t localPort() const override { return m_ownPort; }

    const NodeId self;
    const NodeId peer;

private:
    /// Sends bytes to the other end. An empty string signals the end of the connection.
    void send(std::string bytes) {
        m_lastArrival = std::max(m_lastArrival, m_scheduler.now() + m_scheduler.networkLatency());
        m_scheduler.scheduleAfter(m_lastArrival - m_scheduler.now(), [to = m_other, bytes = std::move(bytes)] {
            if (const auto end = to.lock()) end->receive(bytes);
        });
    }
    void receive(const std::string& bytes) {
        if (m_closed) return;
        if (bytes.empty()) return abort();
        const OnBytes onBytes = m_onBytes;  // Copied because the call may replace m_onBytes.
        if (onBytes) onBytes(bytes);
    }

    Scheduler& m_scheduler;
    std::weak_ptr<End> m_other;
    std::string m_address = "h";
    std::uint16_t m_ownPort;
    std::uint16_t m_port;
    std::string m_buffer;
    VirtualTime m_lastArrival;
    OnBytes m_onBytes;
    OnEnd m_onEnd;
    std::function<void()> m_onWritten;
    bool m_finishing = false;
    bool m_closed = false;
};

class VoteNetwork::Port : public Transport {
public:
    Port(VoteNetwork& network, NodeId self) : m_network(network), m_self(self) {}

    Result<std::string> listen(const config::HostPort& at, bool, OnConnection onAccept) override {
        std::erase_if(m_network.m_listening, [this](const auto& each) { return each.second.server == m_self; });
        m_network.m_listening[at.port] = {m_self, std::move(onAccept)};
        return at.host + ':' + std::to_string(at.port);
    }
    OperationHandle dial(const config::HostPort& to, OnConnection onDone) override {
        return soon(m_network.m_scheduler.networkLatency(),
                    [this, port = to.port, onDone = std::move(onDone)] { m_network.connect(m_self, port, onDone); });
    }
    OperationHandle startTimer(std::chrono::milliseconds pause, std::function<void()> then) override {
        return soon(VirtualTime::ofMs(pause.count()), std::move(then));
    }
    std::chrono::microseconds now() const override { return std::chrono::microseconds(m_network.m_scheduler.now().us); }

private:
    OperationHandle soon(VirtualTime delay, std::function<void()> then) {
        auto pending = std::make_shared<std::function<void()>>(std::move(then));
        m_network.m_scheduler.scheduleAfter(delay, [waits = std::weak_ptr(pending)] {
            if (const auto left = waits.lock()) (*left)();
        });
        return pending;
    }

    VoteNetwork& m_network;
    const NodeId m_self;
};

std::unique_ptr<Transport> VoteNetwork::createTransport(NodeId server) {
    return std::make_unique<Port>(*this, server);
}

void VoteNetwork::connect(NodeId from, std::uint16_t port, const Transport::OnConnection& onDone) {
    const auto it = m_listening.find(port);
    if (it == m_listening.end() || m_isCut(from, it->second.server)) return onDone(nullptr);
    const ListeningPort to = it->second;
    const std::uint16_t own = ++m_lastPort;
    const auto dialed = std::make_shared<End>(m_scheduler, from, to.server, own, port);
    const auto accepted = std::make_shared<End>(m_scheduler, to.server, from, port, own);
    dialed->join(accepted);
    accepted->join(dialed);
    std::erase_if(m_ends, [](const auto& each) { return each.expired(); });
    m_ends.insert(m_ends.end(), {dialed, accepted});
    to.onAccept(accepted);
    onDone(dialed);
}

void VoteNetwork::closeAll(NodeId server) {
    std::erase_if(m_listening, [server](const auto& each) { return each.second.server == server; });
    for (const auto& each : m_ends)
        if (const auto end = each.lock(); end && end->self == server) end->close();
}

void VoteNetwork::breakLinks(NodeId a, NodeId b) {
    const auto ends = m_ends;  // Iterate over a copy, because a connection end may reconnect when notified.
    for (const auto& each : ends)
        if (const auto end = each.lock(); end && std::minmax(end->self, end->peer) == std::minmax(a, b)) end->abort();
}

}  // namespace qs::fuzz
